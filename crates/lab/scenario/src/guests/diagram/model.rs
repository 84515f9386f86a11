//! A diagram as data, and what its timestamps say about the order of its events.

use super::TextError;
use super::clocks::LogicalClocks;
use faultline_kernel::{NodeId, Time};
use faultline_picture::event_diagram::Relation;

/// The virtual time from one event to the next.
pub(super) const STEP_US: u64 = 10_000;
/// Which ends of a message are inside a cut if it is in transit, and if it breaks the cut.
pub(super) const IN_TRANSIT: [bool; 2] = [true, false];
pub(super) const ORPHAN: [bool; 2] = [false, true];

/// A diagram that was checked and stamped. Its parts refer to events by their names.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Diagram {
    /// Its heading, which may be empty.
    pub title: String,
    /// The names of the processes.
    pub processes: Vec<String>,
    /// The events, column by column, so that each comes after all of its causes.
    pub events: Vec<Event>,
    /// The messages.
    pub messages: Vec<Message>,
    /// The timestamps that are shown.
    pub clock: Option<Clock>,
    /// The event whose past and future are shown, and perhaps one to compare it with.
    pub selected: Vec<String>,
    /// The cut has these events, and those before them in their processes. Of several cuts this is
    /// the last one, to which edits and questions apply.
    pub cut: Option<Vec<String>>,
    /// The cuts before that one.
    pub(super) earlier_cuts: Vec<Vec<String>>,
    /// What the reader should work out, and is therefore not shown.
    pub ask: Option<Ask>,
    /// The header and the comments of its text.
    pub(super) preamble: Vec<String>,
    /// The lines of its text that are not drawn as they were written.
    pub(super) remarks: Vec<TextError>,
}

/// An event.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Event {
    /// Its name.
    pub name: String,
    /// The index of its process.
    pub process: usize,
    /// Its column.
    pub column: usize,
    pub(super) note: String,
    pub(super) clocks: LogicalClocks,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Message {
    /// The event that sends it.
    pub from: String,
    /// The event that receives it.
    pub to: String,
    /// Its label, which may be empty.
    pub label: String,
}

/// A kind of timestamp.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Clock {
    /// One counter.
    Lamport,
    /// A counter for each process.
    Vector,
}

/// A question about a diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ask {
    /// What is the timestamp of this event?
    Timestamp(Clock, String),
    /// Did one of these events happen before the other?
    Order([String; 2]),
    /// Is the cut consistent?
    Cut,
}

impl Clock {
    /// Its word in the text of a diagram.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Lamport => "lamport",
            Self::Vector => "vector",
        }
    }
}

impl Ask {
    pub(super) fn events(&self) -> &[String] {
        match self {
            Self::Timestamp(_, event) => std::slice::from_ref(event),
            Self::Order(events) => events,
            Self::Cut => &[],
        }
    }
}

impl Event {
    /// How this event relates to the other one.
    #[must_use]
    pub fn relation_to(&self, other: &Self) -> Relation {
        match (other.clocks.covers(&self.clocks), self.clocks.covers(&other.clocks)) {
            (true, true) => Relation::Same,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }

    /// The node that plays its process.
    pub fn node(&self) -> NodeId {
        NodeId(self.process as u32)
    }
}

impl Diagram {
    pub(super) fn find(&self, name: &str) -> Option<usize> {
        self.events.iter().position(|event| event.name == name)
    }

    pub(super) fn index(&self, name: &str) -> usize {
        self.find(name).expect("a diagram that was checked names only its own events")
    }

    /// The event with this name.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub fn event(&self, name: &str) -> &Event {
        &self.events[self.index(name)]
    }

    /// The events of a process, in their order.
    pub fn events_of(&self, process: usize) -> impl DoubleEndedIterator<Item = &Event> {
        self.events.iter().filter(move |event| event.process == process)
    }

    /// The event before this one in its process.
    pub(crate) fn previous(&self, event: &Event) -> Option<&Event> {
        self.events_of(event.process).take_while(|other| other.name != event.name).last()
    }

    /// The events whose messages this one receives.
    pub fn senders(&self, event: &Event) -> Vec<&Event> {
        let received = self.messages.iter().filter(|message| message.to == event.name);
        received.map(|message| self.event(&message.from)).collect()
    }

    /// The entries of an event's timestamp.
    #[must_use]
    pub fn timestamp(&self, event: &Event, clock: Clock) -> Vec<u64> {
        match clock {
            Clock::Lamport => vec![event.clocks.lamport()],
            Clock::Vector => self.nodes().map(|node| event.clocks.counter(node).into()).collect(),
        }
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..).map(NodeId).take(self.processes.len())
    }

    /// Whether the cut has this event.
    #[must_use]
    pub fn is_in_cut(&self, event: &Event) -> bool {
        self.cut.as_ref().is_some_and(|cut| self.is_inside(cut, event))
    }

    /// All cuts, in the order of the text.
    pub(super) fn cuts(&self) -> impl Iterator<Item = &Vec<String>> {
        self.earlier_cuts.iter().chain(&self.cut)
    }

    /// Whether the sending and the receipt of a message are inside a cut.
    pub(super) fn ends_inside(&self, cut: &[String], message: &Message) -> [bool; 2] {
        [&message.from, &message.to].map(|end| self.is_inside(cut, self.event(end)))
    }

    pub(super) fn is_inside(&self, cut: &[String], event: &Event) -> bool {
        let mut named = cut.iter().map(|name| self.event(name));
        named.any(|last| last.process == event.process && last.column >= event.column)
    }

    /// Whether the cut has the receipt of this message, but not its sending.
    #[must_use]
    pub fn breaks_cut(&self, message: &Message) -> bool {
        self.is_in_cut(self.event(&message.to)) && !self.is_in_cut(self.event(&message.from))
    }

    /// When an event takes place in the run.
    pub fn time_of(&self, name: &str) -> Time {
        Time((self.index(name) as u64 + 1) * STEP_US)
    }

    /// When the run ends.
    #[must_use]
    pub fn end(&self) -> Time {
        Time((self.events.len() as u64 + 1) * STEP_US)
    }

    /// Stamps the events, and moves each to the right of its causes. `wanted` gives the column of
    /// an event from the first free column of its process. The messages must form no cycle.
    pub(super) fn settle(&mut self, wanted: fn(&Event, usize) -> usize) {
        let causes = self.causes();
        for index in causal_order(&causes) {
            let (previous, senders) = &causes[index];
            let previous = previous.map(|it| &self.events[it]);
            let senders = || senders.iter().map(|it| &self.events[*it]);
            let free = previous.map_or(0, |it| it.column + 1);
            let own = wanted(&self.events[index], free).max(free);
            let column = senders().map(|it| it.column + 1).fold(own, usize::max);
            let received: Vec<_> = senders().map(|it| it.clocks.clone()).collect();
            let mut clocks = previous.map(|it| it.clocks.clone()).unwrap_or_default();
            let event = &mut self.events[index];
            clocks.advance(event.node(), &received);
            (event.column, event.clocks) = (column, clocks);
        }
        self.events.sort_by_key(|event| (event.column, event.process));
    }

    /// Whether some event would have to happen before itself.
    pub(super) fn has_cycle(&self) -> bool {
        causal_order(&self.causes()).len() < self.events.len()
    }

    fn causes(&self) -> Vec<Causes> {
        let of = |(index, event): (usize, &Event)| {
            (self.events[..index].iter().rposition(|it| it.process == event.process), Vec::new())
        };
        let mut causes: Vec<Causes> = self.events.iter().enumerate().map(of).collect();
        for message in &self.messages {
            causes[self.index(&message.to)].1.push(self.index(&message.from));
        }
        causes
    }
}

/// The indices of the previous event of a process, and of the senders.
type Causes = (Option<usize>, Vec<usize>);

/// The events, each after its causes. Those in or after a cycle are missing.
fn causal_order(causes: &[Causes]) -> Vec<usize> {
    let (mut order, mut is_done) = (Vec::new(), vec![false; causes.len()]);
    loop {
        let before = order.len();
        for (index, (previous, senders)) in causes.iter().enumerate() {
            if !is_done[index] && previous.iter().chain(senders).all(|cause| is_done[*cause]) {
                is_done[index] = true;
                order.push(index);
            }
        }
        if order.len() == before {
            return order;
        }
    }
}
