//! Reads who handed in a file from the name that a learning platform has given it.
//!
//! ```text
//! Moodle       Ann Smith_4711_assignsubmission_file/receipt.txt
//!              Ann Smith_4711_assignsubmission_file_receipt.txt
//! Canvas       smithann_1001_98765_receipt.txt
//!              smithann_LATE_1001_text.html
//! Blackboard   Week 5_asmith_attempt_2026-12-01-09-00-00_receipt.txt
//! Brightspace  4711-98765 - Ann Smith - Dec 1, 2026 900 AM/receipt.txt
//! Sakai        Smith, Ann(asmith)/Submission attachment(s)/receipt.txt
//! ```
//!
//! The student chooses the end of such a name, so only its beginning is read.

use super::id::{canonical, is_number};
use crate::course::NAME_CHARS_MAX;
use faultline_scenario::decode_text;
use faultline_scenario::export_text::{plain_line, shortened};
use std::collections::BTreeMap;

/// How many digits the number of an attachment in Canvas has at least. This tells it from a date.
const ATTACHMENT_DIGITS_MIN: usize = 3;
/// Into how many parts underscores may divide a user name in Blackboard.
const LOGIN_PARTS: usize = 3;
/// What Moodle calls a student whose name it hides, in lower case and without punctuation.
const ANONYMOUS: &str = "participant participante partecipante teilnehmerin teilnehmer deelnemer \
    uczestnik участник 参与者 參與者 参加者";

/// People's names by their [user names](Submitter::logins), where file names have only those.
pub(in crate::course) type AccountNames = BTreeMap<Vec<String>, String>;

/// The account that handed in a file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) struct Submitter {
    /// Empty if the platform hides it.
    pub(super) name: String,
    /// The platform's own number: of the user in Canvas, of the participant in Moodle.
    pub(super) number: String,
    /// Every part that may be a student id, in its canonical form. Some sites add one to the name.
    pub(super) ids: Vec<String>,
    /// What its user name may be, the shortest first. Blackboard does not mark where that begins.
    pub(super) logins: Vec<String>,
}

impl Submitter {
    pub(super) fn of_file(path: &str) -> Option<Self> {
        let mut folders = path.split(['/', '\\']);
        let file = folders.next_back()?;
        let in_folder = |name: &str| {
            Self::in_moodle(name).or_else(|| Self::in_brightspace(name)).or(Self::in_sakai(name))
        };
        folders.find_map(in_folder).or_else(|| Self::in_file(file))
    }

    fn in_file(name: &str) -> Option<Self> {
        let elsewhere = |name: &str| {
            Self::in_brightspace(name)
                .or_else(|| Self::in_sakai(name))
                .or_else(|| Self::in_canvas(name))
                .or_else(|| Self::in_moodle(name))
        };
        let parts: Vec<&str> = name.split('_').collect();
        // The word “attempt” before the time is translated.
        let Some(time) = (3..parts.len()).find(|index| is_blackboard_time(parts[*index])) else {
            return elsewhere(name);
        };
        let start = &parts[..time - 1];
        let title = start.join("_");
        // Canvas writes names in lower case, so `HW_1_2026` is a title.
        let is_title = start[0].contains(char::is_uppercase) && Self::in_canvas(&title).is_some();
        if !is_title && let Some(account) = elsewhere(&title) {
            return Some(account);
        }
        let endings = (1..start.len()).rev().take(LOGIN_PARTS).map(|it| start[it..].join("_"));
        Some(Self::with_logins("", endings.filter_map(|login| canonical(&login)).collect()))
    }

    fn in_brightspace(name: &str) -> Option<Self> {
        let parts: Vec<&str> = name.split(" - ").collect();
        let (user, assignment) = parts[0].split_once('-')?;
        let is_date = user.len() <= 4 && assignment.len() <= 4;
        let person = match parts[1..] {
            // Some sites put an id before the name.
            [id, _, _, ..] if !id.contains(' ') && is_id(id) => &parts[1..3],
            [_, _, ..] => &parts[1..2],
            _ => return None,
        };
        (is_number(user) && is_number(assignment) && !is_date).then(|| Self::new(person, user))
    }

    fn in_sakai(name: &str) -> Option<Self> {
        let (person, rest) = name.split_once('(')?;
        let (login, end) = rest.split_once(')')?;
        let is_person = person.contains(", ") && !person.contains('_') && !person.ends_with(' ');
        let logins = vec![canonical(login)?];
        (is_person && (end.is_empty() || end.starts_with('_')))
            .then(|| Self::with_logins(person, logins))
    }

    fn with_logins(name: &str, logins: Vec<String>) -> Self {
        Self { name: name.to_owned(), ids: logins.clone(), logins, ..Self::default() }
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
        let words = person.iter().flat_map(|part| part.split_whitespace());
        let (ids, name): (Vec<&str>, Vec<&str>) = words.partition(|word| is_id(word));
        let ids = ids.into_iter().chain(person.iter().copied()).chain([number]);
        Self {
            name: if is_anonymous(&name.concat()) { String::new() } else { name.join(" ") },
            number: number.to_owned(),
            ids: ids.filter_map(canonical).collect(),
            logins: Vec::new(),
        }
    }

    /// What the table of grades calls the account.
    pub(super) fn label(&self) -> String {
        match (self.name.as_str(), self.logins.first()) {
            ("", Some(login)) => login.clone(),
            ("", None) => format!("Participant {}", self.number),
            (name, _) => name.to_owned(),
        }
    }
}

/// Whether a file lies in a folder or was named by a platform. A student may have handed it in, so
/// it must not be taken for the teacher's roster or course file.
#[must_use]
pub fn is_submitted_file(path: &str) -> bool {
    path.contains('/') || Submitter::of_file(path).is_some()
}

/// Whether a platform adds a file of this name to the students' own. It may contain typed text.
pub(in crate::course) fn is_companion_file(path: &str) -> bool {
    let file = path.rsplit(['/', '\\']).next().unwrap_or_default();
    let of_sakai = ["timestamp.txt", "comments.txt", "feedbackText.html", "_submissionText.html"];
    match Submitter::of_file(path) {
        // Brightspace and Sakai list the whole class.
        None => ["index.html", "grades.csv"].contains(&path),
        Some(account) if account.logins.is_empty() => false,
        Some(_) => is_blackboard_log(file) || of_sakai.iter().any(|end| file.ends_with(end)),
    }
}

/// An entry for [`AccountNames`], if this is the file in which Blackboard describes an attempt. It
/// begins with `Name: Ann Smith (asmith)`.
pub(in crate::course) fn name_in_companion(
    path: &str,
    bytes: &[u8],
) -> Option<(Vec<String>, String)> {
    if !is_blackboard_log(path) {
        return None;
    }
    let (logins, text) = (Submitter::of_file(path)?.logins, decode_text(bytes).ok()?);
    let (name, login) = text.lines().next()?.split_once([':', '：'])?.1.rsplit_once('(')?;
    let is_own = logins.contains(&canonical(login.trim_end().strip_suffix(')')?)?);
    is_own.then(|| (logins, shortened(&plain_line(name.trim()), NAME_CHARS_MAX)))
}

/// Whether a file's name ends with the time of the attempt, so that no student has named it.
fn is_blackboard_log(path: &str) -> bool {
    let file = path.rsplit(['/', '\\']).next().unwrap_or_default();
    file.split('_').skip_while(|part| !is_blackboard_time(part)).count() == 1
}

fn is_blackboard_time(part: &str) -> bool {
    let mut numbers = part.trim_end_matches(".txt").split('-');
    numbers.clone().map(str::len).eq([4, 2, 2, 2, 2, 2]) && numbers.all(is_number)
}

/// Whether this is Moodle's word for a participant.
pub(super) fn is_anonymous(name: &str) -> bool {
    let word = name.to_lowercase().replace([' ', '/', '*', ':'], "");
    ANONYMOUS.split(' ').any(|known| known == word)
}

fn is_id(word: &str) -> bool {
    word.contains(|it: char| it.is_ascii_digit() || it == '@')
}
