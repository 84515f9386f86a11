//! Variables, commands and the requests of clients in pictures. A value has the same colour
//! everywhere, so a copy that differs stands out.

use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Cell, Illustrated, PastRequest, Phrase, Tint};
use faultline_kernel::{Protocol, ShortText, Value};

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

/// The latest of these requests with their answers, and how many milliseconds each has taken. The
/// texts `request` and `answer` select by `$kind`, the id of the request or answer.
pub(crate) fn waits<P: Protocol>(moment: &Illustrated<'_, P>, requests: &[PastRequest]) -> Bars {
    let bar = |request: &PastRequest| {
        let kind = &P::INFO.requests[usize::from(request.kind)];
        let asked = Phrase::new("request").with("kind", Value::Word(kind.id));
        let args = kind.args.iter().zip(request.args);
        let asked = args.fold(asked, |asked, (name, value)| asked.with(name, value));
        let (end, answer, tint) = match request.answer {
            Some((time, kind, value)) => {
                let kind = &P::INFO.answers[usize::from(kind)];
                let answer = Phrase::new("answer").with("kind", Value::Word(kind.id));
                let tint = if kind.done { Tint::Good } else { Tint::Warning };
                (time, answer.with("value", value), tint)
            }
            None => (moment.now, Phrase::new("no-answer"), Tint::Quiet),
        };
        let name = asked.with("node", request.node).with_phrase("answer", answer);
        (name, (end.since(request.asked).0 + 500) / 1_000, tint)
    };
    let latest = without_repeats::<P>(&requests[requests.len().saturating_sub(ATTEMPTS_MAX)..]);
    let shown = &latest[latest.len().saturating_sub(REQUESTS_MAX)..];
    let mut bars: Vec<_> = shown.iter().map(bar).collect();
    bars.resize(REQUESTS_MAX, (Phrase::default(), 0, Tint::Quiet));
    Bars::new(Phrase::new("waits"), bars)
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
