//! A receipt: what a student hands in. It claims answers and solutions, and proves nothing until
//! it is graded.

use super::envelope::{self, Contents, Opened};
use super::record::Record;
use super::{Course, Progress, StudentId, TITLE_CHARS_MAX, outline};
use faultline_scenario::base::read_json::read;
use faultline_scenario::export_text::{file_name, plain_line, shortened};
use faultline_scenario::{Error, is_invisible};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How many characters the name of a student may have.
pub const NAME_CHARS_MAX: usize = 100;
/// The release that makes a receipt, and how many characters are read of another.
const RELEASE: &str = env!("CARGO_PKG_VERSION");
const RELEASE_CHARS_MAX: usize = 40;

/// What a student has done in a course.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Receipt {
    course: String,
    #[serde(default)]
    title: String,
    name: String,
    /// The id from which the variants of its problems were drawn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) student: Option<StudentId>,
    #[serde(default)]
    release: String,
    pub(super) results: BTreeMap<String, Record>,
}

impl Receipt {
    /// How many bytes a file with a receipt may have.
    pub const BYTES_MAX: usize = envelope::BYTES_MAX;

    /// The receipt for what was done in a course.
    ///
    /// # Errors
    /// If the name is empty or too long.
    pub fn new(course: &Course, name: &str, progress: &Progress) -> Result<Self, Error> {
        Ok(Self {
            course: course.id().to_owned(),
            title: course.title().to_owned(),
            name: checked_name(name)?,
            student: progress.student(course).filter(|_| course.has_problems()).cloned(),
            release: RELEASE.to_owned(),
            results: progress.handed_in(course).within_limit().results,
        })
    }

    /// Reads a file that has a receipt somewhere in its text, be it a mail or a page of HTML.
    ///
    /// # Errors
    /// Why it has none that can be read.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Error> {
        Self::find(bytes).map(|(receipt, _)| receipt)
    }

    /// The same, and whether the file has another receipt, which is damaged.
    pub(super) fn find(bytes: &[u8]) -> Result<(Self, bool), Error> {
        let opened = envelope::open(&envelope::text_of(bytes)?)?;
        let Opened { contents, json, has_damaged_other } =
            opened.ok_or_else(|| Error::new("it has no line FAULTLINE RECEIPT 1 BEGIN"))?;
        if contents == Contents::Progress {
            return Err(Error::new(
                "it is saved progress, not a receipt, so it has no student's name",
            ));
        }
        let receipt: Self = read(&json)?;
        let title = shortened(&plain_line(&receipt.title), TITLE_CHARS_MAX);
        Ok((Self { name: checked_name(&receipt.name)?, title, ..receipt }, has_damaged_other))
    }

    /// The release that has made it, if that is known and is not this one.
    pub(super) fn other_release(&self) -> Option<String> {
        let is_other = !["", RELEASE].contains(&self.release.as_str());
        is_other.then(|| shortened(&self.release, RELEASE_CHARS_MAX))
    }

    /// It is the same for every copy, be it a file, a mail or a page of HTML.
    pub(super) fn digest(&self) -> u64 {
        outline::of_text(&self.to_json())
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a receipt can be written as JSON")
    }

    /// The name that the student has typed.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The [id](Course::id) of its course.
    #[must_use]
    pub fn course_id(&self) -> &str {
        &self.course
    }

    /// The title that its course had.
    #[must_use]
    pub(crate) fn course_title(&self) -> &str {
        &self.title
    }

    /// The receipt as a text to save or to paste. Its first lines are for people alone.
    #[must_use]
    pub fn to_text(&self) -> String {
        let json = self.to_json();
        // Neither a tag nor an envelope may seem to begin in them.
        let shown = |text: &str| text.replace('<', "‹").replace("BEGIN", "Begin");
        let (title, name) = (shown(&self.title), shown(&self.name));
        let id = self.student.as_ref().map(|id| format!("Id: {}\n", shown(id.as_str())));
        let id = id.unwrap_or_default();
        format!("Course: {title}\nName: {name}\n{id}\n{}\n", Contents::Receipt.seal(&json, "\n"))
    }

    /// A name for its file.
    #[must_use]
    pub fn file_name(&self) -> String {
        file_name(&format!("receipt {} {}", self.name, self.title), ".txt")
    }
}

/// A name on one line, with single spaces.
fn checked_name(written: &str) -> Result<String, Error> {
    // The joiners belong to the spelling of some scripts.
    let is_noise = |it: char| is_invisible(it) && !matches!(it, '\u{200c}' | '\u{200d}');
    let name = plain_line(written).replace(is_noise, "");
    let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
    match name.chars().count() {
        0 => Err(Error::new("a receipt needs a name")),
        1..=NAME_CHARS_MAX => Ok(name),
        _ => Err(Error::new(format!("a name has at most {NAME_CHARS_MAX} characters"))),
    }
}
