//! The requests of clients that read and write variables, as the event list and the linearizability
//! checker need them.

use crate::shared::kv::kv_store::{CLIENTS_MAX, Command, CommandId, Key, Operation, Outcome};
use alloc::vec::Vec;
use faultline_kernel::tables::{request, table};
use faultline_kernel::{
    self as kernel, KeyedRng, OpKind, ProtocolRequest, RequestKind, RequestView, ShortText, Value,
};

table! { request: RequestKind {
    WRITE = request("write", &["key", "value", "session"]),
    READ = request("read", &["key", "session"]),
    COMPARE_AND_SET = request("compare-and-set", &["key", "expected", "value"]),
    APPEND = request("append", &["key", "value", "session"]),
} }

impl ProtocolRequest for Command {
    const KINDS: &'static [RequestKind] = request::ROWS;

    /// Two of eight are reads, and the last one repeats the one before, as a client does that got
    /// no answer.
    fn sample(count: u32) -> Self {
        let count = count - u32::from(count % 8 == 7);
        let key = Key::sample(count);
        let operation = match count % 8 {
            2 | 5 => Operation::Get { key },
            _ => Operation::Put { key, value: count.saturating_add(1) },
        };
        let client = 1 + count % 8;
        Self { operation, command_id: Some(CommandId { client, serial: count / 8 }) }
    }

    /// Without their numbers in a session.
    fn examples() -> Vec<Self> {
        let key = Key::sample(0);
        let operations = [
            Operation::Put { key, value: 1 },
            Operation::Get { key },
            Operation::CompareAndSet { key, expected: Some(1), value: 2 },
            Operation::Append { key, value: 3 },
        ];
        operations.map(|operation| Self { operation, command_id: None }).into()
    }

    fn view(&self) -> RequestView {
        let session = Value::from(self.command_id.map(|command_id| command_id.client));
        match self.operation {
            Operation::Put { key, value } => {
                RequestView::new(request::WRITE, &[name(key), value.into(), session])
            }
            Operation::Get { key } => RequestView::new(request::READ, &[name(key), session]),
            Operation::CompareAndSet { key, expected, value } => {
                let args = [name(key), expected.into(), value.into()];
                RequestView::new(request::COMPARE_AND_SET, &args)
            }
            Operation::Append { key, value } => {
                RequestView::new(request::APPEND, &[name(key), value.into(), session])
            }
            // Clients cannot ask for a no-op command.
            Operation::NoOp => RequestView::new(request::READ, &[]),
        }
    }

    fn operation(&self) -> Option<kernel::Operation> {
        let (key, kind) = match self.operation {
            Operation::NoOp => return None,
            Operation::Get { key } => (key, OpKind::Read),
            Operation::Put { key, value } => (key, OpKind::Write(value.into())),
            Operation::Append { key, value } => (key, OpKind::Append(value.into())),
            Operation::CompareAndSet { key, expected, value } => {
                (key, OpKind::CompareAndSet(expected.into(), value.into()))
            }
        };
        let name = self.command_id.map(|command_id: CommandId| {
            u64::from(command_id.client) << 32 | u64::from(command_id.serial)
        });
        Some(kernel::Operation { key: self::name(key), kind, name })
    }

    /// It has a session if the operation has a name.
    fn for_operation(operation: &kernel::Operation) -> Option<Self> {
        let Value::Label(key) = operation.key else { return None };
        let key = Key::try_from(key.as_str().chars().next()?).ok()?;
        let named = match operation.name {
            Some(name) => Some(command_id(name)?),
            None => None,
        };
        let number = |value| match value {
            Value::Number(number) => u32::try_from(number).ok(),
            Value::Nothing | Value::Node(_) | Value::Span(_) | Value::Word(_) | Value::Label(_) => {
                None
            }
        };
        let operation = match operation.kind {
            OpKind::Read => Operation::Get { key },
            OpKind::Write(value) => Operation::Put { key, value: number(value)? },
            OpKind::CompareAndSet(expected, value) => {
                Operation::CompareAndSet { key, expected: number(expected), value: number(value)? }
            }
            OpKind::Append(value) => Operation::Append { key, value: number(value)? },
        };
        Some(Self { operation, command_id: named })
    }

    /// Sessions need no registration here, so a client that names its operations begins with a
    /// read.
    fn registration(client: u32) -> Option<Self> {
        let operation = Operation::Get { key: Key::sample(0) };
        Some(Self { operation, command_id: command_id(u64::from(client) << 32) })
    }
}

/// A variable in a sentence.
pub(crate) fn name(key: Key) -> Value {
    ShortText::format(format_args!("{key}")).into()
}

/// The upper half of a name is the client, the lower half the number of its request.
fn command_id(name: u64) -> Option<CommandId> {
    let client = u32::try_from(name >> 32).ok()?;
    let serial = u32::try_from(name & u64::from(u32::MAX)).ok()?;
    (1..=CLIENTS_MAX).contains(&client).then_some(CommandId { client, serial })
}

/// The command of the client with this number in a random run. Some clients have sessions.
pub(crate) fn random(number: u64, rng: &mut KeyedRng) -> Command {
    let small = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
    let key = Key::sample(small(rng.below(2)));
    let value = small(number + 1);
    let operation = match rng.below(8) {
        0..4 => Operation::Get { key },
        4..6 => Operation::Put { key, value },
        6 => Operation::Append { key, value: value % 9 + 1 },
        _ => {
            let expected = number.saturating_sub(rng.below(8));
            let expected = (expected > 0).then_some(small(expected));
            Operation::CompareAndSet { key, expected, value }
        }
    };
    let client = 1 + rng.below(8);
    let named = rng.chance(500_000).then_some(client << 32 | (number + 1));
    Command { operation, command_id: named.and_then(command_id) }
}

/// How a command ended.
pub(crate) fn outcome(outcome: Outcome) -> kernel::Outcome {
    match outcome {
        Outcome::Done | Outcome::Swapped => kernel::Outcome::Done,
        Outcome::Read(found) => kernel::Outcome::Found(found.into()),
        Outcome::Mismatch(_) => kernel::Outcome::Mismatch,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::RngPurpose;

    #[test]
    fn an_operation_and_its_command_can_be_converted_into_each_other() {
        let mut named = 0;
        for number in 0..200 {
            let command = random(number, &mut KeyedRng::new(1, RngPurpose::Chaos, &[number]));
            let operation = command.operation().expect("no client asks for a no-op");
            let back = Command::for_operation(&operation);
            assert_eq!(back, Some(command));
            named += u32::from(command.command_id.is_some());
        }
        assert!((50..150).contains(&named));
        assert_eq!(command_id(17 << 32), None, "there are sessions for 16 clients");
        assert_eq!(
            Command::registration(2).and_then(|it| it.command_id).map(|it| it.client),
            Some(2)
        );
    }
}
