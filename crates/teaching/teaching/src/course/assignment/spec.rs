//! The parts of an assignment as a file or a form has them, and their limits.

use crate::course::{TITLE_CHARS_MAX, check_length};
use faultline_code::limits::PROGRAM_BYTES_MAX;
use faultline_code::{ENGINE, Setup, assignment_rules};
use faultline_foreign::Workload;
use faultline_guests::code;
use faultline_kernel::ProtocolConfig;
use faultline_scenario::base::read_json::parse;
use faultline_scenario::export_text::plain_line;
use faultline_scenario::guests::code::PROTOCOL;
use faultline_scenario::scenario::Network;
use faultline_scenario::{Error, Scenario, ScenarioFile};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// How many characters the text or the hint may have, or all messages together.
const TEXT_CHARS_MAX: usize = 10_000;
/// The default seeds of hidden runs begin after this one.
const HIDDEN_SEEDS: u64 = 100;
const AVAILABILITY: &str = "availability_percent";

/// An assignment that may be unfinished or wrong. Serde stores it as it is, for an editor.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct AssignmentSpec {
    /// Its title.
    pub title: String,
    /// What the nodes must do.
    pub text: String,
    /// How they can do it. It may be empty.
    pub hint: String,
    /// Requests with their replies, for a table below the text.
    pub messages: Vec<[String; 2]>,
    /// The name of its workload.
    pub workload: String,
    /// Whether programs may use services such as `lin-kv`.
    pub has_services: bool,
    /// The starting code. If it is empty, the workload's example is used.
    pub code: String,
    /// The teacher's solution. It may be empty.
    pub solution: String,
    /// The knobs of all runs, which include the limits.
    pub config: BTreeMap<String, u64>,
    /// Its runs.
    pub runs: Vec<RunSpec>,
    /// In the students' copy, the points of the hidden runs that were left out.
    pub withheld_points: usize,
}

/// One run of an assignment.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct RunSpec {
    /// What happens in it. It may be empty.
    pub summary: String,
    /// What a program earns by passing it.
    pub points: usize,
    /// Whether only the teacher has it.
    pub is_hidden: bool,
    /// Its seed.
    pub seed: u64,
    /// The knobs that differ from the assignment's.
    pub config: BTreeMap<String, u64>,
    /// Its network as in a scenario file, or null for the default.
    pub network: Value,
    /// Its faults as in a scenario file.
    pub inputs: Vec<Value>,
}

impl AssignmentSpec {
    /// How many runs an assignment may have. Progress keeps one bit of a `u32` for each.
    pub const RUNS_MAX: usize = 32;

    /// The next run to add: one point, no faults, and a seed that does not depend on how visible
    /// and hidden runs are interleaved.
    #[must_use]
    pub fn next_run(&self, is_hidden: bool) -> RunSpec {
        let earlier = self.runs.iter().filter(|run| run.is_hidden == is_hidden).count();
        let seed = earlier as u64 + 1 + if is_hidden { HIDDEN_SEEDS } else { 0 };
        RunSpec { points: 1, is_hidden, seed, ..RunSpec::default() }
    }

    /// The value that a knob has in its runs, unless a run sets its own.
    #[must_use]
    pub fn knob(&self, id: &str) -> Option<u64> {
        self.config.get(id).copied().or_else(|| match id {
            AVAILABILITY => self.workload().ok().map(Self::default_availability),
            _ => Setup::KNOBS.iter().find(|knob| knob.id == id).map(|knob| knob.default),
        })
    }

    /// The percentage of requests that must succeed if the teacher names none. With the default
    /// of a scenario, a program could pass by refusing every request. Keys depend on this.
    fn default_availability(workload: Workload) -> u64 {
        let may_refuse = matches!(workload, Workload::LinKv | Workload::Kafka);
        if may_refuse || workload.has_transactions() { 50 } else { 100 }
    }

    /// Checks everything but the single runs, and fills in the defaults.
    pub(super) fn checked(mut self) -> Result<Self, Error> {
        self.title = plain_line(&self.title).trim().to_owned();
        (self.text, self.hint) = (self.text.trim().to_owned(), self.hint.trim().to_owned());
        self.check_texts()?;
        self.check_run_count()?;
        let workload = self.workload()?;
        workload.name().clone_into(&mut self.workload);
        if self.code.trim().is_empty() {
            self.code = code::starter(workload)?.program;
        }
        if self.solution.trim().is_empty() {
            self.solution.clear();
        }
        let availability = self.config.entry(AVAILABILITY.to_owned());
        availability.or_insert(Self::default_availability(workload));
        // A mistake in the shared knobs must not be reported as one in the first run.
        RunSpec::default().checked(&self)?;
        Ok(self)
    }

    fn workload(&self) -> Result<Workload, Error> {
        let read = faultline_scenario::read_knob(PROTOCOL, "workload", &self.workload);
        let (_, place) = read.map_err(|error| error.within("workload"))?;
        let kind = usize::try_from(place).ok().and_then(|place| Workload::ALL.get(place));
        kind.copied().ok_or_else(|| Error::new("there is no such workload").within("workload"))
    }

    fn check_texts(&self) -> Result<(), Error> {
        let Self { title, text, hint, workload, .. } = self;
        for (key, text) in [("title", title), ("text", text), ("workload", workload)] {
            if text.is_empty() {
                return Err(Error::new("an assignment needs one").within(key));
            }
        }
        check_length(title, TITLE_CHARS_MAX).map_err(|error| error.within("title"))?;
        let messages = self.messages.concat().join(" ");
        for (key, text) in [("text", text), ("hint", hint), ("messages", &messages)] {
            check_length(text, TEXT_CHARS_MAX).map_err(|error| error.within(key))?;
        }
        for (key, bytes) in [("code", self.code.len()), ("solution", self.solution.len())] {
            if bytes > PROGRAM_BYTES_MAX {
                let message = format!("it has {bytes} bytes; {PROGRAM_BYTES_MAX} are allowed");
                return Err(Error::new(message).within(key));
            }
        }
        Ok(())
    }

    fn check_run_count(&self) -> Result<(), Error> {
        let hidden = self.runs.iter().filter(|run| run.is_hidden).count();
        let (key, message) = if self.runs.len() > Self::RUNS_MAX {
            ("runs", format!("an assignment has at most {}", Self::RUNS_MAX))
        } else if hidden == self.runs.len() {
            ("runs", "an assignment needs at least one run that is not hidden".to_owned())
        } else if self.withheld_points > Self::RUNS_MAX * RunSpec::POINTS_MAX {
            ("hidden_points", "hidden runs cannot be worth that many points".to_owned())
        } else if self.withheld_points > 0 && hidden > 0 {
            ("hidden_points", "remove this key, because the file has hidden runs".to_owned())
        } else {
            return Ok(());
        };
        Err(Error::new(message).within(key))
    }
}

impl RunSpec {
    /// How many points a run may be worth.
    pub(crate) const POINTS_MAX: usize = 100;
    /// How many faults it may have.
    pub const INPUTS_MAX: usize = 100;

    /// The run in its canonical spelling, and its scenario without a program.
    pub(super) fn checked(&self, assignment: &AssignmentSpec) -> Result<(Self, Scenario), Error> {
        let summary = plain_line(&self.summary).trim().to_owned();
        check_length(&summary, TITLE_CHARS_MAX).map_err(|error| error.within("summary"))?;
        if self.points > Self::POINTS_MAX {
            let message = format!("a run is worth at most {}", Self::POINTS_MAX);
            return Err(Error::new(message).within("points"));
        }
        if self.inputs.len() > Self::INPUTS_MAX {
            let message = format!("a run has at most {}", Self::INPUTS_MAX);
            return Err(Error::new(message).within("inputs"));
        }
        let scenario = Scenario { summary: summary.clone(), ..self.scenario(assignment)? };
        let written = parse(&scenario.to_json())?;
        let inputs = written["inputs"].as_array().cloned().unwrap_or_default();
        let is_used = |key: &&str| inputs.iter().any(|input| input.get(*key).is_some());
        if let Some(key) = ["after", "after_steps", "message"].into_iter().find(is_used) {
            let message = format!("remove “{key}”, because every program has different events");
            return Err(Error::new(message).within("inputs"));
        }
        let has_network = scenario.network != Network::default();
        let network = if has_network { written["network"].clone() } else { Value::Null };
        Ok((Self { summary, network, inputs, ..self.clone() }, scenario))
    }

    fn scenario(&self, assignment: &AssignmentSpec) -> Result<Scenario, Error> {
        let mut plain = Scenario::plain(PROTOCOL, self.seed)?;
        (plain.title, plain.engine) = (assignment.title.clone(), ENGINE);
        plain.config.extend(assignment.config.clone().into_iter().chain(self.config.clone()));
        let rules = assignment_rules(assignment.has_services);
        for (knob, value) in [("workload", assignment.workload()? as u64), ("exercise", rules)] {
            if plain.config.insert(knob.to_owned(), value).is_some() {
                let error = Error::new("the assignment's keys workload and services set this");
                return Err(error.within(knob).within("config"));
            }
        }
        let mut written = parse(&plain.to_json())?;
        written["inputs"] = self.inputs.clone().into();
        if !self.network.is_null() {
            written["network"] = self.network.clone();
        }
        ScenarioFile::of_value(written).scenario()
    }
}
