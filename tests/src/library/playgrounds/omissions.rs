//! What every playground must say, and what it must leave out.

use super::check_each;
use super::hostile_runs::hostile_run;
use super::truth::Auditor;
use crate::library::pictures::go_to;
use crate::support::random_commands::open;
use faultline_explain::playground;
use faultline_kernel::playground::{Claim, Sentence};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, DisplayState, HeadlessRun, Session, describe};
use faultline_sim::{EventKind, ScheduledInput};
use std::collections::{BTreeMap, BTreeSet};

/// By then, every start has elected its leader and served its first request.
const SETTLED: Time = Time(500_000);
/// Of a larger system, only so many nodes are tried.
const NODES_MAX: u32 = 8;

/// The start with these inputs, each a millisecond after the one before.
fn with_inputs(start: &Scenario, inputs: Vec<Input>) -> (Scenario, Time) {
    let (mut scenario, mut at) = (start.clone(), SETTLED);
    scenario.workload = None;
    scenario.inputs.retain(|scheduled| scheduled.at < SETTLED);
    for input in inputs {
        at += Span::millis(1);
        scenario.inputs.push(ScheduledInput { at, after: None, input });
    }
    (scenario, at)
}

fn played(scenario: &Scenario, until: Time) -> HeadlessRun {
    let mut run = HeadlessRun::begin(scenario, true).expect("the scenario is sound");
    run.play_until(until);
    run
}

fn sentences(run: &HeadlessRun) -> Vec<Sentence> {
    playground::playground_at_end(run).expect("it has one").sentences
}

fn nodes_of(start: &Scenario) -> impl Iterator<Item = NodeId> {
    let nodes = played(start, Time::ZERO).members().len();
    (0..NODES_MAX).take(nodes).map(NodeId)
}

#[test]
fn a_client_whose_node_has_crashed_is_answered_or_told_why_not() {
    check_each(|start| {
        let (mut auditor, mut problems) = (Auditor::new(&start.protocol), Vec::new());
        for node in nodes_of(start) {
            let inputs =
                vec![Input::request(node, None), Input::Crash { node }, Input::Restart { node }];
            let (scenario, restarted) = with_inputs(start, inputs);
            let end = restarted + Span::millis(400);
            auditor.check_run(&format!("a crash of {node}"), &scenario, vec![restarted, end]);
            let run = played(&scenario, end);
            let events = || run.log().iter_from(0).filter(|record| record.time > SETTLED);
            let request = events().find(|it| it.kind() == EventKind::Request).expect("it was made");
            let number = run.log().note(request).map(|note| note.args[0]);
            let is_over = request.request_fate() != faultline_sim::RequestFate::Arrived
                || events()
                    .any(|it| it.kind() == EventKind::Answer && number == Some(it.other.into()));
            let mut claims = sentences(&run).into_iter().take(3).flat_map(|it| it.claims);
            if is_over == claims.any(|it| matches!(it, Claim::Request(it) if it.answer.is_none())) {
                problems.push(format!("{node}: the request is over: {is_over}"));
            }
        }
        [problems, auditor.problems()].concat()
    });
}

/// A sentence that only reports notes may be pushed aside once, but must not keep coming back.
#[test]
fn old_news_is_not_announced_again_and_again() {
    check_each(|start| {
        let mut problems = BTreeSet::new();
        let requests = nodes_of(start).map(|node| Input::request(node, None));
        let (scenario, _) = with_inputs(
            start,
            [Input::Loss { ppm: 300_000 }].into_iter().chain(requests).collect(),
        );
        let mut run = played(&scenario, SETTLED);
        let (mut before, mut counts) = (Vec::new(), BTreeMap::<String, u32>::new());
        for step in 1..=200 {
            run.play_until(SETTLED + Span::millis(20 * step));
            let mut reports = sentences(&run);
            reports.retain(|it| it.claims.iter().all(|claim| matches!(claim, Claim::Noted(_))));
            for report in reports.iter().filter(|report| !before.contains(*report)) {
                let count = counts.entry(format!("{:?}", report.claims)).or_default();
                *count += 1;
                problems.extend((*count > 2).then(|| format!("{:?} returns", report.phrase.id)));
            }
            before = reports;
        }
        problems.into_iter().collect()
    });
}

/// The lines of a journal with the id of a client, or of a node that the picture calls otherwise.
fn lines_with_ids(session: &Session) -> Vec<String> {
    let is_foreign_id = |word: &str| {
        let number = word.strip_prefix(['c', 'n']).is_some_and(|it| it.parse::<u32>().is_ok());
        number
            && !describe::node_names(session.timeline())
                .iter()
                .any(|name| name.split(' ').any(|it| it == word))
    };
    let mut lines: Vec<String> = playground::journal_of(session, &DisplayState::default())
        .into_iter()
        .map(|line| line.text)
        .collect();
    lines.retain(|line| line.split(|it: char| !it.is_alphanumeric()).any(is_foreign_id));
    lines.truncate(1);
    lines
}

#[test]
fn a_journal_calls_nodes_and_clients_only_what_the_picture_calls_them() {
    check_each(|start| {
        let mut session = open(start);
        go_to(&mut session, SETTLED);
        for button in playground::narration_of(&session, None).expect("it has a playground").buttons
        {
            session.apply(Command::Intervene(button.input)).expect("it is offered");
            let until = session.timeline().moment().time + Span::millis(200);
            go_to(&mut session, until);
        }
        let until = Time(1_000_000);
        let mut hostile = open(&hostile_run(start, 0, until));
        go_to(&mut hostile, until);
        [lines_with_ids(&session), lines_with_ids(&hostile)].concat()
    });
}
