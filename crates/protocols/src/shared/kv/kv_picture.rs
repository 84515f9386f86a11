//! Variables, commands and the requests of clients in pictures. A value has the same colour
//! everywhere, so a copy that differs stands out.

use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Cell, Illustrated, LaneEvent, LaneMessages, Lanes, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Protocol, ShortText, Value};

/// How many of the latest requests are listed.
const REQUESTS_MAX: usize = 3;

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

/// The latest of these requests with their answers, and how many milliseconds each has taken.
pub(crate) fn waits<P: Protocol>(moment: &Illustrated<'_, P>, requests: &[PastRequest]) -> Bars {
    let bar = |request: &PastRequest| {
        let (end, tint) = match request.answer {
            Some((time, ..)) if is_done::<P>(request) => (time, Tint::Good),
            Some((time, ..)) => (time, Tint::Warning),
            None => (moment.now, Tint::Quiet),
        };
        let name = words::<P>(request);
        (name, (end.since(request.asked).0 + 500) / 1_000, tint)
    };
    let latest = &requests[requests.len().saturating_sub(REQUESTS_MAX)..];
    let mut bars: Vec<_> = latest.iter().map(bar).collect();
    bars.resize(REQUESTS_MAX, (Phrase::default(), 0, Tint::Quiet));
    let mut bars = Bars::new(Phrase::new("waits"), bars);
    bars.unit = Some("millis");
    bars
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

fn is_done<P: Protocol>(request: &PastRequest) -> bool {
    request.answer.is_some_and(|(_, kind, _)| P::INFO.answers[usize::from(kind)].done)
}

/// A request with its answer. The texts `request` and `answer` select by `$kind`, the id of the
/// request or answer.
fn words<P: Protocol>(request: &PastRequest) -> Phrase {
    let kind = &P::INFO.requests[usize::from(request.kind)];
    let asked = Phrase::new("request").with("kind", Value::Word(kind.id));
    let args = kind.args.iter().zip(request.args);
    let asked = args.fold(asked, |asked, (name, value)| asked.with(name, value));
    let answer = match request.answer {
        Some((_, kind, value)) => {
            let kind = Value::Word(P::INFO.answers[usize::from(kind)].id);
            Phrase::new("answer").with("kind", kind).with("value", value)
        }
        None => Phrase::new("no-answer"),
    };
    asked.with_phrase("answer", answer)
}
