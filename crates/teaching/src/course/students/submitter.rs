//! Reads who handed in a file from the name that a learning platform has given it.
//!
//! ```text
//! Moodle   Ann Smith_4711_assignsubmission_file/receipt.txt
//!          Ann Smith_4711_assignsubmission_file_receipt.txt
//! Canvas   smithann_1001_98765_receipt.txt
//!          smithann_LATE_1001_text.html
//! ```
//!
//! The student chooses the end of such a name, so only its beginning is read.

use super::id::canonical;

/// How many digits the number of an attachment in Canvas has at least. This tells it from a date.
const ATTACHMENT_DIGITS_MIN: usize = 3;

/// The account that handed in a file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Submitter {
    /// Empty if the platform hides it.
    pub(super) name: String,
    /// The platform's own number: of the user in Canvas, of the participant in Moodle.
    pub(super) number: String,
    /// Every part that may be a student id, in its canonical form. Some sites add one to the name.
    pub(super) ids: Vec<String>,
}

impl Submitter {
    pub(super) fn of_file(path: &str) -> Option<Self> {
        let mut folders = path.split(['/', '\\']);
        let file = folders.next_back()?;
        folders
            .find_map(Self::in_moodle)
            .or_else(|| Self::in_canvas(file))
            .or(Self::in_moodle(file))
    }

    fn in_moodle(name: &str) -> Option<Self> {
        let (person, number) = name.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
        let parts: Vec<&str> = person.split('_').collect();
        is_number(number).then(|| Self::new(&parts, number))
    }

    fn in_canvas(name: &str) -> Option<Self> {
        let parts: Vec<&str> = name.split('_').collect();
        let place = parts.iter().position(|part| is_number(part))?;
        let person = match &parts[..place] {
            [person @ .., "LATE" | "late"] | person => person,
        };
        let is_submission = match parts[place + 1..] {
            ["text.html"] => true,
            [attachment, _, ..] => {
                is_number(attachment) && attachment.len() >= ATTACHMENT_DIGITS_MIN
            }
            _ => false,
        };
        let is_person = !person.is_empty() && !person.iter().any(|part| part.contains(' '));
        (is_submission && is_person).then(|| Self::new(person, parts[place]))
    }

    fn new(person: &[&str], number: &str) -> Self {
        let is_id = |part: &str| part.contains(|it: char| it.is_ascii_digit() || it == '@');
        let words = person.iter().flat_map(|part| part.split_whitespace());
        let (ids, name): (Vec<&str>, Vec<&str>) = words.partition(|word| is_id(word));
        let ids = ids.into_iter().chain(person.iter().copied()).chain([number]);
        Self {
            name: if name == ["Participant"] { String::new() } else { name.join(" ") },
            number: number.to_owned(),
            ids: ids.filter_map(canonical).collect(),
        }
    }

    /// What the table of grades calls the account.
    pub(super) fn label(&self) -> String {
        match self.name.as_str() {
            "" => format!("Participant {}", self.number),
            name => name.to_owned(),
        }
    }
}

/// Whether a file lies in a folder or was named by a platform. A student may have handed it in, so
/// it must not be taken for the teacher's roster or course file.
#[must_use]
pub fn is_submitted_file(path: &str) -> bool {
    path.contains('/') || Submitter::of_file(path).is_some()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
