//! What must hold, checked whenever a loyal lieutenant has decided: the interactive consistency
//! conditions IC1 and IC2 of the paper.
//!
//! They are promised if the algorithm copes with so many traitors, and if every message arrives in
//! time: see `needs_synchrony` in `config.rs`. They are checked always, to show where they break.
//! But a loyal general who crashes while an order is passed on may have told only some of the
//! others, as a traitor would. So he is counted as one, and if there are too many then, nothing is
//! checked. A lieutenant who crashes after he has decided stays loyal.

use super::config::COMMANDER;
use super::message::Order;
use super::protocol_info::property;
use super::{Byzantine, Node};
use crate::shared::collections::shared_map::SharedMap;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Time, Violations};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// What each general has decided on each order, which is known by its time; `None` if he had
    /// crashed since it was given. A general himself forgets that with the next order or a crash.
    decisions: SharedMap<(Time, NodeId), Option<Order>>,
}

impl PropertyChecker<Byzantine> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Byzantine>,
        violations: &mut Violations,
    ) {
        let Some(known_order) = cluster.node(changed).and_then(|node| node.known_order.as_ref())
        else {
            return;
        };
        let Some(decided) = known_order.decided else { return };
        let began_at = known_order.began_at;
        if self.decisions.get((began_at, changed)).is_some() {
            return;
        }
        let running = |general| cluster.node(general).filter(|node| node.started_at <= began_at);
        self.decisions.insert((began_at, changed), running(changed).map(|_| decided));
        if changed == COMMANDER || running(changed).is_none() {
            return;
        }
        let config = cluster.config;
        let decision = |general| self.decisions.get((began_at, general)).copied().flatten();
        // The commander decides before he sends his order, so he may crash before it is out.
        let has_finished = |general| general != COMMANDER && decision(general).is_some();
        let (loyal, crashed): (Vec<_>, Vec<_>) = config
            .not_on(&config.traitors)
            .partition(|general| running(*general).is_some() || has_finished(*general));
        if !crashed.is_empty() && !config.copes_with(config.traitors.len() + crashed.len()) {
            return;
        }
        // A message that takes a whole round arrives in the instant in which the others decide.
        let may_still_hear = cluster.stable_period.is_some_and(|it| it.max_delay == config.round);
        let has_heard =
            |node: &Node| node.known_order.as_ref().is_some_and(|it| it.began_at >= began_at);
        for other in loyal {
            let node = running(other).filter(|node| has_heard(node) || !may_still_hear);
            let done = decision(other).or_else(|| done_by(node?, began_at));
            if done.is_some_and(|done| done != decided) {
                let broken = match other {
                    COMMANDER => property::LOYAL_COMMANDER,
                    _ => property::SAME_ORDER,
                };
                violations.report(broken, began_at.0, changed, Some(other));
            }
        }
    }
}

/// What a general does on an order; `None` if he has not decided yet, or if he has a newer one.
/// If he has not even heard of the order when another one decides, he does nothing: he retreats.
fn done_by(node: &Node, began_at: Time) -> Option<Order> {
    match &node.known_order {
        Some(known_order) if known_order.began_at > began_at => None,
        Some(known_order) if known_order.began_at == began_at => known_order.decided,
        _ => Some(Order::Retreat),
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{ATTACK, config, known_order_of};
    use super::*;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// The properties that break when the generals have decided so. The last one is a traitor.
    /// `None` has never heard of the order. `crashed` was started after it.
    fn broken(decisions: &[Option<Order>], crashed: Option<usize>) -> Vec<u8> {
        let generals = decisions.len() as u64 + 1;
        let config = config(&[("generals", generals), ("traitor", generals)]);
        let node = |(place, decided): (usize, &Option<Order>)| Node {
            started_at: Time(u64::from(crashed == Some(place)) * 500),
            known_order: decided.map(|order| known_order_of(Time(100), order)),
            client: None,
        };
        let traitor = Node { started_at: Time::ZERO, known_order: None, client: None };
        let nodes = decisions.iter().enumerate().map(node).chain([traitor]);
        let storages: Vec<_> =
            nodes.map(|node| NodeStorage::<Byzantine> { node: Some(node), disk: () }).collect();
        let cluster = ClusterState {
            config: &config,
            members: &config.members(),
            storages: &storages,
            now: Time(1_000),
            stable_period: None,
            faults: Connectivity::NONE,
        };
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        for general in [0, 1, 1] {
            state.check(NodeId(general), &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    const RETREAT: Option<Order> = Some(Order::Retreat);

    #[test]
    fn a_loyal_lieutenant_does_what_the_loyal_commander_and_the_others_do() {
        let attack = Some(ATTACK);
        assert_eq!(broken(&[attack, attack, attack], None), []);
        let both = [property::LOYAL_COMMANDER, property::SAME_ORDER];
        assert_eq!(broken(&[attack, RETREAT, attack], None), both);
        assert_eq!(broken(&[attack, attack, RETREAT], None), [property::SAME_ORDER]);
        assert_eq!(broken(&[attack, attack, None], None), [property::SAME_ORDER]);
        assert_eq!(broken(&[RETREAT, RETREAT, None], None), []);
    }

    #[test]
    fn a_general_who_crashes_counts_as_a_traitor() {
        let decisions = [Some(ATTACK), RETREAT, Some(ATTACK)];
        assert_eq!(broken(&decisions, Some(2)), [], "with two traitors nothing is promised");
        assert_eq!(broken(&decisions, Some(1)), []);
    }
}
