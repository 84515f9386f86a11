//! The inputs that were added after [`Input`] was released. The README says why they are apart.
//!
//! Only this file knows how they are stored: as [`Input::Fire`] of a timer without a name, followed
//! by a line for each word of the input. Our own code reads them through `intervention.rs`.

use crate::bandwidth::Bandwidth;
use crate::input::Input;
use crate::network_overrides::MessageScope;
use faultline_kernel::{Damage, NodeId, Span};

const BANDWIDTH: &str = "\nbandwidth\n";
const TIME_OUT: &str = "\ntime-out\n";
const LOAD: &str = "\nload\n";
const YIELD: &str = "\nyield\n";
const BALLOT: &str = "\nballot\n";

/// An intervention for which [`Input`] has no variant. `Input::from` wraps it, and
/// [`Input::extra`] unwraps it.
#[derive(Clone, PartialEq, Debug)]
pub enum ExtraInput {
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
    /// A timer runs out as with [`Input::Fire`], and its node acts as if it had
    /// [waited](faultline_kernel::Protocol::skipped_wait) for that.
    TimeOut {
        /// The node.
        node: NodeId,
        /// The id of the timer.
        timer: String,
        /// The other node, for timers of which there is one for each peer.
        about: Option<NodeId>,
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

impl<R> From<ExtraInput> for Input<R> {
    fn from(extra: ExtraInput) -> Self {
        match extra {
            ExtraInput::StepByStep => Self::STEP_BY_STEP,
            ExtraInput::Members { last } => {
                Self::Fire { node: last, timer: "\nmembers".into(), about: None }
            }
            ExtraInput::Damage { node, damage } => {
                let timer = ["\ndamage", &damage.field, &damage.value].join("\n");
                Self::Fire { node, timer, about: damage.about }
            }
            ExtraInput::Bandwidth { scope, limit } => {
                Self::Fire { node: NodeId(0), timer: write_bandwidth(scope, limit), about: None }
            }
            ExtraInput::Timers { on } => {
                let timer = if on { "\ntimers\non" } else { "\ntimers\noff" };
                Self::Fire { node: NodeId(0), timer: timer.into(), about: None }
            }
            ExtraInput::Yield { steps } => {
                Self::Fire { node: NodeId(0), timer: format!("{YIELD}{steps}"), about: None }
            }
            ExtraInput::Load { every, node } => {
                let every = every.map(|every| every.0.to_string()).unwrap_or_default();
                Self::Fire { node: NodeId(0), timer: [LOAD, &every].concat(), about: node }
            }
            ExtraInput::Partner { node, partner } => {
                Self::Fire { node, timer: "\npartner".into(), about: Some(partner) }
            }
            ExtraInput::TimeOut { node, timer, about } => {
                Self::Fire { node, timer: [TIME_OUT, &timer].concat(), about }
            }
            ExtraInput::Ballot { node, number } => {
                Self::Fire { node, timer: [BALLOT, &number].concat(), about: None }
            }
        }
    }
}

impl ExtraInput {
    fn stored_as(node: NodeId, timer: &str, about: Option<NodeId>) -> Option<Self> {
        Some(match timer {
            "" => Self::StepByStep,
            "\nmembers" => Self::Members { last: node },
            "\ntimers\non" => Self::Timers { on: true },
            "\ntimers\noff" => Self::Timers { on: false },
            "\npartner" => Self::Partner { node, partner: about? },
            _ if timer.starts_with(TIME_OUT) => {
                Self::TimeOut { node, timer: timer_id(timer).into(), about }
            }
            _ if timer.starts_with(YIELD) => {
                Self::Yield { steps: timer[YIELD.len()..].parse().ok()? }
            }
            _ if timer.starts_with(LOAD) => {
                Self::Load { every: timer[LOAD.len()..].parse().ok().map(Span), node: about }
            }
            _ if timer.starts_with(BALLOT) => {
                Self::Ballot { node, number: timer[BALLOT.len()..].into() }
            }
            _ if timer.starts_with(BANDWIDTH) => read_bandwidth(&timer[BANDWIDTH.len()..])?,
            _ => {
                let (field, value) = timer.strip_prefix("\ndamage\n")?.split_once('\n')?;
                Self::Damage { node, damage: Damage::new(field, about, value) }
            }
        })
    }
}

impl<R> Input<R> {
    /// [`ExtraInput::StepByStep`].
    pub const STEP_BY_STEP: Self =
        Self::Fire { node: NodeId(0), timer: String::new(), about: None };

    /// [`ExtraInput::Members`].
    #[must_use]
    pub fn members(last: NodeId) -> Self {
        ExtraInput::Members { last }.into()
    }

    /// The extra input, if it is one. Test this before you match [`Self::Fire`].
    #[must_use]
    pub fn extra(&self) -> Option<ExtraInput> {
        let Self::Fire { node, timer, about } = self else { return None };
        ExtraInput::stored_as(*node, timer, *about)
    }

    /// Whether it makes a timer run out.
    #[must_use]
    pub fn fires_timer(&self) -> bool {
        self.fired_timer().is_some()
    }

    /// The id of the timer that it makes run out.
    #[must_use]
    pub fn fired_timer(&self) -> Option<&str> {
        let Self::Fire { timer, .. } = self else { return None };
        matches!(self.extra(), None | Some(ExtraInput::TimeOut { .. })).then(|| timer_id(timer))
    }

    /// Whether it is an [`ExtraInput::Bandwidth`].
    #[must_use]
    pub fn sets_bandwidth(&self) -> bool {
        matches!(self.extra(), Some(ExtraInput::Bandwidth { .. }))
    }

    /// Whether it is an [`ExtraInput::Timers`].
    #[must_use]
    pub fn switches_timers(&self) -> bool {
        matches!(self.extra(), Some(ExtraInput::Timers { .. }))
    }

    /// The steps that it waits for, if it is an [`ExtraInput::Yield`].
    #[must_use]
    pub fn yielded_steps(&self) -> Option<u32> {
        let Self::Fire { timer, .. } = self else { return None };
        timer.strip_prefix(YIELD)?.parse().ok()
    }

    /// The node whose state it damages.
    #[must_use]
    pub fn damaged_node(&self) -> Option<NodeId> {
        let ExtraInput::Damage { node, .. } = self.extra()? else { return None };
        Some(node)
    }
}

/// The id of the timer in a stored [`Input::Fire`] or [`ExtraInput::TimeOut`].
pub(crate) fn timer_id(stored: &str) -> &str {
    stored.strip_prefix(TIME_OUT).unwrap_or(stored)
}

/// The kind of scope, a line with the limits, and a line for each group of the scope's nodes.
fn write_bandwidth(scope: Option<MessageScope>, limit: Option<Bandwidth>) -> String {
    let (kind, groups) = match scope {
        None => ("all", Vec::new()),
        Some(MessageScope::Groups(groups)) => ("groups", groups),
        Some(MessageScope::Node(node)) => ("node", vec![vec![node]]),
        Some(MessageScope::Link { from, to, both }) => {
            (if both { "both" } else { "link" }, vec![vec![from, to]])
        }
    };
    let mut text = [BANDWIDTH, kind, "\n"].concat();
    text.extend(limit.map(|limit| format!("{} {}", limit.kbps, limit.queue)));
    for group in groups {
        text.push('\n');
        text.extend(group.iter().map(|node| format!("{} ", node.0)));
    }
    text
}

fn read_bandwidth(text: &str) -> Option<ExtraInput> {
    let mut lines = text.split('\n');
    let kind = lines.next()?;
    let limit = match lines.next()?.split_once(' ') {
        Some((kbps, queue)) => Some(Bandwidth::new(kbps.parse().ok()?, queue.parse().ok()?)),
        None => None,
    };
    let group = |line: &str| {
        line.split_terminator(' ').map(|number| number.parse().ok().map(NodeId)).collect()
    };
    let groups: Vec<Vec<NodeId>> = lines.map(group).collect::<Option<_>>()?;
    let scope = match (kind, &groups.concat()[..]) {
        ("all", []) => None,
        ("groups", _) => Some(MessageScope::Groups(groups)),
        ("node", &[node]) => Some(MessageScope::Node(node)),
        ("link" | "both", &[from, to]) => {
            Some(MessageScope::Link { from, to, both: kind == "both" })
        }
        _ => return None,
    };
    Some(ExtraInput::Bandwidth { scope, limit })
}
