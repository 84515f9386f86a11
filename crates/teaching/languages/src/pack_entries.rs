//! Checks single translations, and writes them as a pack has them.

use crate::key::{self, CATEGORIES, KEY_DIGITS};
use crate::message_format;
use crate::po::{self, Entry};

/// The argument with the article of a message's name. A language may use it or do without it.
const ARTICLE: &str = "article";

/// The key of an entry, and its translation as a pack has it.
///
/// # Errors
/// If a message is not in ICU MessageFormat, or its arguments are not those of the English.
#[cfg_attr(target_family = "wasm", expect(unreachable_pub, reason = "`compile` exports it"))]
pub fn translation(entry: &Entry) -> Result<(u64, String), String> {
    if !entry.is_message() {
        return Ok((key::of_text(&entry.english), entry.translation.trim().to_owned()));
    }
    let english = message_format::read(&entry.english)?;
    let own = message_format::read(&entry.translation)?;
    if let Some(name) = own.arguments.difference(&english.arguments).find(|it| *it != ARTICLE) {
        return Err(format!("the English text has no argument {{{name}}}"));
    }
    if let Some(name) = english.shown.difference(&own.arguments).find(|it| *it != ARTICLE) {
        return Err(format!("the translation lacks the argument {{{name}}}"));
    }
    let is_general =
        |key: &str| key == "none" || CATEGORIES.contains(&key) || key.parse::<u64>().is_ok();
    let mut new_cases = own.cases.difference(&english.cases);
    if let Some((name, key)) = new_cases.find(|(name, key)| name != ARTICLE && !is_general(key)) {
        return Err(format!("{{{name}}} has no case “{key}”; cases keep their English names"));
    }
    Ok((key::of_message(&entry.context, &english.pattern), own.pattern))
}

/// The translations of a PO file. At the end of a pack, they replace its own.
///
/// # Errors
/// The first mistake, with its line.
pub fn pack_appendix(file: &str) -> Result<String, String> {
    let mut text = String::new();
    for entry in po::read(file)?.entries.iter().filter(|entry| entry.is_translated()) {
        let (key, translation) = translation(entry).map_err(|cause| {
            let start = format!("msgctxt \"{}\"", entry.context);
            let line = file.lines().take_while(|line| *line != start).count() + 1;
            format!("line {line}: {cause}")
        })?;
        text += &format!("\0{key:0KEY_DIGITS$x}{translation}");
    }
    Ok(text)
}
