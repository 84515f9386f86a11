//! `faultline course`, and how commands find the course that they are given.

use crate::file_ending::{self, Format};
use crate::file_kind::{self, Kind};
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::{assignment, page, scenario_source};
use faultline_scenario::{Error, Scenario, link, nearest_first, script};
use faultline_teaching::course::{
    Course, CourseFile, FileKind, Item, ItemKind, KEY_EVENTS_MAX, Mode, scorm_package,
};
use lexopt::{Arg, Parser, ValueExt};

const HELP: &str = "\
faultline course COURSE [options]

Checks a course, and lists its items with their questions, tasks and points. With an option, it
writes a link or a file instead.

  --link              print the end of its link: append it to the URL of the page
  --solutions         release the solutions of graded homework: print their link, or put them
                      into the file of --html or --scorm
  --html FILE         write one HTML file that opens the course, from disk and without a network
  --scorm FILE        write a SCORM 1.2 package, a zip file for a learning platform

The link and the files leave out the hidden runs and the solution of a programming assignment.

Exit code: 0 success; 1 your solution of an assignment fails a run, or a question of your own story
has no right answer; 2 bad input, or --html or --scorm when the program was built without the page.
";

/// Ends the help of each command that takes a course.
pub(crate) const COURSE_HELP: &str = "\
COURSE is
  a file          TOML or JSON with a title and items, or a text with a link to a course
  a link          the whole URL, or the part after the #: '#k1=…'
  an id           tours or introduction, the courses that come with the program
";

/// What a command is given that takes both.
pub(crate) enum CourseOrScenario {
    /// With the item at which its link opens.
    Course(Course, Option<usize>),
    Scenario(Box<Scenario>),
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut html, mut scorm, mut as_link) = (None, None, None, false);
    let mut with_solutions = false;
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&format!("{HELP}\n{COURSE_HELP}"));
            }
            Arg::Long("link") => as_link = true,
            Arg::Long("solutions") => with_solutions = true,
            Arg::Long("html") => html = Some(text(parser)?),
            Arg::Long("scorm") => scorm = Some(text(parser)?),
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a course", "course"))?;
    out.files.protect_argument(&name);
    page::protect(&mut out.files);
    html.iter().chain(&scorm).try_for_each(|file| out.files.check(file))?;
    let course = find(&name)?;
    check_concepts(&course)?;
    if !check_questions(&course)? || !assignment::check_solutions(&course)? {
        return Ok(ExitStatus::Broken);
    }
    let course = if with_solutions { solutions_of(course)? } else { course };
    as_link |= with_solutions && html.is_none() && scorm.is_none();
    if let Some(file) = &html {
        file_ending::warn_unless(Format::Html, "course", file);
        let page = page::single_file_with(&course.link(None), "", course.title())?;
        write(file, page.as_bytes(), out)?;
    }
    if let Some(file) = &scorm {
        file_ending::warn_unless(Format::Zip, "package", file);
        if course.has_too_many_tours_for_scorm() {
            print_to_stderr(
                "warning: a platform keeps the points of so many tours, but not every solution. If \
                 you collect receipts, put at most five tours into each package.",
            );
        }
        write(file, &scorm_package(&course, &page::single_file("")?), out)?;
    }
    if as_link {
        out.line(&format!("#{}", course.link(None)))?;
    } else if html.is_none() && scorm.is_none() {
        list(&course, out)?;
    }
    Ok(ExitStatus::Success)
}

/// Prints the questions of its own stories that have no right answer. Returns whether it has none.
fn check_questions(course: &Course) -> Result<bool, CliError> {
    let (mut are_answered, mut events_left) = (true, KEY_EVENTS_MAX);
    for (number, item) in (1..).zip(course.items()) {
        for reason in item.unanswered_questions(&mut events_left)? {
            print_to_stderr(&format!("item {number}: {reason}"));
            are_answered = false;
        }
    }
    Ok(are_answered)
}

fn solutions_of(course: Course) -> Result<Course, CliError> {
    match course.mode() {
        Mode::Practice => Err(CliError::bad_input(
            "--solutions: this course already shows its solutions; to hide them, write \
             mode = \"graded\" below its title",
        )),
        _ => Ok(course.with_mode(Mode::Solutions)),
    }
}

/// Finds a course: a file, a link, or the id of a ready one.
pub(crate) fn find(name: &str) -> Result<Course, CliError> {
    if scenario_source::is_file(name) {
        let read = |bytes: &[u8]| Ok(CourseFile::from_bytes(bytes)?.course()?);
        return file_kind::read_small(name, &[Kind::Course], read);
    }
    if name.contains(['#', '=']) {
        if link::is_in(name) && !link::is_course(name) {
            let advice = Kind::Scenario.describe();
            return Err(CliError::bad_input(format!(
                "the link does not lead to a course: {advice}"
            )));
        }
        return Ok(CourseFile::from_link(name)?.course()?);
    }
    let ready = CourseFile::from_link(&format!("course={}", name.replace([' ', '&'], "-")));
    ready.and_then(|file| file.course()).map_err(|error| {
        let unknown = format!("there is no file “{name}”, and among the built-in courses {error}");
        file_kind::advice_for_folder(name).unwrap_or(CliError::BadInput(unknown))
    })
}

/// Finds a course, or else a scenario with all its branches. A pipe is read only once.
pub(crate) fn find_course_or_scenario(name: &str) -> Result<CourseOrScenario, CliError> {
    let scenario = |scenario| CourseOrScenario::Scenario(Box::new(scenario));
    if scenario_source::is_file(name) {
        file_kind::read_small(name, &[Kind::Course, Kind::Scenario], course_or_scenario_in)
    } else if link::is_course(name) {
        course_of(CourseFile::from_link(name))
    } else {
        let found = scenario_source::scenario_with_branches(name).map(scenario);
        found.or_else(|error| Ok(CourseOrScenario::Course(find(name).map_err(|_| error)?, None)))
    }
}

/// The same for the content of a file.
pub(crate) fn course_or_scenario_in(bytes: &[u8]) -> Result<CourseOrScenario, CliError> {
    match FileKind::of(bytes) {
        FileKind::Course => course_of(CourseFile::from_bytes(bytes)),
        _ => Ok(CourseOrScenario::Scenario(Box::new(scenario_source::from_bytes(bytes)?))),
    }
}

fn course_of(file: Result<CourseFile, Error>) -> Result<CourseOrScenario, CliError> {
    let file = file?;
    Ok(CourseOrScenario::Course(file.course()?, file.item()))
}

/// Only the page knows the concepts, so a program without it cannot check them.
fn check_concepts(course: &Course) -> Result<(), CliError> {
    let map = page::site().ok().and_then(|site| {
        // In a built site the folder has a hash in its name.
        let is_map = |name: &String| name.starts_with("concepts") && name.ends_with("/map.json");
        let name = site.names().ok()?.into_iter().find(is_map)?;
        serde_json::from_slice::<serde_json::Value>(&site.read(&name)?).ok()
    });
    let Some(concepts) = map.as_ref().and_then(|map| map["concepts"].as_array()) else {
        return Ok(());
    };
    let known: Vec<&str> = concepts.iter().filter_map(|concept| concept["id"].as_str()).collect();
    for (number, item) in (1..).zip(course.items()) {
        if let Some(id) = item.concept_id().filter(|id| !known.contains(id)) {
            let known = nearest_first(id, &known);
            return Err(CliError::bad_input(format!(
                "items: number {number}: there is no concept “{id}”; there are {known}"
            )));
        }
    }
    Ok(())
}

fn write(file: &str, bytes: &[u8], out: &Out) -> Result<(), CliError> {
    out.files.write(file, bytes)?;
    print_size(file, bytes);
    Ok(())
}

pub(crate) fn print_size(file: &str, bytes: &[u8]) {
    print_to_stderr(&format!("{file}: {} kB", bytes.len().div_ceil(1_000)));
}

fn list(course: &Course, out: &mut Out) -> Result<(), CliError> {
    out.line(course.title())?;
    if course.mode() == Mode::Graded {
        out.line("Graded: students get no feedback until you hand out the link of --solutions.")?;
    }
    for (place, item) in course.items().iter().enumerate() {
        let name = match item.kind() {
            ItemKind::Concept => format!("the concept {}", item.title()),
            ItemKind::Story
            | ItemKind::Exercise
            | ItemKind::Goal
            | ItemKind::Problem
            | ItemKind::Tour => {
                format!("{} ({})", item.title(), item.key())
            }
            _ => format!("{} (own)", item.title()),
        };
        out.line(&format!("{:>3} {name}: {}", place + 1, counted(item.points(), "point")))?;
        if let Some(assignment) = item.assignment() {
            assignment::list_runs(assignment, "      ", out)?;
        }
        item.scenarios()?.iter().try_for_each(|story| list_points(story, out))?;
    }
    let sum = |count: fn(&Item) -> usize| course.items().iter().map(count).sum();
    out.line(&format!(
        "{}, {}, {}: {}",
        counted(course.items().len(), "item"),
        counted(sum(Item::questions), "question"),
        counted(sum(Item::tasks), "task"),
        counted(course.points(), "point"),
    ))
}

fn list_points(story: &Scenario, out: &mut Out) -> Result<(), CliError> {
    for (index, step) in story.steps.iter().enumerate() {
        let question = step.question.iter().map(|it| ("question", &it.text));
        let task =
            if script::has_graded_task(story, index) { "task" } else { "task without a point" };
        for (kind, text) in question.chain(step.task.iter().map(|it| (task, &it.text))) {
            let words: Vec<&str> = text.split_whitespace().collect();
            out.line(&format!("      {kind}: {}", words.join(" ")))?;
        }
    }
    Ok(())
}

/// `1 task`, `2 tasks`.
pub(crate) fn counted(count: usize, thing: &str) -> String {
    format!("{count} {thing}{}", if count == 1 { "" } else { "s" })
}
