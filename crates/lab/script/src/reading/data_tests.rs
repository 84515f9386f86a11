//! Reads what a condition says about the data, the messages or the clock of a node.

use super::cast::{Cast, Who};
use super::node_tests::{self, NodeTest};
use super::values::{ListTest, Wanted};
use super::words::{Word, Words};
use super::{messages, phrases};
use faultline_kernel::NodeId;

pub(crate) enum DataTest {
    /// The newest value that the node stores for a variable is this one; `None` stands for any.
    Variable(char, Option<String>),
    /// Its log has this command, at this index if there is one, and it may know that to be final.
    Entry {
        command: String,
        index: Option<u64>,
        progress: EntryProgress,
    },
    Messages(MessageTest),
    /// Its clock is so many microseconds ahead of the true time, or of another node's clock.
    Clock(i64, Option<NodeId>),
    /// This field of some node names it.
    ListedIn(&'static str),
    /// This field has the latest request so many times.
    Times(&'static str, u64),
    All(Vec<NodeTest>),
    Any(Vec<NodeTest>),
    Qualified(Qualifier, Box<NodeTest>),
}

/// Changes when a node passes a test.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Qualifier {
    /// It is enough that it has passed at some time.
    Ever,
    /// Only what belongs to the latest request counts.
    LatestRequest,
    /// It has to pass only if a line waits for that.
    InWait,
    Not,
}

/// A node has sent such a message to each of these peers, or received one from each.
pub(crate) struct MessageTest {
    pub(crate) name: String,
    /// `None` stands for all kinds.
    pub(crate) kinds: Option<Vec<u8>>,
    /// The value that the message carries.
    pub(crate) label: Option<String>,
    pub(crate) is_sent: bool,
    pub(crate) peers: Vec<Who>,
}

/// Reads words without a denial; `None` if they have none of these forms.
///
/// A denial about several values is about each of them, so for it one value is enough to pass.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>, is_denied: bool) -> Option<NodeTest> {
    let of_phrasebook = || phrases::read(cast, words, is_denied);
    match read_general(cast, words, is_denied) {
        // A protocol may have its own idea of receiving a value.
        test @ Some(NodeTest::Data(DataTest::Messages(MessageTest { kinds: None, .. }))) => {
            of_phrasebook().or(test)
        }
        test => test.or_else(of_phrasebook),
    }
}

pub(super) fn combined(
    tests: impl Iterator<Item = Option<NodeTest>>,
    combine: fn(Vec<NodeTest>) -> DataTest,
) -> Option<NodeTest> {
    let mut tests: Vec<NodeTest> = tests.collect::<Option<_>>()?;
    if tests.len() > 1 { Some(NodeTest::Data(combine(tests))) } else { tests.pop() }
}

/// Reads the forms that every protocol has.
pub(super) fn read_general(
    cast: &Cast<'_>,
    mut words: Words<'_>,
    is_denied: bool,
) -> Option<NodeTest> {
    if let Some(clock) = read_clock(cast, words) {
        return Some(NodeTest::Data(clock));
    }
    let has = words.take("has|have");
    if let Some(messages) = read_messages(cast, words, has) {
        return Some(NodeTest::Data(messages));
    }
    if !has && !words.take("stores|store|holds|hold") {
        return None;
    }
    let variables = words.0.iter().map(|word| read_variable(cast, word).map(NodeTest::Data));
    let mut test = combined(variables, if is_denied { DataTest::Any } else { DataTest::All })
        .or_else(|| read_entry(cast, words))
        .or_else(|| read_field(cast, words))?;
    if let NodeTest::Field(field) = &mut test
        && let [Wanted::List(_, list @ ListTest::Has)] = &mut field.readings[..]
        && is_denied
    {
        *list = ListTest::HasAny;
    }
    Some(test)
}

/// The field whose values are like `x=1`.
pub(crate) fn data_field(cast: &Cast<'_>) -> Option<&'static str> {
    let mut fields = cast.vocabulary.fields.iter();
    let usual = fields.find(|(_, forms)| *forms == "{variables}").map(|(id, _)| *id);
    cast.vocabulary.phrasebook.data.or(usual)
}

/// Reads `x=1` or `x`.
fn read_variable(cast: &Cast<'_>, word: &Word) -> Option<DataTest> {
    data_field(cast)?;
    let (key, value) = word.text.split_once('=').unzip();
    let key = key.unwrap_or(&word.text).parse().ok().filter(char::is_ascii_lowercase)?;
    let plain = |value: &str| value.parse::<u64>().map_or(value.to_owned(), |it| it.to_string());
    (value != Some("")).then(|| DataTest::Variable(key, value.map(plain)))
}

/// How far a node has got with an entry of its log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EntryProgress {
    Stored,
    Committed,
    /// All entries before it are committed too.
    Applied,
}

/// Reads `x=1 in its log`, `applied x=1` or `accepted x=1 in slot 2`.
fn read_entry(cast: &Cast<'_>, mut words: Words<'_>) -> Option<NodeTest> {
    let progress = if words.take("applied|executed") {
        EntryProgress::Applied
    } else if words.take("committed|learned") {
        EntryProgress::Committed
    } else {
        EntryProgress::Stored
    };
    let is_past = progress != EntryProgress::Stored || words.take("accepted|appended|logged");
    let has_verb = is_past || words.take("entry|the entry");
    words.take("a");
    let command = words.next()?.text.clone();
    let index = match words.take("at index|in slot|at slot|for slot") {
        true => Some(words.take_number()?),
        false => None,
    };
    let names_log = words.take("in its log|in their logs|in the log");
    let is_entry = cast.vocabulary.has_logs && (has_verb || names_log || index.is_some());
    let test = NodeTest::Data(DataTest::Entry { command, index, progress });
    let test = if is_past { test.qualified(Qualifier::Ever) } else { test };
    (is_entry && words.is_empty()).then_some(test)
}

/// Reads `2 payments`, or a field that only the phrasebook has.
fn read_field(cast: &Cast<'_>, words: Words<'_>) -> Option<NodeTest> {
    let (words, of) = match words.split_at("for") {
        Some((value, of)) => (value, cast.only_nodes(of).ok()?),
        None => (words, Vec::new()),
    };
    let (first, mut rest) = words.0.split_first().map(|(first, rest)| (first, Words(rest)))?;
    if let Some((id, forms)) = cast.vocabulary.phrasebook.fields.iter().find(|it| first.is(it.0)) {
        let test =
            (!rest.is_empty()).then(|| node_tests::check_value(cast, id, forms, of, rest))?;
        return Some(test.map_or_else(NodeTest::Senseless, NodeTest::Field));
    }
    let number = if first.is("no") { 0 } else { first.number()? };
    let (ids, written) = (cast.vocabulary.field_ids(), rest.text());
    let plural = || ids.iter().position(|id| id.strip_suffix('s') == Some(&written));
    let index = cast.take_one_of(&mut rest, &ids).filter(|_| rest.is_empty()).or_else(plural)?;
    let value = [Word::plain(number.to_string())];
    node_tests::check_field(cast, ids[index], of, Words(&value)).ok().map(NodeTest::Field)
}

/// Reads `sent Commit to A`, `received x=1` or `received a Marker from Q`.
fn read_messages(cast: &Cast<'_>, mut words: Words<'_>, is_past: bool) -> Option<DataTest> {
    let is_sent = words.take(if is_past { "sent" } else { "sent|send" });
    (is_sent || words.take(if is_past { "received" } else { "received|receive" })).then_some(())?;
    words.take("a|an|the|its|any");
    let (kind, kinds) = messages::take_any_name(cast, &mut words).unzip();
    let label = take_label(cast, &mut words);
    let name = match &label {
        Some(label) => [kind.unwrap_or("message"), " with ", label].concat(),
        None => kind?.to_owned(),
    };
    let peers = match words.take(if is_sent { "to" } else { "from" }) {
        true => cast.only_nodes(words).ok()?,
        false => words.is_empty().then(Vec::new)?,
    };
    Some(DataTest::Messages(MessageTest { name, kinds, label, is_sent, peers }))
}

/// Reads the value that a message carries. A write may be one that only a later line requests.
fn take_label(cast: &Cast<'_>, words: &mut Words<'_>) -> Option<String> {
    let mut rest = *words;
    rest.take("message|messages");
    rest.take("with|of|for");
    let label = &rest.next().filter(|word| !word.is("from") && !word.is("to"))?.text;
    if !label.contains('=') && !cast.labels.contains(label) {
        return None;
    }
    *words = rest;
    Some(label.clone())
}

/// Reads `has clock 10ms ahead`, `is 10ms behind S` or `has the right time`.
fn read_clock(cast: &Cast<'_>, mut words: Words<'_>) -> Option<DataTest> {
    if words.are("has the right time|have the right time|clock is right|has the correct time") {
        return Some(DataTest::Clock(0, None));
    }
    if words.take("has the same time as|have the same time as") {
        return Some(DataTest::Clock(0, Some(cast.node(&words.text())?)));
    }
    words.take("has clock|have clock|have clocks|has a clock|clock is|is|are").then_some(())?;
    let (ahead, behind) = (words.split_at("ahead of|ahead|fast"), words.split_at("behind|slow"));
    let (amount, other) = ahead.or(behind)?;
    let offset = i64::try_from(cast.span(amount).ok()?.0).ok()?;
    let other = if other.is_empty() { None } else { Some(cast.node(&other.text())?) };
    Some(DataTest::Clock(if ahead.is_some() { offset } else { -offset }, other))
}
