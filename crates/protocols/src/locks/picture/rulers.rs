//! One lease as two rulers: as the lock service has counted it, and as its holder has.

use super::super::config::{LOCK_SERVICE, STORE};
use super::super::protocol_info::note;
use super::super::{Locks, Node};
use super::{task, tint};
use crate::shared::declare::service_lanes::bar;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, LaneArrow, Lanes, PastNote, Phrase};
use faultline_kernel::{Span, Time, Value};

/// A lease has so many blocks, and a ruler at most twice as many.
const BLOCKS: u64 = 4;
const MICROS_PER_MILLI: u64 = 1_000;

/// Replaces the bars of the last lease that has expired, or else of the latest one.
pub(super) fn add(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, notes: &[PastNote]) {
    let (config, expiry) = (moment.config, notes.iter().rfind(|it| it.2.kind == note::LEASE_ENDS));
    let block = Span((config.lease.0 / BLOCKS).max(1));
    lanes.title = Some(Phrase::new("rulers").with("block", block));
    let is_it = |it: &&PastNote| it.2.kind == note::GRANTS && expiry.is_none_or(|end| it.0 < end.0);
    let Some(&(granted, _, told)) = notes.iter().rfind(is_it) else { return };
    let [Value::Node(holder), token, ..] = told.args else { return };
    let counted = |node: usize, until: Time, whole: Span| {
        Span((moment.clocks[node].0 + whole.0).saturating_sub(until.0))
    };
    let at_service = match (expiry, &moment.storages[LOCK_SERVICE.index()].node) {
        (Some(_), _) => Some(config.lease),
        (None, Some(Node::LockService(it))) if it.record.holder.is_some() => {
            Some(counted(LOCK_SERVICE.index(), it.until, config.lease))
        }
        (None, _) => None,
    };
    let end = expiry.map(|it| it.0);
    let is_lease = |it: &Bar| (it.node, it.from, it.until) == (LOCK_SERVICE, granted, end);
    if let (Some(place), Some(used)) = (lanes.bars.iter().position(is_lease), at_service) {
        let whole = lanes.bars.remove(place);
        lanes.bars.extend(blocks(whole, moment.now, used, block));
    }
    // A holder counts from its request, since it cannot know how long the answer took.
    let own = task(moment.storages[holder.index()].node.as_ref());
    let lease = own.filter(|it| token == it.token().into()).and_then(|it| it.lease);
    let asked = notes.iter().rfind(|it| (it.1, it.2.kind) == (holder, note::ASKS_FOR_LOCK));
    let place = lanes.bars.iter().rposition(|it| it.node == holder && it.until.is_none());
    if let (Some(lease), Some(asked), Some(place)) = (lease, asked, place) {
        let used = counted(holder.index(), lease.until, config.usable_lease());
        let whole = Bar::new(holder, asked.0, lanes.bars.remove(place).cell);
        lanes.bars.extend(blocks(whole, moment.now, used, block));
        let ask = LaneArrow::sent(holder, asked.0, Some(Phrase::new("sent-acquire")), tint(token));
        lanes.arrows.push(ask.stressed());
    }
    // At the store only what overtakes this lease matters.
    lanes.bars.retain(|it| it.node != STORE || it.cell.tint != tint(token));
    let is_later = |it: &&mut LaneArrow| it.node == STORE && it.tint != tint(token);
    lanes.arrows.iter_mut().filter(is_later).for_each(|it| it.is_stressed = true);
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
        let words = Phrase::new("millis").with("count", end / MICROS_PER_MILLI);
        let cell = Cell::new(words, whole.cell.tint, true);
        bar(whole.node, at((number - 1) * block.0), until, cell)
    })
}
