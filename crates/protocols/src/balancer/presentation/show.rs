//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::balancer::Config;
use crate::balancer::config::BALANCER;
use crate::balancer::forwarding::number;
use crate::balancer::node_state::{Balancer, Node, Worker};
use crate::balancer::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, ShortText, StatusWord, StripCell,
};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, member: &NodeSpec) -> NodeView {
    let is_database = Some(member.id) == config.database_node();
    match node {
        Some(Node::Balancer(node)) => NodeView {
            role: role::BALANCER,
            marks: marks(config, node),
            fields: balancer_fields(config, node),
            ..NodeView::default()
        },
        Some(Node::Worker(node)) => NodeView {
            role: match node.queue.is_empty() {
                _ if is_database => role::DATABASE,
                true => role::IDLE,
                false => role::BUSY,
            },
            strip: queue(node),
            strip_is_queue: true,
            fields: [
                Field::memory("queue", node.queue.len() as u32),
                Field::memory("done", node.done),
            ]
            .into(),
            ..NodeView::default()
        },
        None => NodeView {
            role: match member.id {
                BALANCER => role::BALANCER,
                _ if is_database => role::DATABASE,
                _ => role::IDLE,
            },
            ..NodeView::default()
        },
    }
}

/// The database is idle or busy, as the servers are.
pub(crate) fn hidden_roles(node: Option<&Node>) -> Vec<u8> {
    let Some(Node::Worker(worker)) = node else { return Vec::new() };
    Vec::from([if worker.queue.is_empty() { role::IDLE } else { role::BUSY }])
}

/// The request on which the node works, and those that wait.
fn queue(node: &Worker) -> Vec<StripCell> {
    let cell = |(place, number): (usize, u32)| StripCell {
        hue: 1,
        text: ShortText::format(format_args!("{number}")),
        state: if place == 0 { CellState::Settled } else { CellState::Tentative },
    };
    node.queue.iter().map(|queued| number(queued.request)).enumerate().map(cell).collect()
}

/// The servers that the balancer does not use.
fn marks(config: &Config, balancer: &Balancer) -> Vec<StatusWord> {
    let nodes = (BALANCER.0 + 1..).map(NodeId);
    let unused = balancer.servers.iter().zip(nodes).filter(|(server, _)| !server.is_used(config));
    unused.map(|(_, node)| StatusWord { id: "cannot-reach", about: Some(node) }).collect()
}

fn balancer_fields(config: &Config, balancer: &Balancer) -> Vec<Field> {
    /// With more servers the panel would be too long.
    const LISTED_MAX: usize = 16;
    let nodes = (BALANCER.0 + 1..).map(NodeId);
    let load =
        balancer.servers.iter().zip(nodes).take(LISTED_MAX).map(|(server, node)| {
            Field::memory(load_field(config), server.load(config)).about(node)
        });
    core::iter::once(Field::memory("open", balancer.open.len() as u32)).chain(load).collect()
}

/// The loads of all servers, of which the panel lists only the first.
pub(crate) fn whole_field(config: &Config, node: &Node, id: &str) -> Option<Vec<WholeValue>> {
    let Node::Balancer(balancer) = node else { return None };
    let servers = balancer.servers.iter().zip((BALANCER.0 + 1..).map(NodeId));
    let loads = servers.map(|(server, node)| WholeValue::new([server.load(config)]).about(node));
    (id == load_field(config)).then(|| loads.collect())
}

fn load_field(config: &Config) -> &'static str {
    if config.reported_loads { "reported" } else { "load" }
}
