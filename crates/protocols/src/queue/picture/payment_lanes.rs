//! Where each payment has been: its way from lane to lane, in a colour of its own.

use super::{Moment, about, payment_bars, tint};
use crate::queue::BrokerRecord;
use crate::queue::config::PRODUCER;
use crate::queue::protocol_info::note;
use crate::shared::declare::service_lanes::{bar, timeline};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, Value};

/// After more payments, the lanes have no arrows and no words, and an even axis.
const WORDED_MAX: u64 = 6;
/// How many of the latest notes of each kind are looked at.
const LATEST_MAX: usize = 48;

/// The notes that are dots on the lanes, each with its words.
const EVENTS: [(u8, &str); 4] = [
    (note::RECOGNISES, "recognises"),
    (note::DELIVERS_AND_DELETES, "deletes"),
    (note::ACKNOWLEDGES_EARLY, "acknowledges-early"),
    (note::DELETES, "deletes"),
];

/// The part of a run that the lanes are about.
pub(super) struct Payments<'a> {
    pub(super) moment: &'a Moment<'a>,
    pub(super) record: &'a BrokerRecord,
    /// The only payment that is shown.
    followed: Option<Value>,
}

/// The payment that a note is about.
pub(super) fn payment_of((.., told): &PastNote) -> Value {
    told.args[usize::from(told.kind == note::DELETES)]
}

/// The focus `consumers` follows the oldest payment in the queue, or else the last that has left.
pub(super) fn followed(moment: &Moment<'_>, record: &BrokerRecord) -> Option<Value> {
    if moment.focus != "consumers" {
        return None;
    }
    let gone = [note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE];
    let oldest = record.queue.first().map(|it| it.payment.label().into());
    oldest.or_else(|| moment.past.notes(&gone).last().map(payment_of))
}

impl Payments<'_> {
    pub(super) fn shows(&self, payment: Value) -> bool {
        self.followed.is_none_or(|it| it == payment)
    }

    /// The latest notes of these kinds, about any payment.
    pub(super) fn all_notes(&self, kinds: &[u8]) -> Vec<PastNote> {
        let mut all = self.moment.past.notes(kinds);
        all.split_off(all.len().saturating_sub(LATEST_MAX))
    }

    /// Those about the payments that are shown.
    pub(super) fn notes(&self, kinds: &[u8]) -> Vec<PastNote> {
        self.all_notes(kinds).into_iter().filter(|it| self.shows(payment_of(it))).collect()
    }

    /// The colour of a payment, which warns once a program has failed on it.
    pub(super) fn tint(&self, payment: Value) -> Tint {
        let mut kept = self.record.queue.iter().chain(&self.record.dead_letters);
        let is_faulty = kept.any(|it| it.payment.faulty && payment == it.payment.label().into());
        if is_faulty { Tint::Warning } else { tint(payment) }
    }

    fn arrows(&self) -> Vec<LaneArrow> {
        let is_early = self.moment.config.sabotage.acknowledge_early;
        let sent = [note::PUTS, note::DELIVERS, note::DELIVERS_AGAIN, note::DELIVERS_AND_DELETES];
        let received = [note::RECORDS, note::RECORDS_AGAIN, note::RECOGNISES, note::DELETES];
        let arrow = |it: &PastNote| {
            let ((time, node, told), payment) = (it, payment_of(it));
            let (id, tint) = match told.kind {
                note::DELIVERS_AGAIN => (Some("again"), Tint::Warning),
                note::RECORDS_AGAIN | note::RECOGNISES => (Some("records-again"), Tint::Warning),
                note::RECORDS => (Some("records"), self.tint(payment)),
                note::DELETES if is_early => (Some("acknowledges"), Tint::Warning),
                note::DELETES => (Some("acknowledges"), self.tint(payment)),
                _ => (Some("payment"), self.tint(payment)),
            };
            let mut arrow = LaneArrow::sent(*node, *time, id.map(|id| about(id, payment)), tint);
            (arrow.is_sent, arrow.is_hidden) = (sent.contains(&told.kind), !self.shows(payment));
            arrow
        };
        self.all_notes(&[sent, received].concat()).iter().map(arrow).collect()
    }

    fn events(&self) -> Vec<LaneEvent> {
        let is_early = self.moment.config.sabotage.acknowledge_early;
        let event = |it: &PastNote| {
            let is_it = |kind| kind == it.2.kind && (is_early || kind != note::DELETES);
            let (_, id) = EVENTS.iter().find(|event| is_it(event.0))?;
            let tint = if it.2.kind == note::RECOGNISES { Tint::Good } else { Tint::Warning };
            let event = LaneEvent::new(it.1, it.0, Some(about(id, payment_of(it))), tint);
            Some(if it.2.kind == note::RECOGNISES { event.refusal() } else { event })
        };
        self.notes(&EVENTS.map(|it| it.0)).iter().filter_map(event).collect()
    }
}

fn nodes(moment: &Moment<'_>) -> Vec<NodeId> {
    let is_shown = |member: &&NodeSpec| match moment.focus {
        "timeline" => true,
        "first" => member.id != PRODUCER && member.rank == 0,
        _ => member.id != PRODUCER,
    };
    moment.members.iter().filter(is_shown).map(|member| member.id).collect()
}

pub(super) fn lanes(moment: &Moment<'_>, record: &BrokerRecord, followed: Option<Value>) -> Lanes {
    let (payments, config) = (Payments { moment, record, followed }, moment.config);
    // Where nothing waits for acknowledgements, or deliveries are many, those are left out.
    let kinds: &[&str] = match config.deliveries_max.is_some() || config.sabotage.ignore_partitions
    {
        true => &["deliver", "record"],
        false => &["put", "deliver", "acknowledge", "record"],
    };
    let mut lanes = timeline(nodes(moment), kinds);
    payment_bars::add(&payments, &mut lanes);
    lanes.events.extend(payments.events());
    if followed.is_none() && u64::from(record.stored) > WORDED_MAX {
        let mark = |it: LaneEvent| {
            bar(it.node, it.time, Some(it.time), Cell::new(Phrase::default(), it.tint, true))
        };
        lanes.bars.iter_mut().for_each(|bar| bar.cell.text = Phrase::default());
        lanes.bars.extend(lanes.events.drain(..).map(mark));
        let puts = payments.notes(&[note::PUTS]).into_iter();
        lanes.events = puts.map(|it| LaneEvent::new(it.1, it.0, None, Tint::Plain)).collect();
        lanes.messages = LaneMessages::None;
        return lanes;
    }
    lanes.arrows = payments.arrows();
    // A slow consumer is compared with the timeout.
    lanes.is_to_scale = followed.is_some() && config.slow > 1;
    if moment.focus == "timeline" {
        let answers = moment.past.requests().into_iter().rev().take(LATEST_MAX);
        let answers = answers.filter(|it| it.node == PRODUCER).filter_map(|it| it.answer);
        let told = |time| LaneEvent::new(PRODUCER, time, Some(Phrase::new("answers")), Tint::Good);
        lanes.events.extend(answers.map(|it| told(it.0)));
    }
    lanes.events.sort_by_key(|it| it.time);
    lanes
}
