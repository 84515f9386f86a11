//! What the variables have to be after each chosen slot.
//!
//! The model applies the commands that the disks of the acceptors have chosen. It has its own
//! implementation of the commands, because the variables of the servers are compared with it.

use super::slot_histories::Slots;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation, append_digits};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;

/// The variables after each of some consecutive slots.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct ReferenceStateMachine {
    /// The slot after which the variables are as the first element says.
    first: u64,
    expected: Rc<VecDeque<Rc<ExpectedVariables>>>,
    /// Two commands were chosen for one slot, or a chosen command is unknown, so there is no right
    /// value of the variables any more.
    ambiguous: bool,
}

/// The variables after one slot.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct ExpectedVariables {
    variables: BTreeMap<Key, u32>,
    /// The number of each client's last request.
    serials: BTreeMap<u32, u32>,
    /// How often a variable was set.
    writes: u64,
}

impl Default for ReferenceStateMachine {
    fn default() -> Self {
        let expected = Rc::new(VecDeque::from([Rc::default()]));
        Self { first: 0, expected, ambiguous: false }
    }
}

impl ReferenceStateMachine {
    /// The last slot that it has applied.
    fn last(&self) -> u64 {
        self.first + self.expected.len() as u64 - 1
    }

    /// Applies the chosen slots up to the first gap.
    pub(super) fn apply_chosen(&mut self, slots: &Slots) {
        while let Some(command) = slots.chosen(self.last() + 1) {
            let expected = Rc::make_mut(&mut self.expected);
            let mut entry =
                expected.back().map(|last| ExpectedVariables::clone(last)).unwrap_or_default();
            entry.apply(command);
            expected.push_back(Rc::new(entry));
        }
    }

    /// The variables after a slot, if the model has them.
    pub(super) fn after(&self, slot: u64) -> Option<&ExpectedVariables> {
        let index = slot.checked_sub(self.first).filter(|_| !self.ambiguous)?;
        self.expected.get(usize::try_from(index).ok()?).map(|entry| &**entry)
    }

    /// Whether a variable had this value after that slot or a later one; `true` if it is ambiguous.
    pub(super) fn had_value_since(&self, slot: u64, key: Key, value: Option<u32>) -> bool {
        let gone = usize::try_from(slot.saturating_sub(self.first)).unwrap_or(usize::MAX);
        let mut since = self.expected.iter().skip(gone);
        self.ambiguous || since.any(|entry| entry.variables.get(&key).copied() == value)
    }

    /// Two commands were chosen for one slot.
    pub(super) fn mark_ambiguous(&mut self) {
        self.ambiguous = true;
    }

    /// The variables before this slot are no longer needed.
    pub(super) fn settle(&mut self, upto: u64) {
        self.ambiguous |= upto > self.last();
        let gone = upto.min(self.last()).saturating_sub(self.first);
        Rc::make_mut(&mut self.expected).drain(..usize::try_from(gone).unwrap_or(usize::MAX));
        self.first += gone;
    }
}

impl ExpectedVariables {
    /// Applies a command, unless this or a later request of its client was applied before.
    fn apply(&mut self, command: Command) {
        if let Some(command_id) = command.command_id {
            let last = self.serials.get(&command_id.client);
            if last.is_some_and(|last| command_id.serial <= *last) {
                return;
            }
            self.serials.insert(command_id.client, command_id.serial);
        }
        match command.operation {
            Operation::NoOp | Operation::Get { .. } => {}
            Operation::Put { key, value } => self.set(key, value),
            Operation::Append { key, value } => {
                if let Some(longer) = append_digits(self.variables.get(&key).copied(), value) {
                    self.set(key, longer);
                }
            }
            Operation::CompareAndSet { key, expected, value } => {
                if self.variables.get(&key).copied() == expected {
                    self.set(key, value);
                }
            }
        }
    }

    fn set(&mut self, key: Key, value: u32) {
        self.variables.insert(key, value);
        self.writes += 1;
    }

    /// Whether the variables of a server have these values, and were set equally often.
    pub(super) fn agrees(&self, store: &KvStore) -> bool {
        let variables = self.variables.iter().map(|(key, value)| (*key, *value));
        self.writes == store.writes() && variables.eq(store.variables())
    }
}
