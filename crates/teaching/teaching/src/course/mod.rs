//! Courses: tours, stories, concepts, problems, exercises and goals in a lecturer's order, what a
//! student has done in them, and the grading of that. `docs/courses.md` describes the formats.
//!
//! ```text
//! Session ──► StoryResult ──► Progress ──► Receipt ──► Gradebook ──► Grade
//!                                 │                    replays every task
//!                     Course ─────┴──► Standing
//! ```
//!
//! Nothing here is in the first load of the page. It **never** knows whether a concept exists.

mod answer_key;
mod assignment;
mod compact;
mod envelope;
mod file;
mod grade;
mod gradebook;
mod graded_answers;
mod gradescope;
mod item;
mod mail;
mod marking;
mod mode;
mod problem_answers;
mod problem_item;
mod programs;
mod progress;
mod reached_goal;
mod receipt;
mod record;
mod report;
mod scorm;
mod standing;
mod students;
mod tours;
mod writing;

#[cfg(test)]
mod library_tests;

pub use answer_key::KEY_EVENTS_MAX;
pub use assignment::{
    Assignment, AssignmentCheck, AssignmentSpec, ProgramGrade, RunGrade, RunOutcome, RunSpec,
};
pub use compact::COMPACT_CHARS_MAX;
pub use faultline_session::results::Solution;
pub use file::{CourseFile, FileKind, ready_courses};
pub use grade::{Grade, ItemGrade, ReceiptFile, TASK_EVENTS_MAX};
pub use gradebook::{Gradebook, GradedFile, RefusedFile, is_ignored_file};
pub use gradescope::gradescope_ids;
pub use item::{Item, ItemKind};
pub use mode::Mode;
pub use problem_answers::ProblemGrade;
pub use programs::CheckedProgram;
pub use progress::Progress;
pub use receipt::{NAME_CHARS_MAX, Receipt};
pub(crate) use record::SOLUTION_INPUTS_MAX;
pub use report::{Attempt, ClassReport, Mistake, ReportRow, StudentWork};
pub use scorm::scorm_package;
pub use standing::{ItemStanding, Standing};
pub use story_result::{QuestionResult, StoryResult, TaskResult};
pub use students::{ImportTable, Roster, STUDENT_ID_CHARS_MAX, StudentId, is_submitted_file};
pub use tours::TourPart;

use faultline_scenario::export_text::plain_line;
use faultline_scenario::sources::{listed_story, outline};
use faultline_scenario::{Error, link};
use faultline_session::results::{identity, recognition, story_result};
use graded_answers::Homework;

/// The version of the schema of course files; there is no other so far.
pub const FORMAT: u32 = 1;
/// How many characters the [id](Course::id) of a course has.
pub const ID_CHARS: usize = 16;
/// How many items a course may have.
pub const ITEMS_MAX: usize = 100;
/// How many questions and tasks a course may have: so many fit into [`COMPACT_CHARS_MAX`].
pub const POINTS_MAX: usize = 200;
/// How many of them a story of the library counts as, whatever it has: a release that adds a
/// question to it must not make a course too large.
const LIBRARY_STORY_POINTS: usize = POINTS_MAX / ITEMS_MAX;
/// The same for a whole tour. One chapter counts like a story.
const TOUR_POINTS: usize = 10;
/// How many characters the title of a course may have.
pub const TITLE_CHARS_MAX: usize = 200;
/// How many characters the summary of a course, or the note of an item, may have.
pub(crate) const TEXT_CHARS_MAX: usize = 2_000;
/// How many characters the link of a course may have. Links are read up to a few more.
pub const LINK_CHARS_MAX: usize = 60_000;

/// Stories and concept pages in the order in which they are to be read.
#[derive(Clone, PartialEq, Debug)]
pub struct Course {
    id: String,
    title: String,
    summary: String,
    items: Vec<Item>,
    mode: Mode,
    id_hint: String,
}

impl Course {
    /// Makes a course, and checks it.
    ///
    /// # Errors
    /// If it has no title or no items, has an item twice, or is beyond a limit.
    pub fn new(title: &str, summary: &str, items: Vec<Item>) -> Result<Self, Error> {
        let course = Self::of_any_length(title, summary, items)?;
        let json = course.to_json();
        let is_short = json.len() <= LINK_CHARS_MAX / 2
            || json.len() <= faultline_scenario::scenario::JSON_BYTES_MAX
                && link::pack("", &json).len() <= LINK_CHARS_MAX;
        is_short.then_some(course).ok_or_else(|| {
            Error::new(format!(
                "the course is too large for a link of {LINK_CHARS_MAX} characters; split it in two"
            ))
        })
    }

    /// A course that came in a link stays readable if a later release compresses it less well.
    fn of_any_length(title: &str, summary: &str, mut items: Vec<Item>) -> Result<Self, Error> {
        let title = plain_line(title).trim().to_owned();
        if title.is_empty() {
            return Err(Error::new("a course needs one").within("title"));
        }
        check_length(&title, TITLE_CHARS_MAX).map_err(|error| error.within("title"))?;
        check_length(summary, TEXT_CHARS_MAX).map_err(|error| error.within("summary"))?;
        check_items(&items).map_err(|error| error.within("items"))?;
        let id = identity::of_course(&in_order_of_keys(&items));
        items.iter_mut().for_each(|item| item.join_course(&id));
        let (mode, id_hint) = Default::default();
        let summary = summary.trim().to_owned();
        // The items may come from a graded course.
        Ok(Self { id, title, summary, items, mode, id_hint }.with_mode(mode))
    }

    /// The same course in another mode. It keeps its [id](Self::id).
    #[must_use]
    pub fn with_mode(mut self, mode: Mode) -> Self {
        self.mode = mode;
        let homework = Homework::of(&self);
        self.items.iter_mut().for_each(|item| item.homework.clone_from(&homework));
        self
    }

    /// What it tells students about their answers.
    #[must_use]
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// The same course with a sentence that tells students which id to enter.
    ///
    /// # Errors
    /// If the sentence is longer than a title may be.
    pub fn with_id_hint(self, hint: &str) -> Result<Self, Error> {
        check_length(hint, TITLE_CHARS_MAX).map_err(|error| error.within("id_hint"))?;
        Ok(Self { id_hint: plain_line(hint).trim().to_owned(), ..self })
    }

    /// Which id students should enter. It may be empty.
    #[must_use]
    pub fn id_hint(&self) -> &str {
        &self.id_hint
    }

    /// Whether it has problems, for which each student needs an id.
    #[must_use]
    pub fn has_problems(&self) -> bool {
        self.items.iter().any(|item| item.kind() == ItemKind::Problem)
    }

    /// Sixteen hexadecimal digits that stand for its items. Their order, their notes, the title
    /// and the summary make no difference.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Its title.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// What it is about. It may be empty.
    #[must_use]
    pub fn summary(&self) -> &str {
        &self.summary
    }

    /// Its items, of which there is at least one.
    #[must_use]
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// The index of the item with this [key](Item::key).
    #[must_use]
    pub fn position(&self, key: &str) -> Option<usize> {
        self.items.iter().position(|item| item.key() == key)
    }

    /// The protocols of its stories, each once.
    #[must_use]
    pub fn protocols(&self) -> Vec<&'static str> {
        distinct(self.items.iter().flat_map(Item::protocols))
    }

    /// The highest score: the sum of the [points](Item::points) of its items.
    #[must_use]
    pub fn points(&self) -> usize {
        self.items.iter().map(Item::points).sum()
    }

    fn record_keys(&self) -> impl Iterator<Item = &str> {
        self.items.iter().flat_map(Item::record_keys)
    }
}

fn in_order_of_keys(items: &[Item]) -> Vec<&str> {
    let mut keys: Vec<&str> = items.iter().map(Item::key).collect();
    keys.sort_by_key(|key| outline::of_text(key));
    keys
}

fn distinct(names: impl Iterator<Item = &'static str>) -> Vec<&'static str> {
    let mut all = Vec::new();
    for name in names {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all
}

fn check_length(text: &str, chars_max: usize) -> Result<(), Error> {
    match text.chars().count() {
        count if count <= chars_max => Ok(()),
        count => Err(Error::new(format!("it has {count} characters; {chars_max} are allowed"))),
    }
}

fn check_item_count(count: usize) -> Result<(), Error> {
    match (1..=ITEMS_MAX).contains(&count) {
        true => Ok(()),
        false => Err(Error::new(format!("there are {count}; a course has 1 to {ITEMS_MAX}"))),
    }
}

fn check_items(items: &[Item]) -> Result<(), Error> {
    check_item_count(items.len())?;
    let has = |whole: &Item, part: &Item| whole.record_keys().any(|key| key == part.key());
    for (place, item) in items.iter().enumerate() {
        let overlaps = |other: &Item| has(other, item) || has(item, other);
        if let Some(first) = items[..place].iter().position(overlaps) {
            let same = match item.kind() {
                ItemKind::Assignment => "it has the same title and the same visible runs as",
                ItemKind::Own => "it has the same title and the same run as",
                ItemKind::Problem => "it has the same kind and the same seed as",
                _ if !has(item, &items[first]) => "this chapter is already part of",
                _ if !has(&items[first], item) => "this tour includes the chapter that is",
                _ => "it is the same as",
            };
            return Err(Error::new(format!("{same} number {}", first + 1)).within(place));
        }
        let checked = check_length(item.note(), TEXT_CHARS_MAX);
        checked.map_err(|error| error.within("note").within(place))?;
    }
    let counted = |item: &Item| match item.tour_part() {
        Some(part) if part.chapter.is_none() => TOUR_POINTS,
        _ if item.is_of_library() => LIBRARY_STORY_POINTS,
        _ => item.questions() + item.tasks(),
    };
    match items.iter().map(counted).sum::<usize>() {
        points if points <= POINTS_MAX => Ok(()),
        points => Err(Error::new(format!(
            "they have {points} questions and tasks, with {LIBRARY_STORY_POINTS} for each story of \
             the library or chapter, and {TOUR_POINTS} for each tour; {POINTS_MAX} are allowed"
        ))),
    }
}
