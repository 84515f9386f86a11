//! The last count of the money: a snapshot, or a client that has asked one server after the other.

use super::{MONEY, Moment, dollars};
use crate::globalsnapshot::protocol_info::{INFO, note};
use crate::globalsnapshot::{Content, Disk, LocalSnapshot};
use crate::shared::presentation::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneEvent, Noted, PastRequest, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// Up to so many balances are written one by one in the sum.
const TERMS_MAX: usize = 4;
const NOTES: [u8; 5] = [
    note::TELLS_BALANCE,
    note::RECORDS_BALANCE,
    note::RECORDS_MONEY,
    note::ADDS_UP,
    note::MISCOUNTS,
];

/// Where the cut crosses the lane of a server.
pub(super) struct Counted<'a> {
    pub(super) node: NodeId,
    pub(super) time: Time,
    pub(super) balance: u64,
    /// In a snapshot, its part.
    pub(super) part: Option<&'a LocalSnapshot>,
}

pub(super) struct Payment {
    pub(super) time: Time,
    pub(super) from: NodeId,
    /// `None` if the client has left the choice to the server.
    pub(super) to: Option<NodeId>,
    pub(super) amount: u64,
}

pub(super) struct Count<'a> {
    /// What each server has on its disk, or on the way there.
    pub(super) disks: Vec<&'a Disk>,
    /// The servers that were counted, in their order.
    pub(super) cut: Vec<Counted<'a>>,
    /// What they have noted since the count began.
    pub(super) notes: Vec<Noted>,
    /// The latest payments, also those before the count.
    pub(super) payments: Vec<Payment>,
}

impl<'a> Count<'a> {
    pub(super) fn last(moment: &Moment<'a>) -> Self {
        let durable = moment.nodes().map(|(_, node, disk)| node.map_or(disk, |it| &it.durable));
        let disks: Vec<&Disk> = durable.collect();
        let mut notes = latest(moment.notes(&NOTES));
        let mut cut = asked_by_client(&notes);
        if cut.is_empty() {
            cut = last_snapshot(&notes, &disks);
        }
        let began = cut.iter().map(|counted| counted.time).min();
        notes.retain(|note| Some(note.time) >= began);
        let payments = latest(moment.past.requests()).iter().filter_map(payment).collect();
        Self { disks, cut, notes, payments }
    }

    pub(super) fn of(&self, server: NodeId) -> Option<&Counted<'a>> {
        self.cut.iter().find(|counted| counted.node == server)
    }

    pub(super) fn began(&self) -> Option<Time> {
        self.cut.iter().map(|counted| counted.time).min()
    }

    /// The note in which the initiator of the snapshot has added up the parts.
    pub(super) fn total(&self) -> Option<&Noted> {
        self.notes.iter().rfind(|note| matches!(note.kind, note::ADDS_UP | note::MISCOUNTS))
    }

    /// The cut, once the count is over.
    pub(super) fn final_cut(&self) -> Option<Vec<(NodeId, Time)>> {
        let is_snapshot = self.cut.iter().any(|counted| counted.part.is_some());
        let is_over =
            self.cut.len() == self.disks.len() && (!is_snapshot || self.total().is_some());
        is_over.then(|| self.cut.iter().map(|counted| (counted.node, counted.time)).collect())
    }

    /// What the servers have told or recorded. A wrong sum comes from the payments during the
    /// count, so their servers have a warning.
    pub(super) fn records(&self, moment: &Moment<'_>) -> Vec<LaneEvent> {
        let is_wrong = matches!(self.sum(moment), (_, Tint::Warning));
        let during = self.payments.iter().filter(|payment| Some(payment.time) >= self.began());
        let parties: Vec<_> = during.flat_map(|it| [Some(it.from), it.to]).flatten().collect();
        let record = |note: &Noted| {
            let (id, amount, tint) = match note.kind {
                note::TELLS_BALANCE => ("says", note.value("balance"), Tint::Good),
                note::RECORDS_BALANCE => ("records", note.value("balance"), Tint::Good),
                note::RECORDS_MONEY => ("in-transit", note.value("amount"), MONEY),
                _ => return None,
            };
            let tint = if is_wrong && parties.contains(&note.node) { Tint::Warning } else { tint };
            Some(event(note, Phrase::new(id).with("amount", amount), tint))
        };
        self.notes.iter().filter_map(record).collect()
    }

    /// What it has found, or before the first count where the money is.
    pub(super) fn sum(&self, moment: &Moment<'_>) -> (Phrase, Tint) {
        if self.cut.is_empty() {
            let held: u64 = self.disks.iter().map(|disk| u64::from(disk.balance)).sum();
            let words = Phrase::new("money").with("held", held);
            return (words.with("moving", on_its_way(moment, &self.disks)), Tint::Plain);
        }
        let parts = || self.cut.iter().filter_map(|counted| counted.part);
        let held: u64 = self.cut.iter().map(|counted| counted.balance).sum();
        let moving: u64 = parts().map(|part| u64::from(part.part() - part.balance)).sum();
        let term =
            |server| self.of(server).map_or(Phrase::new("unknown"), |it| dollars(it.balance));
        let mut terms: Vec<Phrase> = match self.disks.len() <= TERMS_MAX {
            true => moment.node_ids().into_iter().map(term).collect(),
            false => Vec::from([dollars(held)]),
        };
        terms.extend((moving > 0).then(|| Phrase::new("in-transit").with("amount", moving)));
        let plus =
            |left, right| Phrase::new("plus").with_phrase("left", left).with_phrase("right", right);
        let terms = terms.into_iter().reduce(plus).unwrap_or_default();
        let all = u64::from(moment.config.all_money());
        let is_complete =
            self.cut.len() == self.disks.len() && parts().all(LocalSnapshot::is_complete);
        let (id, tint) = match is_complete {
            false => ("counted-so-far", Tint::Plain),
            true if held + moving == all => ("counted-right", Tint::Good),
            true => ("miscounted", Tint::Warning),
        };
        let words = Phrase::new(id).with_phrase("terms", terms);
        (words.with("sum", held + moving).with("all", all), tint)
    }
}

/// The dot of a note, with its words in a filled cell.
pub(super) fn event(note: &Noted, words: Phrase, tint: Tint) -> LaneEvent {
    let mut event = LaneEvent::new(note.node, note.time, None, tint);
    event.stamp.push(Cell::new(words, tint, true));
    event
}

/// The balances that servers have told a client since the last snapshot. A client that asks a
/// server again begins another count.
fn asked_by_client<'a>(notes: &[Noted]) -> Vec<Counted<'a>> {
    let mut round: Vec<Counted<'a>> = Vec::new();
    for note in notes {
        let Some(balance) = note.number("balance") else { continue };
        if note.kind == note::RECORDS_BALANCE || round.iter().any(|it| it.node == note.node) {
            round.clear();
        }
        if note.kind == note::TELLS_BALANCE {
            let place = round.partition_point(|counted| counted.node < note.node);
            round.insert(place, Counted { node: note.node, time: note.time, balance, part: None });
        }
    }
    round
}

/// The parts of the snapshot for which a server has recorded last.
fn last_snapshot<'a>(notes: &[Noted], disks: &[&'a Disk]) -> Vec<Counted<'a>> {
    let records = || notes.iter().rev().filter(|note| note.kind == note::RECORDS_BALANCE);
    let last = records().find_map(|note| disks[note.node.index()].snapshots.last());
    let counted = |(node, disk): (NodeId, &&'a Disk)| {
        let part = disk.snapshots.last()?;
        let time = records().find(|note| note.node == node)?.time;
        let counted = Counted { node, time, balance: part.balance.into(), part: Some(part) };
        (part.snapshot == last?.snapshot).then_some(counted)
    };
    (0..).map(NodeId).zip(disks).filter_map(counted).collect()
}

fn payment(request: &PastRequest) -> Option<Payment> {
    let (_, answer, _) = request.answer?;
    let [Value::Number(amount), receiver, _] = request.args else { return None };
    let to = if let Value::Node(to) = receiver { Some(to) } else { None };
    let is_paid = INFO.answers[usize::from(answer)].id == "paid";
    is_paid.then_some(Payment { time: request.asked, from: request.node, to, amount })
}

/// The money that has left one server, and that the other has not added to its balance.
fn on_its_way(moment: &Moment<'_>, disks: &[&Disk]) -> u64 {
    let mut sum = 0;
    for (from, sender) in disks.iter().enumerate() {
        for (outgoing, receiver) in sender.channels.iter().zip(disks) {
            let Some(incoming) = receiver.channels.get(from) else { continue };
            let is_read =
                |number| moment.config.sabotage.ignore_order && incoming.early.contains_key(number);
            for (number, content) in outgoing.unacknowledged.range(incoming.received + 1..) {
                if let (Content::Money { amount }, false) = (content, is_read(number)) {
                    sum += u64::from(*amount);
                }
            }
        }
    }
    sum
}
