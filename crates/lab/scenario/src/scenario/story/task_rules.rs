//! The rules of a task: which inputs it allows, and which limits it can have.

use crate::Error;
use crate::base::error::quoted;
use crate::base::unknown_names::nearest_first;
use crate::scenario::input_validation::check_time;
use crate::scenario::staging::check_exists;
use crate::scenario::story::task::{Goal, Task};
use faultline_kernel::Time;
use faultline_sim::{Input, Override};

/// The kinds of input, as `do` names them.
pub(crate) const INPUT_KINDS: &str = "crash crash-some restart pause resume lose-disk clock fire \
request cut heal cut-link heal-link loss duplication latency disk drop duplicate deliver delay \
hold";

impl Task {
    /// Whether the reader may intervene like this.
    pub fn allows<R>(&self, input: &Input<R>) -> bool {
        let Some(kind) = input_kind(input) else { return false };
        self.using.is_empty() || self.using.iter().any(|allowed| allowed == kind)
    }

    /// Checks the rules of a task that is set at this time.
    pub(crate) fn check_rules(&self, set_at: Time, members: usize) -> Result<(), Error> {
        let known: Vec<&str> = INPUT_KINDS.split(' ').collect();
        for (place, kind) in self.using.iter().enumerate() {
            let message = if !known.contains(&kind.as_str()) {
                format!("there is no “{}”; there are {}", quoted(kind), nearest_first(kind, &known))
            } else if self.using[..place].contains(kind) {
                format!("{kind} is there twice")
            } else {
                continue;
            };
            return Err(Error::new(message).within(place).within("using"));
        }
        if self.start_us.is_some_and(|start| start > set_at) {
            return Err(Error::new("it is later than the step").within("start_us"));
        }
        check_time("within_us", self.within_us)?;
        self.goal.check_limits(members).map_err(|error| error.within("goal"))
    }
}

impl Goal {
    fn check_limits(&self, members: usize) -> Result<(), Error> {
        if self.nodes_max.is_some_and(|max| self.role.is_none() || max < self.nodes.unwrap_or(1)) {
            let message = "it needs a role, and cannot be below nodes, which is 1 by default";
            return Err(Error::new(message).within("nodes_max"));
        }
        for (key, count) in [("down", self.down.unwrap_or(0)), ("up", self.up.len())] {
            if count > members {
                return Err(Error::new(format!("there are only {members} nodes")).within(key));
            }
        }
        let exists = self.up.iter().try_for_each(|node| check_exists(*node, members));
        exists.map_err(|error| error.within("up"))?;
        check_time("settle_us", self.settle_us)
    }
}

/// The kind by which a task allows an input; `None` if no task does.
#[must_use]
pub fn input_kind<R>(input: &Input<R>) -> Option<&'static str> {
    Some(match *input {
        Input::Crash { .. } => "crash",
        Input::CrashSome { .. } => "crash-some",
        Input::Restart { .. } => "restart",
        Input::Pause { .. } => "pause",
        Input::Resume { .. } => "resume",
        Input::LoseDisk { .. } => "lose-disk",
        // It would make any task trivial.
        Input::Damage { .. } => return None,
        Input::Clock { .. } => "clock",
        Input::Fire { .. } => "fire",
        Input::Request { .. } => "request",
        Input::Members { .. } => "members",
        Input::Cut { .. } => "cut",
        Input::Heal => "heal",
        Input::CutLink { .. } => "cut-link",
        Input::HealLink { .. } => "heal-link",
        Input::Loss { .. } | Input::Override(Override::Loss(..)) => "loss",
        Input::Duplication { .. } | Input::Override(Override::Duplication(..)) => "duplication",
        Input::Latency { .. } | Input::Override(Override::Latency(..)) => "latency",
        Input::Disk { .. } | Input::Override(Override::Disk(..)) => "disk",
        Input::Load { .. } => "load",
        Input::Bandwidth { .. } => "bandwidth",
        Input::Drop { .. } => "drop",
        Input::Duplicate { .. } => "duplicate",
        Input::Deliver { .. } => "deliver",
        Input::Delay { .. } => "delay",
        // A task that allows holding messages allows the page's tool for it.
        Input::Hold { .. } | Input::StepByStep => "hold",
        Input::Timers { .. } => "timers",
        Input::Yield { .. } => "yield",
        Input::Partner { .. } => "partner",
        Input::Ballot { .. } => "ballot",
    })
}
