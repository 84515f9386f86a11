//! What the nodes of a run are called.

use faultline_kernel::NodeId;
use faultline_session::{Session, describe};

/// The names of all nodes, in the order of their ids.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct NodeNames(pub(crate) Vec<String>);

impl NodeNames {
    /// Those of a session's run.
    pub(crate) fn of_run(session: &Session) -> Self {
        Self(describe::node_names(session.timeline()))
    }

    /// The name of a node, or else its id.
    pub(crate) fn of(&self, node: NodeId) -> String {
        self.0.get(node.index()).cloned().unwrap_or_else(|| node.to_string())
    }

    /// The names of several nodes, with commas between them.
    pub(crate) fn list(&self, nodes: &[NodeId]) -> String {
        nodes.iter().map(|node| self.of(*node)).collect::<Vec<_>>().join(", ")
    }
}
