//! Choices that a scenario makes for a node: its next partners, and the numbers of its ballots.

use crate::world::World;
use faultline_kernel::{NodeId, ShortText};

#[derive(Clone, Default)]
pub(crate) struct GivenChoices {
    /// Each node with a partner that it has yet to pick, in the order in which they were given.
    pub(crate) partners: Vec<(NodeId, NodeId)>,
    /// See [`faultline_kernel::Cx::given_ballots`].
    pub(crate) ballots: Vec<(NodeId, ShortText)>,
}

impl GivenChoices {
    /// Takes the next partner of a node. One that is not among the first `count` nodes waits.
    #[cold]
    pub(crate) fn take_partner(&mut self, node: NodeId, count: u32) -> Option<NodeId> {
        let fits = |(picker, partner): &(NodeId, NodeId)| *picker == node && partner.0 < count;
        let index = self.partners.iter().position(fits)?;
        Some(self.partners.remove(index).1)
    }
}

impl World {
    /// The partners that were given and not picked yet, each after the node that is to pick it.
    #[must_use]
    pub fn given_partners(&self) -> &[(NodeId, NodeId)] {
        &self.state.given.partners
    }
}
