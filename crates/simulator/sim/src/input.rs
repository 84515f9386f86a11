//! Interventions, and their positions in a run.

mod queries;

use crate::bandwidth::Bandwidth;
use crate::client_state::{ClientId, Party, party_groups};
use crate::input_format::Flat;
use crate::network_overrides::{MessageScope, Override};
use faultline_kernel::{Damage, KeyedRng, NodeId, RngPurpose, Span, Time};
use serde::{Deserialize, Serialize};

/// An intervention in a running cluster. `R` is the type of requests.
#[derive(Clone, PartialEq, Debug)]
pub enum Input<R> {
    /// A node crashes: it loses its memory, its timers and its unfinished writes.
    Crash {
        /// The node.
        node: NodeId,
    },
    /// A random share of all nodes crashes at once.
    CrashSome {
        /// The share in millionths.
        ppm: u32,
    },
    /// A crashed node restarts from its disk.
    Restart {
        /// The node.
        node: NodeId,
    },
    /// A node is paused. Its messages, requests and timers wait.
    Pause {
        /// The node.
        node: NodeId,
    },
    /// A paused node resumes.
    Resume {
        /// The node.
        node: NodeId,
    },
    /// A crashed node loses the contents of its disk.
    LoseDisk {
        /// The node.
        node: NodeId,
    },
    /// The clock of a node changes its rate.
    Clock {
        /// The node.
        node: NodeId,
        /// The rate in millionths; 1 000 000 is true.
        rate_ppm: u32,
    },
    /// A timer that is set runs out now.
    Fire {
        /// The node.
        node: NodeId,
        /// The id of the timer.
        timer: String,
        /// The other node, for timers of which there is one for each peer.
        about: Option<NodeId>,
        /// Whether the node acts as if it had [waited](faultline_kernel::Protocol::skipped_wait)
        /// for the timer. Files call this `time-out`.
        skips_wait: bool,
    },
    /// A client makes a request to a node.
    Request {
        /// The node that is asked.
        node: NodeId,
        /// What is asked; without it, the next sample of the protocol.
        request: Option<R>,
        /// The client; without it, the first one that waits for nothing.
        client: Option<ClientId>,
        /// How long the client waits before it gives the request up. A client with a time-out
        /// also follows redirects; without one it asks once and waits as long as it takes.
        timeout: Option<Span>,
    },
    /// A partition: nothing passes between groups. It replaces the one before.
    Cut {
        /// The sides. Nodes not named form one more side; clients not named reach every side.
        groups: Vec<Vec<Party>>,
    },
    /// The partition and all cut links end.
    Heal,
    /// A link is cut.
    CutLink {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// Whether the other direction is meant as well.
        both: bool,
    },
    /// A cut link is open again.
    HealLink {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// Whether the other direction is meant as well.
        both: bool,
    },
    /// The network loses a share of all messages from now on.
    Loss {
        /// The share in millionths.
        ppm: u32,
    },
    /// The network duplicates a share of all messages from now on.
    Duplication {
        /// The share in millionths.
        ppm: u32,
    },
    /// The latency of messages changes.
    Latency {
        /// The lowest latency in microseconds, at least 1.
        min_us: u64,
        /// Not below `min_us`.
        max_us: u64,
    },
    /// The duration of writes to disk changes.
    Disk {
        /// The shortest duration in microseconds.
        min_us: u64,
        /// Not below `min_us`.
        max_us: u64,
    },
    /// A setting for a part of the network or for one disk changes.
    Override(Override),
    /// A message in flight is lost.
    Drop {
        /// The message.
        message: MessageId,
    },
    /// A message in flight is duplicated.
    Duplicate {
        /// The message.
        message: MessageId,
    },
    /// A message in flight is delivered now, even if the network would have lost it by chance. The
    /// receiver must be up and the link open.
    Deliver {
        /// The message.
        message: MessageId,
    },
    /// A message in flight is delayed.
    Delay {
        /// The message.
        message: MessageId,
        /// The delay in microseconds.
        by_us: u64,
    },
    /// All messages are held from now on, or no longer held.
    Hold {
        /// Whether they are held.
        on: bool,
    },
    /// From now on every message waits for [`Input::Deliver`] or [`Input::Drop`], and every timer
    /// for [`Input::Fire`]. Writes to disk finish at once. `Hold { on: false }` ends this.
    StepByStep,
    /// The [membership service](faultline_kernel::Cx::listed_members) changes its list.
    Members {
        /// It lists the nodes up to this one.
        last: NodeId,
    },
    /// A part of a node's state gets another value. If that is on disk, the node restarts with it,
    /// unless it is down.
    Damage {
        /// The node.
        node: NodeId,
        /// What changes.
        damage: Damage,
    },
    /// Links get a capacity and a bounded queue from now on.
    Bandwidth {
        /// The links; `None` for all that have no limits of their own.
        scope: Option<MessageScope>,
        /// The limits of each of them; `None` removes the setting.
        limit: Option<Bandwidth>,
    },
    /// The timers of all nodes stop, or run on with the time that they had left. While they are
    /// stopped, only [`Input::Fire`] makes one run out. They also run on as soon as the user
    /// intervenes, that is, at the next input with [`crate::ScheduledInput::after`].
    Timers {
        /// Whether they run.
        on: bool,
    },
    /// The next time that a node [picks a random partner](faultline_kernel::Cx::choose_partner), it
    /// picks this one. Several such inputs take effect in their order.
    Partner {
        /// The node that picks.
        node: NodeId,
        /// Another node.
        partner: NodeId,
    },
    /// A node gets a [number for its next ballot](faultline_kernel::Cx::given_ballots).
    Ballot {
        /// The node.
        node: NodeId,
        /// The number as it is written, such as `5` or `3.1`.
        number: String,
    },
    /// The inputs after it wait until so many steps have happened at its time, or until nothing
    /// else is due then. It is no step itself. This places a planned input within an instant.
    Yield {
        /// The number of steps, among which earlier inputs count.
        steps: u32,
    },
    /// The [load](crate::Workload) changes its pace, starts or stops.
    Load {
        /// The time until its next request, and between the later ones; `None` stops it.
        every: Option<Span>,
        /// The node that its clients turn to; `None` leaves that as it is.
        node: Option<NodeId>,
    },
}

/// The identity of a message. It does not depend on other messages, so it stays the same when an
/// intervention changes something elsewhere.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MessageId {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// When it was sent.
    pub sent_us: Time,
    /// Its number among the messages from that sender to that receiver at that time, from 0.
    #[serde(default)]
    pub ordinal: u16,
    /// Whether it is a copy that the network made.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub copy: bool,
}

/// An intervention and its position: it acts before the first event at or after `at`, and after at
/// least `after` events or steps, as its world counts ([`crate::World::with_counting`]).
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(try_from = "Flat<R>", into = "Flat<R>")]
#[serde(bound(
    deserialize = "R: Clone + PartialEq + Deserialize<'de>",
    serialize = "R: Clone + Serialize"
))]
pub struct ScheduledInput<R> {
    /// Its time.
    pub at: Time,
    /// The number of events before it. The page writes this; in a file the time is enough.
    pub after: Option<u32>,
    /// The intervention.
    pub input: Input<R>,
}

impl<R> Input<R> {
    /// A request of the first client that waits for nothing.
    #[must_use]
    pub const fn request(node: NodeId, request: Option<R>) -> Self {
        Self::Request { node, request, client: None, timeout: None }
    }

    /// A partition between groups of nodes.
    #[must_use]
    pub fn cut(groups: &[Vec<NodeId>]) -> Self {
        Self::Cut { groups: party_groups(groups) }
    }

    /// The same intervention with its request, if it has one, converted to another type.
    ///
    /// # Errors
    /// The error of `convert`.
    pub fn try_map<S, E>(&self, convert: impl FnOnce(&R) -> Result<S, E>) -> Result<Input<S>, E>
    where
        R: Clone,
    {
        Ok(match self.clone() {
            Self::Crash { node } => Input::Crash { node },
            Self::CrashSome { ppm } => Input::CrashSome { ppm },
            Self::Restart { node } => Input::Restart { node },
            Self::Pause { node } => Input::Pause { node },
            Self::Resume { node } => Input::Resume { node },
            Self::LoseDisk { node } => Input::LoseDisk { node },
            Self::Clock { node, rate_ppm } => Input::Clock { node, rate_ppm },
            Self::Fire { node, timer, about, skips_wait } => {
                Input::Fire { node, timer, about, skips_wait }
            }
            Self::Request { node, request, client, timeout } => {
                let request = request.as_ref().map(convert).transpose()?;
                Input::Request { node, request, client, timeout }
            }
            Self::Cut { groups } => Input::Cut { groups },
            Self::Heal => Input::Heal,
            Self::CutLink { from, to, both } => Input::CutLink { from, to, both },
            Self::HealLink { from, to, both } => Input::HealLink { from, to, both },
            Self::Loss { ppm } => Input::Loss { ppm },
            Self::Duplication { ppm } => Input::Duplication { ppm },
            Self::Latency { min_us, max_us } => Input::Latency { min_us, max_us },
            Self::Disk { min_us, max_us } => Input::Disk { min_us, max_us },
            Self::Override(setting) => Input::Override(setting),
            Self::Drop { message } => Input::Drop { message },
            Self::Duplicate { message } => Input::Duplicate { message },
            Self::Deliver { message } => Input::Deliver { message },
            Self::Delay { message, by_us } => Input::Delay { message, by_us },
            Self::Hold { on } => Input::Hold { on },
            Self::StepByStep => Input::StepByStep,
            Self::Members { last } => Input::Members { last },
            Self::Damage { node, damage } => Input::Damage { node, damage },
            Self::Bandwidth { scope, limit } => Input::Bandwidth { scope, limit },
            Self::Timers { on } => Input::Timers { on },
            Self::Partner { node, partner } => Input::Partner { node, partner },
            Self::Ballot { node, number } => Input::Ballot { node, number },
            Self::Yield { steps } => Input::Yield { steps },
            Self::Load { every, node } => Input::Load { every, node },
        })
    }
}

impl<R> ScheduledInput<R> {
    /// Whether it waits until every node has started. At time 0, settings of the network, disks and
    /// clocks come before the nodes start, and interventions at a node come after.
    pub(crate) fn waits_for_boot(&self) -> bool {
        self.at == Time::ZERO && self.after.is_none() && self.input.needs_started_nodes()
    }
}

/// Whether a node is in the random share that crashes at this time.
#[must_use]
pub fn is_in_crash_share(seed: u64, now: Time, node: NodeId, ppm: u32) -> bool {
    KeyedRng::new(seed, RngPurpose::Crash, &[now.0, u64::from(node.0)]).chance(ppm)
}
