//! What an input is about: its nodes, its message or its timer.

use super::{Input, MessageId};
use crate::client_state::node_groups;
use faultline_kernel::{Damage, NodeId};

impl<R> Input<R> {
    /// The node that it is about, if it is about a single one.
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        match *self {
            Self::Crash { node }
            | Self::Restart { node }
            | Self::Pause { node }
            | Self::Resume { node }
            | Self::LoseDisk { node }
            | Self::Damage { node, .. }
            | Self::Clock { node, .. }
            | Self::Fire { node, .. }
            | Self::Partner { node, .. }
            | Self::Ballot { node, .. }
            | Self::Request { node, .. } => Some(node),
            Self::Override(ref part) => part.node(),
            Self::CrashSome { .. }
            | Self::Members { .. }
            | Self::Cut { .. }
            | Self::Heal
            | Self::CutLink { .. }
            | Self::HealLink { .. }
            | Self::Loss { .. }
            | Self::Duplication { .. }
            | Self::Latency { .. }
            | Self::Disk { .. }
            | Self::Load { .. }
            | Self::Bandwidth { .. }
            | Self::Drop { .. }
            | Self::Duplicate { .. }
            | Self::Deliver { .. }
            | Self::Delay { .. }
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::StepByStep => None,
        }
    }

    /// Every node it names.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Members { last } => vec![*last],
            Self::Partner { node, partner } => vec![*node, *partner],
            Self::Cut { groups } => node_groups(groups).concat(),
            Self::CutLink { from, to, .. } | Self::HealLink { from, to, .. } => vec![*from, *to],
            Self::Override(part) => part.nodes(),
            Self::Load { node: Some(node), .. } => vec![*node],
            Self::Bandwidth { scope: Some(scope), .. } => scope.nodes(),
            Self::Drop { message }
            | Self::Duplicate { message }
            | Self::Deliver { message }
            | Self::Delay { message, .. } => vec![message.from, message.to],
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
            | Self::Loss { .. }
            | Self::Duplication { .. }
            | Self::Latency { .. }
            | Self::Disk { .. }
            | Self::Load { .. }
            | Self::Bandwidth { .. }
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::Ballot { .. }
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
        matches!(
            self,
            Self::Timers { .. } | Self::Yield { .. } | Self::Partner { .. } | Self::Ballot { .. }
        )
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
            | Self::Loss { .. }
            | Self::Duplication { .. }
            | Self::Latency { .. }
            | Self::Disk { .. }
            | Self::Load { .. }
            | Self::Override(_)
            | Self::Bandwidth { .. }
            | Self::Drop { .. }
            | Self::Duplicate { .. }
            | Self::Deliver { .. }
            | Self::Delay { .. }
            | Self::Hold { .. }
            | Self::Timers { .. }
            | Self::Yield { .. }
            | Self::Partner { .. }
            | Self::Ballot { .. }
            | Self::StepByStep => false,
        }
    }

    /// The message in flight that it acts on.
    #[must_use]
    pub fn message(&self) -> Option<MessageId> {
        match *self {
            Self::Drop { message }
            | Self::Duplicate { message }
            | Self::Deliver { message }
            | Self::Delay { message, .. } => Some(message),
            _ => None,
        }
    }

    /// Whether it makes a timer run out.
    #[must_use]
    pub fn fires_timer(&self) -> bool {
        matches!(self, Self::Fire { .. })
    }

    /// The id of the timer that it makes run out.
    #[must_use]
    pub fn fired_timer(&self) -> Option<&str> {
        if let Self::Fire { timer, .. } = self { Some(timer) } else { None }
    }

    /// Whether it sets or removes the capacity of links.
    #[must_use]
    pub fn sets_bandwidth(&self) -> bool {
        matches!(self, Self::Bandwidth { .. })
    }

    /// Whether it stops the timers or lets them run on.
    #[must_use]
    pub fn switches_timers(&self) -> bool {
        matches!(self, Self::Timers { .. })
    }

    /// The steps that it waits for, if it is an [`Input::Yield`].
    #[must_use]
    pub fn yielded_steps(&self) -> Option<u32> {
        if let Self::Yield { steps } = *self { Some(steps) } else { None }
    }

    /// The node whose state it damages.
    #[must_use]
    pub fn damaged_node(&self) -> Option<NodeId> {
        if let Self::Damage { node, .. } = *self { Some(node) } else { None }
    }
}
