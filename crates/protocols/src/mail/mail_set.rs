//! A set of Message-IDs that is cheap to copy: each snapshot of a run has one for every mailbox.

use super::message::{MailId, MailKind};
use alloc::collections::BTreeMap;
use faultline_kernel::NodeId;

/// A set of mails, with one bit for each number of a sender.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MailSet(BTreeMap<Word, u64>);

/// Which 64 numbers of which sender a word stands for.
type Word = (NodeId, MailKind, u32);

impl MailSet {
    pub(super) fn contains(&self, id: MailId, kind: MailKind) -> bool {
        let (word, bit) = place(id, kind);
        self.0.get(&word).is_some_and(|bits| bits & bit != 0)
    }

    /// Adds a mail, and returns whether it is new.
    pub(super) fn insert(&mut self, id: MailId, kind: MailKind) -> bool {
        let (word, bit) = place(id, kind);
        let bits = self.0.entry(word).or_default();
        let is_new = *bits & bit == 0;
        *bits |= bit;
        is_new
    }

    pub(super) fn into_ids(self) -> impl Iterator<Item = MailId> {
        self.0.into_iter().flat_map(|((from, _, word), bits)| {
            let present = (0..u64::BITS).filter(move |bit| bits & (1 << bit) != 0);
            present.map(move |bit| MailId { from, number: word * u64::BITS + bit })
        })
    }
}

fn place(id: MailId, kind: MailKind) -> (Word, u64) {
    ((id.from, kind, id.number / u64::BITS), 1 << (id.number % u64::BITS))
}
