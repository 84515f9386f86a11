//! What must hold at every moment, checked whenever a node has changed.

use super::Echo;
use super::protocol_info::property;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Violations};

/// What the checker remembers: each node as it was when it was last checked.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    last_seen: alloc::vec::Vec<LastSeen>,
}

#[derive(Clone, Hash, Debug, Default)]
struct LastSeen {
    asking: Option<u32>,
    echoes: u32,
}

impl PropertyChecker<Echo> for CheckerState {
    /// A node accepts a number only if it was waiting for one.
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Echo>,
        violations: &mut Violations,
    ) {
        self.last_seen.resize(cluster.members.len(), LastSeen::default());
        let before = &mut self.last_seen[changed.index()];
        // A node that is down has forgotten how many numbers came back.
        let after = cluster.node(changed).map_or_else(LastSeen::default, |node| LastSeen {
            asking: node.asking,
            echoes: node.echoes,
        });
        if after.echoes > before.echoes && before.asking.is_none() {
            violations.report(property::ONLY_WHAT_WAS_ASKED, after.echoes.into(), changed, None);
        }
        *before = after;
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Config, Disk, Node};
    use super::*;
    use crate::shared::test_helpers::default_config;
    use faultline_kernel::{NodeStorage, ProtocolConfig, Time};

    /// The properties that are broken when the first node goes through these states.
    fn violated(states: &[Node]) -> alloc::vec::Vec<u8> {
        let config: Config = default_config();
        let members = config.members();
        let mut state = CheckerState::default();
        let mut violations = Violations::default();
        for node in states {
            let storages = [NodeStorage { node: Some(node.clone()), disk: Disk::default() }];
            let cluster = ClusterState {
                config: &config,
                members: &members,
                storages: &storages,
                now: Time::ZERO,
                stable_period: None,
                faults: faultline_kernel::Connectivity::NONE,
            };
            state.check(NodeId(0), &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn a_word_that_comes_back_unasked_is_a_violation() {
        let asking = Node { asking: Some(7), ..Node::default() };
        let echoed = Node { echoes: 1, ..Node::default() };
        assert_eq!(violated(&[asking, echoed.clone()]), []);
        assert_eq!(violated(&[Node::default(), echoed]), [property::ONLY_WHAT_WAS_ASKED]);
    }
}
