//! A question in a link: `ask=ID.DETAIL&a1=SITUATION`, after the link to a run.
//!
//! The detail is the cell in question or the choices of a pane. The situation is its text, packed
//! like a record, and the 1 is the version of that format. Both may be missing.

use crate::actions::scenario_request::SITUATION_PREFIX;
use crate::base::words;
use faultline_ask::{Column, Place};
use faultline_scenario::link;

/// How many characters of the id and the detail are read.
const NAME_CHARS_MAX: usize = 440;

/// What follows `ask=`.
pub(super) fn write(id: &str, detail: &str, situation: Option<&str>) -> String {
    let mut text = if detail.is_empty() { id.to_owned() } else { [id, ".", detail].concat() };
    if let Some(situation) = situation {
        text += &link::pack(SITUATION_PREFIX, situation);
    }
    text
}

/// The id and the detail.
pub(super) fn question(text: &str) -> (String, String) {
    let letters = text.chars().take_while(|letter| is_base64(letter) || *letter == '.');
    let name: String = letters.take(NAME_CHARS_MAX).collect();
    let (id, detail) = name.split_once('.').unwrap_or((&name, ""));
    (id.to_owned(), detail.to_owned())
}

/// The text of the situation if the link has one, or why it cannot be read.
pub(super) fn situation(text: &str) -> Option<Result<String, String>> {
    let (version, packed) = text.split('&').find_map(|part| {
        let (version, packed) = part.strip_prefix('a')?.split_once('=')?;
        Some((version.parse::<u64>().ok()?, packed))
    })?;
    if version != 1 {
        return Some(Err(words::say("page-ask-newer-link", &[("version", version.into())])));
    }
    // A mail program may have wrapped the link.
    let packed: String = packed.chars().filter(|it| *it != ' ').take_while(is_base64).collect();
    Some(link::unpack(&packed).map_err(|error| error.to_string()))
}

/// The name of a cell, such as `2.3` for the third entry of the second node.
pub(super) fn cell_name(place: Place) -> String {
    let node = place.node.index() + 1;
    match place.column {
        Column::Entry(index) => format!("{node}.{index}"),
        Column::Field(field) => format!("{node}.{field}"),
    }
}

fn is_base64(letter: &char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_survives_the_cleaning_of_a_link_in_a_sentence() {
        let (mut text, mut padded) = (String::new(), 0);
        for number in 0..600_u32 {
            text += &(number * number % 97).to_string();
            let written = write("lost", "2.3", Some(&text));
            padded += usize::from(written.ends_with("_A"));
            let clean =
                link::clean(&format!("(https://a.example/#seed=1&ask={written}).")).unwrap();
            let (_, read) = clean.split_once("&ask=").unwrap();
            assert_eq!(question(read), ("lost".to_owned(), "2.3".to_owned()));
            assert_eq!(situation(read), Some(Ok(text.clone())));
        }
        assert!(padded > 0, "no link ended in an underscore");
    }
}
