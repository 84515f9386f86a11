//! Writes figures as Clojure prints them, because scripts search Maelstrom's results line by line.

use serde_json::{Map, Value};
use std::fmt::Write;

/// The keys that Maelstrom has in another order than the alphabet's. `valid?` comes last.
const FIRST_KEYS: [&str; 13] = [
    "stats",
    "availability",
    "net",
    "workload",
    "count",
    "ok-count",
    "fail-count",
    "info-count",
    "send-count",
    "recv-count",
    "msg-count",
    "attempt-count",
    "stable-count",
];

/// The fields of a map in Maelstrom's order.
pub(crate) fn in_order(fields: &Map<String, Value>) -> Vec<(&str, &Value)> {
    let rank = |key: &str| {
        let place = FIRST_KEYS.iter().position(|first| *first == key);
        place.unwrap_or(FIRST_KEYS.len() + usize::from(key == "valid?"))
    };
    let mut fields: Vec<_> = fields.iter().map(|(key, value)| (key.as_str(), value)).collect();
    fields.sort_by_key(|(key, _)| rank(key));
    fields
}

/// A value that begins in this column. Every key has its own line; only quantiles share one.
pub(crate) fn to_edn(value: &Value, column: usize) -> String {
    match value {
        Value::Null => "nil".to_owned(),
        Value::Array(items) => {
            let items: Vec<String> = items.iter().map(|item| to_edn(item, column + 1)).collect();
            format!("[{}]", items.join(" "))
        }
        Value::Object(fields) => {
            let is_quantiles = fields.keys().all(|key| key.starts_with(['0', '1']));
            let field = |(key, value): (&str, &Value)| match value.as_str() {
                Some(word) if key == "valid?" || key == "fault" => format!(":{key} :{word}"),
                _ if is_quantiles => format!("{key} {value}"),
                _ => format!(":{key} {}", to_edn(value, column + key.len() + 3)),
            };
            let fields: Vec<String> = in_order(fields).into_iter().map(field).collect();
            let gap = if is_quantiles { ", ".to_owned() } else { format!(",\n {:column$}", "") };
            format!("{{{}}}", fields.join(&gap))
        }
        _ => value.to_string(),
    }
}

/// A value from a message, on one line. The keys of its maps stay strings.
pub(crate) fn to_line(value: &Value) -> String {
    let mut line = String::new();
    write_value(&mut line, value);
    line
}

fn write_value(line: &mut String, value: &Value) {
    match value {
        Value::Null => line.push_str("nil"),
        Value::Array(items) => {
            line.push('[');
            for (place, item) in items.iter().enumerate() {
                line.push_str(if place == 0 { "" } else { " " });
                write_value(line, item);
            }
            line.push(']');
        }
        Value::Object(fields) => {
            line.push('{');
            for (place, (key, value)) in fields.iter().enumerate() {
                let gap = if place == 0 { "" } else { ", " };
                let _ = write!(line, "{gap}{} ", Value::from(key.as_str()));
                write_value(line, value);
            }
            line.push('}');
        }
        _ => drop(write!(line, "{value}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn figures_are_written_as_clojure_prints_them() {
        let figures = json!({
            "valid?": "unknown",
            "workload": { "lost": [1, null, "a\"b"], "stable-latencies": { "0": 0, "0.5": 7 } },
            "net": { "servers": { "msgs-per-op": 2.5, "send-count": 5 } },
        });
        let wanted = r#"{:net {:servers {:send-count 5,
                 :msgs-per-op 2.5}},
 :workload {:lost [1 nil "a\"b"],
            :stable-latencies {0 0, 0.5 7}},
 :valid? :unknown}"#;
        assert_eq!(to_edn(&figures, 0), wanted);
    }
}
