//! The file `algorithm.toml` of a protocol. `docs/pseudocode.md` describes its keys.

use faultline_scenario::read_json;
use serde::Deserialize;
use std::sync::LazyLock;

static PROTOCOLS: &str = include_str!(concat!(env!("OUT_DIR"), "/with_algorithm.txt"));

/// In the order of [`PROTOCOLS`].
static ALL: LazyLock<Vec<Pseudocode>> = LazyLock::new(|| {
    let files = include_str!(concat!(env!("OUT_DIR"), "/algorithms.txt")).lines();
    files.map(|json| read_json(json).expect("the tests read every algorithm.toml")).collect()
});

/// The file `algorithm.toml` of a protocol.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Pseudocode {
    /// The notes that have no line.
    pub extensions: Vec<String>,
    /// The lines, in their order.
    pub lines: Vec<Line>,
    /// What lines say in place of their usual text.
    pub wordings: Vec<OtherWording>,
    pub(crate) quorums: Vec<Quorum>,
    pub(crate) state: Vec<State>,
    pub(crate) receivers: Vec<Receiver>,
    pub(crate) sequence: SequenceKeys,
}

/// Kinds of messages that are handled by one rule, whose text is named after the first of them.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Receiver {
    /// The ids of the kinds of messages.
    pub of: Vec<String>,
    /// The fields of the receiver on which the rule depends.
    pub reads: Vec<String>,
    /// Whether such a message adds its sender to the receiver's count of votes.
    pub counts: bool,
    /// The line that a card marks if no event names one.
    pub rule: Option<String>,
}

impl Pseudocode {
    /// The rule that handles this kind of message.
    pub fn receiver(&self, message: &str) -> Option<&Receiver> {
        self.receivers.iter().find(|receiver| has(&receiver.of, message))
    }
}

/// What the lanes of the sequence diagram show.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct SequenceKeys {
    /// The view whose lanes it draws from, and which of `bars`, `events` and `arrows` it takes.
    pub(crate) view: Option<String>,
    takes: Option<Vec<String>>,
    /// The fields that make the bars instead, and the roles and values that go without saying.
    pub(crate) state: Option<Vec<String>>,
    pub(crate) usual: Vec<String>,
    /// The notes that are always written, and those that never are.
    pub(crate) notes: Vec<String>,
    pub(crate) omitted: Vec<String>,
    /// The routine messages that are drawn only if the story names them.
    pub(crate) receipts: Vec<String>,
    /// Whether clients have lanes.
    pub(crate) clients: Option<bool>,
}

impl SequenceKeys {
    /// Without the key, the words of arrows are not taken: a view may leave much of them out.
    pub(crate) fn takes(&self, part: &str) -> bool {
        self.takes.as_ref().map_or(part != "arrows", |parts| has(parts, part))
    }
}

/// A line, with the ids of the events that apply it.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Line {
    /// The name of its text.
    pub id: String,
    /// How far it is indented.
    pub depth: usize,
    /// The kinds of notes that apply it.
    pub notes: Vec<String>,
    /// The kinds of messages whose sending applies it.
    pub sends: Vec<String>,
    /// The kinds of messages whose arrival applies it.
    pub receives: Vec<String>,
    /// The kinds of requests that apply it.
    pub requests: Vec<String>,
    /// The switch that breaks its rule.
    pub knob: Option<String>,
}

/// Another wording of a line.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OtherWording {
    /// The id of the line.
    pub line: String,
    /// The name of the other text.
    pub id: String,
    /// The values of knobs that choose it. Without any, its id is a switch.
    pub knobs: Vec<(String, u64)>,
}

/// The replies that a decision counts: those whose `field` matches an argument of its note.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Quorum {
    pub(crate) notes: Vec<String>,
    pub(crate) replies: Vec<String>,
    pub(crate) field: String,
    pub(crate) equals: Option<String>,
    pub(crate) at_least: Option<String>,
}

/// A part of a node's state, through which an earlier event leads to a later one.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct State {
    /// The fields of the node that show it.
    pub fields: Vec<String>,
    /// Whether its positions are the indices of the node's log.
    pub is_log: bool,
    pub(crate) written_by: Vec<Access>,
    pub(crate) read_by: Vec<Access>,
}

/// A note, and the arguments that say which positions of a state it concerns: `count` positions up
/// to `at`, or all positions `from` one on. Without any it concerns the whole state.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Access {
    pub(crate) note: String,
    pub(crate) at: Option<String>,
    pub(crate) count: Option<String>,
    pub(crate) from: Option<String>,
}

/// The position of a protocol among those that have pseudocode.
pub fn position(protocol: &str) -> Option<usize> {
    PROTOCOLS.lines().position(|id| id == protocol)
}

/// The pseudocode of a protocol, if it has any.
pub fn of(protocol: &str) -> Option<&'static Pseudocode> {
    ALL.get(position(protocol)?)
}

/// Whether a list has an id.
pub fn has(ids: &[String], id: &str) -> bool {
    ids.iter().any(|known| known == id)
}
