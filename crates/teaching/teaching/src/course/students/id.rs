//! The id from which a student's variants are drawn.

use faultline_scenario::export_text::plain_line;
use faultline_scenario::{Error, is_dash, is_invisible};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// How many characters a student id may have. SCORM 1.2 allows this many.
pub const STUDENT_ID_CHARS_MAX: usize = 255;
/// What exports and spreadsheets write into a cell that has no value.
const NO_VALUE: &str = "- – ? N/A n/a NA NaN NULL null None #N/A #NV #REF! #VALUE! #DIV/0!";

/// A student number, a user name or an email address.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct StudentId(String);

impl StudentId {
    /// Reads an id as it was typed.
    ///
    /// # Errors
    /// If it is empty or too long.
    pub fn new(typed: &str) -> Result<Self, Error> {
        let text = plain_line(typed).replace(is_invisible, "");
        match text.trim().chars().count() {
            1..=STUDENT_ID_CHARS_MAX => Ok(Self(text.trim().to_owned())),
            _ => Err(Error::new(format!("an id has 1 to {STUDENT_ID_CHARS_MAX} characters"))),
        }
    }

    /// The id as it was typed.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// What all spellings of the id have in common. Variants are drawn from this, so it must never
    /// change.
    pub(in crate::course) fn canonical(&self) -> String {
        let plain = |letter: char| match letter {
            // East Asian keyboards type full-width digits and letters.
            '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
            _ if is_dash(letter) => '-',
            _ => letter,
        };
        let letters = self.0.chars().filter(|letter| !letter.is_whitespace()).map(plain);
        let text: String = letters.flat_map(char::to_lowercase).collect();
        // A spreadsheet drops the leading zeros of a number.
        let number = text.trim_start_matches('0');
        let is_number = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
        if is_number { number.to_owned() } else { text }
    }
}

impl TryFrom<String> for StudentId {
    type Error = Error;

    fn try_from(text: String) -> Result<Self, Error> {
        Self::new(&text)
    }
}

/// The canonical form of a text that may be an id.
pub(super) fn canonical(text: &str) -> Option<String> {
    StudentId::new(text).ok().map(|id| id.canonical())
}

/// The canonical ids that a student may type if a roster or a platform lists this one.
pub(in crate::course) fn accepted_ids(listed: &str) -> Vec<String> {
    let id = unformatted(listed);
    let mut spellings = vec![listed.to_owned()];
    for part in id.split('@').take(1).chain([id.as_str()]) {
        spellings.extend([part.nfc().collect::<String>(), part.nfd().collect()]);
    }
    spellings.dedup();
    spellings.iter().filter_map(|it| canonical(it)).collect()
}

/// The id in a cell, without what a spreadsheet adds to a number, or an export to keep it a text.
pub(super) fn unformatted(cell: &str) -> String {
    if NO_VALUE.split(' ').any(|word| word == cell) {
        return String::new();
    }
    // `7.001E+03` still has all its digits.
    if let Some((number, power)) = cell.split_once("E+")
        && let Some((first, rest)) = number.split_once(['.', ','])
        && power.parse() == Ok(rest.len())
    {
        return [first, rest].concat();
    }
    let id = cell.trim_start_matches(['=', '\'', '#']).trim_matches('"');
    let whole = [".0", ".00", ",0", ",00"].iter().find_map(|zeros| id.strip_suffix(zeros));
    let separators = [',', '.', '\'', '’', ' ', '\u{a0}', '\u{202f}'];
    let groups: Vec<&str> = whole.unwrap_or(id).split(separators).collect();
    let is_grouped =
        groups.iter().all(|it| is_number(it)) && groups[1..].iter().all(|it| it.len() == 3);
    if is_grouped { groups.concat() } else { id.to_owned() }
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
