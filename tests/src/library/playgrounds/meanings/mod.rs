//! What the sentences of Raft, Paxos and gossip say in words is what the run then does.
//!
//! Claims test what a sentence's author chose to claim. Here each sentence has a check of its own,
//! written from its text: it reads the arguments that the reader sees, and plays a copy of the run.

mod gossip;
mod multipaxos;
mod paxos;
mod raft_leaders;
mod raft_logs;
mod runs;
mod said;

use super::claims::Facts;
use super::file_of;
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{IS_FULL, all_iterations, print_result};
use faultline_explain::playground;
use faultline_kernel::playground::Sentence;
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Run};
use said::{Said, copy_at};
use std::collections::{BTreeMap, BTreeSet};

/// A run is followed for at most about so many events.
const EVENTS_MAX: u32 = 6_000;

/// Whether a sentence is true, or else what is wrong with it.
type Verdict = Result<(), &'static str>;
/// The id of a sentence, and its check.
type Check = (&'static str, fn(&Said<'_>) -> Verdict);

/// A protocol whose sentences are compared with its runs.
struct Subject {
    protocol: &'static str,
    checks: &'static [&'static [Check]],
    /// The values from which the knobs other than switches are drawn.
    sizes: &'static [(&'static str, &'static [u64])],
    /// Random runs with a situation that the first seeds lack.
    rare_seeds: &'static [u64],
    /// Stories, files of `tests/cases/` and scripts with the sentences that are rarely met.
    stories: &'static [&'static str],
    scripts: &'static [&'static str],
}

/// How often a sentence was checked, and how often it was false.
#[derive(Default)]
struct Count {
    checked: u64,
    wrong: u64,
}

#[derive(Default)]
struct Tally {
    runs: u64,
    wrong_runs: u64,
    sentences: BTreeMap<&'static str, Count>,
    /// The first example of each way in which a sentence was false.
    examples: BTreeMap<(&'static str, &'static str), String>,
}

impl Tally {
    fn add(mut self, other: Self) -> Self {
        self.runs += other.runs;
        self.wrong_runs += other.wrong_runs;
        for (id, Count { checked, wrong }) in other.sentences {
            let count = self.sentences.entry(id).or_default();
            count.checked += checked;
            count.wrong += wrong;
        }
        for (problem, example) in other.examples {
            self.examples.entry(problem).or_insert(example);
        }
        self
    }

    fn record(&mut self, name: &str, Said { sentence, run }: &Said<'_>, verdict: Verdict) {
        let id = sentence.phrase.id.unwrap_or_default();
        let count = self.sentences.entry(id).or_default();
        count.checked += 1;
        if let Err(problem) = verdict {
            count.wrong += 1;
            self.wrong_runs = 1;
            let example = format!("at {} s of {name}", run.head().now());
            self.examples.entry((id, problem)).or_insert(example);
        }
    }

    fn summary(&self) -> String {
        let checked: u64 = self.sentences.values().map(|count| count.checked).sum();
        let wrong: u64 = self.sentences.values().map(|count| count.wrong).sum();
        let (runs, kinds, wrong_runs) = (self.runs, self.sentences.len(), self.wrong_runs);
        format!(
            "{runs} runs, {checked} sentences of {kinds} kinds, {wrong} false in {wrong_runs} runs"
        )
    }
}

impl Subject {
    fn check_of(&self, id: &str) -> Option<fn(&Said<'_>) -> Verdict> {
        let mut checks = self.checks.iter().copied().flatten();
        checks.find(|(known, _)| *known == id).map(|(_, check)| *check)
    }

    /// A sentence that suits every protocol has no check here, and says no more than its claims.
    fn verdict(&self, said: &Said<'_>) -> Verdict {
        self.check_of(said.sentence.phrase.id.unwrap_or_default()).map_or(Ok(()), |it| it(said))
    }

    /// Checks each sentence when it appears or changes, and again after each fault.
    fn play(&self, name: &str, scenario: &Scenario) -> Tally {
        let name = format!("{name} with {:?}", scenario.config);
        let mut run = HeadlessRun::begin(scenario, true).expect("the scenario is sound");
        let mut tally = Tally { runs: 1, ..Tally::default() };
        let (mut shown, mut told) = (Vec::<Sentence>::new(), Vec::new());
        while let Some(time) = run.run().next_due().filter(|time| *time <= scenario.default_end())
            && run.log().len() < EVENTS_MAX
        {
            let first = run.log().len();
            run.play_until(time);
            let has = |kind| run.log().iter_from(first).any(|record| record.kind() == kind);
            if has(EventKind::Input) {
                shown.clear();
            } else if ![EventKind::Note, EventKind::Saved, EventKind::Lost].into_iter().any(has) {
                continue;
            }
            let sentences = playground::playground_at_end(&run).expect("it has one").sentences;
            let facts = Facts::of(scenario, run.run());
            let is_new = |it: &&Sentence| shown.iter().all(|old| old.phrase != it.phrase);
            for sentence in sentences.iter().filter(is_new) {
                let said = Said { sentence, run: run.run() };
                let has_true_claims = sentence.claims.iter().all(|claim| facts.support(claim));
                let claims = has_true_claims.then_some(()).ok_or("a claim is false");
                tally.record(&name, &said, self.verdict(&said).and(claims));
            }
            shown = sentences;
            for outcome in playground::outcomes_of(&run) {
                if !told.contains(&outcome) {
                    self.check_outcome(&name, run.run(), &outcome, &mut tally);
                    told.push(outcome);
                }
            }
        }
        tally
    }

    /// A line of the journal must be true at its own moment, whenever it was derived.
    fn check_outcome(&self, name: &str, run: &Run, line: &(u32, Sentence), tally: &mut Tally) {
        let (event, sentence) = line;
        let said = Said { sentence, run: &copy_at(run, run.log().step_end(*event)) };
        tally.record(name, &said, self.verdict(&said));
    }

    /// Plays the examples and so many random runs, or twice as many at full length.
    fn compare(&self, seeds: u64) {
        let seeds = all_iterations("FAULTLINE_SEEDS", if IS_FULL { 2 * seeds } else { seeds });
        let runs = runs::of(self, seeds);
        let tallies = for_each_on_all_cores(&runs, |(name, scenario)| self.play(name, scenario));
        let tally = tallies.into_iter().fold(Tally::default(), Tally::add);
        print_result(&format!("sentences of {}: {}", self.protocol, tally.summary()));
        let examples = tally.examples.iter().map(|((id, problem), example)| {
            let Count { checked, wrong } = tally.sentences[id];
            format!("{id} ({wrong} of {checked} false): {problem}, {example}\n")
        });
        assert!(tally.examples.is_empty(), "\n{}", examples.collect::<String>());
        let ids = self.checks.iter().copied().flatten().map(|(id, _)| *id);
        let unmet = Vec::from_iter(ids.filter(|id| !tally.sentences.contains_key(id)));
        assert!(unmet.is_empty(), "no run has these sentences: {unmet:?}");
    }
}

const RAFT: Subject = Subject {
    protocol: "raft",
    checks: &[raft_leaders::CHECKS, raft_logs::CHECKS],
    sizes: &[
        ("servers", &[1, 2, 3, 3, 3, 4, 5, 5, 5]),
        ("spares", &[0, 0, 2]),
        ("heartbeat_ms", &[50, 50, 50, 50, 20, 200]),
        ("election_max_ms", &[300, 300, 160]),
    ],
    rare_seeds: &[121, 179, 465, 730],
    stories: &[
        "split-vote",
        "forgotten-vote",
        "figure-8-counted",
        "stale-leader-answers",
        "raft/snapshot-never-ends",
    ],
    scripts: raft_leaders::SCRIPTS,
};

#[test]
fn the_sentences_of_raft_agree_with_its_runs() {
    RAFT.compare(40);
}

#[test]
fn the_sentences_of_paxos_agree_with_its_runs() {
    paxos::SUBJECT.compare(60);
}

#[test]
fn the_sentences_of_gossip_agree_with_its_runs() {
    gossip::SUBJECT.compare(60);
}

#[test]
fn the_predictions_of_multi_paxos_agree_with_its_runs() {
    multipaxos::SUBJECT.compare(20);
}

#[test]
fn every_sentence_of_raft_paxos_and_gossip_has_a_check() {
    for Subject { protocol, checks, .. } in [RAFT, paxos::SUBJECT, gossip::SUBJECT] {
        let (texts, prefix) =
            (file_of(protocol, "presentation/playground.ftl"), format!("{protocol}-says-"));
        let ids = texts.lines().filter_map(|line| line.strip_prefix(&prefix)?.split(' ').next());
        let checked = checks.iter().copied().flatten().map(|(id, _)| *id);
        assert_eq!(BTreeSet::from_iter(ids), BTreeSet::from_iter(checked), "{protocol}");
    }
}
