//! The verdict of a run, with the events that show what went wrong.

use super::{entry, moment_of};
use crate::base::scene::Moment;
use crate::catalogue::words;
use crate::run::event_text::EventFormatter;
use crate::run::scenario_run::ScenarioRun;
use crate::session::TICK_EVENTS;
use crate::{Error, HeadlessRun, Scenario, Session};
use faultline_code::{Code, Config, RIGHT_REPLIES};
use faultline_foreign::{Evidence, Fault, Operation, Validity, Workload};
use faultline_kernel::{NodeId, Time};
use faultline_sim::{EventKind, Progress, Record};
use serde_json::{Map, Value};

/// How many lost messages are read for a finding.
const LOSSES_READ_MAX: usize = 100;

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

/// One thing that went wrong.
#[derive(Clone, PartialEq, Debug)]
pub struct Finding {
    /// Its kind.
    pub fault: Fault,
    /// What it is, in a sentence or two.
    pub text: String,
    /// The node at which it shows.
    pub node: Option<NodeId>,
    /// The line of the program that failed, or sent the reply.
    pub line: Option<u32>,
    /// The event that shows it: the failure, or the end of a request at its client.
    pub event: u32,
    /// The moment after the step with that event.
    pub moment: Moment,
    /// The same for the earlier reply that it contradicts.
    pub contradicts: Option<(u32, Moment)>,
    /// For a node that lacks a message of `broadcast` or an element of `g-set`: the same for the
    /// first message to it that had this number and did not arrive.
    pub missed: Option<(u32, Moment)>,
    /// What it shows beside its sentence.
    pub evidence: Option<Evidence>,
    /// For each of the calls of its evidence: the event in which it ended, and the moment after.
    pub call_ends: Vec<Option<(u32, Moment)>>,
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
/// [`crate::Command::RunTo`] its time. After any new input it takes a new checker.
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

/// The events that show what the verdict says first about the replies: the reply, the one that it
/// contradicts, and the message that was missed, each with its sending.
pub(super) fn evidence(play: &ScenarioRun, violation: &Record) -> Vec<u32> {
    let log = play.run.log();
    let is_verdict = violation.subkind() == RIGHT_REPLIES;
    let findings = is_verdict.then(|| of_play(play)).flatten().map_or(Vec::new(), |it| it.findings);
    let Some(finding) = findings.iter().find(|it| it.fault != Fault::Failed) else {
        return Vec::new();
    };
    let others = [finding.contradicts, finding.missed].into_iter().flatten().map(|it| it.0);
    let with_cause = |event| [Some(event), log.get(event).and_then(Record::caused_by)];
    others.chain([finding.event]).flat_map(with_cause).flatten().collect()
}

fn of_play(play: &ScenarioRun) -> Option<Report> {
    let world = play.run.head();
    let (referee, config) = (world.checker::<Code>()?, world.config::<Code>()?.config());
    let judgement = referee.judgement();
    let history = judgement.map_or(&[][..], |judgement| &judgement.history);
    let found =
        judgement.map_or_else(|| referee.failures(config), |it| it.verdict.findings.clone());
    let so_far = if found.is_empty() { Validity::Unknown } else { Validity::Invalid };
    let located = |finding| {
        let evidence = judgement.and_then(|it| it.verdict.evidence_of(&finding));
        locate(play, config, history, finding, evidence)
    };
    let findings: Vec<_> = found.into_iter().map(located).collect();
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

/// Finds the events of a finding.
fn locate(
    play: &ScenarioRun,
    config: &Config,
    history: &[Operation],
    finding: faultline_foreign::Finding,
    evidence: Option<Evidence>,
) -> Finding {
    let log = play.run.log();
    let at = |time_us: u64, is_it: &dyn Fn(&Record) -> bool| {
        let same_time = |event: &u32| log.get(*event).is_some_and(|it| it.time.0 == time_us);
        let mut events = (0..log.count_until(Time(time_us))).rev().take_while(same_time);
        events.find(|event| log.get(*event).is_some_and(is_it))
    };
    let end_of = |place: usize| {
        let operation = &history[place];
        let [client, node] = [&operation.client, &operation.node].map(|name| config.member(name));
        let kind = if operation.reply.is_some() { EventKind::Deliver } else { EventKind::Note };
        let is_end = |it: &Record| it.kind() == kind && it.node_id() == client;
        // The final reads all end at one time.
        let other = |it: &Record| log.note(it).map_or(NodeId(it.other).into(), |it| it.args[0]);
        let of_node = at(operation.last_us(), &|it| is_end(it) && other(it) == node.into());
        of_node.or_else(|| at(operation.last_us(), &is_end))
    };
    let node = finding.node.as_ref().and_then(|name| config.member(name));
    let failure = || at(finding.at_us, &|it| it.is_halt() && it.node_id() == node);
    let event = finding.operation.map_or_else(failure, end_of);
    let line = event.and_then(|event| log.detail(event)?.line());
    let event = event.unwrap_or_else(|| log.count_until(config.end()).saturating_sub(1));
    let contradicts = finding.contradicts.and_then(end_of).map(|it| (it, moment_of(play, it)));
    let (fault, text, moment) = (finding.fault, finding.text, moment_of(play, event));
    let lacks = [" lacks the message ", " lacks the element "].map(|words| text.split_once(words));
    let lacks = lacks.into_iter().flatten().find_map(|(_, rest)| rest.split_once(','));
    let missed = lacks.zip(node).and_then(|(it, node)| missed(play, node, it.0.parse().ok()?));
    let missed = missed.map(|it| (it, moment_of(play, it)));
    let calls = evidence.iter().flat_map(Evidence::calls);
    let call_ends = calls.map(|call| end_of(call.operation).map(|it| (it, moment_of(play, it))));
    let call_ends = call_ends.collect();
    Finding { fault, text, node, line, event, moment, contradicts, missed, evidence, call_ends }
}

/// The first loss of a message from another server to this one that has the number of a broadcast,
/// alone or in a list. The number is that of its request, so none before that request is meant.
fn missed(play: &ScenarioRun, node: NodeId, number: u64) -> Option<u32> {
    let (log, setup) = (play.run.log(), play.run.head().config::<Code>()?);
    let first = log.count_until(setup.plan(number).0);
    let is_loss = |it: &Record| {
        it.kind() == EventKind::Lost && it.other == node.0 && it.node < setup.config().nodes
    };
    let losses = (first..).zip(log.iter_from(first)).filter(|(_, record)| is_loss(record));
    let has_number = |(key, value): (&String, &Value)| {
        let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        !matches!(&**key, "msg_id" | "in_reply_to") && items.contains(&number.into())
    };
    losses.map(|(event, _)| event).take(LOSSES_READ_MAX).find(|event| {
        let body = log.detail(*event).and_then(|it| it.full().parse::<Value>().ok());
        body.as_ref().and_then(Value::as_object).is_some_and(|it| it.iter().any(has_number))
    })
}
