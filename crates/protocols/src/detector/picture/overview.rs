//! How long each node has heard nothing from each other, and the curves of the silences that one of
//! them hears, or of their φ, against the threshold.

use super::super::Node;
use super::super::protocol_info::note;
use super::{Moment, Watch, millis, shown_peers};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::iter::successors;
use faultline_kernel::illustration::{
    Card, Chart, Content, Figure, Illustration, Phrase, Row, Series, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the latest suspicions are counted.
const COUNTED_MAX: u64 = 1_000;
/// How many heartbeat intervals the chart shows, and how many points it has in each.
const INTERVALS_SHOWN: u64 = 8;
const POINTS_PER_INTERVAL: u64 = 12;

pub(super) fn illustrate(moment: &Moment<'_>, observer: NodeId) -> Illustration {
    let (mut picture, mut suspicions) = (Illustration::default(), Vec::new());
    for (member, node, _) in moment.nodes() {
        let mut suspects = moment.node_ids();
        suspects.retain(|other| node.is_some_and(|node| node.peers[other.index()].suspected));
        picture.cards.push(card(moment, member.id, node, &suspects));
        let arrows = suspects.iter().map(|other| Trace::arrow(member.id, *other, Tint::Warning));
        suspicions.extend(arrows.map(|arrow| arrow.saying(Phrase::new("suspicion"))));
    }
    picture.structure = Structure::Ring;
    picture.traces = Some(suspicions);
    picture.tally = Some((tally(moment), Tint::Plain));
    picture.figure = Some(Figure::Chart(chart(moment, observer)));
    picture
}

fn card(moment: &Moment<'_>, id: NodeId, node: Option<&Node>, suspects: &[NodeId]) -> Card {
    let mut card = Card::new(Sign::new("HeartPulse"), None);
    card.rows.push(Row::memory("silent-for", Content::Blank));
    for other in shown_peers(moment, id) {
        let content = node.map(|node| &node.peers[other.index()]).map(|peer| {
            let silence = millis(moment.clocks[id.index()].since(peer.received_at));
            if peer.suspected {
                return Content::Words(Phrase::new("millis").with("count", silence), Tint::Warning);
            }
            let words = Phrase::new("silence").with("silence", silence);
            Content::plain(words.with("timeout", millis(peer.suspicion_timeout)))
        });
        card.rows.push(Row::new(Phrase::of(other), content.unwrap_or_default()));
    }
    let names = Phrase::list(suspects.iter().take(2).map(|other| Phrase::of(*other)));
    let status = Phrase::new("suspects").with("count", suspects.len() as u64);
    card.status = Some(status.with_phrase("nodes", names));
    card
}

/// How many suspicions there were, and how many of them a heartbeat has ended.
fn tally(moment: &Moment<'_>) -> Phrase {
    let kinds = [note::SUSPECTS, note::SUSPECTS_BY_PHI, note::TRUSTS_AGAIN, note::HAS_RESTARTED];
    let (mut all, mut withdrawn, mut trusted_later) = (0, 0_u64, BTreeSet::new());
    for noted in moment.notes(&kinds).into_iter().rev() {
        let pair = (noted.node, noted.node_id("about"));
        if matches!(noted.kind, note::TRUSTS_AGAIN | note::HAS_RESTARTED) {
            trusted_later.insert(pair);
        } else if all < COUNTED_MAX {
            all += 1;
            withdrawn += u64::from(trusted_later.remove(&pair));
        }
    }
    Phrase::new("suspicions").with("all", all).with("withdrawn", withdrawn)
}

fn chart(moment: &Moment<'_>, observer: NodeId) -> Chart {
    let config = moment.config;
    let window = Span(INTERVALS_SHOWN * config.heartbeat_interval.0);
    let peers = shown_peers(moment, observer).into_iter();
    let series = peers.map(|watched| curve(&Watch { moment, observer, watched }, window));
    let (title, threshold, per_unit) = match config.accrual {
        true => ("phi", u64::from(config.threshold / 100), 10),
        false => ("silences", millis(config.timeout), 1),
    };
    let mut chart = Chart::new(Phrase::new(title).with("observer", observer), series.collect());
    chart.per_unit = per_unit;
    chart.whole = Some(threshold * 3 / 2);
    chart.threshold = Some((threshold, Phrase::new("threshold")));
    let crash = |(time, node)| (time, Phrase::new("crashes").with("node", node), Tint::Plain);
    chart.marks = moment.past.crashes().into_iter().map(crash).collect();
    chart.window = Some(window);
    chart
}

/// The saw teeth of the silence in milliseconds, or of its φ in tenths.
fn curve(watch: &Watch<'_>, window: Span) -> Series {
    let config = watch.moment.config;
    let step = Span((config.heartbeat_interval.0 / POINTS_PER_INTERVAL).max(1));
    let begin = Time(watch.moment.now.0.saturating_sub(window.0));
    let name = Some(Phrase::of(watch.watched));
    let mut series = Series::steps(name, Tint::node(watch.watched), Vec::new());
    series.is_joined = true;
    for silence in watch.silences(window) {
        let times = successors(Some(silence.from.max(begin)), |time| Some(*time + step));
        for time in times.take_while(|time| *time < silence.to).chain([silence.to]) {
            let waited = time.since(silence.from);
            let phi = || u64::from(silence.window.phi(waited, config) / 100);
            series.points.push((time, if config.accrual { phi() } else { millis(waited) }));
        }
    }
    series
}
