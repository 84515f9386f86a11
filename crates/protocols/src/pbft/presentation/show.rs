//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::pbft::Config;
use crate::pbft::node_state::{Client, Disk, Node, Replica, Slot};
use crate::pbft::protocol_info::role;
use crate::shared::kv::kv_store::{Command, Outcome};
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, NumberBadge, ShortText, StatusWord, StripCell,
    Value, VoteCount,
};

/// How many requests are drawn next to a replica.
const STRIP_MAX: usize = 8;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    match node {
        Some(Node::Client(client)) => client_view(client),
        Some(Node::Replica(replica)) => replica_view(config, replica, member.id),
        None => match &disk.replica {
            Some(replica) => replica_view(config, replica, member.id),
            None if config.is_replica(member.id) => NodeView::default(),
            None => NodeView { role: role::CLIENT, ..NodeView::default() },
        },
    }
}

/// A replica is the primary or a backup, even while it lies or changes the view.
pub(crate) fn hidden_roles(config: &Config, node: Option<&Node>, me: NodeId) -> Vec<u8> {
    let mut roles = Vec::from_iter(config.is_traitor(me).then_some(role::TRAITOR));
    if let Some(Node::Replica(replica)) = node {
        roles.push(if is_primary(config, replica, me) { role::PRIMARY } else { role::BACKUP });
        roles.extend(replica.changing.then_some(role::CHANGING));
    }
    roles
}

fn is_primary(config: &Config, replica: &Replica, me: NodeId) -> bool {
    config.primary(replica.view) == me && !replica.changing
}

fn replica_view(config: &Config, replica: &Replica, me: NodeId) -> NodeView {
    let is_primary = is_primary(config, replica, me);
    let is_traitor = config.is_traitor(me);
    let cells = strip(replica);
    let hidden = cells.len().saturating_sub(STRIP_MAX);
    let first = replica.log.keys().next();
    let before = first.map_or(replica.executed, |first| first_number(replica, *first) - 1);
    NodeView {
        role: match () {
            () if is_traitor => role::TRAITOR,
            () if replica.changing => role::CHANGING,
            () if is_primary => role::PRIMARY,
            () => role::BACKUP,
        },
        badge: Some(NumberBadge { number: replica.view }),
        vote_count: vote_count(config, replica).filter(|_| !is_traitor),
        strip: cells.into_iter().skip(hidden).collect(),
        strip_before: before + hidden as u64,
        marks: (is_traitor && is_primary)
            .then_some(StatusWord { id: "primary", about: None })
            .into_iter()
            .collect(),
        fields: Vec::from([
            Field::disk("view", replica.view),
            Field::disk("executed", replica.executed),
            Field::disk("stable", replica.stable.number),
            Field::memory("variables", replica.store.label()),
        ]),
        ..NodeView::default()
    }
}

/// The requests in the order of their numbers. A number of which the replica has not heard has a
/// question mark.
fn strip(replica: &Replica) -> Vec<StripCell> {
    let known = || replica.log.iter().filter(|(_, slot)| command(slot).is_some());
    let (Some((first, _)), Some((last, _))) = (replica.log.iter().next(), known().next_back())
    else {
        return Vec::new();
    };
    let cell = |number: u64| {
        let slot = replica.log.get(&number);
        let is_final = slot.is_some_and(|slot| slot.executed.is_some());
        match slot.and_then(command) {
            Some(command) => StripCell {
                hue: number,
                text: command.label(),
                state: if is_final { CellState::Settled } else { CellState::Tentative },
            },
            None => StripCell { hue: 0, text: ShortText::new("?"), state: CellState::Tentative },
        }
    };
    (first_number(replica, *first)..=*last).map(cell).collect()
}

/// The number of the first cell: the log begins there, or it lacks the next request.
fn first_number(replica: &Replica, first: u64) -> u64 {
    first.min(replica.executed + 1)
}

/// Who has voted for the first request that is not executed: who was told its number, and then who
/// has prepared it. While the view changes: who wants that.
pub(crate) fn vote_count(config: &Config, replica: &Replica) -> Option<VoteCount> {
    let enough = u32::try_from(config.quorum()).unwrap_or(u32::MAX);
    if replica.changing {
        let wants = replica.view_changes.values().filter(|change| change.view >= replica.view);
        let yes = wants.map(|change| change.from).collect();
        return Some(VoteCount { yes, no: Vec::new(), of: config.replicas(), enough });
    }
    let slot = replica.log.get(&(replica.executed + 1))?;
    let command = slot.proposal?;
    let is_prepared = slot.prepared.is_some_and(|prepared| prepared.view == replica.view);
    let votes = if is_prepared { &slot.commits } else { &slot.prepares };
    let primary = (!is_prepared).then(|| config.primary(replica.view));
    let voted = |wanted: bool| {
        let of_kind = votes.iter().filter(move |(_, vote)| (**vote == command) == wanted);
        of_kind.map(|(node, _)| *node)
    };
    let mut yes: Vec<NodeId> = primary.into_iter().chain(voted(true)).collect();
    yes.sort_unstable();
    Some(VoteCount { yes, no: voted(false).collect(), of: config.replicas(), enough })
}

fn client_view(client: &Client) -> NodeView {
    let open = client.queue.front().map(|(_, command)| command.value());
    let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    NodeView {
        role: role::CLIENT,
        fields: Vec::from([
            Field::memory("request", open.unwrap_or_default()),
            Field::memory("replies", count(client.replies.len())),
            Field::memory("queue", count(client.queue.len())),
            Field::memory("result", client.believed.map(|(_, outcome)| result(outcome))),
        ]),
        ..NodeView::default()
    }
}

pub(crate) fn result(outcome: Outcome) -> Value {
    match outcome {
        Outcome::Done | Outcome::Swapped => Value::Word("done"),
        Outcome::Read(None) => Value::Word("never-set"),
        Outcome::Read(Some(value)) => value.into(),
        Outcome::Mismatch(_) => Value::Word("differs"),
    }
}

fn replica_of<'a>(node: Option<&'a Node>, disk: &'a Disk) -> Option<&'a Replica> {
    match (node, &disk.replica) {
        (Some(Node::Replica(replica)), _) => Some(replica),
        (None, Some(replica)) => Some(replica),
        (Some(Node::Client(_)), _) | (None, None) => None,
    }
}

pub(crate) fn whole_field(node: Option<&Node>, disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    let replica = replica_of(node, disk)?;
    (id == "variables").then(|| replica.store.whole_values())
}

pub(crate) fn log_indexes(node: Option<&Node>, disk: &Disk) -> Range<u64> {
    let Some(replica) = replica_of(node, disk) else { return 1..1 };
    let first = first_number(replica, replica.log.keys().next().copied().unwrap_or(u64::MAX));
    let last = replica.log.iter().rfind(|(_, slot)| command(slot).is_some());
    first..last.map_or(first, |(number, _)| number + 1)
}

pub(crate) fn log_entry(node: Option<&Node>, disk: &Disk, number: u64) -> Option<LogEntry> {
    let slot = replica_of(node, disk)?.log.get(&number)?;
    Some(LogEntry::new(number, command(slot)?.in_log(), slot.executed.is_some()))
}

fn command(slot: &Slot) -> Option<Command> {
    let committed = slot.committed.map(|assignment| assignment.command);
    slot.executed.or(committed).or(slot.proposal)
}
