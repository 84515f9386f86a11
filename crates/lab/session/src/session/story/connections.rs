//! Which nodes reach each other, so that a gesture is checked by the network that it leads to.

use crate::session::Session;
use crate::session::network_gestures::change_cuts;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_sim::Party;

/// The network between the nodes in the picture.
pub(super) struct Connections {
    /// Each node with the number of its side.
    sides: Vec<(NodeId, Option<usize>)>,
    cuts: Vec<(NodeId, NodeId)>,
}

impl Connections {
    /// The network as it would be after these inputs.
    pub(super) fn after(session: &Session, inputs: &[Input]) -> Self {
        let (network, absent) =
            (session.timeline.branch_run().play.network(), session.timeline.absent_nodes());
        let (mut partition, mut cuts) = (&Input::cut(&network.sides()), network.cuts().to_vec());
        for input in inputs {
            if matches!(input, Input::Heal) {
                cuts.clear();
            }
            if matches!(input, Input::Heal | Input::Cut { .. }) {
                partition = input;
            }
            change_cuts(&mut cuts, input);
        }
        let groups = if let Input::Cut { groups } = partition { &groups[..] } else { &[] };
        let side = |node| groups.iter().position(|group| group.contains(&Party::Node(node)));
        let nodes =
            (0..).map(NodeId).take(session.timeline.nodes()).filter(|node| !absent.contains(node));
        Self { sides: nodes.map(|node| (node, side(node))).collect(), cuts }
    }

    /// For each ordered pair of nodes, whether no message gets through.
    pub(super) fn blocked(&self) -> Vec<bool> {
        let mut blocked = Vec::new();
        for (from, one) in &self.sides {
            for (to, other) in &self.sides {
                blocked.push(one != other || self.cuts.contains(&(*from, *to)));
            }
        }
        blocked
    }

    /// The nodes that change sides on the way to another partition. The largest groups stay.
    pub(super) fn movers(&self, target: &Self) -> Vec<NodeId> {
        let changes = self.sides.iter().zip(&target.sides).map(|(old, new)| (old.1, new.1));
        let (mut open, mut staying) = (Vec::from_iter(changes.clone()), Vec::new());
        while let Some(&(old, new)) =
            open.iter().max_by_key(|change| open.iter().filter(|other| other == change).count())
        {
            staying.push((old, new));
            open.retain(|other| other.0 != old && other.1 != new);
        }
        let moving = self.sides.iter().zip(changes).filter(|(_, change)| !staying.contains(change));
        moving.map(|((node, _), _)| *node).collect()
    }
}
