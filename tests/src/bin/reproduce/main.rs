//! Numbers that papers give, and the same numbers out of our runs: `cargo xtask reproduce`.
//!
//! What is run and how is said here, and nothing of it comes from the papers' figures: they are
//! read from `tests/papers/` for the report alone, and without them the same numbers come out.
//! The exit code is 1 if a number does not agree with its paper, or if a paper's number was not
//! measured.

mod antientropy;
mod balancer;
mod blockchain;
mod broadcast;
mod clocks;
mod byzantine;
mod cache;
mod detector;
mod dht;
mod election;
mod globalsnapshot;
mod leaderless;
mod mutex;
mod partitioning;
mod published_values;
mod report;
mod rumour;
mod setup;
mod swim;

use faultline_tests::parallel;
use std::path::PathBuf;
use std::process::ExitCode;

/// What runs gave for one thing that a paper has a number for.
struct SampledMeasure {
    /// Of which run, in words.
    of: String,
    /// What was measured.
    measure: &'static str,
    /// One number for each run.
    samples: Vec<f64>,
    /// The least by which two runs can differ, where what is measured is rare.
    grain: f64,
}

impl SampledMeasure {
    fn new(of: impl Into<String>, measure: &'static str, samples: Vec<f64>) -> Self {
        Self { of: of.into(), measure, samples, grain: 0.0 }
    }
}

/// How many runs each number is the mean of, unless the user gives another count; where a run
/// takes long, an experiment plays fewer.
const RUNS: u64 = 300;
const RUNS_MAX: u64 = 1_000_000;

/// A protocol, what its papers are about, and the experiment that reproduces them.
type Experiment = (&'static str, &'static str, fn(u64) -> Vec<SampledMeasure>);

const EXPERIMENTS: &[Experiment] = &[
    ("rumour", "Rumour mongering", rumour::run),
    ("antientropy", "Anti-entropy", antientropy::run),
    ("swim", "SWIM and Lifeguard", swim::run),
    ("detector", "φ accrual failure detector", detector::run),
    ("broadcast", "HyParView and Plumtree", broadcast::run),
    ("mutex", "Mutual exclusion", mutex::run),
    ("clocks", "Clocks", clocks::run),
    ("globalsnapshot", "Global snapshots", globalsnapshot::run),
    ("byzantine", "The Byzantine generals", byzantine::run),
    ("leaderless", "Replicas without a leader", leaderless::run),
    ("dht", "Chord", dht::run),
    ("election", "Leader election", election::run),
    ("blockchain", "Blockchain", blockchain::run),
    ("balancer", "Load balancing", balancer::run),
    ("partitioning", "Partitioning", partitioning::run),
    ("cache", "Caching", cache::run),
];

const USAGE: &str = "reproduce [RUNS] [PROTOCOL…] [--papers FOLDER]";

fn main() -> ExitCode {
    report(std::env::args().skip(1)).unwrap_or_else(|error| {
        eprintln!("error: {error}\n{USAGE}");
        ExitCode::from(2)
    })
}

fn report(given: impl Iterator<Item = String>) -> Result<ExitCode, String> {
    let Arguments { runs, protocols, folder } = Arguments::read(given)?;
    let figures = published_values::read(&folder)?;
    println!("{runs} runs each, or fewer where they take long.");
    println!("The interval holds the true mean with 95 %; a number agrees if it lies in the wider");
    println!(
        "one that holds the means of all rows at once with 95 %, or its rounding reaches there."
    );
    if figures.is_empty() {
        println!("No paper's figures in {}: nothing is compared.", folder.display());
    }
    let mut tally = report::ReproductionReport::new(&figures);
    for (protocol, title, experiment) in EXPERIMENTS {
        if protocols.is_empty() || protocols.iter().any(|wanted| wanted == protocol) {
            println!("\n{title}");
            tally.table(&experiment(runs));
        }
    }
    Ok(tally.close(protocols.is_empty()))
}

/// The arguments of the command line.
#[derive(PartialEq, Eq, Debug)]
struct Arguments {
    runs: u64,
    /// Which protocols; all if there is none.
    protocols: Vec<String>,
    /// Where the papers' figures are.
    folder: PathBuf,
}

impl Arguments {
    fn read(mut given: impl Iterator<Item = String>) -> Result<Self, String> {
        let folder = PathBuf::from(published_values::FOLDER);
        let mut wanted = Self { runs: RUNS, protocols: Vec::new(), folder };
        while let Some(word) = given.next() {
            if word == "--papers" {
                wanted.folder = given.next().ok_or("--papers wants a folder")?.into();
            } else if let Ok(runs) = word.parse::<u64>() {
                let few = format!("a number of runs is from 2 to {RUNS_MAX}");
                wanted.runs = Some(runs).filter(|runs| (2..=RUNS_MAX).contains(runs)).ok_or(few)?;
            } else if EXPERIMENTS.iter().any(|(protocol, ..)| *protocol == word) {
                wanted.protocols.push(word);
            } else {
                let protocols = EXPERIMENTS.iter().map(|(protocol, ..)| *protocol);
                let protocols = protocols.collect::<Vec<_>>().join(", ");
                return Err(format!("{word:?} is no protocol with a paper's numbers: {protocols}"));
            }
        }
        Ok(wanted)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(given: &[&str]) -> Result<Arguments, String> {
        Arguments::read(given.iter().map(|&text| text.to_owned()))
    }

    #[test]
    fn without_arguments_all_is_run_beside_the_papers_of_the_repository() {
        let papers = PathBuf::from(published_values::FOLDER);
        let all = Arguments { runs: RUNS, protocols: Vec::new(), folder: papers };
        assert_eq!(read(&[]), Ok(all));
        let some = read(&["7", "swim", "--papers", "elsewhere"]).expect("they are arguments");
        assert_eq!((some.runs, some.protocols), (7, vec!["swim".to_owned()]));
        assert_eq!(some.folder, PathBuf::from("elsewhere"));
        for bad in [&["1"][..], &["many"], &["2000000"], &["--papers"], &["-3"]] {
            assert!(read(bad).is_err(), "{bad:?}");
        }
    }

    #[test]
    fn no_experiment_looks_at_the_papers_figures() {
        let experiments = [
            include_str!("antientropy.rs"),
            include_str!("balancer.rs"),
            include_str!("blockchain.rs"),
            include_str!("broadcast.rs"),
            include_str!("byzantine.rs"),
            include_str!("cache.rs"),
            include_str!("detector.rs"),
            include_str!("dht.rs"),
            include_str!("election.rs"),
            include_str!("leaderless.rs"),
            include_str!("mutex.rs"),
            include_str!("partitioning.rs"),
            include_str!("rumour.rs"),
            include_str!("setup.rs"),
            include_str!("swim.rs"),
        ];
        for text in experiments {
            for word in ["papers::", "tests/papers", "Figure", ".toml", "std::fs", "include"] {
                assert!(!text.contains(word), "{word} in:\n{text}");
            }
        }
    }
}
