//! What must hold, checked whenever a general has decided.
//!
//! No protocol keeps the first property when messages can be lost (Akkoyunlu, Ekanadham and Huber
//! 1975; Gray 1978). So it is promised only for a network that loses and delays nothing, and only
//! to generals who have not crashed since the plan was made: see `needs_synchrony` in
//! `node_state.rs`. It is checked always, to show where it breaks.
//!
//! Two generals who never attack would keep it as well. That is why there is a second property.

use super::node_state::KnownPlan;
use super::protocol_info::property;
use super::{Generals, Node};
use crate::shared::declare::progress_deadlines::stable_period;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Time, Violations};

/// What the checker remembers: the plan on which each general has last decided, last attacked, and
/// last stayed in camp without having crashed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    decided: [Option<Time>; 2],
    attacked: [Option<Time>; 2],
    stayed: [Option<Time>; 2],
}

impl PropertyChecker<Generals> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Generals>,
        violations: &mut Violations,
    ) {
        let Some(node) = cluster.node(changed) else { return };
        let Some(plan) = node.plan else { return };
        let (config, other) = (cluster.config, NodeId(1 - changed.0));
        let has_run = |node: &Node, attack_at| node.started_at <= attack_at - config.attack_after;
        if let Some(attack_at) = self.attacked[other.index()]
            && self.decided[changed.index()] < Some(attack_at)
            && attack_at < plan.attack_at
            && has_run(node, attack_at)
            && cluster.node(other).is_some_and(|other| has_run(other, attack_at))
        {
            // A new plan has replaced the one on which the other general has attacked.
            violations.report(property::BOTH_OR_NEITHER, attack_at.0, other, Some(changed));
        }
        let Some(attacked) = plan.attacked else { return };
        if self.decided[changed.index()].replace(plan.attack_at) == Some(plan.attack_at) {
            return;
        }
        self.attacked[changed.index()] = attacked.then_some(plan.attack_at);
        if !has_run(node, plan.attack_at) {
            return;
        }
        self.stayed[changed.index()] = (!attacked).then_some(plan.attack_at);
        let planned_at = plan.attack_at - config.attack_after;
        let other_node = cluster.node(other).filter(|other| has_run(other, plan.attack_at));
        if attacked {
            // Both decide at the same time, so the other one may be about to. Or he has attacked,
            // and has made his next plan in the same instant.
            let has_attacked = self.attacked[other.index()] == Some(plan.attack_at);
            let joins = |known: KnownPlan| {
                known.attack_at == plan.attack_at
                    && known.attacked.unwrap_or(known.is_confirmed_for(other, config))
            };
            let stays = self.stayed[other.index()] == Some(plan.attack_at)
                || other_node.is_some_and(|other| !has_attacked && !other.plan.is_some_and(joins));
            if stays {
                let place = plan.attack_at.0;
                violations.report(property::BOTH_OR_NEITHER, place, changed, Some(other));
            }
        } else if other_node.is_some() && all_messages_arrive(planned_at, cluster) {
            violations.report(property::ATTACK_IF_ALL_ARRIVE, plan.attack_at.0, changed, None);
        }
    }
}

/// Whether no message about a plan can have been lost or late.
fn all_messages_arrive(planned_at: Time, cluster: &ClusterState<'_, Generals>) -> bool {
    stable_period(cluster).is_some_and(|period| {
        let exchange = u64::from(cluster.config.last_message()) * period.max_delay.0;
        period.since <= planned_at && cluster.now.since(planned_at).0 > exchange
    })
}

#[cfg(test)]
mod tests {
    use super::super::Config;
    use super::*;
    use crate::shared::test_helpers::default_config;
    use alloc::vec::Vec;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig, Span, StablePeriod};

    const PERIOD: StablePeriod = StablePeriod { since: Time::ZERO, max_delay: Span::millis(15) };

    /// The properties that break when the two generals have decided so: `None` knows of no plan.
    fn broken(decisions: [Option<bool>; 2], stable_period: Option<StablePeriod>) -> Vec<u8> {
        broken_after(Time::ZERO, decisions, stable_period)
    }

    /// The same if the second general was started at this time.
    fn broken_after(
        started_at: Time,
        decisions: [Option<bool>; 2],
        stable_period: Option<StablePeriod>,
    ) -> Vec<u8> {
        let config: Config = default_config();
        let attack_at = Time(200_000);
        let node = |attacked: Option<bool>, started_at| Node {
            started_at,
            plan: attacked.map(|_| KnownPlan { attack_at, received: 0, attacked }),
            attacks: 0,
            client: None,
        };
        let nodes = [node(decisions[0], Time::ZERO), node(decisions[1], started_at)];
        let storages = nodes.map(|node| NodeStorage { node: Some(node), disk: () });
        let cluster = ClusterState {
            config: &config,
            members: &config.members(),
            storages: &storages,
            now: attack_at,
            stable_period,
            faults: Connectivity::NONE,
        };
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        for general in [0, 1, 0] {
            state.check(NodeId(general), &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn a_general_who_attacks_alone_breaks_the_property() {
        assert_eq!(broken([Some(true), Some(true)], None), []);
        assert_eq!(broken([Some(false), None], None), []);
        for alone in [[Some(true), None], [Some(true), Some(false)], [Some(false), Some(true)]] {
            assert_eq!(broken(alone, None), [property::BOTH_OR_NEITHER], "{alone:?}");
        }
        let crashed = broken_after(Time(100_000), [Some(true), None], None);
        assert_eq!(crashed, [], "the second general has crashed since the plan was made");
    }

    #[test]
    fn they_may_stay_only_if_a_message_can_have_been_lost() {
        let neither = [Some(false), None];
        assert_eq!(broken(neither, Some(PERIOD)), [property::ATTACK_IF_ALL_ARRIVE]);
        let late = StablePeriod { since: Time(1), ..PERIOD };
        assert_eq!(broken(neither, Some(late)), []);
        let slow = StablePeriod { max_delay: Span::millis(100), ..PERIOD };
        assert_eq!(broken(neither, Some(slow)), []);
    }
}
