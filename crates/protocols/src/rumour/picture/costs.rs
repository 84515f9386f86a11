//! A few bars each: how often sites were told, what the last ones cost, and how many were left.

use super::super::Rumour;
use super::super::protocol_info::note;
use super::curves::{ARRIVALS_MAX, NOTES_MAX};
use alloc::vec::Vec;
use faultline_kernel::Span;
use faultline_kernel::illustration::{Bars, Illustrated, PastNote, Phrase, Tint};

/// So many rounds have a bar.
const ROUNDS: u64 = 7;

type Moment<'a> = Illustrated<'a, Rumour>;

/// Whether the past still has all arrivals.
pub(super) fn is_complete(moment: &Moment<'_>) -> bool {
    moment.members.iter().all(|it| moment.past.arrivals(it.id).len() < ARRIVALS_MAX)
}

/// How many sites have been told never, once, and more often.
pub(super) fn times_told(moment: &Moment<'_>) -> Bars {
    let mut times = alloc::vec![0; moment.members.len()];
    for (_, site, _) in moment.past.notes(&[note::BEGINS, note::LEARNS, note::KNEW]) {
        times[site.index()] += 1;
    }
    let looks =
        [("never-told", Tint::Warning), ("told-once", Tint::Quiet), ("told-often", Tint::Hue(1))];
    let bar = |(count, (id, tint)): (u32, _)| {
        (Phrase::new(id), times.iter().filter(|it| 2.min(**it) == count).count() as u64, tint)
    };
    let mut bars = Bars::new(Phrase::new("times-told"), (0..).zip(looks).map(bar).collect());
    (bars.unit, bars.axis_min) = (Some("site-count"), moment.members.len() as u64);
    bars
}

/// How many messages it took to reach each quarter of the sites, by these notes of their arrivals.
pub(super) fn by_quarter(moment: &Moment<'_>, received: &[PastNote]) -> Bars {
    let all = u64::from(moment.config.nodes);
    let (mut messages, mut known) = ([0; 4], 1);
    // Once the past has dropped some, there is nothing true to show.
    for (.., heard) in received.iter().filter(|_| received.len() < NOTES_MAX) {
        messages[(4 * known / all).min(3) as usize] += 1;
        known += u64::from(heard.kind == note::LEARNS);
    }
    let bar = |(quarter, count): (u64, u64)| {
        let [first, last] = [quarter, quarter + 1].map(|it| (it * all).div_ceil(4));
        let name = Phrase::new("quarter").with("quarter", quarter).with("count", last - first);
        let tint = if quarter == 3 { Tint::Warning } else { Tint::Good };
        (if count > 0 { name } else { Phrase::default() }, count, tint)
    };
    let mut bars = Bars::new(Phrase::new("by-quarter"), (0..).zip(messages).map(bar).collect());
    bars.axis_min = 3 * all / 2;
    bars
}

/// How many sites had not heard it after each round, by the notes of those that have.
pub(super) fn left_by_round(moment: &Moment<'_>, learned: &[PastNote]) -> Bars {
    let (config, all) = (moment.config, u64::from(moment.config.nodes));
    let length = (config.round.0 + config.jitter.0 / 2).max(1);
    let begin = learned.first().map_or(moment.now, |it| it.0);
    let end = learned.last().filter(|_| learned.len() as u64 >= all).map_or(moment.now, |it| it.0);
    let last = end.since(begin).0.div_ceil(length);
    let bar = |round: u64| {
        let known = learned.partition_point(|it| it.0 <= begin + Span(round * length));
        let name = Phrase::new(if round == 0 { "at-first" } else { "round" }).with("number", round);
        let name = if round <= last { name } else { Phrase::default() };
        (name, all.saturating_sub(known as u64), Tint::Hue(1))
    };
    let first = (last + 1).saturating_sub(ROUNDS);
    let bars: Vec<_> = (first..first + ROUNDS).map(bar).collect();
    let mut bars = Bars::new(Phrase::new("left-by-round"), bars);
    bars.axis_min = all;
    bars
}
