//! The tables of `cargo xtask nightly`.

#![expect(clippy::disallowed_types, reason = "how long a row takes is part of the table")]

use faultline_scenario::protocols;
use faultline_tests::extreme_runs;
use faultline_tests::nightly_runs::{ROWS, SEEDS, SEEDS_MAX, TABLE_HEADER, TableLine};
use lexopt::{Arg, Parser, ValueExt};
use std::process::ExitCode;
use std::time::Instant;

/// The name of all protocols together.
const PROTOCOLS: &str = "protocols";
/// The name of the second table.
const CONSENSUS: &str = "consensus";
/// The name of the third table.
const CHECKER: &str = "checker";

/// Which runs are asked for.
struct Selection {
    first: u64,
    /// Each table has a number of its own, unless one is given.
    seeds: Option<u64>,
    names: Vec<String>,
}

fn main() -> ExitCode {
    let selection = match Selection::read() {
        Ok(selection) => selection,
        Err(error) => {
            eprintln!("error: {error}");
            return ExitCode::from(2);
        }
    };
    let failed = play_protocols(&selection) | play_consensus(&selection) | play_checker(&selection);
    if failed { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

impl Selection {
    fn read() -> Result<Self, lexopt::Error> {
        let mut selection = Self { first: 0, seeds: None, names: Vec::new() };
        let mut parser = Parser::from_env();
        while let Some(argument) = parser.next()? {
            match argument {
                Arg::Long("from") => selection.first = parser.value()?.parse()?,
                Arg::Value(value) => selection.add(value.string()?)?,
                other => return Err(other.unexpected()),
            }
        }
        match selection.first.checked_add(selection.seeds.unwrap_or(SEEDS)) {
            Some(_) => Ok(selection),
            None => Err("there are not that many seeds after the first one".into()),
        }
    }

    fn add(&mut self, word: String) -> Result<(), String> {
        let is_protocol = protocols().any(|(about, _)| about.id == word);
        match word.parse() {
            Ok(seeds @ 1..=SEEDS_MAX) => self.seeds = Some(seeds),
            Err(_) if is_protocol || [PROTOCOLS, CONSENSUS, CHECKER].contains(&word.as_str()) => {
                self.names.push(word)
            }
            _ => {
                return Err(format!(
                    "“{word}” is neither a number of seeds from 1 to {SEEDS_MAX}, nor a protocol, \
                     nor {PROTOCOLS}, {CONSENSUS} or {CHECKER}"
                ));
            }
        }
        Ok(())
    }

    fn has(&self, name: &str) -> bool {
        self.names.is_empty() || self.names.iter().any(|given| given == name)
    }
}

/// Prints a row for each protocol. Returns whether one has failed.
fn play_protocols(selection: &Selection) -> bool {
    let ids = protocols().map(|(about, _)| about.id);
    let mut failed = false;
    for (row, id) in ids.filter(|id| selection.has(PROTOCOLS) || selection.has(id)).enumerate() {
        if row == 0 {
            println!("{}  seconds", extreme_runs::TABLE_HEADER);
        }
        let started = Instant::now();
        let counts = extreme_runs::play(id, selection.first, selection.seeds.unwrap_or(SEEDS));
        println!("{counts} {:>8.1}", started.elapsed().as_secs_f64());
        for failure in &counts.failures {
            eprintln!("{id}, {failure}");
        }
        failed |= counts.failed > 0;
    }
    failed
}

/// Prints the rows of Raft and Paxos with settings of their own. Returns whether one has failed.
fn play_consensus(selection: &Selection) -> bool {
    if !selection.has(CONSENSUS) {
        return false;
    }
    println!("{TABLE_HEADER}");
    let mut failed = false;
    for row in &ROWS {
        let started = Instant::now();
        let outcome = row.play_from(selection.first, selection.seeds.unwrap_or(SEEDS));
        println!("{}", TableLine(row, &outcome, started.elapsed()));
        for failure in &outcome.failures {
            eprintln!("{}, {failure}", row.name);
        }
        failed |= !outcome.is_fine();
    }
    failed
}

/// Compares the live properties with the second checker. Returns whether they have disagreed.
#[cfg(not(feature = "selection"))]
fn play_checker(selection: &Selection) -> bool {
    use faultline_tests::second_checker::{SEEDS, TABLE_HEADER, rows};
    if !selection.has(CHECKER) {
        return false;
    }
    println!("{TABLE_HEADER}");
    let mut failed = false;
    for row in rows() {
        let comparison = row.compare(selection.first, selection.seeds.unwrap_or(SEEDS));
        println!("{}", row.line(&comparison));
        for failure in comparison.failures() {
            eprintln!("{row} {failure}");
            failed = true;
        }
    }
    failed
}

/// The second checker names protocols that may be left out.
#[cfg(feature = "selection")]
fn play_checker(_: &Selection) -> bool {
    false
}
