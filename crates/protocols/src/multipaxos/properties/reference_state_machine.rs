//! What the variables of a server have to be.
//!
//! The model has its own implementation of the commands, because the variables of the servers are
//! compared with it.

use crate::shared::kv::fresh_reads::Effect;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation, append_digits};
use alloc::collections::BTreeMap;
use faultline_kernel::Digest;

/// The variables after some commands.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct ReferenceStateMachine {
    variables: BTreeMap<Key, u32>,
    /// The number of each client's last request.
    serials: BTreeMap<u32, u32>,
    /// How often a variable was set, without repeated requests.
    writes: u64,
}

impl ReferenceStateMachine {
    /// The model of a server that begins with this snapshot.
    pub(super) fn after(store: &KvStore) -> Self {
        Self {
            variables: store.variables().collect(),
            serials: store.last_requests().map(|last| (last.client, last.serial)).collect(),
            writes: store.writes(),
        }
    }

    /// Applies a command, unless this or a later request of its client was applied before.
    ///
    /// With `repeats` that rule is broken on purpose. The variables then follow the server's,
    /// so that the checker knows what its reads return, but the write is not counted.
    pub(super) fn apply(&mut self, command: Command, repeats: bool) -> Effect {
        let last =
            command.command_id.and_then(|id| Some((id.serial, *self.serials.get(&id.client)?)));
        let is_repeated = last.is_some_and(|(serial, last)| serial <= last);
        if is_repeated && !repeats {
            let is_last = last.is_some_and(|(serial, last)| serial == last);
            return if is_last { Effect::Repeated } else { Effect::Nothing };
        }
        if let Some(command_id) = command.command_id.filter(|_| !is_repeated) {
            self.serials.insert(command_id.client, command_id.serial);
        }
        let found = |key| self.variables.get(&key).copied();
        let written = match command.operation {
            Operation::NoOp => None,
            Operation::Get { key } => return Effect::Read(key.into(), found(key)),
            Operation::Put { key, value } => Some((key, value)),
            Operation::Append { key, value } => {
                append_digits(found(key), value).map(|longer| (key, longer))
            }
            Operation::CompareAndSet { key, expected, value } => {
                (found(key) == expected).then_some((key, value))
            }
        };
        let Some((key, value)) = written else { return Effect::Nothing };
        self.variables.insert(key, value);
        if is_repeated {
            return Effect::WroteAgain(key.into(), value);
        }
        self.writes += 1;
        Effect::Wrote(key.into(), value)
    }

    /// Whether the variables of a server have these values, and were set equally often.
    pub(super) fn agrees(&self, store: &KvStore) -> bool {
        let variables = self.variables.iter().map(|(key, value)| (*key, *value));
        self.writes == store.writes() && variables.eq(store.variables())
    }

    /// A number that depends on all variables, and on how often they were set.
    pub(super) fn checksum(&self) -> u64 {
        let mut digest = Digest::default();
        digest.word(self.writes);
        for (key, value) in &self.variables {
            digest.word(u64::from(char::from(*key)) << 32 | u64::from(*value));
        }
        digest.value()
    }
}
