//! How scenarios write commands: `{ put = "x", value = 9 }`.

use crate::shared::kv::kv_store::{CLIENTS_MAX, Command, CommandId, Key, Operation};
use serde::{Deserialize, Serialize};

/// A command in a scenario, before it is validated.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct RawCommand {
    #[serde(skip_serializing_if = "Option::is_none")]
    put: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    append: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    get: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cas: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expect: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    serial: Option<u32>,
}

impl TryFrom<RawCommand> for Command {
    type Error = &'static str;

    fn try_from(raw: RawCommand) -> Result<Self, Self::Error> {
        let RawCommand { put, append, get, cas, expect, value, client, serial } = raw;
        let operation = match (put, append, get, cas, expect, value) {
            (Some(key), None, None, None, None, Some(value)) => Operation::Put { key, value },
            (None, Some(key), None, None, None, Some(value)) => Operation::Append { key, value },
            (None, None, Some(key), None, None, None) => Operation::Get { key },
            (None, None, None, Some(key), expected, Some(value)) => {
                Operation::CompareAndSet { key, expected, value }
            }
            _ => {
                return Err("a command has put or append with a value, get, or cas with a value");
            }
        };
        let command_id = match (client, serial) {
            (None, None) => None,
            (Some(client @ 1..=CLIENTS_MAX), Some(serial)) => Some(CommandId { client, serial }),
            _ => return Err("client (1 to 16) and serial are given together"),
        };
        Ok(Self { operation, command_id })
    }
}

impl From<Command> for RawCommand {
    fn from(command: Command) -> Self {
        let command_id = command.command_id;
        let written = Self {
            client: command_id.map(|command_id| command_id.client),
            serial: command_id.map(|command_id| command_id.serial),
            ..Self::default()
        };
        match command.operation {
            Operation::NoOp => written,
            Operation::Put { key, value } => Self { put: Some(key), value: Some(value), ..written },
            Operation::Append { key, value } => {
                Self { append: Some(key), value: Some(value), ..written }
            }
            Operation::Get { key } => Self { get: Some(key), ..written },
            Operation::CompareAndSet { key, expected, value } => {
                Self { cas: Some(key), expect: expected, value: Some(value), ..written }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::ProtocolRequest;

    #[test]
    fn commands_are_read_and_written_and_contradictions_are_refused() {
        let x = Key::sample(0);
        let written = |put, get, cas, value, client| {
            let serial = client;
            let (append, expect) = (None, None);
            Command::try_from(RawCommand { put, append, get, cas, expect, value, client, serial })
        };
        let command_id = Some(CommandId { client: 1, serial: 1 });
        let sample = Command { operation: Operation::Put { key: x, value: 9 }, command_id };
        assert_eq!(written(Some(x), None, None, Some(9), Some(1)), Ok(sample));
        for bad in [
            written(None, None, None, None, None),
            written(Some(x), None, None, None, None),
            written(Some(x), Some(x), None, Some(1), None),
            written(None, Some(x), None, Some(1), None),
            written(None, None, Some(x), None, None),
            written(None, Some(x), None, None, Some(17)),
            written(None, Some(x), None, None, Some(0)),
        ] {
            assert!(bad.is_err(), "{bad:?}");
        }
        let append = Command { operation: Operation::Append { key: x, value: 3 }, command_id };
        for command in (0..16).map(Command::sample).chain([append]) {
            assert_eq!(Command::try_from(RawCommand::from(command)), Ok(command));
        }
        assert_eq!(Command::sample(6), Command::sample(7));
    }
}
