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
