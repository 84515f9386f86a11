//! The pictures: how long each node has heard nothing from each other, and the curve of that
//! silence, or of φ, against the threshold.

mod numbers;
mod observer;
mod watch;

use super::heartbeats::record_interval;
use super::protocol_info::note;
use super::{Config, Detector, Node, Peer, SamplingWindow};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use core::iter::successors;
use faultline_kernel::illustration::{
    Arrival, Card, Chart, Content, Figure, Illustrated, Illustration, PastNote, Phrase, Row,
    Series, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the other nodes have a row on a card, and a curve.
const PEERS_MAX: usize = 4;
/// How many of the latest suspicions are counted.
const COUNTED_MAX: u64 = 1_000;
/// The node whose view the chart shows.
const OBSERVER: NodeId = NodeId(0);
/// How many heartbeat intervals the chart shows, and how many points it has in each.
const INTERVALS_SHOWN: u64 = 8;
const POINTS_PER_INTERVAL: u64 = 12;

pub(super) fn illustrate(moment: &Illustrated<'_, Detector>) -> Illustration {
    let watched = |id: u32| NodeId(id.min(moment.config.nodes - 1));
    match moment.focus {
        "beats-n2" => watch::with_lanes(moment, watched(1), false),
        "beats-n3" => watch::with_lanes(moment, watched(2), false),
        "numbers-n2" => watch::with_lanes(moment, watched(1), true),
        "numbers-n3" => watch::with_lanes(moment, watched(2), true),
        "silences-n2" => watch::with_chart(moment, watched(1), false),
        "silences-n3" => watch::with_chart(moment, watched(2), true),
        "waits-n2" => watch::with_bars(moment, watched(1)),
        "observer" => observer::illustrate(moment),
        _ => overview(moment),
    }
}

fn overview(moment: &Illustrated<'_, Detector>) -> Illustration {
    let mut picture = Illustration::default();
    picture.structure = Structure::Ring;
    let mut suspicions = Vec::new();
    for (member, node, _) in moment.nodes() {
        let suspects = node.iter().flat_map(|node| (0..).map(NodeId).zip(&node.peers));
        let suspects: Vec<NodeId> = suspects.filter(|it| it.1.suspected).map(|it| it.0).collect();
        picture.cards.push(card(moment, member.id, node, &suspects));
        let arrow = |about: &NodeId| Trace::arrow(member.id, *about, Tint::Warning);
        suspicions.extend(suspects.iter().map(|it| arrow(it).saying(Phrase::new("suspicion"))));
    }
    picture.traces = Some(suspicions);
    picture.tally = Some((tally(moment), Tint::Plain));
    picture.figure = Some(Figure::Chart(chart(moment)));
    picture
}

/// The first nodes that this one monitors.
fn shown_peers(config: &Config, me: NodeId) -> impl Iterator<Item = NodeId> {
    (0..config.nodes).map(NodeId).filter(move |other| *other != me).take(PEERS_MAX)
}

fn millis(span: Span) -> u64 {
    span.0 / 1_000
}

fn card(
    moment: &Illustrated<'_, Detector>,
    me: NodeId,
    node: Option<&Node>,
    suspects: &[NodeId],
) -> Card {
    let silence = |peer: &Peer| {
        let silence = millis(moment.clocks[me.index()].since(peer.received_at));
        let (id, tint) =
            if peer.suspected { ("too-long", Tint::Warning) } else { ("silence", Tint::Plain) };
        let phrase = Phrase::new(id).with("silence", silence);
        Content::Words(phrase.with("timeout", millis(peer.suspicion_timeout)), tint)
    };
    let mut card = Card::new(Sign::new("HeartPulse"), None);
    card.rows.push(Row::memory("silent-for", Content::Blank));
    card.rows.extend(shown_peers(moment.config, me).map(|about| {
        let content = node.map(|node| silence(&node.peers[about.index()]));
        Row::new(Phrase::of(about), content.unwrap_or_default())
    }));
    let names = Phrase::list(suspects.iter().take(2).map(|about| Phrase::of(*about)));
    let status = Phrase::new("suspects").with("count", suspects.len() as u64);
    card.status = Some(status.with_phrase("nodes", names));
    card
}

/// How many suspicions there were, and how many of them a heartbeat has ended.
fn tally(moment: &Illustrated<'_, Detector>) -> Phrase {
    let kinds = [note::SUSPECTS, note::SUSPECTS_BY_PHI, note::TRUSTS_AGAIN, note::HAS_RESTARTED];
    let (mut all, mut withdrawn, mut trusted_later) = (0, 0_u64, BTreeSet::new());
    for (_, node, told) in moment.past.notes(&kinds).into_iter().rev() {
        let Value::Node(about) = told.args[0] else { continue };
        if matches!(told.kind, note::TRUSTS_AGAIN | note::HAS_RESTARTED) {
            trusted_later.insert((node, about));
        } else if all < COUNTED_MAX {
            all += 1;
            withdrawn += u64::from(trusted_later.remove(&(node, about)));
        }
    }
    Phrase::new("suspicions").with("all", all).with("withdrawn", withdrawn)
}

fn chart(moment: &Illustrated<'_, Detector>) -> Chart {
    let config = moment.config;
    let observer = moment.storages[OBSERVER.index()].node.as_ref();
    let beats = beats(moment);
    let series = shown_peers(config, OBSERVER).map(|about| {
        let points =
            observer.map(|node| curve(moment, &node.peers[about.index()], &beats[about.index()]));
        let name = Some(Phrase::of(about));
        let mut series = Series::steps(name, Tint::node(about), points.unwrap_or_default());
        series.is_joined = true;
        series
    });
    let (title, threshold, per_unit) = match config.accrual {
        true => ("phi", u64::from(config.threshold / 100), 10),
        false => ("silences", millis(config.timeout), 1),
    };
    let mut chart = Chart::new(Phrase::new(title).with("observer", OBSERVER), series.collect());
    (chart.per_unit, chart.whole) = (per_unit, Some(threshold * 3 / 2));
    chart.threshold = Some((threshold, Phrase::new("threshold")));
    let crash = |(time, node)| (time, Phrase::new("crashes").with("node", node), Tint::Plain);
    chart.marks = moment.past.crashes().into_iter().map(crash).collect();
    chart.window = Some(Span(INTERVALS_SHOWN * config.heartbeat_interval.0));
    chart
}

/// The saw teeth of the silence in milliseconds, or of its φ in tenths.
fn curve(moment: &Illustrated<'_, Detector>, peer: &Peer, beats: &[Beat]) -> Vec<(Time, u64)> {
    let config = moment.config;
    let step = (config.heartbeat_interval.0 / POINTS_PER_INTERVAL).max(1);
    let begin = moment.now.0.saturating_sub(INTERVALS_SHOWN * config.heartbeat_interval.0);
    let mut points = Vec::new();
    let mut tooth = |from: Time, to: Time, window: &SamplingWindow| {
        let times = successors(Some(from.0.max(begin)), |time| Some(time + step));
        let times = times.take_while(|time| *time < to.0).chain((to.0 >= begin).then_some(to.0));
        points.extend(times.map(|time| {
            let silence = Time(time).since(from);
            let phi = || u64::from(window.phi(silence, config) / 100);
            (Time(time), if config.accrual { phi() } else { millis(silence) })
        }));
    };
    replay(moment, peer, beats, &mut tooth);
    points
}

/// Visits each silence with its beginning, its end, and the sampling window that applied to it. The
/// last one lasts until now. The observer remembers only that one, so the earlier ones are replayed
/// from the heartbeats that it has counted.
fn replay(
    moment: &Illustrated<'_, Detector>,
    peer: &Peer,
    beats: &[Beat],
    visit: &mut dyn FnMut(Time, Time, &SamplingWindow),
) {
    let config = moment.config;
    let mut earlier = Peer { window: SamplingWindow::new(config), was_late: false, ..peer.clone() };
    for (&(from, _), &(to, has_restarted)) in beats.iter().zip(beats.iter().skip(1)) {
        visit(from, to, &earlier.window);
        earlier.suspicion_timeout = earlier.window.suspicion_timeout(config);
        record_interval(&mut earlier, to.since(from), config);
        if has_restarted {
            (earlier.window, earlier.was_late) = (SamplingWindow::new(config), false);
        }
    }
    let silence = moment.clocks[OBSERVER.index()].since(peer.received_at);
    let last = beats.last().map_or(Time(moment.now.0.saturating_sub(silence.0)), |beat| beat.0);
    visit(last, moment.now, &peer.window);
}

/// When a heartbeat has counted, and whether it was the first after a restart.
type Beat = (Time, bool);

/// For each node, its latest heartbeats that the observer has counted since it started.
fn beats(moment: &Illustrated<'_, Detector>) -> Vec<Vec<Beat>> {
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| *node == OBSERVER);
    let crashed = crashes.map(|(time, _)| time).max();
    let noted = |kind| -> BTreeSet<(Time, NodeId)> {
        let notes = moment.past.notes(&[kind]).into_iter().filter(|it| it.1 == OBSERVER);
        let about = |(time, _, told): PastNote| {
            let Value::Node(about) = told.args[0] else { return None };
            Some((time, about))
        };
        notes.filter_map(about).collect()
    };
    let (ignored, restarts) = (noted(note::IGNORES_OLD), noted(note::HAS_RESTARTED));
    let mut beats = vec![Vec::new(); moment.members.len()];
    for Arrival { time, from, .. } in moment.past.arrivals(OBSERVER) {
        if Some(time) > crashed && !ignored.contains(&(time, from)) {
            beats[from.index()].push((time, restarts.contains(&(time, from))));
        }
    }
    beats
}
