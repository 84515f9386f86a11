//! What an input means.
//!
//! [`Input`] and [`ExtraInput`] are the released form in which inputs are stored and passed around.
//! Code that acts on them matches on [`Intervention`], which has one variant for each meaning. It
//! is not released, so it can grow, and the compiler then finds each match that has to decide.

use crate::bandwidth::Bandwidth;
use crate::client_state::{ClientId, Party, node_groups};
use crate::extra_input::{ExtraInput, timer_id};
use crate::input::{Input, MessageId};
use crate::network_overrides::{MessageScope, Override};
use faultline_kernel::{Damage, NodeId, Span, SpanRange};

/// A decoded input. The variants of [`Input`] and [`ExtraInput`] describe the fields.
#[derive(Clone, PartialEq, Debug)]
pub enum Intervention<'a, R> {
    /// A node crashes.
    Crash { node: NodeId },
    /// A random share of all nodes crashes.
    CrashSome { ppm: u32 },
    /// A crashed node restarts.
    Restart { node: NodeId },
    /// A node is paused.
    Pause { node: NodeId },
    /// A paused node resumes.
    Resume { node: NodeId },
    /// A crashed node loses its disk.
    LoseDisk { node: NodeId },
    /// A part of a node's state changes. If that is on disk, a node that is not down restarts.
    Damage { node: NodeId, damage: Damage },
    /// The clock of a node changes its rate.
    Clock { node: NodeId, rate_ppm: u32 },
    /// A timer runs out now. With `skips_wait`, the node acts as if it had waited for that.
    Fire { node: NodeId, timer: &'a str, about: Option<NodeId>, skips_wait: bool },
    /// A client makes a request.
    Request {
        node: NodeId,
        request: Option<&'a R>,
        client: Option<ClientId>,
        timeout: Option<Span>,
    },
    /// The membership service lists the nodes up to this one.
    Members { last: NodeId },
    /// A partition begins.
    Cut { groups: &'a [Vec<Party>] },
    /// The partition and all cut links end.
    Heal,
    /// A link is cut.
    CutLink { from: NodeId, to: NodeId, both: bool },
    /// A cut link is open again.
    HealLink { from: NodeId, to: NodeId, both: bool },
    /// A setting of the network, the disks or the load changes.
    Setting(Setting<'a>),
    /// Links get a capacity, or lose it.
    Bandwidth { scope: Option<MessageScope>, limit: Option<Bandwidth> },
    /// Something is done to a message in flight.
    Message(MessageId, MessageAction),
    /// All messages are held, or no longer held.
    Hold { on: bool },
    /// Messages and timers wait for interventions.
    StepByStep,
    /// Timers stop, or run on.
    Timers { on: bool },
    /// The next input waits for steps of its instant.
    Yield { steps: u32 },
    /// A choice is made for a node.
    Choice { node: NodeId, choice: Choice },
}

/// What a node would otherwise choose for itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Choice {
    /// The next partner that it picks.
    Partner(NodeId),
    /// The number of its next ballot, as it is written.
    Ballot(String),
}

/// A new value for a setting. A range is as it was written, and may be reversed.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Setting<'a> {
    /// The share of all messages that is lost.
    Loss { ppm: u32 },
    /// The share of all messages that is duplicated.
    Duplication { ppm: u32 },
    /// The latency of all messages.
    Latency(SpanRange),
    /// The duration of writes to all disks.
    Disk(SpanRange),
    /// One of these, for a part of the network or for one disk.
    Override(&'a Override),
    /// The pace of the load, and the node that it goes to.
    Load { every: Option<Span>, node: Option<NodeId> },
}

/// What is done to a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageAction {
    /// It is lost.
    Drop,
    /// It is duplicated.
    Duplicate,
    /// It is delivered now.
    Deliver,
    /// It arrives so much later.
    Delay(Span),
}

impl<R> Input<R> {
    /// What this input means. This is not a stable interface.
    #[must_use]
    pub fn decode(&self) -> Intervention<'_, R> {
        let range = |min, max| SpanRange { min: Span(min), max: Span(max) };
        match *self {
            Self::Crash { node } => Intervention::Crash { node },
            Self::CrashSome { ppm } => Intervention::CrashSome { ppm },
            Self::Restart { node } => Intervention::Restart { node },
            Self::Pause { node } => Intervention::Pause { node },
            Self::Resume { node } => Intervention::Resume { node },
            Self::LoseDisk { node } => Intervention::LoseDisk { node },
            Self::Clock { node, rate_ppm } => Intervention::Clock { node, rate_ppm },
            Self::Fire { node, ref timer, about } => match self.extra() {
                None => Intervention::Fire { node, timer, about, skips_wait: false },
                Some(ExtraInput::TimeOut { .. }) => {
                    Intervention::Fire { node, timer: timer_id(timer), about, skips_wait: true }
                }
                Some(ExtraInput::Load { every, node }) => {
                    Intervention::Setting(Setting::Load { every, node })
                }
                Some(ExtraInput::StepByStep) => Intervention::StepByStep,
                Some(ExtraInput::Members { last }) => Intervention::Members { last },
                Some(ExtraInput::Damage { node, damage }) => Intervention::Damage { node, damage },
                Some(ExtraInput::Bandwidth { scope, limit }) => {
                    Intervention::Bandwidth { scope, limit }
                }
                Some(ExtraInput::Timers { on }) => Intervention::Timers { on },
                Some(ExtraInput::Yield { steps }) => Intervention::Yield { steps },
                Some(ExtraInput::Partner { node, partner }) => {
                    Intervention::Choice { node, choice: Choice::Partner(partner) }
                }
                Some(ExtraInput::Ballot { node, number }) => {
                    Intervention::Choice { node, choice: Choice::Ballot(number) }
                }
            },
            Self::Request { node, ref request, client, timeout } => {
                Intervention::Request { node, request: request.as_ref(), client, timeout }
            }
            Self::Cut { ref groups } => Intervention::Cut { groups },
            Self::Heal => Intervention::Heal,
            Self::CutLink { from, to, both } => Intervention::CutLink { from, to, both },
            Self::HealLink { from, to, both } => Intervention::HealLink { from, to, both },
            Self::Loss { ppm } => Intervention::Setting(Setting::Loss { ppm }),
            Self::Duplication { ppm } => Intervention::Setting(Setting::Duplication { ppm }),
            Self::Latency { min_us, max_us } => {
                Intervention::Setting(Setting::Latency(range(min_us, max_us)))
            }
            Self::Disk { min_us, max_us } => {
                Intervention::Setting(Setting::Disk(range(min_us, max_us)))
            }
            Self::Override(ref part) => Intervention::Setting(Setting::Override(part)),
            Self::Drop { message } => Intervention::Message(message, MessageAction::Drop),
            Self::Duplicate { message } => Intervention::Message(message, MessageAction::Duplicate),
            Self::Deliver { message } => Intervention::Message(message, MessageAction::Deliver),
            Self::Delay { message, by_us } => {
                Intervention::Message(message, MessageAction::Delay(Span(by_us)))
            }
            Self::Hold { on } => Intervention::Hold { on },
        }
    }
}

impl<R> Intervention<'_, R> {
    /// [`Input::node`].
    pub(crate) fn node(&self) -> Option<NodeId> {
        match *self {
            Self::Crash { node }
            | Self::Restart { node }
            | Self::Pause { node }
            | Self::Resume { node }
            | Self::LoseDisk { node }
            | Self::Damage { node, .. }
            | Self::Clock { node, .. }
            | Self::Fire { node, .. }
            | Self::Choice { node, .. }
            | Self::Request { node, .. } => Some(node),
            Self::Setting(Setting::Override(part)) => part.node(),
            Self::CrashSome { .. }
            | Self::Members { .. }
            | Self::Cut { .. }
            | Self::Heal
            | Self::CutLink { .. }
            | Self::HealLink { .. }
            | Self::Setting(_)
            | Self::Bandwidth { .. }
            | Self::Message(..)
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::StepByStep => None,
        }
    }

    /// [`Input::nodes`].
    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Members { last } => vec![*last],
            Self::Choice { node, choice: Choice::Partner(partner) } => vec![*node, *partner],
            Self::Cut { groups } => node_groups(groups).concat(),
            Self::CutLink { from, to, .. } | Self::HealLink { from, to, .. } => vec![*from, *to],
            Self::Setting(Setting::Override(part)) => part.nodes(),
            Self::Setting(Setting::Load { node: Some(node), .. }) => vec![*node],
            Self::Bandwidth { scope: Some(scope), .. } => scope.nodes(),
            Self::Message(message, _) => vec![message.from, message.to],
            Self::Crash { .. }
            | Self::CrashSome { .. }
            | Self::Restart { .. }
            | Self::Pause { .. }
            | Self::Resume { .. }
            | Self::LoseDisk { .. }
            | Self::Damage { .. }
            | Self::Clock { .. }
            | Self::Fire { .. }
            | Self::Request { .. }
            | Self::Heal
            | Self::Setting(_)
            | Self::Bandwidth { .. }
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::Choice { .. }
            | Self::StepByStep => self.node().into_iter().collect(),
        }
    }

    /// Every node that must exist for it: [`Input::nodes`], and the peer that its timer or its
    /// damaged field is about.
    #[must_use]
    pub fn required_nodes(&self) -> Vec<NodeId> {
        let mut nodes = self.nodes();
        if let Self::Fire { about, .. } | Self::Damage { damage: Damage { about, .. }, .. } = self {
            nodes.extend(about);
        }
        nodes
    }

    /// Whether it only prepares what follows, and is nothing that a reader should see happen.
    #[must_use]
    pub fn is_preparation(&self) -> bool {
        matches!(self, Self::Timers { .. } | Self::Yield { .. } | Self::Choice { .. })
    }

    /// Whether it is done to running nodes, rather than to the network, the disks or the clocks.
    pub(crate) fn needs_started_nodes(&self) -> bool {
        match self {
            Self::Crash { .. }
            | Self::CrashSome { .. }
            | Self::Restart { .. }
            | Self::Pause { .. }
            | Self::Resume { .. }
            | Self::LoseDisk { .. }
            | Self::Damage { .. }
            | Self::Fire { .. }
            | Self::Request { .. }
            | Self::Members { .. } => true,
            Self::Clock { .. }
            | Self::Cut { .. }
            | Self::Heal
            | Self::CutLink { .. }
            | Self::HealLink { .. }
            | Self::Setting(_)
            | Self::Bandwidth { .. }
            | Self::Message(..)
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::Choice { .. }
            | Self::StepByStep => false,
        }
    }
}
