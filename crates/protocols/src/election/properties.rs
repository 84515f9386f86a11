//! What must hold some time after the last server has crashed or come back.
//!
//! Until the others have noticed it, there may be no leader, or two. And all this is promised only
//! if messages arrive in time: the algorithms take a slow server to be down.

use super::protocol_info::property;
use super::{Config, Election, election_time};
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Span, Time, Violations};

/// How many elections may follow a crash: the one that is under way, whose candidate has crashed;
/// the one that begins when that has timed out; and one for a server that has missed the result.
const ELECTIONS_MAX: u64 = 3;

/// What the checker remembers.
#[derive(Clone, Copy, Hash, Debug, Default)]
pub struct CheckerState {
    /// Which servers were up, as bits.
    up: u64,
    /// When one of them last crashed or came back.
    last_change: Time,
}

impl PropertyChecker<Election> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Election>,
        violations: &mut Violations,
    ) {
        let up = || nodes(0..cluster.config.servers).filter(|id| cluster.node(*id).is_some());
        let bits = up().map(|id| 1 << id.0).sum();
        if core::mem::replace(&mut self.up, bits) != bits {
            self.last_change = cluster.now;
        }
        let Some(period) = cluster.stable_period else { return };
        let since = self.last_change.max(period.since);
        let in_time = 2 * period.max_delay.0 < cluster.config.answer.0;
        let Some(node) = cluster.node(changed) else { return };
        let settling_time = settling_time(cluster.config);
        if !in_time || cluster.now <= since + settling_time {
            return;
        }
        if node.takes_part {
            // A server that checks on its leader before the last answer can be there begins one
            // election after the other. Otherwise they have to end.
            let hears_leader = 2 * period.max_delay.0 < cluster.config.watch.0;
            if hears_leader && cluster.now > since + Span(ELECTIONS_MAX * settling_time.0) {
                violations.report(property::ONE_LEADER, 0, changed, None);
            }
            return;
        }
        let other = up().find(|other| {
            let other = cluster.node(*other);
            other.is_some_and(|other| !other.takes_part && other.leader != node.leader)
        });
        if other.is_some() {
            violations.report(property::ONE_LEADER, 0, changed, other);
        }
        let highest = up().max_by_key(|id| cluster.config.number(*id));
        if other.is_none() && node.leader != highest {
            violations.report(property::HIGHEST_LEADS, 0, changed, highest);
        }
    }
}

/// A server notices after two periods that the leader does not answer. Then there is an election.
fn settling_time(config: &Config) -> Span {
    Span(4 * config.watch.0 + election_time(config).0)
}
