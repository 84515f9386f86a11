//! Which roles a node has. Its picture shows only the one that matters most at the moment.

use super::stage::Stage;
use crate::base::vocabulary::look_up;
use faultline_kernel::{NodeId, RoleKind, RoleShape};
use faultline_sim::Condition as Health;

impl Stage<'_> {
    /// The role that a node shows, and then those which that one hides.
    fn roles(&self, node: NodeId) -> impl Iterator<Item = &'static RoleKind> + use<> {
        let (world, kinds) = (self.world(), self.cast.about().roles);
        let all = std::iter::once(world.node_view(node).role).chain(world.hidden_roles(node));
        all.map(move |role| &kinds[usize::from(role)])
    }

    /// Whether a node has a role, whatever it shows.
    pub(super) fn has_role(&self, node: NodeId, wanted: &str) -> bool {
        let (world, vocabulary) = (self.world(), self.cast.vocabulary);
        let lists =
            |table, key, id| look_up::<&[&str]>(table, key).is_some_and(|it| it.contains(&id));
        if world.condition(node) == Health::Down && !vocabulary.lasting_roles.contains(&wanted) {
            return false;
        }
        let roles = Vec::from_iter(self.roles(node).map(|role| role.id));
        roles.contains(&wanted)
            || lists(vocabulary.role_includes, wanted, roles[0])
            || lists(vocabulary.class_roles, world.members()[node.index()].class, wanted)
    }

    /// The leader of the highest term. One that is paused is meant only if none is running.
    pub(super) fn leader(&self) -> Option<NodeId> {
        self.foremost(|node| self.roles(node).any(|role| role.shape == RoleShape::Crowned))
    }

    /// Of the nodes that pass a test and are not down, a running one with the highest term or view.
    pub(super) fn foremost(&self, passes: impl Fn(NodeId) -> bool) -> Option<NodeId> {
        let world = self.world();
        let is_meant = |node: &NodeId| world.condition(*node) != Health::Down && passes(*node);
        let rank = |node: &NodeId| {
            (self.is_up(*node), world.node_view(*node).badge.map(|badge| badge.number))
        };
        self.cast.nodes().filter(is_meant).max_by_key(rank)
    }
}
