//! Reads `at 250ms`, with its step and its action.

use super::amounts;
use super::cast::Cast;
use super::lines::{self, SourceLine};
use super::prose::{self, plain_letter};
use super::statement::{Action, Statement};
use crate::base::limits::AT_MAX;
use crate::base::wording::quoted;
use faultline_kernel::Time;

const KEYWORD: &str = "at";
/// As in `1 500 000 us`.
const TIME_WORDS_MAX: usize = 4;

/// When an `at` line happens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Instant {
    pub(crate) time: Time,
    /// How many steps of that time come before its action, if the line says so.
    pub(crate) step: Option<u32>,
}

/// Whether a line begins with `at` and a time that has a unit, unlike "at 10:30" or "at 3 pm".
pub(crate) fn has_time(line: &str) -> bool {
    after_time(line).is_some()
}

/// The rest of such a line.
pub(super) fn after_time(line: &str) -> Option<&str> {
    split_time(prose::text_after(line, KEYWORD)?).map(|(_, rest)| rest)
}

/// The instant of a line that begins with `at`, and the text of its action, which may be empty.
pub(crate) fn split(line: &str) -> Option<Result<(Instant, &str), String>> {
    prose::text_after(line, KEYWORD).map(|text| {
        let (time, rest) = take_time(text)?;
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

/// The first words, if they have the form of a time, and the rest.
fn split_time(text: &str) -> Option<(&str, &str)> {
    let ends = text.match_indices(' ').map(|(end, _)| end).chain([text.len()]);
    ends.take(TIME_WORDS_MAX).find_map(|end| {
        let time = text[..end].trim_end_matches(|it| ":,.".contains(plain_letter(it)));
        amounts::is_time(time).then(|| (time, text[end..].trim_start()))
    })
}

fn take_time(text: &str) -> Result<(Time, &str), String> {
    let (first, _) = take_word(text);
    let (time, rest) = split_time(text).unwrap_or((&first, ""));
    match amounts::span(time) {
        Some(span) if span <= AT_MAX => Ok((Time(span.0), &text[text.len() - rest.len()..])),
        Some(_) => Err(format!("a script can go to {} s at most", AT_MAX.0 / 1_000_000)),
        None if time.is_empty() => Err("a time is missing, as in “at 250ms”".to_owned()),
        None => Err(format!("{} is no time such as 250ms or 1.5s", quoted(time))),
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
    Some(split(&line.text)?.and_then(|(instant, rest)| {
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
