//! What went wrong in the run of a program, with the events that show it.

use faultline_code::{Code, Config, RIGHT_REPLIES};
use faultline_foreign::{Evidence, Fault, Operation};
use faultline_kernel::{NodeId, Time};
use faultline_picture::Moment;
use faultline_sim::{EventKind, Record, Run};
use serde_json::Value;

/// How many lost messages are read for a finding.
const LOSSES_READ_MAX: usize = 100;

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

/// What has gone wrong as far as a run was played; `None` if it has no program.
pub fn of_run(run: &Run) -> Option<Vec<Finding>> {
    let world = run.head();
    let (referee, config) = (world.checker::<Code>()?, world.config::<Code>()?.config());
    let judgement = referee.judgement();
    let history = judgement.map_or(&[][..], |judgement| &judgement.history);
    let found =
        judgement.map_or_else(|| referee.failures(config), |it| it.verdict.findings.clone());
    let located = |finding| {
        let evidence = judgement.and_then(|it| it.verdict.evidence_of(&finding));
        locate(run, config, history, finding, evidence)
    };
    Some(found.into_iter().map(located).collect())
}

/// The events that show what the verdict says first about the replies: the reply, the one that it
/// contradicts, and the message that was missed, each with its sending.
pub(super) fn evidence(run: &Run, violation: &Record) -> Vec<u32> {
    let log = run.log();
    let is_verdict = violation.subkind() == RIGHT_REPLIES;
    let findings = is_verdict.then(|| of_run(run)).flatten().unwrap_or_default();
    let Some(finding) = findings.iter().find(|it| it.fault != Fault::Failed) else {
        return Vec::new();
    };
    let others = [finding.contradicts, finding.missed].into_iter().flatten().map(|it| it.0);
    let with_cause = |event| [Some(event), log.get(event).and_then(Record::caused_by)];
    others.chain([finding.event]).flat_map(with_cause).flatten().collect()
}

/// The moment after the step with this event.
pub fn moment_of(run: &Run, event: u32) -> Moment {
    let log = run.log();
    Moment { events: log.step_end(event), time: log.get(event).map_or(Time::ZERO, |it| it.time) }
}

/// Finds the events of a finding.
fn locate(
    run: &Run,
    config: &Config,
    history: &[Operation],
    finding: faultline_foreign::Finding,
    evidence: Option<Evidence>,
) -> Finding {
    let log = run.log();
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
    let contradicts = finding.contradicts.and_then(end_of).map(|it| (it, moment_of(run, it)));
    let (fault, text, moment) = (finding.fault, finding.text, moment_of(run, event));
    let lacks = [" lacks the message ", " lacks the element "].map(|words| text.split_once(words));
    let lacks = lacks.into_iter().flatten().find_map(|(_, rest)| rest.split_once(','));
    let missed = lacks.zip(node).and_then(|(it, node)| missed(run, node, it.0.parse().ok()?));
    let missed = missed.map(|it| (it, moment_of(run, it)));
    let calls = evidence.iter().flat_map(Evidence::calls);
    let call_ends = calls.map(|call| end_of(call.operation).map(|it| (it, moment_of(run, it))));
    let call_ends = call_ends.collect();
    Finding { fault, text, node, line, event, moment, contradicts, missed, evidence, call_ends }
}

/// The first loss of a message from another server to this one that has the number of a broadcast,
/// alone or in a list. The number is that of its request, so none before that request is meant.
fn missed(run: &Run, node: NodeId, number: u64) -> Option<u32> {
    let (log, setup) = (run.log(), run.head().config::<Code>()?);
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
