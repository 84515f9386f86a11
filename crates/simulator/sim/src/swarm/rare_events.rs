//! The events of an event-driven swarm that are handled one by one: those of nodes with several at
//! an instant, and inputs. The loops for all others are in `event_hot_loops.rs`.

use super::environment::{Condition, SwarmEnvironment};
use super::event_cx::EventCx;
use super::event_driven::EventDriven;
use super::event_schedule::HeldForPausedNode;
use super::same_node_events::{EventKey, IN_WHEEL, MESSAGE, TIMER};
use super::{InputHandler, event_hot_loops};
use crate::queue::{EntryKind, QueueEntry};
use faultline_kernel::{NodeId, Protocol, RequestId, TimerName};

impl<P: Protocol> EventDriven<P> {
    pub(super) fn handle_event(&mut self, event: EventKey) {
        match event.kind() {
            MESSAGE => {
                if let Some(packed) = self.simultaneous.messages[event.index as usize].take() {
                    let Self { nodes, config, state, schedule, .. } = self;
                    event_hot_loops::handle_message::<P, false>(
                        nodes, config, state, schedule, packed,
                    );
                }
            }
            TIMER if event.index == IN_WHEEL => {
                let Self { nodes, config, state, schedule, .. } = self;
                event_hot_loops::fire_timer::<P, false>(
                    nodes,
                    config,
                    state,
                    schedule,
                    event.node(),
                );
            }
            _ => self.handle_queued(self.queued[event.index as usize]),
        }
    }

    /// Handles an event that was in the queue and not in the wheel.
    fn handle_queued(&mut self, entry: QueueEntry) {
        let (node, now) = (entry.node(), self.state.now);
        match entry.kind() {
            EntryKind::Timer if self.state.condition(node) == Condition::Up => {
                let key = entry.about();
                if self.schedule.timers.take_other_if_due(node, key, now) {
                    self.state.counts.current.timers += 1;
                    let timer = P::Timer::from_key(key);
                    self.handle(node, |node, cx| P::on_timer(node, timer, cx));
                }
            }
            // The node has crashed since the write began.
            EntryKind::Disk if u64::from(self.schedule.epoch(node)) != entry.tiebreak() => {}
            EntryKind::Disk if self.state.condition(node) == Condition::Paused => {
                self.schedule.hold(node, HeldForPausedNode::Disk(entry.tiebreak()));
            }
            EntryKind::Disk => self.handle(node, |_, cx| cx.complete_writes()),
            EntryKind::Request => {
                let id = RequestId(entry.about());
                if let Some(request) = self.schedule.released_requests.remove(&id) {
                    self.handle_request(node, id, request);
                }
            }
            // Clients of a swarm have no time-outs.
            EntryKind::ClientTimeout => {}
            EntryKind::Timer | EntryKind::Boot | EntryKind::Message => {}
        }
    }

    /// Runs a handler of a node that is up.
    fn handle(&mut self, me: NodeId, run: impl FnOnce(&mut P::Node, &mut EventCx<'_, P, false>)) {
        let Self { nodes, config, state, schedule, .. } = self;
        let node = &mut nodes[me.index()];
        let before = P::role(node);
        let mut cx = EventCx::begin(me, config, &mut *state, schedule);
        run(node, &mut cx);
        cx.end(node);
        state.record_role_change(me, before, P::role(node));
    }

    pub(super) fn boot(&mut self, me: NodeId) {
        let Self { nodes, config, state, schedule, .. } = self;
        let (disk, member) = (state.disks[me.index()].clone(), state.member(me));
        let mut cx = EventCx::<P, false>::begin(me, config, &mut *state, schedule);
        let mut node = P::boot(&disk, &member, &mut cx);
        cx.end(&mut node);
        if self.with_input_at_boot.remove(&me) {
            schedule.save_counters(state.now);
        }
        state.mark_up(me, P::role(&node));
        match nodes.get_mut(me.index()) {
            Some(previous) => *previous = node,
            None => nodes.push(node),
        }
    }
}

impl<P: Protocol> InputHandler<P> for EventDriven<P> {
    fn state(&mut self) -> &mut SwarmEnvironment<P> {
        &mut self.state
    }

    fn crash(&mut self, node: NodeId) {
        self.state.mark_down(node);
        self.schedule.crash(node, self.state.now);
    }

    fn restart(&mut self, node: NodeId) {
        // A node that has not started yet will start at this instant anyway.
        if node.index() < self.nodes.len() {
            self.boot(node);
        }
    }

    fn resume(&mut self, node: NodeId) {
        self.schedule.resume(node, self.state.now);
    }

    fn set_rate(&mut self, node: NodeId, rate_ppm: u32) {
        self.schedule.set_rate(node, self.state.now, rate_ppm);
    }

    fn handle_request(&mut self, node: NodeId, id: RequestId, request: P::Request) {
        match self.state.condition(node) {
            Condition::Up => self.handle(node, |node, cx| P::on_request(node, id, request, cx)),
            Condition::Paused => self.schedule.hold(node, HeldForPausedNode::Request(id, request)),
            Condition::Down => {}
        }
    }
}
