//! More seeds than CI has time for: every consensus protocol under random faults, every property
//! checked after every event, and the linearizability of what clients saw.

use crate::parallel::on_all_cores;
use crate::support::chaos_scenarios::{self, CLUSTER_SIZES, UNTIL};
use crate::support::run_outcome::{count_notes, fault, has_leader_at_end, serves_after_faults};
use faultline_analysis::chaos::with_clients;
use faultline_analysis::client_history;
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;
use std::fmt;
use std::time::Duration;

/// How many seeds each row has, unless the caller gives another number.
pub const SEEDS: u64 = 10_000;
/// How many seeds one call may ask for.
pub const SEEDS_MAX: u64 = 1_000_000;
/// How many steps the linearizability checker may take for one history: some seconds.
const STEPS: u64 = 100_000_000;
/// How many failures of a row are told; each is a link.
const FAILURES_SHOWN_MAX: usize = 5;

/// A row of the table: a protocol with some of its settings.
pub struct NightlyCase {
    /// What it is called in the table.
    pub name: &'static str,
    /// The run under a seed.
    wild: fn(u64) -> Scenario,
    /// Whether there is progress once everything is whole.
    progress: fn(&HeadlessRun) -> bool,
    /// The remarks that tell of an election, or of a ballot that begins.
    elections: &'static [&'static str],
    /// The remarks that tell that something was decided.
    decisions: &'static [&'static str],
}

/// Every row.
pub const ROWS: [NightlyCase; 5] = [
    NightlyCase {
        name: "raft",
        wild: |seed| chaos_scenarios::raft(size(seed), None, seed),
        progress: serves,
        elections: &["stands", "stands-again"],
        decisions: &["commits"],
    },
    NightlyCase {
        name: "raft, all on",
        wild: |seed| chaos_scenarios::raft_all_features(size(seed), None, seed),
        progress: serves,
        elections: &["stands", "stands-again", "stands-encouraged", "stands-told"],
        decisions: &["commits"],
    },
    NightlyCase {
        name: "multipaxos",
        wild: chaos_scenarios::multipaxos,
        progress: serves,
        elections: &["prepares"],
        decisions: &["is-chosen"],
    },
    NightlyCase {
        name: "paxos",
        wild: chaos_scenarios::paxos,
        progress: |recording| count_notes(recording, &["learns", "is-told"]) > 0,
        elections: &["prepares"],
        decisions: &["learns"],
    },
    NightlyCase {
        name: "fastpaxos",
        wild: chaos_scenarios::fastpaxos,
        progress: |recording| count_notes(recording, &["learns", "learns-fast", "is-told"]) > 0,
        elections: &["prepares", "prepares-fast"],
        decisions: &["learns", "learns-fast"],
    },
];

/// Seeds take turns in pairs, since every other one gets no rest.
fn size(seed: u64) -> u64 {
    CLUSTER_SIZES[usize::from(seed / 2 % 2 == 1)]
}

fn serves(recording: &HeadlessRun) -> bool {
    has_leader_at_end(recording) && serves_after_faults(recording)
}

/// What came of a row.
#[derive(Default, Debug, PartialEq, Eq)]
pub struct NightlyCounts {
    /// How many seeds were tried.
    pub seeds: u64,
    /// How many events happened.
    pub events: u64,
    /// Elections, or ballots begun.
    pub elections: u64,
    /// Decisions remarked.
    pub decisions: u64,
    /// Nodes that started again.
    pub restarts: u64,
    /// Messages lost.
    pub lost: u64,
    /// Seeds under which a property broke or nothing went on.
    pub broken: u64,
    /// Seeds whose client histories were checked.
    pub histories: u64,
    /// Histories that no order explains.
    pub wrong: u64,
    /// Histories that the checker could not decide.
    pub undecided: u64,
    /// The first failures, as links.
    pub failures: Vec<String>,
}

impl NightlyCounts {
    fn add(&mut self, other: Self) {
        self.seeds += other.seeds;
        self.events += other.events;
        self.elections += other.elections;
        self.decisions += other.decisions;
        self.restarts += other.restarts;
        self.lost += other.lost;
        self.broken += other.broken;
        self.histories += other.histories;
        self.wrong += other.wrong;
        self.undecided += other.undecided;
        let space = FAILURES_SHOWN_MAX.saturating_sub(self.failures.len());
        self.failures.extend(other.failures.into_iter().take(space));
    }

    /// Whether nothing went wrong.
    #[must_use]
    pub fn is_fine(&self) -> bool {
        self.broken == 0 && self.wrong == 0 && self.undecided == 0
    }
}

impl NightlyCase {
    /// Plays so many seeds on all cores.
    #[must_use]
    pub fn play(&self, seeds: u64) -> NightlyCounts {
        self.play_from(0, seeds)
    }

    /// The same, from this seed on.
    #[must_use]
    pub fn play_from(&self, first: u64, seeds: u64) -> NightlyCounts {
        let mut whole = NightlyCounts::default();
        for outcome in on_all_cores(seeds, |number| self.run_seed(first + number)) {
            whole.add(outcome);
        }
        whole
    }

    fn run_seed(&self, seed: u64) -> NightlyCounts {
        let scenario = (self.wild)(seed);
        let recording = HeadlessRun::of(&scenario, UNTIL).expect("chaos is a sound scenario");
        let log = recording.log();
        let count = |kind| log.iter_from(0).filter(|record| record.kind() == kind).count() as u64;
        let fault = fault(&scenario, &recording, (self.progress)(&recording));
        let mut outcome = NightlyCounts {
            seeds: 1,
            events: log.len().into(),
            elections: count_notes(&recording, self.elections),
            decisions: count_notes(&recording, self.decisions),
            restarts: count(EventKind::Boot) - recording.members().len() as u64,
            lost: count(EventKind::Lost),
            broken: u64::from(fault.is_some()),
            failures: fault.map(|fault| format!("seed {seed}: {fault}")).into_iter().collect(),
            ..NightlyCounts::default()
        };
        // Protocols whose clients share no data have no histories.
        if let Ok(scenario) = with_clients(&scenario, seed, UNTIL) {
            outcome.check_clients(&scenario, seed);
        }
        outcome
    }
}

impl NightlyCounts {
    /// Plays it again with clients that read and write, and checks what they saw.
    fn check_clients(&mut self, scenario: &Scenario, seed: u64) {
        let mut recording = HeadlessRun::begin(scenario, false).expect("it is sound");
        recording.record_clients();
        recording.play_until(UNTIL);
        self.histories = 1;
        match client_history::check_clients(&recording, STEPS) {
            Ok(None) => {}
            Ok(Some(found)) => {
                self.wrong = 1;
                let link = crate::support::run_outcome::failure_link(scenario, Some(found.at));
                self.failures.push(format!("seed {seed}: {} {link}", found.text));
            }
            Err(error) => {
                self.undecided = 1;
                self.failures.push(format!("seed {seed}: {error}"));
            }
        }
    }
}

/// The head of the table.
pub const TABLE_HEADER: &str = "\
protocol        seeds      events  elections  decisions  restarts        lost  broken  \
linearizable       seconds";

/// A line of the table.
pub struct TableLine<'a>(pub &'a NightlyCase, pub &'a NightlyCounts, pub Duration);

impl fmt::Display for TableLine<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(row, outcome, took) = self;
        let NightlyCounts { seeds, events, elections, decisions, restarts, lost, broken, .. } =
            outcome;
        let histories = match outcome.histories {
            0 => "–".to_owned(),
            all => format!("{} of {all}", all - outcome.wrong - outcome.undecided),
        };
        write!(
            f,
            "{:<13} {seeds:>7} {events:>11} {elections:>10} {decisions:>10} {restarts:>9} \
             {lost:>11} {broken:>7}  {histories:<16} {:>9.1}",
            row.name,
            took.as_secs_f64(),
        )
    }
}

#[cfg(all(test, not(feature = "selection")))]
mod tests {
    use super::*;

    #[test]
    fn every_row_happens_and_is_counted() {
        for row in &ROWS {
            let outcome = row.play(6);
            assert!(outcome.is_fine(), "{}: {:?}", row.name, outcome.failures);
            let NightlyCounts { seeds, events, elections, decisions, restarts, lost, .. } = outcome;
            let counts = [events, elections, decisions, restarts, lost];
            assert!(counts.iter().all(|count| *count > 0), "{}: {counts:?}", row.name);
            let shares = row.name.starts_with("raft") || row.name == "multipaxos";
            assert!(!shares || outcome.histories == seeds, "{}", row.name);
        }
    }

    #[test]
    fn what_breaks_is_told_as_a_link_and_counted() {
        let row = NightlyCase {
            name: "raft that skips a check",
            wild: |seed| chaos_scenarios::raft(5, Some("skip_consistency"), seed),
            ..ROWS[0]
        };
        let outcome = row.play(4);
        assert!(outcome.broken > 0 && !outcome.is_fine());
        assert!(outcome.failures[0].contains(" #s1="), "{:?}", outcome.failures);
    }

    #[test]
    fn a_line_stands_under_its_head() {
        let outcome = NightlyCounts {
            seeds: 10_000,
            histories: 10_000,
            wrong: 1,
            ..NightlyCounts::default()
        };
        let line = TableLine(&ROWS[0], &outcome, Duration::from_secs(61)).to_string();
        assert!(line.contains("9999 of 10000"), "{line}");
        assert_eq!(line.chars().count(), TABLE_HEADER.chars().count(), "{TABLE_HEADER}\n{line}");
    }
}
