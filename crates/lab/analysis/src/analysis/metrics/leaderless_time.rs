//! How long a run was without a leader.

use faultline_kernel::{NodeId, Span, Time};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Progress, Record, World};

/// Plays a run, and adds up how long no node had one of some roles and reached a quorum. A leader
/// that is cut off does not know that it leads nothing; clients do.
pub(super) struct LeaderlessTime {
    /// The roles of nodes that lead.
    roles: &'static [u8],
    /// The notes after which no leader is needed.
    last_notes: &'static [u8],
    /// For each node, whether it has one of the roles.
    has_role: Vec<bool>,
    /// Whether there is a leader since the last event.
    has_leader: bool,
    needs_leader: bool,
    /// The time of the last event.
    since: Time,
    pub(super) total: Span,
}

impl LeaderlessTime {
    pub(super) fn begin(nodes: usize, roles: &'static [u8], last_notes: &'static [u8]) -> Self {
        Self {
            roles,
            last_notes,
            has_role: vec![false; nodes],
            has_leader: false,
            needs_leader: true,
            since: Time::ZERO,
            total: Span::ZERO,
        }
    }

    /// Plays on for at most so many events.
    pub(super) fn advance(
        &mut self,
        recording: &mut HeadlessRun,
        until: Time,
        events: u32,
    ) -> Progress {
        for _ in 0..events {
            let seen = recording.log().len();
            let progress = recording.play.run.advance(until, 1);
            let world = recording.play.run.head();
            let now = if progress == Progress::Done { until } else { world.now() };
            if self.needs_leader && !self.has_leader {
                self.total = self.total + now.since(self.since);
            }
            self.since = now;
            if progress != Progress::More {
                return progress;
            }
            let is_last = |record: &Record| {
                record.kind() == EventKind::Note && self.last_notes.contains(&record.subkind())
            };
            if recording.log().iter_from(seen).any(is_last) {
                self.needs_leader = false;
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
        self.has_leader = leaders.any(|(node, _)| world.reaches_quorum(node));
    }
}
