//! The bars on the lanes: how long a server waits for markers, or what it has when.

use super::super::protocol_info::INFO;
use super::super::{Disk, GlobalSnapshot, LocalSnapshot};
use super::count::Count;
use super::{MARKER, dollars};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, Lanes, PastRequest, Phrase, Tint};
use faultline_kernel::{Span, Time, Value};

/// Up to so many payments, the lanes show the balance after each.
const PAYMENTS_MAX: usize = 24;
/// How long before the first event the first balance is shown.
const LEAD: Span = Span::millis(2);

/// From the moment at which a server records its balance until it has a marker from each other one:
/// for the server that has begun the snapshot, and for those that have recorded money meanwhile.
pub(super) fn add_recordings(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    count: &Count<'_>,
) {
    for counted in &count.cut {
        let matters =
            |it: &&LocalSnapshot| it.snapshot.initiator == counted.node || it.part() > it.balance;
        let Some(part) = counted.part.filter(matters) else { continue };
        let markers = arrived(moment.past, &INFO, counted.node, "marker");
        let first = |from| markers.iter().find(|it| it.from == from && it.time >= counted.time);
        let last = moment.members.iter().filter_map(|it| first(it.id)).map(|it| it.time).max();
        let cell = Cell::new(Phrase::new("recording"), MARKER, false);
        let mut bar = Bar::new(counted.node, counted.time, cell);
        bar.until = part.is_complete().then(|| last.unwrap_or(counted.time));
        if bar.until != Some(bar.from) {
            lanes.bars.push(bar);
        }
    }
}

/// The balances follow from the payments that have left and arrived. A server gets none unless they
/// lead to what it has now: money that arrives twice or too early does not count then.
pub(super) fn add_balances(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    disks: &[&Disk],
    payments: &[PastRequest],
) {
    let times = payments.iter().map(|it| it.asked).chain(lanes.events.iter().map(|it| it.time));
    let Some(first) = times.min().filter(|_| payments.len() <= PAYMENTS_MAX) else { return };
    for (member, disk) in moment.members.iter().zip(disks) {
        let node = member.id;
        let paid = payments.iter().filter(|it| it.node == node).filter_map(|it| {
            let Value::Number(amount) = it.args[0] else { return None };
            Some((it.asked, -amount.cast_signed()))
        });
        let arrivals = arrived(moment.past, &INFO, node, "money");
        let received = arrivals.iter().take(PAYMENTS_MAX).filter_map(|it| {
            Some((it.time, number(&moment.past.carried(node, it.time), "amount")?.cast_signed()))
        });
        let mut changes: Vec<(Time, i64)> = paid.chain(received).collect();
        changes.sort_unstable();
        let (mut bars, mut balance) = (Vec::new(), u64::from(moment.config.money));
        for (time, change) in [(Time(first.0.saturating_sub(LEAD.0)), 0)].into_iter().chain(changes)
        {
            balance = balance.saturating_add_signed(change);
            switch(&mut bars, node, time, Some(Cell::new(dollars(balance), Tint::Plain, false)));
        }
        if balance == u64::from(disk.balance) {
            lanes.bars.append(&mut bars);
        }
    }
}
