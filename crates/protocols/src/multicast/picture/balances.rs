//! Each server's copy of the account, along its lane.

use super::super::Disk;
use super::super::content::FIRST_BALANCE;
use super::deliveries::Drawing;
use crate::shared::declare::lane_bars::switch;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// Up to so many deliveries, the lanes show the balance after each.
const BALANCES_MAX: u32 = 32;
/// How long before the first event the first balance is shown.
const LEAD: Span = Span::millis(1);

/// The events that have changed a server's balance, each with the new one. `None` unless the lanes
/// have all that it has delivered.
fn changes(lanes: &Lanes, node: NodeId, disk: &Disk) -> Option<Vec<(usize, u64)>> {
    let own = lanes.events.iter().enumerate().filter(|it| it.1.node == node);
    let counts = own.map(|(place, it)| (place, it.stamp.iter().filter(|it| it.filled).count()));
    let drawn: usize = counts.clone().map(|it| it.1).sum();
    if disk.deliveries > BALANCES_MAX || drawn != disk.deliveries as usize {
        return None;
    }
    let (mut deliveries, mut balance, mut changes) = (disk.deliveries(), None, Vec::new());
    for (place, count) in counts {
        let before = balance;
        for message in deliveries.by_ref().take(count) {
            balance = message.content.apply(balance);
        }
        changes.extend(balance.filter(|_| balance != before).map(|balance| (place, balance)));
    }
    Some(changes)
}

/// How a balance has come about, while that is short: by two changes.
pub(super) fn sum(disk: &Disk) -> Option<Phrase> {
    let [first, second] = disk.last_deliveries(3)[..] else { return None };
    let balance = first.content.apply(None).and(second.content.apply(None)).and(disk.balance)?;
    let sum = Phrase::new("sum").with("before", FIRST_BALANCE).with("is", balance);
    Some(sum.with("first", first.content.label()).with("second", second.content.label()))
}

/// Puts the balance behind each change that was delivered.
pub(super) fn add_stamps(lanes: &mut Lanes, disks: &[&Disk]) {
    for (node, disk) in (0..).map(NodeId).zip(disks) {
        for (place, balance) in changes(lanes, node, disk).unwrap_or_default() {
            let words = Phrase::new("makes").with("balance", balance);
            lanes.events[place].stamp.push(Cell::new(words, Tint::Plain, false));
        }
    }
}

/// Makes each balance a bar. The last one is filled once all have delivered the same messages, and
/// warns if it counts a message twice, or if most servers have another. With `keeps_waits` it is
/// the only one, behind the bars that are there.
pub(super) fn add_bars(drawing: &mut Drawing, disks: &[&Disk], keeps_waits: bool) {
    let is_total = drawing.is_total();
    let (lanes, plain) = (&mut drawing.lanes, |it| Cell::new(Phrase::of(it), Tint::Plain, false));
    let Some(first) = lanes.events.first().filter(|_| drawing.has_account) else { return };
    let begin = Time(first.time.0.saturating_sub(LEAD.0));
    lanes.bars.retain(|_| keeps_waits);
    lanes.filled_width = 44;
    for (node, disk) in (0..).map(NodeId).zip(disks) {
        let Some(changes) = changes(lanes, node, disk) else { continue };
        let mut bars = Vec::new();
        switch(&mut bars, node, begin, Some(plain(FIRST_BALANCE)));
        for (place, balance) in changes {
            switch(&mut bars, node, lanes.events[place].time, Some(plain(balance)));
        }
        let has_copies = |disk: &Disk| disk.deliveries as usize > disk.messages.len();
        let is_settled = disks.iter().all(|it| it.delivered == disk.delivered && it.deliveries > 0);
        if let Some(bar) = bars.last_mut().filter(|_| is_settled) {
            bar.cell.filled = true;
            bar.cell.tint = match disks.iter().filter(|it| it.balance == disk.balance).count() {
                _ if has_copies(disk) => Tint::Warning,
                all if all == disks.len() => Tint::Good,
                _ if disks.iter().any(|it| has_copies(it)) => Tint::Plain,
                most if is_total && 2 * most > disks.len() => Tint::Plain,
                _ => Tint::Warning,
            };
        }
        lanes.bars.extend(bars.into_iter().filter(|it| it.cell.filled || !keeps_waits));
    }
    // The change itself says enough where a bar ends.
    for event in &mut lanes.events {
        event.words.take_if(|words| matches!(words.id, Some("proposes")));
    }
}
