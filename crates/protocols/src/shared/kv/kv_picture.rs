//! Variables, commands and the requests of clients in pictures. A value has the same colour
//! everywhere, so a copy that differs stands out.

use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Bars, Cell, Illustrated, LaneEvent, LaneMessages, Lanes, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Protocol, ShortText, Value};

/// How many of the latest requests are listed.
const REQUESTS_MAX: usize = 4;
/// Among how many of the latest ones repeats are looked for.
const ATTEMPTS_MAX: usize = 32;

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
        let name = words::<P>("request", request).with("node", request.node);
        (name, (end.since(request.asked).0 + 500) / 1_000, tint)
    };
    let mut bars: Vec<_> = latest::<P>(requests).iter().map(bar).collect();
    bars.resize(REQUESTS_MAX, (Phrase::default(), 0, Tint::Quiet));
    Bars::new(Phrase::new("waits"), bars)
}

/// The latest of these requests as bars from question to answer, on the lanes of these nodes. Each
/// has the colour of the value that it writes or returns, and is filled once it is done. One that
/// is answered at once is a dot.
pub(crate) fn history<P: Protocol>(nodes: Vec<NodeId>, requests: &[PastRequest]) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    lanes.title = Some(Phrase::new("history"));
    lanes.messages = LaneMessages::None;
    for request in &latest::<P>(requests) {
        let mut args = P::INFO.requests[usize::from(request.kind)].args.iter().zip(request.args);
        let written = args.find(|(name, _)| **name == "value").map(|(_, value)| value);
        let is_done = is_done::<P>(request);
        let tint = match written.or(request.answer.map(|(.., value)| value)) {
            _ if request.answer.is_some() && !is_done => Tint::Warning,
            Some(Value::Number(value)) => Tint::Hue(value),
            _ => Tint::Plain,
        };
        let (text, until) = (words::<P>("period", request), request.answer.map(|(time, ..)| time));
        if until == Some(request.asked) {
            lanes.events.push(LaneEvent::new(request.node, request.asked, Some(text), tint));
        } else {
            let mut bar = Bar::new(request.node, request.asked, Cell::new(text, tint, is_done));
            bar.until = until;
            lanes.bars.push(bar);
        }
    }
    lanes
}

fn is_done<P: Protocol>(request: &PastRequest) -> bool {
    request.answer.is_some_and(|(_, kind, _)| P::INFO.answers[usize::from(kind)].done)
}

/// A request with its answer. The texts `id` and `answer` select by `$kind`, the id of the request
/// or answer.
fn words<P: Protocol>(id: &'static str, request: &PastRequest) -> Phrase {
    let kind = &P::INFO.requests[usize::from(request.kind)];
    let asked = Phrase::new(id).with("kind", Value::Word(kind.id));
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

fn latest<P: Protocol>(requests: &[PastRequest]) -> Vec<PastRequest> {
    let mut all = without_repeats::<P>(&requests[requests.len().saturating_sub(ATTEMPTS_MAX)..]);
    all.split_off(all.len().saturating_sub(REQUESTS_MAX))
}

/// A client with a session repeats a request that got no answer. Its wait began with the first one.
fn without_repeats<P: Protocol>(attempts: &[PastRequest]) -> Vec<PastRequest> {
    let mut requests: Vec<PastRequest> = Vec::new();
    for mut attempt in attempts.iter().copied() {
        let mut args = P::INFO.requests[usize::from(attempt.kind)].args.iter().zip(attempt.args);
        let has_session = args.any(|(name, value)| *name == "session" && value != Value::Nothing);
        let is_same = |it: &PastRequest| (it.kind, it.args) == (attempt.kind, attempt.args);
        let first =
            requests.iter().position(|it| has_session && it.answer.is_none() && is_same(it));
        if let Some(first) = first {
            attempt.asked = requests.remove(first).asked;
        }
        requests.push(attempt);
    }
    requests
}
