//! What a protocol puts on the lanes of its own views: events, bars and the words of arrows. These
//! have times, so each is matched with the handler that ran then.

use super::Reading;
use super::pseudocode::SequenceKeys;
use super::tags::tag;
use super::traffic::Message;
use crate::picture::run_reader::RunReader;
use faultline_kernel::illustration::{Cell, Figure, LaneArrow, LaneEvent, Lanes, ViewSubject};
use faultline_kernel::{NodeId, Time};
use faultline_picture::sequence::{self, At, Bar, Cut, EventKind, Sequence, Tag, TagLook};
use faultline_picture::{Colour, Subject};
use faultline_scenario::words;

/// The numbers of a diagram's events that the log does not have: one for each node, and then those
/// of steps.
const AFTER_LOG: u32 = u32::MAX - 0x4000;
pub(super) const AFTER_NODES: u32 = AFTER_LOG + 0x2000;
/// The views that are asked first for their lanes.
const TIMELINES: [&str; 2] = ["timeline", "history"];
/// Up to so many nodes, a view is asked to give a lane to each.
const REQUIRED_MAX: usize = 8;

/// The lanes of the view that the protocol names, or else of the first one that has any.
pub(super) fn of(reader: &RunReader<'_>, keys: &SequenceKeys) -> Option<Lanes> {
    let prefix = [reader.about().id, "-picture-focus-"].concat();
    let all = words::ids_starting_with(&prefix).filter_map(|id| id.strip_prefix(&prefix));
    let mut views: Vec<&str> =
        all.filter(|id| keys.view.as_ref().is_none_or(|named| named == id)).collect();
    views.sort_by_key(|id| !TIMELINES.contains(id));
    let mut subject = ViewSubject::default();
    if reader.scene.nodes.len() <= REQUIRED_MAX {
        subject.nodes = reader.scene.nodes.iter().map(|node| node.id).collect();
        subject.required.clone_from(&subject.nodes);
    }
    views.into_iter().find_map(|view| match reader.illustrate(view, &subject).figure {
        Some(Figure::Lanes(lanes)) if !lanes.nodes.is_empty() => Some(lanes),
        _ => None,
    })
}

impl Reading<'_> {
    /// The handlers of a node at a time, of which those with notes come last.
    fn handlers_at(&self, node: NodeId, time: Time) -> Vec<u32> {
        let log = self.past.log;
        let first = time.0.checked_sub(1).map_or(0, |before| log.count_until(Time(before)));
        let handlers = self.traffic.handlers.range(first..log.count_until(time)).copied();
        let mut own: Vec<u32> =
            handlers.filter(|it| self.past.record(*it).node == node.0).collect();
        if own.iter().any(|handler| self.past.notes(*handler).next().is_some()) {
            own.retain(|handler| self.past.notes(*handler).next().is_some());
        }
        own
    }

    /// The event on a lane at a time, which is added if there is none. `None` after the diagram.
    fn event_at(&self, sequence: &mut Sequence, node: NodeId, time: Time) -> Option<At> {
        let (lane, past) = (sequence.lane_of(node)?, &self.past);
        if time < self.traffic.from || time == Time::ZERO {
            return (time <= self.run.scene.moment.time).then_some((Time::ZERO, 0));
        }
        let last = past.log.get(past.end).map_or(Time(u64::MAX), |next| next.time);
        if time > self.run.scene.moment.time || time > last {
            return None;
        }
        let mut there = sequence.events.range((time, 0)..(time, AFTER_LOG));
        let fault = there.find(|(_, it)| it.lane == Some(lane) && it.kind == EventKind::Fault);
        if let Some(handler) = self.handlers_at(node, time).pop() {
            past.add_handler(sequence, handler);
            return Some(past.at(handler));
        }
        let at = fault.map_or((time, AFTER_LOG + node.0), |(at, _)| *at);
        sequence.event(at, Some(lane), EventKind::Start);
        Some(at)
    }

    pub(super) fn add_lane_bars(&self, sequence: &mut Sequence, lanes: &Lanes) {
        let mut bars: Vec<_> = lanes.bars.iter().collect();
        bars.retain(|bar| bar.until.is_none_or(|until| until > self.traffic.from.max(bar.from)));
        bars.sort_by_key(|bar| (bar.node, bar.from));
        for (index, bar) in bars.iter().enumerate() {
            // A lane has one bar at a time.
            let next = bars.get(index + 1).filter(|next| next.node == bar.node).map(|it| it.from);
            let until = bar.until.into_iter().chain(next).min();
            let text = self.run.source.phrase(&bar.cell.text);
            if until.is_some_and(|until| until <= self.traffic.from.max(bar.from))
                || self.is_in_gap(bar.from, until)
            {
                continue;
            }
            let start = self.event_at(sequence, bar.node, bar.from);
            let Some((lane, start)) = sequence.lane_of(bar.node).zip(start) else { continue };
            let end = until.and_then(|until| self.event_at(sequence, bar.node, until));
            let colour = sequence::colour(bar.cell.tint).unwrap_or(Colour::Quiet);
            let subject = Subject::InFigure(bar.node);
            sequence.bars.push(Bar { lane, subject, start, end, text, colour, outcome: None });
        }
    }

    /// Adds the cut of the protocol's lanes, unless all of it lies before the diagram.
    pub(super) fn add_cut(&self, sequence: &mut Sequence) {
        let (Some(lanes), past) = (&self.lanes, &self.past) else { return };
        if lanes.cut.iter().all(|(_, time)| *time < self.traffic.from) {
            return;
        }
        let crossing = |&(node, time): &(NodeId, Time)| {
            // Of several handlers at one time, the one that records is the first to tell others.
            let tells = |it: &u32| past.sends(*it).any(|send| !past.message_kind(send).routine);
            let at = match self.handlers_at(node, time).into_iter().find(tells) {
                Some(handler) => past.add_handler(sequence, handler).map(|_| past.at(handler)),
                None => self.event_at(sequence, node, time),
            };
            sequence.lane_of(node).zip(at)
        };
        let crossings = lanes.cut.iter().filter_map(crossing).collect();
        sequence.cut = Some(Cut { crossings, name: words::plain("picture-cut") });
    }

    /// Adds the protocol's events as tags, and returns where they are.
    pub(super) fn add_lane_events(&self, sequence: &mut Sequence) -> Vec<At> {
        let all = self.lanes.iter().filter(|_| self.keys.takes("events")).flat_map(|it| &it.events);
        let all = all.filter(|event| !self.is_in_gap(event.time, Some(event.time)));
        let events: Vec<&LaneEvent> = all.filter(|it| it.time >= self.traffic.from).collect();
        let mut told = Vec::new();
        for (index, event) in events.iter().enumerate() {
            let tags = self.tags_of(event);
            if tags.is_empty() {
                continue;
            }
            // Several events at one time belong to as many handlers, in the same order.
            let is_same = |it: &&&LaneEvent| (it.node, it.time) == (event.node, event.time);
            let [before, count] =
                [index, events.len()].map(|end| events[..end].iter().filter(is_same).count());
            let handlers = self.handlers_at(event.node, event.time);
            let at = if handlers.len() == count {
                self.past.add_handler(sequence, handlers[before]);
                Some(self.past.at(handlers[before]))
            } else {
                self.event_at(sequence, event.node, event.time)
            };
            let lane = sequence.lane_of(event.node);
            if let Some(known) =
                at.and_then(|at| sequence.events.get_mut(&at)).filter(|it| it.lane == lane)
            {
                known.tags.extend(tags);
                told.extend(at);
            }
        }
        told
    }

    fn tags_of(&self, event: &LaneEvent) -> Vec<Tag> {
        let colour = |tint| sequence::colour(tint).unwrap_or(Colour::Soft);
        let look = if event.is_refusal { TagLook::Refusal } else { TagLook::Remark };
        let words = event.words.iter().map(|words| self.run.source.phrase(words));
        let cell = |cell: &Cell| {
            let look = if cell.filled { TagLook::Settled } else { TagLook::Stored };
            tag(self.run.source.phrase(&cell.text), colour(cell.tint), look)
        };
        let words = words.map(|words| tag(words, colour(event.tint), look));
        words.chain(event.stamp.iter().map(cell)).collect()
    }

    /// The words and the colour that the protocol's lanes have for a message, or else these. Lanes
    /// know a message only by its time, so they are not asked if several kinds have that time.
    pub(super) fn words_on_lanes(
        &self,
        message: &Message,
        own: (String, Colour),
    ) -> (String, Colour) {
        let past = &self.past;
        let is_about = |arrow: &LaneArrow, message: &Message| {
            let [node, peer] =
                if arrow.is_sent { message.way } else { [message.way[1], message.way[0]] };
            let event =
                if arrow.is_sent { Some(past.handler(message.send)) } else { message.ending };
            (arrow.node, arrow.peer.unwrap_or(peer)) == (node, peer)
                && event.is_some_and(|event| past.record(event).time == arrow.time)
        };
        let all = self.lanes.iter().filter(|_| self.keys.takes("arrows")).flat_map(|it| &it.arrows);
        let mut arrows = all.filter(|it| it.words.is_some() && is_about(it, message));
        let Some(arrow @ LaneArrow { words: Some(words), .. }) = arrows.next() else { return own };
        let kind = |message: &Message| past.message_kind(message.send).id;
        let mut others = self.traffic.messages.iter().filter(|other| is_about(arrow, other));
        let is_other = |other: &Message| {
            kind(other) != kind(message) || (other.way == message.way && other.send != message.send)
        };
        if others.any(is_other) {
            return own;
        }
        (self.run.source.phrase(words), sequence::colour(arrow.tint).unwrap_or(own.1))
    }
}
