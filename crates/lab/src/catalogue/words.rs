//! The message catalogue: every text that users read, by its id.
//!
//! The messages are in Fluent files beside the code that they belong to. The build script compiles
//! them into one text (`build/words.rs`), so that the page needs no parser. The texts of the page
//! itself are in a catalogue of their own. A table of messages in the program would be as fast, but
//! its addresses take as many bytes as the messages.

pub use crate::base::truncate::truncate_middle;
use crate::catalogue::protocol_catalogue::{self, LoadableProtocol};
use faultline_kernel::{Span, Time, Value};
use std::cmp::Ordering;
use std::sync::LazyLock;

// What commit 2356e37d calls them, for programs that were written against it.
#[doc(hidden)]
pub use self::{MessageTable as Table, TextArgument as Arg, truncate_middle as shortened};

/// Ids and patterns of messages, sorted by id.
pub type MessageTable = Vec<(&'static str, &'static str)>;

/// The texts of the lab itself, and the titles of all protocols. The other texts of a protocol are
/// loaded with it, and their ids begin with its id.
static WORDS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/words.txt"))));

/// Splits a text that a build script has compiled into its messages.
#[must_use]
pub fn table(text: &'static str) -> MessageTable {
    text.split('\0').filter_map(|message| message.split_once('\n')).collect()
}

/// An argument of a message: its text, and the key by which a selection chooses a variant.
#[derive(Clone, Debug)]
pub struct TextArgument {
    key: String,
    shown: String,
}

impl From<&str> for TextArgument {
    fn from(text: &str) -> Self {
        Self { key: text.to_owned(), shown: text.to_owned() }
    }
}

impl From<String> for TextArgument {
    fn from(text: String) -> Self {
        Self { key: text.clone(), shown: text }
    }
}

impl From<u64> for TextArgument {
    fn from(number: u64) -> Self {
        number.to_string().into()
    }
}

impl From<usize> for TextArgument {
    fn from(number: usize) -> Self {
        (number as u64).into()
    }
}

impl From<u32> for TextArgument {
    fn from(number: u32) -> Self {
        u64::from(number).into()
    }
}

impl TextArgument {
    pub(crate) fn shown(&self) -> &str {
        &self.shown
    }

    /// The same for selections, with another text.
    pub(crate) fn shown_as(self, shown: String) -> Self {
        Self { shown, ..self }
    }

    /// A value, with the texts of a protocol.
    #[must_use]
    pub fn value(protocol: &str, value: Value) -> Self {
        match value {
            Value::Nothing => Self { key: "none".into(), shown: plain("word-nothing") },
            Value::Number(number) => number.into(),
            Value::Node(node) => node.to_string().into(),
            Value::Span(length) => span(length).into(),
            Value::Word(id) => Self { key: id.into(), shown: word(&[protocol, "word", id]) },
            Value::Label(label) => label.as_str().into(),
        }
    }
}

/// The message of this id, with these arguments; the id itself if there is none.
#[must_use]
pub fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    match find_anywhere(&[id]) {
        Some((_, pattern)) => written(pattern, arguments),
        None => id.to_owned(),
    }
}

/// The message of this id in a table, with these arguments.
#[must_use]
pub fn say_from(
    table: &MessageTable,
    id: &str,
    arguments: &[(&str, TextArgument)],
) -> Option<String> {
    find(table, &[id]).map(|(_, pattern)| written(pattern, arguments))
}

/// The message of this id, which takes no arguments.
#[must_use]
pub fn plain(id: &str) -> String {
    say(id, &[])
}

/// The message whose id is made of these parts, joined by hyphens; the last part if there is none.
#[must_use]
pub fn word(parts: &[&str]) -> String {
    say_parts(parts, &[])
}

/// The message whose id is made of these parts, with these arguments.
#[must_use]
pub fn say_parts(parts: &[&str], arguments: &[(&str, TextArgument)]) -> String {
    match find_anywhere(parts) {
        Some((_, pattern)) => written(pattern, arguments),
        None => parts.last().copied().unwrap_or_default().to_owned(),
    }
}

/// The id made of these parts, if the catalogue has it.
#[must_use]
pub fn id(parts: &[&str]) -> Option<&'static str> {
    find_anywhere(parts).map(|(id, _)| id)
}

/// Every id in the catalogue, as far as it is loaded. The titles of protocols are there twice.
pub fn ids() -> impl Iterator<Item = &'static str> {
    let of_protocols = protocol_catalogue::entries().iter().filter_map(|entry| entry.bundle());
    WORDS.iter().chain(of_protocols.flat_map(|bundle| bundle.words.iter())).map(|(id, _)| *id)
}

/// A length of time with a unit that suits it.
#[must_use]
pub fn span(span: Span) -> String {
    let (id, number) = match span.0 {
        us if us < 1_000 => ("word-micros", us.to_string()),
        us if us < 10_000 => ("word-millis", decimal(us, 1_000)),
        us if us < 1_000_000 => ("word-millis", ((us + 500) / 1_000).to_string()),
        us => ("word-seconds", decimal(us, 1_000_000)),
    };
    say(id, &[("number", number.into())])
}

/// A time in seconds, with three decimals.
#[must_use]
pub fn seconds(time: Time) -> String {
    let millis = time.0 / 1_000;
    format!("{}.{:03}", millis / 1_000, millis % 1_000)
}

/// `number / whole`, with at most one decimal.
pub(crate) fn decimal(number: u64, whole: u64) -> String {
    let tenths = (number * 10 + whole / 2) / whole;
    match tenths % 10 {
        0 => (tenths / 10).to_string(),
        digit => format!("{}.{digit}", tenths / 10),
    }
}

fn find_anywhere(parts: &[&str]) -> Option<(&'static str, &'static str)> {
    let (protocol, _) = parts.first()?.split_once('-').unwrap_or((parts[0], ""));
    let bundle = protocol_catalogue::entry(protocol).and_then(LoadableProtocol::bundle);
    bundle.and_then(|bundle| find(bundle.words, parts)).or_else(|| find(&WORDS, parts))
}

fn find(table: &MessageTable, parts: &[&str]) -> Option<(&'static str, &'static str)> {
    let place = table.binary_search_by(|(id, _)| compare_with_joined(id, parts)).ok()?;
    Some(table[place])
}

/// Compares an id with the parts, joined by hyphens, without joining them.
fn compare_with_joined(id: &str, parts: &[&str]) -> Ordering {
    let mut rest = id.as_bytes();
    for (place, part) in parts.iter().enumerate() {
        for piece in [if place == 0 { "" } else { "-" }, part] {
            let (begin, after) = rest.split_at(piece.len().min(rest.len()));
            match begin.cmp(piece.as_bytes()) {
                Ordering::Equal => rest = after,
                different => return different,
            }
        }
    }
    rest.len().cmp(&0)
}

fn written(pattern: &str, arguments: &[(&str, TextArgument)]) -> String {
    let mut text = String::new();
    write(pattern, 1, arguments, &mut text);
    text
}

/// Writes a pattern with its arguments. See `text_of` in `build/words.rs` for its form.
fn write(pattern: &str, level: u8, arguments: &[(&str, TextArgument)], text: &mut String) {
    for (place, part) in pattern.split(char::from(level)).enumerate() {
        if place.is_multiple_of(2) {
            text.push_str(part);
            continue;
        }
        let mut parts = part.split(char::from(level + 1));
        let name = parts.next().unwrap_or(part);
        let value = arguments.iter().find(|(known, _)| *known == name).map(|(_, value)| value);
        let variants: Vec<&str> = parts.collect();
        let variant = |key: &str| variants.chunks(2).find(|variant| variant[0] == key);
        let key = value.map_or("none", |value| &value.key);
        let one = if key == "1" { variant("one") } else { None };
        match one.or_else(|| variant(key)).or_else(|| variant("")) {
            Some(variant) => write(variant[1], level + 2, arguments, text),
            None => text.push_str(value.map_or(name, |value| &value.shown)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_takes_its_arguments() {
        let said = say(
            "event-send",
            &[("node", "n1".into()), ("message", "a vote".into()), ("other", "n2".into())],
        );
        assert_eq!(said, "n1 sends a vote to n2.");
        assert_eq!(word(&["echo", "role", "idle"]), "idle");
        assert_eq!(plain("no-such-id"), "no-such-id");
    }

    #[test]
    fn an_id_is_compared_with_joined_parts_as_with_their_text() {
        let ids = ["", "a", "a-", "a-b", "a-b-c", "a-bc", "ab", "a.b", "b"];
        for parts in [&["a"][..], &["a", "b"], &["a", "b", "c"], &["a", ""], &["ab", "c"]] {
            for id in ids {
                let joined = parts.join("-");
                assert_eq!(compare_with_joined(id, parts), id.cmp(&joined), "{id} {joined}");
            }
        }
    }

    #[test]
    fn a_selection_chooses_by_its_argument() {
        let pattern = "\u{1}node\u{1} has \u{1}count\u{2}0\u{2}nothing\u{2}one\u{2}one entry\
            \u{2}\u{2}\u{3}count\u{3} entries\u{1}.";
        let said = |count: u64| {
            let mut text = String::new();
            write(pattern, 1, &[("node", "n1".into()), ("count", count.into())], &mut text);
            text
        };
        let all = [0, 1, 12].map(said);
        assert_eq!(all, ["n1 has nothing.", "n1 has one entry.", "n1 has 12 entries."]);
    }

    #[test]
    fn a_long_text_loses_its_middle() {
        assert_eq!(truncate_middle("as it is".into(), 8), "as it is");
        assert_eq!(truncate_middle("größer als erlaubt".into(), 9), "größer…bt");
    }

    #[test]
    fn lengths_of_time_are_rounded() {
        let cases = [(7, "7 µs"), (1_500, "1.5 ms"), (182_345, "182 ms"), (2_000_000, "2 s")];
        for (us, said) in cases {
            assert_eq!(span(Span(us)), said);
        }
    }
}
