//! What happened in each slot.

use crate::shared::consensus::ballot_history::BallotHistory;
use crate::shared::kv::kv_store::Command;
use alloc::collections::BTreeMap;
use alloc::rc::Rc;

/// The ballots of each slot, until all servers know what is chosen there.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Slots {
    /// All servers know the chosen commands up to this slot.
    settled: u64,
    open: Rc<BTreeMap<u64, BallotHistory<Command>>>,
}

impl Slots {
    pub(super) fn at(&mut self, slot: u64) -> &mut BallotHistory<Command> {
        Rc::make_mut(&mut self.open).entry(slot).or_default()
    }

    /// The chosen command of a slot, unless all servers know it.
    pub(super) fn chosen(&self, slot: u64) -> Option<Command> {
        self.open.get(&slot)?.first_chosen()
    }

    pub(super) fn is_settled(&self, slot: u64) -> bool {
        slot <= self.settled
    }

    /// All servers know the chosen commands up to this slot: its history is no longer needed.
    pub(super) fn settle(&mut self, upto: u64) {
        if upto > self.settled {
            self.settled = upto;
            let open = Rc::make_mut(&mut self.open);
            *open = open.split_off(&(upto + 1));
        }
    }
}
