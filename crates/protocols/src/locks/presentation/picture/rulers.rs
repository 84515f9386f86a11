//! One lease as two rulers: as the lock service has counted it, and as its holder has.

use super::{Moment, cards};
use crate::locks::config::{LOCK_SERVICE, STORE};
use crate::locks::protocol_info::note;
use crate::shared::presentation::service_lanes::bar;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{Span, Time};

/// A lease has so many blocks, and a ruler at most twice as many.
const BLOCKS: u64 = 4;

/// Replaces the bars of the last lease that has expired, or else of the latest one.
pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted]) {
    let config = moment.config;
    let block = Span((config.lease.0 / BLOCKS).max(1));
    lanes.title = Some(Phrase::new("rulers").with("block", block));
    let of_kind = |kind| notes.iter().filter(move |noted| noted.kind == kind);
    let expiry = of_kind(note::LEASE_ENDS).next_back().map(|noted| noted.time);
    let grant = of_kind(note::GRANTS).rfind(|grant| expiry.is_none_or(|end| grant.time < end));
    let Some(grant) = grant else { return };
    let (Some(holder), Some(token)) = (grant.node_id("to"), grant.number("token")) else { return };

    let is_lease =
        |bar: &Bar| (bar.node, bar.from, bar.until) == (LOCK_SERVICE, grant.time, expiry);
    if let Some(place) = lanes.bars.iter().position(is_lease)
        && let Some(used) = expiry.map_or(cards::lease_used(moment), |_| Some(config.lease))
    {
        let whole = lanes.bars.remove(place);
        lanes.bars.extend(blocks(whole, moment.now, used, block));
    }
    // A holder counts from its request, since it cannot know how long the answer took.
    if let Some(task) = cards::task(moment, holder).filter(|task| task.token() == token)
        && let Some(lease) = task.lease
        && let Some(asked) = of_kind(note::ASKS_FOR_LOCK).rfind(|noted| noted.node == holder)
        && let Some(place) = lanes.bars.iter().rposition(|bar| bar.node == holder)
    {
        let used = (moment.clocks[holder.index()] + config.usable_lease()).since(lease.until);
        let whole = Bar::new(holder, asked.time, lanes.bars.remove(place).cell);
        lanes.bars.extend(blocks(whole, moment.now, used, block));
        let words = Some(Phrase::new("sent-acquire"));
        lanes.arrows.push(LaneArrow::sent(holder, asked.time, words, Tint::Hue(token)).stressed());
    }
    // At the store only what overtakes this lease matters.
    lanes.bars.retain(|bar| bar.node != STORE || bar.cell.tint != Tint::Hue(token));
    for access in lanes.arrows.iter_mut().filter(|arrow| arrow.node == STORE) {
        access.is_stressed |= access.tint != Tint::Hue(token);
    }
}

/// A bar in which a clock has advanced by `used`, in blocks that say its count at their ends.
fn blocks(whole: Bar, now: Time, used: Span, block: Span) -> impl Iterator<Item = Bar> {
    let length = u128::from(whole.until.unwrap_or(now).since(whole.from).0);
    let count = used.0.div_ceil(block.0).clamp(1, 2 * BLOCKS);
    let at = move |counted: u64| {
        let part = length * u128::from(counted) / u128::from(used.0.max(1));
        whole.from + Span(u64::try_from(part).unwrap_or(0))
    };
    (1..=count).map(move |number| {
        let end = if number == count { used.0 } else { number * block.0 };
        let until = if number == count { whole.until } else { Some(at(end)) };
        let words = Phrase::new("millis").with("count", end / Span::millis(1).0);
        bar(whole.node, at((number - 1) * block.0), until, Cell::new(words, whole.cell.tint, true))
    })
}
