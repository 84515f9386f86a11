//! A message of Maelstrom's node protocol: one JSON object in a line.

use serde_json::{Map, Value, json};

/// How many bytes the line of a message may have.
pub const LINE_BYTES_MAX: usize = 1 << 20;

/// How many characters of a text from outside a sentence quotes.
const EXCERPT_CHARACTERS_MAX: usize = 120;

/// The codes of errors.
pub mod error_code {
    /// The receiver has no such operation.
    pub(crate) const NOT_SUPPORTED: u64 = 10;
    /// The receiver cannot do it now.
    pub const UNAVAILABLE: u64 = 11;
    /// The key was never written.
    pub const KEY_DOES_NOT_EXIST: u64 = 20;
    /// A compare-and-set found another value.
    pub const PRECONDITION_FAILED: u64 = 22;

    /// Whether the code says that the request has had no effect, and never will.
    #[must_use]
    pub(crate) fn is_definite(code: u64) -> bool {
        matches!(code, 1 | 10 | 11 | 12 | 14 | 20 | 21 | 22 | 30)
    }
}

/// A message.
#[derive(Clone, PartialEq, Debug)]
pub struct Message {
    /// The sender.
    pub src: String,
    /// The receiver.
    pub dest: String,
    /// What it says: an object.
    pub body: Value,
}

impl Message {
    /// Reads a line that a node has written.
    ///
    /// # Errors
    /// What is wrong, as the end of a sentence that begins with "the line".
    pub fn parse(line: &str) -> Result<Self, String> {
        if line.len() > LINE_BYTES_MAX {
            return Err(format!("has more than {LINE_BYTES_MAX} bytes"));
        }
        let value = serde_json::from_str(line).map_err(|error| why_not_json(line, &error))?;
        let Value::Object(mut fields) = value else {
            return Err("is not a JSON object".to_owned());
        };
        let (src, dest) = (take_name(&mut fields, "src")?, take_name(&mut fields, "dest")?);
        match fields.remove("body") {
            Some(body) if body.is_object() => Ok(Self { src, dest, body }),
            _ => Err("has no object “body”".to_owned()),
        }
    }

    /// The first message that a node gets, from a client.
    #[must_use]
    pub fn init(client: &str, node: &str, nodes: &[String], msg_id: u64) -> Self {
        let body = json!({ "type": "init", "msg_id": msg_id, "node_id": node, "node_ids": nodes });
        Self { src: client.to_owned(), dest: node.to_owned(), body }
    }

    /// The line that its receiver reads, without the end of the line.
    #[must_use]
    pub fn to_line(&self) -> String {
        let (src, dest) = (Value::from(self.src.as_str()), Value::from(self.dest.as_str()));
        format!(r#"{{"src":{src},"dest":{dest},"body":{}}}"#, self.body)
    }

    /// The `type` of its body; empty if it has none.
    #[must_use]
    pub fn kind(&self) -> &str {
        kind_of(&self.body)
    }

    /// The number of the request that it answers.
    #[must_use]
    pub fn in_reply_to(&self) -> Option<u64> {
        self.body["in_reply_to"].as_u64()
    }

    /// The reply to it with this body, which gains `in_reply_to`.
    #[must_use]
    pub fn reply(&self, mut body: Value) -> Self {
        if let (Some(fields), Some(id)) = (body.as_object_mut(), self.body.get("msg_id")) {
            fields.insert("in_reply_to".to_owned(), id.clone());
        }
        Self { src: self.dest.clone(), dest: self.src.clone(), body }
    }
}

/// The body of an error.
#[must_use]
pub fn error_body(code: u64, text: &str) -> Value {
    json!({ "type": "error", "code": code, "text": text })
}

/// The beginning of a text from outside, for a sentence that quotes it.
#[must_use]
pub fn excerpt(text: &str) -> String {
    match text.char_indices().nth(EXCERPT_CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

pub(crate) fn kind_of(body: &Value) -> &str {
    body["type"].as_str().unwrap_or_default()
}

/// What is wrong with a line that cannot be parsed, with the usual causes.
fn why_not_json(line: &str, error: &serde_json::Error) -> String {
    let line = line.trim();
    let mut values = serde_json::Deserializer::from_str(line).into_iter::<Value>();
    let cause = if !line.starts_with('{') {
        return "is not JSON".to_owned();
    } else if error.is_eof() {
        "it ends too early; a whole message must be on one line".to_owned()
    } else if values.next().is_some_and(|first| first.is_ok()) {
        "more follows the message; end each message with a line break".to_owned()
    } else if !line[1..].trim_start().starts_with('"') {
        "keys need double quotes; encode the message with a JSON library".to_owned()
    } else {
        format!("it goes wrong at byte {}", error.column())
    };
    format!("is not JSON ({cause})")
}

fn take_name(fields: &mut Map<String, Value>, key: &str) -> Result<String, String> {
    match fields.remove(key) {
        Some(Value::String(name)) => Ok(name),
        _ => Err(format!("has no text “{key}”")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_goes_back_and_names_its_request() {
        let line = r#"{"id":7,"src":"c\"1","dest":"n0","body":{"type":"echo","msg_id":3}}"#;
        let reply = Message::parse(line).expect("it is sound").reply(json!({ "type": "echo_ok" }));
        let wanted = r#"{"src":"n0","dest":"c\"1","body":{"in_reply_to":3,"type":"echo_ok"}}"#;
        assert_eq!((reply.to_line().as_str(), reply.in_reply_to()), (wanted, Some(3)));
    }

    #[test]
    fn a_wrong_line_is_refused_with_the_cause() {
        for (line, cause) in [
            ("got a message", "is not JSON"),
            ("{", "a whole message must be on one line"),
            ("{}{}", "end each message with a line break"),
            ("{'src': 'n0'}", "keys need double quotes"),
            (r#"{"src":None}"#, "it goes wrong at byte 8"),
            ("[1]", "is not a JSON object"),
            (r#"{"src":"n0","body":{}}"#, "“dest”"),
            (r#"{"src":"n0","dest":"c1","body":3}"#, "“body”"),
            (&"[".repeat(10_000), "is not JSON"),
            (&" ".repeat(LINE_BYTES_MAX + 1), "more than"),
        ] {
            let error = Message::parse(line).expect_err(cause);
            assert!(error.contains(cause), "{error}");
        }
    }
}
