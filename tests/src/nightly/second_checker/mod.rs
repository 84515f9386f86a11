//! A second checker of the safety properties of Raft, Paxos and Multi-Paxos.
//!
//! The live properties must be cheap, so they look only at what has changed and keep their own
//! books. This checker reads the whole history of a run after it has ended, follows the sentence of
//! each property, and shares no code with them. Both must find the same properties violated, from
//! the same moment on, in runs with each broken rule and with lost disks.

mod ballots;
mod harsh_runs;
mod history;
mod multipaxos;
mod paxos;
mod raft;
mod raft_logs;
mod variables;
mod weather;

use crate::parallel::on_all_cores;
use faultline_kernel::ProtocolConfig;
use faultline_protocols::{multipaxos::MultiPaxos, paxos::Paxos, raft::Raft};
use harsh_runs::Compared;
use history::Verdicts;
use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, panic};

/// How many runs each row has, unless the caller gives another number.
pub const SEEDS: u64 = 2_000;

/// The head of the table.
pub const TABLE_HEADER: &str =
    "protocol    rule                  disks    runs  violated  disagree  in moment only";

/// The name of the rows in which no rule is broken.
const NO_RULE: &str = "none";

/// The changed rules that at most stop progress. Every other one gets its rows.
const SAFE_CHANGES: [&str; 13] = [
    "refuse_repeats",
    "need_longer_log",
    "need_all_votes",
    "back_up_by_one",
    "commit_on_all",
    "stop_at_old_term",
    "ignore_old_requests",
    "leave_at_once",
    "id_before_round",
    "promise_only_higher",
    "accept_only_promised",
    "accept_only_higher",
    "ignore_refusals",
];

/// A row of the table: a protocol with one broken or changed rule.
#[derive(Clone, Copy)]
pub struct Row {
    protocol: &'static str,
    rule: &'static str,
    loses_disks: bool,
    play: fn(&str, bool, u64) -> (Verdicts, Verdicts),
}

/// Each protocol with no rule broken, and with each rule that makes it unsafe; all of these
/// without and with lost disks.
#[must_use]
pub fn rows() -> Vec<Row> {
    [rows_of::<Raft>(), rows_of::<Paxos>(), rows_of::<MultiPaxos>()].concat()
}

fn rows_of<P: Compared>() -> Vec<Row> {
    let broken = P::Config::KNOBS.iter().filter(|knob| knob.breaks.is_some());
    let rules = broken.chain(P::Config::RULE_CHANGES).map(|knob| knob.id);
    let rules = rules.filter(|rule| !SAFE_CHANGES.contains(rule));
    let (protocol, play) = (P::INFO.id, harsh_runs::play::<P>);
    let both = |rule| [false, true].map(|loses_disks| Row { protocol, rule, loses_disks, play });
    [NO_RULE].into_iter().chain(rules).flat_map(both).collect()
}

/// What came of the runs of a row.
#[derive(Default, Debug)]
pub struct Comparison {
    runs: u64,
    /// The runs in which the second checker found a violation.
    violated: u64,
    /// The runs in which only one of the two found some property violated.
    other_verdict: u64,
    /// The other runs in which one of them found a violation later.
    other_moment: u64,
    /// The properties that the second checker found violated.
    properties: BTreeSet<&'static str>,
    /// Each kind of failure, with the seeds that have it.
    failures: BTreeMap<String, Vec<u64>>,
}

impl Row {
    /// Plays `seeds` seeds from `first` on, on all cores.
    #[must_use]
    pub fn compare(&self, first: u64, seeds: u64) -> Comparison {
        let play = |seed| panic::catch_unwind(|| (self.play)(self.rule, self.loses_disks, seed));
        let results = on_all_cores(seeds, |number| play(first + number).ok());
        let mut comparison = Comparison { runs: seeds, ..Comparison::default() };
        let is_safe = self.rule == NO_RULE && !self.loses_disks;
        for (seed, result) in (first..).zip(results) {
            match result {
                None => comparison.fail("the run panics".into(), seed),
                Some((live, second)) => {
                    comparison.add(&live, &second, seed);
                    if is_safe && !second.is_empty() {
                        comparison.fail("the correct protocol violates a property".into(), seed);
                    }
                }
            }
        }
        comparison
    }

    /// Its line of the table.
    #[must_use]
    pub fn line(&self, comparison: &Comparison) -> String {
        let Comparison { runs, violated, other_verdict, other_moment, .. } = comparison;
        let disagree = other_verdict + other_moment;
        format!("{self} {runs:>7} {violated:>9} {disagree:>9} {other_moment:>15}")
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let disks = if self.loses_disks { "lost" } else { "kept" };
        write!(f, "{:<11} {:<21} {disks:<5}", self.protocol, self.rule)
    }
}

impl Comparison {
    fn add(&mut self, live: &Verdicts, second: &Verdicts, seed: u64) {
        self.violated += u64::from(!second.is_empty());
        self.properties.extend(second.keys());
        if !live.keys().eq(second.keys()) {
            self.other_verdict += 1;
        } else if live != second {
            self.other_moment += 1;
        }
        for property in BTreeSet::from_iter(live.keys().chain(second.keys())) {
            let what = match (live.get(property), second.get(property)) {
                (None, _) => "misses a violation",
                (_, None) => "reports a violation that the second checker does not find",
                (reported, found) if reported > found => "reports a violation too late",
                (reported, found) if reported < found => "reports a violation too early",
                _ => continue,
            };
            self.fail(format!("{property} {what}"), seed);
        }
    }

    fn fail(&mut self, what: String, seed: u64) {
        self.failures.entry(what).or_default().push(seed);
    }

    /// What went wrong, how often, and first under which seed.
    #[must_use]
    pub fn failures(&self) -> Vec<String> {
        let told = |(what, seeds): (&String, &Vec<u64>)| {
            format!("{what} in {} runs, first with the seed {}", seeds.len(), seeds[0])
        };
        self.failures.iter().map(told).collect()
    }
}

#[cfg(test)]
mod tests;
