//! The controls and buttons of a playground.

use crate::illustration::Phrase;
use crate::{NodeId, Protocol};
use alloc::rc::Rc;
use core::any::Any;
use core::ops::RangeInclusive;

/// What a control sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct Control {
    /// What it sets.
    pub sets: Controlled,
    /// The values that are worth trying; without them, all that are allowed.
    pub range: Option<RangeInclusive<u64>>,
    /// The value that is in force, where a knob of 0 stands for one such as a majority.
    pub value: Option<u64>,
}

impl Control {
    /// A control with these values.
    #[must_use]
    pub fn of(sets: Controlled, range: RangeInclusive<u64>) -> Self {
        Self { sets, range: Some(range), value: None }
    }

    /// A slider for a knob.
    #[must_use]
    pub fn slider(knob: &'static str, range: RangeInclusive<u64>) -> Self {
        Self::of(Controlled::Knob(knob), range)
    }

    /// A switch or a choice, with all values of its knob.
    #[must_use]
    pub fn knob(knob: &'static str) -> Self {
        Self { sets: Controlled::Knob(knob), range: None, value: None }
    }

    /// The same with the [`Self::value`] that is in force.
    #[must_use]
    pub fn showing(self, value: u32) -> Self {
        Self { value: Some(value.into()), ..self }
    }
}

/// What a button does at its node.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Action {
    /// A client makes this [`Protocol::Request`].
    Request(Rc<dyn Any>),
    /// The timer with this id runs out.
    Fire(&'static str),
    /// The node crashes.
    Crash,
    /// The node restarts.
    Restart,
}

/// An intervention with a name of its own.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Button {
    /// The message `button-ID`, which also has the argument `$node`.
    pub label: Phrase,
    /// The node at which it acts.
    pub node: NodeId,
    /// What it does.
    pub action: Action,
    /// Whether it gives the system work. After a fault, the reader is asked to press such a button.
    pub is_work: bool,
}

impl Button {
    /// A button with these parts.
    #[must_use]
    pub fn new(label: Phrase, node: NodeId, action: Action) -> Self {
        let is_work = matches!(action, Action::Request(_));
        Self { label: label.with("node", node), node, action, is_work }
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
