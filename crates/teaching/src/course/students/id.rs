//! The id from which a student's variants are drawn.

use faultline_core::Error;
use faultline_core::export_text::plain_line;
use faultline_core::internal::{is_dash, is_invisible};
use serde::{Deserialize, Serialize};

/// How many characters a student id may have. SCORM 1.2 allows this many.
pub const STUDENT_ID_CHARS_MAX: usize = 255;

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
