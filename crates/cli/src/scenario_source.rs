//! Finds the scenario that a command is given: a file, an id of the library, or a link.

use crate::error_position;
use crate::network_option::NetworkOption;
use crate::option_values::{set, text};
use crate::out::{CliError, print_to_stderr, shorten_lines};
use faultline_lab::scenario::JSON_BYTES_MAX;
use faultline_lab::{Error, Scenario, link};
use lexopt::Parser;
use std::fs::File;
use std::io::Read;
use std::path::Path;
use toml::de::DeTable;

/// Ends the help of each command that takes a scenario.
pub(crate) const HELP: &str = "\
SCENARIO is
  a file          my.toml or my.json, with the same keys as the scenarios of the library;
                  - is the standard input, in TOML or JSON
  an id           raft/figure-8-lost, or raft for its first scenario; faultline list prints them all
  a link          the part after the # is enough: '#s1=…' or '#p=raft&seed=7'
";

/// What the options `--set` and `--network` change in a scenario.
#[derive(Default)]
pub(crate) struct ScenarioChanges {
    knobs: Vec<String>,
    networks: Vec<NetworkOption>,
}

impl ScenarioChanges {
    /// Reads the value of `--set`.
    pub(crate) fn add_knob(&mut self, parser: &mut Parser) -> Result<(), CliError> {
        self.knobs.push(text(parser)?);
        Ok(())
    }

    /// Reads the value of `--network`.
    pub(crate) fn add_network(&mut self, parser: &mut Parser) -> Result<(), CliError> {
        self.networks.push(NetworkOption::read(parser)?);
        Ok(())
    }

    /// Changes the scenario.
    pub(crate) fn apply_to(&self, scenario: &mut Scenario) -> Result<(), CliError> {
        self.knobs.iter().try_for_each(|knob| set(scenario, knob))?;
        self.networks.iter().try_for_each(|network| network.apply_to(scenario))
    }
}

/// Finds a scenario. If it has branches, the one that is shown becomes its trunk.
pub(crate) fn scenario(name: &str) -> Result<Scenario, CliError> {
    let found = scenario_with_branches(name)?;
    let found = if found.branch == 0 { found } else { found.current_branch()? };
    if let Some(difference) = found.difference_to_saved_run()? {
        print_to_stderr(&difference);
    }
    Ok(found)
}

/// Finds a scenario, with all its branches.
pub(crate) fn scenario_with_branches(name: &str) -> Result<Scenario, CliError> {
    let path = Path::new(name);
    let extension = path.extension().and_then(|extension| extension.to_str());
    let is_file_name = matches!(extension, Some("toml" | "json")) && !name.contains('#');
    // A pipe exists as well, though it is no regular file.
    if name == "-" || (path.exists() && !path.is_dir()) || is_file_name {
        let text = read(name, JSON_BYTES_MAX)?;
        let is_toml = match extension {
            Some("toml") => true,
            Some("json") => false,
            _ => !text.trim_start().starts_with('{'),
        };
        let scenario = if is_toml { from_toml(&text) } else { from_json(&text) };
        scenario.map_err(|error| in_file(name, error))
    } else if let Some((_, fragment)) = name.split_once('#') {
        from_link(fragment)
    } else if name.starts_with("s1=") || name.starts_with("p=") {
        from_link(name)
    } else if let Some((protocol, id)) = name.split_once('/') {
        faultline_lab::library_scenario(protocol, id).map_err(|error| unknown(name, &error))
    } else {
        decode(&format!("p={name}")).map_err(|error| unknown(name, &error))
    }
}

/// Reads the part of a link after its #. The page opens the library's first scenario if it is
/// empty; on the command line that is a mistake.
pub(crate) fn from_link(fragment: &str) -> Result<Scenario, CliError> {
    match fragment.trim() {
        "" => Err(CliError::bad_input("the link is empty: no scenario follows its #")),
        fragment => Ok(decode(fragment)?),
    }
}

/// Reads a link. As on the page, an unknown parameter is reported and ignored.
fn decode(fragment: &str) -> Result<Scenario, Error> {
    let scenario = link::decode(fragment)?;
    if let Some(parameter) = link::unknown_param(fragment) {
        let parameter = parameter.escape_debug();
        print_to_stderr(&shorten_lines(&format!(
            "the link asks for “{parameter}”, which means nothing here; it is ignored"
        )));
    }
    Ok(scenario)
}

/// Refuses a swarm, for commands that need single events.
pub(crate) fn not_a_swarm(scenario: &Scenario) -> Result<(), CliError> {
    match scenario.is_swarm() {
        true => Err(CliError::bad_input(
            "this scenario is a swarm, which has counts and no events; use run or sweep",
        )),
        false => Ok(()),
    }
}

fn unknown(name: &str, error: &Error) -> CliError {
    CliError::bad_input(format!(
        "there is no file “{name}”, and in the library: {error}; faultline list prints all ids"
    ))
}

fn in_file(name: &str, error: CliError) -> CliError {
    match error {
        CliError::BadInput(what) => CliError::BadInput(format!("{name}: {what}")),
        CliError::OutputClosed => CliError::OutputClosed,
    }
}

/// Reads a file of at most `bytes_max` bytes; `-` is the standard input.
pub(crate) fn read(name: &str, bytes_max: usize) -> Result<String, CliError> {
    let bad_file = |what: String| CliError::bad_input(format!("{name}: {what}"));
    let mut bytes = Vec::new();
    let limit = bytes_max as u64 + 1;
    let outcome = match name {
        "-" => std::io::stdin().lock().take(limit).read_to_end(&mut bytes),
        _ => File::open(name).and_then(|file| file.take(limit).read_to_end(&mut bytes)),
    };
    outcome.map_err(|error| bad_file(format!("cannot be read: {error}")))?;
    // Some editors begin a file with a byte order mark.
    if bytes.starts_with("\u{feff}".as_bytes()) {
        bytes.drain(.."\u{feff}".len());
    }
    if bytes.len() > bytes_max {
        return Err(bad_file(format!("it has more than {bytes_max} bytes")));
    }
    String::from_utf8(bytes).map_err(|error| {
        let good = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        let line = good.iter().filter(|byte| **byte == b'\n').count() + 1;
        bad_file(format!("line {line}: this is not text in UTF-8"))
    })
}

fn from_json(text: &str) -> Result<Scenario, CliError> {
    Scenario::from_json(text)
        .map_err(|error| with_position(error_position::in_json(text, error.path()), &error))
}

/// Reads TOML. The key `order` is the place of a scenario in the library, and no part of it.
///
/// # Errors
/// What is wrong, and in which line.
pub fn from_toml(text: &str) -> Result<Scenario, CliError> {
    let mut value: serde_json::Value =
        toml::from_str(text).map_err(|error| syntax_error(text, &error))?;
    if let Some(keys) = value.as_object_mut()
        && keys.get("order").is_some_and(serde_json::Value::is_i64)
    {
        keys.remove("order");
    }
    Scenario::from_value(&value)
        .map_err(|error| with_position(error_position::in_toml(text, error.path()), &error))
}

fn with_position(position: Option<(usize, usize)>, error: &Error) -> CliError {
    CliError::BadInput(match position {
        Some((line, column)) => format!("line {line}, column {column}: {error}"),
        None => error.to_string(),
    })
}

fn syntax_error(text: &str, error: &toml::de::Error) -> CliError {
    if error.span().is_some() {
        return CliError::bad_input(error.to_string().trim_end());
    }
    let message = match error.message() {
        "recursion limit" => "a key has too many parts",
        other => other,
    };
    CliError::BadInput(format!("line {}: {message}", line_of(text, error)))
}

/// The line of an error that has no position, as for a key with too many parts: the first line with
/// which the text up to there has the same error.
fn line_of(text: &str, error: &toml::de::Error) -> usize {
    let ends: Vec<usize> = text.match_indices('\n').map(|(end, _)| end + 1).collect();
    let is_good = |end: &usize| {
        let (_, errors) = DeTable::parse_recoverable(&text[..*end]);
        errors.iter().all(|other| other.message() != error.message())
    };
    ends.partition_point(is_good) + 1
}
