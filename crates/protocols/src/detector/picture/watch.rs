//! One node as the observer hears it: its heartbeats, the silences between them, and the timeout.

use super::super::protocol_info::note;
use super::super::{Config, Detector, Peer};
use super::{OBSERVER, beats, millis, replay};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Card, Cell, Chart, Content, Figure, FigurePlace, Illustrated, Illustration,
    LaneEvent, LaneMessages, Lanes, Phrase, Row, Series, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many heartbeat intervals the lanes show, and how many the chart.
const LANE_INTERVALS: u64 = 7;
const CHART_INTERVALS: u64 = 36;

/// The time between two heartbeats that have counted, or since the last one.
struct Silence {
    from: Time,
    to: Time,
    timeout: Span,
    /// The silence at which φ is 1.
    unusual: Span,
    /// When the observer began to suspect the node.
    suspected: Option<Time>,
}

fn peer<'a>(moment: &Illustrated<'a, Detector>, of: NodeId, about: NodeId) -> Option<&'a Peer> {
    moment.storages[of.index()].node.as_ref().map(|node| &node.peers[about.index()])
}

/// The silences of a node in so many of the latest intervals.
fn silences(moment: &Illustrated<'_, Detector>, about: NodeId, intervals: u64) -> Vec<Silence> {
    let Some(peer) = peer(moment, OBSERVER, about) else { return Vec::new() };
    let (config, mut all) = (moment.config, Vec::new());
    let lenient = Config { threshold: 1_000, ..config.clone() };
    let mut suspicions = moment.past.notes(&[note::SUSPECTS, note::SUSPECTS_BY_PHI]);
    suspicions.retain(|(_, node, told)| *node == OBSERVER && told.args[0] == Value::Node(about));
    let begin = Time(moment.now.0.saturating_sub(intervals * config.heartbeat_interval.0));
    replay(moment, peer, &beats(moment)[about.index()], &mut |from, to, window| {
        if to >= begin {
            let suspected = suspicions.iter().map(|it| it.0).find(|it| from < *it && *it <= to);
            let [timeout, unusual] = [config, &lenient].map(|it| window.suspicion_timeout(it));
            all.push(Silence { from, to, timeout, unusual, suspected });
        }
    });
    all
}

/// Each node says what it thinks of the watched one.
fn cards(moment: &Illustrated<'_, Detector>, about: NodeId) -> Illustration {
    let mut picture = Illustration::default();
    let mut links = Vec::new();
    for member in moment.members {
        let is_watched = member.id == about;
        let sign = if is_watched { Sign::new("HeartPulse") } else { Sign::new("Ear") };
        let mut card = Card::new(sign, None);
        card.is_filled =
            !is_watched && peer(moment, member.id, about).is_some_and(|it| it.suspected);
        let (status, tint) = match card.is_filled {
            _ if is_watched => ("running", Tint::Plain),
            true => ("suspects-it", Tint::Warning),
            false => ("trusts-it", Tint::Good),
        };
        (card.status, card.tint) = (Some(Phrase::new(status).with("node", about)), Some(tint));
        links.push(match card.is_filled {
            true => Trace::arrow(member.id, about, Tint::Warning),
            false => Trace::line(member.id, about),
        });
        picture.cards.push(card);
    }
    (picture.structure, picture.traces) = (Structure::Ring, Some(links));
    picture
}

pub(super) fn with_lanes(moment: &Illustrated<'_, Detector>, about: NodeId) -> Illustration {
    let mut picture = cards(moment, about);
    let timeout = peer(moment, OBSERVER, about).map(|peer| {
        let left = peer
            .suspicion_timeout
            .0
            .saturating_sub(moment.clocks[OBSERVER.index()].since(peer.received_at).0);
        let row = Row::memory("timeout", Content::plain(duration(peer.suspicion_timeout)));
        row.with_bar(left, peer.suspicion_timeout.0)
    });
    let timeout = timeout.unwrap_or_else(|| Row::memory("timeout", Content::Nothing));
    picture.cards[OBSERVER.index()].rows.push(timeout);
    let mut lanes = Lanes::new(Vec::from([about, OBSERVER]));
    (lanes.messages, lanes.sets_others_aside) = (LaneMessages::To(OBSERVER), true);
    lanes.window = Some(window(moment, LANE_INTERVALS));
    let begin = Time(moment.now.0.saturating_sub(window(moment, LANE_INTERVALS).0));
    for silence in silences(moment, about, LANE_INTERVALS) {
        lanes.bars.extend(bars(&silence, about, begin, moment.now));
        lanes.bands.extend(silence.suspected.map(|until| {
            let mut band = Band::new(silence.from, Phrase::new("timeout"), Tint::Warning);
            band.until = Some(until);
            band
        }));
    }
    lanes.events.extend(unsent(moment, about));
    let notes = moment.past.notes(&[note::ACCEPTS_OLD, note::IGNORES_OLD, note::HAS_RESTARTED]);
    for (time, _, told) in
        notes.iter().filter(|it| it.1 == OBSERVER && it.2.args[0] == about.into())
    {
        let (words, tint) = match told.kind {
            note::ACCEPTS_OLD => ("counts-old", Tint::Warning),
            note::IGNORES_OLD => ("ignores-old", Tint::Quiet),
            _ => ("new-generation", Tint::Good),
        };
        lanes.events.push(LaneEvent::new(OBSERVER, *time, Some(Phrase::new(words)), tint));
    }
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    picture.stage_needed = Some([720, 400]);
    picture
}

/// The times at which a node that is down would have sent its next heartbeats.
fn unsent(moment: &Illustrated<'_, Detector>, about: NodeId) -> Vec<LaneEvent> {
    let crash = moment.past.crashes().into_iter().rfind(|it| it.1 == about);
    let crash = crash.filter(|_| moment.storages[about.index()].node.is_none());
    let Some((crashed, _)) = crash else { return Vec::new() };
    let beats = beats(moment).swap_remove(about.index());
    let Some(&(last, _)) = beats.last() else { return Vec::new() };
    let interval = moment.config.heartbeat_interval.0;
    let due = (1..=LANE_INTERVALS).map(|count| Time(last.0 + count * interval));
    let due = due.filter(|time| crashed < *time);
    let event = |time| LaneEvent::new(about, time, Some(Phrase::new("unsent")), Tint::Warning);
    due.take_while(|time| *time <= moment.now).map(event).collect()
}

/// So many intervals, or less while the run is young.
fn window(moment: &Illustrated<'_, Detector>, intervals: u64) -> Span {
    let whole = intervals * moment.config.heartbeat_interval.0;
    Span(moment.now.0.clamp(whole / 2, whole))
}

fn duration(span: Span) -> Phrase {
    Phrase::new("too-long").with("silence", millis(span))
}

/// A silence as long as it was tolerated, and the suspicion after that.
fn bars(silence: &Silence, about: NodeId, begin: Time, now: Time) -> impl Iterator<Item = Bar> {
    let Silence { from, to, suspected, .. } = *silence;
    let (end, tint) = suspected.map_or((to, Tint::Good), |time| (time, Tint::Warning));
    // The words of a silence that has only begun, or is mostly out of sight, would stand beside it.
    let is_short = end == now && end.since(from).0 < silence.timeout.0 / 3;
    let is_cut = from < begin && suspected.is_none();
    let words = if is_short || is_cut { Phrase::default() } else { duration(end.since(from)) };
    let mut tolerated = Bar::new(OBSERVER, from, Cell::new(words, tint, false));
    tolerated.until = Some(end);
    let suspicion = suspected.map(|since| {
        let words = Phrase::new("suspects-it").with("node", about);
        let mut bar = Bar::new(OBSERVER, since, Cell::new(words, Tint::Warning, true));
        bar.until = (to < now).then_some(to);
        bar
    });
    core::iter::once(tolerated).chain(suspicion)
}

pub(super) fn with_chart(moment: &Illustrated<'_, Detector>, about: NodeId) -> Illustration {
    let silences = silences(moment, about, CHART_INTERVALS);
    let curve = |name, tint, heights: fn(&Silence) -> [Span; 2]| {
        let points = silences.iter().flat_map(|it| [it.from, it.to].into_iter().zip(heights(it)));
        let points = points.map(|(time, height)| (time, millis(height))).collect();
        let mut series = Series::steps(Some(Phrase::new(name)), tint, points);
        (series.is_joined, series.is_comparison) = (true, name != "silent");
        series
    };
    let mut series = Vec::from([
        curve("silent", Tint::Hue(1), |it| [Span::ZERO, it.to.since(it.from)]),
        curve("timeout", Tint::Warning, |it| [it.timeout; 2]),
    ]);
    if moment.config.accrual {
        series.push(curve("unusual", Tint::Quiet, |it| [it.unusual; 2]));
    }
    let title = Phrase::new("silence-of").with("observer", OBSERVER).with("node", about);
    let mut chart = Chart::new(title, series);
    chart.marks = marks(moment, about);
    chart.window = Some(window(moment, CHART_INTERVALS));
    let mut picture = cards(moment, about);
    (picture.figure, picture.figure_place) = (Some(Figure::Chart(chart)), FigurePlace::Below(64));
    picture.stage_needed = Some([840, 500]);
    picture
}

/// The crashes of a node, and the suspicions that the observer has taken back.
fn marks(moment: &Illustrated<'_, Detector>, about: NodeId) -> Vec<(Time, Phrase, Tint)> {
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| *node == about);
    let crash = |(time, node)| (time, Phrase::new("crashes").with("node", node), Tint::Plain);
    let notes = moment.past.notes(&[note::TRUSTS_AGAIN]).into_iter();
    let mistakes =
        notes.filter(|(_, node, told)| *node == OBSERVER && told.args[0] == about.into());
    let mistakes = mistakes.map(|(time, ..)| (time, Phrase::new("false-alarm"), Tint::Warning));
    let mut marks: Vec<_> = crashes.map(crash).chain(mistakes).collect();
    marks.sort_by_key(|(time, ..)| *time);
    marks
}
