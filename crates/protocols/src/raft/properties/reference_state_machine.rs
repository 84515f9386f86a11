//! What the committed entries must produce.
//!
//! Except for how digits are appended, this model shares no code with the state machine, and it
//! never forgets which commands of a client were applied. So it notices a command that is applied
//! twice, whatever has happened to the session in between (diss. §6.3).

use crate::raft::clients::state_machine::SESSIONS_MAX;
use crate::raft::{Command, CommandId, Entry, Key, StateMachine};
use crate::shared::kv::fresh_reads::Effect;
use crate::shared::kv::kv_store::append_digits;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::num::NonZeroU32;
use faultline_kernel::Digest;

/// The model.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct ReferenceStateMachine {
    /// The variables.
    pub(super) variables: BTreeMap<Key, u32>,
    /// How many writes were applied, without repeated commands.
    pub(super) changes: u64,
    /// The [`checksum`] of the variables.
    pub(super) checksum: u64,
    /// The open sessions, the least recently used one first.
    open: Vec<NonZeroU32>,
    /// No number up to this one can open a session.
    highest_closed_client: u32,
    /// The last command of each client that was ever applied.
    latest: BTreeMap<NonZeroU32, NonZeroU32>,
}

impl ReferenceStateMachine {
    /// The model of a run that begins with this snapshot.
    pub(super) fn after(machine: &StateMachine) -> Self {
        let mut reference_model = Self {
            variables: machine.variables.clone(),
            changes: machine.changes,
            checksum: checksum(&machine.variables),
            highest_closed_client: machine.highest_closed_client,
            ..Self::default()
        };
        for (client, session) in &machine.sessions {
            let before = |open: &NonZeroU32| {
                machine.sessions[open].last_used_index <= session.last_used_index
            };
            reference_model.open.insert(reference_model.open.partition_point(before), *client);
            if let Some(sequence) = NonZeroU32::new(session.sequence) {
                reference_model.latest.insert(*client, sequence);
            }
        }
        reference_model
    }

    /// Applies the next entry.
    ///
    /// With `repeats` servers apply repeated commands again, against the rule. The variables then
    /// follow theirs, so that the checker knows what reads return, but the write is not counted.
    pub(super) fn apply(&mut self, entry: Entry, repeats: bool) -> Effect {
        if let Command::Register { client } = entry.command {
            self.register(client);
            return Effect::Nothing;
        }
        let Some(CommandId { client, sequence }) = entry.command_id else {
            return self.carry_out(entry.command, false);
        };
        if !self.use_session(client) {
            return Effect::Nothing;
        }
        match self.latest.get(&client).filter(|latest| sequence <= **latest) {
            None => {
                self.latest.insert(client, sequence);
                self.carry_out(entry.command, false)
            }
            Some(_) if repeats => self.carry_out(entry.command, true),
            Some(latest) if sequence == *latest => Effect::Repeated,
            Some(_) => Effect::Nothing,
        }
    }

    fn register(&mut self, client: NonZeroU32) {
        if self.use_session(client) || client.get() <= self.highest_closed_client {
            return;
        }
        self.open.push(client);
        if self.open.len() > SESSIONS_MAX {
            let gone = self.open.remove(0);
            self.highest_closed_client = self.highest_closed_client.max(gone.get());
        }
    }

    /// Marks a session as used. Returns false if it is not open.
    fn use_session(&mut self, client: NonZeroU32) -> bool {
        let Some(place) = self.open.iter().position(|open| *open == client) else {
            return false;
        };
        self.open[place..].rotate_left(1);
        true
    }

    fn carry_out(&mut self, command: Command, is_repeated: bool) -> Effect {
        let changed = match command {
            Command::Put { key, value } => Some((key, value)),
            Command::CompareAndSet { key, expected, value } => {
                (self.variables.get(&key).copied() == expected).then_some((key, value))
            }
            Command::Append { key, value } => {
                append_digits(self.variables.get(&key).copied(), value).map(|longer| (key, longer))
            }
            Command::Get { key } => {
                return Effect::Read(key.into(), self.variables.get(&key).copied());
            }
            Command::NoOp | Command::Register { .. } | Command::Configure(_) => None,
        };
        let Some((key, value)) = changed else { return Effect::Nothing };
        self.checksum = self.checksum.wrapping_add(variable_digest(key, value));
        if let Some(before) = self.variables.insert(key, value) {
            self.checksum = self.checksum.wrapping_sub(variable_digest(key, before));
        }
        if is_repeated {
            return Effect::WroteAgain(key.into(), value);
        }
        self.changes += 1;
        Effect::Wrote(key.into(), value)
    }
}

/// A number that depends on all variables, and can be updated when one of them changes.
pub(super) fn checksum(variables: &BTreeMap<Key, u32>) -> u64 {
    let terms = variables.iter().map(|(key, value)| variable_digest(*key, *value));
    terms.fold(0, u64::wrapping_add)
}

fn variable_digest(key: Key, value: u32) -> u64 {
    let mut digest = Digest::default();
    digest.word(u64::from(u32::from(char::from(key))));
    digest.word(value.into());
    digest.value()
}
