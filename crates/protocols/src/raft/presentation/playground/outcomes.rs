//! The decisions whose notes say too little: which write is committed or deleted, which server has
//! caught up, which votes twice, and which vote is split.

use super::{Now, catching_up, split_vote};
use crate::raft::presentation::deleted::{Deleted, deleted_entries};
use crate::raft::protocol_info::note;
use alloc::string::ToString;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Noted, PastRequest, Phrase};
use faultline_kernel::playground::{Claim, Sentence};
use faultline_kernel::{NodeId, Time, Value};

/// How many notes before a commit or a vote are searched for those that it depends on.
const SEARCHED_MAX: usize = 64;

pub(crate) fn outcomes(now: &Now<'_>) -> Vec<Sentence> {
    let notes = now.notes(&[note::APPENDS_ENTRY, note::BECOMES_LEADER, note::COMMITS]);
    let commits = (0..notes.len()).filter(|index| notes[*index].kind == note::COMMITS);
    let commits = commits.filter_map(|index| {
        commit(now, notes[index], &notes[index.saturating_sub(SEARCHED_MAX)..index])
    });
    let (deleted, notes) = (deleted_entries(now), now.notes(&[note::REPLACES_ENTRIES]));
    let at_once = deleted.chunk_by(|one, next| (one.node, one.time) == (next.node, next.time));
    let deletions = at_once.filter_map(|entries| deletion(now, entries, &notes));
    let votes = second_votes(now).into_iter().chain(split_vote::outcomes(now));
    commits.chain(deletions).chain(catching_up::outcomes(now)).chain(votes).collect()
}

/// The votes of servers that had already given theirs to another candidate of the same term.
fn second_votes(now: &Now<'_>) -> Vec<Sentence> {
    let votes = now.notes_made_known(&[note::GRANTS_VOTE]);
    let second = |(index, vote): (usize, &Noted)| {
        let mut earlier = votes[..index].iter().rev().take(SEARCHED_MAX);
        let first = earlier.find(|other| other.node == vote.node)?;
        let [term, candidate] = ["term", "candidate"].map(|it| first.value(it) == vote.value(it));
        let sentence =
            || Sentence::trouble("votes-again").reporting(*vote).claim(Claim::Noted(*first));
        (term && !candidate).then(|| sentence().with("first", first.value("candidate")))
    };
    votes.iter().enumerate().filter_map(second).collect()
}

/// The writes that a leader has taken in its present term, and now commits.
fn commit(now: &Now<'_>, commit: Noted, earlier: &[Noted]) -> Option<Sentence> {
    let (last, count) = (commit.number("index")?, commit.number("count")?);
    let own = earlier.iter().rev().filter(|noted| noted.node == commit.node);
    let is_covered = |noted: &&Noted| {
        noted.kind == note::APPENDS_ENTRY
            && noted.number("index").is_some_and(|index| index <= last && index + count > last)
    };
    let own = own.take_while(|noted| noted.kind != note::BECOMES_LEADER);
    let mut writes: Vec<Noted> = own.filter(is_covered).copied().collect();
    writes.reverse();
    let id = if counts_disks(now, commit.time) { "write-is-committed" } else { "write-is-counted" };
    let sentence = Sentence::normal(id).reporting(commit);
    with_writes(now, sentence.claim(Claim::Entry(commit.node, last)), writes)
}

/// Whether each copy that a leader counts at this time is on the disk of one of its voters.
fn counts_disks(now: &Now<'_>, time: Time) -> bool {
    let (sabotage, changes) = (now.config.sabotage, now.config.changes);
    let miscounts = sabotage.count_removed || changes.match_own_log || changes.use_old_replies;
    let lacks_copies = sabotage.answer_before_saving
        || sabotage.skip_consistency
        || sabotage.truncate_always
        || changes.snapshot_clears_log;
    let was_safe = now.around.violations.iter().all(|violation| violation.time >= time);
    let has_lost_state = now.around.first_loss_of_state().is_some_and(|loss| loss <= time);
    was_safe && !(miscounts || lacks_copies || has_lost_state)
}

/// The writes among the entries that a server has deleted at once, if none was committed.
fn deletion(now: &Now<'_>, entries: &[Deleted], notes: &[Noted]) -> Option<Sentence> {
    let noted =
        notes.iter().rfind(|it| (it.node, it.time) == (entries[0].node, entries[0].time))?;
    if !was_safe_at(now, noted.time) || now.config.sabotage.truncate_always {
        return None;
    }
    let origins = entries.iter().filter_map(|entry| entry.origin);
    let writes: Vec<Noted> = origins.filter(|origin| origin.kind == note::APPENDS_ENTRY).collect();
    with_writes(now, Sentence::trouble("write-is-deleted").reporting(*noted), writes)
}

/// Adds the `$writes` that these notes have appended, and whether they are `$yours`.
fn with_writes(now: &Now<'_>, sentence: Sentence, mut writes: Vec<Noted>) -> Option<Sentence> {
    writes.retain(is_write);
    let are_readers = writes.iter().all(|write| is_readers(now, write.time, write.node));
    let commands = Phrase::list(writes.iter().filter_map(command));
    (!writes.is_empty())
        .then(|| sentence.with_phrase("writes", commands).with("yours", u32::from(are_readers)))
}

/// Reads and new sessions have entries too, but their commands assign no value.
fn is_write(appended: &Noted) -> bool {
    let Value::Label(command) = appended.value("command") else { return false };
    command.as_str().contains(['=', ':'])
}

fn is_readers(now: &Now<'_>, time: Time, node: NodeId) -> bool {
    let requests = &now.around.readers_requests;
    let later = &requests[requests.partition_point(|(asked, _)| *asked < time)..];
    later.iter().take_while(|(asked, _)| *asked == time).any(|(_, asked)| *asked == node)
}

fn was_safe_at(now: &Now<'_>, time: Time) -> bool {
    now.around.violations.iter().all(|violation| violation.time > time)
}

/// Whether this note appends the entry for a write. Several writes can arrive at the same time.
pub(super) fn is_entry_of(noted: &Noted, write: PastRequest) -> bool {
    if noted.kind != note::APPENDS_ENTRY || noted.node != write.node || noted.time < write.asked {
        return false;
    }
    let [Value::Label(key), Value::Number(value), _] = write.args else { return false };
    let Value::Label(command) = noted.value("command") else { return false };
    command.as_str().split(['=', ' ']).take(2).eq([key.as_str(), &value.to_string()])
}

/// The command of an entry as sentences write it.
fn command(appended: &Noted) -> Option<Phrase> {
    let Value::Label(command) = appended.value("command") else { return None };
    Some(Phrase::text(command.as_str().replace('=', " = ")))
}
