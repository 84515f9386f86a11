//! Lanes with each server's copy of the account.

use super::journal::Journal;
use super::{Moment, deliveries, waits};
use crate::multicast::config::{Order, SEQUENCER};
use crate::multicast::content::FIRST_BALANCE;
use crate::shared::presentation::lane_order::move_to_middle;
use crate::shared::presentation::state_bars::sampled_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// How long before the first event the first balance is shown.
const LEAD: Span = Span::millis(1);

pub(super) fn lanes(moment: &Moment<'_>, journal: &Journal<'_>, servers: Vec<NodeId>) -> Lanes {
    let mut lanes = deliveries::without_bars(moment, journal, servers);
    lanes.messages = LaneMessages::Only(&["multicast"]);
    if journal.config.order == Order::Sequencer {
        // The order depends only on the messages to and from the sequencer.
        lanes.messages = LaneMessages::Described;
        for arrow in lanes.arrows.iter_mut().filter(|it| it.is_sent && it.node != SEQUENCER) {
            arrow.peer = Some(SEQUENCER);
        }
    } else if let Some(&server) = moment.subject.required.first() {
        move_to_middle(&mut lanes, server);
    }
    let waits = waits::of_senders(moment, journal);
    for server in moment.node_ids() {
        let bars = bars(&lanes, journal, server, &waits);
        lanes.bars.extend(bars.into_iter().flatten());
    }
    lanes
}

/// The balances of a server, and between them its waits. `None` unless the journal has all its
/// deliveries.
fn bars(lanes: &Lanes, journal: &Journal<'_>, server: NodeId, waits: &[Bar]) -> Option<Vec<Bar>> {
    let disk = journal.disks[server.index()];
    if journal.deliveries(server).count() != disk.deliveries as usize {
        return None;
    }
    let balance_at = |time: Time| {
        let count = journal.deliveries(server).filter(|note| note.time <= time).count();
        let delivered = disk.deliveries().take(count);
        let balance = delivered.fold(None, |balance, message| message.content.apply(balance));
        Cell::new(Phrase::of(balance.unwrap_or(FIRST_BALANCE)), Tint::Plain, false)
    };
    let begin = lanes.events.first()?.time - LEAD;
    let own = lanes.events.iter().filter(|event| event.node == server).map(|event| event.time);
    let mut bars = sampled_bars(server, &own.chain([begin]).collect(), |time| {
        let lasts = |wait: &&Bar| wait.from <= time && wait.until.is_none_or(|until| until > time);
        let wait = waits.iter().filter(|wait| wait.node == server).find(lasts);
        Some(wait.map_or_else(|| balance_at(time), |wait| wait.cell.clone()))
    });
    // The last balance is final once all have delivered the same messages.
    let all = || journal.disks.iter();
    if disk.deliveries > 0
        && all().all(|it| it.delivered == disk.delivered && it.held_back.is_empty())
    {
        let last = &mut bars.last_mut()?.cell;
        last.filled = true;
        if journal.is_wrong(disk) {
            last.tint = Tint::Warning;
        } else if all().all(|other| other.balance == disk.balance) {
            last.tint = Tint::Good;
            // The balances on the way matter only if the last ones differ.
            bars.retain(|bar| bar.cell.tint != Tint::Plain);
        }
    }
    Some(bars)
}
