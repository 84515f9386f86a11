//! Takes two students through the tours of a course while a release is recorded, so that the files
//! of their work are those that the release writes.

use crate::homework::solve;
use crate::sessions::{execute, go_to, opened};
use faultline_scenario::script;
use faultline_session::results::story_result;
use faultline_session::{Command, Tempo};
use faultline_teaching::course::{Course, Progress, Receipt, StoryResult};
use faultline_teaching::tour::Tour;
use std::error::Error;
use std::fs;
use std::path::Path;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Student {
    /// She does everything right.
    Ann,
    /// He stops after two thirds of each item, and is wrong in every second script.
    Bob,
}

/// Writes the missing receipts, saved progress and records of SCORM into the folder `name`, and
/// returns the paths of all of them.
pub(crate) fn write(
    courses: &Path,
    name: &str,
    course: &Course,
) -> Result<Vec<String>, Box<dyn Error>> {
    fs::create_dir_all(courses.join(name).join("receipts"))?;
    let mut files = Vec::new();
    for (student, id) in [(Student::Ann, "ann"), (Student::Bob, "bob")] {
        let progress = student.work(course)?;
        for (kind, contents) in [
            ("receipts/", Receipt::new(course, id, &progress)?.to_text()),
            ("progress-", progress.to_text()),
            ("scorm-", course.compact_record(&progress)),
        ] {
            let file = format!("{name}/{kind}{id}.txt");
            if !courses.join(&file).exists() {
                fs::write(courses.join(&file), contents)?;
            }
            files.push(file);
        }
    }
    Ok(files)
}

impl Student {
    fn work(self, course: &Course) -> Result<Progress, Box<dyn Error>> {
        let mut progress = Progress::default();
        for item in course.items() {
            let Some(part) = item.tour_part() else { continue };
            let (tour, all) = (part.tour, part.scripts.len());
            let count = if self == Self::Ann { all } else { all * 2 / 3 };
            for index in part.scripts.clone().take(count) {
                let mut result = played(tour, index)?;
                let is_wrong = self == Self::Bob && index % 2 == 1;
                for question in &mut result.questions {
                    let choice = |right| if is_wrong { usize::from(right == 0) } else { right };
                    question.chosen = question.right.map(choice);
                }
                progress.note_in_tour(tour, index, &result, Some(item));
                if tour.chapter_of(index + 1) > tour.chapter_of(index) {
                    progress.note_chapter_read(tour, tour.chapter_of(index) + 1);
                }
                progress.note_tour_place(tour, index, usize::from(index < tour.recap()));
            }
        }
        Ok(progress)
    }
}

/// Reads a script to its end, and makes the moves of its first solution.
fn played(tour: Tour, index: usize) -> Result<StoryResult, Box<dyn Error>> {
    let story = tour.play(index)?;
    let mut session = opened(story.clone())?;
    session.tell_story();
    execute(&mut session, Command::Tempo(Tempo::Fixed(1.0)))?;
    for step in &story.steps {
        if session.timeline().moment().time < step.at_us {
            go_to(&mut session, step.at_us)?;
        }
        if step.question.is_some() {
            execute(&mut session, Command::Answer(0))?;
        }
    }
    if !script::plan(tour.scripts[index]).solutions.is_empty() {
        solve(&mut session, tour.scripts[index])?;
    }
    Ok(story_result::of_session(&session).ok_or("the script has no story")?)
}
