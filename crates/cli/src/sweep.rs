//! `faultline sweep`.

mod same_sweep;

use crate::file_ending::{self, Format};
use crate::network_option;
use crate::option_values::{cores, metrics, seeds, shard, text, threads, time, values_of};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::progress::Count;
use crate::row_format::RowFormat;
use crate::row_output::{ExistingRowKeys, RowOutput};
use crate::row_queue::{Row, RowQueue};
use crate::run::{SwarmConversion, read_time};
use crate::scenario_source::{self, ScenarioChanges};
use faultline_analysis::chaos::chaos;
use faultline_analysis::compare::Actions;
use faultline_analysis::metrics::{measure, run_key};
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;

const HELP: &str = "\
faultline sweep SCENARIO --seeds 1..100 --metrics a,b,c [options]

Plays a scenario under each seed and with each value of each knob, on all cores, and prints a JSON
object for each run: its key, its knobs, its seed and its metrics.
faultline list prints the metrics of each protocol with their units. A metric is null if the event
from or until which it is measured never happened.

  --seeds 1..100      the seeds to try, including both ends; 7 is a single seed
  --metrics a,b,c     what to measure
  --set knob=1,2,3    the values of a knob; may be repeated: every combination is run
  --network SETTINGS  change the network; may be repeated
  --chaos             random faults instead of the scenario's own inputs
  --no-follow-leader  keep each fault at its node. Otherwise a fault that hits the scenario's leader
                      hits the leader of each run, as in the page's Compare, and a row has
                      missed_fault if a fault came after its end or found no leader
  --follow-leader     adapt the inputs to --set as Compare does, even if no fault hits the leader:
                      inputs at nodes that a run does not have are left out
  --time cycles|timed play each run as a swarm: up to a million nodes, with counts instead of events
                      and with metrics of their own
  --slice 100ms       with --time: the length of a cycle or slice
  --until 10s         stop at this time instead of the scenario's end
  --shard i/n         split the work into n parts and do only part i, counted from 1
  --csv               a table instead of JSON, with the columns key, protocol, seed, each knob of
                      --set, each metric (empty for null), missed_fault if faults follow the
                      leader, and undecided; each shard has the header
  --out FILE          write the rows to a file instead of the standard output
  --resume            continue a file of the same sweep: skip the runs that it already contains
  --keys              play nothing, and print the key of each run, in the order of the rows;
                      with --resume, first check that the file can be continued
  --threads N         use at most this many cores

The key of a row is a hash of scenario, knobs, seed, metrics and version: rows with the same key are
the same, wherever and whenever they were made.

Exit code: 0 all rows are written, 2 bad input, 3 a run reached its maximum length or its script
cannot be played, as its row says.
";

/// How many runs one call may ask for.
const RUNS_MAX: u64 = 100_000_000;
/// How many combinations of knobs there may be: all of them are checked before the first run.
const SETTINGS_MAX: u64 = 100_000;

struct Sweep {
    scenario: Scenario,
    seeds: RangeInclusive<u64>,
    /// Each combination of knobs.
    settings: Vec<Vec<(String, u64)>>,
    metrics: Vec<String>,
    chaos: bool,
    /// Set if faults follow the leader.
    actions: Option<Actions>,
    /// Without it, each run lasts as long as its scenario.
    until: Option<Time>,
    threads: usize,
    /// How many of the rows so far have `missed_fault`.
    missed_faults: AtomicU64,
}

#[derive(Default)]
struct Options {
    name: Option<String>,
    seeds: Option<RangeInclusive<u64>>,
    metrics: Option<Vec<String>>,
    knobs: Vec<String>,
    network: ScenarioChanges,
    chaos: bool,
    /// Without it, faults follow the leader if one of them hits it.
    follow_leader: Option<bool>,
    swarm: SwarmConversion,
    until: Option<Time>,
    shard: Option<(usize, usize)>,
    file: Option<String>,
    resume: bool,
    csv: bool,
    keys: bool,
    threads: Option<usize>,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let mut options = Options::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&[HELP, network_option::HELP, scenario_source::HELP].join("\n"));
            }
            Arg::Long("seeds") => options.seeds = Some(seeds(parser)?),
            Arg::Long("metrics") => options.metrics = Some(metrics(&text(parser)?)?),
            Arg::Long("set") => options.knobs.push(text(parser)?),
            Arg::Long("network") => options.network.add_network(parser)?,
            Arg::Long("chaos") => options.chaos = true,
            Arg::Long("follow-leader") => options.follow_leader = Some(true),
            Arg::Long("no-follow-leader") => options.follow_leader = Some(false),
            Arg::Long("time") => options.swarm.time = Some(read_time(&text(parser)?)?),
            Arg::Long("slice") => options.swarm.slice = Some(time(parser, "--slice")?),
            Arg::Long("until") => options.until = Some(time(parser, "--until")?),
            Arg::Long("shard") => options.shard = Some(shard(&text(parser)?)?),
            Arg::Long("out") => options.file = Some(text(parser)?),
            Arg::Long("csv") => options.csv = true,
            Arg::Long("resume") => options.resume = true,
            Arg::Long("keys") => options.keys = true,
            Arg::Long("threads") => options.threads = Some(threads(parser)?),
            Arg::Value(value) if options.name.is_none() => options.name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    if options.resume && options.file.is_none() {
        return Err(CliError::bad_input("--resume needs --out FILE"));
    }
    if options.keys && !options.resume && (options.file.is_some() || options.csv) {
        return Err(CliError::bad_input("--keys writes no rows; leave out --out and --csv"));
    }
    options.name.iter().for_each(|name| out.files.protect_argument(name));
    options.file.iter().try_for_each(|file| out.files.check(file))?;
    carry_out(&read_sweep(&options)?, &options, out)
}

fn carry_out(sweep: &Sweep, options: &Options, out: &mut Out) -> Result<ExitStatus, CliError> {
    let shard = options.shard.unwrap_or((1, 1));
    match options.file.as_deref() {
        Some(file) if options.csv => file_ending::warn_unless(Format::Csv, "table", file),
        Some(file) if file_ending::of(file) == "csv" => {
            print_to_stderr(&format!("{file}: the rows are JSON; --csv writes a table"));
        }
        Some(file) => file_ending::warn_unless(Format::JsonLines, "result", file),
        None => {}
    }
    let knobs: Vec<&str> = sweep.settings[0].iter().map(|(knob, _)| &**knob).collect();
    let format = if options.csv {
        RowFormat::csv(&knobs, &sweep.metrics, sweep.actions.is_some())
    } else {
        RowFormat::Json
    };
    if let Some(file) = options.file.as_deref().filter(|_| options.resume) {
        sweep.check_file(file, &format)?;
    }
    if options.keys {
        for (setting, seed) in sweep.part(shard) {
            let run = sweep.plan(&sweep.settings[setting], seed)?;
            out.line(&run_key(&run.scenario, run.until, &sweep.metrics))?;
        }
        return Ok(ExitStatus::Success);
    }
    let mut rows = RowOutput::open(options.file.as_deref(), options.resume, format, out)?;
    let existing = rows.take_existing();
    if !existing.is_empty() {
        print_to_stderr(&format!("{} rows are in the file already", existing.len()));
    }
    let runs = sweep.runs().div_ceil(shard.1 as u64);
    let count = match options.file {
        Some(_) => Count::new(runs, "runs"),
        None => Count::beside_output(runs, "runs"),
    };
    let exit = sweep.work(sweep.part(shard), &existing, count, &mut rows)?;
    rows.close()?;
    if let missed @ 1.. = sweep.missed_faults.load(Ordering::Relaxed) {
        print_to_stderr(&format!(
            "in {missed} of the runs, a fault came after the end or found no leader"
        ));
    }
    Ok(exit)
}

fn read_sweep(options: &Options) -> Result<Sweep, CliError> {
    let name = options.name.as_deref();
    let name = name.ok_or_else(|| CliError::missing("a scenario", "sweep"))?;
    let seeds = options.seeds.clone();
    let seeds =
        seeds.ok_or_else(|| CliError::bad_input("the seeds are missing; write --seeds 1..100"))?;
    let missing = "the metrics are missing; write --metrics a,b,c (faultline list prints them all)";
    let metrics = options.metrics.clone().ok_or_else(|| CliError::bad_input(missing))?;
    let mut scenario = scenario_source::scenario(name)?;
    if scenario.script().is_none() {
        scenario.remove_descriptions();
    }
    // The key of a row covers the focus, and released stories did not name their usual view.
    if !scenario.library_id.is_empty() {
        scenario.remove_usual_focus();
    }
    let actions = followed_actions(&scenario, options)?;
    if let Some(actions) = &actions {
        // This is the branch that has the faults.
        scenario =
            Scenario { until_us: Some(scenario.default_end()), ..actions.scenario().clone() };
    }
    options.network.apply_to(&mut scenario)?;
    options.swarm.apply_to(&mut scenario)?;
    if options.chaos && scenario.is_swarm() {
        return Err(CliError::bad_input(
            "--chaos needs single nodes and messages, which a swarm does not have",
        ));
    }
    let mut settings = vec![Vec::new()];
    let knobs = options.knobs.iter().map(|written| values_of(&scenario.protocol, written));
    let knobs = knobs.collect::<Result<Vec<_>, _>>()?;
    for (place, (knob, values)) in knobs.iter().enumerate() {
        if knobs[..place].iter().any(|(known, _)| known == knob) {
            return Err(CliError::bad_input(format!(
                "--set: {knob} is given twice; write {knob}=1,2,3"
            )));
        }
        let count = (settings.len() as u64).saturating_mul(values.len() as u64);
        if count > SETTINGS_MAX {
            return Err(CliError::bad_input(format!(
                "--set: there are more than {SETTINGS_MAX} combinations of knobs"
            )));
        }
        let with = |setting: &Vec<(String, u64)>, value: &u64| {
            let mut setting = setting.clone();
            setting.push((knob.clone(), *value));
            setting
        };
        let each = |setting| values.iter().map(move |value| with(setting, value));
        settings = settings.iter().flat_map(each).collect();
        let runs = (settings.len() as u64).saturating_mul(seeds.end() - seeds.start() + 1);
        if runs > RUNS_MAX {
            return Err(CliError::bad_input(format!("there are more than {RUNS_MAX} runs")));
        }
    }
    let until =
        options.until.or_else(|| scenario.script().is_none().then(|| scenario.default_end()));
    let (chaos, threads) = (options.chaos, options.threads.unwrap_or_else(cores));
    let missed_faults = AtomicU64::new(0);
    let sweep =
        Sweep { scenario, seeds, settings, metrics, chaos, actions, until, threads, missed_faults };
    // Finds errors in every combination before the first run.
    for setting in &sweep.settings {
        let PlannedRun { scenario, refusal, .. } = sweep.plan(setting, *sweep.seeds.start())?;
        scenario.check().map_err(|error| refusal.unwrap_or(error))?;
    }
    let shortest = sweep.plan(&sweep.settings[0], *sweep.seeds.start())?.scenario;
    measure(&shortest, Time::ZERO, &sweep.metrics)?;
    Ok(sweep)
}

/// The actions of the scenario, if they are to follow the leader of each run.
fn followed_actions(scenario: &Scenario, options: &Options) -> Result<Option<Actions>, CliError> {
    let has_own_faults = !options.chaos && options.swarm.time.is_none() && !scenario.is_swarm();
    match (options.follow_leader, has_own_faults) {
        (Some(true), true) => Ok(Some(Actions::of(scenario.clone())?)),
        (Some(true), false) => {
            Err(CliError::bad_input("--follow-leader does not work with --chaos or a swarm"))
        }
        // A scenario that is valid only with --set has no run of its own, and so no leader.
        (None, true) => Ok(Actions::of(scenario.clone()).ok().filter(Actions::hits_leader)),
        (None, false) | (Some(false), _) => Ok(None),
    }
}

/// A run: the number of its combination of knobs, and its seed.
type RunId = (usize, u64);

/// A run that is ready to be measured.
struct PlannedRun {
    scenario: Scenario,
    until: Time,
    /// Why its script cannot be played. The scenario then only serves for the key.
    refusal: Option<Error>,
    /// Whether faults follow the leader, and one of them comes too late or finds none.
    misses_fault: bool,
}

impl Sweep {
    /// How many runs there are in all shards.
    fn runs(&self) -> u64 {
        (self.seeds.end() - self.seeds.start() + 1).saturating_mul(self.settings.len() as u64)
    }

    /// The runs of a shard, in the order of their rows.
    fn part(&self, (part, of): (usize, usize)) -> impl Iterator<Item = RunId> + Send {
        let seeds = self.seeds.clone();
        let settings = 0..self.settings.len();
        let all = settings.flat_map(move |setting| seeds.clone().map(move |seed| (setting, seed)));
        all.skip(part - 1).step_by(of)
    }

    fn plan(&self, setting: &[(String, u64)], seed: u64) -> Result<PlannedRun, CliError> {
        let mut scenario = Scenario { seed, library_id: String::new(), ..self.scenario.clone() };
        match &self.actions {
            Some(actions) => actions.set_knobs(&mut scenario, setting),
            None => scenario.config.extend(setting.iter().cloned()),
        }
        scenario.drop_staging_of_missing_nodes();
        let end_of = |scenario: &Scenario| self.until.unwrap_or_else(|| scenario.default_end());
        let (mut refusal, mut misses_fault) = (None, false);
        if self.chaos {
            scenario = chaos(&scenario, seed, end_of(&scenario))?;
        } else if self.actions.is_some() || scenario.script().is_some() {
            let replayed = match &self.actions {
                Some(actions) => actions.under_until(scenario.clone(), self.until),
                None => scenario_source::bare_run(&scenario).map(|bare| (bare, false)),
            };
            match replayed {
                Ok(replayed) => (scenario, misses_fault) = replayed,
                Err(error) => refusal = Some(error),
            }
        }
        Ok(PlannedRun { until: end_of(&scenario), scenario, refusal, misses_fault })
    }

    /// Plays these runs on all cores, and writes their rows in order.
    fn work(
        &self,
        runs: impl Iterator<Item = RunId> + Send,
        existing: &ExistingRowKeys,
        count: Count,
        rows: &mut RowOutput<'_>,
    ) -> Result<ExitStatus, CliError> {
        let stop = AtomicBool::new(false);
        let runs = Mutex::new((0..).zip(runs));
        let queue = Mutex::new(RowQueue::new(rows));
        let take = || {
            while !stop.load(Ordering::Relaxed) {
                let run = runs.lock().expect("no other core failed").next();
                let Some((number, (setting, seed))) = run else { break };
                let row = self.row(setting, seed, existing);
                count.add_one();
                let mut queue = queue.lock().expect("no other core failed");
                if !queue.put(number, row) {
                    stop.store(true, Ordering::Relaxed);
                }
            }
        };
        thread::scope(|scope| {
            for _ in 0..self.threads {
                scope.spawn(take);
            }
        });
        drop(count);
        let queue = queue.into_inner().expect("no core failed");
        match (queue.error, queue.undecided) {
            (Some(error), _) => Err(error),
            (None, 0) => Ok(ExitStatus::Success),
            (None, count) => {
                print_to_stderr(&match self.scenario.script() {
                    Some(_) => format!("{count} of the runs could not be played; the rows say why"),
                    None => format!("{count} runs reached their maximum length"),
                });
                Ok(ExitStatus::Undecided)
            }
        }
    }

    /// Measures a run, unless the file has its row already.
    fn row(&self, setting: usize, seed: u64, existing: &ExistingRowKeys) -> Result<Row, CliError> {
        let setting = &self.settings[setting];
        let PlannedRun { scenario, until, refusal, misses_fault } = self.plan(setting, seed)?;
        self.missed_faults.fetch_add(u64::from(misses_fault), Ordering::Relaxed);
        let run_key = run_key(&scenario, until, &self.metrics);
        if let Some(is_undecided) = existing.get(&run_key) {
            return Ok(Row::Existing { is_undecided: *is_undecided });
        }
        let set: BTreeMap<&str, u64> = setting.iter().map(|(id, value)| (&**id, *value)).collect();
        let protocol = &self.scenario.protocol;
        let mut row = json!({ "key": run_key, "protocol": protocol, "seed": seed, "set": set });
        if misses_fault {
            row["missed_fault"] = true.into();
        }
        Ok(match refusal.map_or_else(|| measure(&scenario, until, &self.metrics), Err) {
            Ok(metrics) => {
                let metrics = metrics.iter().map(|(id, value)| (id, value.map(number)));
                row["metrics"] = json!(metrics.collect::<BTreeMap<_, _>>());
                Row::Measured(row)
            }
            Err(error) => {
                row["undecided"] = error.to_string().into();
                Row::Undecided(row)
            }
        })
    }
}

/// Writes a whole number as `279`, not `279.0`.
fn number(value: f64) -> Value {
    /// Up to this number a float holds every whole number exactly.
    const EXACT_INTEGER_MAX: f64 = 9_007_199_254_740_992.0;
    match value.fract() == 0.0 && value.abs() <= EXACT_INTEGER_MAX {
        true => json!(value as i64),
        false => json!(value),
    }
}
