//! How long a run was without a leader.

use crate::HeadlessRun;
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{Condition, Progress, World};

/// The nodes whose votes decide, where a protocol keeps them apart from others.
const VOTER_CLASS: &str = "acceptor";

/// Plays a run, and adds up how long no node had one of some roles and reached a majority. A leader
/// that is cut off does not know that it leads nothing; clients do.
pub(super) struct LeaderlessTime {
    /// The roles of nodes that lead.
    roles: &'static [u8],
    voters: Vec<NodeId>,
    /// For each node, whether it has one of the roles.
    has_role: Vec<bool>,
    /// Whether there is a leader since the last event.
    has_leader: bool,
    /// The time of the last event.
    since: Time,
    pub(super) total: Span,
}

impl LeaderlessTime {
    pub(super) fn begin(recording: &HeadlessRun, roles: &'static [u8]) -> Self {
        let all = recording.members();
        let those = all.iter().filter(|member| member.class == VOTER_CLASS);
        let mut voters: Vec<NodeId> = those.map(|member| member.id).collect();
        if voters.is_empty() {
            voters = all.iter().map(|member| member.id).collect();
        }
        let has_role = vec![false; all.len()];
        // Before the first event there is no leader.
        Self { roles, voters, has_role, has_leader: false, since: Time::ZERO, total: Span::ZERO }
    }

    /// Plays on for at most so many events.
    pub(super) fn advance(
        &mut self,
        recording: &mut HeadlessRun,
        until: Time,
        events: u32,
    ) -> Progress {
        for _ in 0..events {
            let progress = recording.play.run.advance(until, 1);
            let world = recording.play.run.head();
            let now = if progress == Progress::Done { until } else { world.now() };
            if !self.has_leader {
                self.total = self.total + now.since(self.since);
            }
            self.since = now;
            if progress != Progress::More {
                return progress;
            }
            self.look(world);
        }
        Progress::More
    }

    /// Looks who leads after an event.
    fn look(&mut self, world: &World) {
        let has_role = |node| self.roles.contains(&world.node_view(node).role);
        let nodes = (0..).map(NodeId);
        match world.touched() {
            Some(node) => self.has_role[node.index()] = has_role(node),
            None => nodes.zip(&mut self.has_role).for_each(|(node, has)| *has = has_role(node)),
        }
        let mut leaders = (0..).map(NodeId).zip(&self.has_role).filter(|(_, has)| **has);
        self.has_leader = leaders.any(|(node, _)| reaches_majority(world, node, &self.voters));
    }
}

/// Whether a node runs and can exchange messages with more than half of the voters, of which it may
/// be one.
fn reaches_majority(world: &World, node: NodeId, voters: &[NodeId]) -> bool {
    let is_up = |node| world.condition(node) == Condition::Up;
    let network = world.network();
    let reaches = |voter: &&NodeId| {
        let open = !network.is_cut(node, **voter) && !network.is_cut(**voter, node);
        is_up(**voter) && (**voter == node || open)
    };
    is_up(node) && voters.iter().filter(reaches).count() * 2 > voters.len()
}
