//! `faultline`: the lab on the command line.
//!
//! Each command has a file, with its help text and a function from arguments to an [`ExitStatus`].
//! This crate **never** knows a protocol: everything it needs it gets from the lab.
//! It is a library so that fuzz tests can call its parsers.

#![forbid(unsafe_code)]

pub mod option_values;
mod ask;
mod ask_change;
mod assignment;
mod check;
mod class_report;
mod course;
mod draw;
mod draw_files;
mod exam;
mod exercise;
mod explore;
mod explainer;
mod figures;
mod file_ending;
mod file_kind;
mod files;
mod grade;
mod grade_files;
mod gradescope;
mod import;
mod language;
mod linearize;
mod link;
mod list;
mod network_option;
mod open;
pub mod out;
mod page;
mod parallel;
mod picture_warnings;
mod po_files;
mod problem;
mod progress;
mod row_format;
mod row_output;
mod row_queue;
mod run;
pub mod scenario_source;
mod script;
mod serve;
mod shown;
mod story;
mod run_swarm;
mod sweep;
mod test;
mod translate;

use faultline_scenario::nearest_first;
pub use faultline_traces::history_file;
use lexopt::{Arg, Parser};
use out::{CliError, ExitStatus, Out};
use std::process::ExitCode;

const HELP: &str = "\
A laboratory for distributed systems, in a terminal.

faultline list [--json]                  protocols with their scenarios, knobs, metrics and
                                         properties
faultline run SCENARIO [options]         play a scenario and print what happens
faultline story SCENARIO [--events]      print the story of a scenario, step by step
faultline check SCENARIO --seeds 1..1000 [--chaos] [--linearizable]
                                         find a seed under which a property breaks, or under which
                                         the history of the clients is not linearizable
faultline ask SCENARIO leaders|safe-entries|values|possible [--json]
                                         answer a question about Raft's logs or a state of Paxos
faultline explore [PROTOCOL/QUESTION]    list the questions, or answer one by trying every order of
                                         messages, timeouts and crashes within bounds
faultline sweep SCENARIO --seeds 1..100 --metrics a,b,c [options]
                                         measure many runs: one row of numbers for each
faultline linearize --model register|kv FILE
                                         check whether a history is linearizable
faultline draw SCENARIO --at 1.2s [--view graph|spacetime|log] -o picture.svg
                                         draw a moment, or the steps of a story, or a GIF
faultline figures FOLDER [--check]       check the scripts in a built site, and turn them into
                                         figures
faultline script SCENARIO                write a run down as a script
faultline link encode SCENARIO           turn a scenario into a link
faultline link decode LINK               turn a link into a scenario file
faultline serve [--port N]               serve the page on this machine
faultline open SCENARIO [-o FILE.html]   show a scenario, a course, a recording or a trace in the
                                         browser, or write one HTML file that does
faultline problem [KIND [NUMBER]]        list the kinds of problem, show one, or check an answer
faultline exam KIND... -o FILE.html      write exam sheets in several versions, and their key
faultline course COURSE [--link] [--html FILE] [--scorm FILE]
                                         check and list a course, or write it as a link, as one HTML
                                         file or as a package for a learning platform
faultline grade COURSE FOLDER [-o FILE]  replay the receipts of students: a row of CSV for each
faultline exercise [NAME [FILE.js]]      list the exercises, print one, or check your program
faultline test -w WORKLOAD --bin PROGRAM [options]
                                         test your own program, with Maelstrom's node protocol,
                                         workloads and flags
faultline import FILE [-o OUT] [--json]  read a log with vector clocks, a history of Jepsen or
                                         spans, as a recording
faultline translate update|status|install|apply …
                                         add a language, or translate your own story

SCENARIO is a file (TOML, JSON, or a text with a link), an id such as raft/figure-8-lost, or a link,
of which the part after the # is enough.
With --lang es, --lang zh or --lang FOLDER, the commands run, story, ask, draw, script, problem,
exam, open and course write what readers see in that language.
faultline COMMAND --help says more about a command.

Exit code: 0 success; 1 a property broke, a history is not linearizable, or a test is not valid;
2 bad input; 3 undecided.
";

const COMMANDS: [&str; 23] = [
    "list",
    "run",
    "story",
    "check",
    "ask",
    "explore",
    "sweep",
    "linearize",
    "draw",
    "figures",
    "script",
    "link",
    "serve",
    "open",
    "problem",
    "exam",
    "course",
    "grade",
    "exercise",
    "test",
    "import",
    "translate",
    "help",
];

/// Runs the command that the arguments of the program name.
pub fn main() -> ExitCode {
    faultline_code::set_host(faultline_engine::host);
    let mut out = Out::new();
    let ended = language::take_option(std::env::args_os().skip(1).collect(), &mut out.files)
        .and_then(|arguments| {
            let command = || dispatch(&mut Parser::from_args(arguments), &mut out);
            faultline_code::watch_engine(command).map_err(CliError::BadInput)?
        })
        .and_then(|exit| out.end(exit));
    match ended {
        Ok(exit) => exit.into(),
        // The reader of a pipe has closed it: it has seen enough.
        Err(CliError::OutputClosed) => ExitCode::SUCCESS,
        Err(CliError::BadInput(message)) => {
            // The error counts, even if the output before it can no longer be written.
            let _ = out.flush();
            out::print_to_stderr(&out::shorten_lines(&format!("faultline: {message}")));
            ExitStatus::BadInput.into()
        }
    }
}

fn dispatch(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let command = match parser.next()? {
        None => {
            out::print_to_stderr(HELP.trim_end());
            return Ok(ExitStatus::BadInput);
        }
        Some(Arg::Long("help") | Arg::Short('h')) => return out.help(HELP),
        Some(Arg::Long("version") | Arg::Short('V')) => {
            return out.help(concat!("faultline ", env!("CARGO_PKG_VERSION"), "\n"));
        }
        Some(Arg::Value(command)) => command,
        Some(option) => return Err(option.unexpected().into()),
    };
    match command.to_str() {
        Some("list") => list::main(parser, out),
        Some("run") => run::main(parser, out),
        Some("story") => story::main(parser, out),
        Some("check") => check::main(parser, out),
        Some("ask") => ask::main(parser, out),
        Some("explore") => explore::main(parser, out),
        Some("sweep") => sweep::main(parser, out),
        Some("draw") => draw::main(parser, out),
        Some("figures") => figures::main(parser, out),
        Some("linearize") => linearize::main(parser, out),
        Some("script") => script::main(parser, out),
        Some("link") => link::main(parser, out),
        Some("serve") => serve::main(parser, out),
        Some("open") => open::main(parser, out),
        Some("problem") => problem::main(parser, out),
        Some("exam") => exam::main(parser, out),
        Some("course") => course::main(parser, out),
        Some("grade") => grade::main(parser, out),
        Some("exercise") => exercise::main(parser, out),
        Some("test") => test::main(parser, out),
        Some("import") => import::main(parser, out),
        Some("translate") => translate::main(parser, out),
        Some("help") => match parser.next()? {
            Some(Arg::Value(command)) => {
                dispatch(&mut Parser::from_args([command, "--help".into()]), out)
            }
            _ => out.help(HELP),
        },
        _ => {
            let command = command.to_string_lossy();
            let commands = nearest_first(&command, &COMMANDS);
            Err(CliError::bad_input(format!(
                "there is no command “{command}”; there are {commands}"
            )))
        }
    }
}
