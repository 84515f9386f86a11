//! Finds the characters of a picture for which the browser has no font.

use super::call;
use super::film_file::{new_context, read_pixels};
use crate::base::words;
use faultline_picture::FONT_FAMILY;
use js_sys::Reflect;

/// No font has this character, so it shows what the browser draws in such a case.
const UNASSIGNED: char = '\u{10ffff}';
const CANVAS_SIZE: u16 = 32;
/// How many characters the warning names.
const NAMED_MAX: usize = 20;

/// Adds the characters of a picture that not every font has, each once.
pub(super) fn collect(svg: &str, letters: &mut String) {
    for letter in svg.chars().filter(|letter| !letter.is_ascii()) {
        if !letters.contains(letter) {
            letters.push(letter);
        }
    }
}

/// A warning if some of these characters are drawn as empty boxes.
pub(super) fn warning(text: &str) -> Option<String> {
    let context = new_context([CANVAS_SIZE; 2]).ok()?;
    Reflect::set(&context, &"font".into(), &["20px ", FONT_FAMILY].concat().into()).ok()?;
    let look = |letter: char| {
        let (zero, size) = (0.into(), CANVAS_SIZE.into());
        call(&context, "clearRect", &[&zero, &zero, &size, &size]).ok()?;
        call(&context, "fillText", &[&letter.to_string().into(), &4.into(), &24.into()]).ok()?;
        read_pixels(&context, [CANVAS_SIZE; 2]).ok()
    };
    // A browser that hides its pixels from the page gives the same ones for every character.
    let empty_box = look(UNASSIGNED).filter(|pixels| Some(pixels) != look(' ').as_ref())?;
    let mut letters = String::new();
    collect(text, &mut letters);
    let missing = letters.chars().filter(|letter| look(*letter).as_ref() == Some(&empty_box));
    let missing: String = missing.take(NAMED_MAX).collect();
    (!missing.is_empty())
        .then(|| words::say("page-share-font-missing", &[("characters", missing.into())]))
}
