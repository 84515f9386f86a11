//! The label of a text: the id of its message and its arguments, whatever its wording.
//!
//! While a picture is laid out, every text that is put into words is noted here with its label.
//! Texts that read alike share their labels, since a reader could not tell them apart either.

use super::selector::{DEPTH_MAX, Selector};
use super::source::Argument;
use crate::base::numbers::decimal;
use faultline_kernel::{Span, Value};
use std::cell::{Ref, RefCell};

/// The groups of messages whose names are left out of the id of a label.
const GROUPS: [&str; 7] =
    ["picture-", "message-", "request-", "answer-", "role-", "mark-", "property-"];

pub(crate) struct Label {
    pub(crate) id: String,
    /// The id of its message; empty for values without words around them.
    pub(crate) message: String,
    pub(crate) arguments: Vec<(&'static str, Argument)>,
    /// How it is shown.
    pub(crate) text: String,
}

/// The labels of a picture. By default none are noted, since a picture that moves has no targets.
#[derive(Default)]
pub struct Labels(Option<RefCell<Vec<Label>>>);

impl Labels {
    /// Notes labels only if they are wanted.
    #[must_use]
    pub fn new(are_wanted: bool) -> Self {
        Self(are_wanted.then(RefCell::default))
    }

    pub(crate) fn are_wanted(&self) -> bool {
        self.0.is_some()
    }

    pub(crate) fn note(&self, label: impl FnOnce() -> Label) {
        let Some(all) = &self.0 else { return };
        let label = label();
        let is_same = |it: &Label| {
            it.text == label.text && it.id == label.id && it.arguments == label.arguments
        };
        if !label.text.is_empty() && !all.borrow().iter().any(is_same) {
            all.borrow_mut().push(label);
        }
    }

    pub(crate) fn all(&self) -> Option<Ref<'_, Vec<Label>>> {
        self.0.as_ref().map(RefCell::borrow)
    }

    /// Whether a text has a label that a selector names, or with `is_deep` an argument.
    pub(crate) fn selects(&self, selector: &Selector<'_>, text: &str, is_deep: bool) -> bool {
        let depth = if is_deep { DEPTH_MAX } else { 0 };
        self.all().is_some_and(|all| selects(&all, selector, text, depth))
    }
}

/// The labels of a text. One line of a longer text has the labels of that.
pub(crate) fn labels_of<'a>(all: &'a [Label], text: &str) -> Vec<&'a Label> {
    let own: Vec<&Label> = all.iter().filter(|label| label.text == text).collect();
    if own.is_empty() && has_words(text) {
        let line = text.replace('\u{a0}', " ");
        let is_whole = |label: &&Label| label.text.replace('\u{a0}', " ").contains(&line);
        return all.iter().filter(is_whole).collect();
    }
    own
}

/// Whether a text is more than numbers, ids and signs, which are their own labels.
pub(crate) fn has_words(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphabetic()).any(|word| word.chars().count() > 1)
}

fn selects(all: &[Label], selector: &Selector<'_>, text: &str, depth: u8) -> bool {
    let labels = labels_of(all, text);
    if labels.is_empty() {
        return !has_words(text) && selector.is_value(text);
    }
    let is_argument = |selector: &Selector<'_>, argument: &Argument, depth| match argument {
        Argument::Value(value) => selector.is_value(&key_of(*value)),
        Argument::Text(text) => selects(all, selector, text, depth),
    };
    let is_selected = |Label { id, arguments, .. }: &Label| {
        let has = |(wanted, value): &(Option<&str>, Selector<'_>)| {
            let mut named =
                arguments.iter().filter(|(name, _)| wanted.is_none_or(|it| it == *name));
            named.any(|(_, argument)| is_argument(value, argument, 0))
        };
        (selector.has_id(id) && selector.arguments.iter().all(has))
            || (depth > 0 && arguments.iter().any(|(_, it)| is_argument(selector, it, depth - 1)))
    };
    // A shortened text may have lost the very argument that tells it from others of its kind.
    let is_ambiguous = |label: &Label| {
        label.text != text && labels.iter().any(|it| it.id == label.id && !is_selected(it))
    };
    labels.iter().any(|label| is_selected(label) && !is_ambiguous(label))
}

/// The id by which targets name a message of a protocol, or one that all share.
pub(crate) fn label_id<'a>(protocol: &str, message: &'a str) -> &'a str {
    let own = message.strip_prefix(protocol).and_then(|rest| rest.strip_prefix('-'));
    let id = own.unwrap_or(message);
    let bare = GROUPS.iter().find_map(|group| id.strip_prefix(group)).unwrap_or(id);
    let forms = ["-short", "-short-detailed", "-short-batch"];
    let name = forms.iter().find_map(|form| bare.strip_suffix(form));
    if id.starts_with("picture-") { bare } else { name.unwrap_or(bare) }
}

/// A value as a target writes it. A time is rounded as it is in the picture.
pub(crate) fn key_of(value: Value) -> String {
    match value {
        Value::Nothing => "none".to_owned(),
        Value::Number(number) => number.to_string(),
        Value::Node(node) => node.to_string(),
        Value::Word(id) => id.to_owned(),
        Value::Label(text) => text.as_str().to_owned(),
        Value::Span(Span(micros @ ..1_000)) => micros.to_string() + "us",
        Value::Span(Span(micros @ ..10_000)) => decimal(micros, 1_000) + "ms",
        Value::Span(Span(micros @ ..1_000_000)) => ((micros + 500) / 1_000).to_string() + "ms",
        Value::Span(Span(micros)) => decimal(micros, 1_000_000) + "s",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_text_is_not_found_by_an_argument_that_it_has_lost() {
        let labels = Labels::new(true);
        for millis in [4, 9] {
            labels.note(|| Label {
                id: "pause".to_owned(),
                message: "picture-pause".to_owned(),
                arguments: vec![("time", Value::Span(Span::millis(millis)).into())],
                text: format!("waits {millis} ms"),
            });
        }
        let finds = |selector| {
            let selector = Selector::parse(selector).expect("it is a label");
            ["waits 9 ms", "waits 4 ms", "waits"].map(|text| labels.selects(&selector, text, false))
        };
        assert_eq!(finds("pause(time=9ms)"), [true, false, false]);
        assert_eq!(finds("pause"), [true, true, true]);
    }
}
