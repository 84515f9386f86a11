//! Whatever the settings and the faults, a playground says something, and all that it says is true.

use super::check_each;
use super::claims::Facts;
use super::hostile_runs::hostile_run;
use super::texts::Texts;
use crate::support::iterations::iterations;
use faultline_analysis::chaos::{ExtremeRun, chaos};
use faultline_explain::playground;
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_kernel::playground::{Claim, Sentence};
use faultline_kernel::{Span, Time, Value};
use faultline_scenario::{Input, Scenario, library, library_scenario};
use faultline_session::HeadlessRun;
use std::collections::BTreeMap;

/// How long a run with random faults is, and at how many moments it is looked at.
const UNTIL: Time = Time(1_500_000);
const MOMENTS: u64 = 16;
/// A run is followed for at most about so many events, because claims are decided by a scan.
const EVENTS_MAX: u32 = 8_000;

/// Checks moments of the runs of one protocol.
pub(super) struct Auditor {
    texts: Texts,
    /// The first example of each kind of problem.
    problems: BTreeMap<String, String>,
    /// The first example of each sentence that was shown.
    shown: BTreeMap<&'static str, String>,
}

impl Auditor {
    pub(super) fn new(protocol: &str) -> Self {
        Self { texts: Texts::of(protocol), problems: BTreeMap::new(), shown: BTreeMap::new() }
    }

    pub(super) fn problems(self) -> Vec<String> {
        self.problems.into_iter().map(|(kind, example)| format!("{kind}: {example}")).collect()
    }

    pub(super) fn check_run(&mut self, name: &str, scenario: &Scenario, mut times: Vec<Time>) {
        let mut run = HeadlessRun::begin(scenario, true).expect("the scenario is sound");
        times.sort();
        for time in times {
            if !run.play_until(time) || run.log().len() > EVENTS_MAX {
                return;
            }
            self.check_moment(&format!("{name} at {time} s"), scenario, &run);
        }
    }

    fn check_moment(&mut self, name: &str, scenario: &Scenario, run: &HeadlessRun) {
        let (playground, narration) = playground::playground_at_end(run)
            .zip(playground::narration_at_end(run))
            .expect("it has one");
        let facts = Facts::of(scenario, run.run());
        let of_sentences = playground.sentences.iter().filter_map(|it| problem_of(it, &facts));
        let mut problems: Vec<(String, String)> = of_sentences.collect();
        let phrases = (playground.sentences.iter().map(|it| ("says", it.phrase.clone())))
            .chain(playground.buttons.iter().map(|it| ("button", it.label.clone())))
            .chain(playground.caution.iter().map(|it| ("caution", it.clone())))
            .chain(playground.reached.iter().map(|id| ("goal", Phrase::new(id))));
        let wordless = phrases.filter_map(|(kind, phrase)| self.texts.problem_of(kind, &phrase));
        let silent = playground.sentences.is_empty().then(|| "nothing is said".to_owned());
        problems.extend(wordless.chain(silent).map(|problem| (problem, String::new())));
        for sentence in &narration.sentences {
            self.shown.entry(sentence.id).or_insert_with(|| sentence.text.clone());
            // A dot that begins a name, as in “.org”, does not end a sentence.
            let mut after_dots = sentence.text.split(" .").skip(1);
            let has_loose_dot = after_dots.any(|rest| !rest.starts_with(char::is_lowercase));
            if has_loose_dot
                || ["-picture-", "  ", " ,"].iter().any(|gap| sentence.text.contains(gap))
            {
                problems.push((format!("{} has a gap", sentence.id), sentence.text.clone()));
            }
        }
        for (kind, detail) in problems {
            let faults: Vec<&str> = narration.faults.iter().map(|it| it.text.as_str()).collect();
            let example =
                format!("{detail} in {name}, after {faults:?}, with {:?}", scenario.config);
            self.problems.entry(kind).or_insert(example);
        }
    }
}

fn problem_of(sentence: &Sentence, facts: &Facts<'_>) -> Option<(String, String)> {
    let id = sentence.phrase.id.unwrap_or_default();
    if let Some(claim) = sentence.claims.iter().find(|claim| !facts.support(claim)) {
        return Some((format!("{id} is false"), format!("{claim:?}")));
    }
    let claimed: Vec<Value> = sentence.claims.iter().flat_map(|it| facts.nodes_of(it)).collect();
    let unclaimed = named_nodes(&sentence.phrase).into_iter().find(|node| !claimed.contains(node));
    if sentence.claims.is_empty() || unclaimed.is_some() {
        return Some((format!("{id} lacks a claim"), format!("{unclaimed:?}")));
    }
    let &[Value::Node(subject)] = &nodes_as("node", &sentence.phrase)[..] else { return None };
    if !sentence.claims.iter().any(|it| facts.subjects_of(it).contains(&subject.into())) {
        return Some((format!("{id} is not checked at its node"), subject.to_string()));
    }
    // A claim of reach only counts the nodes that are away.
    let is_reached = |other: &Value| match *other {
        Value::Node(other) => facts.support(&Claim::Connected(subject, other)),
        _ => false,
    };
    let reached = nodes_as("away", &sentence.phrase).into_iter().find(is_reached)?;
    Some((format!("{id} calls a node away that is not"), format!("{reached:?}")))
}

/// The nodes in the argument with this name.
fn nodes_as(name: &str, phrase: &Phrase) -> Vec<Value> {
    let mut part = phrase.clone();
    part.args.retain(|(given, _)| *given == name);
    part.args.truncate(1);
    named_nodes(&part)
}

fn named_nodes(phrase: &Phrase) -> Vec<Value> {
    let nodes = phrase.args.iter().flat_map(|(_, argument)| match argument {
        Argument::Value(node @ Value::Node(_)) => vec![*node],
        Argument::Phrase(inner) => named_nodes(inner),
        _ => Vec::new(),
    });
    nodes.collect()
}

/// Moments all along a run, and the moments of some inputs, at which sentences most easily fail.
fn moments_of(scenario: &Scenario) -> Vec<Time> {
    let inputs = scenario.inputs.iter().step_by(scenario.inputs.len() / MOMENTS as usize + 1);
    let even = (0..MOMENTS).map(|part| Time(UNTIL.0 * part * part / (MOMENTS * MOMENTS)));
    inputs.map(|input| input.at).chain(even).collect()
}

/// The moments of restarts, and those at which a client has just been sent on to another node.
fn moments_of_tries(scenario: &Scenario) -> Vec<Time> {
    let moments = scenario.inputs.iter().flat_map(|scheduled| match scheduled.input {
        Input::Request { .. } => vec![scheduled.at, scheduled.at + Span::millis(1)],
        Input::Restart { .. } => vec![scheduled.at],
        _ => Vec::new(),
    });
    moments.chain(moments_of(scenario)).collect()
}

/// With `--nocapture` it prints an example of each sentence, for its author to read.
#[test]
fn every_sentence_is_true_under_random_faults_and_in_every_story() {
    check_each(|start| {
        let protocol = &start.protocol;
        let mut auditor = Auditor::new(protocol);
        let plain = Scenario::plain(protocol, 1).expect("it exists");
        for seed in 0..iterations("FAULTLINE_PLAYGROUND_SEEDS", 8) {
            let usual = chaos(start, seed, UNTIL).expect("the start is sound");
            auditor.check_run(&format!("chaos {seed}"), &usual, moments_of(&usual));
            let extreme = ExtremeRun::of(&plain, seed).expect("it is sound").scenario;
            auditor.check_run(&format!("extremes {seed}"), &extreme, moments_of(&extreme));
            let hostile = hostile_run(start, seed, UNTIL);
            auditor.check_run(&format!("hostile {seed}"), &hostile, moments_of_tries(&hostile));
        }
        for row in library().iter().filter(|row| row.protocol == protocol) {
            let story = library_scenario(protocol, row.id).expect("it is listed");
            if !story.is_swarm() {
                auditor.check_run(row.id, &story, story.steps.iter().map(|it| it.at_us).collect());
            }
        }
        let examples = auditor.shown.iter().map(|(id, text)| format!("{protocol} {id}: {text}\n"));
        print!("{}", examples.collect::<String>());
        auditor.problems()
    });
}
