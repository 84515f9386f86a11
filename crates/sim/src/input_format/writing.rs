//! Writes an intervention as its keys.
//!
//! They are set in place. Building the whole struct anew for each kind takes many times the code.

use super::{Flat, InputKind};
use crate::client_state::party_groups;
use crate::input::ScheduledInput;
use crate::intervention::{Choice, Intervention, MessageAction, Setting};
use crate::network_overrides::{MessageScope, Override};
use faultline_kernel::{Damage, NodeId, Span, SpanRange, Time};

impl<R: Clone> From<ScheduledInput<R>> for Flat<R> {
    fn from(positioned: ScheduledInput<R>) -> Self {
        let mut flat = Self::bare(positioned.at, positioned.after);
        flat.set(positioned.input.decode());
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

    fn set(&mut self, intervention: Intervention<'_, R>) {
        match intervention {
            Intervention::Crash { node } => self.set_node(InputKind::Crash, node),
            Intervention::CrashSome { ppm } => self.set_ppm(InputKind::CrashSome, Some(ppm)),
            Intervention::Restart { node } => self.set_node(InputKind::Restart, node),
            Intervention::Pause { node } => self.set_node(InputKind::Pause, node),
            Intervention::Resume { node } => self.set_node(InputKind::Resume, node),
            Intervention::LoseDisk { node } => self.set_node(InputKind::LoseDisk, node),
            Intervention::Damage { node, damage: Damage { field, about, value, .. } } => {
                self.set_node(InputKind::Damage, node);
                (self.field, self.about, self.value) = (Some(field), about, Some(value));
            }
            Intervention::Clock { node, rate_ppm } => {
                self.set_node(InputKind::Clock, node);
                self.rate_ppm = Some(rate_ppm);
            }
            Intervention::Fire { node, timer, about, skips_wait } => {
                self.set_node(if skips_wait { InputKind::TimeOut } else { InputKind::Fire }, node);
                (self.timer, self.about) = (Some(timer.to_owned()), about);
            }
            Intervention::Request { node, request, client, timeout } => {
                self.set_node(InputKind::Request, node);
                (self.request, self.client, self.timeout_us) = (request.cloned(), client, timeout);
            }
            Intervention::Members { last } => self.set_node(InputKind::Members, last),
            Intervention::Cut { groups } => {
                (self.act, self.groups) = (InputKind::Cut, Some(groups.to_vec()));
            }
            Intervention::Heal => self.act = InputKind::Heal,
            Intervention::CutLink { from, to, both } => {
                self.act = InputKind::CutLink;
                self.set_scope(MessageScope::Link { from, to, both });
            }
            Intervention::HealLink { from, to, both } => {
                self.act = InputKind::HealLink;
                self.set_scope(MessageScope::Link { from, to, both });
            }
            Intervention::Setting(setting) => self.set_setting(setting),
            Intervention::Bandwidth { scope, limit } => {
                (self.act, self.on) = (InputKind::Bandwidth, limit.is_none().then_some(false));
                (self.kbps, self.queue) = limit.map(|limit| (limit.kbps, limit.queue)).unzip();
                if let Some(scope) = scope {
                    self.set_scope(scope);
                }
            }
            Intervention::Message(message, action) => {
                self.message = Some(message);
                (self.act, self.by_us) = match action {
                    MessageAction::Drop => (InputKind::Drop, None),
                    MessageAction::Duplicate => (InputKind::Duplicate, None),
                    MessageAction::Deliver => (InputKind::Deliver, None),
                    MessageAction::Delay(Span(by_us)) => (InputKind::Delay, Some(by_us)),
                };
            }
            Intervention::Hold { on } => (self.act, self.on) = (InputKind::Hold, Some(on)),
            Intervention::StepByStep => self.act = InputKind::StepByStep,
            Intervention::Timers { on } => (self.act, self.on) = (InputKind::Timers, Some(on)),
            Intervention::Yield { steps } => {
                (self.act, self.steps) = (InputKind::Yield, Some(steps));
            }
            Intervention::Choice { node, choice: Choice::Partner(partner) } => {
                self.set_node(InputKind::Partner, node);
                self.about = Some(partner);
            }
            Intervention::Choice { node, choice: Choice::Ballot(number) } => {
                self.set_node(InputKind::Ballot, node);
                self.value = Some(number);
            }
        }
    }

    fn set_setting(&mut self, setting: Setting<'_>) {
        match setting {
            Setting::Loss { ppm } => self.set_ppm(InputKind::Loss, Some(ppm)),
            Setting::Duplication { ppm } => self.set_ppm(InputKind::Duplication, Some(ppm)),
            Setting::Latency(range) => self.set_range(InputKind::Latency, Some(range)),
            Setting::Disk(range) => self.set_range(InputKind::Disk, Some(range)),
            Setting::Load { every, node } => {
                (self.act, self.on) = (InputKind::Load, every.is_none().then_some(false));
                (self.every_us, self.node) = (every, node);
            }
            Setting::Override(part) => match part.clone() {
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
            },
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
