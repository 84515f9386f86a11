//! `faultline run` for a swarm: a table with a line for each slice of time.

use crate::out::{CliError, ExitStatus, Out, print_to_stderr};
use crate::run::LogFormat;
use faultline_analysis::swarm::{SliceProgress, SwarmRun};
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_scenario::base::typography::group_digits;

/// Plays a swarm and writes the counts of each slice as soon as it is over.
pub(crate) fn play(
    scenario: &Scenario,
    format: LogFormat,
    until: Time,
    out: &mut Out,
) -> Result<ExitStatus, CliError> {
    let mut run = SwarmRun::begin(scenario)?;
    let last = run.slice_at(until);
    if format == LogFormat::Text {
        out.write(&run.heading())?;
    }
    let progress = format.progress(|played| format!("{played} slices of time"));
    while run.played() <= last && run.step(u64::MAX) == SliceProgress::SliceDone {
        let number = run.played() - 1;
        match format {
            LogFormat::Text => out.write(&run.line(number).unwrap_or_default())?,
            LogFormat::Ndjson => {
                let line = serde_json::to_string(&run.row(number));
                out.line(&line.expect("a slice can be written as JSON"))?;
            }
            LogFormat::None => {}
        }
        // A slice of a million nodes takes a while: the user sees each at once.
        out.flush()?;
        progress.set(run.played().into());
    }
    drop(progress);
    let [nodes, slices] = [run.count(), run.played()].map(|count| group_digits(count.into()));
    let messages = run.slices().iter().map(|slice| u64::from(slice.sends)).sum();
    let (rest, exit) = match run.is_truncated_before(until) {
        true => ("; that is the maximum, and the rest is not played", ExitStatus::Undecided),
        false if run.is_over() => ("; nothing happens after that", ExitStatus::Success),
        false => ("", ExitStatus::Success),
    };
    let messages = group_digits(messages);
    print_to_stderr(&format!(
        "{nodes} nodes, {messages} messages in {slices} slices of time{rest}"
    ));
    Ok(exit)
}
