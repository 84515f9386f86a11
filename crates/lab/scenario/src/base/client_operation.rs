//! An operation of a client, as the view of the clients shows it.

use faultline_check::OpFunction;
use faultline_kernel::Time;
use faultline_sim::Party;
use serde_json::Value as Json;

/// An operation, from the client's call to its answer.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientOperation {
    /// The client.
    pub client: Party,
    /// A client that does not wait for its answers has several operations open: their number.
    pub process: u64,
    /// When it was called.
    pub from: Time,
    /// When the client learned how it ended.
    pub until: Option<Time>,
    /// The operation with its result in a few letters, such as `x = 2`.
    pub label: String,
    /// The call as a sentence.
    pub sentence: String,
    /// How it ended, as far as the client knows.
    pub result: OperationResult,
    /// The event in which it was called.
    pub event: u32,
}

/// How an operation ended, as far as its client knows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OperationResult {
    /// It took effect.
    Done,
    /// It did not take effect.
    Failed,
    /// The client does not know.
    Unknown,
    /// Its answer contradicts the others.
    Contradicts,
}

/// Whether one order of all operations explains every answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Linearizability {
    /// There is one.
    Holds,
    /// There is none. The data with this key are wrong.
    Broken(String),
    /// The search for it took too long.
    Undecided,
}

/// An operation in a few signs, such as `x = 1`.
pub fn label(function: Option<OpFunction>, key: Option<&Json>, value: Option<&Json>) -> String {
    let key = key.map_or_else(String::new, short);
    let part = |place: usize| value.and_then(|pair| pair.get(place)).map_or_else(none, short);
    match function {
        Some(OpFunction::Write | OpFunction::Put) => {
            [&key, " = ", &value.map_or_else(none, short)].concat()
        }
        Some(OpFunction::Append) => [&key, " + ", &value.map_or_else(none, short)].concat(),
        Some(OpFunction::Cas) => [&key, ": ", &part(0), " ⇒ ", &part(1)].concat(),
        Some(OpFunction::Read | OpFunction::Get) | None => key,
    }
}

/// A value without the quotes around a text.
pub fn short(value: &Json) -> String {
    match value {
        Json::Null => none(),
        Json::String(text) => text.clone(),
        other => other.to_string(),
    }
}

fn none() -> String {
    "–".to_owned()
}
