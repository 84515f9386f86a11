//! The last count of the money: a snapshot, or a client that has asked one server after the other.

use super::super::protocol_info::note;
use super::super::{Content as Payload, Disk, GlobalSnapshot, LocalSnapshot};
use super::dollars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, PastNote, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// Up to so many balances are written one by one in the sum.
const TERMS_MAX: usize = 4;

/// Where the cut crosses the lane of a server.
pub(super) struct Counted<'a> {
    pub(super) node: NodeId,
    pub(super) time: Time,
    pub(super) balance: u64,
    /// In a snapshot, its part.
    pub(super) part: Option<&'a LocalSnapshot>,
}

pub(super) struct Count<'a> {
    /// In the order of the servers.
    pub(super) cut: Vec<Counted<'a>>,
}

impl<'a> Count<'a> {
    pub(super) fn last(notes: &[PastNote], disks: &[&'a Disk]) -> Self {
        let of_kind = |kind| notes.iter().filter(move |told| told.2.kind == kind);
        let records = || of_kind(note::RECORDS_BALANCE).rev();
        let recorded = records().next().map(|told| told.0);
        // A client that asks a server again begins another count.
        let mut round: Vec<&PastNote> = Vec::new();
        for told in of_kind(note::TELLS_BALANCE).filter(|told| Some(told.0) > recorded) {
            if round.iter().any(|it| it.1 == told.1) {
                round.clear();
            }
            round.push(told);
        }
        let last = records().find_map(|told| disks[told.1.index()].snapshots.last());
        let counted = |(node, disk): (NodeId, &&'a Disk)| {
            if !round.is_empty() {
                let &&(time, _, told) = round.iter().find(|told| told.1 == node)?;
                let Value::Number(balance) = told.args[0] else { return None };
                return Some(Counted { node, time, balance, part: None });
            }
            let part = disk
                .snapshots
                .last()
                .filter(|it| Some(it.snapshot) == last.map(|it| it.snapshot))?;
            let time = records().find(|told| told.1 == node)?.0;
            Some(Counted { node, time, balance: part.balance.into(), part: Some(part) })
        };
        Self { cut: (0..).map(NodeId).zip(disks).filter_map(counted).collect() }
    }

    /// What it has found, or before the first count where the money is.
    pub(super) fn sum(
        &self,
        moment: &Illustrated<'_, GlobalSnapshot>,
        disks: &[&Disk],
    ) -> (Phrase, Tint) {
        if self.cut.is_empty() {
            let held: u64 = disks.iter().map(|disk| u64::from(disk.balance)).sum();
            let words =
                Phrase::new("money").with("held", held).with("way", on_its_way(moment, disks));
            return (words, Tint::Plain);
        }
        let parts = || self.cut.iter().filter_map(|it| it.part);
        let held: u64 = self.cut.iter().map(|it| it.balance).sum();
        let way: u64 = parts().map(|part| u64::from(part.part() - part.balance)).sum();
        let plus =
            |left, right| Phrase::new("plus").with_phrase("left", left).with_phrase("right", right);
        let term = |node| match self.cut.iter().find(|it| it.node.index() == node) {
            Some(counted) => dollars(counted.balance),
            None => Phrase::new("unknown"),
        };
        let terms = (0..disks.len()).map(term).filter(|_| disks.len() <= TERMS_MAX);
        let mut terms = terms.reduce(plus).unwrap_or_else(|| dollars(held));
        if way > 0 {
            terms = plus(terms, Phrase::new("in-transit").with("amount", way));
        }
        let all = u64::from(moment.config.all_money());
        let (id, tint) =
            match self.cut.len() == disks.len() && parts().all(LocalSnapshot::is_complete) {
                false => ("so-far", Tint::Plain),
                true if held + way == all => ("right", Tint::Good),
                true => ("miscounted", Tint::Warning),
            };
        (Phrase::new(id).with_phrase("terms", terms).with("sum", held + way).with("all", all), tint)
    }
}

/// The money that has left one server, and that the other has not added to its balance.
fn on_its_way(moment: &Illustrated<'_, GlobalSnapshot>, disks: &[&Disk]) -> u64 {
    let mut sum = 0;
    for (from, sender) in disks.iter().enumerate() {
        for (outgoing, receiver) in sender.channels.iter().zip(disks) {
            let Some(incoming) = receiver.channels.get(from) else { continue };
            let is_read =
                |number| moment.config.sabotage.ignore_order && incoming.early.contains_key(number);
            for (number, payload) in outgoing.unacknowledged.range(incoming.received + 1..) {
                if let (Payload::Money { amount }, false) = (payload, is_read(number)) {
                    sum += u64::from(*amount);
                }
            }
        }
    }
    sum
}
