//! Sentences about the last request of a client, and about logs that are repaired.

use super::leadership::Reach;
use super::{Now, Server, servers};
use crate::raft::ClientAnswer;
use crate::raft::client_api::request;
use crate::raft::protocol_info::{note, role};
use faultline_kernel::illustration::PastRequest;
use faultline_kernel::playground::{Claim, Fault, Sentence};
use faultline_kernel::{ProtocolAnswer, Value};

/// A value that no recent write has had.
pub(super) fn next_value(now: &Now<'_>) -> u32 {
    let written = now.past.requests().into_iter().filter_map(|asked| match asked.args {
        [_, Value::Number(value), _] => u32::try_from(value).ok(),
        _ => None,
    });
    written.max().unwrap_or(0).saturating_add(1)
}

/// What has become of the last read or write. An answer is news until the next fault.
pub(super) fn request(now: &Now<'_>) -> Option<Sentence> {
    let asked = now.around.last_request?;
    let [key, value, _] = asked.args;
    let sentence = match (asked.kind, asked.answer) {
        (_, Some((time, ..))) if time <= now.around.last_fault_at() => return None,
        (_, Some((_, answer, _))) if answer == (ClientAnswer::NotLeader { hint: None }).kind() => {
            Sentence::trouble("not-the-leader")
        }
        (request::WRITE, Some((_, answer, _))) if answer == ClientAnswer::Done.kind() => {
            now.around.violations.is_empty().then_some(())?;
            Sentence::normal("write-is-committed").claim(Claim::NothingViolated)
        }
        (request::READ, Some((_, answer, found))) if answer == ClientAnswer::Value(None).kind() => {
            Sentence::normal("read-is-answered").with("found", found)
        }
        (request::WRITE | request::READ, None) => waiting(now, asked)?,
        _ => return None,
    };
    let sentence = sentence.about(asked.node).with("key", key).with("value", value);
    Some(sentence.claim(Claim::Request(asked)))
}

fn waiting(now: &Now<'_>, asked: PastRequest) -> Option<Sentence> {
    let node = now.memory(asked.node).filter(|_| now.around.is_running(asked.node))?;
    let leader = node.leader_state()?;
    if leader.waiting_clients.is_empty() && leader.reads.waiting_count() == 0 {
        return None;
    }
    let reach = Reach::of(now, (asked.node, node));
    let sentence = match (asked.kind == request::WRITE, reach.is_majority()) {
        (true, true) => Sentence::normal("write-is-copied"),
        (true, false) => Sentence::trouble("write-waits"),
        (false, true) => Sentence::normal("read-waits"),
        (false, false) => Sentence::trouble("read-waits"),
    };
    Some(reach.tell(sentence).claim(Claim::Role(asked.node, role::LEADER)))
}

/// Entries that were never committed have been replaced since the last fault and request.
pub(super) fn replacement(now: &Now<'_>) -> Option<Sentence> {
    let replaced = now.note_since_fault(&[note::REPLACES_ENTRIES])?;
    let is_news = now.around.last_request.is_none_or(|asked| asked.asked < replaced.time);
    (is_news && now.around.violations.is_empty()).then(|| {
        Sentence::normal("entries-are-replaced").reporting(replaced).claim(Claim::NothingViolated)
    })
}

/// About a server that has just restarted, or else one that lacks committed entries.
pub(super) fn catching_up(now: &Now<'_>, (leader, memory): Server<'_>) -> Option<Sentence> {
    if let Some(&(_, Fault::Restart(restarted))) = now.around.faults.last() {
        let started =
            now.note_since_fault(&[note::READS_DISK]).filter(|it| it.node == restarted)?;
        return Some(Sentence::normal("restarted").reporting(started));
    }
    let length_of = |(id, _): &Server<'_>| now.storages[id.index()].disk.log.last_index();
    let behind @ (id, _) = servers(now).into_iter().find(|server @ (id, _)| {
        !now.around.connected(leader, *id) && length_of(server) < memory.commit_index
    })?;
    let sentence = Sentence::trouble("falls-behind")
        .about(id)
        .with("leader", leader)
        .with("count", memory.commit_index - length_of(&behind))
        .claim(Claim::Disconnected(leader, id))
        .claim(Claim::Field(id, "log-length", length_of(&behind).into()))
        .claim(Claim::Field(leader, "commit-index", memory.commit_index.into()));
    (id != leader).then_some(sentence)
}
