//! Reads `at 250ms`, with its step and its action.

use super::cast::Cast;
use super::lines::{self, SourceLine};
use super::prose::{self, plain_letter};
use super::statement::{Action, Statement};
use crate::base::lab::Lab;
use crate::base::limits::AT_MAX;
use crate::base::wording::quoted;
use faultline_kernel::Time;

const KEYWORD: &str = "at";
const UNITS: &str = "us µs μs ms s sec min second seconds milliseconds";

/// When an `at` line happens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Instant {
    pub(crate) time: Time,
    /// How many steps of that time come before its action, if the line says so.
    pub(crate) step: Option<u32>,
}

/// Whether a line begins with `at` and a time that has a unit, unlike "at 10:30" or "at 3 pm".
pub(crate) fn has_time(line: &str) -> bool {
    prose::text_after(line, KEYWORD).is_some_and(|text| {
        let is_number = |letter| matches!(plain_letter(letter), '0'..='9' | '.' | '_');
        let (unit, _) = take_word(text.trim_start_matches(is_number).trim_start());
        text.starts_with(is_number) && UNITS.split(' ').any(|known| known == unit)
    })
}

/// The instant of a line that begins with `at`, and the text of its action, which may be empty.
pub(crate) fn split<'t>(
    lab: &dyn Lab,
    line: &'t str,
) -> Option<Result<(Instant, &'t str), String>> {
    prose::text_after(line, KEYWORD).map(|text| {
        let (time, rest) = take_time(lab, text)?;
        let (step, rest) = take_step(rest)?;
        let is_comment = lines::all(rest).next().is_none();
        Ok((Instant { time, step }, if is_comment { "" } else { rest }))
    })
}

/// The first word in small letters and without the punctuation after it, and the rest.
fn take_word(text: &str) -> (String, &str) {
    let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
    let word = String::from_iter(word.chars().map(plain_letter));
    (word.trim_end_matches([':', ',', '.']).to_ascii_lowercase(), rest.trim_start())
}

fn take_time<'t>(lab: &dyn Lab, text: &'t str) -> Result<(Time, &'t str), String> {
    let (first, after_first) = take_word(text);
    let (second, after_second) = take_word(after_first);
    let unit = match &*second {
        "milliseconds" => "ms",
        "second" | "seconds" => "s",
        other => other,
    };
    let with_unit = || Some((lab.span(&[&first, " ", unit].concat())?, after_second));
    match lab.span(&first).map(|span| (span, after_first)).or_else(with_unit) {
        Some((span, rest)) if span <= AT_MAX => Ok((Time(span.0), rest)),
        Some(_) => Err(format!("a script can go to {} s at most", AT_MAX.0 / 1_000_000)),
        None if first.is_empty() => Err("a time is missing, as in “at 250ms”".to_owned()),
        None => Err(format!("{} is no time such as 250ms or 1.5s", quoted(&first))),
    }
}

/// A node may be called `step`, so only a number makes that a keyword.
fn take_step(text: &str) -> Result<(Option<u32>, &str), String> {
    match prose::text_after(text, "step").map(take_word) {
        Some((number, rest)) if number.starts_with(|it: char| it.is_ascii_digit()) => {
            let step = number.parse().map_err(|_| quoted(&number) + " is no number of steps")?;
            Ok((Some(step), rest))
        }
        _ => Ok((None, text)),
    }
}

/// Reads a line that begins with `at`.
pub(super) fn read(cast: &Cast<'_>, line: &SourceLine) -> Option<Result<Statement, String>> {
    Some(split(cast.lab, &line.text)?.and_then(|(instant, rest)| {
        let action = match rest {
            "" if instant.step.is_some() => {
                return Err("“step” says when an action happens, so one has to follow".to_owned());
            }
            "" => None,
            _ => Some(read_action(cast, &SourceLine { text: rest.to_owned(), ..*line })?),
        };
        Ok(Statement::Action(Action::At(instant, action.map(Box::new))))
    }))
}

fn read_action(cast: &Cast<'_>, line: &SourceLine) -> Result<Action, String> {
    if has_time(&line.text) {
        return Err("a line has only one time".to_owned());
    }
    let direct = |error| super::direct::read(cast, line).unwrap_or(Err(error));
    match super::read_untimed(cast, line).or_else(direct)? {
        Statement::Action(action) if !action.is_wait() => Ok(action),
        _ => Err("only an action can follow the time; put this on a line of its own".to_owned()),
    }
}
