//! Exam sheets in several versions, with a separate key.

mod html;

use super::texts::text;
use super::{Kind, Problem, graded_seed};
use faultline_lab::handout;
use faultline_scenario::Error;
use std::collections::BTreeSet;

/// How many variants are tried to find an instance that the exam does not have yet.
const DRAWS_MAX: u32 = 20;

/// An exam that is being put together, one version at a time.
pub struct Exam {
    title: String,
    code: String,
    kinds: Vec<&'static Kind>,
    version_count: usize,
    versions: Vec<Version>,
    /// The instances that have been used, as JSON.
    instances: BTreeSet<String>,
}

/// The HTML of one version.
struct Version {
    sheet: String,
    key: String,
}

/// One of the two documents of an exam.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Paper {
    /// The students' sheets. Each version begins on a new page.
    Sheets,
    /// The answers of every version, and the code.
    Key,
}

impl Exam {
    /// How many versions an exam can have.
    pub(crate) const VERSIONS_MAX: usize = 100;
    /// How many problems each version can have.
    pub const PROBLEMS_MAX: usize = 30;
    /// How many characters the title and the code can have.
    pub(crate) const TEXT_CHARS_MAX: usize = 200;
    /// The style sheet that [`Self::body`] needs after that of a handout.
    pub const STYLES: &str = include_str!("exam.css");

    /// Begins an exam. The same kinds and code always give the same versions, whatever the title,
    /// and asking for more versions does not change the earlier ones.
    ///
    /// # Errors
    /// If there is no kind, code or version, or a limit is exceeded.
    pub fn new(
        title: &str,
        kinds: Vec<&'static Kind>,
        version_count: usize,
        code: &str,
    ) -> Result<Self, Error> {
        let (title, code) = (title.trim(), code.trim());
        if !(1..=Self::PROBLEMS_MAX).contains(&kinds.len()) {
            return Err(Error::new(text!("problem-exam-problem-count", max = Self::PROBLEMS_MAX)));
        }
        if !(1..=Self::VERSIONS_MAX).contains(&version_count) {
            return Err(Error::new(text!("problem-exam-version-count", max = Self::VERSIONS_MAX)));
        }
        if code.is_empty() {
            return Err(Error::new(text!("problem-exam-no-code")));
        }
        if [title, code].iter().any(|text| text.chars().count() > Self::TEXT_CHARS_MAX) {
            return Err(Error::new(text!("problem-exam-too-long", max = Self::TEXT_CHARS_MAX)));
        }
        Ok(Self {
            title: if title.is_empty() { text!("problem-exam-untitled") } else { title.to_owned() },
            code: code.to_lowercase(),
            kinds,
            version_count,
            versions: Vec::new(),
            instances: BTreeSet::new(),
        })
    }

    /// Turns random bits into a code that is easy to copy from paper.
    #[must_use]
    pub fn code_from(bits: u64) -> String {
        [1, 10_000, 100_000_000].map(|unit| format!("{:04}", bits / unit % 10_000)).join("-")
    }

    /// Adds the next version. Returns `true` while there are more to add.
    ///
    /// # Errors
    /// If the protocol of a kind is not loaded.
    pub fn work(&mut self) -> Result<bool, Error> {
        let number = self.versions.len() + 1;
        if number <= self.version_count {
            let mut problems = Vec::new();
            for index in 0..self.kinds.len() {
                problems.push((self.kinds[index], self.draw(number, index)?));
            }
            let sheet = html::sheet(&self.title, number, &problems)?;
            self.versions.push(Version { sheet, key: html::key(number, &problems) });
        }
        Ok(number < self.version_count)
    }

    fn draw(&mut self, version: usize, index: usize) -> Result<Problem, Error> {
        let mut draw = 1;
        loop {
            let seed = graded_seed(&["exam", &self.code, &format!("{version} {index} {draw}")]);
            let problem = self.kinds[index].problem(seed)?;
            if self.instances.insert(problem.instance.to_string()) || draw == DRAWS_MAX {
                return Ok(problem);
            }
            draw += 1;
        }
    }

    /// The title of a document.
    #[must_use]
    pub fn title(&self, paper: Paper) -> String {
        match paper {
            Paper::Sheets => self.title.clone(),
            Paper::Key => text!("problem-exam-key-heading", title = self.title.as_str()),
        }
    }

    /// The content of a document, for an element of the class `handout`.
    #[must_use]
    pub fn body(&self, paper: Paper) -> String {
        let versions = self.versions.iter();
        match paper {
            Paper::Sheets => versions.map(|version| version.sheet.as_str()).collect(),
            Paper::Key => {
                let head = html::key_head(&self.title(paper), &self.code, &self.kinds);
                versions.fold(head, |html, version| html + &version.key)
            }
        }
    }

    /// A document as one HTML file, without scripts.
    #[must_use]
    pub fn html(&self, paper: Paper) -> String {
        handout::document(&self.title(paper), Self::STYLES, &self.body(paper))
    }
}
