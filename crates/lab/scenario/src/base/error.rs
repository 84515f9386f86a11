//! Errors of input from outside: what is wrong, and at which key.

use crate::base::truncate::truncate_middle;
use crate::base::unknown_names::nearest_first;
use serde::de::{Expected, Unexpected};
use serde_json::Number;
use std::fmt;

/// How many characters an error has at most: it may quote the input.
const MESSAGE_CHARS_MAX: usize = 500;
/// How many characters of a key or a text from outside are quoted.
const QUOTED_CHARS_MAX: usize = 80;

/// The error for a value that may have one of several forms, and has none.
pub(crate) const NO_FORM_FITS: &str = "its keys and values do not match any of the allowed forms";

/// What is wrong, and where. The function that returned it has changed nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error(Box<PathAndMessage>);

/// It is boxed, because every `?` in the code that serde derives has code that moves an error.
#[derive(Clone, PartialEq, Eq, Debug)]
struct PathAndMessage {
    path: Vec<PathStep>,
    message: String,
}

/// One step on the way from a scenario to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PathStep {
    /// To the value of a key.
    Key(String),
    /// To an item of a list, counted from 0.
    Item(usize),
}

impl Error {
    /// What is wrong, without the place.
    pub fn message(&self) -> &str {
        &self.0.message
    }

    /// An error about a text or a value as a whole.
    pub fn new(message: impl Into<String>) -> Self {
        Self(Box::new(PathAndMessage { path: Vec::new(), message: message.into() }))
    }

    /// The same error, in a part of a larger whole.
    pub fn within(mut self, step: impl Into<PathStep>) -> Self {
        self.0.path.insert(0, step.into());
        self
    }

    /// The way to the part that is wrong; empty if it is the whole.
    #[must_use]
    pub fn path(&self) -> &[PathStep] {
        &self.0.path
    }
}

impl From<&str> for PathStep {
    fn from(key: &str) -> Self {
        Self::Key(key.to_owned())
    }
}

impl From<usize> for PathStep {
    fn from(item: usize) -> Self {
        Self::Item(item)
    }
}

impl fmt::Display for PathStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Key(key) => f.write_str(&quoted(key)),
            Self::Item(item) => write!(f, "number {}", item + 1),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path: String = self.0.path.iter().map(|step| format!("{step}: ")).collect();
        f.write_str(&truncate_middle(path + &self.0.message, MESSAGE_CHARS_MAX))
    }
}

impl std::error::Error for Error {}

impl serde::de::Error for Error {
    fn custom<T: fmt::Display>(message: T) -> Self {
        let message = message.to_string();
        // All that serde says if no variant of such an enum fits.
        let is_untagged = message.starts_with("data did not match any variant of untagged enum");
        Self::new(if is_untagged { NO_FORM_FITS.to_owned() } else { message })
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::new(format!("{} is not {}", describe(found), describe_expected(expected)))
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::invalid_type(found, expected)
    }

    fn invalid_length(length: usize, expected: &dyn Expected) -> Self {
        Self::new(format!("a list of {length} is not {}", describe_expected(expected)))
    }

    fn unknown_variant(found: &str, known: &'static [&'static str]) -> Self {
        let names = nearest_first(found, known);
        Self::new(format!("there is no “{}”; there are {names}", quoted(found)))
    }

    fn unknown_field(found: &str, known: &'static [&'static str]) -> Self {
        Self::new(match known {
            [] => "no keys are allowed here".to_owned(),
            _ => format!("there is no such key; there are {}", nearest_first(found, known)),
        })
    }

    fn missing_field(key: &'static str) -> Self {
        Self::new(format!("the key {key} is missing"))
    }
}

/// As much of a text from outside as an error repeats.
pub fn quoted(text: &str) -> String {
    truncate_middle(text.to_owned(), QUOTED_CHARS_MAX)
}

/// What was found, in the words of people who write scenarios.
pub(crate) fn describe(found: Unexpected<'_>) -> String {
    match found {
        Unexpected::Str(text) => format!("the text “{}”", quoted(text)),
        Unexpected::Unsigned(number) => number.to_string(),
        Unexpected::Signed(number) => number.to_string(),
        // As JSON writes it: `2.0` is not `2`, and `1e300` is short.
        Unexpected::Float(number) => {
            Number::from_f64(number).map_or_else(|| "no number".to_owned(), |it| it.to_string())
        }
        Unexpected::Bool(value) => value.to_string(),
        Unexpected::Unit | Unexpected::Option => "null".to_owned(),
        Unexpected::Seq => "a list".to_owned(),
        Unexpected::Map => "a table of keys and values".to_owned(),
        Unexpected::Char(letter) => describe(Unexpected::Str(letter.encode_utf8(&mut [0; 4]))),
        Unexpected::Other(text) => text.to_owned(),
        Unexpected::UnitVariant => "a name alone".to_owned(),
        _ => "this value".to_owned(),
    }
}

/// What `serde` calls by Rust's types, in the words of people who write scenarios.
fn describe_expected(expected: &dyn Expected) -> String {
    match expected.to_string().as_str() {
        "u8" => format!("a whole number from 0 to {}", u8::MAX),
        "u16" => format!("a whole number from 0 to {}", u16::MAX),
        "u32" => format!("a whole number from 0 to {}", u32::MAX),
        "u64" => "a whole number from 0 up".to_owned(),
        "a nonzero u32" => "a whole number from 1 up".to_owned(),
        "a string" => "a text".to_owned(),
        "a boolean" => "true or false".to_owned(),
        "a sequence" => "a list".to_owned(),
        "a character" => "a single letter".to_owned(),
        "an array of length 2" => "a list of 2".to_owned(),
        "a map" => "a table of keys and values".to_owned(),
        // `struct Network` and the like.
        other if other.starts_with("struct ") => "a table of keys and values".to_owned(),
        other => other.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_long_key_is_quoted_in_part() {
        let json = ["{\"", &"x".repeat(100_000), "\": 1}"].concat();
        let told = crate::Scenario::from_json(&json).expect_err("no such key").to_string();
        assert!(told.chars().count() <= super::MESSAGE_CHARS_MAX, "{told}");
        assert!(told.starts_with("xxx") && told.contains("there is no such key"), "{told}");
    }
}
