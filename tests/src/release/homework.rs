//! Does the homework of two students while a release is recorded, so that the files of their work
//! are those that the release writes.

use crate::records::text;
use crate::sessions::{execute, go_to, opened};
use faultline_scenario::{Scenario, script};
use faultline_session::results::story_result;
use faultline_session::{Command, Session, TaskState, Tempo};
use faultline_teaching::course::{
    AssignmentCheck, Course, CourseFile, Progress, Receipt, StudentId,
};
use serde_json::Value;
use std::error::Error;
use std::fs;
use std::path::Path;

/// Ann does everything right. Bob copies her answers, and hands in the starting code.
const STUDENTS: [Student; 2] = [
    Student { name: "Ann Østby", id: "s701", program_key: "solution" },
    Student { name: "Bob Lee", id: "00702", program_key: "code" },
];

struct Student {
    name: &'static str,
    id: &'static str,
    /// The key of an assignment whose program the student hands in.
    program_key: &'static str,
}

/// Writes the missing files for the course `NAME.toml` into the folder `NAME`. Returns pairs of a
/// course and work that was done in it.
pub(crate) fn write(courses: &Path, name: &str) -> Result<Vec<[String; 2]>, Box<dyn Error>> {
    crate::programs::enable_engine();
    let teachers_file = format!("{name}.toml");
    let source = fs::read_to_string(courses.join(&teachers_file))?;
    let course = CourseFile::from_bytes(source.as_bytes())?.course()?.for_students();
    fs::create_dir_all(courses.join(name).join("receipts"))?;
    let save = |file: &str, contents: String| -> std::io::Result<String> {
        let file = format!("{name}/{file}.txt");
        if !courses.join(&file).exists() {
            fs::write(courses.join(&file), contents)?;
        }
        Ok(file)
    };
    let link = save("link", format!("#{}\n", course.link(None)))?;
    let mut pairs = Vec::new();
    for student in &STUDENTS {
        let (id, progress) = (student.id, student.work(&course, &toml::from_str(&source)?)?);
        let receipt = Receipt::new(&course, student.name, &progress)?.to_text();
        let record = course.compact_record(&progress);
        pairs.push([teachers_file.clone(), save(&format!("receipts/{id}"), receipt)?]);
        pairs.push([link.clone(), save(&format!("progress-{id}"), progress.to_text())?]);
        pairs.push([teachers_file.clone(), save(&format!("scorm-{id}"), record)?]);
    }
    Ok(pairs)
}

impl Student {
    fn work(&self, course: &Course, source: &Value) -> Result<Progress, Box<dyn Error>> {
        let (id, mut progress) = (StudentId::new(self.id)?, Progress::default());
        for (index, item) in course.items().iter().enumerate() {
            if let Some(assignment) = item.assignment() {
                let program = text(&source["items"][index]["assignment"], self.program_key);
                let check = AssignmentCheck::begin(assignment, program)?.finished();
                progress.note_checked(assignment, &check);
            } else if item.problem_kind().is_some() {
                progress.set_student(course, id.clone());
                let answer = item.variant(&StudentId::new(STUDENTS[0].id)?)?.right_answer();
                progress.note_answer(item, &item.variant(&id)?, &answer);
            } else if let Some(story) = item.scenario()?.filter(|story| story.script().is_some()) {
                let result =
                    story_result::of_session(&solved(&story)?).ok_or("the script has no story")?;
                progress.note_in_item(item, &result);
            } else {
                progress.note_opened(item);
            }
        }
        Ok(progress)
    }
}

/// Opens a script at its task, and solves it.
fn solved(story: &Scenario) -> Result<Session, Box<dyn Error>> {
    let mut session = opened(story.clone())?;
    session.tell_story();
    execute(&mut session, Command::Tempo(Tempo::Fixed(1.0)))?;
    execute(&mut session, Command::RunTo(story.steps.last().ok_or("it has no task")?.at_us))?;
    solve(&mut session, story.script().unwrap_or_default())?;
    Ok(session)
}

/// Makes the moves of a script's first solution at its task, and watches the outcome.
pub(crate) fn solve(session: &mut Session, script: &str) -> Result<(), Box<dyn Error>> {
    let solutions = script::plan(script).solutions;
    for (at, input) in solutions.into_iter().next().ok_or("its task has no solution")? {
        if session.timeline().moment().time < at {
            go_to(session, at)?;
        }
        execute(session, Command::Intervene(input))?;
    }
    if session.story().task().is_some_and(|task| task.state == TaskState::Watching) {
        execute(session, Command::Play)?;
    }
    while session.playback().playing() {
        session.tick(16.0);
    }
    Ok(())
}
