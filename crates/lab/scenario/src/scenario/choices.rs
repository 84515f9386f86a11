//! The knobs that choose one of several variants, and the names of their values. Scenarios, links
//! and JSON keep the numbers.

use super::protocol_entry::ProtocolEntry;
use crate::Error;
use crate::base::error::quoted;
use crate::catalogue::words::word;
use serde_json::Value;

impl ProtocolEntry {
    /// The names of a knob's values from 0 up, if it is a choice.
    pub fn choice_names(&self, knob: &str) -> Option<&'static [&'static str]> {
        self.choices.iter().find(|(id, _)| *id == knob).map(|(_, names)| *names)
    }

    /// Puts numbers in place of the names of choices in a scenario's `config`.
    pub(crate) fn number_choices(&self, scenario: &mut Value) -> Result<(), Error> {
        let Some(config) = scenario.get_mut("config") else { return Ok(()) };
        for (id, names) in self.choices {
            let Some(value) = config.get_mut(id) else { continue };
            if let Some(name) = value.as_str() {
                *value =
                    read_choice(names, name).map_err(|it| it.within(*id).within("config"))?.into();
            }
        }
        Ok(())
    }

    /// A knob's label on the page without the list at its end, and what that list calls the values:
    /// `algorithm (0: ring, 1: bully)`.
    pub fn label_and_values(&self, knob: &str) -> (String, Vec<(String, u64)>) {
        let label = word(&[self.about.id, "knob", knob]);
        let (start, list) = label.rsplit_once('(').unwrap_or((&label, ""));
        let pieces: Vec<&str> = list.trim_end_matches(')').split(": ").collect();
        // Each piece but the last ends with the number of the next.
        let values = pieces.windows(2).enumerate().filter_map(|(place, pair)| {
            let number = pair[0].rsplit(' ').next()?.parse().ok()?;
            let is_last = place + 2 == pieces.len();
            let name = if is_last { pair[1] } else { pair[1].rsplit_once([',', ';'])?.0 };
            Some((name.to_owned(), number))
        });
        (start.trim_end().to_owned(), values.collect())
    }
}

/// The number of a choice, from its exact name or from that number.
pub(crate) fn read_choice(names: &[&str], text: &str) -> Result<u64, Error> {
    let named = names.iter().zip(0..).find(|(name, _)| **name == text).map(|(_, number)| number);
    named.or_else(|| text.parse().ok()).ok_or_else(|| unknown_choice(names, text))
}

/// The error for a text that names no value of a choice.
pub(crate) fn unknown_choice(names: &[&str], text: &str) -> Error {
    let (text, names) = (quoted(text), names.join(", "));
    Error::new(format!("the text “{text}” is not one of {names}, or its number from 0"))
}
