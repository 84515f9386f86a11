//! Checks replicated logs: their entries, and which writes are committed or chosen.

use super::{Finding, Stage, Tense, refusal, unrequested};
use crate::base::wording::{is_same_name, list_with};
use crate::reading::data_tests::EntryProgress;
use faultline_kernel::NodeId;
use faultline_kernel::inspection::{LogCommand, LogEntry};

/// What a script calls the entries that have no command of a client.
const NO_OP: &str = "no-op";
const CONFIGURATION: &str = "configuration";
const HOLE: [&str; 3] = ["hole", "?", "0"];

fn written(command: LogCommand) -> String {
    match command {
        LogCommand::Write(key, value) => format!("{key}={value}"),
        LogCommand::Configuration(_) => CONFIGURATION.to_owned(),
        LogCommand::Other(text) => text.as_str().to_owned(),
        LogCommand::NoOp => NO_OP.to_owned(),
    }
}

fn read_write(word: &str) -> Option<LogCommand> {
    let (key, value) = word.split_once('=')?;
    Some(LogCommand::Write(key.parse::<char>().ok()?.to_ascii_lowercase(), value.parse().ok()?))
}

pub(super) fn is_called(command: LogCommand, word: &str) -> bool {
    match command {
        LogCommand::Write(..) => read_write(word) == Some(command),
        LogCommand::Configuration(members) if members.as_str() == word => true,
        _ => is_same_name(word, &written(command)),
    }
}

/// Whether a condition is about a command. Without a word, it is about any.
fn is_meant(command: LogCommand, word: Option<&str>) -> bool {
    word.is_none_or(|word| is_called(command, word))
}

/// The entries of a node's log, with `None` for a hole.
fn entries<'s>(stage: &'s Stage<'_>, node: NodeId) -> impl Iterator<Item = Option<LogEntry>> + 's {
    let world = stage.world();
    world.log_indexes(node).map(move |index| world.log_entry(node, index))
}

fn doubt_about_command(stage: &Stage<'_>, word: &str) -> Option<String> {
    let requested = stage.labels.iter().filter_map(|label| read_write(label));
    let present = stage.cast.nodes().flat_map(|node| entries(stage, node)).flatten();
    let logged = stage.logs.entries().map(|past| past.entry).chain(present);
    let mut known = requested.clone().chain(logged.map(|entry| entry.command));
    let is_keyword = [NO_OP, CONFIGURATION].iter().any(|keyword| is_same_name(keyword, word));
    if is_keyword || known.any(|command| is_called(command, word)) {
        return None;
    }
    if read_write(word).is_none() {
        return Some("name a whole write, such as “x=1”".to_owned());
    }
    unrequested(stage, word, &Vec::from_iter(requested.map(written)))
}

pub(super) fn doubt_about_entries(stage: &Stage<'_>, entries: &[String]) -> Option<String> {
    let is_command = |word: &&String| word.parse::<u64>().is_err() && !HOLE.contains(&&word[..]);
    entries.iter().filter(is_command).find_map(|word| doubt_about_command(stage, word))
}

pub(super) fn doubt_about_write(stage: &Stage<'_>, word: Option<&str>) -> Option<String> {
    word.and_then(|word| doubt_about_command(stage, word)).or_else(|| {
        let reason = "a snapshot has replaced entries before any log had them; check a field";
        (stage.logs.has_gaps() && first_commit(stage, word).is_none()).then(|| reason.to_owned())
    })
}

fn spend_on_log(stage: &mut Stage<'_>, node: NodeId) -> Result<(), String> {
    stage.spend(stage.world().log_indexes(node).count() / 4)
}

pub(super) fn has_log(
    stage: &mut Stage<'_>,
    node: NodeId,
    wanted: &[String],
) -> Result<Finding, String> {
    spend_on_log(stage, node)?;
    let log = Vec::from_iter(entries(stage, node));
    let matches = |(entry, word): (&Option<LogEntry>, &String)| match entry {
        Some(entry) => word.parse() == Ok(entry.term) || is_called(entry.command, word),
        None => HOLE.contains(&&word[..]),
    };
    let passes = log.len() == wanted.len() && log.iter().zip(wanted).all(matches);
    let by_terms = wanted.iter().all(|word| word.parse::<u64>().is_ok());
    let describe = |entry: &Option<LogEntry>| match entry {
        Some(entry) if by_terms => entry.term.to_string(),
        Some(entry) => written(entry.command),
        None => HOLE[0].to_owned(),
    };
    let fact = match Vec::from_iter(log.iter().map(describe)) {
        words if words.is_empty() => "has an empty log".to_owned(),
        words => ["has log ", &words.join(" ")].concat(),
    };
    let has_snapshot = stage.world().log_indexes(node).start > 1;
    Ok((passes, if has_snapshot { fact + " after its snapshot" } else { fact }))
}

/// The index and the command of the first such entry that was ever committed.
fn first_commit(stage: &Stage<'_>, word: Option<&str>) -> Option<(u64, LogCommand)> {
    let mut committed = stage.logs.entries().filter(|past| past.entry.is_committed);
    let first = committed.find(|past| is_meant(past.entry.command, word))?;
    Some((first.index, first.entry.command))
}

pub(super) fn committed(
    stage: &mut Stage<'_>,
    word: Option<&str>,
    tense: Tense,
) -> Result<Finding, String> {
    let (first, mut holders, mut is_known) = (first_commit(stage, word), Vec::new(), false);
    for node in stage.cast.nodes() {
        spend_on_log(stage, node)?;
        let copies = entries(stage, node).flatten().filter(|entry| is_meant(entry.command, word));
        let knows = copies.map(|entry| entry.is_committed).max();
        holders.extend(knows.map(|_| stage.cast.name(node)));
        let first_kept = stage.world().log_indexes(node).start;
        is_known |= knows == Some(true) || first.is_some_and(|(index, _)| index < first_kept);
    }
    if let Some((index, command)) = first {
        let fact = format!("{} is committed at index {index}", written(command));
        if is_known || tense == Tense::SoFar {
            return Ok((true, fact));
        }
        return Ok((false, fact + ", but no running server knows that"));
    }
    let Some(word) = word else { return Ok((false, "nothing is committed".to_owned())) };
    let (have, all) = (list_with(&holders, "has", "have"), stage.cast.names.len());
    let reason = match holders.len() {
        0 => ["no server has it", &refusal(stage, 0).unwrap_or_default()].concat(),
        count if 2 * count <= all => format!("only {have} it, {count} of {all} servers"),
        _ => format!("{have} it, but no commit index covers it"),
    };
    Ok((false, format!("{word} is not committed: {reason}")))
}

/// Whether a node's log has a command, at this index or at any.
pub(super) fn has_entry(
    stage: &mut Stage<'_>,
    node: NodeId,
    word: &str,
    index: Option<u64>,
    progress: EntryProgress,
) -> Result<Finding, String> {
    let is_committed = progress != EntryProgress::Stored;
    let (_, mut fact) = has_log(stage, node, &[word.to_owned()])?;
    let (kept, is_at) = (stage.world().log_indexes(node), |at| index.is_none_or(|it| it == at));
    let mut present = kept.clone().zip(entries(stage, node)).take_while(|(_, entry)| {
        progress != EntryProgress::Applied || entry.is_some_and(|entry| entry.is_committed)
    });
    // A snapshot still has what it has replaced.
    let mut replaced =
        stage.logs.entries().filter(|it| it.entry.is_committed && it.index < kept.start);
    let fits = |it: LogEntry| is_called(it.command, word) && (it.is_committed || !is_committed);
    if is_committed {
        let known = entries(stage, node).flatten().filter(|entry| entry.is_committed).count();
        fact += &format!(", of which it knows {known} to be committed");
    }
    let passes = present.any(|(at, entry)| is_at(at) && entry.is_some_and(fits))
        || replaced.any(|past| is_at(past.index) && is_called(past.entry.command, word));
    Ok((passes, fact))
}

/// Whether an entry is committed at an index, or chosen there by a quorum, now or earlier.
pub(super) fn at_index(
    stage: &mut Stage<'_>,
    index: u64,
    word: Option<&str>,
    is_vote_enough: bool,
) -> Result<Finding, String> {
    stage.spend(stage.logs.entries().count() / 4)?;
    let (needed, verb) =
        if is_vote_enough { (quorum(stage), "chosen") } else { (usize::MAX, "committed") };
    let there = stage.logs.entries().filter(|past| past.index == index);
    let decided = there.filter(|past| past.entry.is_committed || past.holders.len() >= needed);
    Ok(match decided.map(|past| past.entry.command).max_by_key(|it| is_meant(*it, word)) {
        Some(it) => (is_meant(it, word), format!("{} is {verb} at index {index}", written(it))),
        None => (false, format!("nothing is {verb} at index {index}")),
    })
}

/// How many votes choose a slot.
fn quorum(stage: &Stage<'_>) -> usize {
    let cast = stage.cast;
    match cast.value_of(cast.vocabulary.slot_quorum.unwrap_or_default()) {
        0 => cast.names.len() / 2 + 1,
        given => given as usize,
    }
}

/// Whether a quorum has accepted a command for one slot in one ballot, now or earlier.
pub(super) fn chosen(stage: &mut Stage<'_>, word: Option<&str>) -> Result<Finding, String> {
    stage.spend(stage.logs.entries().count() / 4)?;
    let cast = stage.cast;
    let needed = quorum(stage);
    let votes = stage.logs.entries().filter(|past| is_meant(past.entry.command, word));
    let Some(best) = votes.max_by_key(|past| (past.entry.is_committed, past.holders.len())) else {
        return Ok((false, ["no server has accepted ", word.unwrap_or("a command")].concat()));
    };
    let command = written(best.entry.command);
    if best.entry.is_committed || best.holders.len() >= needed {
        return Ok((true, format!("{command} is chosen in slot {}", best.index)));
    }
    let have = list_with(&cast.names_of(&best.holders), "has", "have");
    Ok((false, format!("only {have} accepted {command} in one ballot, and it needs {needed}")))
}
