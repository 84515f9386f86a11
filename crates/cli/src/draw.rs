//! `faultline draw`.

use crate::network_option;
use crate::option_values::{number, text, time};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::scenario_source::{self, ScenarioChanges};
use faultline_lab::drawing::{PictureKind, draw};
use lexopt::{Arg, Parser, ValueExt};
use std::fs;

const HELP: &str = "\
faultline draw SCENARIO --at 1.2s [--view graph|spacetime|log] -o picture.svg

Draws a moment of a scenario as SVG.

  --at 1.2s           the moment (10s, 1.5s, 250ms, 300us)
  --view graph        the nodes in a ring and the messages between them (this is the default)
  --view spacetime    a line for each node, time to the right, messages as arrows; a cross marks a
                      lost message or a crash, a crown a new leader, a diamond a decision, a ring a
                      broken property
  --view log          the logs of all nodes, one below the other; the fields of the nodes if the
                      protocol has no log
  --from 0.8s         the beginning of a space-time diagram; without it the last 60 messages are
                      drawn
  --seed N            another seed
  --set knob=value    another value for a knob; may be repeated
  --network SETTINGS  another network; may be repeated
  -o FILE             the file to write; - is the standard output

Exit code: 0 success, 2 bad input, 3 the run reaches its maximum length before that moment.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut at, mut from, mut seed) = (None, None, None, None);
    let (mut view, mut file, mut changes) = (PictureKind::Graph, None, ScenarioChanges::default());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&[HELP, network_option::HELP, scenario_source::HELP].join("\n"));
            }
            Arg::Long("at") => at = Some(time(parser, "--at")?),
            Arg::Long("from") => from = Some(time(parser, "--from")?),
            Arg::Long("seed") => seed = Some(number(parser, "--seed")?),
            Arg::Long("set") => changes.add_knob(parser)?,
            Arg::Long("network") => changes.add_network(parser)?,
            Arg::Long("view") => view = read_view(&text(parser)?)?,
            Arg::Short('o') | Arg::Long("out") => file = Some(text(parser)?),
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a scenario", "draw"))?;
    let at = at.ok_or_else(|| CliError::bad_input("the moment is missing; write --at 1.2s"))?;
    let file =
        file.ok_or_else(|| CliError::bad_input("the file is missing; write -o picture.svg"))?;
    if from.is_some() && view != PictureKind::SpaceTime {
        return Err(CliError::bad_input("--from needs --view spacetime"));
    }
    let mut scenario = scenario_source::scenario(&name)?;
    changes.apply_to(&mut scenario)?;
    scenario.seed = seed.unwrap_or(scenario.seed);
    scenario.check()?;
    scenario_source::not_a_swarm(&scenario)?;
    let Some(picture) = draw(&scenario, at, from, view)? else {
        print_to_stderr(&format!(
            "the run reaches its maximum length before {at} s; nothing is drawn"
        ));
        return Ok(ExitStatus::Undecided);
    };
    if [".png", ".jpg", ".jpeg", ".pdf"].iter().any(|ending| file.to_lowercase().ends_with(ending))
    {
        print_to_stderr(&format!("{file}: the picture is SVG, whatever the file is called"));
    }
    match file.as_str() {
        "-" => out.write(&picture)?,
        _ => fs::write(&file, picture)
            .map_err(|error| CliError::bad_input(format!("{file}: cannot be written: {error}")))?,
    }
    Ok(ExitStatus::Success)
}

fn read_view(text: &str) -> Result<PictureKind, CliError> {
    match text {
        "graph" => Ok(PictureKind::Graph),
        "spacetime" => Ok(PictureKind::SpaceTime),
        "log" => Ok(PictureKind::Log),
        _ => Err(CliError::bad_input(format!("--view: “{text}” is none of graph, spacetime, log"))),
    }
}
