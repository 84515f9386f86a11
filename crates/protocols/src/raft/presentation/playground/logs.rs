//! Sentences about requests that wait, and about logs that lag behind.

use super::leadership::Reach;
use super::{Now, Server, prospects, servers};
use crate::raft::clients::client_api::request;
use crate::raft::protocol_info::{note, role};
use crate::raft::{EntryId, Node};
use crate::shared::presentation::sentences::forgotten_client;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Noted, PastRequest};
use faultline_kernel::playground::{Claim, Sentence};

/// What the last request is waiting for.
pub(super) fn waiting(now: &Now<'_>) -> Option<Sentence> {
    waiting_request(now, now.around.last_request?)
}

/// An earlier write that a leader cannot commit, which matters more than what has succeeded since.
pub(super) fn blocked_write(now: &Now<'_>, leaders: &[Server<'_>]) -> Option<Sentence> {
    let (leader, _) = leaders.iter().find(|leader| !Reach::of(now, **leader).is_majority())?;
    let mut requests = now.past.requests().into_iter();
    let asked = requests.rfind(|asked| (asked.node, asked.kind) == (*leader, request::WRITE))?;
    waiting_request(now, asked).filter(|_| Some(asked) != now.around.last_request)
}

/// That the last client who still waits gets no answer, because its leader has stepped down.
pub(super) fn forgotten(now: &Now<'_>) -> Option<Sentence> {
    const ENTRIES: &[u8] = &[note::APPENDS_ENTRY, note::CHANGES_CONFIGURATION];
    const COMMITS: &[u8] = &[note::COMMITS, note::COMMITS_ALONE];
    const STEP_DOWNS: &[u8] =
        &[note::STEPS_DOWN, note::LOSES_QUORUM, note::LEAVES, note::LEAVES_AT_ONCE];
    let step_down = now.note_since_fault(STEP_DOWNS)?;
    if now.around.last_request.is_some_and(|last| last.asked > step_down.time) {
        return None;
    }
    let asked = *now.around.waiting_requests.iter().rfind(|asked| asked.node == step_down.node)?;
    let taken = now.notes(ENTRIES).into_iter().rfind(|noted| match asked.kind {
        request::WRITE => super::outcomes::is_entry_of(noted, asked),
        _ => (noted.node, noted.time) == (asked.node, asked.asked),
    })?;
    forgotten_client(now, (asked, taken), [STEP_DOWNS, COMMITS], "index")
}

fn waiting_request(now: &Now<'_>, asked: PastRequest) -> Option<Sentence> {
    if asked.answer.is_some() || !now.around.is_running(asked.node) {
        return None;
    }
    let server @ (id, node) = (asked.node, now.memory(asked.node)?);
    let (leader, reach) = (node.leader_state()?, Reach::of(now, server));
    let is_serving = !leader.waiting_clients.is_empty() || leader.reads.waiting_count() > 0;
    let sentence = match asked.kind {
        request::WRITE => waiting_write(now, server, appended(now, asked)?)?,
        request::READ if is_serving && !reach.is_majority() => waiting_read(now, server, asked)?,
        _ => return None,
    };
    let [key, value, _] = asked.args;
    let sentence = reach.tell(sentence).about(id).with("key", key).with("value", value);
    Some(sentence.claim(Claim::Role(id, role::LEADER)).claim(Claim::Request(asked)))
}

fn appended(now: &Now<'_>, asked: PastRequest) -> Option<Noted> {
    let mut appends = now.notes(&[note::APPENDS_ENTRY]).into_iter();
    appends.rfind(|append| super::outcomes::is_entry_of(append, asked))
}

/// The index of an entry that a leader has appended in its present term and not committed.
fn open_index((id, node): Server<'_>, appended: Noted) -> Option<u64> {
    let is_own = appended.node == id && appended.number("term") == Some(node.current_term.into());
    let open = node.commit_index + 1..=node.log.last_index();
    appended.number("index").filter(|index| is_own && open.contains(index))
}

fn waiting_write(now: &Now<'_>, server @ (id, _): Server<'_>, appended: Noted) -> Option<Sentence> {
    let index = open_index(server, appended)?;
    let is_stuck = prospects::cannot_commit(now, server, index, &|it| now.around.connected(id, it));
    let sentence = Sentence::trouble("write-waits").claim(Claim::Noted(appended));
    is_stuck.then(|| sentence.claim(Claim::Entry(id, index)))
}

/// The answer to a read that has been served only waits for the disk.
fn waiting_read(
    now: &Now<'_>,
    server @ (id, _): Server<'_>,
    asked: PastRequest,
) -> Option<Sentence> {
    let reads = now.notes(&[note::READS]);
    let may_be_served = reads.iter().any(|read| read.node == id && read.time >= asked.asked);
    (!may_be_served && prospects::needs_majority(now, server))
        .then(|| Sentence::trouble("read-waits"))
}

/// About a member of the leader's configuration that lacks committed entries.
pub(super) fn falling_behind(now: &Now<'_>, (leader, memory): Server<'_>) -> Option<Sentence> {
    let is_away = |id: NodeId| {
        id != leader
            && memory.configuration().members().contains(id)
            && !now.around.connected(leader, id)
    };
    let mut away = servers(now).into_iter().filter(|(id, _)| is_away(*id));
    let (id, count) = away.find_map(|(id, node)| Some((id, lacking_entries(node, memory)?)))?;
    let sentence = Sentence::trouble("falls-behind").about(id).with("leader", leader);
    Some(sentence.with("count", count).claim(Claim::Disconnected(leader, id)))
}

/// How many of a leader's committed entries a follower lacks, if it lacks any. An entry of another
/// term is no copy, and one that the leader has deleted for a snapshot cannot be compared.
fn lacking_entries(follower: &Node, leader: &Node) -> Option<u64> {
    let is_copy = |index: &u64| {
        leader
            .log
            .term_at(*index)
            .is_none_or(|term| follower.log.has(EntryId { index: *index, term }))
    };
    let shared = (0..=follower.log.last_index().min(leader.commit_index)).rfind(is_copy)?;
    let is_certain = shared >= leader.log.before().index
        || shared <= follower.commit_index
        || follower.log.term_at(shared) == Some(leader.log.before().term);
    Some(leader.commit_index - shared).filter(|count| is_certain && *count > 0)
}

/// About a follower that keeps getting a new snapshot before it has all of the last one.
pub(super) fn endless_snapshot(now: &Now<'_>, leader: Server<'_>) -> Option<Sentence> {
    const RESTARTS: &[u8] = &[note::DISCARDS_CHUNKS];
    /// After one of these notes, the follower has no part of a snapshot that it still needs.
    const ENDS: &[u8] = &[note::INSTALLS_SNAPSHOT, note::STORES_ENTRIES, note::READS_DISK];
    let restarts_of = |(id, node): Server<'_>| {
        node.partial_snapshot.as_ref().filter(|_| now.around.connected(leader.0, id))?;
        let end = now.notes(ENDS).into_iter().rfind(|noted| noted.node == id);
        let mut restarts = now.notes(RESTARTS);
        restarts.retain(|noted| noted.node == id && end.is_none_or(|end| noted.time > end.time));
        let [first, .., last] = restarts[..] else { return None };
        let sentence = Sentence::trouble("snapshot-starts-over").reporting(last);
        let count = Claim::NoteCount(Some(id), RESTARTS, first.time, restarts.len());
        Some(sentence.with_count("count", restarts.len()).claim(count))
    };
    servers(now).into_iter().find_map(restarts_of).filter(|_| Reach::of(now, leader).is_majority())
}
