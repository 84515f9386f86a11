//! Writes an intervention as its keys.
//!
//! They are set in place. Building the whole struct anew for each kind takes many times the code.

use super::{Flat, InputKind, span_range};
use crate::bandwidth::Bandwidth;
use crate::client_state::party_groups;
use crate::input::{Input, MessageId, ScheduledInput};
use crate::network_overrides::{MessageScope, Override};
use faultline_kernel::{Damage, NodeId, Span, SpanRange, Time};

impl<R: Clone> From<ScheduledInput<R>> for Flat<R> {
    fn from(positioned: ScheduledInput<R>) -> Self {
        let mut flat = Self::bare(positioned.at, positioned.after);
        flat.set(positioned.input);
        flat
    }
}

impl<R: Clone> Flat<R> {
    /// The intervention that has no keys of its own.
    fn bare(at: Time, after: Option<u32>) -> Self {
        Self {
            at,
            after,
            act: InputKind::Heal,
            node: None,
            rate_ppm: None,
            timer: None,
            field: None,
            value: None,
            about: None,
            request: None,
            client: None,
            timeout_us: None,
            groups: None,
            from: None,
            to: None,
            both: None,
            ppm: None,
            min_us: None,
            max_us: None,
            message: None,
            by_us: None,
            kbps: None,
            queue: None,
            steps: None,
            every_us: None,
            on: None,
        }
    }

    fn set(&mut self, input: Input<R>) {
        match input {
            Input::Crash { node } => self.set_node(InputKind::Crash, node),
            Input::CrashSome { ppm } => self.set_ppm(InputKind::CrashSome, Some(ppm)),
            Input::Restart { node } => self.set_node(InputKind::Restart, node),
            Input::Pause { node } => self.set_node(InputKind::Pause, node),
            Input::Resume { node } => self.set_node(InputKind::Resume, node),
            Input::LoseDisk { node } => self.set_node(InputKind::LoseDisk, node),
            Input::Damage { node, damage: Damage { field, about, value } } => {
                self.set_node(InputKind::Damage, node);
                (self.field, self.about, self.value) = (Some(field), about, Some(value));
            }
            Input::Clock { node, rate_ppm } => {
                self.set_node(InputKind::Clock, node);
                self.rate_ppm = Some(rate_ppm);
            }
            Input::Fire { node, timer, about, skips_wait } => {
                self.set_node(if skips_wait { InputKind::TimeOut } else { InputKind::Fire }, node);
                (self.timer, self.about) = (Some(timer), about);
            }
            Input::Request { node, request, client, timeout } => {
                self.set_node(InputKind::Request, node);
                (self.request, self.client, self.timeout_us) = (request, client, timeout);
            }
            Input::Members { last } => self.set_node(InputKind::Members, last),
            Input::Cut { groups } => (self.act, self.groups) = (InputKind::Cut, Some(groups)),
            Input::Heal => self.act = InputKind::Heal,
            Input::CutLink { from, to, both } => {
                self.act = InputKind::CutLink;
                self.set_scope(MessageScope::Link { from, to, both });
            }
            Input::HealLink { from, to, both } => {
                self.act = InputKind::HealLink;
                self.set_scope(MessageScope::Link { from, to, both });
            }
            Input::Loss { ppm } => self.set_ppm(InputKind::Loss, Some(ppm)),
            Input::Duplication { ppm } => self.set_ppm(InputKind::Duplication, Some(ppm)),
            Input::Latency { min_us, max_us } => {
                self.set_range(InputKind::Latency, Some(span_range((min_us, max_us))))
            }
            Input::Disk { min_us, max_us } => {
                self.set_range(InputKind::Disk, Some(span_range((min_us, max_us))))
            }
            Input::Override(part) => self.set_override(part),
            Input::Load { every, node } => self.set_load(every, node),
            Input::Bandwidth { scope, limit } => self.set_bandwidth(scope, limit),
            Input::Drop { message } => self.set_message(InputKind::Drop, message),
            Input::Duplicate { message } => self.set_message(InputKind::Duplicate, message),
            Input::Deliver { message } => self.set_message(InputKind::Deliver, message),
            Input::Delay { message, by_us } => {
                self.set_message(InputKind::Delay, message);
                self.by_us = Some(by_us);
            }
            Input::Hold { on } => (self.act, self.on) = (InputKind::Hold, Some(on)),
            Input::StepByStep => self.act = InputKind::StepByStep,
            Input::Timers { on } => (self.act, self.on) = (InputKind::Timers, Some(on)),
            Input::Yield { steps } => (self.act, self.steps) = (InputKind::Yield, Some(steps)),
            Input::Partner { node, partner } => {
                self.set_node(InputKind::Partner, node);
                self.about = Some(partner);
            }
            Input::Ballot { node, number } => {
                self.set_node(InputKind::Ballot, node);
                self.value = Some(number);
            }
        }
    }

    fn set_message(&mut self, act: InputKind, message: MessageId) {
        (self.act, self.message) = (act, Some(message));
    }

    fn set_load(&mut self, every: Option<Span>, node: Option<NodeId>) {
        (self.act, self.on) = (InputKind::Load, every.is_none().then_some(false));
        (self.every_us, self.node) = (every, node);
    }

    fn set_bandwidth(&mut self, scope: Option<MessageScope>, limit: Option<Bandwidth>) {
        (self.act, self.on) = (InputKind::Bandwidth, limit.is_none().then_some(false));
        (self.kbps, self.queue) = limit.map(|limit| (limit.kbps, limit.queue)).unzip();
        if let Some(scope) = scope {
            self.set_scope(scope);
        }
    }

    fn set_override(&mut self, part: Override) {
        match part {
            Override::Latency(scope, range) => {
                self.set_range(InputKind::Latency, range);
                self.set_scope(scope);
            }
            Override::Loss(scope, ppm) => {
                self.set_ppm(InputKind::Loss, ppm);
                self.set_scope(scope);
            }
            Override::Duplication(scope, ppm) => {
                self.set_ppm(InputKind::Duplication, ppm);
                self.set_scope(scope);
            }
            Override::Disk(node, range) => {
                self.set_range(InputKind::Disk, range);
                self.node = Some(node);
            }
        }
    }

    fn set_node(&mut self, act: InputKind, node: NodeId) {
        (self.act, self.node) = (act, Some(node));
    }

    fn set_scope(&mut self, scope: MessageScope) {
        match scope {
            MessageScope::Groups(groups) => self.groups = Some(party_groups(&groups)),
            MessageScope::Node(node) => self.node = Some(node),
            MessageScope::Link { from, to, both } => {
                (self.from, self.to, self.both) = (Some(from), Some(to), Some(both));
            }
        }
    }

    /// Gives the value of a setting, or says that it is removed.
    fn set_range(&mut self, act: InputKind, range: Option<SpanRange>) {
        (self.act, self.on) = (act, range.is_none().then_some(false));
        (self.min_us, self.max_us) = range.map(|range| (range.min.0, range.max.0)).unzip();
    }

    fn set_ppm(&mut self, act: InputKind, ppm: Option<u32>) {
        (self.act, self.ppm, self.on) = (act, ppm, ppm.is_none().then_some(false));
    }
}
