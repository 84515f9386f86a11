//! `faultline test`.

use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use faultline_harness::{Console, Guard, Options};
use lexopt::{Arg, Parser};
use std::ffi::OsStr;

const HELP: &str = "\
faultline test -w WORKLOAD --bin PROGRAM [options] [-- ARGUMENTS]

Tests a program that speaks Maelstrom's node protocol: starts it once for each node, with the
ARGUMENTS, plays clients and faults in real time, and checks what the clients were told.
The results, the history, diagrams, the logs of the nodes and a recording are left in store/latest.
Jepsen's flags for SSH, --leave-db-running and --logging-json are accepted and have no effect.

  --workload NAME, -w NAME
                      echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka,
                      lin-kv (the default), txn-rw-register or txn-list-append
  --bin PROGRAM       a file, or else a program on the path, as in --bin java -jar node.jar
  --node-count N      how many nodes, named n0, n1, … (5)
  --nodes A,B         the names of the nodes, unless --node-count is given
  --node NAME, -n NAME
                      add one node name
  --nodes-file FILE   node names, one per line
  --test-count N      run the test N times, or until it is not valid (1)
  --time-limit S      for how many seconds the clients send requests (60)
  --rate R            about how many requests a second; with 0 the nodes only run (5)
  --concurrency N     how many clients; 2n is two for each node (1n)
  --latency MS        the mean latency between nodes, and of services (0)
  --latency-dist D    constant (the default), uniform or exponential
  --topology T        for broadcast: grid (the default), line, tree2, tree3, tree4 or total
  --key-count N       for lin-kv, kafka and transactions: how many keys are in use at a time
  --max-writes-per-key N
                      for kafka and transactions: after how many writes a key is replaced (16)
  --max-txn-length N  how many reads and writes a transaction has at most (4)
  --consistency-models A,B
                      what transactions must satisfy, by Elle's names (strict-serializable)
  --nemesis A,B       faults: partition, kill, pause
  --nemesis-interval S
                      the mean time between the beginnings and ends of a kind of fault (10)
  --availability F    the fraction of the requests that must succeed, or total (0)
  --request-count N   stop after N requests, or at the time limit if that comes first
  --rest S            the time between the end of the faults and the final reads (10)
  --timeout S         how long a client waits (5; in lin-kv ten latencies, at least 1)
  --init-timeout S    how long a node may take to answer init, and topology (10)
  --seed N            chooses the requests and the faults; the timing still varies
  --log-stderr        print what the nodes write to their standard error
  --log-net-send      print every message when it is sent
  --log-net-recv      print every message when it arrives
  --store FOLDER      the folder for the results (store)
  --json              print the results as JSON

Exit code: 0 valid; 1 not valid, or unknown; 2 bad input.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut options, mut is_json) = (Options::default(), false);
    loop {
        let has_program = !options.program.as_os_str().is_empty();
        if has_program
            && let Some(flag) = parser.try_raw_args().and_then(|mut it| it.next_if(is_program_flag))
        {
            options.arguments.push(flag);
            continue;
        }
        let Some(argument) = parser.next()? else { break };
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("bin") => options.program = parser.value()?.into(),
            Arg::Long("store") => options.store = parser.value()?.into(),
            Arg::Long("json") => is_json = true,
            Arg::Short('w') => {
                set(&mut options, "workload", parser).map_err(|it| with_hint(it, &options))?;
            }
            Arg::Short('n') => set(&mut options, "node", parser)?,
            Arg::Long(flag) => set(&mut options, &String::from(flag), parser)?,
            Arg::Value(argument) => options.arguments.push(argument),
            other => return Err(with_hint(unexpected(other, HELP), &options)),
        }
    }
    if options.program.as_os_str().is_empty() {
        return Err(CliError::missing("a program after --bin", "test"));
    }
    let guard = Guard::install().map_err(CliError::BadInput)?;
    let tests = options.tests();
    let count = tests.len();
    for (number, test) in (1..).zip(tests) {
        if count > 1 {
            print_to_stderr(&format!("Test {number} of {count}"));
        }
        if !passes(&test, &guard, is_json, out)? {
            return Ok(ExitStatus::Broken);
        }
    }
    Ok(ExitStatus::Success)
}

/// Whether an argument is a flag such as Java's `-jar`. An unknown flag with two dashes is more
/// likely a typing mistake, and so is one of our own that lacks a dash.
fn is_program_flag(argument: &OsStr) -> bool {
    let argument = argument.to_string_lossy();
    let Some(flag) = argument.strip_prefix('-') else { return false };
    let name = flag.split('=').next().unwrap_or(flag);
    !name.starts_with(['-', 'w', 'n', 'h']) && !HELP.contains(&format!("\n  --{name} "))
}

/// Adds how to pass a flag to the program, if the wrong flag follows `--bin`.
fn with_hint(error: CliError, options: &Options) -> CliError {
    match error {
        CliError::BadInput(text) if !options.program.as_os_str().is_empty() => {
            let program = options.program.display();
            CliError::BadInput(format!(
                "{text}\nIf the flag is meant for {program}, put its arguments last, after --: \
                 --bin {program} -- ARGUMENTS"
            ))
        }
        other => other,
    }
}

/// Runs one test and prints its results.
fn passes(
    options: &Options,
    guard: &Guard,
    is_json: bool,
    out: &mut Out,
) -> Result<bool, CliError> {
    let console = Console { log: &mut print_to_stderr, guard: Some(guard) };
    let report = faultline_harness::run(options, console).map_err(CliError::BadInput)?;
    let text = if is_json { format!("{}\n", report.to_json()) } else { report.to_text() };
    let written = out.write(&text).and_then(|()| out.flush());
    guard.obey_signal();
    match written {
        Ok(()) | Err(CliError::OutputClosed) => Ok(report.is_valid()),
        Err(error) => Err(error),
    }
}

fn set(options: &mut Options, flag: &str, parser: &mut Parser) -> Result<(), CliError> {
    let mut value = || text(parser).map_err(|_| "it needs a value".to_owned());
    match options.set(flag, &mut value).map_err(CliError::BadInput)? {
        true => Ok(()),
        false => Err(with_hint(unexpected(Arg::Long(flag), HELP), options)),
    }
}
