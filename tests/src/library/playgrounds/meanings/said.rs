//! A sentence with the run in which it was said, and copies of that run for experiments.

use super::Verdict;
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_kernel::playground::Sentence;
use faultline_kernel::{NOTE_ARGS, NodeId, Protocol, Span, Time, Value, require};
use faultline_sim::{Condition, ErasedValue, EventKind, Input, Record, Run, World};
use std::rc::Rc;

/// A copy waits for at most so many events at a time.
const WAIT_EVENTS_MAX: u32 = 3_000;

/// A sentence about the newest moment of a run.
pub(super) struct Said<'a> {
    pub(super) sentence: &'a Sentence,
    pub(super) run: &'a Run,
}

/// A note in a log.
#[derive(Clone, Copy)]
pub(super) struct Seen {
    pub(super) event: u32,
    pub(super) time: Time,
    pub(super) node: NodeId,
    pub(super) id: &'static str,
    names: &'static [&'static str],
    args: [Value; NOTE_ARGS],
}

/// A copy of a run, without the inputs that were still to come.
pub(super) struct Trial {
    pub(super) run: Run,
    first: u32,
    now: Time,
}

impl Seen {
    pub(super) fn value(&self, name: &str) -> Value {
        self.names.iter().position(|known| *known == name).map_or(Value::Nothing, |i| self.args[i])
    }

    pub(super) fn number(&self, name: &str) -> u64 {
        if let Value::Number(number) = self.value(name) { number } else { 0 }
    }
}

/// The run as it was after so many events, without the inputs that were still to come.
pub(super) fn copy_at(run: &Run, events: u32) -> Run {
    let done = world_at(run, events, World::inputs_done);
    run.branch(events, run.inputs()[..done].to_vec())
}

pub(super) fn world_at<R>(run: &Run, events: u32, look: impl FnOnce(&World) -> R) -> R {
    run.with_world_at(events, u32::MAX, look).expect("no run is longer than this budget")
}

fn notes_from(run: &Run, first: u32, ids: &[&str]) -> Vec<Seen> {
    let (log, kinds) = (run.log(), run.head().about().notes);
    let place = |id: &&str| kinds.iter().position(|kind| kind.id == *id).expect(id);
    let wanted = Vec::from_iter(ids.iter().map(place));
    let seen = |(event, record): (u32, &Record)| {
        let kind = usize::from(record.subkind());
        if record.kind() != EventKind::Note || !wanted.contains(&kind) {
            return None;
        }
        let (node, time, args) = (record.node_id()?, record.time, log.note(record)?.args);
        Some(Seen { event, time, node, id: kinds[kind].id, names: kinds[kind].args, args })
    };
    (first..).zip(log.iter_from(first)).filter_map(seen).collect()
}

impl<'a> Said<'a> {
    pub(super) fn argument(&self, name: &str) -> &'a Argument {
        let mut arguments = self.sentence.phrase.args.iter();
        &arguments.find(|(given, _)| *given == name).expect(name).1
    }

    pub(super) fn value(&self, name: &str) -> Value {
        let Argument::Value(value) = self.argument(name) else { panic!("{name} is no value") };
        *value
    }

    pub(super) fn number(&self, name: &str) -> u64 {
        let Value::Number(number) = self.value(name) else { panic!("{name} is no number") };
        number
    }

    pub(super) fn count(&self, name: &str) -> usize {
        self.number(name).try_into().expect("it is small")
    }

    pub(super) fn node(&self, name: &str) -> NodeId {
        self.nodes(name)[0]
    }

    pub(super) fn nodes(&self, name: &str) -> Vec<NodeId> {
        fn within(argument: &Argument) -> Vec<NodeId> {
            match argument {
                Argument::Value(Value::Node(node)) => vec![*node],
                Argument::Phrase(Phrase { args, .. }) => {
                    args.iter().flat_map(|(_, inner)| within(inner)).collect()
                }
                _ => Vec::new(),
            }
        }
        within(self.argument(name))
    }

    pub(super) fn world(&self) -> &'a World {
        self.run.head()
    }

    pub(super) fn config<P: Protocol>(&self) -> &'a P::Config {
        self.world().config::<P>().expect("it is this protocol")
    }

    pub(super) fn memory<P: Protocol>(&self, node: NodeId) -> Option<&'a P::Node> {
        self.world().storage::<P>(node)?.node.as_ref()
    }

    pub(super) fn disk<P: Protocol>(&self, node: NodeId) -> &'a P::Disk {
        &self.world().storage::<P>(node).expect("it exists").disk
    }

    pub(super) fn members(&self) -> Vec<NodeId> {
        self.world().members().iter().map(|member| member.id).collect()
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.world().condition(node) == Condition::Up
    }

    pub(super) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        from != to && self.world().network().is_cut(from, to)
    }

    pub(super) fn are_in_contact(&self, one: NodeId, other: NodeId) -> bool {
        self.is_up(one) && self.is_up(other) && !self.is_cut(one, other) && !self.is_cut(other, one)
    }

    /// Those of these nodes with which a node is in contact, counting itself.
    pub(super) fn reached(&self, node: NodeId, among: &[NodeId]) -> Vec<NodeId> {
        among.iter().copied().filter(|other| self.are_in_contact(node, *other)).collect()
    }

    /// The notes so far with these ids.
    pub(super) fn notes(&self, ids: &[&str]) -> Vec<Seen> {
        notes_from(self.run, 0, ids)
    }

    pub(super) fn notes_of(&self, node: NodeId, ids: &[&str]) -> Vec<Seen> {
        self.notes(ids).into_iter().filter(|seen| seen.node == node).collect()
    }

    /// Whether `$node` has added this note, with the same values for these arguments.
    pub(super) fn reports(&self, id: &str, names: &[&str]) -> Verdict {
        let is_same = |seen: &Seen| names.iter().all(|name| seen.value(name) == self.value(name));
        require(self.notes_of(self.node("node"), &[id]).iter().any(is_same), "it has not happened")
    }

    pub(super) fn events(&self, kind: EventKind) -> impl Iterator<Item = (u32, &'a Record)> {
        (0..).zip(self.run.log().iter_from(0)).filter(move |(_, record)| record.kind() == kind)
    }

    /// The event in which the property with this id was violated.
    pub(super) fn violation(&self, id: &str) -> Result<(u32, &'a Record), &'static str> {
        let properties = self.world().about().properties;
        let mut violations = self.events(EventKind::Broken);
        let found = violations.find(|(_, it)| properties[usize::from(it.subkind())].id == id);
        found.ok_or("the property holds")
    }

    /// A copy in which timers run, and nothing else is done.
    pub(super) fn copy(&self) -> Trial {
        let first = self.run.log().len();
        let mut trial = Trial { run: copy_at(self.run, first), first, now: self.world().now() };
        trial.act(Input::Timers { on: true });
        trial
    }

    /// A copy in which no timer runs out unless it is fired. That is the best case for a node which
    /// is said to be able to do something.
    pub(super) fn copy_without_timeouts(&self) -> Trial {
        let first = self.run.log().len();
        let mut trial = Trial { run: copy_at(self.run, first), first, now: self.world().now() };
        trial.act(Input::Timers { on: false });
        trial
    }

    /// A copy that has gone on for so many milliseconds.
    pub(super) fn future(&self, milliseconds: u64) -> Trial {
        let mut trial = self.copy();
        trial.wait(milliseconds);
        trial
    }
}

impl Trial {
    pub(super) fn act(&mut self, input: Input<ErasedValue>) -> &mut Self {
        // An input must be later than all that was played, or a replay would have another order.
        self.now += Span(1);
        self.run.plan(self.now, input);
        self.run.advance(self.now, WAIT_EVENTS_MAX);
        self
    }

    pub(super) fn wait(&mut self, milliseconds: u64) -> &mut Self {
        self.now += Span::millis(milliseconds);
        self.run.advance(self.now, WAIT_EVENTS_MAX);
        self
    }

    pub(super) fn ask(&mut self, node: NodeId, request: impl std::any::Any) -> &mut Self {
        self.act(Input::request(node, Some(Rc::new(request))))
    }

    pub(super) fn fire(&mut self, node: NodeId, timer: &str) -> &mut Self {
        self.act(Input::Fire { node, timer: timer.to_owned(), about: None, skips_wait: false })
    }

    pub(super) fn memory<P: Protocol>(&self, node: NodeId) -> Option<&P::Node> {
        self.run.head().storage::<P>(node)?.node.as_ref()
    }

    /// The notes with these ids that only the copy has.
    pub(super) fn notes(&self, ids: &[&str]) -> Vec<Seen> {
        notes_from(&self.run, self.first, ids)
    }

    pub(super) fn notes_of(&self, node: NodeId, ids: &[&str]) -> Vec<Seen> {
        self.notes(ids).into_iter().filter(|seen| seen.node == node).collect()
    }

    /// The events of a kind that only the copy has.
    pub(super) fn events(&self, kind: EventKind) -> impl Iterator<Item = (u32, &Record)> {
        let events = (self.first..).zip(self.run.log().iter_from(self.first));
        events.filter(move |(_, record)| record.kind() == kind)
    }

    /// The id of the message in an event.
    pub(super) fn message(&self, record: &Record) -> &'static str {
        self.run.head().about().messages[usize::from(record.subkind())].id
    }
}

/// “This run has violated the property …”
pub(super) fn property_is_violated(said: &Said<'_>) -> Verdict {
    require(said.events(EventKind::Broken).next().is_some(), "all properties hold")
}
