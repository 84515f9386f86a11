//! `faultline story`.

use crate::file_ending::{self, Format};
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::{picture_warnings, scenario_source};
use faultline_explain::retelling;
use faultline_kernel::Time;
use faultline_lab::drawing::STAGE_SIZE;
use faultline_lab::handout::Handout;
use faultline_scenario::words::translated;
use faultline_scenario::{Question, Scenario, Step, markup};
use faultline_session::HeadlessRun;
use lexopt::{Arg, Parser, ValueExt};

const HELP: &str = "\
faultline story SCENARIO [--events]
faultline story SCENARIO --handout FILE.html [--answers]

Prints the story of a scenario, step by step. The right answers to its questions are those that the
run gives; they are marked with *. Inputs that have no effect are named on the standard error.
A run without a story gets up to about twelve steps from its journal.

  --retell            do the same for a story that was changed, from the first change on
  --events            also print the events between one step and the next
  --handout FILE      write the steps with their pictures as one HTML file, to be printed on A4 or
                      Letter; - is the standard output
  --answers           end the handout with a page of answers and hints

Exit code: 0 success, 1 an expectation of a script did not come true or a question has no right
answer, 2 bad input, 3 the run reaches its maximum length before the story ends.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut events, mut retells) = (None, false, false);
    let (mut handout, mut answers) = (None, false);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&[HELP, scenario_source::HELP].join("\n"));
            }
            Arg::Long("events") => events = true,
            Arg::Long("retell") => retells = true,
            Arg::Long("handout") => handout = Some(text(parser)?),
            Arg::Long("answers") => answers = true,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::bad_input("the scenario is missing"))?;
    out.files.protect_argument(&name);
    handout.iter().try_for_each(|file| out.files.check(file))?;
    let mut scenario = scenario_source::scenario(&name)?;
    let status = scenario_source::script_status(&scenario);
    if retells || scenario.steps.is_empty() {
        scenario = retelling::retold_scenario(&scenario)?;
    }
    let end = scenario.story_end().unwrap_or_default();
    match handout {
        Some(_) if events => {
            return Err(CliError::bad_input("--events cannot be combined with --handout"));
        }
        Some(file) => return Ok(write_handout(&scenario, &file, answers, out)?.or(status)),
        None if answers => return Err(CliError::bad_input("--answers needs --handout")),
        None => {}
    }
    out.line(&format!("{}\n{}", translated(&scenario.title), translated(&scenario.summary)))?;
    if scenario.is_swarm() {
        scenario.steps.iter().try_for_each(|step| write_step(step, None, out))?;
        return Ok(ExitStatus::Success);
    }
    let Some(recording) = play(&scenario, end)? else { return Ok(ExitStatus::Undecided) };
    if !scenario_source::check_answers(&scenario, &recording, end) {
        return Ok(ExitStatus::Broken);
    }
    picture_warnings::of_view(&scenario)?;
    picture_warnings::of_targets(&scenario, |_| true, STAGE_SIZE)?;
    write_steps(&scenario, &recording, events, out)?;
    out.end(status)
}

/// Plays a story to its end; `None` if the run reaches its maximum length before.
fn play(scenario: &Scenario, end: Time) -> Result<Option<HeadlessRun>, CliError> {
    let mut recording = HeadlessRun::begin(scenario, true)?;
    let is_whole = recording.play_until(end);
    scenario_source::warn_about_inputs(&recording);
    Ok(is_whole.then_some(recording))
}

fn write_handout(
    scenario: &Scenario,
    file: &str,
    answers: bool,
    out: &mut Out,
) -> Result<ExitStatus, CliError> {
    let mut handout = Handout::new(&scenario.title).with_answers(answers);
    if let Err(reason) = handout.add_story(scenario) {
        // The scenario was checked when it was read, so it is too long.
        print_to_stderr(&format!("{reason}; nothing is written"));
        return Ok(ExitStatus::Undecided);
    }
    if let Some(end) = scenario.story_end().filter(|_| !scenario.is_swarm())
        && let Some(recording) = play(scenario, end)?
        && !scenario_source::check_answers(scenario, &recording, end)
    {
        return Ok(ExitStatus::Broken);
    }
    picture_warnings::of_view(scenario)?;
    picture_warnings::of_targets(scenario, |_| true, STAGE_SIZE)?;
    if file_ending::of(file) == "pdf" {
        print_to_stderr(&format!("{file}: the handout is HTML; a browser prints it as PDF"));
    } else {
        file_ending::warn_unless(Format::Html, "handout", file);
    }
    match file {
        "-" => out.write(&handout.html())?,
        _ => out.files.write(file, handout.html())?,
    }
    Ok(ExitStatus::Success)
}

/// A text of a story without its marks. Its later paragraphs begin with `indent`.
fn plain(text: &str, indent: &str) -> String {
    markup::plain(translated(text))
        .replace("\r\n", "\n")
        .replace("\n\n", &["\n\n", indent].concat())
}

fn write_steps(
    scenario: &Scenario,
    recording: &HeadlessRun,
    events: bool,
    out: &mut Out,
) -> Result<(), CliError> {
    let mut told = recording.log().count_until(scenario.open_us.unwrap_or(Time::ZERO));
    for step in &scenario.steps {
        let until = recording.log().count_until(step.at_us);
        let lines = (told..until).filter(|_| events).filter_map(|event| recording.line(event));
        for line in lines {
            out.line(line.trim_end())?;
        }
        told = until;
        write_step(step, Some(recording), out)?;
    }
    Ok(())
}

fn write_step(step: &Step, recording: Option<&HeadlessRun>, out: &mut Out) -> Result<(), CliError> {
    out.line(&format!("\n[{} s] {}", step.at_us, plain(&step.text, "")))?;
    if let (Some(question), Some(recording)) = (&step.question, recording) {
        write_question(question, recording, out)?;
    }
    match &step.task {
        Some(task) => out.line(&format!("  Task: {}", plain(&task.text, "  "))),
        None => Ok(()),
    }
}

fn write_question(
    question: &Question,
    recording: &HeadlessRun,
    out: &mut Out,
) -> Result<(), CliError> {
    out.line(&format!("  {}", plain(&question.text, "  ")))?;
    let right = recording.right_answer(question);
    for (place, answer) in question.answers.iter().enumerate() {
        let mark = if place == right { '*' } else { '-' };
        out.line(&format!("    {mark} {}", plain(&answer.text, "      ")))?;
    }
    out.line(&format!("  [{} s] {}", question.decided_at(), plain(&question.because, "  ")))
}
