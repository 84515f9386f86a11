//! The exercises, and their check. `docs/exercises.md` describes them.
//!
//! Each has two files in `crates/programs/code/src`: `scenarios/exercise-NAME.toml` has its knobs
//! and the code to begin with, and `exercises/NAME.toml` its text and the runs of its check.

use super::report::{Checker, no_program};
use faultline_code::{ENGINE, EXERCISE_CHOICES};
use faultline_foreign::{Fault, Validity, Workload};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::catalogue::compiled_lists;
use faultline_scenario::guests::code::findings::Finding;
use faultline_scenario::guests::code::{PROTOCOL, entry};
use faultline_scenario::sources::library;
use faultline_scenario::{Error, Scenario, is_same_name, quoted};
use faultline_session::Session;
use serde_json::{Map, Value};

/// The title, the workload and the version of each, in the order of the knob `exercise`.
const LISTED: [(&str, Workload, u32); 6] = [
    ("Echo", Workload::Echo, 1),
    ("Unique ids", Workload::UniqueIds, 1),
    ("Broadcast", Workload::Broadcast, 1),
    ("Broadcast through a partition", Workload::Broadcast, 1),
    ("A counter that only grows", Workload::GCounter, 1),
    ("A register that survives its leader", Workload::LinKv, 1),
];
/// The id of an exercise's scenario is this and its name.
const SCENE_PREFIX: &str = "exercise-";

/// A task whose solution is a program.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exercise(usize);

/// What a student is told. Paragraphs are separated by an empty line, and code stands between
/// grave accents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExerciseText {
    /// What the nodes must do.
    pub task: String,
    /// Each request, with its reply.
    pub messages: Vec<[String; 2]>,
    /// How they can do it.
    pub hint: String,
}

impl ExerciseText {
    /// A text with these parts.
    pub fn new(task: String, messages: Vec<[String; 2]>, hint: String) -> Self {
        Self { task, messages, hint }
    }
}

impl Exercise {
    /// All of them, the easiest first.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..LISTED.len()).map(Self)
    }

    /// The one with this [name](Self::name), [scene](Self::scene) or [key](Self::key).
    ///
    /// # Errors
    /// That there is none.
    pub fn named(name: &str) -> Result<Self, Error> {
        let is_it = |it: &Self| {
            [it.name(), &it.scene(), &it.key()].iter().any(|known| is_same_name(known, name))
        };
        Self::all().find(is_it).ok_or_else(|| {
            let (name, names) = (quoted(name), EXERCISE_CHOICES[1..].join(", "));
            Error::new(format!("there is no exercise “{name}”; there are {names}"))
        })
    }

    /// The one that a session belongs to: its knob `exercise` names it, and it has its workload.
    #[must_use]
    pub fn of(session: &Session) -> Option<Self> {
        let config = entry::config(session.timeline().opened_scenario())?;
        Self::all().nth(config.exercise?).filter(|it| config.workload() == it.workload())
    }

    /// Its name, such as `unique-ids`.
    #[must_use]
    pub fn name(self) -> &'static str {
        EXERCISE_CHOICES[self.number()]
    }

    /// Its place among all, from 1.
    #[must_use]
    pub fn number(self) -> usize {
        self.0 + 1
    }

    /// The id of its scenario among those of the protocol.
    #[must_use]
    pub fn scene(self) -> String {
        [SCENE_PREFIX, self.name()].concat()
    }

    /// The name of its scenario in the library, and of its item in a course.
    #[must_use]
    pub fn key(self) -> String {
        [PROTOCOL, "/", &self.scene()].concat()
    }

    /// Its title.
    #[must_use]
    pub fn title(self) -> &'static str {
        LISTED[self.0].0
    }

    /// What its clients ask.
    #[must_use]
    pub fn workload(self) -> Workload {
        LISTED[self.0].1
    }

    /// It rises whenever the runs of its check change.
    #[must_use]
    pub fn version(self) -> u32 {
        LISTED[self.0].2
    }

    /// The code to begin with, in the first run of the check that it fails.
    ///
    /// # Errors
    /// If the protocol is not loaded.
    pub fn scenario(self) -> Result<Scenario, Error> {
        library::scenario(PROTOCOL, &self.scene())
    }

    /// What a student is told.
    #[must_use]
    pub fn text(self) -> ExerciseText {
        let (file, text) = (self.file(), |it: &Value| it.as_str().unwrap_or_default().to_owned());
        let messages = items(&file["messages"]).map(|pair| [text(&pair[0]), text(&pair[1])]);
        let (task, hint) = (text(&file["text"]), text(&file["hint"]));
        ExerciseText { task, messages: messages.collect(), hint }
    }

    /// The runs of its check, with this program. The summary of each says what happens in it.
    ///
    /// # Errors
    /// If the program is too long, or the protocol is not loaded.
    pub fn runs(self, program: &str) -> Result<Vec<Scenario>, Error> {
        let scenario = |run: &Value| {
            let mut changes = Map::new();
            changes.insert("inputs".to_owned(), items(&run["inputs"]).cloned().collect());
            for key in ["seed", "summary"] {
                changes.insert(key.to_owned(), run[key].clone());
            }
            let mut scenario = library::changed_scenario(PROTOCOL, &self.scene(), &changes)?;
            for (knob, value) in run["config"].as_object().into_iter().flatten() {
                scenario.config.insert(knob.clone(), value.as_u64().unwrap_or_default());
            }
            (scenario.program, scenario.engine) = (program.to_owned(), ENGINE);
            scenario.checked()
        };
        items(&self.file()["runs"]).map(scenario).collect()
    }

    fn file(self) -> Value {
        let mut lines = compiled_lists::exercises().lines();
        let json = lines.find_map(|line| line.strip_prefix(self.name())?.strip_prefix('\t'));
        json.and_then(|json| parse(json).ok()).expect("the build script has written it")
    }
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The check of a program, which goes on in slices. It takes nothing from the student but the
/// program, and ends with the first run that is not valid.
pub struct ExerciseCheck {
    runs: Vec<Scenario>,
    passed: usize,
    playing: Option<Checker>,
}

/// What a check has found.
#[derive(Clone, PartialEq, Debug)]
pub enum CheckResult {
    /// All runs are valid.
    Passed,
    /// This one is not.
    Failed(Box<FailedRun>),
}

/// A run of a check that is not valid.
#[derive(Clone, PartialEq, Debug)]
pub struct FailedRun {
    /// Its number, from 1.
    pub number: usize,
    /// The run, which opens at the finding.
    pub scenario: Scenario,
    /// The failure of a program, or else the first thing that went wrong.
    pub finding: Finding,
}

impl ExerciseCheck {
    /// Begins with the first run.
    ///
    /// # Errors
    /// If the program is too long, the protocol is not loaded, or there is no engine.
    pub fn begin(exercise: Exercise, program: &str) -> Result<Self, Error> {
        Self::of_runs(exercise.runs(program)?)
    }

    /// The same for any runs of a program.
    pub fn of_runs(runs: Vec<Scenario>) -> Result<Self, Error> {
        // In a run, an engine that does not work would look like a wrong program.
        faultline_code::try_host().map_err(Error::new)?;
        Ok(Self { runs, passed: 0, playing: None })
    }

    /// Continues after a failed run as if it had passed.
    pub fn skip_run(&mut self) {
        (self.passed, self.playing) = (self.passed + 1, None);
    }

    /// All its runs.
    #[must_use]
    pub fn runs(&self) -> &[Scenario] {
        &self.runs
    }

    /// How many of them were valid so far.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.passed
    }

    /// Checks on for a few milliseconds. Returns the result once there is one.
    ///
    /// # Errors
    /// That a run has reached its maximum length.
    pub fn step(&mut self) -> Result<Option<CheckResult>, Error> {
        let Some(run) = self.runs.get(self.passed) else { return Ok(Some(CheckResult::Passed)) };
        let mut checker = self.playing.take().map_or_else(|| Checker::of(run), Ok)?;
        checker.step()?;
        let report = checker.report().ok_or_else(no_program)?;
        let failure = report.findings.iter().find(|it| it.fault == Fault::Failed);
        if let Some(finding) = failure.or(report.findings.first()).cloned() {
            let scenario = Scenario { open_us: Some(finding.moment.time), ..run.clone() };
            let failed = FailedRun { number: self.passed + 1, scenario, finding };
            return Ok(Some(CheckResult::Failed(Box::new(failed))));
        }
        match report.validity {
            Validity::Valid => self.passed += 1,
            Validity::Unknown | Validity::Invalid => self.playing = Some(checker),
        }
        Ok(None)
    }

    /// Checks to the end.
    ///
    /// # Errors
    /// See [`Self::step`].
    pub fn finish(&mut self) -> Result<CheckResult, Error> {
        loop {
            if let Some(result) = self.step()? {
                return Ok(result);
            }
        }
    }
}
