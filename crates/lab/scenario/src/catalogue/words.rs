//! The message catalogue: every text that users read, by its id.
//!
//! The messages are in Fluent files beside the code that they belong to. The build script compiles
//! them into one text (`catalogue/src/words.rs`), so that the page needs no parser. The texts of
//! the page itself are in a catalogue of their own. A table of messages in the program would be as
//! fast, but its addresses take as many bytes as the messages.

pub use super::language::{Language, in_english, language, language_tag, set_language, translated};
pub use crate::base::truncate::truncate_middle;
use crate::catalogue::protocol_catalogue::{self, LoadableProtocol};
use faultline_foreign::TimeScale;
use faultline_kernel::{Span, Time, Value};
use faultline_picture::decimal;
use std::sync::{LazyLock, OnceLock};

/// Ids and patterns of messages, sorted by id.
pub type MessageTable = Vec<(&'static str, &'static str)>;

/// Most ids are shorter than this.
const ID_BYTES_USUAL: usize = 48;

/// The mark of the arguments in the innermost pattern that a message can have.
const LEVEL_MAX: u8 = 7;

/// The texts of the lab itself, and the titles of all protocols. The other texts of a protocol are
/// loaded with it, and their ids begin with its id.
static WORDS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/words.txt"))));

/// The messages that were reworded after the program was compiled: for each its id, its compiled
/// pattern and its new one.
pub(crate) static REWORDED: OnceLock<Vec<[String; 3]>> = OnceLock::new();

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
    /// The text that stands for it in a message.
    pub fn shown(&self) -> &str {
        &self.shown
    }

    /// The same for selections, with another text.
    pub fn shown_as(self, shown: String) -> Self {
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
            Value::Label(label) => Self::from(label.as_str()).shown_as(data(label.as_str())),
        }
    }
}

/// The message of this id, with these arguments; the id itself if there is none.
#[must_use]
pub fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    match find_anywhere(id) {
        Some(message) => in_language(message, arguments),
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
    find(table, id).map(|message| in_language(message, arguments))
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
    say_if_known(parts, arguments)
        .unwrap_or_else(|| parts.last().copied().unwrap_or_default().to_owned())
}

/// The same, if the catalogue has the message.
pub fn say_if_known(parts: &[&str], arguments: &[(&str, TextArgument)]) -> Option<String> {
    find_anywhere(&joined(parts)).map(|message| in_language(message, arguments))
}

/// A list with "and" before its last item.
pub fn list(items: &[String]) -> String {
    match items {
        [first @ .., before, last] => {
            let both = [("before", (&**before).into()), ("last", (&**last).into())];
            first
                .iter()
                .map(|item| [item.as_str(), ", "].concat())
                .chain([say("list-end", &both)])
                .collect()
        }
        _ => items.concat(),
    }
}

/// The id made of these parts, if the catalogue has it.
#[must_use]
pub fn id(parts: &[&str]) -> Option<&'static str> {
    find_anywhere(&joined(parts)).map(|(id, _)| id)
}

/// Every id in the catalogue, as far as it is loaded. The titles of protocols are there twice.
pub fn ids() -> impl Iterator<Item = &'static str> {
    let of_protocols = protocol_catalogue::with_guests().iter().filter_map(|entry| entry.bundle());
    WORDS.iter().chain(of_protocols.flat_map(|bundle| bundle.words.iter())).map(|(id, _)| *id)
}

/// The ids of a protocol's own texts that begin with `prefix`, which begins with the protocol's id.
pub fn ids_starting_with(prefix: &str) -> impl Iterator<Item = &'static str> {
    let table = table_of_protocol(prefix).map_or(&[][..], Vec::as_slice);
    let first = table.partition_point(|(id, _)| *id < prefix);
    table[first..].iter().map(|(id, _)| *id).take_while(move |id| id.starts_with(prefix))
}

/// A text in the data of a run. Only the colours that the library uses as values are translated.
pub fn data(text: &str) -> String {
    language().and_then(|_| say_if_known(&["data", text], &[])).unwrap_or_else(|| text.to_owned())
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
    say(id, &[("number", with_decimal_mark(number).into())])
}

/// A time in seconds, with three decimals.
#[must_use]
pub fn seconds(time: Time) -> String {
    let millis = time.0 / 1_000;
    with_decimal_mark(format!("{}.{:03}", millis / 1_000, millis % 1_000))
}

/// A moment as a clock shows it: `1.382 s`, or `step 3` if times only give an order.
#[must_use]
pub fn moment(time: Time, scale: TimeScale) -> String {
    match scale.step(time.0) {
        Some(step) => say("word-step", &[("number", step.into())]),
        None => say("word-seconds", &[("number", seconds(time).into())]),
    }
}

/// The id and the argument of a text about a moment. The first of the `ids` takes `$seconds`, and
/// the second `$step`.
pub fn about_moment(
    ids: [&'static str; 2],
    time: Time,
    scale: TimeScale,
) -> (&'static str, (&'static str, TextArgument)) {
    match scale.step(time.0) {
        Some(step) => (ids[1], ("step", step.into())),
        None => (ids[0], ("seconds", seconds(time).into())),
    }
}

/// A number that was written with a decimal point, with the mark of the language instead.
#[must_use]
pub fn with_decimal_mark(number: String) -> String {
    match cut(&number, b'.') {
        (_, "") => number,
        (whole, part) => [whole, &plain("word-decimal-mark"), part].concat(),
    }
}

fn joined(parts: &[&str]) -> String {
    let mut id = String::with_capacity(ID_BYTES_USUAL);
    for part in parts {
        id.push_str(part);
        id.push('-');
    }
    id.pop();
    id
}

fn find_anywhere(id: &str) -> Option<(&'static str, &'static str)> {
    table_of_protocol(id).and_then(|table| find(table, id)).or_else(|| find(&WORDS, id))
}

/// The texts of the protocol with whose id this one begins, if they are loaded.
fn table_of_protocol(id: &str) -> Option<&'static MessageTable> {
    let (protocol, _) = cut(id, b'-');
    Some(protocol_catalogue::entry(protocol).and_then(LoadableProtocol::bundle)?.words)
}

fn find(table: &MessageTable, id: &str) -> Option<(&'static str, &'static str)> {
    let place = table.binary_search_by(|(known, _)| known.as_bytes().cmp(id.as_bytes())).ok()?;
    Some(table[place])
}

/// The text before and after the first `mark`, a character of ASCII; all of it is before a mark
/// that is missing. A frame needs hundreds of texts, and in a program that is compiled for size
/// `str::split` takes several times as long.
fn cut(text: &str, mark: u8) -> (&str, &str) {
    let (bytes, mut place) = (text.as_bytes(), 0);
    while place < bytes.len() {
        if bytes[place] == mark {
            return (&text[..place], &text[place + 1..]);
        }
        place += 1;
    }
    (text, "")
}

/// A message with its arguments: its translation if there is one, and otherwise in English.
pub fn in_language((id, english): (&str, &str), arguments: &[(&str, TextArgument)]) -> String {
    let mut reworded = REWORDED.get().into_iter().flatten();
    let edit = reworded.find(|[known, compiled, _]| known == id && compiled == english);
    let english = edit.map_or(english, |[.., pattern]| pattern);
    let Some(language) = language() else { return written(english, arguments) };
    if let Some(pattern) = language.message(id, english) {
        return language.finish(written(pattern, arguments));
    }
    let text = in_english(|| written(english, arguments));
    language.note_english(&text);
    text
}

fn written(pattern: &str, arguments: &[(&str, TextArgument)]) -> String {
    let mut text = String::new();
    write(pattern, 1, arguments, &mut text);
    text
}

/// Writes a pattern with its arguments. See `text_of` in `build/words.rs` for its form.
fn write(mut pattern: &str, level: u8, arguments: &[(&str, TextArgument)], text: &mut String) {
    loop {
        let (literal, rest) = cut(pattern, level);
        text.push_str(literal);
        if rest.is_empty() {
            return;
        }
        let (argument, rest) = cut(rest, level);
        let (name, variants) = cut(argument, level + 1);
        let value = arguments.iter().find(|(known, _)| *known == name).map(|(_, value)| value);
        let variant = |key: &str| variant(variants, level + 1, key);
        let key = value.map_or("none", |value| &value.key);
        let in_english = if key == "1" { "one" } else { "" };
        let plural = || language().map_or(in_english, |language| language.plural(key));
        match variant(key).or_else(|| variant(plural())).or_else(|| variant("")) {
            Some(variant) if level < LEVEL_MAX => write(variant, level + 2, arguments, text),
            _ => text.push_str(value.map_or(name, |value| &value.shown)),
        }
        pattern = rest;
    }
}

/// The pattern for a key, from keys and patterns in turn with `mark` between them.
fn variant<'a>(mut variants: &'a str, mark: u8, wanted: &str) -> Option<&'a str> {
    while !variants.is_empty() {
        let (key, rest) = cut(variants, mark);
        let (pattern, rest) = cut(rest, mark);
        if key == wanted {
            return Some(pattern);
        }
        variants = rest;
    }
    None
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
    fn an_id_is_found_by_its_parts() {
        assert_eq!(id(&["echo", "role", "idle"]), Some("echo-role-idle"));
        assert_eq!(id(&["echo-role", "idle"]), Some("echo-role-idle"));
        assert_eq!(id(&["echo", "role", "idle", ""]), None);
        assert_eq!(id(&[]), None);
    }

    #[test]
    fn the_fields_and_views_of_a_protocol_are_found_by_their_prefix() {
        for entry in protocol_catalogue::with_guests() {
            for prefix in ["-field-", "-picture-focus"].map(|kind| [entry.id, kind].concat()) {
                let scanned = ids().filter(|id| id.starts_with(&prefix));
                assert!(ids_starting_with(&prefix).eq(scanned), "{prefix}");
            }
        }
        assert!(ids_starting_with("echo-role-").any(|id| id == "echo-role-idle"));
        assert_eq!(ids_starting_with("chess-").next(), None);
    }

    #[test]
    fn a_variant_may_be_empty() {
        let pattern = "a\u{1}count\u{2}one\u{2}n entry\u{2}\u{2}\u{1}";
        let said = |count: u64| written(pattern, &[("count", count.into())]);
        assert_eq!([1, 2].map(said), ["an entry", "a"]);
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
