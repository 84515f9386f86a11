//! JSON in the few characters that a picture has for it.

use serde::de::{Deserialize, Deserializer, MapAccess, Visitor};
use serde_json::Value;
use std::fmt;

/// How many characters a message has in a picture, and a value within it.
const MESSAGE_CHARS_MAX: usize = 34;
const VALUE_CHARS_MAX: usize = 16;
/// How many items of a list are written out.
const ITEMS_MAX: usize = 4;
/// How many entries of an object are read.
const ENTRIES_MAX: usize = 16;
/// The fields that are named first, in this order.
const FIRST_FIELDS: [&str; 5] = ["key", "from", "to", "term", "code"];

/// The type of a message, and as many of its fields as have space. A single one needs no name.
#[must_use]
pub fn brief(body: &Value) -> String {
    let mut text = shortened(body["type"].as_str().unwrap_or("message"), MESSAGE_CHARS_MAX);
    let fields = content(body);
    for (key, value) in &fields {
        let part = match fields.len() {
            1 => format!(" {}", compact(value)),
            _ => format!(" {}={}", shortened(key, VALUE_CHARS_MAX), compact(value)),
        };
        if text.chars().count() + part.chars().count() > MESSAGE_CHARS_MAX {
            text.push_str(" …");
            break;
        }
        text.push_str(&part);
    }
    one_line(&text)
}

/// The fields of a body that say something.
pub(crate) fn content(body: &Value) -> Vec<(&str, &Value)> {
    let is_error = body["type"] == "error";
    let is_left_out = |key: &str| {
        matches!(key, "type" | "msg_id" | "in_reply_to")
            || FIRST_FIELDS.contains(&key)
            || (is_error && key == "text")
    };
    let first = FIRST_FIELDS.into_iter().filter_map(|key| Some((key, body.get(key)?)));
    let all = body.as_object().into_iter().flatten().map(|(key, value)| (key.as_str(), value));
    first.chain(all.filter(|(key, _)| !is_left_out(key))).take(ENTRIES_MAX).collect()
}

/// A value in a few characters.
pub(crate) fn compact(value: &Value) -> String {
    let text = match value {
        Value::String(text) => shortened(text, VALUE_CHARS_MAX),
        Value::Array(items) if items.iter().any(|it| it.is_array() || it.is_object()) => {
            format!("[… {}]", items.len())
        }
        Value::Array(items) if items.len() > ITEMS_MAX => {
            format!("[{}, …, {}]", compact(&items[0]), compact(&items[items.len() - 1]))
        }
        Value::Array(items) => {
            format!("[{}]", items.iter().map(compact).collect::<Vec<_>>().join(", "))
        }
        Value::Object(entries) if entries.len() > ITEMS_MAX => format!("{{… {}}}", entries.len()),
        Value::Object(entries) => {
            let entry = |(key, value): (&String, &Value)| format!("{key}:{}", compact(value));
            format!("{{{}}}", entries.iter().map(entry).collect::<Vec<_>>().join(" "))
        }
        other => other.to_string(),
    };
    one_line(&shortened(&text, VALUE_CHARS_MAX))
}

pub(crate) fn shortened(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// A text with spaces for its line breaks and other control characters.
#[must_use]
pub fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// The first entries of a JSON object, in the order of its text; none of anything else.
pub(crate) fn entries(json: &str) -> Vec<(String, Value)> {
    serde_json::from_str(json).map_or(Vec::new(), |Entries(entries)| entries)
}

struct Entries(Vec<(String, Value)>);

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Entries {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(entry) = map.next_entry()? {
            self.0.extend((self.0.len() < ENTRIES_MAX).then_some(entry));
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_message_says_its_type_and_a_few_fields() {
        for (body, said) in [
            (json!({ "type": "broadcast", "message": 7, "msg_id": 3 }), "broadcast 7"),
            (json!({ "type": "cas", "to": 2, "from": 1, "key": 0 }), "cas key=0 from=1 to=2"),
            (json!({ "type": "gossip", "values": [1, 2, 3, 4, 5] }), "gossip [1, …, 5]"),
            (json!({ "type": "error", "code": 20, "text": "no such key" }), "error 20"),
            (
                json!({ "type": "a\nb", "x": "y".repeat(99), "z": "y".repeat(99) }),
                "a b x=yyyyyyyyyyyyyyyy… …",
            ),
            (json!({}), "message"),
        ] {
            assert_eq!(brief(&body), said);
        }
    }

    #[test]
    fn entries_keep_their_order() {
        let keys = |json| entries(json).into_iter().map(|(key, _)| key).collect::<Vec<_>>();
        assert_eq!(keys(r#"{"role":1,"log":[],"commit":2}"#), ["role", "log", "commit"]);
        assert!(keys("[1]").is_empty() && keys("{").is_empty());
    }
}
