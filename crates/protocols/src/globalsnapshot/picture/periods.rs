//! The bars on the lanes: how long a server waits for markers, or what it has when.

use super::super::protocol_info::INFO;
use super::super::{Disk, GlobalSnapshot, LocalSnapshot};
use super::count::Count;
use super::{MONEY, awaited, dollars};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, Lanes, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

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
        let slowest = markers.iter().find(|it| Some(it.time) == last).map(|it| it.from);
        let words = match (awaited(part).as_slice(), slowest) {
            (&[node], _) | (&[], Some(node)) => Phrase::new("awaits-one").with("node", node),
            _ => Phrase::new("recording"),
        };
        let mut bar =
            Bar::new(counted.node, counted.time, Cell::new(words, Tint::Hue(1), false)).timed();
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
        for (time, change) in [(shortly_before(first), 0)].into_iter().chain(changes) {
            balance = balance.saturating_add_signed(change);
            switch(&mut bars, node, time, Some(Cell::new(dollars(balance), Tint::Plain, false)));
        }
        if balance == u64::from(disk.balance) {
            lanes.bars.append(&mut bars);
        }
    }
}

pub(super) fn shortly_before(time: Time) -> Time {
    Time(time.0.saturating_sub(LEAD.0))
}

/// Colours the balances that were counted. If those of two servers never held at the same time, a
/// band fills the gap between them, in place of the cut.
pub(super) fn mark_counted(lanes: &mut Lanes, count: &Count<'_>, has_cut: bool) {
    let mut times = Vec::new();
    for counted in &count.cut {
        let held = |bar: &&mut Bar| bar.node == counted.node && bar.from <= counted.time;
        if let Some(bar) = lanes.bars.iter_mut().rfind(held)
            && bar.cell.text == dollars(counted.balance)
        {
            bar.cell.tint = Tint::Good;
            times.push((bar.from, bar.until));
        }
    }
    if let (true, 2, &[one, other]) = (has_cut, lanes.nodes.len(), times.as_slice()) {
        let (ends, begins) = (one.1.into_iter().chain(other.1).min(), one.0.max(other.0));
        if let Some(from) = ends.filter(|ends| *ends < begins) {
            let mut band = Band::new(from, Phrase::new("neither"), Tint::Warning);
            band.until = Some(begins);
            lanes.bands.push(band);
            lanes.cut.clear();
        }
    }
}

/// The time in which a server listened to a channel, for the first one in which it found money.
/// It is a bar on its lane if that has no balances.
pub(super) fn add_open_channel(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    count: &Count<'_>,
) {
    let open = count.cut.iter().find_map(|counted| {
        let mut channels = (0..).map(NodeId).zip(&counted.part?.channels);
        let (from, _) = channels.find(|it| it.1.on_the_way > 0)?;
        let words = Phrase::new("listens").with("node", counted.node).with("from", from);
        let markers = arrived(moment.past, &INFO, counted.node, "marker");
        let marker = markers.iter().find(|it| it.from == from && it.time >= counted.time);
        Some((counted, words, marker.map(|it| it.time)))
    });
    let Some((counted, words, until)) = open else { return };
    if moment.focus == "channel" {
        let mut bar = Bar::new(counted.node, counted.time, Cell::new(words, MONEY, false));
        bar.until = until;
        lanes.bars.push(bar);
    } else {
        let mut band = Band::new(counted.time, words, Tint::Good);
        band.until = until;
        lanes.bands.push(band);
    }
}
