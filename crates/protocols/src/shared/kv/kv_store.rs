//! The state machine of a replicated log: a few variables, and the commands of clients.

use crate::shared::kv::scenario_commands::RawCommand;
use alloc::vec::Vec;
use core::fmt;
use faultline_kernel::inspection::{LogCommand, WholeValue};
use faultline_kernel::{ShortText, Value};
use serde::{Deserialize, Serialize};

/// The name of a variable: one letter, a to z.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(try_from = "char", into = "char")]
pub struct Key(u8);

/// What a command does to the variables.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Operation {
    /// Nothing; it only fills a slot of the log.
    NoOp,
    /// Sets a variable.
    Put {
        /// Its name.
        key: Key,
        /// Its new value.
        value: u32,
    },
    /// Reads a variable.
    Get {
        /// Its name.
        key: Key,
    },
    /// Appends the digits of a number to those of a variable.
    Append {
        /// Its name.
        key: Key,
        /// The number.
        value: u32,
    },
    /// Sets a variable if it has the expected value (compare and set).
    CompareAndSet {
        /// Its name.
        key: Key,
        /// The expected value; `None` if the variable should never have been set.
        expected: Option<u32>,
        /// Its new value.
        value: u32,
    },
}

/// The client and the number of a request.
///
/// A client sends one request at a time and numbers them. If it repeats a request under the same
/// number, the command still takes effect only once.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CommandId {
    /// The client, from 1 to 16.
    pub client: u32,
    /// The number of the request.
    pub serial: u32,
}

/// A command in the log.
///
/// A scenario writes `{ put = "x", value = 9 }`, `{ append = "x", value = 3 }`, `{ get = "x" }`,
/// or, for compare and set, `{ cas = "x", expect = 9, value = 10 }`; each may add
/// `client = 1, serial = 4`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(try_from = "RawCommand", into = "RawCommand")]
pub struct Command {
    /// What it does.
    pub operation: Operation,
    /// The request, if the client has numbered it.
    pub command_id: Option<CommandId>,
}

/// The result of a command.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Outcome {
    /// It is done.
    Done,
    /// The value of the variable; `None` if it was never set.
    Read(Option<u32>),
    /// The variable had the expected value, and was set.
    Swapped,
    /// The variable had this value instead of the expected one, or the digits could not be
    /// appended. It was not changed.
    Mismatch(Option<u32>),
}

/// How many clients can number their requests.
pub(crate) const CLIENTS_MAX: u32 = 16;

/// The variables, and the last request of each client.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct KvStore {
    /// The variables that were set, in the order of their names.
    values: Vec<(Key, u32)>,
    /// The last request of each client, with its result.
    sessions: Vec<(CommandId, Outcome)>,
    /// How often a variable was set.
    writes: u64,
}

/// The value after appending the digits of `value`. `None` if it would not be a number below 2³²
/// without leading zeros.
pub(crate) fn append_digits(found: Option<u32>, value: u32) -> Option<u32> {
    match found {
        None => Some(value),
        Some(0) => None,
        Some(found) => {
            let digits = value.checked_ilog10().unwrap_or(0) + 1;
            found.checked_mul(10_u32.checked_pow(digits)?)?.checked_add(value)
        }
    }
}

impl Key {
    /// One of x, y and z, in turn.
    pub(crate) fn sample(count: u32) -> Self {
        match count % 3 {
            0 => Self(b'x'),
            1 => Self(b'y'),
            _ => Self(b'z'),
        }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(char::from(self.0).encode_utf8(&mut [0; 4]))
    }
}

impl From<Key> for char {
    fn from(key: Key) -> Self {
        Self::from(key.0)
    }
}

impl TryFrom<char> for Key {
    type Error = &'static str;

    fn try_from(letter: char) -> Result<Self, Self::Error> {
        match u8::try_from(letter) {
            Ok(byte) if byte.is_ascii_lowercase() => Ok(Self(byte)),
            _ => Err("a variable is named by one letter, a to z"),
        }
    }
}

impl Command {
    /// A no-op, which no client has asked for.
    pub(crate) const NO_OP: Self = Self { operation: Operation::NoOp, command_id: None };

    /// A short form: `x=9` sets, `x=…9` appends, `x?` reads, `x:8→9` compares and sets, and a dash
    /// is a no-op.
    #[must_use]
    pub fn label(self) -> ShortText {
        match self.operation {
            Operation::NoOp => ShortText::new("–"),
            Operation::Put { key, value } => ShortText::format(format_args!("{key}={value}")),
            Operation::Append { key, value } => ShortText::format(format_args!("{key}=…{value}")),
            Operation::Get { key } => ShortText::format(format_args!("{key}?")),
            Operation::CompareAndSet { key, expected: Some(expected), value } => {
                ShortText::format(format_args!("{key}:{expected}→{value}"))
            }
            Operation::CompareAndSet { key, expected: None, value } => {
                ShortText::format(format_args!("{key}:→{value}"))
            }
        }
    }

    /// The command in a sentence. What has only a sign on the stage has a name there.
    pub(crate) fn value(self) -> Value {
        match self.operation {
            Operation::NoOp => Value::Word("no-op"),
            Operation::Get { key } => ShortText::format(format_args!("“read {key}”")).into(),
            Operation::Put { .. } | Operation::Append { .. } | Operation::CompareAndSet { .. } => {
                self.label().into()
            }
        }
    }

    /// The command for the conditions of scripts.
    pub(crate) fn in_log(self) -> LogCommand {
        match self.operation {
            Operation::NoOp => LogCommand::NoOp,
            Operation::Put { key, value } => LogCommand::Write(key.into(), value),
            Operation::Get { .. } | Operation::Append { .. } | Operation::CompareAndSet { .. } => {
                LogCommand::Other(self.label())
            }
        }
    }
}

impl KvStore {
    /// The value of a variable; `None` if it was never set.
    #[must_use]
    pub fn get(&self, key: Key) -> Option<u32> {
        self.position(key).ok().map(|position| self.values[position].1)
    }

    /// Whether this request or a later one of the same client was applied before.
    pub(crate) fn is_duplicate(&self, command: Command) -> bool {
        let last_request =
            command.command_id.and_then(|command_id| self.last_request(command_id.client));
        last_request
            .zip(command.command_id)
            .is_some_and(|((last, _), command_id)| command_id.serial <= last.serial)
    }

    /// The result of this request, if it is the last one of its client that was applied.
    pub(crate) fn result(&self, command_id: CommandId) -> Option<Outcome> {
        let (last, outcome) = self.last_request(command_id.client)?;
        (last == command_id).then_some(outcome)
    }

    /// Applies a command. A repeated request is not applied again but has the same result as
    /// before, or `None` if a later request of its client was applied since. Without
    /// `skip_duplicates` this rule is broken on purpose.
    pub(crate) fn apply(&mut self, command: Command, skip_duplicates: bool) -> Option<Outcome> {
        if skip_duplicates && self.is_duplicate(command) {
            return self.result(command.command_id?);
        }
        let outcome = self.execute(command.operation);
        if let Some(command_id) = command.command_id {
            self.sessions.retain(|(last, _)| last.client != command_id.client);
            self.sessions.push((command_id, outcome));
            self.sessions.sort_unstable();
        }
        Some(outcome)
    }

    /// The variables that were set, in the order of their names.
    pub(crate) fn variables(&self) -> impl Iterator<Item = (Key, u32)> + '_ {
        self.values.iter().copied()
    }

    /// Each variable with its value, for the conditions of scripts.
    pub(crate) fn whole_values(&self) -> Vec<WholeValue> {
        let text = |(key, value): (Key, u32)| ShortText::format(format_args!("{key}={value}"));
        self.variables().map(|variable| WholeValue::new([text(variable)])).collect()
    }

    /// The last request of each client that was applied.
    pub(crate) fn last_requests(&self) -> impl Iterator<Item = CommandId> + '_ {
        self.sessions.iter().map(|session| session.0)
    }

    /// How often any variable was set.
    pub(crate) fn writes(&self) -> u64 {
        self.writes
    }

    /// As many variables as fit into a label.
    pub(crate) fn label(&self) -> ShortText {
        struct VariablesText<'a>(&'a KvStore);
        impl fmt::Display for VariablesText<'_> {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                let mut values = self.0.values.iter();
                values.try_for_each(|(key, value)| write!(f, "{key}={value} "))
            }
        }
        let all = ShortText::format(format_args!("{}", VariablesText(self)));
        ShortText::new(all.as_str().trim_end())
    }

    fn execute(&mut self, operation: Operation) -> Outcome {
        match operation {
            Operation::NoOp => Outcome::Done,
            Operation::Get { key } => Outcome::Read(self.get(key)),
            Operation::Put { key, value } => {
                self.set(key, value);
                Outcome::Done
            }
            Operation::Append { key, value } => match append_digits(self.get(key), value) {
                Some(longer) => {
                    self.set(key, longer);
                    Outcome::Done
                }
                None => Outcome::Mismatch(self.get(key)),
            },
            Operation::CompareAndSet { key, expected, value } if self.get(key) == expected => {
                self.set(key, value);
                Outcome::Swapped
            }
            Operation::CompareAndSet { key, .. } => Outcome::Mismatch(self.get(key)),
        }
    }

    fn set(&mut self, key: Key, value: u32) {
        self.writes += 1;
        match self.position(key) {
            Ok(index) => self.values[index].1 = value,
            Err(index) => self.values.insert(index, (key, value)),
        }
    }

    fn position(&self, key: Key) -> Result<usize, usize> {
        self.values.binary_search_by_key(&key, |(known, _)| *known)
    }

    fn last_request(&self, client: u32) -> Option<(CommandId, Outcome)> {
        self.sessions.iter().find(|(last, _)| last.client == client).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const X: Key = Key(b'x');

    fn plain(operation: Operation) -> Command {
        Command { operation, command_id: None }
    }

    fn put(value: u32, client: u32, serial: u32) -> Command {
        let operation = Operation::Put { key: X, value };
        Command { operation, command_id: Some(CommandId { client, serial }) }
    }

    #[test]
    fn a_variable_can_be_set_read_and_compared() {
        let mut store = KvStore::default();
        let mut apply = |operation| store.apply(plain(operation), true);
        assert_eq!(apply(Operation::Get { key: X }), Some(Outcome::Read(None)));
        let swap = |expected, value| Operation::CompareAndSet { key: X, expected, value };
        assert_eq!(apply(swap(Some(1), 2)), Some(Outcome::Mismatch(None)));
        assert_eq!(apply(swap(None, 2)), Some(Outcome::Swapped));
        assert_eq!(apply(Operation::Put { key: X, value: 3 }), Some(Outcome::Done));
        assert_eq!(apply(Operation::Get { key: X }), Some(Outcome::Read(Some(3))));
        assert_eq!(store.label().as_str(), "x=3");
    }

    #[test]
    fn digits_are_appended_while_the_number_is_not_too_large() {
        let found = [None, Some(0), Some(12), Some(12), Some(429_496_729)];
        let result = |(found, value)| append_digits(found, value);
        let all = found.into_iter().zip([7, 7, 0, 345, 6]).map(result);
        assert!(all.eq([Some(7), None, Some(120), Some(12_345), None]));
        let mut store = KvStore::default();
        let append = |serial| Command {
            operation: Operation::Append { key: X, value: 7 },
            command_id: Some(CommandId { client: 1, serial }),
        };
        for (serial, skip_duplicates) in [(1, true), (1, true), (2, true), (2, false)] {
            store.apply(append(serial), skip_duplicates);
        }
        assert_eq!(
            store.get(X),
            Some(777),
            "the repeated request is applied again if duplicates are not skipped"
        );
    }

    #[test]
    fn a_repeated_request_takes_effect_once() {
        let mut store = KvStore::default();
        assert_eq!(store.apply(put(1, 1, 1), true), Some(Outcome::Done));
        assert_eq!(store.apply(put(2, 2, 1), true), Some(Outcome::Done));
        assert_eq!(store.apply(put(1, 1, 1), true), Some(Outcome::Done), "the result is repeated");
        assert_eq!(store.get(X), Some(2), "the command is not");
        store.apply(put(3, 1, 2), true);
        assert_eq!(
            store.apply(put(1, 1, 1), true),
            None,
            "a later request of the client was applied"
        );
        store.apply(put(1, 1, 1), false);
        assert_eq!(store.get(X), Some(1), "duplicates were not skipped");
    }
}
