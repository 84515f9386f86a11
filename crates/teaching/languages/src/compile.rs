//! Checks translations, and compiles them into a pack.

pub use crate::pack_entries::translation;

use crate::key::{KEY_DIGITS, PLURAL_NUMBERS};
use crate::po::Entry;
use intl_pluralrules::{PluralCategory, PluralRuleType, PluralRules};
use std::collections::BTreeMap;
use unic_langid::LanguageIdentifier;

/// The messages that become the titles of scenarios, and so are looked up as texts too.
pub(crate) const TITLES: [&str; 3] = ["lab-no-story", "diagram-untitled", "code-title"];

/// The text that `Pack::read` reads. `english` are all texts that could be translated.
///
/// # Errors
/// If the tag is not that of a language, or as [`translation`].
pub fn pack(tag: &str, entries: &[Entry], english: &[Entry]) -> Result<String, String> {
    let mut text = format!("{tag}\0{}", plurals(tag)?);
    let mut known: BTreeMap<u64, &Entry> = BTreeMap::new();
    let untranslated = english.iter().filter(|entry| !entry.is_message());
    let titles = entries.iter().filter(|entry| TITLES.contains(&&*entry.context));
    let titles: Vec<Entry> =
        titles.map(|it| Entry { context: format!("{}.title", it.context), ..it.clone() }).collect();
    let translated = entries.iter().chain(&titles).filter(|entry| entry.is_translated());
    for entry in translated.chain(untranslated) {
        let (key, translation) =
            translation(entry).map_err(|cause| format!("{}: {cause}", entry.context))?;
        match known.insert(key, entry) {
            None => text += &format!("\0{key:0KEY_DIGITS$x}{translation}"),
            Some(other) if other.english.trim() == entry.english.trim() => {}
            Some(other) => {
                return Err(format!("{} and {} have the same key", other.context, entry.context));
            }
        }
    }
    Ok(text)
}

/// For each small number the place of its category in `CATEGORIES`, as a digit.
///
/// # Errors
/// If the tag is not that of a language.
pub fn plurals(tag: &str) -> Result<String, String> {
    let unknown = || format!("“{tag}” is not the tag of a known language, such as fr or pt-BR");
    let language: LanguageIdentifier = tag.parse().map_err(|_| unknown())?;
    let mut general = LanguageIdentifier::from_parts(language.language, None, None, &[]);
    let rules = |language| PluralRules::create(language, PluralRuleType::CARDINAL);
    // CLDR has every code of two letters, but only some of the thousands that have three.
    let code = general.language;
    let is_rare = code.as_str().len() == 3;
    let rules = match rules(language).or_else(|_| rules(general.clone())) {
        Ok(rules) => rules,
        // Like gettext, assume the rules of English for a language that has none.
        Err(_) if !code.is_empty() && (is_rare || general.maximize()) => return plurals("en"),
        Err(_) => return Err(unknown()),
    };
    let digit = |number: u64| match rules.select(number) {
        Ok(PluralCategory::ZERO) => '0',
        Ok(PluralCategory::ONE) => '1',
        Ok(PluralCategory::TWO) => '2',
        Ok(PluralCategory::FEW) => '3',
        Ok(PluralCategory::MANY) => '4',
        Ok(PluralCategory::OTHER) | Err(_) => '5',
    };
    Ok((0..PLURAL_NUMBERS).map(digit).collect())
}
