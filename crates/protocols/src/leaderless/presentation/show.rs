//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::leaderless::Config;
use crate::leaderless::node_state::{Disk, Node, RequestPhase};
use crate::leaderless::protocol_info::role;
use crate::leaderless::versions::Versions;
use crate::shared::kv::kv_store::Key;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{
    CellState, Field, NodeSpec, NodeView, ShortText, StatusWord, StripCell, VoteCount,
};

/// How many cells a node has at most.
const CELLS_MAX: usize = 8;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let waits = node.is_some_and(|node| {
        node.operations.values().any(|operation| operation.phase != RequestPhase::Answered)
    });
    let copies = node.map_or(&disk.copies, |node| &node.durable.copies);
    let strip: Vec<StripCell> =
        copies.iter().flat_map(|(key, copy)| cells(*key, copy, disk)).collect();
    let before = strip.len().saturating_sub(CELLS_MAX);
    NodeView {
        role: match waits {
            true => role::COORDINATOR,
            false if !config.is_replica(member.id) => role::STAND_IN,
            false => role::REPLICA,
        },
        vote_count: node.and_then(|node| vote_count(config, node)),
        strip: strip[before..].to_vec(),
        strip_before: before as u64,
        marks: node.map(marks).unwrap_or_default(),
        fields: fields(node, disk),
        ..NodeView::default()
    }
}

/// A cell for each version. Equal values have equal colours, so an old copy stands out.
fn cells(key: Key, copy: &Versions, disk: &Disk) -> Vec<StripCell> {
    let is_on_disk = disk.copies.get(&key) == Some(copy);
    let cell = |value: u32| StripCell {
        hue: value.into(),
        text: ShortText::format(format_args!("{key}={value}")),
        state: if is_on_disk { CellState::Settled } else { CellState::Tentative },
    };
    copy.iter().map(|version| cell(version.value)).collect()
}

/// The replicas that have answered the oldest request that the node coordinates.
pub(crate) fn vote_count(config: &Config, node: &Node) -> Option<VoteCount> {
    let mut operations = node.operations.values();
    let operation = operations.find(|operation| operation.phase != RequestPhase::Answered)?;
    let yes = match operation.phase {
        RequestPhase::Reading => operation.found.keys().copied().collect(),
        RequestPhase::Storing | RequestPhase::Answered => {
            operation.stored.iter().copied().collect()
        }
    };
    let enough = operation.enough(config);
    Some(VoteCount { yes, no: Vec::new(), of: config.replica_count(), enough })
}

/// The replicas that have not confirmed a write, unless a client still waits for that.
fn marks(node: &Node) -> Vec<StatusWord> {
    let is_done = |key: &Key| {
        let mut storing = node.operations.values().filter(|it| it.phase == RequestPhase::Storing);
        !storing.any(|operation| operation.request.key == *key)
    };
    let done = node.durable.hints.keys().filter(|(_, key)| is_done(key));
    let mut missing: Vec<_> = done.map(|(replica, _)| *replica).collect();
    missing.dedup();
    missing.into_iter().map(|replica| StatusWord { id: "hint", about: Some(replica) }).collect()
}

fn fields(node: Option<&Node>, disk: &Disk) -> Vec<Field> {
    let copies = disk.copies.iter().map(|(key, copy)| Field::disk("copy", copy.label(*key)));
    let mut fields: Vec<Field> = copies.collect();
    let Some(node) = node else { return fields };
    let hints = node.durable.hints.iter();
    fields.extend(
        hints.map(|((replica, key), copy)| Field::memory("hint", copy.label(*key)).about(*replica)),
    );
    fields.push(Field::memory("last-read", node.last_read));
    fields
}

pub(crate) fn whole_field(node: Option<&Node>, disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    let hints = node.map_or(&disk.hints, |node| &node.durable.hints).iter();
    let hints = hints.flat_map(|((replica, key), copy)| {
        whole_values(*key, copy).into_iter().map(|value| value.about(*replica))
    });
    match id {
        "copy" => {
            Some(disk.copies.iter().flat_map(|(key, copy)| whole_values(*key, copy)).collect())
        }
        "hint" => Some(hints.collect()),
        _ => None,
    }
}

/// A copy with siblings has each of their values, and also all of them together: `x=1|2`.
fn whole_values(key: Key, copy: &Versions) -> Vec<WholeValue> {
    let text = |place, value: u32| match place {
        0 => ShortText::format(format_args!("{key}={value}")),
        _ => ShortText::format(format_args!("|{value}")),
    };
    let each = copy.iter().map(|version| WholeValue::new([text(0, version.value)]));
    let all = copy.iter().enumerate().map(|(place, version)| text(place, version.value));
    each.chain(copy.has_siblings().then(|| WholeValue::new(all))).collect()
}
