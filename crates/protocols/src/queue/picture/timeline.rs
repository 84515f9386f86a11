//! Payments on their way from lane to lane, each in a colour of its own.

use super::{FEW, Moment, about, bars, consumers, record, recorded, tint};
use crate::queue::config::{BROKER, PRODUCER};
use crate::queue::protocol_info::note;
use crate::shared::collections::order::OrderBy;
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::timeline;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Card, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};

pub(super) const DELIVERIES: [u8; 3] =
    [note::DELIVERS, note::DELIVERS_AGAIN, note::DELIVERS_AND_DELETES];
pub(super) const REMOVALS: [u8; 3] = [note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE];

pub(super) fn from_producer(moment: &Moment<'_>) -> Lanes {
    let mut lanes = from_broker(moment);
    lanes.nodes.insert(0, PRODUCER);
    let requests = latest(moment.past.requests()).into_iter().filter(|it| it.node == PRODUCER);
    // Only the latest answer has words.
    let mut words = Some(Phrase::new("answers"));
    for (time, ..) in requests.filter_map(|request| request.answer).rev() {
        lanes.events.push(LaneEvent::new(PRODUCER, time, words.take(), Tint::Good));
    }
    lanes.events.order_by(|event| event.time);
    lanes
}

pub(super) fn from_broker(moment: &Moment<'_>) -> Lanes {
    Payments { moment, followed: None }.lanes()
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
    let mut lanes = Payments { moment, followed }.lanes();
    // A slow consumer is compared with the timeout.
    lanes.is_to_scale = moment.config.slow > 1;
    lanes
}

/// The part of a run that the lanes are about.
pub(super) struct Payments<'a> {
    pub(super) moment: &'a Moment<'a>,
    /// The only payment that is shown, if not all are.
    followed: Option<Value>,
}

impl Payments<'_> {
    pub(super) fn shows(&self, payment: Value) -> bool {
        self.followed.is_none_or(|followed| followed == payment)
    }

    /// The latest notes of these kinds about the payments that are shown.
    pub(super) fn notes(&self, kinds: &[u8]) -> Vec<Noted> {
        let mut notes = latest(self.moment.notes(kinds));
        notes.retain(|note| self.shows(note.value("payment")));
        notes
    }

    fn lanes(&self) -> Lanes {
        let (subject, all) = (&self.moment.subject, consumers(self.moment));
        let mut shown = subject.choose(&all, FEW);
        // Where consumers are named, those that play no part have no lane.
        if subject.event.is_none() && subject.required.iter().any(|node| all.contains(node)) {
            shown.retain(|consumer| subject.nodes.contains(consumer));
        }
        let nodes = [&[BROKER], &shown[..], &[self.moment.config.ledger()]].concat();
        let mut lanes = timeline(nodes, &["put", "deliver", "acknowledge", "record"]);
        self.add_arrows(&mut lanes);
        self.add_events(&mut lanes);
        bars::add(&mut lanes, self, &shown);
        lanes.events.order_by(|event| event.time);
        lanes
    }

    fn add_arrows(&self, lanes: &mut Lanes) {
        let sent = [&[note::PUTS], &DELIVERIES[..]].concat();
        let received = [note::RECORDS, note::RECORDS_AGAIN, note::RECOGNISES, note::DELETES];
        let all = self.moment.notes(&[&sent[..], &received].concat());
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
            arrow.is_hidden = !self.shows(payment);
            lanes.arrows.push(arrow);
        }
    }

    /// The copies that the ledger ignores, and the deletions that come before the work is done.
    fn add_events(&self, lanes: &mut Lanes) {
        let mut kinds =
            Vec::from([note::RECOGNISES, note::ACKNOWLEDGES_EARLY, note::DELIVERS_AND_DELETES]);
        kinds.extend(self.moment.config.sabotage.acknowledge_early.then_some(note::DELETES));
        for note in self.notes(&kinds) {
            let event = |words, tint| LaneEvent::new(note.node, note.time, Some(words), tint);
            lanes.events.push(match note.kind {
                note::RECOGNISES => event(Phrase::new("recognises"), Tint::Good).refusal(),
                note::ACKNOWLEDGES_EARLY => event(Phrase::new("acknowledges-early"), Tint::Warning),
                _ => event(about("deletes", note.value("payment")), Tint::Warning),
            });
        }
    }
}
