//! What Raft's sentences about requests, logs and violations mean.

use super::raft_leaders::{COMMITS, has_committed, has_reach, leader, lists_of};
use super::said::{Said, Seen, property_is_violated, world_at};
use super::{Check, Verdict};
use faultline_kernel::illustration::Argument;
use faultline_kernel::{NodeId, Value, require};
use faultline_protocols::raft::{EntryId, Log, Node, Raft};
use faultline_sim::{EventKind, Input};

pub(super) const CHECKS: &[Check] = &[
    ("write-waits", write_waits),
    ("read-waits", read_waits),
    ("falls-behind", falls_behind),
    ("caught-up", caught_up),
    ("snapshot-starts-over", snapshot_starts_over),
    ("write-is-committed", |said| commits_writes(said).and(is_stored(said))),
    ("write-is-counted", commits_writes),
    ("write-is-deleted", write_is_deleted),
    ("two-leaders-in-one-term", two_leaders_in_one_term),
    ("leader-lacks-entry", leader_lacks_entry),
    ("stale-read", stale_read),
    ("property-is-violated", property_is_violated),
];

/// The memory of a server after so many events.
fn memory_at(said: &Said<'_>, id: NodeId, events: u32) -> Option<Node> {
    world_at(said.run, events, |world| world.storage::<Raft>(id)?.node.clone())
}

/// The log of a server at the end of the step in which it added a note.
fn log_at(said: &Said<'_>, seen: &Seen) -> Option<Log> {
    memory_at(said, seen.node, said.run.log().step_end(seen.event)).map(|node| node.log)
}

/// The terms of the entries that leaders have committed at an index.
fn committed_terms(said: &Said<'_>, index: u64) -> Vec<u32> {
    let commits = said.notes(COMMITS).into_iter().filter(|it| it.number("index") >= index);
    commits.filter_map(|commit| log_at(said, &commit)?.term_at(index)).collect()
}

/// The `$writes` as notes have them.
fn writes(said: &Said<'_>) -> Vec<String> {
    fn within(argument: &Argument) -> Vec<String> {
        match argument {
            Argument::Text(text) => vec![text.replace(" = ", "=")],
            Argument::Phrase(phrase) => phrase.args.iter().flat_map(|it| within(&it.1)).collect(),
            _ => Vec::new(),
        }
    }
    within(said.argument("writes"))
}

fn command(entry: &Seen) -> String {
    let Value::Label(label) = entry.value("command") else { return String::new() };
    label.as_str().to_owned()
}

fn write_waits(said: &Said<'_>) -> Verdict {
    leader(said).and(has_reach(said))?;
    let (id, Value::Label(key)) = (said.node("node"), said.value("key")) else {
        return Err("it has no key");
    };
    let wanted = format!("{}={}", key.as_str(), said.number("value"));
    let entries = said.notes_of(id, &["writes"]);
    let entry = entries.iter().rfind(|entry| command(entry).split(' ').next() == Some(&wanted));
    let index = entry.ok_or("it has no such entry")?.number("index");
    require(leader(said)?.commit_index < index, "it has committed the write")?;
    require(!has_committed(&said.future(600), id, index), "it commits the write")
}

/// Without further confirmations, the read is not answered.
fn read_waits(said: &Said<'_>) -> Verdict {
    leader(said).and(has_reach(said))?;
    let id = said.node("node");
    let (_, asked) = said.events(EventKind::Request).last().ok_or("nothing was asked")?;
    let number = said.run.log().note(asked).ok_or("it has no number")?.args[0];
    let mut trial = said.copy();
    for to in said.members().into_iter().filter(|other| *other != id) {
        trial.act(Input::CutLink { from: id, to, both: true });
    }
    let answers = said.world().about().answers;
    let is_served = trial.wait(400).events(EventKind::Answer).any(|(_, answer)| {
        Value::from(answer.other) == number && answers[usize::from(answer.subkind())].id == "value"
    });
    require(!is_served, "it answers without a confirmation")
}

fn falls_behind(said: &Said<'_>) -> Verdict {
    let (id, leader) = (said.node("node"), said.node("leader"));
    require(!said.are_in_contact(id, leader), "it is in contact")?;
    let (own, leader) =
        said.memory::<Raft>(id).zip(said.memory::<Raft>(leader)).ok_or("one of them is down")?;
    let lacks = |index: &u64| match leader.log.term_at(*index) {
        Some(term) => !own.log.has(EntryId { index: *index, term }),
        None => *index > own.log.last_index(),
    };
    let count = (1..=leader.commit_index).filter(lacks).count();
    require(count == said.count("count"), "it lacks another number of entries")
}

/// It has what was committed before its last repair, and it lacked some of that.
fn caught_up(said: &Said<'_>) -> Verdict {
    let id = said.node("node");
    let got = said.notes_of(id, &["stores", "installs-snapshot"]);
    let got = got.iter().rfind(|it| it.value("leader") == said.value("leader"));
    let got = got.ok_or("it has got nothing")?;
    let is_repair = |input: u32| match said.run.inputs()[input as usize].input {
        Input::Restart { node } | Input::Resume { node } => node == id,
        Input::Heal | Input::HealLink { .. } => true,
        _ => false,
    };
    let repairs = said.events(EventKind::Input).filter(|(_, record)| is_repair(record.other));
    let is_over = |(repair, _): (u32, _)| {
        let commits = said.notes(COMMITS).into_iter().filter(|commit| commit.event < repair);
        let due = commits.map(|commit| commit.number("index")).max().unwrap_or(0);
        repair < got.event && log_at(said, got).is_some_and(|log| log.last_index() >= due)
    };
    let before = repairs.filter(|(event, _)| *event < got.event).last();
    require(before.is_some_and(is_over), "it still lacks a committed entry")
}

fn snapshot_starts_over(said: &Said<'_>) -> Verdict {
    let ids = ["discards-chunks", "installs-snapshot", "stores", "starts"];
    let notes = said.notes_of(said.node("node"), &ids);
    let count = notes.iter().rev().take_while(|seen| seen.id == ids[0]).count();
    require(count == said.count("count"), "it has started over another number of times")
}

fn commits_writes(said: &Said<'_>) -> Verdict {
    said.reports("commits", &["index"])?;
    let entries = said.notes_of(said.node("node"), &["writes"]);
    let is_committed = |write: &String| {
        entries.iter().any(|it| command(it) == *write && it.number("index") <= said.number("index"))
    };
    require(writes(said).iter().all(is_committed), "a write is not committed")
}

/// “A majority has stored the log up to index `$index`.”
fn is_stored(said: &Said<'_>) -> Verdict {
    let (id, index) = (said.node("node"), said.number("index"));
    let commit = said.notes_of(id, &["commits"]).pop().ok_or("it has not committed")?;
    // The commit may change the voters, and may make the leader take a snapshot.
    let before =
        memory_at(said, id, said.run.log().step_begin(commit.event)).ok_or("it is down")?;
    let after = said.memory::<Raft>(id).ok_or("it is down")?;
    let entry = before.log.entry(index).or(after.log.entry(index)).ok_or("it has no such entry")?;
    let has_stored = |voter: &&NodeId| {
        let log = &said.disk::<Raft>(**voter).log;
        index <= log.before().index || log.entry(index) == Some(entry)
    };
    let is_stored_by = |node: &Node| {
        lists_of(node).iter().all(|list| 2 * list.iter().filter(has_stored).count() > list.len())
    };
    require(is_stored_by(&before) || is_stored_by(after), "too few disks have the entry")
}

fn write_is_deleted(said: &Said<'_>) -> Verdict {
    let id = said.node("node");
    let deletion = said.notes_of(id, &["overwrites"]).pop().ok_or("it has deleted nothing")?;
    let before = memory_at(said, id, said.run.log().step_begin(deletion.event));
    let (before, first) = (before.ok_or("it was down")?.log, deletion.number("first"));
    let after = &said.memory::<Raft>(id).ok_or("it is down")?.log;
    for write in writes(said) {
        let mut entries = (first..).zip(before.iter_from(first));
        let found = entries.find(|(_, entry)| entry.label().as_str() == write);
        let (index, entry) = found.ok_or("it did not have the write")?;
        require(after.entry(index) != Some(entry), "it still has the write")?;
        require(!committed_terms(said, index).contains(&entry.term), "the write was committed")?;
    }
    Ok(())
}

fn two_leaders_in_one_term(said: &Said<'_>) -> Verdict {
    let (event, _) = said.violation("election-safety")?;
    let node = memory_at(said, said.node("node"), said.run.log().step_end(event));
    let term = node.filter(|node| node.leader_state().is_some()).map(|node| node.current_term);
    require(term.map(u64::from) == Some(said.number("place")), "it did not lead that term")
}

fn leader_lacks_entry(said: &Said<'_>) -> Verdict {
    said.violation("leader-completeness")?;
    let index = said.number("place");
    let terms = committed_terms(said, index);
    let lacks = |log: Log| terms.iter().any(|&term| !log.has(EntryId { index, term }));
    let victories = said.notes_of(said.node("node"), &["leads"]);
    let mut logs = victories.iter().filter_map(|won| log_at(said, won));
    require(logs.any(lacks), "it was not elected without that entry")
}

fn stale_read(said: &Said<'_>) -> Verdict {
    let (_, violation) = said.violation("reads-fresh")?;
    let reads = said.notes_of(said.node("node"), &["reads"]);
    require(reads.iter().any(|read| read.time <= violation.time), "it has answered no read")
}
