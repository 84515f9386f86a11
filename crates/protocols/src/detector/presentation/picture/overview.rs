//! Who suspects whom, and the curves of the silences that one node hears, or of their φ, against
//! the threshold.

use super::watch::{VERDICTS, Watch};
use super::{Moment, graph};
use crate::detector::protocol_info::note;
use crate::shared::presentation::service_cards::millis;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::iter::successors;
use faultline_kernel::illustration::{Chart, Illustration, Phrase, Series, Tint, Trail};
use faultline_kernel::{NodeId, Span};

/// How many of the latest suspicions are counted.
const COUNTED_MAX: u64 = 1_000;
/// How many heartbeat intervals the chart shows, and how many points it has in each.
const INTERVALS_SHOWN: u64 = 8;
const POINTS_PER_INTERVAL: u64 = 12;

pub(super) fn illustrate(moment: &Moment<'_>, observer: NodeId) -> Illustration {
    let (mut picture, mut suspicions) = (graph::picture(moment, observer), Vec::new());
    for node in moment.node_ids() {
        let arrow =
            |other| Trail::arrow(node, other, Tint::Warning).saying(Phrase::new("suspicion"));
        suspicions.extend(graph::suspects(moment, node).into_iter().map(arrow));
    }
    picture.trails = Some(suspicions);
    picture.tally = Some((tally(moment), Tint::Plain));
    picture
}

/// How many suspicions there were, and how many of them a heartbeat has ended.
fn tally(moment: &Moment<'_>) -> Phrase {
    let (mut all, mut withdrawn, mut trusted_later) = (0, 0_u64, BTreeSet::new());
    for noted in moment.notes(&VERDICTS).into_iter().rev() {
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

pub(super) fn chart(moment: &Moment<'_>, observer: NodeId) -> Chart {
    let config = moment.config;
    let window = Span(INTERVALS_SHOWN * config.heartbeat_interval.0);
    let series = Watch::all_of(moment, observer).into_iter().map(|watch| curve(&watch, window));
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
    let begin = watch.moment.now - window;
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
