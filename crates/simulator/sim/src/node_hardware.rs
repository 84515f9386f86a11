//! The part of a node that does not depend on its protocol: condition, clock, timers and disk
//! queue.

use crate::clock::Clock;
use crate::disk_queue::DiskQueue;
use crate::queue::{EntryKind, Queue, QueueEntry};
use faultline_kernel::{NodeId, Span, Time};

/// The condition of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Condition {
    /// It has not started yet, or it has crashed.
    #[default]
    Down,
    /// It runs.
    Up,
    /// It is paused: messages, requests and timers wait until it resumes.
    Paused,
}

/// A timer that is set, as the caller sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerView {
    /// Its name: [`faultline_kernel::TimerName::key`].
    pub key: u32,
    /// Its kind: an index into [`faultline_kernel::ProtocolInfo::timers`].
    pub kind: u8,
    /// The other node, for timers of which there is one for each peer.
    pub about: Option<NodeId>,
    /// When it was set.
    pub set_at: Time,
    /// When it runs out.
    pub deadline: Time,
}

/// How many timers a node keeps, set or not, before it removes those that are over.
const TIMERS_KEPT: usize = 32;

/// A timer. It has at most one valid queue entry. If the timer is set again to a later time that
/// entry stays, and when it comes up too early it is queued again. With an entry for each
/// setting, a timer that every heartbeat resets would fill the queue with stale ones.
#[derive(Clone, Copy, Debug)]
struct Timer {
    key: u32,
    /// The event in which it was set.
    set_by: u32,
    set_at: Time,
    /// When it runs out; `None` while it is not set.
    deadline: Option<Time>,
    /// The time of its valid queue entry, if it has one.
    queued: Option<Time>,
}

/// The state of a node that does not depend on its protocol.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeHardware {
    pub(crate) condition: Condition,
    pub(crate) clock: Clock,
    /// The number of crashes. Writes of an earlier epoch are stale.
    pub(crate) epoch: u32,
    /// The number of writes that the disk is working on; 0 while it is idle.
    pub(crate) writing: usize,
    /// What waits until writes are durable.
    pub(crate) outbox: DiskQueue,
    /// The queue entries that came up while the node was paused.
    pub(crate) backlog: Vec<QueueEntry>,
    timers: Vec<Timer>,
    /// When it last sent messages, and the last ordinal for each receiver at that instant.
    sent_at: Time,
    sent: Vec<(NodeId, u16)>,
    /// Numbers the random values of the node, by its own clock.
    pub(crate) node_draws: PerInstantCounter,
    /// Numbers the random values of its disk, by true time.
    pub(crate) disk_draws: PerInstantCounter,
}

/// A counter that starts again from 0 at each instant.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PerInstantCounter {
    at: Time,
    next: u64,
}

impl PerInstantCounter {
    /// The next number at this instant.
    pub(crate) fn next(&mut self, now: Time) -> u64 {
        if self.at != now {
            *self = Self { at: now, next: 0 };
        }
        self.next += 1;
        self.next - 1
    }
}

impl NodeHardware {
    /// The ordinal of the next message to `to` at this instant, from 0.
    pub(crate) fn ordinal(&mut self, now: Time, to: NodeId) -> u16 {
        if self.sent_at != now {
            self.sent_at = now;
            self.sent.clear();
        }
        // A broadcast sends in the order of members, so usually this comparison is enough.
        if self.sent.last().is_none_or(|(last, _)| *last < to) {
            self.sent.push((to, 0));
            return 0;
        }
        match self.sent.binary_search_by_key(&to, |(node, _)| *node) {
            Ok(place) => {
                self.sent[place].1 = self.sent[place].1.saturating_add(1);
                self.sent[place].1
            }
            Err(place) => {
                self.sent.insert(place, (to, 0));
                0
            }
        }
    }

    /// Whether the node has never started.
    pub(crate) fn is_new(&self) -> bool {
        self.condition == Condition::Down && self.epoch == 0
    }

    /// Sets a timer that runs out after `span` by the node's own clock.
    pub(crate) fn set_timer(
        &mut self,
        queue: &mut Queue,
        node: NodeId,
        key: u32,
        now: Time,
        span: Span,
        set_by: u32,
    ) {
        let deadline = now + self.clock.real(span);
        let timer = self.timer(key);
        timer.set_by = set_by;
        timer.set_at = now;
        timer.arm(queue, node, deadline);
    }

    pub(crate) fn cancel_timer(&mut self, key: u32) {
        if let Some(timer) = self.timers.iter_mut().find(|timer| timer.key == key) {
            timer.deadline = None;
        }
    }

    /// Whether this queue entry is valid: the timer really runs out at its time.
    pub(crate) fn is_due(&self, entry: QueueEntry) -> bool {
        let timer = self.timers.iter().find(|timer| timer.key == entry.about());
        self.condition == Condition::Up
            && timer.is_some_and(|timer| {
                timer.queued == Some(entry.time) && timer.deadline == Some(entry.time)
            })
    }

    /// Removes the timer of an entry that has left the queue, and returns the event that set it.
    pub(crate) fn expire(&mut self, entry: QueueEntry) -> u32 {
        let timer = self.timer(entry.about());
        timer.queued = None;
        timer.deadline = None;
        timer.set_by
    }

    /// Queues a timer again whose entry has left the queue too early. While the node is paused this
    /// does nothing: [`NodeHardware::rearm`] queues its timers when it resumes.
    pub(crate) fn requeue(&mut self, queue: &mut Queue, entry: QueueEntry) {
        let up = self.condition == Condition::Up;
        let timer = self.timers.iter_mut().find(|timer| timer.key == entry.about());
        let Some(timer) = timer.filter(|timer| timer.queued == Some(entry.time)) else { return };
        timer.queued = None;
        if let Some(deadline) = timer.deadline.filter(|_| up) {
            timer.arm(queue, entry.node(), deadline);
        }
    }

    /// Notes that an entry has left the queue although its timer has not run out.
    pub(crate) fn unqueue(&mut self, entry: QueueEntry) {
        if let Some(timer) = self.timers.iter_mut().find(|timer| timer.key == entry.about()) {
            timer.queued.take_if(|queued| *queued == entry.time);
        }
    }

    /// Makes all timers run out later.
    pub(crate) fn postpone_timers(&mut self, now: Time, by: Span) {
        for timer in &mut self.timers {
            timer.set_at += by;
            timer.deadline = timer.deadline.map(|deadline| deadline.max(now) + by);
        }
    }

    /// Makes a timer run out now, if it is set, because of `event`. Returns its former cause.
    pub(crate) fn fire(
        &mut self,
        queue: &mut Queue,
        node: NodeId,
        key: u32,
        now: Time,
        event: u32,
    ) -> Option<u32> {
        let timer = self.timers.iter_mut().find(|timer| timer.key == key);
        let timer = timer.filter(|timer| timer.deadline.is_some())?;
        timer.arm(queue, node, now);
        Some(std::mem::replace(&mut timer.set_by, event))
    }

    /// Queues all timers after a pause. Those that ran out meanwhile run out now.
    pub(crate) fn rearm(&mut self, queue: &mut Queue, node: NodeId, now: Time) {
        for timer in &mut self.timers {
            if let Some(deadline) = timer.deadline {
                timer.queued = None;
                timer.arm(queue, node, deadline.max(now));
            }
        }
    }

    /// Changes the rate of the clock, and with it the true time at which each timer runs out.
    pub(crate) fn set_rate(&mut self, queue: &mut Queue, node: NodeId, now: Time, rate_ppm: u32) {
        let before = self.clock;
        self.clock.set_rate(now, rate_ppm);
        for timer in &mut self.timers {
            let Some(deadline) = timer.deadline.filter(|deadline| *deadline > now) else {
                continue;
            };
            let local = before.local(deadline).since(before.local(now));
            let deadline = now + self.clock.real(local);
            timer.arm(queue, node, deadline);
        }
    }

    /// Removes the timers and everything that waits for the disk. Returns the queue entries that
    /// were waiting for the node.
    pub(crate) fn crash(&mut self) -> Vec<QueueEntry> {
        self.condition = Condition::Down;
        self.epoch += 1;
        self.writing = 0;
        self.outbox.clear();
        self.timers.clear();
        std::mem::take(&mut self.backlog)
    }

    /// The timers that are set: the key, when it was set, and when it runs out.
    pub(crate) fn armed_timers(&self) -> impl Iterator<Item = (u32, Time, Time)> + '_ {
        self.timers.iter().filter_map(|timer| Some((timer.key, timer.set_at, timer.deadline?)))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        size_of::<Self>()
            + self.timers.capacity() * size_of::<Timer>()
            + self.sent.capacity() * size_of::<(NodeId, u16)>()
            + self.backlog.capacity() * size_of::<QueueEntry>()
    }

    fn timer(&mut self, key: u32) -> &mut Timer {
        let place = self.timers.iter().position(|timer| timer.key == key);
        let place = place.unwrap_or_else(|| {
            // A protocol may have a timer for each request, so those that are over make way.
            if self.timers.len() >= self.timers.capacity().max(TIMERS_KEPT) {
                self.timers.retain(|timer| timer.deadline.is_some() || timer.queued.is_some());
            }
            let fresh = Timer { key, set_by: 0, set_at: Time::ZERO, deadline: None, queued: None };
            self.timers.push(fresh);
            self.timers.len() - 1
        });
        &mut self.timers[place]
    }
}

impl Timer {
    fn arm(&mut self, queue: &mut Queue, node: NodeId, deadline: Time) {
        self.deadline = Some(deadline);
        if self.queued.is_none_or(|queued| queued > deadline) {
            self.queued = Some(deadline);
            queue.push(QueueEntry::new(EntryKind::Timer, deadline, node, self.key, 0));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(0);

    /// When the timer runs out, and which event set it.
    fn fired(runtime: &mut NodeHardware, queue: &mut Queue) -> Vec<(Time, u32)> {
        let mut fired = Vec::new();
        while let Some(entry) = queue.pop() {
            if runtime.is_due(entry) {
                fired.push((entry.time, runtime.expire(entry)));
            } else {
                runtime.requeue(queue, entry);
            }
        }
        fired
    }

    fn up() -> (NodeHardware, Queue) {
        (NodeHardware { condition: Condition::Up, ..NodeHardware::default() }, Queue::default())
    }

    #[test]
    fn a_timer_that_is_set_again_runs_out_only_at_the_later_time() {
        let (mut runtime, mut queue) = up();
        runtime.set_timer(&mut queue, NODE, 1, Time(0), Span(100), 5);
        runtime.set_timer(&mut queue, NODE, 1, Time(50), Span(100), 6);
        assert_eq!(fired(&mut runtime, &mut queue), [(Time(150), 6)]);
    }

    #[test]
    fn a_timer_that_is_set_to_an_earlier_time_runs_out_only_then() {
        let (mut runtime, mut queue) = up();
        runtime.set_timer(&mut queue, NODE, 1, Time(0), Span(100), 5);
        runtime.set_timer(&mut queue, NODE, 1, Time(10), Span(20), 6);
        assert_eq!(fired(&mut runtime, &mut queue), [(Time(30), 6)]);
    }

    #[test]
    fn random_values_of_the_disk_and_of_the_node_are_numbered_separately() {
        let mut runtime = NodeHardware::default();
        runtime.clock.set_rate(Time(0), 2_000_000);
        let (now, local) = (Time(10), Time(20));
        assert_eq!(runtime.clock.local(now), local);
        assert_eq!(runtime.node_draws.next(local), 0);
        assert_eq!(runtime.disk_draws.next(now), 0);
        assert_eq!(runtime.node_draws.next(local), 1, "the next value of the node");
    }

    #[test]
    fn ordinals_number_the_messages_to_one_receiver_at_one_instant() {
        let mut runtime = NodeHardware::default();
        let mut ordinal = |now, to| runtime.ordinal(Time(now), NodeId(to));
        assert_eq!([ordinal(1, 3), ordinal(1, 1), ordinal(1, 3), ordinal(1, 1)], [0, 0, 1, 1]);
        assert_eq!(ordinal(2, 3), 0);
    }
}
