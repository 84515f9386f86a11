//! The language in which texts are shown.
//!
//! A language changes only what is read. Scenarios, links, digests and whatever else is stored or
//! compared stay in English: the texts of a story are translated when they are shown.

use std::cell::Cell;

/// The translations of one language. `faultline-languages` reads them.
pub trait Language {
    /// Its tag in BCP 47, such as `zh-Hans`.
    fn tag(&self) -> &str;
    /// The compiled pattern that translates this compiled pattern of a message.
    fn message(&self, id: &str, english: &str) -> Option<&str>;
    /// The translation of a text that is not a message, such as a step of a story.
    fn text(&self, english: &str) -> Option<&str>;
    /// Whether this is one of Faultline's own English texts, and has no translation.
    fn lacks(&self, english: &str) -> bool;
    /// The plural category of a number in Unicode's CLDR, such as `one` or `few`.
    fn plural(&self, number: &str) -> &'static str;
    /// Mends what cannot be known before the arguments are in a translated message.
    fn finish(&self, text: String) -> String {
        text
    }
    /// Is told of each message that is shown in English.
    fn note_english(&self, _shown: &str) {}
}

thread_local! {
    static CURRENT: Cell<Option<&'static dyn Language>> = const { Cell::new(None) };
}

/// The language of this thread; `None` for English.
#[must_use]
pub fn language() -> Option<&'static dyn Language> {
    CURRENT.get()
}

/// Sets the language of this thread. A session keeps the names of its nodes from when it opened.
pub fn set_language(language: Option<&'static dyn Language>) {
    CURRENT.set(language);
}

/// The tag of the language of this thread.
#[must_use]
pub fn language_tag() -> &'static str {
    language().map_or("en", Language::tag)
}

/// Does something in English, whatever the language is.
pub fn in_english<T>(work: impl FnOnce() -> T) -> T {
    let language = CURRENT.take();
    let result = work();
    CURRENT.set(language);
    result
}

/// A text of a story, a concept or a course as it is shown: its translation, if there is one.
#[must_use]
pub fn translated(text: &str) -> &str {
    language().and_then(|language| language.text(text)).unwrap_or(text)
}
