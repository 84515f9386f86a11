//! The patterns of requests and starting states, such as `write {put}={value:number}`.
//!
//! A word of a pattern is a keyword, or a slot that fills the key in its braces. A slot takes one
//! word of text, unless it names another type: `number`, `ballot`, `numbers`, `node` or `nodes`.

use super::cast::{Cast, Who};
use super::words::Words;
use crate::base::vocabulary::Request;
use faultline_kernel::NodeId;
use serde_json::{Map, Value};

/// The words that a pattern has read.
#[derive(Clone, Default)]
pub(crate) struct Filled {
    /// The request or the disk, as a scenario writes it.
    pub(crate) value: Value,
    /// The keys that stand for the leader, which is only known when the line is played.
    pub(crate) leader_keys: Vec<&'static str>,
    /// The words by which an expectation or a caption can refer to what was requested.
    pub(crate) labels: Vec<String>,
    /// The highest ballot among them.
    pub(crate) ballot: u64,
}

/// The key and the type of a slot.
fn slot(word: &'static str) -> Option<(&'static str, &'static str)> {
    let inner = word.strip_prefix('{')?.strip_suffix('}')?;
    Some(inner.split_once(':').unwrap_or((inner, "text")))
}

impl Filled {
    pub(crate) fn of(request: &Request) -> Self {
        let value = match request {
            Request::Word(word) => Value::from(*word),
            Request::Fields(fields) => {
                let mut table = Map::new();
                table.extend(fields.iter().map(|(key, it)| ((*key).to_owned(), Value::from(*it))));
                Value::Object(table)
            }
        };
        Self { value, ..Self::default() }
    }

    /// The request that a pattern reads from a text, if it matches all of it.
    fn read(cast: &Cast<'_>, pattern: &'static str, request: &Request, text: &str) -> Option<Self> {
        let words = super::words::split(text).ok()?;
        let mut rest = Words(&words);
        Self::of(request).and(cast, pattern, &mut rest).filter(|_| rest.is_empty())
    }

    /// The same with what a pattern reads from the next words, if they match.
    pub(crate) fn and(
        mut self,
        cast: &Cast<'_>,
        pattern: &'static str,
        words: &mut Words<'_>,
    ) -> Option<Self> {
        let mut rest = *words;
        for part in pattern.split(' ') {
            match slot(part).filter(|_| !part.contains('=')) {
                Some((key, "numbers")) => {
                    let numbers: Vec<u64> = std::iter::from_fn(|| rest.take_number()).collect();
                    (!numbers.is_empty() || rest.take("empty")).then_some(())?;
                    self.insert(key, numbers.into());
                }
                Some((key, kind @ ("node" | "nodes"))) => {
                    self.fill_nodes(key, kind, &cast.take_nodes(&mut rest))?;
                }
                _ if part.contains('{') => self.fill_word(part, &rest.next()?.text)?,
                _ => rest.take(part).then_some(())?,
            }
        }
        *words = rest;
        Some(self)
    }

    fn fill_nodes(&mut self, key: &'static str, kind: &str, nodes: &[Who]) -> Option<()> {
        let id = |who: &Who| match who {
            Who::Node(node) => Some(Value::from(node.to_string())),
            Who::Leader | Who::All => None,
        };
        match (kind, nodes) {
            ("node", [Who::Leader]) => self.leader_keys.push(key),
            ("node", [only]) => self.insert(key, id(only)?),
            ("nodes", [_, ..]) => self.insert(key, nodes.iter().map(id).collect::<Option<_>>()?),
            _ => return None,
        }
        Some(())
    }

    /// Fills one slot, or the two around `=`.
    fn fill_word(&mut self, part: &'static str, word: &str) -> Option<()> {
        let slots: Vec<&'static str> = part.split('=').collect();
        let texts: Vec<&str> = word.splitn(slots.len(), '=').collect();
        (texts.len() == slots.len()).then_some(())?;
        for ((key, kind), text) in slots.into_iter().filter_map(slot).zip(texts) {
            let number = (kind != "text").then(|| text.parse::<u64>()).transpose().ok()?;
            self.ballot = self.ballot.max(number.filter(|_| kind == "ballot").unwrap_or(0));
            self.insert(key, number.map_or(text.into(), Value::from));
        }
        if !part.ends_with(":ballot}") {
            self.labels.push(word.to_owned());
        }
        Some(())
    }

    /// A key with a point, such as `accepted.value`, is one of an inner table.
    pub(crate) fn insert(&mut self, key: &str, value: Value) {
        *key.split('.').fold(&mut self.value, |table, key| &mut table[key]) = value;
    }
}

/// A pattern as the manual and the editor show it: `write NAME=N`.
pub(crate) fn shown(pattern: &'static str) -> String {
    let placeholder = |_, kind: &str| {
        Some(String::from(match kind {
            "number" | "ballot" => "N",
            "numbers" => "N N …",
            "node" => "NODE",
            "nodes" => "NODES",
            _ => "TEXT",
        }))
    };
    with_slots(pattern, &placeholder).unwrap_or_default()
}

/// The shortest words that read as exactly this request.
pub(crate) fn request_words(cast: &Cast<'_>, request: &Value) -> Option<String> {
    let written = cast.vocabulary.requests.iter().filter_map(|(pattern, base)| {
        let text = written(cast, pattern, request)?;
        (Filled::read(cast, pattern, base, &text)?.value == *request).then_some(text)
    });
    written.min_by_key(String::len)
}

/// The words that a pattern would read as this request, or a part of it.
fn written(cast: &Cast<'_>, pattern: &'static str, request: &Value) -> Option<String> {
    let word = |value: &Value, kind: &str| match value.as_str() {
        Some(id) if kind.starts_with("node") => {
            cast.names.get(NodeId::parse(id)?.index()).map(|name| as_word(name))
        }
        Some(text) => Some(as_word(text)),
        None => Some(value.as_u64()?.to_string()),
    };
    with_slots(pattern, &|key, kind| match request.get(key)? {
        Value::Array(all) => {
            Some(all.iter().map(|it| word(it, kind)).collect::<Option<Vec<_>>>()?.join(" "))
        }
        one => word(one, kind),
    })
}

/// A text in quotation marks, unless it is a single word without them.
pub(crate) fn as_word(text: &str) -> String {
    let is_plain = super::words::split(text).is_ok_and(|it| it.len() == 1 && it[0].text == text);
    if is_plain { text.to_owned() } else { ["\"", text, "\""].concat() }
}

fn with_slots(
    pattern: &'static str,
    fill: &dyn Fn(&'static str, &str) -> Option<String>,
) -> Option<String> {
    let mut text = String::new();
    for part in pattern.split_inclusive([' ', '=']) {
        let word = part.trim_end_matches([' ', '=']);
        text += &slot(word).map_or(Some(word.to_owned()), |(key, kind)| fill(key, kind))?;
        text += &part[word.len()..];
    }
    Some(text)
}
