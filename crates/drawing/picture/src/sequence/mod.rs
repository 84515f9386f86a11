//! The sequence diagram: a lane for each node, and its events in their order from left to right.
//! It is not to scale, so a minute of waiting takes no more space than a message.
//!
//! What a node does and holds is written on its lane, which leaves the space between the lanes to
//! the arrows and their labels. Events are put into columns, each column gets the position that
//! its texts need, and the lanes go on in another band when one is full, as a score does.

mod arrows;
mod band;
mod causes;
mod columns;
mod cut;
mod labels;
mod live;
mod positions;
mod sheet;
mod tags;

pub use causes::Causes;
pub use tags::{Tag, TagLook};

use crate::base::canvas::Canvas;
use crate::base::shapes::{Colour, Subject, colour_of};
use crate::graph::message_words::of_sending;
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::Tint;
use faultline_kernel::{NodeId, Span, Time, Value};
use std::collections::BTreeMap;

/// The id of the view that every protocol has for it.
pub const VIEW: &str = "sequence";

/// When something happens: its time, and the number of its event.
pub type At = (Time, u32);

/// What a sequence diagram shows. Whatever refers to a time before its first event begins at the
/// left edge.
#[derive(Clone, Default)]
pub struct Sequence {
    /// The lanes from top to bottom. Those of clients come first.
    pub lanes: Vec<Lane>,
    /// All that has a place in it.
    pub events: BTreeMap<At, Event>,
    /// The messages.
    pub arrows: Vec<Arrow>,
    /// The states of nodes, and the requests of clients. Those of one lane are in their order.
    pub bars: Vec<Bar>,
    /// The crashes, pauses, partitions and cut links.
    pub faults: Vec<Fault>,
    /// The cut of a snapshot.
    pub cut: Option<Cut>,
    /// Sentences below the lanes.
    pub footnotes: Vec<String>,
    /// The word above a band that continues another.
    pub continued: String,
    /// What the view says above its lanes if the start of the run is out of sight.
    pub earlier: String,
    /// Whether the run has events before the first of these.
    pub lacks_start: bool,
    /// The events that stand out.
    pub causes: Option<Causes>,
    /// How long a message takes on average. Events that are nearer in time may share a column.
    pub latency: Span,
}

/// The lane of a node, or one for the requests of clients.
#[derive(Clone)]
pub struct Lane {
    /// Its node.
    pub node: Option<NodeId>,
    /// What stands before it.
    pub name: String,
}

/// Something that has a place in the diagram.
#[derive(Clone)]
pub struct Event {
    /// The index of its lane, unless it concerns all nodes.
    pub lane: Option<usize>,
    /// How it follows the earlier events, unless an arrow ends in it.
    pub kind: EventKind,
    /// What the lane says there.
    pub tags: Vec<Tag>,
}

/// The kinds of events.
#[derive(Clone, PartialEq, Eq)]
pub enum EventKind {
    /// A node acts for a reason that no arrow shows, such as a timer or a request.
    Start,
    /// A node goes on with what it did last, for example when its disk has written.
    Continuation,
    /// A fault begins or ends.
    Fault,
    /// The story has a step, with this letter. One without a letter only separates events.
    Step(String),
}

/// A message.
#[derive(Clone)]
pub struct Arrow {
    /// The event in which it was sent, or in which the network copied it.
    pub event: u32,
    /// The lane of its sender.
    pub from: usize,
    /// The lane of its receiver.
    pub to: usize,
    /// The event that made the sender send it.
    pub start: At,
    /// What became of it.
    pub end: End,
    /// Its name. The copies of a broadcast share one label, and so do equal replies.
    pub label: String,
    /// Its colour.
    pub colour: Colour,
    /// Whether it is the message that matters.
    pub is_bold: bool,
    /// Whether it answers another message.
    pub is_reply: bool,
}

/// What became of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// It arrived in this event.
    Delivered(At),
    /// It was lost in this event.
    Lost(At),
    /// Nothing yet.
    InFlight,
}

/// Something that lasts on a lane.
#[derive(Clone)]
pub struct Bar {
    /// The index of the lane.
    pub lane: usize,
    /// Whose it is.
    pub subject: Subject,
    /// The event in which it began.
    pub start: At,
    /// The event in which it ended.
    pub end: Option<At>,
    /// Its words. Without any, it only makes the lane bold.
    pub text: String,
    /// Its colour.
    pub colour: Colour,
    /// What stands at its end, such as the answer to a request.
    pub outcome: Option<Tag>,
}

/// A line that divides the events of each node into earlier and later ones.
#[derive(Clone)]
pub struct Cut {
    /// The first event after it on each lane, by the index of the lane.
    pub crossings: BTreeMap<usize, At>,
    /// What it is called.
    pub name: String,
}

/// A fault, for as long as it lasts.
#[derive(Clone)]
pub struct Fault {
    /// What it is.
    pub kind: FaultKind,
    /// The event in which it began.
    pub start: At,
    /// The event in which it ended.
    pub end: Option<At>,
    /// Its words. Those of an outage are the tag of its event.
    pub label: String,
}

/// The kinds of faults.
#[derive(Clone)]
pub enum FaultKind {
    /// The node of this lane does not run.
    Outage(usize),
    /// The network is split. This has the side of each lane of a node.
    Partition(Vec<usize>),
    /// The link between the nodes of these lanes is cut.
    Cut([usize; 2]),
}

impl Sequence {
    /// The index of the lane of a node.
    #[must_use]
    pub fn lane_of(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.node == Some(node))
    }

    /// The event at a time, which is added if it is not there yet.
    pub fn event(&mut self, at: At, lane: Option<usize>, kind: EventKind) -> &mut Event {
        self.events.entry(at).or_insert(Event { lane, kind, tags: Vec::new() })
    }

    /// How many lanes are those of clients.
    fn client_lanes(&self) -> usize {
        self.lanes.iter().take_while(|lane| lane.node.is_none()).count()
    }

    fn subject_of_lane(&self, lane: usize) -> Subject {
        self.lanes[lane].node.map_or(Subject::Figure, Subject::InFigure)
    }

    fn begin_mark(&self, canvas: &mut Canvas, arrow: &Arrow) {
        let ends = self.lanes[arrow.from].node.zip(self.lanes[arrow.to].node);
        let link = ends.map_or(Subject::Figure, |(from, to)| Subject::Link(from, to));
        canvas.begin_message(link, Some(arrow.event));
    }
}

/// The colour of a tint, if it has one.
#[must_use]
pub fn colour(tint: Tint) -> Option<Colour> {
    colour_of(tint).filter(|colour| *colour != Colour::Quiet)
}

/// The colour of a term or a ballot, if the protocol's messages have such colours.
#[must_use]
pub fn round_colour(run: &ShownRun<'_>, number: u64) -> Option<Colour> {
    run.illustration.hue_field.and_then(|_| colour(Tint::Hue(number)))
}

/// The colour of the term or the ballot among the arguments of a note, or else that of any leader.
#[must_use]
pub fn leader_colour(run: &ShownRun<'_>, names: &[&str], values: &[Value]) -> Colour {
    let hues = run.illustration.hue_field.unwrap_or_default();
    let colour = names.iter().zip(values).find_map(|(name, value)| match value {
        Value::Number(number) if hues.split(' ').any(|it| it == *name) => {
            colour_of(Tint::Hue(*number))
        }
        _ => None,
    });
    colour.unwrap_or(Colour::Leader)
}

/// The name and the colour that the graph has for the message that was sent in an event.
#[must_use]
pub fn message_words(run: &ShownRun<'_>, event: u32) -> (String, Colour) {
    of_sending(run, event).unwrap_or((String::new(), Colour::Ink))
}
