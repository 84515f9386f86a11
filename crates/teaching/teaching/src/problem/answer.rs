//! The shapes that an answer can have, and the canonical form in which it is stored.

use super::texts::text;
use serde::{Deserialize, Serialize};

/// How many characters a typed answer may have. A canonical answer is no longer.
pub const ANSWER_CHARS_MAX: usize = 400;

/// An answer in its canonical form, which is the same in every language.
///
/// Semicolons separate its parts, and commas the numbers or ids within a part: `2,1,0;yes`.
/// A set is in the order in which its items are offered, and an empty set or list is empty.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Answer(String);

/// One thing that a problem asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Part {
    /// The label of its field. It may be empty if the problem has only one part.
    pub label: String,
    /// What can be answered.
    pub shape: Shape,
    /// The right answer, in canonical form.
    pub right: String,
    pub(super) requirement: Option<Requirement>,
}

/// What the question already says about the answer, so that missing it is only a slip.
///
/// It is checked on submission. A [`Shape`] also has to read answers that are still being entered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Requirement {
    /// Every item is named.
    AllItems,
    /// The item with this id comes first.
    StartsWith(String),
    /// Every number has one digit, so `113` is a list without its separators.
    SingleDigits,
}

/// What can be answered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Shape {
    /// A whole number, which may be negative.
    Number,
    /// Exactly this many numbers.
    Vector(usize),
    /// Numbers in order, where it is part of the question how many there are.
    Numbers,
    /// Any of these items, or none, in any order.
    Set(Vec<Item>),
    /// Some or all of these items in order, each at most once.
    Order(Vec<Item>),
    /// One of these items.
    Choice(Vec<Item>),
}

/// Something that a student can name in an answer: a node, an event, a key, a statement.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Item {
    /// How it is stored. It has no comma or semicolon, and is never translated.
    /// A node with its own id, such as `n3`, can be clicked in the picture of a moment.
    pub id: String,
    /// How it is shown and typed.
    pub label: String,
}

impl Answer {
    /// An answer that was stored. A text that is not canonical is simply never right.
    #[must_use]
    pub fn stored(canonical: impl Into<String>) -> Self {
        Self(canonical.into())
    }

    /// The canonical form.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The canonical form of one part.
    #[must_use]
    pub fn part(&self, index: usize) -> &str {
        self.0.split(';').nth(index).unwrap_or_default()
    }

    pub(super) fn of_parts<'a>(parts: impl Iterator<Item = &'a str>) -> Self {
        Self(parts.collect::<Vec<_>>().join(";"))
    }
}

impl Item {
    /// An item with an id and a label.
    pub fn new(id: impl ToString, label: impl Into<String>) -> Self {
        Self { id: id.to_string(), label: label.into() }
    }

    /// An item that is shown as its id, such as `n3`, `m2` or `14`.
    pub fn plain(id: impl ToString) -> Self {
        Self { id: id.to_string(), label: id.to_string() }
    }
}

impl Part {
    fn new(shape: Shape, right: impl IntoIterator<Item = impl ToString>) -> Self {
        Self { label: String::new(), shape, right: canonical(right), requirement: None }
    }

    pub(super) fn requiring(self, requirement: Requirement) -> Self {
        Self { requirement: Some(requirement), ..self }
    }

    /// Asks for a whole number.
    pub fn number(right: impl ToString) -> Self {
        Self::new(Shape::Number, [right])
    }

    /// Asks for a known count of numbers.
    pub fn vector(right: &[impl ToString]) -> Self {
        Self::new(Shape::Vector(right.len()), right.iter().map(ToString::to_string))
    }

    /// Asks for numbers in order, without saying how many.
    pub fn numbers(right: impl IntoIterator<Item = impl ToString>) -> Self {
        Self::new(Shape::Numbers, right)
    }

    /// Asks for some of the items. `right` has their ids, in any order.
    pub fn set(items: Vec<Item>, right: impl IntoIterator<Item = impl ToString>) -> Self {
        let mut right: Vec<String> = right.into_iter().map(|id| id.to_string()).collect();
        right.sort_by_key(|id| items.iter().position(|item| item.id == *id));
        right.dedup();
        Self::new(Shape::Set(items), right)
    }

    /// Asks for items in order. `right` has their ids.
    pub fn order(items: Vec<Item>, right: impl IntoIterator<Item = impl ToString>) -> Self {
        Self::new(Shape::Order(items), right)
    }

    /// Asks for one of the items. `right` is its id.
    pub fn choice(items: Vec<Item>, right: impl ToString) -> Self {
        Self::new(Shape::Choice(items), [right])
    }

    /// Asks for `yes` or `no`.
    #[must_use]
    pub fn yes_or_no(is_yes: bool) -> Self {
        let yes = Item::new("yes", text!("problem-yes"));
        let no = Item::new("no", text!("problem-no"));
        Self::choice(vec![yes, no], if is_yes { "yes" } else { "no" })
    }

    /// The same part with a label.
    #[must_use]
    pub fn labelled(self, label: impl Into<String>) -> Self {
        Self { label: label.into(), ..self }
    }

    /// A canonical answer to this part as people write it, after the label if there is one.
    #[must_use]
    pub fn show(&self, canonical: &str) -> String {
        let (label, answer) = (self.label.as_str(), self.shape.show(canonical));
        match label.chars().last() {
            None => answer,
            Some('?') => text!("problem-answer-to-question", label = label, answer = answer),
            Some(_) => text!("problem-labelled-answer", label = label, answer = answer),
        }
    }
}

impl Shape {
    /// Its name in JSON.
    #[must_use]
    pub fn id(&self) -> &'static str {
        match self {
            Self::Number => "number",
            Self::Vector(_) => "vector",
            Self::Numbers => "numbers",
            Self::Set(_) => "set",
            Self::Order(_) => "order",
            Self::Choice(_) => "choice",
        }
    }

    /// The items to choose from. There are none if the answer consists of numbers.
    #[must_use]
    pub fn items(&self) -> &[Item] {
        match self {
            Self::Number | Self::Vector(_) | Self::Numbers => &[],
            Self::Set(items) | Self::Order(items) | Self::Choice(items) => items,
        }
    }

    /// A sentence that says what sort of answer is wanted.
    #[must_use]
    pub fn hint(&self) -> String {
        let count = if let Self::Vector(count) = self { *count } else { 0 };
        text!("problem-hint", shape = self.id(), count = count)
    }

    /// A canonical answer as people write it. [`Self::read`] turns it back.
    #[must_use]
    pub fn show(&self, canonical: &str) -> String {
        if canonical.is_empty() {
            return text!("problem-none");
        }
        let label = |id| self.items().iter().find(|it| it.id == id).map_or(id, |it| &*it.label);
        let labels: Vec<&str> = canonical.split(',').map(label).collect();
        match self {
            Self::Vector(_) => format!("({})", labels.join(", ")),
            Self::Order(_) => labels.join(" → "),
            _ => labels.join(", "),
        }
    }

    /// What is in a field after a click on an item: the item is added, or removed if it was there.
    #[must_use]
    pub fn toggled(&self, typed: &str, id: &str) -> String {
        let before = self.read(typed).unwrap_or_default();
        let mut ids: Vec<&str> = before.split_terminator(',').collect();
        match self {
            Self::Choice(_) => ids = vec![id],
            _ if ids.contains(&id) => ids.retain(|other| *other != id),
            _ => ids.push(id),
        }
        if ids.is_empty() { String::new() } else { self.show(&ids.join(",")) }
    }
}

/// The canonical form of a part with these numbers or ids.
pub(super) fn canonical(values: impl IntoIterator<Item = impl ToString>) -> String {
    values.into_iter().map(|value| value.to_string()).collect::<Vec<_>>().join(",")
}
