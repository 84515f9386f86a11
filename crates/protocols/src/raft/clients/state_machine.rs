//! The state machine to which the log is applied, with the sessions of clients (§8; diss. §6.3).
//!
//! A client that gets no answer repeats its command, and then the command may be in the log twice.
//! So clients number their commands, and a session keeps the number and the answer of the latest
//! one. If a command with that number comes again, it gets the same answer and changes nothing.
//! Commands without a session are applied as often as they are in the log.
//!
//! The number of sessions is limited. A client whose session was closed must not open a new one:
//! otherwise a late copy of a command that was already applied would be applied again. In the
//! dissertation a session is named by the index of the entry that opened it, so no name is used
//! twice. Here clients bring their own numbers, so that a scenario can be written in advance. In
//! return, no number up to the highest closed one can open a session.

use super::client_api::ClientAnswer;
use crate::raft::entry::{Command, CommandId, Entry, Key};
use crate::shared::kv::kv_store::append_digits;
use alloc::collections::BTreeMap;
use core::num::NonZeroU32;
use faultline_kernel::Note;
use serde::{Deserialize, Serialize};

/// How many sessions are kept. Beyond that the least recently used one is closed; all servers close
/// the same one, because they apply the same log.
pub(crate) const SESSIONS_MAX: usize = 32;

/// The data that the applied entries have produced.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StateMachine {
    /// The variables that were set.
    pub variables: BTreeMap<Key, u32>,
    /// The sessions that are open.
    pub sessions: BTreeMap<NonZeroU32, Session>,
    /// The highest number of a client whose session was closed. No number up to it can open a
    /// session.
    #[serde(rename = "closed")]
    pub highest_closed_client: u32,
    /// How many writes were applied.
    pub changes: u64,
}

/// The session of a client.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
#[serde(default, deny_unknown_fields)]
pub struct Session {
    /// The number of the last command that was applied; 0 if there is none.
    pub sequence: u32,
    /// Whether that command found an unexpected value and changed nothing.
    pub failed: bool,
    /// The value that it found.
    pub found: Option<u32>,
    /// The index of the last entry of this client.
    #[serde(rename = "used")]
    pub last_used_index: u64,
}

/// The result of applying an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ApplyResult {
    /// The answer to the client.
    pub(crate) answer: ClientAnswer,
    /// Whether the command had been applied before.
    pub(crate) duplicate: bool,
}

impl StateMachine {
    /// Applies the entry at `index`, unless its command was applied before.
    pub(crate) fn apply(&mut self, index: u64, entry: &Entry) -> ApplyResult {
        match entry.command_id {
            None => ApplyResult { answer: self.carry_out(index, entry.command), duplicate: false },
            Some(command_id) => self.apply_once(index, command_id, entry.command),
        }
    }

    fn apply_once(&mut self, index: u64, command_id: CommandId, command: Command) -> ApplyResult {
        let no_session = ApplyResult { answer: ClientAnswer::NoSession, duplicate: false };
        let Some(session) = self.sessions.get_mut(&command_id.client) else {
            return no_session;
        };
        session.last_used_index = index;
        let sequence = command_id.sequence.get();
        let duplicate = sequence <= session.sequence;
        if duplicate {
            // A client has one command under way at a time, so only the latest answer is kept.
            let latest = sequence == session.sequence;
            let answer = if latest { session.answer() } else { ClientAnswer::NoSession };
            return ApplyResult { answer, duplicate };
        }
        ApplyResult { answer: self.carry_out_in_session(index, command_id, command), duplicate }
    }

    /// Carries out a command, and keeps its number and its answer in the client's session.
    pub(crate) fn carry_out_in_session(
        &mut self,
        index: u64,
        command_id: CommandId,
        command: Command,
    ) -> ClientAnswer {
        let sequence = command_id.sequence.get();
        let answer = self.carry_out(index, command);
        let failed = matches!(answer, ClientAnswer::Mismatch(_));
        let found = if let ClientAnswer::Mismatch(found) = answer { found } else { None };
        self.sessions
            .insert(command_id.client, Session { sequence, failed, found, last_used_index: index });
        answer
    }

    fn carry_out(&mut self, index: u64, command: Command) -> ClientAnswer {
        match command {
            Command::NoOp | Command::Configure(_) => ClientAnswer::Done,
            Command::Put { key, value } => self.set(key, value),
            Command::CompareAndSet { key, expected, value } => match self.value(key) {
                found if found == expected => self.set(key, value),
                found => ClientAnswer::Mismatch(found),
            },
            Command::Append { key, value } => match append_digits(self.value(key), value) {
                Some(longer) => self.set(key, longer),
                None => ClientAnswer::Mismatch(self.value(key)),
            },
            Command::Get { key } => ClientAnswer::Value(self.value(key)),
            Command::Register { client } => self.open(index, client),
        }
    }

    /// The value of a variable; `None` if it was never set.
    #[must_use]
    pub fn value(&self, key: Key) -> Option<u32> {
        self.variables.get(&key).copied()
    }

    fn set(&mut self, key: Key, value: u32) -> ClientAnswer {
        self.variables.insert(key, value);
        self.changes += 1;
        ClientAnswer::Done
    }

    /// Opens a session. If it is open already it stays as it is, since the client may have repeated
    /// its request. A closed session cannot be opened again.
    fn open(&mut self, index: u64, client: NonZeroU32) -> ClientAnswer {
        if client.get() <= self.highest_closed_client && !self.sessions.contains_key(&client) {
            return ClientAnswer::NoSession;
        }
        self.sessions.entry(client).or_default().last_used_index = index;
        if self.sessions.len() > SESSIONS_MAX {
            let least = self.sessions.iter().min_by_key(|(_, session)| session.last_used_index);
            let least = least.map(|(client, _)| *client);
            if let Some(least) = least {
                self.sessions.remove(&least);
                self.highest_closed_client = self.highest_closed_client.max(least.get());
            }
        }
        ClientAnswer::Done
    }

    /// The number of records of a snapshot of this state machine.
    pub(crate) fn record_count(&self) -> u32 {
        u32::try_from(1 + self.variables.len() + self.sessions.len()).unwrap_or(u32::MAX)
    }
}

impl Session {
    fn answer(self) -> ClientAnswer {
        if self.failed { ClientAnswer::Mismatch(self.found) } else { ClientAnswer::Done }
    }
}

/// A note about a command that is in the log a second time, at `index`.
pub(crate) fn duplicate_note(kind: u8, index: u64, id: CommandId) -> Note {
    Note::new(kind, &[index.into(), id.sequence.get().into(), id.client.get().into()])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::tests::helpers::{client, command_id, put};

    fn swap(expected: Option<u32>, value: u32) -> Command {
        Command::CompareAndSet { key: Key::sample(0), expected, value }
    }

    /// Applies these numbered commands of client 7. Returns the answers, and the state machine.
    fn answers(commands: &[(u32, Command)]) -> (alloc::vec::Vec<ClientAnswer>, StateMachine) {
        let mut machine = StateMachine::default();
        machine.apply(1, &Entry::new(1, Command::Register { client: client(7) }));
        let mut index = 1;
        let answers = commands.iter().map(|(sequence, command)| {
            index += 1;
            let command_id = Some(command_id(7, *sequence));
            machine.apply(index, &Entry { term: 1, command: *command, command_id }).answer
        });
        (answers.collect(), machine)
    }

    #[test]
    fn a_repeated_command_is_applied_once_and_answered_twice() {
        let twice = [(1, swap(None, 5)), (1, swap(None, 5)), (2, swap(Some(4), 6))];
        let (found, machine) = answers(&twice);
        assert_eq!(
            found,
            [ClientAnswer::Done, ClientAnswer::Done, ClientAnswer::Mismatch(Some(5))]
        );
        assert_eq!(machine.changes, 1);
        let (found, _) = answers(&[(2, swap(Some(4), 6)), (2, swap(None, 6))]);
        assert_eq!(found, [ClientAnswer::Mismatch(None); 2], "the first answer is repeated");
    }

    #[test]
    fn a_command_older_than_the_latest_one_is_not_applied() {
        let put = |value| put(1, value).command;
        let (found, machine) = answers(&[(2, put(5)), (1, put(6))]);
        assert_eq!(found, [ClientAnswer::Done, ClientAnswer::NoSession]);
        assert_eq!(machine.value(Key::sample(0)), Some(5));
    }

    #[test]
    fn a_numbered_command_without_an_open_session_is_not_applied() {
        let mut machine = StateMachine::default();
        let entry = Entry { command_id: Some(command_id(3, 1)), ..put(1, 9) };
        assert_eq!(machine.apply(1, &entry).answer, ClientAnswer::NoSession);
        assert_eq!(machine.changes, 0);
    }

    #[test]
    fn the_least_recently_used_session_is_closed() {
        let mut machine = StateMachine::default();
        let clients = (1..).map(client).zip(1..).take(SESSIONS_MAX);
        for (client, index) in clients {
            machine.apply(index, &Entry::new(1, Command::Register { client }));
        }
        machine.apply(100, &Entry::new(1, Command::Register { client: client(1) }));
        machine.apply(101, &Entry::new(1, Command::Register { client: client(99) }));
        assert_eq!(machine.sessions.len(), SESSIONS_MAX);
        assert!(machine.sessions.contains_key(&client(1)), "it was used again");
        assert!(!machine.sessions.contains_key(&client(2)));
    }

    /// A late copy of an old command would find an empty session and be applied again.
    #[test]
    fn a_closed_session_cannot_be_opened_again() {
        let mut machine = StateMachine::default();
        let mut apply = |index, command, command_id| {
            machine.apply(index, &Entry { term: 1, command, command_id }).answer
        };
        let register = |number| Command::Register { client: client(number) };
        let late = (put(1, 5).command, Some(command_id(1, 1)));
        assert_eq!(apply(1, register(1), None), ClientAnswer::Done);
        assert_eq!(apply(2, late.0, late.1), ClientAnswer::Done);
        assert_eq!(apply(3, put(1, 6).command, None), ClientAnswer::Done);
        for (number, index) in (2..).zip(4..).take(SESSIONS_MAX) {
            assert_eq!(apply(index, register(number), None), ClientAnswer::Done);
        }
        assert_eq!(apply(90, register(1), None), ClientAnswer::NoSession);
        assert_eq!(apply(91, late.0, late.1), ClientAnswer::NoSession);
        assert_eq!(apply(92, register(2), None), ClientAnswer::Done, "this session is still open");
        assert_eq!(apply(93, register(40), None), ClientAnswer::Done, "this client is new");
        assert_eq!((machine.value(Key::sample(0)), machine.changes), (Some(6), 2));
    }
}
