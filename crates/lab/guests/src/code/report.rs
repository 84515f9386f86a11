//! The verdict of a run, with the events that show what went wrong.

use faultline_code::Code;
use faultline_foreign::{Operation, Validity, Workload};
use faultline_kernel::Time;
use faultline_scenario::guests::code::entry;
use faultline_scenario::guests::code::findings::{self, Finding};
use faultline_scenario::{Error, Scenario, words};
use faultline_session::run::event_text::EventFormatter;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_session::session::TICK_EVENTS;
use faultline_session::{HeadlessRun, Session};
use faultline_sim::Progress;
use serde_json::{Map, Value};

/// What is known about a program from its run.
#[derive(Clone, PartialEq, Debug)]
pub struct Report {
    /// Whether the test has ended. Before that only failures of the program are found.
    pub is_final: bool,
    /// Whether the nodes did what is demanded.
    pub validity: Validity,
    /// The result in a sentence or two: what was checked, or the first finding.
    pub summary: String,
    /// What went wrong, the earliest first, and what is undecided last.
    pub findings: Vec<Finding>,
    /// What does not decide the result, such as a reply that Maelstrom would object to.
    pub remarks: Vec<String>,
    /// Maelstrom's `stats`, `availability` and `workload`, and `server-messages`.
    pub figures: Map<String, Value>,
}

/// The report on the branch that is shown, as far as it was played; `None` without a program.
#[must_use]
pub fn report(session: &Session) -> Option<Report> {
    of_play(&session.timeline().branch_run().play)
}

/// The same for a run without a session. It must check properties.
#[must_use]
pub fn report_of_run(run: &HeadlessRun) -> Option<Report> {
    of_play(&run.play)
}

/// Plays a copy of the branch that is shown to its verdict, in slices. The session stays where it
/// is, and need not call the program again when it plays on.
///
/// The events and moments of the report are those that the branch will have: to go to one, first
/// [`faultline_session::Command::RunTo`] its time. After any new input it takes a new checker.
pub struct Checker {
    play: ScenarioRun,
    end: Time,
}

impl Checker {
    /// Begins where the branch was played to.
    ///
    /// # Errors
    /// If the session has no program.
    pub fn begin(session: &Session) -> Result<Self, Error> {
        let config = entry::config(session.timeline().opened_scenario()).ok_or_else(no_program)?;
        let play = &session.timeline().branch_run().play;
        Ok(Self { play: play.copy(), end: config.end() })
    }

    /// Begins at the start of a scenario, and plays its trunk.
    ///
    /// # Errors
    /// What is wrong with the scenario, or that it has no program.
    pub fn of(scenario: &Scenario) -> Result<Self, Error> {
        let play = HeadlessRun::begin(scenario, true)?.play;
        Ok(Self { play, end: entry::config(scenario).ok_or_else(no_program)?.end() })
    }

    /// Plays on for a few milliseconds. Returns the report once the test has ended.
    ///
    /// # Errors
    /// That the run has reached its maximum length, or why the engine has failed.
    pub fn step(&mut self) -> Result<Option<Report>, Error> {
        match self.play.run.advance(self.end, TICK_EVENTS) {
            Progress::More => Ok(None),
            Progress::Done => Ok(self.report()),
            Progress::Full => Err(self.play.why_full()),
        }
    }

    /// The report on what was played so far.
    #[must_use]
    pub fn report(&self) -> Option<Report> {
        of_play(&self.play)
    }

    /// What its node was handling in an event, as a sentence: a message, a timer or its start.
    #[must_use]
    pub fn cause(&self, event: u32) -> Option<String> {
        let formatter = EventFormatter { about: self.play.protocol.about, play: &self.play };
        let mut steps = (0..=event).rev().map_while(|it| formatter.row_without_text(it));
        Some(formatter.row(steps.find(|row| row.begins_step)?.event)?.text)
    }
}

pub(super) fn no_program() -> Error {
    Error::new("the scenario has no program")
}

fn of_play(play: &ScenarioRun) -> Option<Report> {
    let world = play.run.head();
    let (referee, config) = (world.checker::<Code>()?, world.config::<Code>()?.config());
    let judgement = referee.judgement();
    let history = judgement.map_or(&[][..], |judgement| &judgement.history);
    let findings = findings::of_run(&play.run)?;
    let so_far = if findings.is_empty() { Validity::Unknown } else { Validity::Invalid };
    let summary = match (findings.first(), judgement) {
        (Some(Finding { text, missed: Some((event, moment)), .. }), _) => {
            let row = EventFormatter { about: play.protocol.about, play }.row(*event)?;
            format!("{text} At {} s: {}", words::seconds(moment.time), row.text)
        }
        (Some(first), _) => first.text.clone(),
        (None, Some(_)) => passed(config.workload(), history),
        (None, None) => world.engine_failure().unwrap_or("The test has not ended yet.").to_owned(),
    };
    let remarks = judgement.and_then(|it| it.verdict.figures["workload"]["remarks"].as_array());
    let remarks = remarks.into_iter().flatten().filter_map(Value::as_str).map(str::to_owned);
    Some(Report {
        is_final: judgement.is_some(),
        validity: judgement.map_or(so_far, |judgement| judgement.verdict.validity),
        summary,
        findings,
        remarks: remarks.collect(),
        figures: judgement.map(|it| it.verdict.figures.clone()).unwrap_or_default(),
    })
}

fn passed(workload: Workload, history: &[Operation]) -> String {
    let replies = history.iter().filter(|operation| operation.reply.is_some()).count();
    let checked = match workload {
        Workload::Echo => "Every echo is what was sent.",
        Workload::UniqueIds => "No id was given twice.",
        Workload::Broadcast => "Every final read has every message that was acknowledged.",
        Workload::GCounter | Workload::PnCounter => {
            "Every final read is the sum of what was added."
        }
        Workload::LinKv => "A single copy of each register could have given all replies.",
        Workload::GSet => "Every final read has every element that was acknowledged.",
        Workload::Kafka => "Every message has kept its offset, and no poll has skipped one.",
        _ => "The transactions show no anomaly that their consistency model forbids.",
    };
    format!("{checked} Of {} requests {replies} have had a reply.", history.len())
}
