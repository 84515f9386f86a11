//! Reads how long writes to disk take: `disks take 50ms`, `the disk of B takes 10ms to 20ms`.
//!
//! A line is read like this only if it has no other reading, so these words reserve no name.

use super::cast::Cast;
use super::direct::{AS_USUAL, Direct};
use super::statement::{Action, Statement};
use super::words::Words;
use crate::base::limits::DISK_MAX;
use faultline_kernel::SpanRange;

const DISK: &str = "the disks|the disk|disks|disk";
const VERBS: &str = "takes|take|is|are";
const SLOW: &str = "slow|slower";
const ADVICE: &str =
    "say how long a write takes, as in “disks take 50ms” or “the disk of A takes 50ms”";

/// The nodes, which may be none, and the words for the time, if a line has this form.
fn split(words: Words<'_>) -> Option<(Words<'_>, Words<'_>)> {
    let (mut nodes, mut time) = words.split_at(DISK)?;
    nodes.take_end(":");
    if nodes.is_empty() && time.take("of") {
        (nodes, time) = time.split_at(VERBS)?;
    } else if nodes.is_empty()
        && let Some(parts) = time.split_at("at")
    {
        (time, nodes) = parts;
    }
    time.take(VERBS);
    let has_number = time.first_text().starts_with(|first: char| first.is_ascii_digit());
    (has_number || time.are(AS_USUAL) || time.are(SLOW)).then_some((nodes, time))
}

/// Whether a line is about the speed of disks, in whichever protocol.
pub(super) fn has_speed(words: Words<'_>) -> bool {
    words.split_at("takes|take").is_some() && split(words).is_some()
}

/// `None` if the line is about something else.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Statement, String>> {
    let Some((nodes, time)) = split(words) else {
        return words.split_at("slow disk|slow disks").map(|_| Err(ADVICE.to_owned()));
    };
    Some(read_parts(cast, nodes, time).map(|direct| Statement::Action(Action::Direct(direct))))
}

fn read_parts(cast: &Cast<'_>, nodes: Words<'_>, time: Words<'_>) -> Result<Direct, String> {
    if nodes.is_empty() {
        return Ok(Direct::Disks(read_time(cast, time)?));
    }
    let own = (!time.are(AS_USUAL)).then(|| read_time(cast, time)).transpose()?;
    Ok(Direct::DisksOf(cast.only_nodes(nodes)?, own))
}

/// Reads `50ms` or `10ms to 20ms`.
pub(super) fn read_time(cast: &Cast<'_>, words: Words<'_>) -> Result<SpanRange, String> {
    if words.is_empty() || words.are(SLOW) || words.are(AS_USUAL) {
        return Err(ADVICE.to_owned());
    }
    let [min, max] = cast.spans(words)?;
    if min > max || max > DISK_MAX {
        let seconds = DISK_MAX.0 / 1_000_000;
        return Err(format!("a write takes at most {seconds} s, and the shorter time comes first"));
    }
    Ok(SpanRange::new(min, max))
}
