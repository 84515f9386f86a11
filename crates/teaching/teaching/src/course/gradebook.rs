//! The grades of all receipts of a course, what the receipts have in common, and their table.

use super::answer_key::{AnswerKey, Budget};
use super::students::{
    AccountNames, check_owners, flag_copies, is_companion_file, name_in_companion, without_repeats,
};
use super::{Course, FileKind, Grade, Receipt, ReceiptFile, Roster, outline};
use faultline_code::watch_engine;
use faultline_scenario::export_text::csv_cell;
use faultline_scenario::{Error, quoted};
use serde::Serialize;
use std::collections::BTreeMap;

/// How many files are graded together.
pub(crate) const RECEIPTS_MAX: usize = 10_000;
/// How many other students a note names.
const NAMED_MAX: usize = 3;

/// Grades the receipts of a course.
pub struct Gradebook {
    course: Course,
    pub(super) keys: Vec<Vec<AnswerKey>>,
    grades: Vec<Grade>,
    refused: Vec<RefusedFile>,
    roster: Option<Roster>,
    account_names: AccountNames,
    engine_failure: Option<String>,
}

/// A file that could not be graded.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RefusedFile {
    /// Its name.
    pub file: String,
    /// Why.
    pub reason: String,
}

/// What [`Gradebook::grade`] has found in a file, for [`Gradebook::add_graded`].
#[derive(Debug)]
pub struct GradedFile {
    file: String,
    outcome: Outcome,
    account_name: Option<(Vec<String>, String)>,
}

#[derive(Debug)]
enum Outcome {
    Graded(Box<Grade>),
    Refused(String),
    /// The platform has added the file, and it contains no receipt.
    Skipped,
    EngineFailed(String),
}

impl GradedFile {
    /// The receipt that was graded, if any.
    #[must_use]
    pub fn source(&self) -> Option<&ReceiptFile> {
        if let Outcome::Graded(grade) = &self.outcome { grade.sources.first() } else { None }
    }

    /// Why the JavaScript engine could not grade the file. It may succeed with more free memory.
    #[must_use]
    pub fn engine_failure(&self) -> Option<&str> {
        if let Outcome::EngineFailed(reason) = &self.outcome { Some(reason) } else { None }
    }
}

/// Whether a file with this path is one that systems put into folders and archives by themselves.
#[must_use]
pub fn is_ignored_file(path: &str) -> bool {
    path.split(['/', '\\']).any(|part| {
        part.starts_with('.') && !matches!(part, "." | "..")
            || ["__MACOSX", "Thumbs.db", "desktop.ini"]
                .iter()
                .any(|it| part.eq_ignore_ascii_case(it))
    })
}

impl Gradebook {
    /// Plays the stories of a course, to learn the right answers. It plays
    /// [`super::KEY_EVENTS_MAX`] and `KEY_SWARM_EVENTS_MAX` events at most.
    ///
    /// # Errors
    /// If one of [its protocols](Course::protocols) is not loaded, or it has an exercise and
    /// there is no engine.
    pub fn new(course: Course) -> Result<Self, Error> {
        let mut budget = Budget::default();
        let keys = course.items().iter().map(|item| AnswerKey::all(item, &mut budget));
        let keys = watch_engine(|| keys.collect::<Result<_, _>>()).map_err(Error::new)??;
        Ok(Self {
            course,
            keys,
            grades: Vec::new(),
            refused: Vec::new(),
            roster: None,
            account_names: AccountNames::new(),
            engine_failure: None,
        })
    }

    /// Checks the ids of all receipts against a roster, including those that are graded already.
    pub fn set_roster(&mut self, roster: Option<Roster>) {
        self.roster = roster;
    }

    /// The roster, if there is one.
    #[must_use]
    pub fn roster(&self) -> Option<&Roster> {
        self.roster.as_ref()
    }

    /// Checks that the roster fits the receipts. If it does not, the grades ignore it.
    ///
    /// # Errors
    /// If most ids are not in the roster. The error names the columns that were used.
    pub fn check_roster(&self) -> Result<(), Error> {
        self.fitted_roster().map(drop)
    }

    pub(super) fn fitted_roster(&self) -> Result<Option<Roster>, Error> {
        self.roster().map(|roster| roster.fitted_to(&self.grades)).transpose()
    }

    /// Why the JavaScript engine failed, if a file was [refused](Self::refused) for that reason.
    #[must_use]
    pub fn engine_failure(&self) -> Option<&str> {
        self.engine_failure.as_deref()
    }

    /// Whether the grades say who handed in each receipt.
    fn names_students(&self) -> bool {
        self.course.has_problems() || self.roster.is_some()
    }

    /// The course.
    #[must_use]
    pub fn course(&self) -> &Course {
        &self.course
    }

    /// Grades the receipt in a file, or adds the file to those that are [refused](Self::refused).
    /// It plays `RECEIPT_EVENTS_MAX` events at most, and the check of each exercise.
    pub fn add(&mut self, file: &str, bytes: &[u8]) {
        self.add_graded(self.grade(file, bytes));
    }

    /// The slow half of [`Self::add`]. It changes nothing, so several threads can grade at once.
    #[must_use]
    pub fn grade(&self, file: &str, bytes: &[u8]) -> GradedFile {
        let grade = || self.check_limit().and_then(|()| self.grade_of(file, bytes));
        let outcome = match watch_engine(grade) {
            Ok(Ok(grade)) => Outcome::Graded(Box::new(grade)),
            Ok(Err(_)) if is_companion_file(file) && FileKind::of(bytes) == FileKind::Other => {
                Outcome::Skipped
            }
            Ok(Err(reason)) => Outcome::Refused(reason),
            Err(reason) => Outcome::EngineFailed(reason),
        };
        GradedFile { file: file.to_owned(), outcome, account_name: name_in_companion(file, bytes) }
    }

    /// The quick half of [`Self::add`], for a file that this gradebook has [graded](Self::grade).
    /// To add the same file again changes nothing.
    pub fn add_graded(&mut self, graded: GradedFile) {
        self.account_names.extend(graded.account_name);
        match (graded.outcome, self.check_limit()) {
            (Outcome::Skipped, _) => {}
            (Outcome::Graded(new), _) if self.grades.iter().any(|it| it.sources == new.sources) => {
            }
            (_, Err(reason)) | (Outcome::Refused(reason), _) => self.refuse(&graded.file, &reason),
            (Outcome::Graded(grade), _) => self.grades.push(*grade),
            (Outcome::EngineFailed(reason), _) => {
                self.refuse(&graded.file, &reason);
                self.engine_failure = Some(reason);
            }
        }
    }

    /// Takes out the receipts of a [row](Grade::sources).
    pub fn remove(&mut self, sources: &[ReceiptFile]) {
        self.grades.retain(|grade| !sources.contains(&grade.sources[0]));
    }

    fn check_limit(&self) -> Result<(), String> {
        match self.grades.len() < RECEIPTS_MAX {
            true => Ok(()),
            false => Err(format!("{RECEIPTS_MAX} receipts are graded at most")),
        }
    }

    fn grade_of(&self, file: &str, bytes: &[u8]) -> Result<Grade, String> {
        let (receipt, has_damaged_other) = Receipt::find(bytes).map_err(|it| it.to_string())?;
        if receipt.course_id() != self.course.id() {
            let (name, title) = (receipt.name(), quoted(receipt.course_title()));
            let other = match receipt.course_title() == self.course.title() {
                true => "a version of this course with other items".to_owned(),
                false => format!("another course, “{title}”"),
            };
            return Err(format!("it is the receipt of {name} for {other}"));
        }
        let mut grade = Grade::new(&self.course, &self.keys, &receipt, file);
        let note = "The file also has another receipt, which cannot be read.";
        grade.notes.extend(has_damaged_other.then(|| note.to_owned()));
        Ok(grade)
    }

    /// Adds a file that could not even be read.
    pub fn refuse(&mut self, file: &str, reason: &str) {
        let refused = RefusedFile { file: file.to_owned(), reason: reason.to_owned() };
        if !self.refused.contains(&refused) {
            self.refused.push(refused);
        }
    }

    /// The files that were not graded, in the order in which they came.
    #[must_use]
    pub fn refused(&self) -> &[RefusedFile] {
        &self.refused
    }

    /// A grade for each receipt, in the order of the names. Identical receipts count once, unless
    /// different students have handed them in. The notes also say what receipts have in common.
    #[must_use]
    pub fn grades(&self) -> Vec<Grade> {
        let (roster, names) = (self.fitted_roster().ok().flatten(), &self.account_names);
        let mut sorted = without_repeats(&self.grades, roster.as_ref(), names);
        if self.names_students() {
            check_owners(&mut sorted, roster.as_ref(), names);
        }
        flag_copies(&mut sorted, roster.as_ref(), names);
        sorted.sort_by_cached_key(|grade| {
            (grade.student.as_ref().unwrap_or(&grade.name).to_lowercase(), grade.file.clone())
        });
        let mut sharing: BTreeMap<Shared, Vec<&Grade>> = BTreeMap::new();
        for grade in &sorted {
            Shared::all(grade).for_each(|shared| sharing.entry(shared).or_default().push(grade));
        }
        let with_notes = |grade: &Grade| {
            let mut noted = grade.clone();
            let copies = first_few(grade.copies());
            noted.notes.extend(copies.map(|files| format!("The same receipt is in {files}.")));
            noted.notes.extend(Shared::all(grade).filter_map(|it| it.note(grade, &sharing[&it])));
            noted
        };
        sorted.iter().map(with_notes).collect()
    }

    /// A row for each receipt, after one with the names of the columns (RFC 4180).
    #[must_use]
    pub fn to_csv(&self) -> String {
        let mut csv = if self.names_students() { "student,id,flagged," } else { "" }.to_owned();
        csv += "name,score,max,done,items,failed,unmatched";
        let graded = || self.course.items().iter().enumerate().filter(|(_, it)| it.points() > 0);
        for (place, item) in graded() {
            csv.extend([",", &csv_cell(&format!("{} {}", place + 1, item.title()))]);
        }
        csv += ",file,notes\r\n";
        for grade in self.grades() {
            let Grade { score, max, done, failed, unmatched, .. } = grade;
            let counts = [score, max, done, grade.items.len(), failed, unmatched];
            if self.names_students() {
                let student = csv_cell(grade.student.as_ref().unwrap_or(&grade.name));
                let id = csv_cell(grade.student_id().unwrap_or_default());
                csv += &format!("{student},{id},{},", u8::from(grade.is_flagged));
            }
            csv += &csv_cell(&grade.name);
            for number in counts.into_iter().chain(graded().map(|it| grade.items[it.0].score)) {
                csv += &format!(",{number}");
            }
            csv += &format!(",{},{}\r\n", csv_cell(&grade.file), csv_cell(&grade.notes.join(" ")));
        }
        csv
    }

    /// The same as a file. Without the byte order mark, Excel misreads names outside ASCII.
    #[must_use]
    pub fn to_csv_file(&self) -> String {
        ["\u{feff}", &self.to_csv()].concat()
    }
}

/// Something that two receipts may have in common, by its digest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shared {
    Name(u64),
    /// Many students find the same solution of one task, so only all of them together count.
    AllSolutions(u64),
    /// A solution of this item that was timed by hand. Nobody hits the same microsecond by chance.
    Timing(usize, u64),
}

impl Shared {
    fn all(grade: &Grade) -> impl Iterator<Item = Self> {
        let all = grade.solved.iter().map(|task| task.digest).reduce(u64::wrapping_add);
        let timed = grade.solved.iter().filter(|task| task.is_timed_by_hand);
        let timings = timed.map(|task| Self::Timing(task.item, task.digest));
        let name = Self::Name(outline::of_text(&grade.name.to_lowercase()));
        [name].into_iter().chain(all.map(Self::AllSolutions)).chain(timings)
    }

    /// What to say of a grade that has this in common with the others of a group.
    fn note(self, grade: &Grade, group: &[&Grade]) -> Option<String> {
        let others = group.iter().filter(|other| !std::ptr::eq(**other, grade));
        let (named, start): (Vec<&str>, _) = match self {
            Self::Name(_) => {
                (others.map(|it| it.file.as_str()).collect(), "The same name is in".to_owned())
            }
            Self::AllSolutions(_) => {
                (other_names(others, grade), "All solutions are the same as those of".to_owned())
            }
            Self::Timing(item, _) => (
                other_names(others, grade),
                format!("Item {} is solved at the same microsecond as by", item + 1),
            ),
        };
        first_few(named.into_iter()).map(|named| format!("{start} {named}."))
    }
}

/// The first names, and how many more there are; `None` if there is none.
pub(super) fn first_few<'a>(mut names: impl Iterator<Item = &'a str>) -> Option<String> {
    let first: Vec<&str> = names.by_ref().take(NAMED_MAX).collect();
    (!first.is_empty()).then(|| match names.count() {
        0 => first.join("; "),
        more => format!("{} and {more} more", first.join("; ")),
    })
}

fn other_names<'a>(others: impl Iterator<Item = &'a &'a Grade>, own: &Grade) -> Vec<&'a str> {
    others.map(|other| other.name.as_str()).filter(|name| *name != own.name).collect()
}
