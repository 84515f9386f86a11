//! How nodes are drawn. The ids used here have their texts in `en.ftl`.
//!
//! The cells under a node are the nodes that it monitors: filled while it trusts one, hollow while
//! it suspects it.

use crate::detector::Config;
use crate::detector::heartbeats::format_thousandths;
use crate::detector::node_state::{Disk, Node};
use crate::detector::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, ShortText, StatusWord, StripCell, Value,
};

/// The limit on marks beside a node.
const MARKS_MAX: usize = 4;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let generation = Field::disk("life", disk.generation);
    let Some(node) = node else {
        return NodeView { fields: [generation].into(), ..NodeView::default() };
    };
    let peers = (0..).map(NodeId).zip(&node.peers).filter(|(about, _)| *about != member.id);
    let suspects: Vec<NodeId> =
        peers.clone().filter(|(_, peer)| peer.suspected).map(|(about, _)| about).collect();
    let mut fields = alloc::vec![
        generation,
        Field::memory("beats", node.own_heartbeat.sequence),
        Field::memory("suspected", suspects.len() as u64)
    ];
    let mut strip = Vec::new();
    for (about, peer) in peers {
        let word = if peer.suspected { "suspect" } else { "trusted" };
        fields.push(Field::memory("opinion", Value::Word(word)).about(about));
        fields.push(Field::memory("allowance", peer.suspicion_timeout).about(about));
        if config.accrual {
            fields.push(Field::memory("mean", peer.window.mean()).about(about));
            fields.push(Field::memory("deviation", peer.window.deviation(config)).about(about));
        }
        strip.push(StripCell {
            hue: u64::from(about.0) + 1,
            text: ShortText::format(format_args!("{about}")),
            state: if peer.suspected { CellState::Tentative } else { CellState::Settled },
        });
    }
    if config.accrual {
        fields.push(Field::memory("threshold", Value::Label(format_thousandths(config.threshold))));
    }
    let mark = |about: &NodeId| StatusWord { id: "suspects", about: Some(*about) };
    NodeView {
        role: if suspects.is_empty() { role::TRUSTING } else { role::SUSPICIOUS },
        strip,
        marks: suspects.iter().map(mark).take(MARKS_MAX).collect(),
        fields,
        ..NodeView::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::detector::heartbeats;
    use crate::shared::test_helpers::{RecordingCx, default_config};

    fn view_of(node: Option<&Node>) -> NodeView {
        let config = Config { accrual: true, ..default_config() };
        node_view(&config, node, &Disk { generation: 1 }, &NodeSpec::peer(0, "node"))
    }

    #[test]
    fn a_node_shows_which_nodes_it_suspects() {
        let mut cx = RecordingCx::with(0, default_config());
        let mut node = heartbeats::boot(&Disk::default(), &mut cx);
        let trusting = view_of(Some(&node));
        assert_eq!(
            (trusting.role, trusting.strip.len(), trusting.marks.len()),
            (role::TRUSTING, 3, 0)
        );
        node.peers[2].suspected = true;
        let suspicious = view_of(Some(&node));
        let is_hollow = |cell: &&StripCell| cell.state == CellState::Tentative;
        let hollow: Vec<u64> =
            suspicious.strip.iter().filter(is_hollow).map(|cell| cell.hue).collect();
        assert_eq!((suspicious.role, hollow), (role::SUSPICIOUS, [3].into()));
        assert_eq!(suspicious.marks, [StatusWord { id: "suspects", about: Some(NodeId(2)) }]);
        assert_eq!(view_of(None).fields.len(), 1);
    }
}
