//! The format of an intervention: an object with the word `do` and the keys that belong to it.
//!
//! It is read by hand. The code that serde derives for a tagged enum with as many variants takes
//! four times the space, and cannot name the line of an error.

mod writing;

use crate::bandwidth::Bandwidth;
use crate::client_state::{ClientId, Party, names_clients, node_groups};
use crate::input::{Input, MessageId, ScheduledInput};
use crate::network_overrides::{MessageScope, Override};
use faultline_kernel::{Damage, NodeId, Span, SpanRange, Time};
use serde::{Deserialize, Serialize};

/// The words after `do`. They never change.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum InputKind {
    Crash,
    CrashSome,
    Restart,
    Pause,
    Resume,
    LoseDisk,
    Clock,
    Fire,
    Request,
    Cut,
    Heal,
    CutLink,
    HealLink,
    Loss,
    Duplication,
    Latency,
    Disk,
    Drop,
    Duplicate,
    Deliver,
    Delay,
    Hold,
    StepByStep,
    Members,
    Damage,
    Bandwidth,
    Timers,
    Partner,
    Ballot,
    TimeOut,
    Yield,
    Load,
}

/// All keys that an intervention may have.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[serde(bound(deserialize = "R: Deserialize<'de>", serialize = "R: Serialize"))]
pub(crate) struct Flat<R> {
    #[serde(rename = "at_us")]
    at: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    after: Option<u32>,
    #[serde(rename = "do")]
    act: InputKind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    node: Option<NodeId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    rate_ppm: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    timer: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    about: Option<NodeId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    request: Option<R>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    client: Option<ClientId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    timeout_us: Option<Span>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    groups: Option<Vec<Vec<Party>>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    from: Option<NodeId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    to: Option<NodeId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    both: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ppm: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    min_us: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    max_us: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    message: Option<MessageId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    by_us: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    kbps: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    queue: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    steps: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    every_us: Option<Span>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on: Option<bool>,
}

impl<R> Flat<R> {
    /// The intervention that these keys describe.
    fn input(&self) -> Result<Input<R>, &'static str>
    where
        R: Clone,
    {
        let node = || self.node.ok_or("it needs node, such as \"n3\"");
        let message = || self.message.ok_or("it needs message");
        let on = || self.on.ok_or("it needs on");
        let ppm = || self.ppm.ok_or("it needs ppm");
        let range = || self.min_us.zip(self.max_us).ok_or("it needs min_us and max_us");
        let link = || match (self.from, self.to) {
            (Some(from), Some(to)) => Ok((from, to, self.both.unwrap_or(false))),
            _ => Err("it needs from and to"),
        };
        // With `on = false` a setting for a part of the network is removed.
        let is_set = self.on.unwrap_or(true);
        let own_range = || is_set.then(range).transpose().map(|range| range.map(span_range));
        let own_ppm = || is_set.then(ppm).transpose();
        Ok(match self.act {
            InputKind::Crash => Input::Crash { node: node()? },
            InputKind::CrashSome => Input::CrashSome { ppm: ppm()? },
            InputKind::Restart => Input::Restart { node: node()? },
            InputKind::Pause => Input::Pause { node: node()? },
            InputKind::Resume => Input::Resume { node: node()? },
            InputKind::LoseDisk => Input::LoseDisk { node: node()? },
            InputKind::Clock => {
                let rate_ppm = self.rate_ppm.ok_or("it needs rate_ppm")?;
                Input::Clock { node: node()?, rate_ppm }
            }
            InputKind::Fire | InputKind::TimeOut => self.fire(node()?).ok_or("it needs timer")?,
            InputKind::Request => {
                let (request, client) = (self.request.clone(), self.client);
                Input::Request { node: node()?, request, client, timeout: self.timeout_us }
            }
            InputKind::Cut => Input::Cut { groups: self.groups.clone().ok_or("it needs groups")? },
            InputKind::Heal => Input::Heal,
            InputKind::CutLink => {
                link().map(|(from, to, both)| Input::CutLink { from, to, both })?
            }
            InputKind::HealLink => {
                link().map(|(from, to, both)| Input::HealLink { from, to, both })?
            }
            InputKind::Loss => match self.scope()? {
                Some(scope) => Input::Override(Override::Loss(scope, own_ppm()?)),
                None => Input::Loss { ppm: ppm()? },
            },
            InputKind::Duplication => match self.scope()? {
                Some(scope) => Input::Override(Override::Duplication(scope, own_ppm()?)),
                None => Input::Duplication { ppm: ppm()? },
            },
            InputKind::Latency => match self.scope()? {
                Some(scope) => Input::Override(Override::Latency(scope, own_range()?)),
                None => range().map(|(min_us, max_us)| Input::Latency { min_us, max_us })?,
            },
            InputKind::Disk => match self.node {
                Some(node) => Input::Override(Override::Disk(node, own_range()?)),
                None => range().map(|(min_us, max_us)| Input::Disk { min_us, max_us })?,
            },
            InputKind::Drop => Input::Drop { message: message()? },
            InputKind::Duplicate => Input::Duplicate { message: message()? },
            InputKind::Deliver => Input::Deliver { message: message()? },
            InputKind::Delay => {
                Input::Delay { message: message()?, by_us: self.by_us.ok_or("it needs by_us")? }
            }
            InputKind::StepByStep => Input::StepByStep,
            InputKind::Members => Input::Members { last: node()? },
            InputKind::Damage => self.damage(node()?).ok_or("it needs field and value")?,
            InputKind::Bandwidth => self.bandwidth(is_set)?,
            InputKind::Load => self.load(is_set)?,
            InputKind::Hold => Input::Hold { on: on()? },
            InputKind::Timers => Input::Timers { on: on()? },
            InputKind::Yield => self.yielding().ok_or("it needs steps")?,
            InputKind::Partner => self.partner(node()?).ok_or("it needs about")?,
            InputKind::Ballot => self.ballot(node()?).ok_or("it needs value")?,
        })
    }

    fn fire(&self, node: NodeId) -> Option<Input<R>> {
        let (timer, about) = (self.timer.clone()?, self.about);
        let skips_wait = self.act == InputKind::TimeOut;
        if timer.is_empty() && !skips_wait {
            return None;
        }
        Some(Input::Fire { node, timer, about, skips_wait })
    }

    fn damage(&self, node: NodeId) -> Option<Input<R>> {
        let damage = Damage::new(self.field.as_ref()?, self.about, self.value.as_ref()?);
        Some(Input::Damage { node, damage })
    }

    fn yielding(&self) -> Option<Input<R>> {
        Some(Input::Yield { steps: self.steps? })
    }

    fn partner(&self, node: NodeId) -> Option<Input<R>> {
        Some(Input::Partner { node, partner: self.about? })
    }

    fn ballot(&self, node: NodeId) -> Option<Input<R>> {
        Some(Input::Ballot { node, number: self.value.clone()? })
    }

    fn load(&self, is_set: bool) -> Result<Input<R>, &'static str> {
        let every = is_set.then_some(self.every_us.ok_or("it needs every_us")).transpose()?;
        Ok(Input::Load { every, node: self.node.filter(|_| is_set) })
    }

    fn bandwidth(&self, is_set: bool) -> Result<Input<R>, &'static str> {
        let kbps = is_set.then_some(self.kbps.ok_or("it needs kbps")).transpose()?;
        let queue = self.queue.unwrap_or(Bandwidth::DEFAULT_QUEUE);
        let limit = kbps.map(|kbps| Bandwidth::new(kbps, queue));
        Ok(Input::Bandwidth { scope: self.scope()?, limit })
    }

    /// The part of the network that it is about; `None` for all of it.
    fn scope(&self) -> Result<Option<MessageScope>, &'static str> {
        let groups = self.groups.as_deref();
        if groups.is_some_and(names_clients) {
            return Err(
                "groups name a client, but only a partition (do = \"cut\") can have clients",
            );
        }
        let groups = groups.map(node_groups);
        MessageScope::from_keys(self.node, groups.as_ref(), (self.from, self.to, self.both))
    }

    /// The keys that only some inputs have, and whether they are given here.
    fn keys(&self) -> [(&'static str, bool); 22] {
        [
            ("node", self.node.is_some()),
            ("rate_ppm", self.rate_ppm.is_some()),
            ("timer", self.timer.is_some()),
            ("field", self.field.is_some()),
            ("value", self.value.is_some()),
            ("about", self.about.is_some()),
            ("request", self.request.is_some()),
            ("client", self.client.is_some()),
            ("timeout_us", self.timeout_us.is_some()),
            ("groups", self.groups.is_some()),
            ("from", self.from.is_some()),
            ("to", self.to.is_some()),
            ("both", self.both.is_some()),
            ("ppm", self.ppm.is_some()),
            ("min_us", self.min_us.is_some()),
            ("max_us", self.max_us.is_some()),
            ("message", self.message.is_some()),
            ("by_us", self.by_us.is_some()),
            ("kbps", self.kbps.is_some()),
            ("queue", self.queue.is_some()),
            ("steps", self.steps.is_some()),
            ("every_us", self.every_us.is_some()),
        ]
    }

    /// Says which key does not belong to this input, and which do.
    fn unknown_key(&self, exact: &Self) -> String {
        let pairs = self.keys().into_iter().zip(exact.keys());
        let unknown = pairs.filter(|((_, given), (_, known))| *given && !known);
        let unknown = unknown.map(|((key, _), _)| key).next().unwrap_or("on");
        let known = exact.keys().into_iter().filter(|(_, known)| *known).map(|(key, _)| key);
        match known.collect::<Vec<_>>().join(", ") {
            known if known.is_empty() => format!("this input has no key {unknown}"),
            known => format!("this input has no key {unknown}; it has {known}"),
        }
    }
}

/// As it was written: whether it is reversed is checked elsewhere.
fn span_range((min, max): (u64, u64)) -> SpanRange {
    SpanRange { min: Span(min), max: Span(max) }
}

impl<R: Clone + PartialEq> TryFrom<Flat<R>> for ScheduledInput<R> {
    type Error = String;

    fn try_from(flat: Flat<R>) -> Result<Self, String> {
        let read = Self { at: flat.at, after: flat.after, input: flat.input()? };
        let mut exact = Flat::from(read.clone());
        // A link is cut one way unless the scenario says both.
        exact.both = exact.both.and(flat.both);
        exact.queue = exact.queue.and(flat.queue);
        if exact == flat { Ok(read) } else { Err(flat.unknown_key(&exact)) }
    }
}
