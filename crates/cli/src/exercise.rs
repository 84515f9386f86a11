//! `faultline exercise`.

use crate::file_ending::{self, Format};
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, unexpected};
use crate::progress::Progress;
use crate::{assignment, scenario_source};
use faultline_code::limits::PROGRAM_BYTES_MAX;
use faultline_guests::code::{CheckResult, Exercise, ExerciseCheck, ExerciseText, FailedRun};
use faultline_scenario::export_text::plain_line;
use faultline_scenario::{Scenario, link};
use faultline_teaching::course::Assignment;
use lexopt::{Arg, Parser, ValueExt};

const HELP: &str = "\
faultline exercise                       list the exercises
faultline exercise NAME [--hint]         print the text of an exercise
faultline exercise NAME --code           print the starting code
faultline exercise NAME FILE [options]   check a program in JavaScript; - is the standard input

The check plays the same runs as Check in the page, up to the first that fails. That run is printed
as the end of a link, which you can pass to faultline open or faultline run.

NAME can also be the file or link of a course with a teacher's own assignment. Then all runs are
played, and each one that passes earns its points.

  --item N            the number of the assignment in a course that has several
  --out FILE, -o FILE write the run that fails to a scenario file instead

Exit code: 0 success; 1 the program fails a run; 2 bad input.
";

/// What NAME stands for.
enum Chosen {
    BuiltIn(Exercise),
    Assignment(Box<Assignment>),
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut file, mut run_file) = (None, None, None);
    let (mut with_hint, mut only_code, mut item) = (false, false, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("hint") => with_hint = true,
            Arg::Long("item") => item = Some(parser.value()?.parse()?),
            Arg::Long("code") => only_code = true,
            Arg::Long("out") | Arg::Short('o') => run_file = Some(text(parser)?),
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            Arg::Value(value) if file.is_none() => file = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let course = name.iter().filter(|name| Exercise::named(name).is_err());
    course.chain(&file).for_each(|input| out.files.protect_argument(input));
    run_file.iter().try_for_each(|file| out.files.check(file))?;
    if [with_hint, only_code, file.is_some()].into_iter().filter(|it| *it).count() > 1 {
        return Err(CliError::bad_input("give only one of --hint, --code and a file"));
    }
    match (name.map(|name| find(&name, item)).transpose()?, file) {
        (Some(chosen), Some(file)) => return check(&chosen, &file, run_file.as_deref(), out),
        _ if run_file.is_some() => return Err(CliError::missing("a program", "exercise")),
        (Some(Chosen::BuiltIn(exercise)), None) if only_code => {
            out.write(&exercise.scenario()?.program)?
        }
        (Some(Chosen::BuiltIn(it)), None) => describe(it.title(), &it.text(), with_hint, out)?,
        (Some(Chosen::Assignment(it)), None) if only_code => out.write(&it.spec().code)?,
        (Some(Chosen::Assignment(it)), None) => {
            describe(&it.spec().title, &it.text(), with_hint, out)?;
            out.line("")?;
            assignment::list_runs(&it.for_students(), "", out)?;
        }
        (None, _) if with_hint || only_code => return Err(CliError::missing("a name", "exercise")),
        (None, _) => {
            for exercise in Exercise::all() {
                out.line(&format!("{:<11} {}", exercise.name(), exercise.scenario()?.summary))?;
            }
        }
    }
    Ok(ExitStatus::Success)
}

fn find(name: &str, item: Option<usize>) -> Result<Chosen, CliError> {
    match Exercise::named(name) {
        Err(_) if scenario_source::is_file(name) || link::is_course(name) => {
            Ok(Chosen::Assignment(Box::new(assignment::find(name, item)?)))
        }
        Ok(_) if item.is_some() => Err(CliError::bad_input("--item works only with a course")),
        named => Ok(Chosen::BuiltIn(named?)),
    }
}

fn describe(
    title: &str,
    text: &ExerciseText,
    with_hint: bool,
    out: &mut Out,
) -> Result<(), CliError> {
    out.line(&format!("{title}\n\n{}\n", text.task))?;
    for [request, reply] in &text.messages {
        out.line(&format!("  {request} → {reply}"))?;
    }
    if with_hint { out.line(&format!("\n{}", text.hint)) } else { Ok(()) }
}

fn check(
    chosen: &Chosen,
    file: &str,
    run_file: Option<&str>,
    out: &mut Out,
) -> Result<ExitStatus, CliError> {
    let program = scenario_source::read(file, PROGRAM_BYTES_MAX)?.replace("\r\n", "\n");
    if let Some(remark) = faultline_guests::code::remark(&program) {
        crate::out::print_to_stderr(remark);
    }
    let failed = match chosen {
        Chosen::BuiltIn(exercise) => check_built_in(*exercise, &program, out)?,
        Chosen::Assignment(it) => assignment::check(it, &program, out)?,
    };
    let Some(scenario) = failed else { return Ok(ExitStatus::Success) };
    run_file.inspect(|file| file_ending::warn_unless(Format::Json, "run", file));
    match run_file.filter(|it| *it != "-") {
        Some(name) => out.files.write(name, scenario.to_json() + "\n")?,
        None => out.line(&format!("#{}", link::encode(&scenario)))?,
    }
    Ok(ExitStatus::Broken)
}

/// Prints how a program does, and returns the run that it fails.
fn check_built_in(
    exercise: Exercise,
    program: &str,
    out: &mut Out,
) -> Result<Option<Scenario>, CliError> {
    let mut check = ExerciseCheck::begin(exercise, program)?;
    let (result, count) = (finish(&mut check)?, check.runs().len());
    for (number, run) in (1..).zip(&check.runs()[..check.passed()]) {
        out.line(&format!("Run {number} of {count} passes. {}", run.summary))?;
    }
    let CheckResult::Failed(failed) = result else {
        out.line(&format!("Solved: {}", exercise.title()))?;
        return Ok(None);
    };
    let FailedRun { number, scenario, finding, .. } = *failed;
    out.line(&format!("Run {number} of {count} fails. {}", scenario.summary))?;
    out.line(&plain_line(&finding.text))?;
    Ok(Some(scenario))
}

fn finish(check: &mut ExerciseCheck) -> Result<CheckResult, CliError> {
    let count = check.runs().len();
    let progress = Progress::new(move |passed| format!("{passed} of {count} runs"));
    loop {
        if let Some(result) = check.step()? {
            return Ok(result);
        }
        progress.set(check.passed() as u64);
    }
}
