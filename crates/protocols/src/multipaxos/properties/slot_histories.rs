//! What happened in each slot.

use crate::shared::consensus::ballot_history::BallotHistory;
use crate::shared::kv::kv_store::Command;
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use faultline_kernel::CowVec;

/// The ballots of each slot.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Slots {
    /// The first slots, whose chosen commands all servers have known. Clones share them.
    settled: CowVec<Rc<BallotHistory<Command>>, 4>,
    /// The later slots, and the settled ones to which a server without its disk has returned.
    open: Rc<BTreeMap<u64, BallotHistory<Command>>>,
}

impl Slots {
    pub(super) fn at(&mut self, slot: u64) -> &mut BallotHistory<Command> {
        let settled = usize::try_from(slot - 1).ok().and_then(|index| self.settled.get(index));
        let earlier = || settled.map(|history| BallotHistory::clone(history)).unwrap_or_default();
        Rc::make_mut(&mut self.open).entry(slot).or_insert_with(earlier)
    }

    /// All servers know the chosen commands up to this slot, so its history is unlikely to change.
    pub(super) fn settle(&mut self, upto: u64) {
        for slot in self.settled.len() as u64 + 1..=upto {
            let history = Rc::make_mut(&mut self.open).remove(&slot);
            // A clone has no spare capacity.
            self.settled.push(Rc::new(history.as_ref().cloned().unwrap_or_default()));
        }
    }
}
