//! Lanes with the balance of each server along the time.

use super::count::Count;
use super::{LEAD, Moment, dollars, markers, payment_lanes};
use crate::globalsnapshot::protocol_info::INFO;
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::past_messages::{arrived, number};
use crate::shared::presentation::service_lanes::band;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// Up to so many payments, the lanes show the balance after each.
const PAYMENTS_MAX: usize = 24;
/// The further width of a counted balance, so that a payment right after a record stands apart from
/// the marker.
const COUNTED_WIDTH: u8 = 110;

/// The cut runs along the markers, so it takes their place once the count is over.
pub(super) fn of_all(moment: &Moment<'_>, count: &Count<'_>) -> Lanes {
    let mut lanes = payment_lanes(moment, count, moment.node_ids());
    lanes.bars = lanes.nodes.iter().flat_map(|server| bars(moment, count, *server)).collect();
    match count.final_cut() {
        Some(cut) => lanes.cut = cut,
        None => markers::add_awaited(&mut lanes, moment, count),
    }
    lanes
}

/// The counted balances are filled. The markers stay until the sum is right; then a band fills the
/// gap between two counted balances that never held at the same time.
pub(super) fn of_pair(moment: &Moment<'_>, count: &Count<'_>) -> Lanes {
    let mut lanes = payment_lanes(moment, count, moment.subject.choose(&moment.node_ids(), 2));
    lanes.bars = lanes.nodes.iter().flat_map(|server| bars(moment, count, *server)).collect();
    lanes.filled_width = COUNTED_WIDTH;
    let began = count.began().unwrap_or_default();
    for bar in lanes.bars.iter_mut().filter(|bar| bar.until.is_none_or(|until| until > began)) {
        bar.from = bar.from.max(began);
        bar.cell.filled = is_counted(count, bar);
    }
    if count.final_cut().is_none() || !matches!(count.sum(moment), (_, Tint::Good)) {
        markers::add_awaited(&mut lanes, moment, count);
        return lanes;
    }
    let counted = || lanes.bars.iter().filter(|bar| bar.cell.filled);
    let first_end = counted().filter_map(|bar| bar.until).min();
    let last_begin = counted().map(|bar| bar.from).max();
    if let Some(from) = first_end.filter(|_| first_end < last_begin) {
        lanes.bands.push(band(from, last_begin, Phrase::new("no-overlap")));
    }
    lanes
}

/// The balances follow from the payments that have left and arrived. A server gets none unless they
/// lead to what it has now, which money that arrives twice prevents.
fn bars(moment: &Moment<'_>, count: &Count<'_>, server: NodeId) -> Vec<Bar> {
    let first = count.payments.first().map(|payment| payment.time).into_iter().chain(count.began());
    let Some(first) = first.min().filter(|_| count.payments.len() <= PAYMENTS_MAX) else {
        return Vec::new();
    };
    let paid = count.payments.iter().filter(|payment| payment.from == server);
    let mut changes: Vec<(Time, i64)> =
        paid.map(|it| (it.time, -it.amount.cast_signed())).collect();
    for money in arrived(moment.past, &INFO, server, "money").iter().take(PAYMENTS_MAX) {
        let amount = number(&moment.past.carried(server, money.reached), "amount");
        changes.extend(amount.map(|amount| (money.time, amount.cast_signed())));
    }
    changes.sort_unstable();
    let mut bars = Vec::new();
    let mut balance = u64::from(moment.config.first_money(server));
    for (time, change) in [(first - LEAD, 0)].into_iter().chain(changes) {
        balance = balance.saturating_add_signed(change);
        switch(&mut bars, server, time, Some(Cell::new(dollars(balance), Tint::Plain, false)));
    }
    for bar in bars.iter_mut().filter(|bar| is_counted(count, bar)) {
        bar.cell.tint = Tint::Good;
    }
    if balance == u64::from(count.disks[server.index()].balance) { bars } else { Vec::new() }
}

/// Whether a balance is the one that its server has told or recorded.
fn is_counted(count: &Count<'_>, bar: &Bar) -> bool {
    count.of(bar.node).is_some_and(|counted| {
        let held = bar.from <= counted.time && bar.until.is_none_or(|until| until >= counted.time);
        held && bar.cell.text == dollars(counted.balance)
    })
}
