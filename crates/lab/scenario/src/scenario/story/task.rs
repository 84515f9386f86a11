//! Tasks: the reader brings something about, and the simulator says whether it is done.

use crate::Error;
use crate::base::unknown_names::nearest_first;
use crate::scenario::input_validation::check_time;
use faultline_kernel::{NodeId, ProtocolInfo, Time};
use serde::{Deserialize, Serialize};

/// Something that the reader is asked to bring about.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename = "Exercise", deny_unknown_fields)]
pub struct Task {
    /// What to do.
    pub text: String,
    /// How many interventions it may take.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interventions_max: Option<u32>,
    /// When it is done.
    pub goal: Goal,
    /// The kinds of input that the reader may use; all if it is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub using: Vec<String>,
    /// An earlier time to which the reader may go back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start_us: Option<Time>,
    /// How long the run is watched after the last intervention.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within_us: Option<Time>,
    /// Shown when an attempt is not enough.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub hint: String,
    /// The texts of the mistakes, in the order of the script, which says when each applies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mistakes: Vec<String>,
    /// Shown when the task is done.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub shows: String,
}

/// What must be so at one moment of the run. All that is given must hold.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goal {
    /// This property is broken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub broken: Option<String>,
    /// At least `nodes` nodes have this role at once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// See `role`; one if it is not given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes: Option<usize>,
    /// A client has waited for an answer for this long.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting_us: Option<Time>,
    /// Every node is up.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub all_up: bool,
    /// At most so many running nodes have the `role`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes_max: Option<usize>,
    /// Exactly so many nodes have crashed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub down: Option<usize>,
    /// These nodes run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub up: Vec<NodeId>,
    /// The last intervention is at least this long ago.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settle_us: Option<Time>,
    /// Whether the goal is that of the last task in the scenario's script, and no other.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_script: bool,
}

impl Goal {
    /// Only what is to be brought about, without the limits on crashes, roles and time.
    #[must_use]
    pub fn bare(&self) -> Self {
        let Self { broken, role, nodes, waiting_us, all_up, .. } = self.clone();
        Self { broken, role, nodes, waiting_us, all_up, ..Self::default() }
    }
}

impl Task {
    /// Checks that there is everything it names.
    pub fn check(&self, about: &ProtocolInfo) -> Result<(), Error> {
        let check_name = |key: &str, what, name: &Option<String>, known: Vec<&str>| match name {
            Some(name) if !known.contains(&name.as_str()) => {
                let names = nearest_first(name, &known);
                let message = format!("{} has no {what} “{name}”; it has {names}", about.id);
                Err(Error::new(message).within(key))
            }
            _ => Ok(()),
        };
        let Goal { broken, role, nodes, waiting_us, .. } = &self.goal;
        let properties = about.properties.iter().map(|kind| kind.id).collect();
        let checked = check_name("broken", "property", broken, properties)
            .and_then(|()| {
                check_name("role", "role", role, about.roles.iter().map(|kind| kind.id).collect())
            })
            .and_then(|()| check_time("waiting_us", *waiting_us))
            .and_then(|()| match (broken, role, nodes, waiting_us) {
                (None, None, _, None) => Err(Error::new("it needs broken, role or waiting_us")),
                (_, None, Some(_), _) => Err(Error::new("it needs a role").within("nodes")),
                _ => Ok(()),
            });
        checked.map_err(|error| error.within("goal"))
    }
}
