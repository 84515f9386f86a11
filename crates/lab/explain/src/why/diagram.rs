//! Turns the chosen events into the plain data that `faultline-picture` lays out.

use super::idle_lanes::close_up;
use super::past_of;
use super::selection::{Message, SEQUENCE_MESSAGES_MAX, Selection};
use faultline_kernel::NodeId;
use faultline_picture::sequence::{Arrow, Bar, End, Lane, Sequence, Tag, TagLook};
use faultline_picture::{Colour, Explanation, Picture, Point, Subject};
use faultline_session::picture::sequence::faults::{self, Fault};
use faultline_session::picture::sequence::past::Past;
use faultline_session::picture::sequence::texts::say;
use faultline_session::run::scenario_run::mean_latency;
use faultline_session::{Session, describe, picture};
use faultline_sim::EventKind;

/// How many nodes get a lane for an event that happens at none, such as a partition.
const IDLE_LANES_MAX: usize = 9;

/// A sequence diagram of the events that led to something, and what it shows.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SequenceDiagram {
    /// The drawing. It has the width that was asked for, and the height that it needs.
    pub picture: Picture,
    /// The nodes that have a lane, from top to bottom.
    pub lanes: Vec<NodeId>,
    /// The events that have a mark, the earliest first.
    pub events: Vec<u32>,
    /// The messages: the sender, the receiver and the id of the kind.
    pub messages: Vec<(NodeId, NodeId, &'static str)>,
    /// Whether one of the messages is still in flight.
    pub has_messages_in_flight: bool,
}

/// Draws the events that led to what is explained. If there are none, the picture has no marks.
#[must_use]
pub fn sequence_diagram(
    session: &Session,
    explanation: &Explanation,
    size: Point,
) -> SequenceDiagram {
    let timeline = session.timeline();
    let past = past_of(session, explanation);
    let mut chosen = Selection::of(&past, explanation);
    // In this order, one replay finds the contents of all messages.
    chosen.messages.sort_by_key(|message| message.send);
    let mut events = events_of(&past, &chosen);
    let (Some(&first), Some(&last)) = (events.iter().min(), events.iter().max()) else {
        return SequenceDiagram::default();
    };
    let mut nodes = chosen.nodes();
    if nodes.is_empty() && timeline.nodes() <= IDLE_LANES_MAX {
        nodes = (0..).take(timeline.nodes()).map(|node| (NodeId(node), first)).collect();
        let absent = timeline.absent_nodes();
        nodes.retain(|(node, _)| !absent.contains(node));
    }
    let ids: Vec<NodeId> = nodes.iter().map(|(node, _)| *node).collect();
    let faults = faults::during(&past, &ids, first..=last);
    let lanes = lane_order(&past, &chosen, nodes, &faults);

    let lane = |node: &NodeId| Lane { node: Some(*node), name: timeline.names().of(*node) };
    let mut sequence = Sequence {
        lanes: lanes.iter().map(lane).collect(),
        latency: mean_latency(past.play.network()),
        continued: say("why-continued", &[]),
        ..Sequence::default()
    };
    faults::add(&mut sequence, &past, &faults, first);
    for arrow in arrows(session, &past, &chosen, &sequence) {
        past.add_arrow(&mut sequence, arrow, 0);
    }
    chosen.held.iter().for_each(|notes| add_held(&mut sequence, &past, *notes));
    let of_faults = faults.iter().flat_map(|fault| [Some(fault.start), fault.end]);
    let of_faults: Vec<u32> = of_faults.flatten().collect();
    let waiting = explanation.request.filter(|request| request.answer.is_none());
    let waiting = waiting.and_then(|request| past.request(&request)).map(|(asked, _)| asked);
    for &event in chosen.marks.iter().filter(|event| !of_faults.contains(event)) {
        add_tag(session, &mut sequence, &past, event, event == chosen.marks[0], waiting);
    }
    if chosen.is_cut_short {
        sequence.footnotes.push(say("why-limit", &[("count", SEQUENCE_MESSAGES_MAX.into())]));
    }
    // A delivery or a timer also shows the intervention that has triggered it.
    let steps: Vec<u32> = chosen.marks.iter().map(|mark| past.log.step_begin(*mark)).collect();
    events.extend(steps.into_iter().filter(|event| past.is(*event, EventKind::Input)));
    events.extend(of_faults);
    events.sort_unstable();
    events.dedup();
    let messages = chosen.messages.iter().map(|message| {
        let record = past.record(message.send);
        (NodeId(record.node), NodeId(record.other), past.message_kind(message.send).id)
    });
    SequenceDiagram {
        picture: close_up(sequence.in_panel(size), &lanes),
        lanes,
        events,
        messages: messages.collect(),
        has_messages_in_flight: chosen.messages.iter().any(|it| it.ending.is_none()),
    }
}

/// The events of that diagram, the earliest first, for the view *Sequence* to mark. There are none
/// if no message led to what is explained.
#[must_use]
pub fn causes(session: &Session, explanation: &Explanation) -> Vec<u32> {
    let past = past_of(session, explanation);
    let chosen = Selection::of(&past, explanation);
    if chosen.messages.is_empty() {
        return Vec::new();
    }
    let mut events = events_of(&past, &chosen);
    events.extend(events.clone().into_iter().map(|event| past.handler(event)));
    // A copy that the network has made begins in an event of its own.
    let endings = chosen.messages.iter().filter_map(|message| message.ending);
    let starts = endings.filter_map(|ending| past.record(ending).caused_by());
    events.extend(starts.filter(|start| past.is(*start, EventKind::Duplicate)));
    events.sort_unstable();
    events.dedup();
    events
}

/// A handler has one tag, with the label of the first of its events that is added. A message is
/// shown by its arrow, and an event at no node by a line below the lanes.
fn add_tag(
    session: &Session,
    sequence: &mut Sequence,
    past: &Past<'_>,
    event: u32,
    is_main: bool,
    waiting: Option<u32>,
) {
    let (record, at) = (past.record(event), past.handler(event));
    let told = match record.kind() {
        _ if waiting == Some(at) => at,
        EventKind::Deliver | EventKind::Timer | EventKind::Boot | EventKind::Saved => {
            past.main_note(at).unwrap_or(event)
        }
        _ => event,
    };
    if past.sending(told).is_some() {
        return;
    }
    let text = past.label(told, waiting == Some(told));
    let election = past.main_note(at).filter(|note| past.is_election(*note));
    let (colour, look) = match (record.kind(), election) {
        (EventKind::Broken, _) => (Colour::Violation, TagLook::Remark),
        (_, Some(note)) => {
            let (scene, scenario) =
                (describe::scene(session.timeline()), session.timeline().opened_scenario());
            (picture::leader_colours(past.play, &scene, scenario, &[note])[0], TagLook::Leader)
        }
        _ if is_main => (Colour::Pointer, TagLook::Remark),
        _ => (Colour::Soft, TagLook::Remark),
    };
    let is_new = !sequence.footnotes.contains(&text);
    match past.add_handler(sequence, at) {
        Some(event) if event.tags.is_empty() => {
            event.tags.push(Tag { text, colour, look, is_main })
        }
        None if is_new => sequence.footnotes.push(text),
        _ => {}
    }
}

/// The bold arrows are those that carry a value to or from the node that held it. If there are
/// none, it is the message of the main event.
fn arrows(
    session: &Session,
    past: &Past<'_>,
    chosen: &Selection<'_>,
    sequence: &Sequence,
) -> Vec<Arrow> {
    let sends: Vec<u32> = chosen.messages.iter().map(|message| message.send).collect();
    let words = picture::message_words(
        past.play,
        &describe::scene(session.timeline()),
        picture::Direction::new(session.timeline().opened_scenario()),
        &sends,
    );
    let carries_value = |message: &Message| {
        chosen.held.iter().any(|(written, read)| {
            message.ending == Some(past.handler(*written))
                || past.handler(message.send) == past.handler(*read)
        })
    };
    let main = chosen.marks.first().filter(|_| !chosen.messages.iter().any(carries_value));
    let arrow = |(message, (label, colour)): (&Message, (String, Colour))| {
        let record = past.record(message.send);
        let is_main =
            |event: &u32| message.send == *event || message.ending == Some(past.handler(*event));
        Some(Arrow {
            event: message.send,
            from: sequence.lane_of(NodeId(record.node))?,
            to: sequence.lane_of(NodeId(record.other))?,
            start: past.at(past.handler(message.send)),
            end: past.end_of(message.ending),
            label,
            colour,
            is_bold: carries_value(message) || main.is_some_and(is_main),
            is_reply: past.is_reply(message.send),
        })
    };
    chosen.messages.iter().zip(words).filter_map(arrow).collect()
}

fn events_of(past: &Past<'_>, chosen: &Selection<'_>) -> Vec<u32> {
    let mut events = chosen.marks.clone();
    for Message { send, ending } in &chosen.messages {
        events.extend([past.handler(*send), *send].into_iter().chain(*ending));
    }
    events.extend(chosen.held.iter().flat_map(|(written, read)| [*written, *read]));
    events
}

/// The lanes are grouped by the sides of the latest partition. The node that begins and the node at
/// which it all ends are on the outside, where their broadcasts have space for labels.
fn lane_order(
    past: &Past<'_>,
    chosen: &Selection<'_>,
    mut nodes: Vec<(NodeId, u32)>,
    faults: &[Fault],
) -> Vec<NodeId> {
    let side = |node| faults.iter().rev().find_map(|fault| fault.side(node));
    let top_side = nodes.iter().filter_map(|(node, _)| side(*node)).min();
    let first = chosen.messages.first().and_then(|message| past.record(message.send).node_id());
    let main = chosen.marks.first().and_then(|event| past.record(*event).node_id());
    nodes.sort_by_key(|&(node, since)| {
        let sent = chosen.messages.iter().filter(|it| past.record(it.send).node == node.0).count();
        let is_outer = Some(node) == first || Some(node) == main || sent > 2;
        let is_top = if top_side.is_some() { side(node) == top_side } else { Some(node) == first };
        (side(node), !(is_outer && is_top), is_outer, since)
    });
    nodes.into_iter().map(|(node, _)| node).collect()
}

/// The lane is bold while its node keeps a value, in the colour of the message that brought the
/// value or passed it on.
fn add_held(sequence: &mut Sequence, past: &Past<'_>, (written, read): (u32, u32)) {
    let node = NodeId(past.record(read).node);
    let Some(lane) = sequence.lane_of(node) else { return };
    let [start, end] = [written, read].map(|note| past.at(past.handler(note)));
    for (_, handler) in [start, end] {
        past.add_handler(sequence, handler);
    }
    let carries = |it: &&Arrow| it.end == End::Delivered(start) || it.start == start;
    let colour = sequence.arrows.iter().find(carries).map_or(Colour::Soft, |arrow| arrow.colour);
    let (subject, end, text) = (Subject::InFigure(node), Some(end), String::new());
    sequence.bars.push(Bar { lane, subject, start, end, text, colour, outcome: None });
}
