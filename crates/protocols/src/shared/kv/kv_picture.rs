//! Variables, commands and the requests of clients in pictures. A value has the same colour
//! everywhere, so a copy that differs stands out.

use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneEvent, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, ShortText, Value};

/// A variable with its value.
pub(crate) fn variable(key: Key, value: u32) -> Cell {
    let text = ShortText::format(format_args!("{key}={value}"));
    Cell::new(Phrase::of(text), Tint::Hue(value.into()), true)
}

pub(crate) fn variables(store: &KvStore) -> Vec<Cell> {
    store.variables().map(|(key, value)| variable(key, value)).collect()
}

/// A command in the colour of the value that it writes.
pub(crate) fn command(command: Command, filled: bool) -> Cell {
    let (text, tint) = match command.operation {
        Operation::NoOp => (Phrase::new("no-op"), Tint::Plain),
        Operation::Get { key } => {
            (Phrase::new("reads").with("key", kv_requests::name(key)), Tint::Plain)
        }
        Operation::Put { value, .. }
        | Operation::Append { value, .. }
        | Operation::CompareAndSet { value, .. } => {
            (Phrase::of(command.label()), Tint::Hue(value.into()))
        }
    };
    Cell::new(text, tint, filled)
}

/// What two clients asked and were told, each on a lane of its own.
pub(crate) fn told() -> Lanes {
    let mut lanes = Lanes::new(Vec::new());
    lanes.title = Some(Phrase::new("told"));
    (lanes.clients_above, lanes.messages) = (2, LaneMessages::None);
    lanes
}

/// These nodes and kinds of message between two clients (Kleppmann 2017, chapters 5 and 9).
pub(crate) fn history(nodes: Vec<NodeId>, messages: &'static [&'static str]) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    (lanes.clients_above, lanes.clients_below) = (1, 1);
    lanes.messages = LaneMessages::Only(messages);
    lanes
}

/// The field of a message with this id.
pub(crate) fn field(fields: &[(&'static str, Value)], id: &str) -> Value {
    fields.iter().find(|it| it.0 == id).map_or(Value::Nothing, |it| it.1)
}

/// The colour of the value in which a label such as `x=2` ends.
pub(crate) fn hue_of(label: Value) -> Tint {
    let Value::Label(label) = label else { return Tint::Plain };
    let digits = label.as_str().rsplit(|it: char| !it.is_ascii_digit()).next();
    digits.and_then(|it| it.parse().ok()).map_or(Tint::Plain, Tint::Hue)
}

/// Adds events to those of lanes, each at its place in time.
pub(crate) fn add_events(lanes: &mut Lanes, events: impl Iterator<Item = LaneEvent>) {
    for event in events {
        let place = lanes.events.partition_point(|it| it.time <= event.time);
        lanes.events.insert(place, event);
    }
}
