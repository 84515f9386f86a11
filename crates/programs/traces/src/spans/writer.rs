//! Turns spans into the events of a recording: a log entry for each span, and the messages that
//! its parent, its links and its peer stand for.

use super::tree::{self, Placed, Tree};
use super::{Role, Span, SpanId};
use crate::Nodes;
use faultline_foreign::recording::{
    Action, Class, Event, NAME_BYTES_MAX, NODES_MAX, Recording, TEXT_BYTES_MAX, TIME_US_MAX,
    shortened,
};
use std::collections::{BTreeMap, BTreeSet};

/// A message may leave or arrive so many microseconds outside its spans.
const MARGIN_US: i128 = 4;

/// What could not be drawn as the file has it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Note {
    CallWithinService,
    LinkOutside,
    LinkWithinService,
    LinkBackwards,
    PeerWithoutSpans,
    PeerWithoutName,
    PeerWithoutSpace,
}

impl Note {
    fn text(self) -> &'static str {
        match self {
            Self::CallWithinService => {
                "Calls that are not drawn, because they stay in one service and no attribute such \
                 as service.instance.id tells the caller from the receiver"
            }
            Self::LinkOutside => "Links that are not drawn, because their other span is not here",
            Self::LinkWithinService => "Links that are not drawn, because they stay in one service",
            Self::LinkBackwards => {
                "Messages that are drawn as taking no time, because a clock has them arrive before \
                 they were sent"
            }
            Self::PeerWithoutSpans => {
                "Calls and messages that are drawn from the span of one side, because the other \
                 side, such as a database, has none"
            }
            Self::PeerWithoutName => {
                "Calls and messages that are not drawn, because their receiver has no span in the \
                 file and the sender does not name it"
            }
            Self::PeerWithoutSpace => {
                "Calls and messages that are not drawn, because the recording has no space for \
                 another node"
            }
        }
    }
}

/// Writes the events of spans into a recording.
pub(super) fn write(spans: &[Span], recording: &mut Recording) -> Result<(), String> {
    let tree = Tree::of(spans);
    let times = tree.placed.iter().flat_map(|it| [it.start_us, it.end_us]);
    let (first, last) = (times.clone().min().unwrap_or(0), times.max().unwrap_or(0));
    if last - first >= i128::from(TIME_US_MAX) - MARGIN_US {
        return Err("a trace lasts more than a day, which is the limit of a recording; check its \
                    times, or choose another trace with faultline import --run"
            .to_owned());
    }
    let mut order: Vec<usize> = (0..spans.len()).collect();
    order.sort_by_key(|place| tree.placed[*place].start_us);
    let mut writer = Writer {
        spans,
        tree: &tree,
        events: Vec::new(),
        nodes: Nodes::default(),
        // The first request may leave a microsecond before the first span.
        zero_us: first - 1,
        senders: vec![false; spans.len()],
        receivers: vec![false; spans.len()],
        notes: BTreeMap::new(),
    };
    order.iter().try_for_each(|place| writer.add_span(*place))?;
    writer.add_links(&order)?;
    // Of nested spans for one call, the innermost stands for it.
    for place in tree.order.iter().rev() {
        writer.add_peer(*place)?;
    }
    let Writer { mut events, nodes, notes, .. } = writer;
    events.sort_by_key(|event| event.at_us);
    (recording.events, recording.nodes) = (events, nodes.list);
    recording.remarks.extend(tree.remarks());
    recording
        .remarks
        .extend(notes.iter().map(|(note, count)| format!("{}: {count}.", note.text())));
    Ok(())
}

struct Writer<'a> {
    spans: &'a [Span],
    tree: &'a Tree,
    events: Vec<Event>,
    nodes: Nodes,
    zero_us: i128,
    /// For each span, whether a message is drawn that it sends, or that a span within it sends.
    senders: Vec<bool>,
    /// For each span, whether a message is drawn that begins it.
    receivers: Vec<bool>,
    notes: BTreeMap<Note, usize>,
}

impl Writer<'_> {
    fn add_span(&mut self, place: usize) -> Result<(), String> {
        let (span, placed) = (&self.spans[place], self.tree.placed[place]);
        let node = self.node_of(place)?;
        let end = if span.has_failed { "fails after" } else { "takes" };
        let text = format!("{} {end} {}", span.name, length(span.duration_us));
        self.log(placed.start_us, node, &text);
        for (time_us, text) in &span.notes {
            let time_us = i128::from(*time_us) + placed.shift_us;
            self.log(time_us.clamp(placed.start_us, placed.end_us), node, text);
        }
        let Some(parent) = placed.parent.filter(|it| is_message(&self.spans[*it], span)) else {
            let has_caller = placed.parent.is_some_and(|it| self.spans[it].role == Role::Client);
            if has_caller && span.role == Role::Server {
                self.note(Note::CallWithinService);
            }
            return Ok(());
        };
        let (caller, role) = (self.node_of(parent)?, self.spans[parent].role);
        let Placed { start_us, end_us, children, .. } = self.tree.placed[parent];
        // Only a span that stands for this one call tells when it left, and when the reply came.
        let is_call = children == 1 || matches!(role, Role::Client | Role::Producer);
        let is_call = is_call && role != Role::Server;
        let sent_us = if is_call { start_us } else { placed.start_us - 1 };
        self.send([caller, node], &span.name, [sent_us, placed.start_us]);
        if tree::is_awaited(&self.spans[parent], span) {
            let back_us = if is_call { end_us } else { placed.end_us };
            self.send([node, caller], reply(span), [placed.end_us, back_us]);
        }
        (self.senders[parent], self.receivers[place]) = (true, true);
        Ok(())
    }

    /// A link is one message, unless the same two spans already have one.
    fn add_links(&mut self, order: &[usize]) -> Result<(), String> {
        let spans = self.spans;
        let by_id: BTreeMap<&SpanId, usize> = spans.iter().map(|it| &it.id).zip(0..).collect();
        let mut drawn = BTreeSet::new();
        for &place in order {
            for link in &spans[place].links {
                let Some(&other) = by_id.get(link) else {
                    self.note(Note::LinkOutside);
                    continue;
                };
                let is_parent = |child: usize, it| self.tree.placed[child].parent == Some(it);
                let is_new = !is_parent(place, other) && !is_parent(other, place);
                if is_new && drawn.insert([place.min(other), place.max(other)]) {
                    self.add_link(place, other)?;
                }
            }
        }
        Ok(())
    }

    /// Usually the receiver has the link. Where the kinds do not tell, the earlier span sends.
    fn add_link(&mut self, owner: usize, other: usize) -> Result<(), String> {
        let (spans, placed) = (self.spans, &self.tree.placed);
        let does_owner_send = match (spans[owner].role, spans[other].role) {
            (Role::Consumer, _) | (_, Role::Producer) => false,
            (Role::Producer, _) | (_, Role::Consumer) => true,
            _ => placed[owner].end_us < placed[other].start_us,
        };
        let (sender, receiver) = if does_owner_send { (owner, other) } else { (other, owner) };
        if !is_message(&spans[sender], &spans[receiver]) {
            self.note(Note::LinkWithinService);
            return Ok(());
        }
        // A consumer may begin to wait before the message is sent. Then it ends when that arrives.
        let (sent_us, Placed { start_us, end_us, .. }) =
            (placed[sender].start_us, placed[receiver]);
        let arrives_us = if start_us > sent_us { start_us } else { end_us };
        if arrives_us < sent_us {
            self.note(Note::LinkBackwards);
        }
        let ends = [self.node_of(sender)?, self.node_of(receiver)?];
        self.send(ends, &spans[receiver].name, [sent_us, arrives_us]);
        (self.senders[sender], self.receivers[receiver]) = (true, true);
        Ok(())
    }

    /// Draws the other end of a span if that has no span of its own, as a database has none. A
    /// span must come after its children.
    fn add_peer(&mut self, place: usize) -> Result<(), String> {
        let (span, placed) = (&self.spans[place], self.tree.placed[place]);
        let is_receiver = matches!(span.role, Role::Server | Role::Consumer);
        let is_drawn = match is_receiver {
            true => self.receivers[place] || (placed.parent.is_some() && span.role == Role::Server),
            false => self.senders[place],
        };
        let has_space = self.nodes.list.len() < NODES_MAX || self.nodes.has(&span.peer);
        if is_drawn {
            // Its message is there already.
        } else if span.peer.is_empty() || span.peer == span.service {
            if matches!(span.role, Role::Client | Role::Producer) && placed.children == 0 {
                self.note(Note::PeerWithoutName);
            }
        } else if has_space {
            let ends = [self.node_of(place)?, self.nodes.place(&span.peer, Class::Server)?];
            self.exchange_with_peer(span, placed, ends);
            self.senders[place] |= !is_receiver;
            self.note(Note::PeerWithoutSpans);
        } else {
            self.note(Note::PeerWithoutSpace);
        }
        if let Some(parent) = placed.parent {
            self.senders[parent] |= self.senders[place];
        }
        Ok(())
    }

    fn exchange_with_peer(&mut self, span: &Span, placed: Placed, [node, peer]: [u32; 2]) {
        let Placed { start_us, end_us, .. } = placed;
        match span.role {
            Role::Server | Role::Consumer => {
                self.send([peer, node], &span.name, [start_us - 1, start_us]);
            }
            Role::Client | Role::Producer | Role::Other => {
                self.send([node, peer], &span.name, [start_us, start_us + 1]);
            }
        }
        match span.role {
            Role::Server => self.send([node, peer], reply(span), [end_us, end_us + 1]),
            Role::Client | Role::Other => {
                self.send([peer, node], reply(span), [(end_us - 1).max(start_us + 1), end_us]);
            }
            Role::Producer | Role::Consumer => {}
        }
    }

    fn node_of(&mut self, place: usize) -> Result<u32, String> {
        self.nodes.place(&self.spans[place].service, Class::Server).map_err(|_| {
            format!(
                "the spans have more than {NODES_MAX} services, which is the limit of a \
                 recording; choose one trace with faultline import --run"
            )
        })
    }

    fn note(&mut self, note: Note) {
        *self.notes.entry(note).or_default() += 1;
    }

    fn log(&mut self, time_us: i128, node: u32, text: &str) {
        let action = Action::Log { node, text: shortened(text.trim(), TEXT_BYTES_MAX) };
        self.events.push(Event { at_us: self.time(time_us), action });
    }

    /// A message takes a microsecond at least.
    fn send(&mut self, [node, to]: [u32; 2], kind: &str, [sent_us, arrives_us]: [i128; 2]) {
        let kind = shortened(if kind.is_empty() { "request" } else { kind }, NAME_BYTES_MAX);
        let arrives_us = Some(self.time(arrives_us.max(sent_us + 1)));
        let action = Action::Send { node, to, kind, text: String::new(), arrives_us };
        self.events.push(Event { at_us: self.time(sent_us), action });
    }

    fn time(&self, time_us: i128) -> u64 {
        u64::try_from(time_us - self.zero_us).expect("all spans lie within a day after it")
    }
}

/// Whether a message lies between two spans. A service may use a queue to reach itself.
fn is_message(sender: &Span, receiver: &Span) -> bool {
    sender.service != receiver.service
        || (sender.role == Role::Producer && receiver.role == Role::Consumer)
}

fn reply(span: &Span) -> &'static str {
    if span.has_failed { "error" } else { "reply" }
}

fn length(duration_us: u64) -> String {
    match duration_us {
        ..10_000 => format!("{duration_us} µs"),
        _ => format!("{} ms", duration_us / 1_000),
    }
}
