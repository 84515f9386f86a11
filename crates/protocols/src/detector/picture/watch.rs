//! One node as the observer hears it: the silences between its heartbeats, and the timeout.

use super::super::protocol_info::note;
use super::super::{Config, Detector, Peer};
use super::{OBSERVER, beats, millis, numbers, replay};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Bars, Card, Cell, Chart, Content, Figure, FigurePlace, Illustrated, Illustration,
    LaneEvent, LaneMessages, Lanes, Phrase, Row, Series, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many heartbeat intervals the lanes show, and how many the chart.
const LANE_INTERVALS: u64 = 7;
const CHART_INTERVALS: u64 = 36;
/// How many silences stand side by side.
const BARS: usize = 9;
/// Up to so many nodes stand in a row above the chart.
const ROW_MAX: usize = 4;
/// A silence is long if it lasts so many timeouts.
const LONG_FACTOR: u64 = 3;
/// So many silences make a time regular, or irregular.
const PATTERN_MIN: usize = 3;

/// The time between two heartbeats that have counted, or since the last one.
struct Silence {
    from: Time,
    to: Time,
    timeout: Span,
    /// The silence at which φ is 1.
    unusual: Span,
    /// When the observer began to suspect the node.
    suspected: Option<Time>,
    /// Whether a heartbeat of the same generation has ended that suspicion.
    was_wrong: bool,
}

pub(super) fn peer<'a>(
    moment: &Illustrated<'a, Detector>,
    of: NodeId,
    about: NodeId,
) -> Option<&'a Peer> {
    moment.storages[of.index()].node.as_ref().map(|node| &node.peers[about.index()])
}

/// The silences of a node in so many of the latest intervals.
fn silences(moment: &Illustrated<'_, Detector>, about: NodeId, intervals: u64) -> Vec<Silence> {
    let Some(peer) = peer(moment, OBSERVER, about) else { return Vec::new() };
    let (config, mut all) = (moment.config, Vec::new());
    let lenient = Config { threshold: 1_000, ..config.clone() };
    let mut suspicions = moment.past.notes(&[note::SUSPECTS, note::SUSPECTS_BY_PHI]);
    suspicions.retain(|(_, node, told)| *node == OBSERVER && told.args[0] == Value::Node(about));
    let mistakes = moment.past.notes(&[note::TRUSTS_AGAIN]);
    let begin = Time(moment.now.0.saturating_sub(intervals * config.heartbeat_interval.0));
    replay(moment, peer, &beats(moment)[about.index()], &mut |from, to, window| {
        if to >= begin {
            let suspected = suspicions.iter().map(|it| it.0).find(|it| from < *it && *it <= to);
            let [timeout, unusual] = [config, &lenient].map(|it| window.suspicion_timeout(it));
            let was_wrong = mistakes.iter().any(|it| (it.0, it.1) == (to, OBSERVER));
            all.push(Silence { from, to, timeout, unusual, suspected, was_wrong });
        }
    });
    all
}

/// The watched node, and what the observer thinks of it. The others play no part.
fn cards(moment: &Illustrated<'_, Detector>, about: NodeId) -> Illustration {
    let mut picture = Illustration::default();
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
        picture.cards.push(card);
    }
    picture.traces = Some(Vec::from([Trace::line(about, OBSERVER)]));
    picture.structure = Structure::Ring;
    picture
}

/// The heartbeats of a node, with the silences between them or with their `numbers`.
pub(super) fn with_lanes(
    moment: &Illustrated<'_, Detector>,
    about: NodeId,
    has_numbers: bool,
) -> Illustration {
    let mut picture = cards(moment, about);
    let mut lanes = Lanes::new(Vec::from([about, OBSERVER]));
    (lanes.messages, lanes.sets_others_aside) = (LaneMessages::To(OBSERVER), true);
    let intervals = LANE_INTERVALS + if moment.config.accept_old { 2 } else { 0 };
    lanes.window = Some(window(moment, intervals));
    if has_numbers {
        numbers::add(moment, about, &mut picture.cards, &mut lanes);
    } else {
        let timeout = peer(moment, OBSERVER, about).map(|it| duration(it.suspicion_timeout));
        let row = Row::memory("timeout", timeout.map(Content::plain).unwrap_or_default());
        picture.cards[OBSERVER.index()].rows.push(row);
        let begin = Time(moment.now.0.saturating_sub(window(moment, intervals).0));
        for silence in silences(moment, about, intervals) {
            lanes.bars.extend(bars(&silence, about, begin, moment.now));
            let words = Some(Phrase::new("false-alarm"));
            let alarm = |time| LaneEvent::new(OBSERVER, time, words, Tint::Warning);
            lanes.events.extend(silence.suspected.filter(|_| silence.was_wrong).map(alarm));
        }
        lanes.events.extend(unsent(moment, about));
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
    let event =
        |time| LaneEvent::new(about, time, Some(Phrase::new("unsent")), Tint::Quiet).refusal();
    due.take_while(|time| *time <= moment.now).map(event).collect()
}

/// So many intervals, or less while the run is young.
fn window(moment: &Illustrated<'_, Detector>, intervals: u64) -> Span {
    let whole = intervals * moment.config.heartbeat_interval.0;
    Span(moment.now.0.clamp(whole / 4, whole))
}

fn duration(span: Span) -> Phrase {
    Phrase::new("too-long").with("silence", millis(span))
}

/// A silence, and the suspicion that it has caused.
fn bars(silence: &Silence, about: NodeId, begin: Time, now: Time) -> impl Iterator<Item = Bar> {
    let Silence { from, to, suspected, timeout, was_wrong, .. } = *silence;
    let tint = if suspected.is_some() { Tint::Warning } else { Tint::Good };
    let end = suspected.filter(|_| !was_wrong).unwrap_or(to);
    let words = match suspected {
        Some(_) if !was_wrong => Phrase::new("ran-out").with("timeout", millis(end.since(from))),
        // The words of one that has only begun, or is mostly out of sight, would stand beside it.
        None if from < begin || (end == now && end.since(from).0 < timeout.0 / 3) => {
            Phrase::default()
        }
        None if end == now => Phrase::new("silence")
            .with("silence", millis(end.since(from)))
            .with("timeout", millis(timeout)),
        Some(_) | None => duration(end.since(from)),
    };
    let mut whole = Bar::new(OBSERVER, from, Cell::new(words, tint, false));
    whole.until = (end < now || suspected.is_some()).then_some(end);
    let suspicion = suspected.map(|since| {
        let words = (!was_wrong).then(|| Phrase::new("suspects-it").with("node", about));
        let mut bar = Bar::new(OBSERVER, since, Cell::new(words.unwrap_or_default(), tint, true));
        bar.until = (to < now).then_some(to);
        bar
    });
    core::iter::once(whole).chain(suspicion)
}

/// The silences of a node against the timeout, and with `has_phi` against that of φ = 1.
pub(super) fn with_chart(
    moment: &Illustrated<'_, Detector>,
    about: NodeId,
    has_phi: bool,
) -> Illustration {
    let silences = silences(moment, about, CHART_INTERVALS);
    let curve = |name: Option<Phrase>, tint, corners: &dyn Fn(&Silence) -> Vec<(Time, Span)>| {
        let points = silences.iter().flat_map(corners).map(|it| (it.0, millis(it.1)));
        let mut series = Series::steps(name, tint, points.collect());
        series.is_joined = true;
        series
    };
    let level = |name: Phrase, tint, height: fn(&Silence) -> Span| {
        let corners = |it: &Silence| Vec::from([(it.from, height(it)), (it.to, height(it))]);
        let mut series = curve(Some(name), tint, &corners);
        series.is_comparison = true;
        series
    };
    let tooth = |it: &Silence| Vec::from([(it.from, Span::ZERO), (it.to, it.to.since(it.from))]);
    let has_phi = has_phi && moment.config.accrual;
    let phi = Phrase::new("timeout-at").with("phi", moment.config.threshold / 1_000);
    let timeout = if has_phi { phi } else { Phrase::new("timeout") };
    let mut series = Vec::from([
        curve(Some(Phrase::new("silent")), Tint::Hue(1), &tooth),
        level(timeout, Tint::Warning, |it| it.timeout),
    ]);
    // A learned timeout is the subject, and φ = 1 explains it only until the first suspicion.
    series[1].is_comparison = !has_phi;
    let is_calm = has_phi && silences.iter().all(|it| it.suspected.is_none());
    series.extend(is_calm.then(|| level(Phrase::new("unusual"), Tint::Quiet, |it| it.unusual)));
    let title = Phrase::new("silence-of").with("observer", OBSERVER).with("node", about);
    let mut chart = Chart::new(title, series);
    chart.marks = marks(moment, about, &silences);
    chart.window = Some(window(moment, CHART_INTERVALS));
    if !moment.config.accrual {
        let longest = silences.iter().map(|it| millis(it.to.since(it.from))).max();
        chart.whole = longest.max(Some(millis(moment.config.timeout) * 3 / 2));
    }
    // What a learned timeout was when it first proved too short.
    let first = silences.iter().find(|it| it.was_wrong && has_phi);
    let first =
        first.filter(|it| silences.last().is_some_and(|now| now.timeout.0 > 2 * it.timeout.0));
    chart.series.extend(first.map(|it| {
        let points = [it.from, moment.now].map(|time| (time, millis(it.timeout)));
        let name = Some(Phrase::new("timeout-before"));
        let mut series = Series::steps(name, Tint::Quiet, points.into());
        series.is_comparison = true;
        series
    }));
    above(moment, about, Figure::Chart(chart))
}

/// The latest silences of a node side by side, against the timeout.
pub(super) fn with_bars(moment: &Illustrated<'_, Detector>, about: NodeId) -> Illustration {
    let silences = silences(moment, about, CHART_INTERVALS);
    let bar = |silence: &Silence| {
        let (id, tint) = match silence.suspected {
            Some(_) if silence.was_wrong => ("false-alarm", Tint::Warning),
            Some(_) => ("suspected", Tint::Warning),
            None if silence.to == moment.now => ("waiting", Tint::Quiet),
            None => ("in-time", Tint::Good),
        };
        (Phrase::new(id), millis(silence.to.since(silence.from)), tint)
    };
    let mut all: Vec<_> = silences[silences.len().saturating_sub(BARS)..].iter().map(bar).collect();
    all.resize(BARS, Default::default());
    let mut bars =
        Bars::new(Phrase::new("waits-for").with("observer", OBSERVER).with("node", about), all);
    let level = |it: &Silence| {
        (millis(it.timeout), Phrase::new("ran-out").with("timeout", millis(it.timeout)))
    };
    (bars.unit, bars.level) = (Some("millis"), silences.last().map(level));
    above(moment, about, Figure::Bars(bars))
}

/// The node and the observer above a figure.
fn above(moment: &Illustrated<'_, Detector>, about: NodeId, figure: Figure) -> Illustration {
    let mut picture = cards(moment, about);
    let share = if moment.members.len() <= ROW_MAX { 76 } else { 64 };
    if moment.members.len() <= ROW_MAX {
        let mut idle = 5..;
        let column = |id| match id {
            OBSERVER => 3,
            _ if id == about => 0,
            _ => idle.next().unwrap_or_default(),
        };
        let columns: Vec<u8> = moment.members.iter().map(|it| it.id).map(column).collect();
        picture.cards.iter_mut().zip(&columns).for_each(|(card, it)| card.is_idle = *it > 3);
        picture.structure = Structure::Places(columns.into_iter().map(|it| [it, 0]).collect());
    }
    (picture.figure, picture.figure_place) = (Some(figure), FigurePlace::Below(share));
    picture.stage_needed = Some([780, 460]);
    picture
}

/// Whether a node has stood still in a silence: it has handled two messages of one sender at once.
fn was_paused(moment: &Illustrated<'_, Detector>, about: NodeId, silence: &Silence) -> bool {
    let mut handled = BTreeSet::new();
    let arrivals = moment.past.arrivals(about).into_iter();
    let mut within = arrivals.filter(|it| silence.from < it.time && it.time <= silence.to);
    within.any(|it| !handled.insert((it.time, it.from)))
}

/// When the silences began to differ from the interval by more than a quarter.
fn irregular_since(moment: &Illustrated<'_, Detector>, silences: &[Silence]) -> Option<Time> {
    let interval = moment.config.heartbeat_interval.0;
    let is_odd = |it: &Silence| it.to.since(it.from).0.abs_diff(interval) > interval / 4;
    let (_, ended) = silences.split_last()?;
    let first = ended.iter().position(is_odd).filter(|it| *it >= PATTERN_MIN)?;
    (ended.iter().filter(|it| is_odd(it)).count() >= PATTERN_MIN).then(|| ended[first].from)
}

/// The crashes of a node, when the observer began to suspect it, and the end of a long silence.
fn marks(
    moment: &Illustrated<'_, Detector>,
    about: NodeId,
    silences: &[Silence],
) -> Vec<(Time, Phrase, Tint)> {
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| *node == about);
    let crash = |(time, node)| (time, Phrase::new("crashes").with("node", node), Tint::Plain);
    let mut marks: Vec<_> = crashes.map(crash).collect();
    // The suspicion of a node that is still down takes the place of its crash.
    let is_down = moment.storages[about.index()].node.is_none();
    let noticed = silences.last().and_then(|it| it.suspected);
    let noticed = noticed.filter(|time| is_down && marks.last().is_some_and(|it| it.0 <= *time));
    if noticed.is_some() {
        marks.pop();
    }
    let irregular = |time| (time, Phrase::new("irregular"), Tint::Plain);
    marks.extend(irregular_since(moment, silences).map(irregular));
    for silence in silences {
        let Some(time) = silence.suspected else { continue };
        let length = silence.to.since(silence.from);
        let is_long = silence.was_wrong && length.0 > LONG_FACTOR * silence.timeout.0;
        let id = match is_long {
            true if was_paused(moment, about, silence) => "pause-suspected",
            false if silence.was_wrong => "false-alarm",
            false if noticed == Some(time) => "crash-suspected",
            true | false => "suspected-after",
        };
        let words = Phrase::new(id).with("silence", millis(time.since(silence.from)));
        marks.push((time, words, Tint::Warning));
        let back = Phrase::new("back-after").with("silence", millis(length));
        marks.extend(is_long.then_some((silence.to, back, Tint::Good)));
    }
    marks.sort_by_key(|(time, ..)| *time);
    marks
}
