//! What an exercise demands and tells beside the fields of [`super::exercise::Exercise`].

use crate::Error;
use crate::base::error::quoted;
use crate::base::unknown_names::nearest_first;
use crate::scenario::input_validation::check_time;
use crate::scenario::staging::check_exists;
use crate::scenario::story::exercise::Goal;
use faultline_kernel::{NodeId, Time};
use faultline_sim::{Input, Override};

/// The kinds of input, as `do` names them.
pub(crate) const INPUT_KINDS: &str = "crash crash-some restart pause resume lose-disk clock fire \
request cut heal cut-link heal-link loss duplication latency disk drop duplicate deliver delay \
hold";

/// The keys that `docs/stories.md` describes under these names.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct TaskRules {
    /// The kinds of input that the reader may use; all if it is empty.
    pub(crate) using: Vec<String>,
    /// An earlier time to which the reader may go back.
    pub(crate) start_us: Option<Time>,
    /// How long the run is watched after the last intervention.
    pub(crate) within_us: Option<Time>,
    /// Shown when an attempt is not enough.
    pub(crate) hint: String,
    /// The texts of the mistakes, in the order of the script, which says when each applies.
    pub(crate) mistakes: Vec<String>,
    /// Shown when the task is done.
    pub(crate) shows: String,
    /// Part of the goal: at most so many running nodes have its role.
    pub(crate) nodes_max: Option<usize>,
    /// Part of the goal: exactly so many nodes have crashed.
    pub(crate) down: Option<usize>,
    /// Part of the goal: these nodes run.
    pub(crate) up: Vec<NodeId>,
    /// Part of the goal: the last intervention is at least this long ago.
    pub(crate) settle_us: Option<Time>,
    /// Whether the goal is that of the last task in the scenario's script, and no other.
    pub(crate) in_script: bool,
}

impl TaskRules {
    /// Whether the reader may intervene like this.
    pub(crate) fn allows<R>(&self, input: &Input<R>) -> bool {
        let Some(kind) = input_kind(input) else { return false };
        self.using.is_empty() || self.using.iter().any(|allowed| allowed == kind)
    }

    /// Checks the rules of an exercise that is set at this time.
    pub(crate) fn check(&self, goal: &Goal, set_at: Time, members: usize) -> Result<(), Error> {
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
        self.check_goal(goal, members).map_err(|error| error.within("goal"))
    }

    fn check_goal(&self, goal: &Goal, members: usize) -> Result<(), Error> {
        if self.nodes_max.is_some_and(|max| goal.role.is_none() || max < goal.nodes.unwrap_or(1)) {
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
