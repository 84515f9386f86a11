//! Reads the starting state of a clock, which every protocol has: `C: clock 100ms behind`.

use super::amounts;
use super::cast::{Cast, Who};
use super::statement::Statement;
use super::words::{Word, Words};
use crate::base::limits::CLOCK_OFFSET_MAX;

const CLOCK: &str = "clock is|clocks are|clock|clocks";
const BEHIND: &str = "behind|slow";
const AHEAD: &str = "ahead|fast";

/// The nodes, the duration and its sign, if a line has this form.
fn split(words: Words<'_>) -> Option<(Words<'_>, Words<'_>, i64)> {
    let (nodes, mut rest) = words.split_at(":")?;
    rest.take(CLOCK).then_some(())?;
    let sign = if rest.take_end(BEHIND) { -1 } else { rest.take_end(AHEAD).then_some(1)? };
    Some((nodes, rest, sign))
}

/// Whether a line is about a clock, in whichever protocol.
pub(super) fn has_offset(words: Words<'_>) -> bool {
    split(words).is_some()
}

/// `None` if the line is about something else.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Statement, String>> {
    let Some((nodes, duration, sign)) = split(words) else {
        let (_, mut rest) = words.split_at(":")?;
        let is_offset = rest.take(CLOCK) && rest.0.iter().any(is_duration);
        return is_offset.then(|| Err("say whether the clock is “behind” or “ahead”".to_owned()));
    };
    Some(read_parts(cast, nodes, duration, sign))
}

fn is_duration(word: &Word) -> bool {
    word.is("ms") || word.is("s") || amounts::is_time(word.text.trim_matches(['+', '-']))
}

fn read_parts(
    cast: &Cast<'_>,
    named: Words<'_>,
    duration: Words<'_>,
    sign: i64,
) -> Result<Statement, String> {
    let mut nodes = Vec::new();
    for who in cast.only_nodes(named)? {
        match who {
            Who::Node(node) => nodes.push(node),
            Who::All => nodes.extend(cast.nodes()),
            Who::Leader => return Err("there is no leader at the start".to_owned()),
        }
    }
    let offset = cast.span(duration)?;
    if !(1..=CLOCK_OFFSET_MAX.0).contains(&offset.0) {
        let seconds = CLOCK_OFFSET_MAX.0 / 1_000_000;
        return Err(format!("a clock is off by more than 0 and at most {seconds} s"));
    }
    Ok(Statement::Clock(nodes, sign * offset.0.cast_signed()))
}
