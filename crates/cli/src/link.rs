//! `faultline link`.

use crate::course::{CourseOrScenario, find_course_or_scenario};
use crate::file_kind::{self, Kind};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::scenario_source;
use faultline_scenario::scenario::JSON_BYTES_MAX;
use faultline_scenario::{Scenario, decode_text, link};
use faultline_teaching::course::CourseFile;
use lexopt::{Arg, Parser, ValueExt};
use std::path::Path;

const HELP: &str = "\
faultline link encode SCENARIO     print a scenario as the end of a link: #s1=…
faultline link decode LINK         print the scenario in a link, as JSON

Append the output of encode to the URL of the page. decode takes a link, or the part after its
#, and prints a file that every command reads. The link may be in a file; - is the standard input.
Both take a course too, which decode prints as TOML.

Exit code: 0 success, 2 bad input.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut task, mut name) = (None, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&format!("{HELP}\n{}", scenario_source::HELP));
            }
            Arg::Value(value) if task.is_none() => task = Some(value.string()?),
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let task = task.ok_or_else(|| {
        CliError::bad_input("encode or decode is missing; see faultline link --help")
    })?;
    let missing = |what: &str| CliError::bad_input(format!("link {task} needs {what}"));
    match task.as_str() {
        "encode" => {
            let name = name.ok_or_else(|| missing("a scenario"))?;
            let record = match find_course_or_scenario(&name)? {
                CourseOrScenario::Course(course, item) => course.link(item),
                CourseOrScenario::Scenario(scenario) => link::encode(&scenario),
            };
            if record.len() > link::LENGTH_WARNING {
                let length = record.len();
                print_to_stderr(&format!(
                    "the link has {length} characters; some programs cut links as long as this"
                ));
            }
            out.line(&format!("#{record}"))?;
        }
        "decode" => {
            let name = name.ok_or_else(|| missing("a link"))?;
            let is_file = scenario_source::is_file(&name) || Path::new(&name).is_dir();
            let text = if is_file { link_in_file(&name)? } else { name };
            match link::is_course(&text) {
                true => out.write(&CourseFile::from_link(&text)?.course()?.to_toml())?,
                false => out.line(&to_pretty_json(&scenario_source::from_link(&text)?))?,
            }
        }
        _ => {
            return Err(CliError::bad_input(format!(
                "link has no command “{task}”; it has encode and decode"
            )));
        }
    }
    Ok(ExitStatus::Success)
}

/// The text of a file, unless that is one of ours that has no link.
fn link_in_file(name: &str) -> Result<String, CliError> {
    let read = |bytes: &[u8]| {
        let text = decode_text(bytes)?;
        match Kind::of(bytes) {
            Some(Kind::Scenario | Kind::Course) if link::is_in(&text) || link::is_course(&text) => {
                Ok(text)
            }
            Some(Kind::Scenario | Kind::Course) => {
                Err(CliError::bad_input("this file has no link; faultline link encode makes one"))
            }
            Some(Kind::Output(_)) if link::is_in(&text) => Ok(text),
            Some(other) => Err(other.advice()),
            None => Ok(text),
        }
    };
    file_kind::read(
        name,
        JSON_BYTES_MAX,
        |kind| matches!(kind, Kind::Scenario | Kind::Course),
        read,
    )
}

pub(crate) fn to_pretty_json(scenario: &Scenario) -> String {
    // Only `to_json` gives positions that count steps their keys.
    let pretty = match scenario.counting {
        faultline_sim::Counting::Events => serde_json::to_string_pretty(scenario),
        faultline_sim::Counting::Steps => {
            serde_json::from_str::<serde_json::Value>(&scenario.to_json())
                .and_then(|keys| serde_json::to_string_pretty(&keys))
        }
    };
    pretty.expect("a scenario can be written as JSON")
}
