//! An entry of a history, with the values that Maelstrom's clients give it.

use super::history::outcome_name;
use crate::edn::to_line;
use faultline_foreign::recording::{Action, Event, Recording};
use faultline_foreign::{Operation, Outcome};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The codes of errors, with Maelstrom's names for them.
const ERROR_NAMES: [(u64, &str); 11] = [
    (0, "timeout"),
    (1, "node-not-found"),
    (10, "not-supported"),
    (11, "temporarily-unavailable"),
    (12, "malformed-request"),
    (13, "crash"),
    (14, "abort"),
    (20, "key-does-not-exist"),
    (21, "key-already-exists"),
    (22, "precondition-failed"),
    (30, "txn-conflict"),
];

/// The call of an operation, its end, or a fault. The texts are EDN.
pub(super) struct Entry {
    pub(super) time_us: u64,
    process: String,
    kind: &'static str,
    function: String,
    value: String,
    error: Option<String>,
    /// Further keys with their values, each after a comma.
    more: String,
}

impl Entry {
    pub(super) fn of_client(
        process: usize,
        operation: &Operation,
        is_end: bool,
        has_registers: bool,
    ) -> Self {
        let result = operation.result().filter(|_| is_end);
        let mut entry = Self {
            time_us: if is_end { operation.last_us() } else { operation.asked_us },
            process: process.to_string(),
            kind: if is_end { outcome_name(operation.outcome()) } else { "invoke" },
            function: operation.kind().to_owned(),
            value: value(operation, result, has_registers),
            error: (is_end && operation.outcome() != Outcome::Ok).then(|| error(operation)),
            more: format!(", :node {}", Value::from(operation.node.as_str())),
        };
        if has_registers && is_end && operation.is_served() && result.is_none() {
            // With `:error` an entry says nothing about its register, but these replies do: the key
            // has no value, or another one than the cas expected.
            entry.more += &format!(", :reply {}", entry.error.take().unwrap_or_default());
            entry.kind = if operation.kind() == "read" { "ok" } else { "fail" };
        }
        if operation.kind() == "poll" {
            entry.more += &format!(", :offsets {}", to_line(&operation.request["offsets"]));
        }
        if operation.is_final {
            entry.more += ", :final? true";
        }
        entry
    }

    /// The entry of the nemesis, if the event is a fault.
    pub(super) fn of_fault(event: &Event, recording: &Recording) -> Option<Self> {
        let name = |node: &u32| recording.nodes[*node as usize].name.as_str();
        let (function, value) = match &event.action {
            Action::Cut { links } if links.is_empty() => {
                ("stop-partition", ":network-healed".into())
            }
            Action::Cut { links } => {
                let mut isolated: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
                for [low, high] in links {
                    isolated.entry(name(low)).or_default().push(name(high));
                    isolated.entry(name(high)).or_default().push(name(low));
                }
                ("start-partition", format!("[:isolated {}]", to_line(&json!(isolated))))
            }
            Action::Crash { node } => ("kill", json!([name(node)]).to_string()),
            Action::Restart { node } => ("start", json!([name(node)]).to_string()),
            Action::Pause { node } => ("pause", json!([name(node)]).to_string()),
            Action::Resume { node } => ("resume", json!([name(node)]).to_string()),
            _ => return None,
        };
        Some(Self {
            time_us: event.at_us,
            process: ":nemesis".to_owned(),
            kind: "info",
            function: function.to_owned(),
            value,
            error: None,
            more: String::new(),
        })
    }

    /// Its line in `history.edn`.
    pub(super) fn to_map(&self, index: usize) -> String {
        let Self { process, kind, function, value, more, .. } = self;
        let error = self.error.as_ref().map_or(String::new(), |it| format!(", :error {it}"));
        let time_ns = self.time_us * 1_000;
        format!(
            "{{:type :{kind}, :f :{function}, :value {value}, :time {time_ns}, \
             :process {process}{error}{more}, :index {index}}}"
        )
    }

    /// Its line in `history.txt`.
    pub(super) fn to_columns(&self) -> String {
        let Self { process, kind, function, value, .. } = self;
        let error = self.error.as_ref().map_or(String::new(), |it| format!("\t{it}"));
        format!("{process}\t:{kind}\t:{function}\t{value}{error}")
    }

    pub(super) fn summary(&self) -> String {
        let error = self.error.as_ref().map_or(String::new(), |it| format!(" {it}"));
        format!("{} {} {}{error}", self.kind, self.function, self.value)
    }
}

/// What an operation asks for, completed by its result if it has one.
fn value(operation: &Operation, result: Option<&Value>, has_registers: bool) -> String {
    let request = &operation.request;
    let asked = |field: &str| to_line(&request[field]);
    let told = |field: &str| to_line(result.map_or(&Value::Null, |reply| &reply[field]));
    match (operation.kind(), result) {
        ("echo", Some(_)) => format!("{{:type \"echo_ok\", :echo {}}}", told("echo")),
        ("echo", None) => asked("echo"),
        ("generate", _) => told("id"),
        ("broadcast", _) => asked("message"),
        ("add", _) if request.get("element").is_some() => asked("element"),
        ("add", _) => asked("delta"),
        ("read", _) if has_registers => format!("[{} {}]", asked("key"), told("value")),
        ("read", Some(reply)) if reply.get("messages").is_some() => told("messages"),
        ("read", _) => told("value"),
        ("write", _) => format!("[{} {}]", asked("key"), asked("value")),
        ("cas", _) => format!("[{} [{} {}]]", asked("key"), asked("from"), asked("to")),
        ("txn", _) => transaction(&result.unwrap_or(request)["txn"]),
        ("send", None) => format!("[[:send {} {}]]", asked("key"), asked("msg")),
        ("send", _) => format!("[[:send {} [{} {}]]]", asked("key"), told("offset"), asked("msg")),
        ("poll", None) => "[[:poll]]".to_owned(),
        ("poll", _) => format!("[[:poll {}]]", told("msgs")),
        ("commit_offsets", _) => asked("offsets"),
        ("list_committed_offsets", None) => asked("keys"),
        ("list_committed_offsets", _) => told("offsets"),
        _ => to_line(result.unwrap_or(request)),
    }
}

/// A transaction, in which the functions are keywords.
fn transaction(steps: &Value) -> String {
    let step = |step: &Value| match step.as_array().map(Vec::as_slice) {
        Some([Value::String(function), key, value])
            if ["r", "w", "append"].contains(&&**function) =>
        {
            format!("[:{function} {} {}]", to_line(key), to_line(value))
        }
        _ => to_line(step),
    };
    match steps.as_array() {
        Some(steps) => format!("[{}]", steps.iter().map(step).collect::<Vec<_>>().join(" ")),
        None => to_line(steps),
    }
}

fn error(operation: &Operation) -> String {
    match (&operation.reply, operation.error_code()) {
        (None, _) => ":net-timeout".to_owned(),
        (Some(reply), None) => format!("[:malformed-rpc-response {}]", to_line(reply)),
        (Some(reply), Some(code)) => {
            let known = ERROR_NAMES.iter().find(|(known, _)| *known == code);
            format!("[:{} {}]", known.map_or("unknown", |(_, name)| name), to_line(&reply["text"]))
        }
    }
}
