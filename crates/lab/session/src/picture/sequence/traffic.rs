//! Reads the log once, and chooses the messages and the handlers that a diagram shows.
//!
//! A routine message is left out, unless the story names it, it is a marked cause, or something
//! comes of it.

use super::past::Past;
use super::pseudocode::has;
use super::{gaps, repetitions};
use crate::picture::Direction;
use faultline_kernel::{ExchangeRole, Importance, NodeId, Time};
use faultline_picture::{Part, Place};
use faultline_sim::{EventKind, MessageId, Reception};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// How many events of the run a file reads, and how many the view does.
const READ_EVENTS_MAX: u32 = 200_000;
const LIVE_READ_MAX: u32 = 8_192;
/// The beginning of the view moves on by so many events at once, so that it seldom moves.
const LIVE_STRIDE: u32 = 64;
/// How many events before the diagram are searched for messages that are still under way.
const EARLIER_EVENTS_MAX: u32 = 2_000;
/// A diagram with no more events than these is drawn with all its repetitions.
const UNFOLDED_MAX: usize = 60;
/// How many routine messages in a row are drawn because the one before them is.
const FOLLOWERS_MAX: u8 = 3;

/// Which events a diagram keeps if there are more than so many.
#[derive(Clone, Copy)]
pub(super) enum Keep {
    First(usize),
    Latest(usize),
    /// Those that are nearest to the steps of the story.
    AroundSteps(usize),
}

pub(super) struct Message {
    /// The event in which it was sent, or in which the network copied it.
    pub(super) event: u32,
    /// The event in which its sender sent it.
    pub(super) send: u32,
    pub(super) way: [NodeId; 2],
    pub(super) ending: Option<u32>,
    /// If it matters: how many routine messages may follow it and matter too.
    followers: Option<u8>,
    pub(super) is_drawn: bool,
}

#[derive(Default)]
pub(super) struct Traffic {
    /// The events of the diagram, and the time at which it begins.
    pub(super) events: Range<u32>,
    pub(super) from: Time,
    /// In the order of their sending.
    pub(super) messages: Vec<Message>,
    /// The handlers that do more than routine.
    pub(super) handlers: BTreeSet<u32>,
    /// The events between two steps for which there is no space.
    pub(super) gaps: Vec<Range<u32>>,
    /// How many decisions these have that only repeat earlier ones, if that is all they leave out.
    pub(super) folded: usize,
    pub(super) lacks_routine: bool,
    /// Whether there was no space for the first events.
    pub(super) lacks_start: bool,
    /// The handlers with a note that is on the timeline, an answer or a violation.
    marked: BTreeSet<u32>,
    /// The handlers with any note that is no detail.
    noted: BTreeSet<u32>,
    /// The index of the message that arrives in an event.
    arrivals: BTreeMap<u32, usize>,
    /// The messages that an intervention is about.
    handled: Vec<MessageId>,
}

impl Traffic {
    pub(super) fn of(past: &Past<'_>, direction: Direction<'_>, from: Time, keep: Keep) -> Self {
        let first = from.0.checked_sub(1).map_or(0, |before| past.log.count_until(Time(before)));
        let first = first.min(past.end);
        let events = match keep {
            Keep::First(_) | Keep::AroundSteps(_) => {
                first..past.end.min(first.saturating_add(READ_EVENTS_MAX))
            }
            Keep::Latest(_) => {
                let earliest = past.end.saturating_sub(LIVE_READ_MAX);
                first.max(earliest - earliest % (16 * LIVE_STRIDE))..past.end
            }
        };
        let mut traffic = Self { events: events.clone(), from, ..Self::default() };
        traffic.scan(past, events.start.saturating_sub(EARLIER_EVENTS_MAX)..events.end);
        traffic.choose(past, direction);
        traffic.shorten(past, direction, keep);
        if traffic.events.start > first {
            (traffic.from, traffic.lacks_start) = (past.record(traffic.events.start).time, true);
        }
        traffic
    }

    /// Only the marked causes, from the `first` to the `last`, and the decisions between them.
    pub(super) fn of_causes(
        past: &Past<'_>,
        direction: Direction<'_>,
        [first, last]: [u32; 2],
    ) -> Self {
        let events = past.log.step_begin(first)..past.log.step_end(last).min(past.end);
        let from = past.record(first).time;
        let mut traffic = Self { events: events.clone(), from, ..Self::default() };
        traffic.scan(past, events);
        traffic.choose(past, direction);
        traffic.messages.retain(|it| it.is_drawn && direction.causes.contains(&it.event));
        traffic.handlers.retain(|it| direction.causes.contains(it) || traffic.marked.contains(it));
        traffic
    }

    fn scan(&mut self, past: &Past<'_>, events: Range<u32>) {
        for (event, record) in events.clone().zip(past.log.iter_from(events.start)) {
            match record.kind() {
                EventKind::Send | EventKind::Duplicate => {
                    let way = [NodeId(record.node), NodeId(record.other)];
                    let Some(send) = past.sending(event).or_else(|| self.original(past, way))
                    else {
                        continue;
                    };
                    let (ending, followers, is_drawn) = (None, None, false);
                    self.messages.push(Message { event, send, way, ending, followers, is_drawn });
                }
                EventKind::Deliver | EventKind::Lost => {
                    let found = self.messages.binary_search_by_key(&record.cause, |it| it.event);
                    let Ok(index) = found else { continue };
                    self.messages[index].ending = Some(event);
                    self.arrivals.insert(event, index);
                }
                EventKind::Note if record.mark().is_none() => {
                    let kind = past.note_kind(event);
                    let is_plain = kind.is_some_and(|it| it.importance > Importance::Detail);
                    if is_plain && record.caused_by().is_some() {
                        self.noted.insert(past.handler(event));
                    }
                }
                EventKind::Note | EventKind::Answer | EventKind::Broken => {
                    self.marked.insert(past.handler(event));
                }
                EventKind::Request => drop(self.marked.insert(event)),
                EventKind::Input => {
                    let input = past.play.run.inputs().get(record.other as usize);
                    if let Some(id) = input.and_then(|it| it.input.message()) {
                        self.handled.push(id);
                    }
                }
                _ => {}
            }
        }
    }

    /// The sending of the message that the latest intervention has duplicated.
    fn original(&self, past: &Past<'_>, way: [NodeId; 2]) -> Option<u32> {
        let id = self.handled.last()?;
        let time = |message: &Message| past.record(message.send).time;
        let since =
            self.messages.iter().rev().take_while(|it| past.record(it.event).time >= id.sent_us);
        let mut alike: Vec<u32> = since
            .filter(|it| it.way == way && it.event == it.send && time(it) == id.sent_us)
            .map(|it| it.send)
            .collect();
        alike.reverse();
        alike.get(usize::from(id.ordinal)).or(alike.first()).copied()
    }

    fn choose(&mut self, past: &Past<'_>, direction: Direction<'_>) {
        let named = self.named_by_steps(past, direction);
        let handled: BTreeSet<_> =
            self.handled.iter().map(|it| ((it.sent_us, [it.from, it.to]), it.ordinal)).collect();
        // The handlers that have set a timer whose end a node has noted.
        let timers = self.marked.union(&self.noted).filter(|it| past.is(**it, EventKind::Timer));
        let alarms: BTreeSet<u32> = timers.map(|timer| past.record(*timer).cause).collect();
        let missed = self.missed_before_timeouts(past);
        // How many messages have left on each way at each time.
        let mut counts = BTreeMap::<_, u16>::new();
        let receipts = past.pseudocode.map_or(&[][..], |code| &code.sequence.receipts);
        for index in 0..self.messages.len() {
            let Message { event, send, way, ending, .. } = self.messages[index];
            let (kind, handler) = (past.message_kind(send), past.handler(send));
            let sending = (past.record(send).time, way);
            let count = counts.entry(sending).or_default();
            let is_named = named.contains(&index)
                || event != send
                || handled.contains(&(sending, *count))
                || direction.causes.contains(&event);
            *count = count.saturating_add(u16::from(event == send));
            let is_unanswered = kind.exchange_role == ExchangeRole::Request
                && alarms.contains(&handler)
                && ending.is_some_and(|event| past.is(event, EventKind::Lost));
            let has_effect = past.is_fired(handler)
                || is_unanswered
                || missed.contains(&index)
                || self.marked.contains(&handler)
                || ending.is_some_and(|event| self.marked.contains(&event));
            let before = self.arrivals.get(&handler).and_then(|it| self.messages[*it].followers);
            self.messages[index].followers = match kind.routine && !is_named {
                true if has(receipts, kind.id) => None,
                true if !has_effect => before.and_then(|count| count.checked_sub(1)),
                _ => Some(FOLLOWERS_MAX),
            };
        }
        // A run of nothing but routine would have an empty diagram.
        let is_all_routine = direction.steps().is_empty()
            && self.marked.is_empty()
            && self.messages.iter().all(|it| it.followers.is_none());
        let kept = direction.kept_lanes();
        let has_lane = |node: &NodeId| kept.as_ref().is_none_or(|kept| kept.contains(node));
        for index in (0..self.messages.len()).rev() {
            let message = &mut self.messages[index];
            let (send, matters) = (message.send, message.followers.is_some() || is_all_routine);
            let hidden = direction.hidden_at(past.record(send).time);
            // What a node tells itself takes no time, and its tags show the result.
            let is_shown = message.way[0] != message.way[1]
                && message.way.iter().all(has_lane)
                && (!hidden.has_message(past.message_kind(send))
                    || direction.causes.contains(&message.event));
            message.is_drawn = matters && is_shown;
            self.lacks_routine |= is_shown && !matters && self.events.contains(&send);
            // A reply is not drawn without its request.
            let request = self.arrivals.get(&past.handler(send)).filter(|_| past.is_reply(send));
            if let Some(request) = request.filter(|_| matters) {
                self.messages[*request].followers.get_or_insert(0);
            }
        }
        self.choose_handlers(past);
    }

    /// For each timeout that leads to a decision, the last message from each other node that was
    /// lost on its way there while the timer ran, such as a heartbeat or its reply.
    fn missed_before_timeouts(&self, past: &Past<'_>) -> BTreeSet<usize> {
        let timeouts = self.marked.iter().filter(|it| past.is(**it, EventKind::Timer));
        let timeouts: BTreeSet<_> = timeouts.map(|it| (past.record(*it).node, *it)).collect();
        let mut last_losses = BTreeMap::new();
        for (index, &Message { way: [from, to], ending, .. }) in self.messages.iter().enumerate() {
            if let Some(loss) = ending.filter(|event| past.is(*event, EventKind::Lost))
                && let Some(&(_, timeout)) = timeouts.range((to.0, loss)..(to.0, u32::MAX)).next()
                && past.record(timeout).cause < loss
            {
                last_losses.insert((timeout, from), index);
            }
        }
        last_losses.into_values().collect()
    }

    /// For each step that points at messages, the last one on each of their ways.
    fn named_by_steps(&self, past: &Past<'_>, direction: Direction<'_>) -> BTreeSet<usize> {
        let (mut named, mut first) = (BTreeSet::new(), 0);
        for (index, step) in direction.steps().iter().enumerate() {
            let end = self.messages.partition_point(|it| past.record(it.event).time <= step.at_us);
            for target in direction.pointer(index).into_iter().flat_map(|it| it.targets()) {
                let Part::Way(ends) = target.part else { continue };
                let mut ways = BTreeSet::new();
                named.extend((first..end).rev().filter(|index| {
                    let Message { send, way, .. } = self.messages[*index];
                    let is_kind = match target.place {
                        Some(Place::Label(label)) => {
                            label.split('(').next() == Some(past.message_kind(send).id)
                        }
                        _ => true,
                    };
                    let is_way = (0..2).all(|end| ends[end].is_none_or(|node| node == way[end]));
                    is_kind && is_way && ways.insert(way)
                }));
            }
            first = end;
        }
        named
    }

    fn choose_handlers(&mut self, past: &Past<'_>) {
        let (mut handlers, mut routine) = (self.marked.clone(), BTreeSet::new());
        for message in &self.messages {
            let arrival = message.ending.filter(|event| past.is(*event, EventKind::Deliver));
            let ends = [past.handler(message.send)].into_iter().chain(arrival);
            if message.followers.is_some() || message.is_drawn {
                handlers.extend(ends);
            } else {
                routine.extend(ends);
            }
        }
        handlers.extend(self.noted.difference(&routine));
        self.handlers = handlers;
    }

    fn shorten(&mut self, past: &Past<'_>, direction: Direction<'_>, keep: Keep) {
        let Range { mut start, mut end } = self.events;
        let arrows = self.messages.iter().filter(|it| it.is_drawn).map(|it| it.event);
        let others = self.handlers.iter().copied().filter(|it| !self.arrivals.contains_key(it));
        let index = past.play.log_index();
        let inputs = index.events(EventKind::Input, 0, end).iter().copied();
        let faults = inputs.filter(|it| *it >= start && super::faults::is_change(past, *it));
        let mut drawn: Vec<u32> =
            arrows.chain(others).chain(faults).filter(|it| *it >= start).collect();
        drawn.sort_unstable();
        let steps =
            Vec::from_iter(direction.steps().iter().map(|it| past.log.count_until(it.at_us)));
        if drawn.len() > UNFOLDED_MAX && !matches!(keep, Keep::Latest(_)) {
            (self.gaps, self.folded) = repetitions::find(past, start..end, &steps);
            drawn.retain(|event| !gaps::cover(&self.gaps, *event));
        }
        match keep {
            Keep::First(count) => {
                let excess = drawn.get(count).copied().or((end < past.end).then_some(end));
                end = excess.map_or(end, |event| past.log.step_begin(event).max(start + 1));
            }
            Keep::AroundSteps(count) => {
                for gap in gaps::choose(past.log, &drawn, steps.into_iter(), count) {
                    self.gaps.retain(|other| !gap.contains(&other.start));
                    self.gaps.push(gap);
                    self.folded = 0;
                }
                self.gaps.sort_by_key(|gap| gap.start);
                // No gap can shorten a single step of the simulator.
                drawn.retain(|event| !gaps::cover(&self.gaps, *event));
                let excess = drawn.get(2 * count).copied().or((end < past.end).then_some(end));
                end = excess.map_or(end, |event| past.log.step_begin(event).max(start + 1));
            }
            Keep::Latest(count) => {
                let excess = drawn.len().checked_sub(count + 1).map(|index| drawn[index]);
                start = excess.map_or(start, |event| start.max(event - event % LIVE_STRIDE));
            }
        }
        self.events = start..end;
        self.handlers.retain(|handler| (start..end).contains(handler));
        self.handlers.retain(|handler| !gaps::cover(&self.gaps, *handler));
        self.messages.retain(|message| !gaps::cover(&self.gaps, message.event));
        let from = self.from;
        self.messages.retain_mut(|message| {
            message.ending.take_if(|ending| *ending >= end);
            // A script opens when the messages of the nodes' start have arrived.
            let is_late = |ending: u32| {
                (ending >= start && past.record(ending).time > from)
                    || past.log.reception(ending, start) == Reception::Waiting
            };
            let is_under_way = message.send >= start || message.ending.is_none_or(is_late);
            message.is_drawn && message.event < end && is_under_way
        });
    }
}

impl Past<'_> {
    /// Whether a handler is a timer that an intervention has let run out.
    pub(super) fn is_fired(&self, handler: u32) -> bool {
        self.is(handler, EventKind::Timer) && self.is(self.record(handler).cause, EventKind::Input)
    }
}
