//! The controls and buttons of a playground.

use crate::illustration::Phrase;
use crate::{NodeId, Protocol};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::any::Any;
use core::ops::RangeInclusive;

/// What a control sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Controlled {
    /// The knob with this id. Its label is the message `control-ID`.
    Knob(&'static str),
    /// The percentage of messages that the network loses.
    Loss,
    /// The percentage of messages that arrive twice.
    Duplicates,
    /// The longest time that a message takes, in milliseconds.
    Latency,
    /// The time between two requests of the clients, in milliseconds.
    Load,
}

/// A slider, a switch or a choice.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Control {
    /// What it sets.
    pub sets: Controlled,
    /// The values that are worth trying; without them, all that are allowed.
    pub range: Option<RangeInclusive<u64>>,
    /// The value that is in force, where a knob of 0 stands for one such as a majority.
    pub value: Option<u64>,
    /// The only values at which the slider stops, in order; empty if it stops at all of them.
    pub steps: &'static [u64],
    /// Whether a new value of a network setting replays the run. Otherwise it applies from now on.
    /// A new value of a knob always replays the run, unless it is one of [`Self::resizes`].
    pub replays: bool,
    /// The sizes that need no replay, each with how the cluster gets there, or with the reason
    /// why it cannot now: the message `control-ID`.
    pub resizes: Vec<(u64, Result<Resize, &'static str>)>,
    numbers: Vec<(&'static str, u64)>,
}

/// A change of membership while the run goes on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Resize {
    /// The node that is asked.
    pub node: NodeId,
    /// The request in JSON, as a scenario has it. Without one, [`Protocol::on_members`] is asked.
    pub request: Option<String>,
    /// The nodes that join. They are started first, on that node's side of a partition.
    pub joining: Vec<NodeId>,
    /// The nodes that are shut down afterwards.
    pub shut_down: Vec<NodeId>,
}

impl Resize {
    /// A change with these parts.
    #[must_use]
    pub fn new(
        node: NodeId,
        request: Option<String>,
        joining: Vec<NodeId>,
        shut_down: Vec<NodeId>,
    ) -> Self {
        Self { node, request, joining, shut_down }
    }
}

impl Control {
    /// A control with these values.
    #[must_use]
    pub fn of(sets: Controlled, range: RangeInclusive<u64>) -> Self {
        let (range, resizes, numbers) = (Some(range), Vec::new(), Vec::new());
        Self { sets, range, value: None, steps: &[], replays: true, resizes, numbers }
    }

    /// A slider for a knob.
    #[must_use]
    pub fn slider(knob: &'static str, range: RangeInclusive<u64>) -> Self {
        Self::of(Controlled::Knob(knob), range)
    }

    /// A switch or a choice, with all values of its knob.
    #[must_use]
    pub fn knob(knob: &'static str) -> Self {
        Self { range: None, ..Self::slider(knob, 0..=0) }
    }

    /// A slider for the number of nodes with these [`Self::steps`]. A size above the limit of the
    /// knob makes the run a swarm.
    #[must_use]
    pub fn sizes(knob: &'static str, steps: &'static [u64]) -> Self {
        Self { steps, ..Self::knob(knob) }
    }

    /// Keeps a network setting from rewriting the past: see [`Self::replays`].
    #[must_use]
    pub fn without_replay(self) -> Self {
        Self { replays: false, ..self }
    }

    /// The same with the [`Self::value`] that is in force.
    #[must_use]
    pub fn showing(self, value: u32) -> Self {
        Self { value: Some(value.into()), ..self }
    }

    /// Adds a number that follows from the settings, such as the size of a majority. It is an
    /// argument of the message `changed-ID` of every control. A name that ends in `_ms` is a time.
    #[must_use]
    pub fn with(mut self, name: &'static str, number: impl Into<u64>) -> Self {
        self.numbers.push((name, number.into()));
        self
    }

    /// What [`Self::with`] has added.
    #[must_use]
    pub fn numbers(&self) -> &[(&'static str, u64)] {
        &self.numbers
    }
}

/// What a button does at its node.
#[derive(Clone, Debug)]
pub enum Action {
    /// A client makes this [`Protocol::Request`].
    Request(Rc<dyn Any>),
    /// The timer with this id runs out.
    Fire(&'static str),
    /// The node crashes.
    Crash,
    /// The node restarts.
    Restart,
    /// All links get this capacity in kbit/s, and keep the length of their queues.
    Bandwidth(u32),
}

/// An intervention with a name of its own.
#[derive(Clone, Debug)]
pub struct Button {
    /// The message `button-ID`, which also has the argument `$node`.
    pub label: Phrase,
    /// The node at which it acts.
    pub node: NodeId,
    /// What it does.
    pub action: Action,
    /// Whether it gives the system work. After a fault, the reader is asked to press such a button.
    pub is_work: bool,
    /// Whether it acts in a new run with the same settings and faults, because this one is over.
    pub starts_afresh: bool,
}

impl Button {
    /// A button with these parts.
    #[must_use]
    pub fn new(label: Phrase, node: NodeId, action: Action) -> Self {
        let is_work = matches!(action, Action::Request(_));
        Self { label: label.with("node", node), node, action, is_work, starts_afresh: false }
    }

    /// A button that makes a request.
    #[must_use]
    pub fn request<P: Protocol>(label: Phrase, node: NodeId, request: P::Request) -> Self {
        Self::new(label, node, Action::Request(Rc::new(request)))
    }

    /// A button whose request changes the system and gives it no work, as when a member leaves.
    #[must_use]
    pub fn change<P: Protocol>(label: Phrase, node: NodeId, request: P::Request) -> Self {
        Self { is_work: false, ..Self::request::<P>(label, node, request) }
    }
}
