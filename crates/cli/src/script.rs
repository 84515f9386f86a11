//! `faultline script`.

use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::scenario_source;
use faultline_lab::writing;
use faultline_scenario::link;
use faultline_session::{Command, Session};
use lexopt::{Arg, Parser, ValueExt};

const HELP: &str = "\
faultline script SCENARIO     print a run as a script

The script gives the same events, and has the run's story as captions. A run without a story gets
captions from its journal. This is what “Write this down” gives in the page.

A saved run is written as far as it was played, and a link with a time up to that time. What the
script lacks of a story is printed to the standard error. Swarms, traces, programs and very long
runs cannot be scripts.

Exit code: 0 success, 1 an expectation of the given script did not come true, 2 bad input.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let mut name = None;
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&format!("{HELP}\n{}", scenario_source::HELP));
            }
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a scenario", "script"))?;
    let scenario = scenario_source::scenario(&name)?;
    writing::check_kind(&scenario)?;
    // In a file, the time at which a run opens says nothing about its end.
    let has_time = link::is_in(&name) && scenario.open_us.is_some();
    let is_saved = has_time || scenario.end.or(scenario.moment).is_some();
    let end = scenario.default_end();
    let status = scenario_source::script_status(&scenario);
    let mut session = Session::open(scenario)?;
    while session.work(u32::MAX) {}
    if !is_saved {
        session.apply(Command::RunTo(end))?;
        while session.work(u32::MAX) {}
    }
    let written = writing::write_down(&session)?;
    written.lacks.iter().for_each(|lack| print_to_stderr(&format!("warning: {lack}")));
    out.write(&written.text)?;
    out.end(status)
}
