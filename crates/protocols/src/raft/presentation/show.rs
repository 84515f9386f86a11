//! What the page shows of servers and messages.

use crate::raft::extensions::new_server_catch_up;
use crate::raft::protocol_info::role;
use crate::raft::quorum::{ServerSet, majority};
use crate::raft::{Command, Config, Configuration, Disk, Log, Node, Role, StateMachine};
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::inspection::{LogCommand, LogEntry, WholeValue};
use faultline_kernel::{
    CellState, Field, NodeId, NodeView, NumberBadge, ShortText, Span, StatusWord, StripCell, Time,
    Value, VoteCount,
};

/// How many cells of the log are shown on a node.
const STRIP_MAX: u64 = 8;

/// What is shown of a server. Of one that is down, this is what its disk has.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, me: NodeId) -> NodeView {
    let log = node.map_or(&disk.log, |node| &node.log);
    let commit_index = node.map_or(0, |node| node.commit_index);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let configuration = match node {
        Some(node) => node.configuration(),
        None => disk
            .configurations(config)
            .last()
            .map(|(_, configuration)| *configuration)
            .unwrap_or_default(),
    };
    NodeView {
        role: role(node, configuration, me),
        badge: Some(NumberBadge { number: term.into() }),
        vote_count: node.and_then(vote_count),
        strip: cells(log, commit_index, first_shown(log)),
        strip_before: first_shown(log) - 1,
        marks: marks(node, configuration, me),
        fields: fields(node, disk, me),
        ..NodeView::default()
    }
}

/// A leader that has removed itself is no member, although it leads until that is committed.
pub(crate) fn hidden_roles(node: Option<&Node>, me: NodeId) -> Vec<u8> {
    let as_follower = node.map(|node| role(None, node.configuration(), me));
    Vec::from_iter(as_follower.filter(|role| *role != role::FOLLOWER))
}

/// The role of a server. A follower without a vote is a learner, or not in the configuration.
fn role(node: Option<&Node>, configuration: Configuration, me: NodeId) -> u8 {
    let follows = node.is_none_or(|node| node.role == Role::Follower);
    match (follows, configuration.all_voters().contains(me), configuration.learners.contains(me)) {
        (true, false, true) => role::LEARNER,
        (true, false, false) => role::OUTSIDE,
        (_, _, _) => node.map_or(role::FOLLOWER, |node| node.role.kind()),
    }
}

/// What is under way: configuration changes and leadership transfers.
fn marks(node: Option<&Node>, configuration: Configuration, me: NodeId) -> Vec<StatusWord> {
    let mark = |id| StatusWord { id, about: None };
    let membership = match (configuration.voters.contains(me), configuration.old.contains(me)) {
        (true, false) if configuration.is_joint() => Some(mark("joins")),
        (false, true) => Some(mark("leaves")),
        _ if configuration.learners.contains(me) => Some(mark("learns")),
        (false, false) => Some(mark("outside")),
        (true, _) => None,
    };
    let transfer = node.and_then(Node::leader_state).and_then(|leader| leader.transfer);
    let transfer =
        transfer.map(|transfer| StatusWord { id: "hands-over", about: Some(transfer.to) });
    let catch_up = node.and_then(Node::leader_state).and_then(|leader| leader.catching_up.as_ref());
    let newcomer = catch_up.and_then(|catch_up| catch_up.newcomers.iter().next());
    let newcomer = newcomer.map(|about| StatusWord { id: "catches-up", about: Some(about) });
    membership.into_iter().chain(transfer).chain(newcomer).collect()
}

/// The votes for a candidate. In a joint configuration it needs two majorities; this is the one of
/// which more votes are missing, and the fields show both.
pub(super) fn vote_count(node: &Node) -> Option<VoteCount> {
    let Role::Candidate(candidate) = &node.role else {
        return None;
    };
    let Configuration { voters, old, .. } = node.configuration();
    let missing = |voters: &ServerSet| {
        majority(voters.count()).saturating_sub(candidate.granted.intersection(*voters).count())
    };
    let voters =
        [old, voters].into_iter().filter(|voters| !voters.is_empty()).max_by_key(missing)?;
    Some(VoteCount {
        yes: candidate.granted.intersection(voters).iter().collect(),
        no: candidate.refused.intersection(voters).iter().collect(),
        of: voters.count(),
        enough: majority(voters.count()),
    })
}

/// The votes for a candidate in both halves of a joint configuration.
fn joint_vote_fields(node: &Node) -> Vec<Field> {
    let configuration = node.configuration();
    let Role::Candidate(candidate) = &node.role else {
        return Vec::new();
    };
    let votes = |voters: ServerSet| {
        let (count, of) = (candidate.granted.intersection(voters).count(), voters.count());
        ShortText::format(format_args!("{count}/{of}, needs {}", majority(of)))
    };
    let halves = [("votes-old", configuration.old), ("votes-new", configuration.voters)];
    let fields = halves.map(|(id, voters)| Field::memory(id, votes(voters)));
    fields.into_iter().filter(|_| configuration.is_joint()).collect()
}

/// The cells of the whole log.
pub(crate) fn full_strip(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
    let log = node.map_or(&disk.log, |node| &node.log);
    cells(log, node.map_or(0, |node| node.commit_index), log.before().index + 1)
}

fn first_shown(log: &Log) -> u64 {
    log.last_index().saturating_sub(STRIP_MAX).max(log.before().index) + 1
}

fn cells(log: &Log, commit_index: u64, first: u64) -> Vec<StripCell> {
    let cell = |(index, entry): (u64, crate::raft::Entry)| StripCell {
        hue: entry.term.into(),
        text: entry.label(),
        state: match index <= commit_index {
            true => CellState::Settled,
            false => CellState::Tentative,
        },
    };
    (first..).zip(log.iter_from(first)).map(cell).collect()
}

fn fields(node: Option<&Node>, disk: &Disk, me: NodeId) -> Vec<Field> {
    let mut fields = Vec::new();
    fields.push(Field::disk("current-term", disk.current_term));
    fields.push(Field::disk("voted-for", disk.voted_for));
    fields.push(Field::disk("log-length", disk.log.last_index()));
    if disk.snapshot.is_some() {
        fields.push(Field::disk("snapshot-index", disk.log.before().index));
    }
    let Some(node) = node else { return fields };
    fields.push(Field::memory("commit-index", node.commit_index));
    fields.push(Field::memory("last-applied", node.last_applied));
    fields.push(Field::memory("leader", node.leader));
    let configuration = Command::Configure(node.configuration().into());
    fields.push(Field::memory("group", configuration.label()));
    if let Some(partial_snapshot) = &node.partial_snapshot {
        fields.push(Field::memory("partial-index", partial_snapshot.last.index));
        fields.push(Field::memory("partial-stored", partial_snapshot.stored()));
    }
    fields.extend(joint_vote_fields(node));
    machine_fields(&node.machine, &mut fields);
    let Some(leader) = node.leader_state() else {
        return fields;
    };
    if leader.reads.received_count + leader.reads.served_count > 0 {
        fields.push(Field::memory("reads-waiting", leader.reads.waiting_count()));
        fields.push(Field::memory("reads-served", leader.reads.served_count));
    }
    if leader.heartbeat_rounds.lease_until > Time::ZERO {
        fields.push(Field::memory("lease-until", Span(leader.heartbeat_rounds.lease_until.0)));
    }
    if let Some(catch_up) = &leader.catching_up {
        fields.push(Field::memory("catch-up", catch_up.label()));
    }
    let members = new_server_catch_up::replication_targets(node);
    for (peer, id) in leader.peers.iter().zip((0..).map(NodeId)) {
        if id != me && members.contains(id) {
            fields.push(Field::memory("next-index", peer.next_index).about(id));
            fields.push(Field::memory("match-index", peer.match_index).about(id));
            if peer.stored > 0 && peer.snapshot_in_progress > 0 {
                fields.push(Field::memory("records-stored", peer.stored).about(id));
            }
        }
    }
    fields
}

/// The fields of the state machine that are not empty.
fn machine_fields(machine: &StateMachine, fields: &mut Vec<Field>) {
    if machine.changes > 0 {
        fields.push(Field::memory("changes", machine.changes));
    }
    for (key, value) in &machine.variables {
        let label = ShortText::format(format_args!("{key}={value}"));
        fields.push(Field::memory("variable", label));
    }
    for (client, session) in &machine.sessions {
        let label = ShortText::format(format_args!("{client} #{}", session.sequence));
        fields.push(Field::memory("session", label));
    }
}

pub(crate) fn whole_field(node: Option<&Node>, disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    match id {
        "group" => Some([whole_group(node?)].into()),
        "newest" => Some(newest_values(node, disk)),
        _ => None,
    }
}

/// The variables after the whole log, committed or not.
fn newest_values(node: Option<&Node>, disk: &Disk) -> Vec<WholeValue> {
    let (mut machine, applied) = match (node, &disk.snapshot) {
        (Some(node), _) => (StateMachine::clone(&node.machine), node.last_applied),
        (None, Some(snapshot)) => (snapshot.machine.clone(), snapshot.index),
        (None, None) => (StateMachine::default(), 0),
    };
    let log = node.map_or(&disk.log, |node| &node.log);
    for (index, entry) in (applied + 1..).zip(log.iter_from(applied + 1)) {
        machine.apply(index, &entry);
    }
    let text = |(key, value)| ShortText::format(format_args!("{key}={value}"));
    machine.variables.iter().map(|variable| WholeValue::new([text(variable)])).collect()
}

/// The voters. A joint configuration has the old ones before an arrow, and learners follow a plus.
fn whole_group(node: &Node) -> WholeValue {
    let Configuration { voters, old, learners } = node.configuration();
    let mut parts = Vec::from_iter(old.iter().map(Value::Node));
    parts.extend((!old.is_empty()).then_some(Value::Word("→")));
    parts.extend(voters.iter().map(Value::Node));
    parts.extend((!learners.is_empty()).then_some(Value::Word("+")));
    parts.extend(learners.iter().map(Value::Node));
    WholeValue::new(parts)
}

pub(crate) fn log_indexes(node: Option<&Node>, disk: &Disk) -> Range<u64> {
    let log = node.map_or(&disk.log, |node| &node.log);
    log.before().index + 1..log.last_index() + 1
}

pub(crate) fn log_entry(node: Option<&Node>, disk: &Disk, index: u64) -> Option<LogEntry> {
    let entry = node.map_or(&disk.log, |node| &node.log).entry(index)?;
    let command = match entry.command {
        Command::NoOp => LogCommand::NoOp,
        Command::Put { key, value } => LogCommand::Write(key.into(), value),
        Command::Configure(_) => LogCommand::Configuration(entry.command.label()),
        Command::CompareAndSet { .. }
        | Command::Append { .. }
        | Command::Get { .. }
        | Command::Register { .. } => LogCommand::Other(entry.command.label()),
    };
    let is_committed = node.is_some_and(|node| index <= node.commit_index);
    Some(LogEntry::new(entry.term.into(), command, is_committed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Candidate;
    use crate::raft::protocol_info::INFO;
    use crate::raft::tests::helpers::{RecordingCx, follower, leader};
    use faultline_kernel::Value;

    fn config() -> Config {
        RecordingCx::new(0, 3).config
    }

    fn strip_of(node_view: &NodeView) -> alloc::string::String {
        let mark = |cell: &StripCell| {
            if cell.state == CellState::Settled { '!' } else { '?' }
        };
        let cells = node_view.strip.iter().map(|cell| alloc::format!("{}{}", cell.hue, mark(cell)));
        cells.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_last_entries_are_shown_and_committed_ones_are_settled() {
        let mut node = follower(3, &[1, 1, 1, 1, 2, 2, 2, 2, 3, 3]);
        node.commit_index = 8;
        let node_view = node_view(&config(), Some(&node), &Disk::default(), NodeId(0));
        assert_eq!(strip_of(&node_view), "1! 1! 2! 2! 2! 2! 3? 3?");
        assert_eq!(node_view.strip_before, 2);
    }

    #[test]
    fn of_a_server_that_is_down_its_disk_is_shown() {
        let disk = Disk {
            current_term: 4,
            voted_for: Some(NodeId(2)),
            snapshot: None,
            log: crate::raft::tests::helpers::log_of(&[1, 4]),
        };
        let node_view = node_view(&config(), None, &disk, NodeId(0));
        assert_eq!(strip_of(&node_view), "1? 4?");
        assert_eq!(node_view.badge, Some(NumberBadge { number: 4 }));
        assert_eq!(node_view.fields.len(), 3);
    }

    #[test]
    fn a_leader_shows_the_next_index_of_each_follower() {
        let node = leader(1, &[1], &[1, 0]);
        let node_view = node_view(&config(), Some(&node), &Disk::default(), NodeId(0));
        let next = node_view.fields.iter().filter(|field| field.id == "next-index");
        assert!(next.map(|field| field.of).eq([Some(NodeId(1)), Some(NodeId(2))]));
    }

    #[test]
    fn in_a_joint_configuration_the_votes_of_both_halves_are_shown() {
        let set = |servers: &[u32]| servers.iter().map(|server| NodeId(*server)).collect();
        let mut node = follower(3, &[]);
        let (voters, old) = (set(&[0, 3, 4]), set(&[0, 1, 2]));
        let joint = Configuration { voters, old, ..Configuration::default() };
        node.configurations.push((1, joint));
        let granted = set(&[1, 2, 3]);
        node.role = Role::Candidate(Candidate { granted, ..Candidate::default() });
        let node_view = node_view(&config(), Some(&node), &Disk::default(), NodeId(1));
        let votes = node_view.fields.iter().filter(|field| field.id.starts_with("votes-"));
        let votes: Vec<Value> = votes.map(|field| field.value).collect();
        assert_eq!(votes, ["2/3, needs 2", "1/3, needs 2"].map(|text| ShortText::new(text).into()));
        let vote_count = node_view.vote_count.map(|vote_count| vote_count.yes);
        assert_eq!(vote_count, Some(alloc::vec![NodeId(3)]), "one vote is missing there");
    }

    #[test]
    fn every_id_has_its_text() {
        let texts = include_str!("../en.ftl");
        let has = |kind: &str, id: &str| {
            let key = alloc::format!("raft-{kind}-{id} = ");
            assert!(texts.lines().any(|line| line.starts_with(&key)), "{key}");
        };
        INFO.roles.iter().for_each(|role| has("role", role.id));
        INFO.messages.iter().for_each(|message| has("message", message.id));
        INFO.timers.iter().for_each(|timer| has("timer", timer.id));
        INFO.notes.iter().for_each(|note| has("note", note.id));
        INFO.answers.iter().for_each(|answer| has("answer", answer.id));
        for property in INFO.properties {
            has("property", property.id);
            has("property", &alloc::format!("{}-says", property.id));
        }
        let knobs = <crate::raft::Config as faultline_kernel::ProtocolConfig>::KNOBS;
        for knob in knobs {
            has("knob", knob.id);
            let known = |name| INFO.properties.iter().any(|property| property.id == name);
            assert!(knob.breaks.is_none_or(known), "{}", knob.id);
        }
        let node = leader(1, &[1], &[1, 0]);
        let node_view = node_view(&config(), Some(&node), &Disk::default(), NodeId(0));
        node_view.fields.iter().for_each(|field| has("field", field.id));
    }
}
