//! How generals are drawn. The ids used here have their texts in `en.ftl`.

use crate::byzantine::config::COMMANDER;
use crate::byzantine::message::Order;
use crate::byzantine::node_state::{KnownOrder, Node};
use crate::byzantine::protocol_info::role;
use crate::byzantine::{Config, oral_messages};
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeId, NodeSpec, NodeView, ShortText, StripCell};

/// A general; `node` is `None` while he is down.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, member: &NodeSpec) -> NodeView {
    let known_order = node.and_then(|node| node.known_order.as_ref());
    let role = match known_order.map(|known| known.decided) {
        _ if config.is_traitor(member.id) => role::TRAITOR,
        None => role::IN_CAMP,
        Some(None) => role::UNDECIDED,
        Some(Some(Order::Attack)) => role::ATTACKS,
        Some(Some(Order::Retreat)) => role::RETREATS,
    };
    let votes = known_order.map(|known| votes(config, known, member.id)).unwrap_or_default();
    let count = |wanted| votes.iter().filter(|(_, order)| *order == wanted).count() as u64;
    let heard = known_order.map(|known| known.heard.len() as u64);
    NodeView {
        role,
        strip: known_order.map(|known| strip(known, &votes)).unwrap_or_default(),
        fields: Vec::from([
            Field::memory("attack", known_order.map(|_| count(Order::Attack))),
            Field::memory("retreat", known_order.map(|_| count(Order::Retreat))),
            Field::memory("heard", heard.filter(|_| member.id != COMMANDER)),
        ]),
        ..NodeView::default()
    }
}

/// What counts when this general decides, and from whom he has it.
///
/// With oral messages that is one report from each of the others. Until the last round is over, it
/// is what each of them has told him directly.
pub(crate) fn votes(config: &Config, known_order: &KnownOrder, me: NodeId) -> Vec<(NodeId, Order)> {
    if known_order.decided.is_some() && me != COMMANDER && !config.signed {
        return oral_messages::votes(known_order, &[COMMANDER], me, config);
    }
    let reports = known_order.heard.iter().filter(|(path, _)| config.signed || path.len() <= 2);
    reports.filter_map(|(path, order)| Some((*path.last()?, *order))).collect()
}

fn strip(known_order: &KnownOrder, votes: &[(NodeId, Order)]) -> Vec<StripCell> {
    let state = match known_order.decided {
        Some(_) => CellState::Settled,
        None => CellState::Tentative,
    };
    let cell = |(from, order): &(NodeId, Order)| {
        let (hue, letter) = match order {
            Order::Attack => (1, 'A'),
            Order::Retreat => (2, 'R'),
        };
        StripCell { hue, text: ShortText::format(format_args!("{from} {letter}")), state }
    };
    votes.iter().map(cell).collect()
}
