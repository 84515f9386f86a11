//! Values as people write them: times with a unit, switches, and choices by their names.

use crate::Error;
use crate::base::error::quoted;
use crate::base::typography::{find_name, is_same_name};
use crate::catalogue::protocol_catalogue;
use crate::scenario::choices::unknown_choice;
use crate::scenario::protocol_entry::ProtocolEntry;
use faultline_kernel::{Knob, Span, Unit};
use faultline_script::amounts;

/// Reads a length of time such as `10s`, `1.5 s`, `1,5s`, `250ms`, `300us` or `2min`. `None` if it
/// has no unit, is no whole number of microseconds, or has two meanings, as `1,500ms` has.
#[must_use]
pub fn read_span(text: &str) -> Option<Span> {
    amounts::span(text)
}

/// Reads the name and the value of a protocol's knob. The value is a number, a time such as `350ms`
/// for a knob in milliseconds, `on` or `off` for a switch, or the name of a choice.
///
/// A name that the protocol does not have is returned as it is, for [`crate::Scenario::check`].
///
/// # Errors
/// If the value is nothing that the knob takes; the error says what it takes.
pub fn read_knob(protocol: &str, name: &str, value: &str) -> Result<(String, u64), Error> {
    let protocol = protocol_catalogue::protocol(protocol)?;
    let Some(knob) = find_knob(protocol, name) else {
        return Ok((name.to_owned(), whole_number(value).unwrap_or_default()));
    };
    let (text, choices) = (value.trim(), choices(protocol, knob));
    let read = match knob.unit {
        Unit::Millis if let Some(error) = ambiguous_time(text, "ms") => return Err(error),
        Unit::Millis if !is_same_name(name, knob.id) && whole_number(text).is_some() => {
            return Err(without_unit(text, name, knob.id));
        }
        Unit::Millis => {
            read_span(text).filter(|span| span.0.is_multiple_of(1_000)).map(|span| span.0 / 1_000)
        }
        Unit::Switch => switch(text).map(u64::from),
        Unit::Count if knob.id.ends_with("percent") => {
            text.strip_suffix('%').and_then(whole_number)
        }
        Unit::Count => None,
    };
    let chosen = || choices.iter().find(|(name, _)| is_same_name(name, text)).map(|it| it.1);
    let read = whole_number(text).or(read).or_else(chosen).ok_or_else(|| {
        let expected = match (knob.unit, protocol.choice_names(knob.id)) {
            (_, Some(names)) => return unknown_choice(names, text),
            (Unit::Millis, _) => "a whole number of milliseconds, such as 350 or 350ms",
            (Unit::Switch, _) => "on or off, true or false, 1 or 0",
            (Unit::Count, _) => "a whole number from 0 up",
        };
        Error::new(format!("the text “{}” is not {expected}", quoted(text)))
    })?;
    Ok((knob.id.to_owned(), read))
}

/// The knob with this name. That of a time may lack its unit.
fn find_knob(protocol: &ProtocolEntry, name: &str) -> Option<&'static Knob> {
    let ids: Vec<&str> = protocol.knobs.iter().map(|knob| knob.id).collect();
    let id = find_name(name, &ids).or_else(|| find_name(&[name, "_ms"].concat(), &ids))?;
    protocol.knobs.iter().find(|knob| knob.id == id)
}

/// The names of a knob's values: its own, and those in its label on the page, which ends as in
/// `(0: ring, 1: bully)`.
pub(crate) fn choices(protocol: &ProtocolEntry, knob: &Knob) -> Vec<(String, u64)> {
    let own = protocol.choice_names(knob.id).unwrap_or_default();
    let own = own.iter().map(|name| (*name).to_owned()).zip(0..);
    own.chain(protocol.label_and_values(knob.id).1).collect()
}

/// The error for a time such as `1,500ms`. If it has no unit, it has that of its key.
pub(super) fn ambiguous_time(text: &str, unit: &str) -> Option<Error> {
    amounts::ambiguity(&[text, " ", unit].concat()).map(Error::new)
}

/// The error for a number under a key that names no unit.
pub(super) fn without_unit(number: &str, key: &str, key_with_unit: &str) -> Error {
    let (number, key) = (quoted(number), quoted(key));
    let unit = if key_with_unit.ends_with("_ms") { "milliseconds" } else { "microseconds" };
    Error::new(format!(
        "{number} has no unit and is ambiguous; write {key} = \"{number}ms\" (or s, us), or use \
         the key {key_with_unit} for {unit}"
    ))
}

/// Whether a word says on or off.
pub fn switch(text: &str) -> Option<bool> {
    match &*text.trim().to_ascii_lowercase() {
        "on" | "true" | "yes" | "1" => Some(true),
        "off" | "false" | "no" | "0" => Some(false),
        _ => None,
    }
}

/// Digits, which may be grouped: `1_500`, `1 500` or `1,500`.
pub fn whole_number(text: &str) -> Option<u64> {
    amounts::whole(text)
}
