//! Finds the words for the phrases of a playground.

use faultline_kernel::Value;
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_scenario::words::{self, MessageTable, TextArgument, list};
use faultline_session::run::scenario_run::ScenarioRun;
use std::sync::LazyLock;

/// A longer list names its first three items, and counts the others.
const LISTED_MAX: usize = 5;
const LISTED_OF_MANY: usize = 3;
/// From so many nodes on, sentences count nodes instead of listing them.
const COUNTED_FROM: usize = 20;
/// The argument with which a sentence says "your write" instead of "the write".
const YOURS: &str = "yours";

static COMMON: LazyLock<MessageTable> =
    LazyLock::new(|| words::table(include_str!(concat!(env!("OUT_DIR"), "/playground.txt"))));

/// The message `KIND-ID` for a phrase. One without a text is its whole id, which tests look for.
pub(super) fn say(play: &ScenarioRun, kind: &str, phrase: &Phrase) -> String {
    let id = [kind, phrase.id.unwrap_or_default()].join("-");
    message(play, &id, phrase).unwrap_or_else(|| [play.protocol.about.id, &id].join("-"))
}

/// An attribute of the message of a sentence.
pub(super) fn attribute(play: &ScenarioRun, phrase: &Phrase, name: &str) -> Option<String> {
    message(play, &["says", phrase.id?, name].join("-"), phrase)
}

/// The message with this id, of the protocol or else of all playgrounds.
pub(super) fn message(play: &ScenarioRun, id: &str, phrase: &Phrase) -> Option<String> {
    let named = phrase.args.iter().map(|(name, value)| (*name, argument(play, value)));
    let arguments: Vec<_> = named.collect();
    words::say_if_known(&[play.protocol.about.id, id], &arguments)
        .or_else(|| words::say_from(&COMMON, id, &arguments))
}

/// A message that all playgrounds share.
pub(super) fn common(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    words::say_from(&COMMON, id, arguments).unwrap_or_default()
}

/// A list as a sentence has it, so a long one is shortened or counted.
pub(super) fn list_text(play: &ScenarioRun, list: Phrase) -> String {
    argument(play, &Argument::Phrase(list)).shown().to_owned()
}

/// A text up to its first full stop, and the rest with its leading space.
pub fn split_first_sentence(text: &str) -> (&str, &str) {
    let end = |stop: &str| Some(text.find(stop)? + stop.trim_end().len());
    text.split_at(end("。").or_else(|| end(". ")).unwrap_or(text.len()))
}

/// Adds a sentence to a text.
pub(super) fn append(text: &mut String, sentence: &str) {
    if !text.is_empty() && !text.ends_with('。') {
        text.push(' ');
    }
    text.push_str(sentence);
}

/// The phrase of a sentence for a reader who has done nothing: "the write", not "your write".
pub(super) fn impersonal(phrase: &Phrase) -> Phrase {
    let mut phrase = phrase.clone();
    phrase.args.retain(|(name, _)| *name != YOURS);
    phrase.with(YOURS, 0_u32)
}

fn argument(play: &ScenarioRun, given: &Argument) -> TextArgument {
    let protocol = play.protocol.about.id;
    match given {
        Argument::Value(value) => play.names().argument(protocol, *value),
        Argument::Text(text) => text.as_str().into(),
        Argument::Phrase(items) if is_counted(play, items) => {
            let count = Phrase::default().with("count", items.args.len() as u64);
            let counted = message(play, "list-of-nodes", &count).unwrap_or_default();
            TextArgument::from(items.args.len()).shown_as(counted)
        }
        Argument::Phrase(items) if items.id.is_none() => {
            let shown = items.args.iter().map(|(_, item)| argument(play, item).shown().to_owned());
            TextArgument::from(items.args.len()).shown_as(short_list(&shown.collect::<Vec<_>>()))
        }
        Argument::Phrase(label) => play.names().say(protocol, label).into(),
    }
}

fn is_counted(play: &ScenarioRun, list: &Phrase) -> bool {
    let Some((_, Argument::Phrase(item))) = list.args.get(LISTED_OF_MANY) else { return false };
    let is_node = matches!(item.args[..], [("", Argument::Value(Value::Node(_)))]);
    list.id.is_none() && is_node && play.members() >= COUNTED_FROM
}

fn short_list(items: &[String]) -> String {
    if items.len() <= LISTED_MAX {
        return list(items);
    }
    let (first, others) = items.split_at(LISTED_OF_MANY);
    let arguments = [("first", first.join(", ").into()), ("count", others.len().into())];
    common("list-of-many", &arguments)
}
