//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::mutex::Config;
use crate::mutex::config::{Algorithm, COORDINATOR};
use crate::mutex::node_state::{Disk, Node, OwnRequest, Timestamp};
use crate::mutex::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeSpec, NodeView, NumberBadge, ShortText, StatusWord, StripCell, VoteCount,
};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let own = node.and_then(|node| node.own.as_ref());
    NodeView {
        role: own.map_or(role::IDLE, |own| if own.inside { role::INSIDE } else { role::WAITING }),
        badge: node.filter(|_| config.has_clocks()).map(|_| NumberBadge { number: disk.clock }),
        vote_count: own.filter(|own| !own.inside).and_then(|own| vote_count(config, own)),
        strip: node.map(|node| strip(config, node)).unwrap_or_default(),
        marks: marks(config, disk, member),
        fields: fields(config, node, disk),
        ..NodeView::default()
    }
}

fn vote_count(config: &Config, own: &OwnRequest) -> Option<VoteCount> {
    let permitters = config.permitters(own.at.node);
    let enough = u32::try_from(permitters.len()).unwrap_or(u32::MAX);
    let yes = permitters.into_iter().filter(|node| own.permissions.contains(node)).collect();
    let no = own.failed.keys().copied().collect();
    (enough > 1).then_some(VoteCount { yes, no, of: enough, enough })
}

/// The requests that the node keeps, in the order in which they are to enter; first the one that it
/// has let in.
fn strip(config: &Config, node: &Node) -> Vec<StripCell> {
    let cell = |request: Timestamp, state| StripCell {
        hue: u64::from(request.node.0) + 1,
        text: match config.has_clocks() {
            true => ShortText::format(format_args!("{}:{}", request.node, request.clock)),
            false => ShortText::format(format_args!("{}", request.node)),
        },
        state,
    };
    if config.algorithm == Algorithm::Lamport {
        let mut queue: Vec<Timestamp> = node.known_requests().collect();
        queue.sort_unstable();
        return queue.into_iter().map(|request| cell(request, CellState::Tentative)).collect();
    }
    let granted = node.durable.granted.map(|grant| cell(grant.request, CellState::Settled));
    let waiting = node.waiting.iter().map(|request| cell(*request, CellState::Tentative));
    granted.into_iter().chain(waiting).collect()
}

fn marks(config: &Config, disk: &Disk, member: &NodeSpec) -> Vec<StatusWord> {
    let coordinates = config.algorithm == Algorithm::Coordinator && member.id == COORDINATOR;
    let mark = |is_on: bool, id| is_on.then_some(StatusWord { id, about: None });
    let marks = [mark(coordinates, "coordinator"), mark(disk.has_token, "has-token")];
    marks.into_iter().flatten().collect()
}

fn fields(config: &Config, node: Option<&Node>, disk: &Disk) -> Vec<Field> {
    let mut fields = Vec::new();
    if config.has_clocks() {
        fields.push(Field::disk("clock", disk.clock));
    }
    if config.algorithm == Algorithm::TokenRing {
        fields.push(Field::disk("token", disk.token));
    }
    if let Some(grant) = disk.granted {
        fields.push(Field::disk("granted", grant.request.node));
    }
    let Some(node) = node else { return fields };
    fields.push(Field::memory("entries", node.entries));
    if !matches!(config.algorithm, Algorithm::TokenRing | Algorithm::Lamport) {
        let waiting = u32::try_from(node.waiting.len()).unwrap_or(u32::MAX);
        fields.push(Field::memory("waiting", waiting));
    }
    if config.has_clocks() {
        fields.push(Field::memory("request", node.own.as_ref().map(|own| own.at.clock)));
    }
    fields
}
