//! Payments on their way from lane to lane, each in a colour of its own.

use super::{FEW, Moment, about, bars, consumers, record, recorded, tint};
use crate::queue::config::{BROKER, PRODUCER};
use crate::queue::protocol_info::note;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_lanes::timeline;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Card, LaneArrow, Lanes, Noted, Phrase, Tint};

pub(super) const DELIVERIES: [u8; 3] =
    [note::DELIVERS, note::DELIVERS_AGAIN, note::DELIVERS_AND_DELETES];
pub(super) const REMOVALS: [u8; 3] = [note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE];

pub(super) fn from_producer(moment: &Moment<'_>) -> Lanes {
    let mut lanes = from_broker(moment, None);
    lanes.nodes.insert(0, PRODUCER);
    let requests = latest(moment.past.requests()).into_iter().filter(|it| it.node == PRODUCER);
    // Only the latest answer has words.
    let mut words = Some(Phrase::new("answers"));
    for (time, ..) in requests.filter_map(|request| request.answer).rev() {
        lanes.add_dot(PRODUCER, time, words.take(), Tint::Good);
    }
    lanes
}

/// Follows the oldest payment in the queue, or else the last that has left it. The card of the
/// ledger speaks of that one alone.
pub(super) fn of_oldest_payment(moment: &Moment<'_>, ledger: &mut Card) -> Lanes {
    let oldest = record(moment).queue.first().map(|queued| queued.payment.label().into());
    let followed = oldest.or_else(|| Some(moment.notes(&REMOVALS).last()?.value("payment")));
    if let Some(payment) = followed.filter(|_| !ledger.is_filled) {
        let has = recorded(moment).iter().rev().any(|it| payment == it.payment.label().into());
        ledger.status = Some(about(if has { "is-recorded" } else { "is-not-recorded" }, payment));
        ledger.tint = Some(if has { Tint::Good } else { Tint::Plain });
    }
    let mut lanes = from_broker(moment, followed);
    // A slow consumer is compared with the timeout.
    lanes.is_to_scale = moment.config.slow > 1;
    lanes
}

/// `followed` is the only payment that is shown, if not all are.
pub(super) fn from_broker(moment: &Moment<'_>, followed: Option<Value>) -> Lanes {
    let (subject, all) = (&moment.subject, consumers(moment));
    let mut shown = subject.choose(&all, FEW);
    // Where consumers are named, those that play no part have no lane.
    if subject.event.is_none() && subject.required.iter().any(|node| all.contains(node)) {
        shown.retain(|consumer| subject.nodes.contains(consumer));
    }
    let nodes = [&[BROKER], &shown[..], &[moment.config.ledger()]].concat();
    let mut lanes = timeline(nodes, &["put", "deliver", "acknowledge", "record"]);
    let payments = Payments { moment, followed };
    add_arrows(&mut lanes, &payments);
    add_events(&mut lanes, &payments);
    bars::add(&mut lanes, &payments, &shown);
    lanes
}

/// The part of a run that the lanes are about.
pub(super) struct Payments<'a> {
    pub(super) moment: &'a Moment<'a>,
    followed: Option<Value>,
}

impl Payments<'_> {
    pub(super) fn shows(&self, payment: Value) -> bool {
        self.followed.is_none_or(|followed| followed == payment)
    }

    /// The latest notes of these kinds about the payments that are shown.
    pub(super) fn notes(&self, kinds: &[u8]) -> Vec<Noted> {
        let mut notes = self.moment.latest_notes(kinds);
        notes.retain(|note| self.shows(note.value("payment")));
        notes
    }
}

fn add_arrows(lanes: &mut Lanes, payments: &Payments<'_>) {
    let sent = [&[note::PUTS], &DELIVERIES[..]].concat();
    let received = [note::RECORDS, note::RECORDS_AGAIN, note::RECOGNISES, note::DELETES];
    let all = payments.moment.notes(&[&sent[..], &received].concat());
    let (count, notes) = (all.len(), latest(all));
    // Earlier arrows could not be told apart by their payments.
    lanes.since = notes.first().map(|note| note.time).filter(|_| notes.len() < count);
    for note in notes {
        let payment = note.value("payment");
        let (id, tint) = match note.kind {
            note::DELIVERS_AGAIN => ("again", Tint::Warning),
            note::RECORDS_AGAIN | note::RECOGNISES => ("records-again", Tint::Warning),
            note::RECORDS => ("records", tint(payment)),
            note::DELETES => ("acknowledges", tint(payment)),
            _ => ("payment", tint(payment)),
        };
        let mut arrow = LaneArrow::sent(note.node, note.time, Some(about(id, payment)), tint);
        arrow.is_sent = sent.contains(&note.kind);
        arrow.is_hidden = !payments.shows(payment);
        lanes.arrows.push(arrow);
    }
}

/// The copies that the ledger ignores, and the deletions that come before the work is done.
fn add_events(lanes: &mut Lanes, payments: &Payments<'_>) {
    for Noted { node, time, .. } in payments.notes(&[note::RECOGNISES]) {
        lanes.add_refusal(node, time, Phrase::new("recognises"), Tint::Good);
    }
    let mut kinds = vec![note::ACKNOWLEDGES_EARLY, note::DELIVERS_AND_DELETES];
    kinds.extend(payments.moment.config.sabotage.acknowledge_early.then_some(note::DELETES));
    for note in payments.notes(&kinds) {
        let id = if note.node == BROKER { "deletes" } else { "acknowledges-early" };
        lanes.add_dot(note.node, note.time, about(id, note.value("payment")), Tint::Warning);
    }
}
