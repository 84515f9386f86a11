//! `faultline check`.

use crate::option_values::{cores, seeds, threads, time};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::progress::{Count, Progress};
use crate::scenario_source::{self, ScenarioChanges};
use crate::{network_option, parallel, run};
use faultline_analysis::chaos::{
    ExtremeRun, Finding, promises_linearizability, random_scenario, with_clients,
};
use faultline_analysis::client_history;
use faultline_guests::code;
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario, link};
use faultline_session::{BrokenProperty, HeadlessRun};
use lexopt::{Arg, Parser, ValueExt};
use std::ops::{ControlFlow, RangeInclusive};

const HELP: &str = "\
faultline check SCENARIO --seeds 1..1000 [options]

Plays a scenario under each seed, on all cores, and checks every property after every event. It
prints the first seed under which a property breaks, with a link that opens at that moment, and the
scenario itself.

  --seeds 1..1000     the seeds to try, including both ends; 7 is a single seed
  --chaos             random faults instead of the scenario's own inputs: crashes, partitions, lost
                      messages, slow disks and more, all of which end before the last third; clients
                      make every kind of request that the protocol has, and knobs that neither the
                      scenario nor --set names are chosen at random
  --extremes          the runs of `cargo xtask nightly`: as --chaos, and also a node that returns at
                      once with an empty disk, a last survivor, slow links and slow consumers
                      without any fault, several clients at one node. Each run has its own length;
                      the history is checked if the protocol promises linearizability
  --shrink            leave out all inputs that the violation does not need
  --linearizable      check the history of the clients instead of the properties; with --chaos the
                      clients read, write, and compare and set or append to a few variables
  --until 10s         stop at this time instead of the scenario's end (with --chaos at least 9s)
  --set knob=value    set a knob; may be repeated
  --network SETTINGS  change the network; may be repeated
  --threads N         use at most this many cores
  --json              print the result as a JSON object

Exit code: 0 nothing broke, 1 a property broke (or a history is not linearizable), 2 bad input, 3 a
run was too long to be checked, its script cannot be played, the verdict on its program is unknown,
or no client read or wrote data.
";

/// How many steps the check of a history takes at most: a few seconds.
const CHECKER_STEPS_MAX: u64 = 100_000_000;

/// The least time that a run with random faults is played without `--until`.
///
/// Its last third has no faults and is long enough to check progress: ten of Raft's election
/// timeouts.
const CHAOS_END_MIN: Time = Time(9_000_000);

struct SeedSearch {
    scenario: Scenario,
    seeds: RangeInclusive<u64>,
    chaos: bool,
    extremes: bool,
    linearizable: bool,
    until: Time,
    /// Whether each run ends with its script instead, which takes longer under some seeds.
    ends_with_script: bool,
    threads: usize,
}

/// The result of the search so far.
#[derive(Default)]
struct SearchResult {
    first: Option<Failure>,
    /// The first seed whose run could not be checked, and why.
    undecided: Option<(u64, String)>,
    /// How many runs could not be checked.
    undecided_count: u64,
    /// How many operations the clients called, in all histories.
    calls: usize,
}

impl SearchResult {
    fn exit(&self, search: &SeedSearch) -> ExitStatus {
        match (&self.first, &self.undecided) {
            (Some(_), _) => ExitStatus::Broken,
            (None, Some(_)) => ExitStatus::Undecided,
            // Without an operation nothing was checked.
            (None, None) if search.linearizable && self.calls == 0 => ExitStatus::Undecided,
            (None, None) => ExitStatus::Success,
        }
    }
}

struct Failure {
    seed: u64,
    broken: BrokenProperty,
    scenario: Scenario,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut range, mut until) = (None, None, None);
    let (mut chaos, mut linearizable, mut json) = (false, false, false);
    let (mut extremes, mut shrink, mut count) = (false, false, cores());
    let mut changes = ScenarioChanges::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&[HELP, network_option::HELP, scenario_source::HELP].join("\n"));
            }
            Arg::Long("seeds") => range = Some(seeds(parser)?),
            Arg::Long("until") => until = Some(time(parser, "--until")?),
            Arg::Long("set") => changes.add_knob(parser)?,
            Arg::Long("network") => changes.add_network(parser)?,
            Arg::Long("chaos") => chaos = true,
            Arg::Long("extremes") => extremes = true,
            Arg::Long("shrink") => shrink = true,
            Arg::Long("linearizable") => linearizable = true,
            Arg::Long("threads") => count = threads(parser)?,
            Arg::Long("json") => json = true,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a scenario", "check"))?;
    let range =
        range.ok_or_else(|| CliError::bad_input("the seeds are missing; write --seeds 1..1000"))?;
    if extremes && (linearizable || until.is_some()) {
        return Err(CliError::bad_input(
            "--extremes chooses the length and the clients of each run; leave out --until and \
             --linearizable",
        ));
    }
    let chaos = chaos || extremes;
    let mut scenario = scenario_source::scenario(&name)?;
    changes.apply_to(&mut scenario)?;
    let search = SeedSearch {
        extremes,
        linearizable,
        threads: count,
        ..SeedSearch::new(
            scenario,
            range,
            chaos,
            until.or(extremes.then_some(ExtremeRun::LONGEST)),
        )?
    };
    search.validate()?;
    let mut found = search.work();
    if shrink {
        found.first = found.first.map(|failure| search.shrink(failure));
    }
    if let Some(Failure { scenario, .. }) = found.first.as_ref().filter(|_| linearizable)
        && !promises_linearizability(scenario)?
    {
        let (protocol, knobs) = (&scenario.protocol, serde_json::json!(scenario.config));
        print_to_stderr(&format!("{protocol} does not promise linearizability with {knobs}"));
    }
    let start = found.first.as_ref().map_or(&search.scenario, |failure| &failure.scenario);
    if let (Some(warning), Some(_)) = (scenario_source::warn_about_start(start), &found.first) {
        print_to_stderr(&warning.blame);
    }
    let exit = found.exit(&search);
    match report_result(&search, &found, json, out) {
        // The result stands, though the reader has closed the output.
        Ok(()) | Err(CliError::OutputClosed) => Ok(exit),
        Err(stop) => Err(stop),
    }
}

impl SeedSearch {
    /// A search for a violated property, on one core.
    fn new(
        mut scenario: Scenario,
        seeds: RangeInclusive<u64>,
        chaos: bool,
        until: Option<Time>,
    ) -> Result<Self, CliError> {
        scenario_source::not_a_swarm(&scenario)?;
        if chaos || scenario.script().is_none() {
            scenario.remove_descriptions();
        }
        let ends_with_script = until.is_none() && scenario.script().is_some();
        let end = scenario.default_end();
        let until = until.unwrap_or(if chaos { end.max(CHAOS_END_MIN) } else { end });
        let (extremes, linearizable, threads) = (false, false, 1);
        Ok(Self {
            scenario,
            seeds,
            chaos,
            extremes,
            linearizable,
            until,
            ends_with_script,
            threads,
        })
    }

    /// Finds errors in the scenario before the search begins. With random faults its own inputs
    /// are gone by now: they may name nodes that `--set` removes.
    fn validate(&self) -> Result<(), Error> {
        match self.scenario_for(*self.seeds.start()) {
            // A script may fit other seeds than the first.
            Err(_) if self.scenario.script().is_some() && self.scenario.check().is_ok() => Ok(()),
            first => HeadlessRun::begin(&first?, true).map(drop),
        }
    }

    fn end_of(&self, run: &Scenario) -> Time {
        if self.ends_with_script { run.default_end() } else { self.until }
    }

    /// The scenario to play under a seed.
    fn scenario_for(&self, seed: u64) -> Result<Scenario, Error> {
        match self.chaos {
            true if self.extremes => Ok(ExtremeRun::of(&self.scenario, seed)?.scenario),
            true if self.linearizable => {
                with_clients(&random_scenario(&self.scenario, seed, self.until)?, seed, self.until)
            }
            true => random_scenario(&self.scenario, seed, self.until),
            false => scenario_source::bare_run(&Scenario {
                seed,
                library_id: String::new(),
                ..self.scenario.clone()
            }),
        }
    }

    /// The failure under a seed, if there is one, and how many operations the clients called.
    fn check_seed(&self, seed: u64) -> Result<(Option<Failure>, usize), Error> {
        if self.extremes {
            let run = ExtremeRun::of(&self.scenario, seed)?;
            return Ok(match run.check()?.0 {
                Finding::Violation(broken) => {
                    (Some(Failure { seed, broken, scenario: run.scenario }), 0)
                }
                _ => (None, 0),
            });
        }
        let scenario = self.scenario_for(seed)?;
        let mut recording = HeadlessRun::begin(&scenario, !self.linearizable)?;
        let broken = if self.linearizable {
            recording.record_clients();
            recording.first_broken(self.end_of(&scenario))?;
            client_history::check_clients(&recording, CHECKER_STEPS_MAX)?
        } else {
            recording.first_broken(self.end_of(&scenario))?
        };
        let program = broken.is_none().then(|| code::report_of_run(&recording)).flatten();
        if let Some(reason) = program.as_ref().and_then(run::why_unknown) {
            return Err(Error::new(reason));
        }
        Ok((
            broken.map(|broken| Failure { seed, broken, scenario }),
            client_history::call_count(&recording),
        ))
    }

    /// The same failure with as few inputs as it needs.
    fn shrink(&self, Failure { seed, broken, mut scenario }: Failure) -> Failure {
        let _progress = Progress::new(move |_| format!("shrinking the run of seed {seed}"));
        if !self.extremes {
            scenario.until_us = Some(self.end_of(&scenario));
        }
        let (scenario, broken) = ExtremeRun::found(scenario, &broken).shrink(broken);
        Failure { seed, broken, scenario }
    }

    /// Checks every seed up to the first that fails, on all cores.
    fn work(&self) -> SearchResult {
        let count = Count::new(self.seeds.end() - self.seeds.start() + 1, "seeds");
        let check = |seed| {
            let checked = self.check_seed(seed);
            count.add_one();
            match checked {
                Ok((Some(_), _)) => ControlFlow::Break((seed, checked)),
                _ => ControlFlow::Continue((seed, checked)),
            }
        };
        let mut found = SearchResult::default();
        parallel::in_order(
            self.seeds.clone(),
            self.threads,
            check,
            |(seed, checked)| match checked {
                Ok((failure, calls)) => {
                    found.first = failure;
                    found.calls += calls;
                }
                Err(error) => {
                    found.undecided.get_or_insert_with(|| (seed, error.to_string()));
                    found.undecided_count += 1;
                }
            },
        );
        found
    }
}

fn report_result(
    search: &SeedSearch,
    found: &SearchResult,
    json: bool,
    out: &mut Out,
) -> Result<(), CliError> {
    let (first, last) = (*search.seeds.start(), *search.seeds.end());
    if json {
        let undecided = found.undecided.as_ref().map(|(seed, _)| seed);
        let failure = found.first.as_ref().map(as_json);
        let report = serde_json::json!({
            "first_seed": first, "last_seed": last, "until_us": search.until.0,
            "chaos": search.chaos, "extremes": search.extremes,
            "linearizable": search.linearizable, "failure": failure,
            "undecided_seed": undecided, "asked": search.linearizable.then_some(found.calls),
            "undecided_count": found.undecided_count,
        });
        return out.line(&report.to_string());
    }
    if let Some(failure) = &found.first {
        let Failure { seed, broken, .. } = failure;
        let BrokenProperty { property, at, event, text } = broken;
        let scenario = at_failure(failure);
        out.line(&format!("seed {seed}: {property} broke at {at} s in event {event}"))?;
        out.line(text)?;
        out.line(&format!("#{}", link::encode(&scenario)))?;
        out.line(&scenario.to_json())
    } else if let Some((seed, why)) = &found.undecided {
        let (count, all) = (found.undecided_count, last - first + 1);
        print_to_stderr(&format!("{count} of {all} seeds could not be checked"));
        out.line(&format!("seed {seed} is not checked: {why}"))
    } else {
        if !search.ends_with_script {
            print_to_stderr(&format!("up to {} s each", search.until));
        }
        let held = match search.linearizable {
            true if found.calls == 0 => "no client read or wrote data",
            true => "every history is linearizable",
            false => "no property broke",
        };
        out.line(&format!("{} seeds, {first} to {last}: {held}", last - first + 1))
    }
}

/// The scenario of a failure, which opens at the moment when the property broke.
fn at_failure(failure: &Failure) -> Scenario {
    Scenario { open_us: Some(failure.broken.at), ..failure.scenario.clone() }
}

fn as_json(failure: &Failure) -> serde_json::Value {
    let Failure { seed, broken, .. } = failure;
    let scenario = at_failure(failure);
    serde_json::json!({
        "seed": seed, "property": broken.property, "at_us": broken.at.0, "event": broken.event,
        "text": broken.text, "link": format!("#{}", link::encode(&scenario)), "scenario": scenario,
    })
}
