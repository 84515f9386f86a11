//! Writes everything that a copy of an assignment contains, as JSON or as TOML.

use super::{Assignment, RunSpec};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// Keys and values, in the order in which people read them.
type Entries = Vec<(&'static str, Value)>;

impl Assignment {
    pub(in crate::course) fn to_value(&self) -> Value {
        let mut entries = self.entries();
        entries.push(("runs", self.spec.runs.iter().map(|run| object(run.entries())).collect()));
        object(entries)
    }

    /// The tables that follow `[[items]]` and its note.
    pub(in crate::course) fn to_toml(&self) -> String {
        let mut toml = section("[items.assignment]", &self.entries());
        let runs = self.spec.runs.iter();
        toml.extend(runs.map(|run| section("[[items.assignment.runs]]", &run.entries())));
        toml
    }

    fn entries(&self) -> Entries {
        let spec = &self.spec;
        without_empty(vec![
            ("title", spec.title.as_str().into()),
            ("workload", spec.workload.as_str().into()),
            ("services", spec.has_services.into()),
            ("config", knobs(&spec.config)),
            ("hidden_points", Some(spec.withheld_points).filter(|points| *points > 0).into()),
            ("text", spec.text.as_str().into()),
            ("hint", spec.hint.as_str().into()),
            ("messages", spec.messages.iter().map(|pair| pair.to_vec()).collect()),
            ("code", spec.code.as_str().into()),
            ("solution", spec.solution.as_str().into()),
        ])
    }
}

impl RunSpec {
    fn entries(&self) -> Entries {
        without_empty(vec![
            ("summary", self.summary.as_str().into()),
            ("points", self.points.into()),
            ("hidden", self.is_hidden.into()),
            ("seed", self.seed.into()),
            ("config", knobs(&self.config)),
            ("network", self.network.clone()),
            ("inputs", self.inputs.clone().into()),
        ])
    }
}

fn without_empty(mut entries: Entries) -> Entries {
    let empty = [Value::Null, false.into(), "".into(), Value::Array(Vec::new()), Map::new().into()];
    entries.retain(|(_, value)| !empty.contains(value));
    entries
}

fn object<'a>(entries: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    let mut object = Map::new();
    object.extend(entries.into_iter().map(|(key, value)| (key.to_owned(), value)));
    object.into()
}

fn knobs(config: &BTreeMap<String, u64>) -> Value {
    object(config.iter().map(|(id, value)| (id.as_str(), Value::from(*value))))
}

fn section(header: &str, entries: &Entries) -> String {
    let lines = entries.iter().map(|(key, value)| [key, " = ", &block(value), "\n"].concat());
    format!("\n{header}\n{}", lines.collect::<String>())
}

/// A value in TOML, on several lines where that is easier to edit.
fn block(value: &Value) -> String {
    let is_literal = |text: &str| {
        let needs_escape = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
        !text.contains("'''") && !text.contains(needs_escape)
    };
    match value {
        Value::String(text) if text.contains('\n') && is_literal(text) => format!("'''\n{text}'''"),
        Value::Array(items) => {
            let items: Vec<String> = items.iter().map(inline).collect();
            format!("[\n    {},\n]", items.join(",\n    "))
        }
        _ => inline(value),
    }
}

/// A value in TOML, on one line. Its keys have been checked, and need no quotation marks.
fn inline(value: &Value) -> String {
    match value {
        Value::Array(items) => {
            format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", "))
        }
        Value::Object(entries) => {
            let entries = entries.iter().filter(|(_, value)| !value.is_null());
            let entries = entries.map(|(key, value)| format!("{key} = {}", inline(value)));
            format!("{{ {} }}", entries.collect::<Vec<_>>().join(", "))
        }
        // TOML's integers are signed.
        Value::Number(number) if !number.is_i64() => format!("\"{number}\""),
        _ => value.to_string().replace('\u{7f}', "\\u007f"),
    }
}
