//! A goal of a playground that a reader has reached: what is stored of the run, and its replay.
//!
//! Only what a reader can change in the page is stored. Everything else, such as the contents of
//! disks, comes from the playground's start when the run is replayed. A sandbox differs from
//! that start only in such keys, so its runs are stored in the same way.

use super::progress::INTERVENTION_BYTES;
use super::{SOLUTION_INPUTS_MAX, TASK_EVENTS_MAX};
use faultline_explain::playground::{self, began_in_playground};
use faultline_kernel::NodeId;
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND as SCENE;
use faultline_scenario::sources::library;
use faultline_scenario::{Scenario, quoted};
use faultline_session::{Session, saved};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The keys of a scenario that a reader can change. The disks can only be emptied, which happens
/// when the reader removes a node that has one.
const READER_KEYS: [&str; 7] = ["seed", "config", "network", "load", "disks", "inputs", "moment"];

/// The run in which a goal was reached.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct ReachedGoal {
    /// The version of the protocol; 0 if it is not known.
    pub(super) version: u32,
    /// The keys in which its scenario differs from the start, with `null` for one that is gone.
    /// It is empty if the run could not be kept.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub(super) run: Map<String, Value>,
    /// The node that was selected, which a playground may take into account.
    #[serde(skip_serializing_if = "Option::is_none")]
    selected: Option<NodeId>,
}

/// Why a goal earns no point.
pub(super) enum Rejection {
    /// The replay shows that the claim is false, for this reason.
    Refuted(String),
    /// The run has more events than may be replayed.
    TooLong,
}

impl ReachedGoal {
    /// `None` unless the session began in the playground, and the goal holds at its moment.
    pub(super) fn in_session(
        session: &Session,
        selected: Option<NodeId>,
        goal: &str,
    ) -> Option<Self> {
        let start = library::scenario(session.timeline().protocol(), SCENE).ok()?;
        if !began_in_playground(session.timeline().opened_scenario())
            || !holds(session, selected, goal)
        {
            return None;
        }
        let played = saved::scenario_until_now(session.timeline());
        let mut run = Map::new();
        if played.inputs.len() <= SOLUTION_INPUTS_MAX
            && session.timeline().moment().events < TASK_EVENTS_MAX
        {
            let (played, start) = (as_json(&played), as_json(&start));
            for key in READER_KEYS.into_iter().filter(|key| played[key] != start[key]) {
                run.insert(key.to_owned(), played[key].clone());
            }
        }
        Some(Self { version: session.timeline().about().version, run, selected })
    }

    pub(super) fn is_kept(&self) -> bool {
        !self.run.is_empty()
    }

    /// About how much space the run takes; 0 if it was not kept.
    pub(super) fn bytes(&self) -> usize {
        let inputs = self.run.get("inputs").and_then(Value::as_array).map_or(0, Vec::len);
        (self.run.len() + inputs) * INTERVENTION_BYTES
    }

    /// Replays the run, and takes the events that it plays from `events_left`.
    pub(super) fn replay(
        &self,
        start: &Scenario,
        goal: &str,
        events_left: &mut u32,
    ) -> Result<(), Rejection> {
        let impossible = |error| Rejection::Refuted(format!("Its run is impossible: {error}."));
        let scenario = Scenario::from_json(&self.applied_to(start)?).map_err(impossible)?;
        if scenario.inputs.len() > SOLUTION_INPUTS_MAX {
            return Err(Rejection::TooLong);
        }
        let session = Session::replayed(scenario, events_left).map_err(impossible)?;
        let session = session.ok_or(Rejection::TooLong)?;
        let refuted = || Rejection::Refuted("Its run does not reach the goal.".to_owned());
        holds(&session, self.selected, goal).then_some(()).ok_or_else(refuted)
    }

    /// The JSON of the start with the reader's changes.
    pub(super) fn applied_to(&self, start: &Scenario) -> Result<String, Rejection> {
        let mut keys = as_json(start).as_object().cloned().unwrap_or_default();
        for (key, value) in &self.run {
            if !READER_KEYS.contains(&key.as_str()) || (key == "disks" && !value.is_null()) {
                let reason = format!("It sets “{}”, which a reader cannot do.", quoted(key));
                return Err(Rejection::Refuted(reason));
            }
            keys.insert(key.clone(), value.clone());
        }
        keys.retain(|_, value| !value.is_null());
        Ok(Value::Object(keys).to_string())
    }
}

fn holds(session: &Session, selected: Option<NodeId>, goal: &str) -> bool {
    let goals = playground::narration_of(session, selected)
        .map(|narration| narration.goals)
        .unwrap_or_default();
    goals.iter().any(|row| row.id == goal && row.is_reached)
}

fn as_json(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario.to_json()).expect("it was just written")
}
