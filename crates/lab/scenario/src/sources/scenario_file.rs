//! Scenario files as users bring them: TOML, JSON, a script, a diagram, or a text with a link in
//! it. The content decides which of them a file is, not its name.
//!
//! [`Scenario::from_json`] reads what programs write. This reader also takes what people write,
//! where it has only one meaning; the page loads it with the first file.

pub(crate) mod diagrams;
mod error_position;
mod punctuation;
mod spelling;
mod syntax_words;
pub(crate) mod values;

pub use spelling::key as plain_key;

use crate::base::error::quoted;
use crate::base::read_json;
use crate::catalogue::protocol_names::{self, ProtocolName};
use crate::scenario::JSON_BYTES_MAX;
use crate::sources::script::{self, stored};
use crate::sources::{library, link};
use crate::{Error, Scenario, decode_text};
use serde_json::Value;
use toml::de::DeTable;

/// A file that was parsed. In the page its protocol has to be loaded before it can be read.
#[derive(Clone, PartialEq, Debug)]
pub struct ScenarioFile {
    text: String,
    /// `None` if the text has a link.
    parsed: Option<(Syntax, Value)>,
    /// Whether it counts as a diagram only if no other reader knows it.
    may_be_log: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Syntax {
    Toml,
    Json,
}

impl ScenarioFile {
    /// How many bytes a file may have: the longest scenario in UTF-16, with its byte order mark.
    pub const BYTES_MAX: usize = 2 * JSON_BYTES_MAX + 2;

    /// Parses a file in one of the encodings of [`decode_text`].
    ///
    /// # Errors
    /// What is wrong with its encoding or its syntax, and in which line.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Error> {
        let text = (bytes.len() <= Self::BYTES_MAX).then(|| decode_text(bytes)).transpose()?;
        let text = text.filter(|text| text.len() <= JSON_BYTES_MAX);
        let text =
            text.ok_or_else(|| Error::new(format!("it has more than {JSON_BYTES_MAX} bytes")))?;
        let start = punctuation::start(&text);
        let is_list = start.strip_prefix('[').is_some_and(|it| it.trim_start().starts_with('{'));
        // A diagram may have `title = …` or `p = …` by mistake, but no protocol and no lists.
        let is_slip = |text: &str| {
            !(has_key_of_protocol(text) || text.contains('[') || diagrams::may_be_log(text))
                && diagrams::resembles_diagram(text)
        };
        if start.is_empty() {
            Err(Error::new("it is empty"))
        } else if script::is_script(&text) {
            Ok(Self::of_value(stored::value_of(&text)))
        } else if diagrams::is_diagram(&text) {
            Ok(Self::of_diagram(&text))
        } else if is_list {
            Err(Error::new("this is a list; a scenario file has one scenario"))
        } else if start.starts_with('{') {
            Self::parse(text, Syntax::Json)
        } else if has_keys_of_toml(&text) {
            match Self::from_toml(&text) {
                Err(_) if is_slip(&text) => Ok(Self::of_diagram(&text)),
                parsed => parsed,
            }
        } else if script::is_in_mail(&text) {
            Ok(Self::of_value(stored::value_of(&text)))
        } else if link::is_in(&text) && !(start.starts_with("p ") && is_slip(&text)) {
            Ok(Self { text, parsed: None, may_be_log: false })
        } else if diagrams::resembles_diagram(&text) {
            Ok(Self { may_be_log: diagrams::may_be_log(&text), ..Self::of_diagram(&text) })
        } else {
            Self::parse(text, Syntax::Toml)
        }
    }

    fn of_diagram(text: &str) -> Self {
        Self::of_value(diagrams::value_of(text))
    }

    /// Parses a text as TOML, whatever it looks like.
    ///
    /// # Errors
    /// What is wrong with its syntax, and in which line.
    pub fn from_toml(text: &str) -> Result<Self, Error> {
        Self::parse(text.to_owned(), Syntax::Toml)
    }

    fn parse(mut text: String, syntax: Syntax) -> Result<Self, Error> {
        let parse = |text: &str| match syntax {
            Syntax::Toml => toml::from_str(text).map_err(|error| toml_error(text, &error)),
            Syntax::Json => read_json::parse(text).map_err(|error| json_error(text, error)),
        };
        let mut value: Value = parse(&text).or_else(|_| {
            text = punctuation::mend(&text, syntax);
            parse(&text)
        })?;
        // Neither its place in the library nor its schema for editors is a part of a scenario.
        if let Some(keys) = value.as_object_mut() {
            if keys.get("order").is_some_and(Value::is_i64) {
                keys.remove("order");
            }
            if keys.get("$schema").is_some_and(Value::is_string) {
                keys.remove("$schema");
            }
        }
        Ok(Self { text, parsed: Some((syntax, value)), may_be_log: false })
    }

    /// The text, if it has a link instead of a scenario.
    #[must_use]
    pub fn link(&self) -> Option<&str> {
        self.parsed.is_none().then_some(&self.text)
    }

    /// The protocol that has to be loaded before [`Self::scenario`] is called, if there is one.
    #[must_use]
    pub fn missing_protocol(&self) -> Option<&'static str> {
        let Some((_, value)) = &self.parsed else { return library::missing_protocol(&self.text) };
        match self.script() {
            Some(text) => script::missing_protocol(text),
            None => library::if_missing(
                protocol_of(value)?.id,
                value["script"].as_str().and_then(library::start_in),
            ),
        }
    }

    /// The text, if it is a script.
    #[must_use]
    pub fn script(&self) -> Option<&str> {
        stored::text_in(self.value()?)
    }

    /// Reads the scenario and checks it.
    ///
    /// # Errors
    /// What is wrong or has more than one meaning, with its line and its key.
    pub fn scenario(&self) -> Result<Scenario, Error> {
        let Some((_, value)) = &self.parsed else { return link::decode(&self.text) };
        if self.is_course() {
            return Err(Error::new("this is a course, not a scenario"));
        }
        if let Some(text) = self.script() {
            return stored::read(text, value);
        }
        // What is right as it stands is never respelled.
        let read = Scenario::from_value(value)
            .or_else(|_| Scenario::from_value(&spelling::respell(value, protocol_of(value))?));
        read.map_err(|error| self.with_position(error))
    }

    /// Whether a file is a scenario or has a link to one, or was meant as one and is damaged.
    pub fn is_meant(bytes: &[u8]) -> bool {
        let Ok(file) = Self::from_bytes(bytes) else {
            return decode_text(bytes).is_ok_and(|text| has_key_of_protocol(&text));
        };
        let keys = file.value().and_then(Value::as_object).into_iter().flatten();
        let mut keys = keys.map(|(key, _)| plain_key(key));
        match file.parsed {
            _ if file.may_be_log => false,
            _ if file.script().is_some() => true,
            Some((Syntax::Toml, _)) => keys.next().is_some(),
            Some((Syntax::Json, _)) => keys.any(|key| key == "protocol"),
            None => file.missing_protocol().is_some() || file.scenario().is_ok(),
        }
    }

    /// A scenario that is a part of another file, which knows its position.
    pub fn of_value(value: Value) -> Self {
        Self { text: String::new(), parsed: Some((Syntax::Json, value)), may_be_log: false }
    }

    /// The keys and values, unless the file has a link.
    pub fn value(&self) -> Option<&Value> {
        self.parsed.as_ref().map(|(_, value)| value)
    }

    /// Whether it has the items of a course, and no protocol; or a link to a course.
    pub fn is_course(&self) -> bool {
        let Some(value) = self.value() else { return link::is_course(&self.text) };
        let keys = || value.as_object().into_iter().flatten().map(|(key, _)| plain_key(key));
        keys().any(|key| key == "items") && !keys().any(|key| key == "protocol")
    }

    /// An error with the line and column of the part that it is about.
    pub fn with_position(&self, error: Error) -> Error {
        let position = match self.parsed {
            Some((Syntax::Toml, _)) => error_position::in_toml(&self.text, error.path()),
            _ => error_position::in_json(&self.text, error.path()),
        };
        match position {
            Some((line, column)) => Error::new(format!("line {line}, column {column}: {error}")),
            None => error,
        }
    }
}

/// The protocol that a scenario names, if it exists.
fn protocol_of(scenario: &Value) -> Option<ProtocolName> {
    let mut entries = scenario.as_object()?.iter();
    let (_, written) = entries.find(|(key, _)| spelling::key(key) == "protocol")?;
    protocol_names::find(written.as_str()?)
}

/// A scenario that has a mistake, and a link in a comment, must not be taken for that link.
fn has_keys_of_toml(text: &str) -> bool {
    text.split(['\n', '\r']).any(|line| {
        let key = line.split_once('=').map(|(key, _)| spelling::key(&key.replace(['"', '\''], "")));
        let value = line.strip_prefix(link::SCRIPT_PREFIX);
        let is_link = value.is_some_and(|it| it.starts_with(char::is_alphanumeric));
        let is_known = |key: String| ["protocol", "version", "title", "script"].contains(&&*key);
        line.trim_start().starts_with("[[") || !is_link && key.is_some_and(is_known)
    })
}

/// Whether a text that cannot be parsed has the key `protocol`. One that begins as strict JSON does
/// not count: it may be lines of JSON, which can have any key.
fn has_key_of_protocol(text: &str) -> bool {
    let has_it = |ends: &[char], sign: char| {
        let mut keys = text.split(ends).filter_map(|part| part.split_once(sign));
        keys.any(|(key, _)| plain_key(&key.replace(['"', '\''], "")) == "protocol")
    };
    let rest = text.trim_start().strip_prefix('{');
    match punctuation::start(text).starts_with('{') {
        true if rest.is_some_and(|rest| rest.trim_start().starts_with('"')) => false,
        true => has_it(&['\n', '\r', '{', ','], ':'),
        false => has_it(&['\n', '\r'], '='),
    }
}

/// Rewords an error that ends as in `at line 3 column 11`, and adds the line.
fn json_error(text: &str, error: Error) -> Error {
    let Some((what, place)) = error.message().rsplit_once(" at line ") else { return error };
    let what = syntax_words::plain(syntax_words::JSON, what);
    let line = place.split(' ').next().and_then(|line| line.parse::<usize>().ok());
    let written = line.and_then(|line| text.lines().nth(line.checked_sub(1)?));
    let written = written.map_or(String::new(), |it| format!(": {}", quoted(it.trim())));
    Error::new(format!("{what}, at line {place}{written}"))
}

fn toml_error(text: &str, error: &toml::de::Error) -> Error {
    let message = syntax_words::plain(syntax_words::TOML, error.message());
    if let Some(span) = error.span() {
        let (line, column) = error_position::line_and_column(text, span.start);
        let written = text.lines().nth(line - 1).unwrap_or_default().trim();
        let written = quoted(written);
        return Error::new(format!("line {line}, column {column}: {message}: {written}"));
    }
    Error::new(format!("line {}: {message}", line_of(text, error)))
}

/// The line of an error that has no position, as for a key with too many parts: the first line with
/// which the text up to there has the same error.
fn line_of(text: &str, error: &toml::de::Error) -> usize {
    let ends: Vec<usize> = text.match_indices('\n').map(|(end, _)| end + 1).collect();
    let is_good = |end: &usize| {
        let (_, errors) = DeTable::parse_recoverable(&text[..*end]);
        errors.iter().all(|other| other.message() != error.message())
    };
    ends.partition_point(is_good) + 1
}

#[cfg(test)]
mod tests;
