//! Finds the scenario that a command is given: a file, an id of the library, or a link.

use crate::file_kind::{self, Kind};
use crate::network_option::NetworkOption;
use crate::option_values::{set, text};
use crate::out::{CliError, ExitStatus, print_to_stderr, shorten_lines};
use faultline_ask::{StartWarning, start_warning};
use faultline_kernel::Time;
use faultline_scenario::diagram::{self, Diagram};
use faultline_scenario::{Error, Scenario, ScenarioFile, link, script};
use faultline_session::{HeadlessRun, difference_to_saved_run};
use lexopt::Parser;
use std::fs::File;
use std::io::Read;
use std::path::Path;

/// Ends the help of each command that takes a scenario.
pub(crate) const HELP: &str = "\
SCENARIO is
  a file          a script, TOML or JSON with the same keys as the scenarios of the library, or a
                  text with a link in it; - is the standard input
  an id           raft/figure-8-lost, or raft for its first scenario; faultline list prints them all
  a link          the whole URL, or the part after the #: '#s1=…' or '#p=raft&seed=7'
";

/// How many inputs without effect are named.
const NAMED_INPUTS_MAX: usize = 20;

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

    /// Whether neither option was given.
    pub(crate) fn is_empty(&self) -> bool {
        self.knobs.is_empty() && self.networks.is_empty()
    }

    /// Changes the scenario. A script stays, because it has to be [replayed](script::replayed).
    pub(crate) fn apply_to(&self, scenario: &mut Scenario) -> Result<(), CliError> {
        if !self.networks.is_empty() {
            not_a_script(scenario, "--network")?;
        }
        if scenario.script().is_some() {
            let mut changed = scenario.clone();
            self.knobs.iter().try_for_each(|knob| set(&mut changed, knob))?;
            scenario.config = changed.config;
            return Ok(());
        }
        self.knobs.iter().try_for_each(|knob| set(scenario, knob))?;
        scenario.drop_staging_of_missing_nodes();
        self.networks.iter().try_for_each(|network| network.apply_to(scenario))
    }
}

/// Finds a scenario. If it has branches, the one that is shown becomes its trunk.
pub(crate) fn scenario(name: &str) -> Result<Scenario, CliError> {
    shown_branch(scenario_with_branches(name)?)
}

/// A scenario with the branch that is shown as its trunk.
pub(crate) fn shown_branch(found: Scenario) -> Result<Scenario, CliError> {
    let found = if found.branch == 0 { found } else { found.current_branch()? };
    if let Some(difference) = difference_to_saved_run(&found)? {
        print_to_stderr(&difference);
    }
    if found.protocol == diagram::PROTOCOL {
        let remarks = Diagram::read(&found.program).map_err(Error::from)?.remarks();
        remarks.iter().for_each(|remark| print_to_stderr(remark));
    } else if let Some(remark) = faultline_guests::code::remark(&found.program) {
        print_to_stderr(remark);
    }
    for remark in played_script(&found).iter().flat_map(|played| &played.remarks) {
        match remark.kind {
            faultline_script::RemarkKind::Holds => {}
            faultline_script::RemarkKind::Warning => print_to_stderr(&format!("warning: {remark}")),
            _ => print_to_stderr(&format!("an expectation did not come true: {remark}")),
        }
    }
    Ok(found)
}

/// The run that a scenario gives with its changed seed and knobs, without a story.
pub(crate) fn bare_run(changed: &Scenario) -> Result<Scenario, Error> {
    let mut scenario = script::replayed(changed)?;
    scenario.remove_descriptions();
    Ok(scenario)
}

/// Refuses an option that does not apply to a script.
pub(crate) fn not_a_script(scenario: &Scenario, option: &str) -> Result<(), CliError> {
    match scenario.script() {
        Some(_) => Err(CliError::bad_input(format!(
            "a script decides its own run, so {option} does not apply; change the script instead, \
             with a line such as “seed 7”"
        ))),
        None => Ok(()),
    }
}

/// What has become of the lines of a scenario's script, unless a reader has changed its run.
pub(crate) fn played_script(scenario: &Scenario) -> Option<script::Played> {
    let played = script::play(scenario.script()?);
    (played.scenario.as_ref()?.inputs == scenario.inputs).then_some(played)
}

/// If an expectation of its script fails, a scenario shows another run than its author meant.
pub(crate) fn script_status(scenario: &Scenario) -> ExitStatus {
    match played_script(scenario) {
        Some(played) if !played.is_met() => ExitStatus::Broken,
        _ => ExitStatus::Success,
    }
}

/// Finds a scenario, with all its branches.
pub(crate) fn scenario_with_branches(name: &str) -> Result<Scenario, CliError> {
    let is_link = name.contains(['#', '=', '&']) || name.contains("://") || link::is_in(name);
    if is_file(name) {
        file_kind::read_small(name, &[Kind::Scenario], from_bytes)
    } else if name
        .split_once('&')
        .is_some_and(|(id, _)| faultline_scenario::find_scenario(id).is_ok())
    {
        from_link(&format!("p={name}"))
    } else if is_link && link::is_course(name) {
        Err(Kind::Course.advice())
    } else if is_link && !Path::new(name).is_dir() {
        from_link(name)
    } else {
        let not_found =
            |error| file_kind::advice_for_folder(name).unwrap_or_else(|| unknown(name, &error));
        faultline_scenario::find_scenario(name).map_err(not_found)
    }
}

/// Whether an argument means a file, be it a missing one.
pub(crate) fn is_file(name: &str) -> bool {
    let path = Path::new(name);
    let ending = path.extension().map(|ending| ending.to_ascii_lowercase());
    let has_ending = ending.is_some_and(|it| ["toml", "json", "txt"].iter().any(|one| it == *one));
    // A pipe exists as well, though it is no regular file.
    name == "-" || (path.exists() && !path.is_dir()) || has_ending && !link::is_in(name)
}

/// Reads the scenario in a file.
pub(crate) fn from_bytes(bytes: &[u8]) -> Result<Scenario, CliError> {
    let file = ScenarioFile::from_bytes(bytes)?;
    let scenario = file.link().map_or_else(|| Ok(file.scenario()?), from_link)?;
    // A short log can also be read as a diagram.
    if scenario.protocol == diagram::PROTOCOL
        && let Some(kind) = Kind::of(bytes).filter(|kind| kind.is_trace())
    {
        return Err(kind.advice());
    }
    Ok(scenario)
}

/// Reads a link. As on the page, an unknown parameter is reported and ignored. The page opens the
/// library's first scenario if a link is empty; on the command line that is a mistake.
pub(crate) fn from_link(text: &str) -> Result<Scenario, CliError> {
    let fragment = link::clean(text)?;
    if fragment.is_empty() {
        return Err(CliError::bad_input("the link is empty: no scenario follows its #"));
    }
    let scenario = link::decode(text)?;
    if let Some(parameter) = link::unknown_param(&fragment) {
        let parameter = parameter.escape_debug();
        print_to_stderr(&shorten_lines(&format!(
            "the link asks for “{parameter}”, which means nothing here; it is ignored"
        )));
    }
    if !link::is_in(text) {
        print_to_stderr("the link names no protocol; the first scenario of the library is used");
    }
    Ok(scenario)
}

/// Says so if no correct run leads to the disks with which the scenario starts.
pub(crate) fn warn_about_start(scenario: &Scenario) -> Option<StartWarning> {
    start_warning(scenario).inspect(|it| print_to_stderr(&format!("warning: {}", it.text)))
}

/// Prints the questions up to this time that the run does not answer. Returns whether it has none.
pub(crate) fn check_answers(scenario: &Scenario, run: &HeadlessRun, until: Time) -> bool {
    let questions = scenario.steps.iter().filter_map(|step| step.question.as_ref());
    let is_followed = !has_left_story(scenario);
    let mut are_answered = true;
    for question in questions.filter(|question| is_followed && question.decided_at() <= until) {
        if let Some(reason) = run.why_unanswered(question) {
            print_to_stderr(&reason);
            are_answered = false;
        }
    }
    are_answered
}

/// Whether a reader has intervened, so that the story and the expectations are about another run.
pub(crate) fn has_left_story(scenario: &Scenario) -> bool {
    scenario.inputs.iter().any(|input| input.after.is_some())
}

/// Names the inputs that have changed nothing in a run.
pub(crate) fn warn_about_inputs(run: &HeadlessRun) {
    let inputs = run.inputs_without_effect();
    for (time, text) in inputs.iter().take(NAMED_INPUTS_MAX) {
        print_to_stderr(&format!("warning: the input at {time} s had no effect: {text}"));
    }
    if inputs.len() > NAMED_INPUTS_MAX {
        print_to_stderr(&format!("warning: {} inputs in all had no effect", inputs.len()));
    }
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

/// The same error, with the name of its file.
pub(crate) fn in_file(name: &str, error: CliError) -> CliError {
    match error {
        CliError::BadInput(what) => CliError::BadInput(format!("{name}: {what}")),
        CliError::OutputClosed => CliError::OutputClosed,
    }
}

/// Reads a program of at most `bytes_max` bytes; `-` is the standard input.
pub(crate) fn read(name: &str, bytes_max: usize) -> Result<String, CliError> {
    // A program may look like anything, so here the name of the file counts too.
    let may_be_program = name == "-" || name.ends_with("js") || name.ends_with(".ts");
    let read = |bytes: &[u8]| match Kind::of(bytes).filter(|_| !may_be_program) {
        Some(kind) => Err(kind.advice()),
        None => Ok(faultline_scenario::decode_text(bytes)?),
    };
    file_kind::read(name, bytes_max, |_| may_be_program, read)
}

/// Reads so many bytes of a file, or all that it has; `-` is the standard input.
pub(crate) fn read_up_to(name: &str, bytes_max: usize) -> Result<Vec<u8>, CliError> {
    let (mut bytes, limit) = (Vec::new(), bytes_max as u64);
    let outcome = match name {
        "-" => std::io::stdin().lock().take(limit).read_to_end(&mut bytes),
        _ => File::open(name).and_then(|file| file.take(limit).read_to_end(&mut bytes)),
    };
    outcome.map_err(|error| CliError::bad_input(format!("cannot be read: {error}")))?;
    Ok(bytes)
}

/// Reads TOML. The key `order` is the place of a scenario in the library, and no part of it.
///
/// # Errors
/// What is wrong, and in which line.
pub fn from_toml(text: &str) -> Result<Scenario, CliError> {
    Ok(ScenarioFile::from_toml(text)?.scenario()?)
}
