//! What a protocol gets to see when it is asked for its picture.

use super::{Noted, ViewSubject};
use crate::{
    Choice, MessageView, NodeId, NodeSpec, NodeStorage, Note, NoteKind, Protocol, Span, Time, Value,
};
use alloc::vec::Vec;

/// A moment of a run, as [`Protocol::illustrate`] sees it.
pub struct Illustrated<'a, P: Protocol> {
    /// The configuration.
    pub config: &'a P::Config,
    /// Every node.
    pub members: &'a [NodeSpec],
    /// Their memories and disks, in the order of members.
    pub storages: &'a [NodeStorage<P>],
    /// The messages that are on their way.
    pub in_flight: Vec<InFlight<'a, P>>,
    /// The true time. Notes have it, too.
    pub now: Time,
    /// What the clock of each node shows, in the order of members.
    pub clocks: &'a [Time],
    /// What has happened so far.
    pub past: &'a dyn Past,
    /// The id of the view that is wanted; [`Illustrated::view`] reads it.
    pub view: &'a str,
    /// What that view is about.
    pub subject: ViewSubject,
}

/// A message with its sender and its receiver.
pub type InFlight<'a, P> = (NodeId, NodeId, &'a <P as Protocol>::Message);

/// The part of a moment that is the same for every protocol: the members, the true time, what each
/// clock shows, the past, and the view.
pub type Surroundings<'a> = (&'a [NodeSpec], Time, &'a [Time], &'a dyn Past, &'a str);

impl<'a, P: Protocol> Illustrated<'a, P> {
    /// A moment with these parts.
    #[must_use]
    pub fn new(
        config: &'a P::Config,
        storages: &'a [NodeStorage<P>],
        in_flight: Vec<InFlight<'a, P>>,
        (members, now, clocks, past, view): Surroundings<'a>,
    ) -> Self {
        let subject = past.subject();
        Self { config, members, storages, in_flight, now, clocks, past, view, subject }
    }

    /// The view that is wanted. The first of the enum is the usual one, which an empty or unknown
    /// id asks for.
    #[must_use]
    pub fn view<V: Choice>(&self) -> V {
        let mut numbered = (0..).zip(V::NAMES);
        V::from_number(numbered.find(|(_, id)| **id == self.view).map_or(0, |(number, _)| number))
    }

    /// The ids of all nodes, in the order of members.
    #[must_use]
    pub fn node_ids(&self) -> Vec<NodeId> {
        self.members.iter().map(|member| member.id).collect()
    }

    /// The memory of a node, unless it is down or does not exist.
    #[must_use]
    pub fn memory(&self, node: NodeId) -> Option<&'a P::Node> {
        self.storages.get(node.index())?.node.as_ref()
    }

    /// [`Past::notes`], with arguments that are read by their names.
    #[must_use]
    pub fn notes(&self, kinds: &[u8]) -> Vec<Noted> {
        named(self.past.notes(kinds), P::INFO.notes)
    }

    /// [`Past::notes_made_known`], likewise.
    #[must_use]
    pub fn notes_made_known(&self, kinds: &[u8]) -> Vec<Noted> {
        named(self.past.notes_made_known(kinds), P::INFO.notes)
    }

    /// Each node with its memory, unless it is down, and its disk.
    pub fn nodes(&self) -> impl Iterator<Item = (&'a NodeSpec, Option<&'a P::Node>, &'a P::Disk)> {
        let all = self.members.iter().zip(self.storages);
        all.map(|(member, storage)| (member, storage.node.as_ref(), &storage.disk))
    }
}

fn named(notes: Vec<PastNote>, kinds: &'static [NoteKind]) -> Vec<Noted> {
    notes.into_iter().map(|note| Noted::new(note, kinds)).collect()
}

/// What no node remembers, such as who told whom. Each list begins with the oldest, and of
/// very many it has only the latest.
pub trait Past {
    /// The notes of these kinds.
    fn notes(&self, kinds: &[u8]) -> Vec<PastNote>;

    /// Those of them whose handler has also sent a message that has left. So what it wrote before
    /// has reached the disk, and no crash has undone it. They are in the order of these messages,
    /// so a note from a slow disk is added at the end too.
    fn notes_made_known(&self, kinds: &[u8]) -> Vec<PastNote>;

    /// When which node crashed.
    fn crashes(&self) -> Vec<(Time, NodeId)>;

    /// Whether a node's disk was still writing when the node crashed at this time. It is found by a
    /// replay, so ask only if nothing else tells.
    fn crashed_while_writing(&self, _node: NodeId, _time: Time) -> bool {
        false
    }

    /// The requests of clients.
    fn requests(&self) -> Vec<PastRequest>;

    /// The messages that a node has handled, also those from itself.
    fn arrivals(&self, node: NodeId) -> Vec<Arrival>;

    /// The messages that were on their way at this time, or that had been sent and were still
    /// waiting for a disk. One that has not left its node even now is missing.
    fn journeys_at(&self, _time: Time) -> Vec<Journey> {
        Vec::new()
    }

    /// The fields of the last message that a node handled at this time; none if they are not known.
    /// They are found by a replay, so a picture asks for few.
    fn carried(&self, _node: NodeId, _time: Time) -> MessageView {
        MessageView::new()
    }

    /// The last note that a node which is down added before its crash: one of `kinds`, or one of
    /// `if_made_known` that [`Past::notes_made_known`] would list. It is found however long ago the
    /// crash was.
    fn note_before_crash(
        &self,
        _node: NodeId,
        _kinds: &[u8],
        _if_made_known: &[u8],
    ) -> Option<PastNote> {
        None
    }

    /// How long the node had really waited, the last time up to `until` that a timer with one of
    /// these ids ran out. No knob tells this, because a timer can be stopped or fired early.
    fn waited(&self, _node: NodeId, _timers: &[&str], _until: Time) -> Option<Span> {
        None
    }

    /// All rounds of the timer with this id.
    fn rounds(&self, _timer: &str) -> Vec<Round> {
        Vec::new()
    }

    /// Whether the scenario gives a node a name. Then no letter, sign or word may refer to the name
    /// that the protocol has for it.
    fn is_named(&self, _node: NodeId) -> bool {
        false
    }

    /// What the reader cares about after all this.
    fn subject(&self) -> ViewSubject {
        ViewSubject::default()
    }
}

/// A time in which a timer runs out at most once at each node. The next round begins with the first
/// timeout that was set or fired during this one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Round {
    /// The time of its first timeout.
    pub start: Time,
    /// Whether a script or the reader has fired that timer.
    pub is_forced: bool,
}

/// A message that was on its way at some time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Journey {
    /// Its receiver.
    pub to: NodeId,
    /// Its kind: an index into [`crate::ProtocolInfo::messages`].
    pub kind: u8,
    /// The time and the number of the event in which it has arrived or was lost, if it has.
    pub end: Option<(Time, u32)>,
}

/// A message that has arrived.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Arrival {
    /// When it was handled.
    pub time: Time,
    /// When the network brought it, which is earlier if it has waited on an ordered channel. This
    /// time names the message in [`Past::carried`] and on lanes.
    pub reached: Time,
    /// Its sender.
    pub from: NodeId,
    /// Its kind: an index into [`crate::ProtocolInfo::messages`].
    pub kind: u8,
    /// If it was sent on the arrival of another message: when that one was sent.
    pub asked: Option<Time>,
}

impl Arrival {
    /// An arrival with these parts.
    #[must_use]
    pub fn new(time: Time, from: NodeId, kind: u8, asked: Option<Time>) -> Self {
        Self { time, reached: time, from, kind, asked }
    }
}

/// A note, with its time and the node that added it.
pub type PastNote = (Time, NodeId, Note);

/// A request of a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PastRequest {
    /// When it was made.
    pub asked: Time,
    /// The node that was asked last, if the client has followed a redirect.
    pub node: NodeId,
    /// Its kind: an index into [`crate::ProtocolInfo::requests`].
    pub kind: u8,
    /// Its arguments.
    pub args: [Value; 3],
    /// When the client heard the answer to its last try, its index in
    /// [`crate::ProtocolInfo::answers`], and the value that it returned.
    pub answer: Option<(Time, u8, Value)>,
    /// When its client gave up, or found the node down.
    pub failed: Option<Time>,
}

impl PastRequest {
    /// A request without an answer.
    #[must_use]
    pub fn new(asked: Time, node: NodeId, kind: u8, args: [Value; 3]) -> Self {
        Self { asked, node, kind, args, answer: None, failed: None }
    }
}
