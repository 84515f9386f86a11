//! The PO files of gettext.
//!
//! Faultline's plurals are inside the texts, in ICU MessageFormat, so it shows a single translation
//! of each entry.

use crate::po_parser::Parser;
use crate::tag;

/// The header of a new file, before its language and charset are filled in.
const NEW_HEADER: &str = "Project-Id-Version: Faultline\nLanguage:\nMIME-Version: 1.0\n\
                          Content-Type:\nContent-Transfer-Encoding: 8bit\n";

/// An English text with its translation.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Entry {
    /// The name of the PO file that it belongs in, without `.po`.
    pub part: String,
    /// The id of a message, or the place of another text, such as `raft/split-vote.title`.
    pub context: String,
    /// The English text.
    pub english: String,
    /// Its translation; empty if there is none.
    pub translation: String,
    /// Whether the translation needs review. Until then the English is shown.
    pub is_fuzzy: bool,
    /// The English text for which a fuzzy translation was written.
    pub former_english: String,
    /// What translators have noted.
    pub comments: Vec<String>,
    /// The plural forms of gettext, which are only kept to be written again.
    pub(crate) plural: Option<Plural>,
}

/// The `msgid_plural` of an entry, and its translations from `msgstr[1]` on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Plural {
    pub(crate) english: String,
    pub(crate) translations: Vec<String>,
}

impl Entry {
    /// An entry without a translation.
    #[must_use]
    pub fn new(part: &str, context: &str, english: &str) -> Self {
        let [part, context, english] = [part, context, english].map(str::to_owned);
        Self { part, context, english, ..Self::default() }
    }

    /// Whether it is a message, which has arguments. Only a place has a full stop.
    #[must_use]
    pub fn is_message(&self) -> bool {
        !self.context.contains('.') && !self.context.is_empty()
    }

    /// Whether its translation is shown.
    #[must_use]
    pub fn is_translated(&self) -> bool {
        !self.is_fuzzy && !self.translation.is_empty()
    }

    pub(crate) fn is_header(&self) -> bool {
        self.english.is_empty() && self.context.is_empty()
    }
}

/// What a PO file says.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct File {
    /// The tag of its language in BCP 47; empty if its header has none.
    pub language: String,
    /// Its entries, without the header.
    pub entries: Vec<Entry>,
    /// Its header, which names its translators; empty if it has none.
    pub header: Entry,
}

/// Reads a PO file that is already decoded. `charset::read_po` reads its bytes.
///
/// # Errors
/// The number of the first line that cannot be read, and why.
pub fn read(text: &str) -> Result<File, String> {
    read_all(Parser::new(text, &|bytes| String::from_utf8(bytes.to_vec()).ok()))
}

pub(crate) fn read_all(mut parser: Parser<'_>) -> Result<File, String> {
    let mut file = File::default();
    while let Some(entry) = parser.next_entry()? {
        if !entry.is_header() {
            file.entries.push(entry);
        } else if file.header.translation.is_empty() {
            file.language = language_in(&entry.translation);
            file.header = entry;
        }
    }
    Ok(file)
}

fn language_in(header: &str) -> String {
    tag::from_locale(header.lines().find_map(|line| value_of(line, "Language")).unwrap_or_default())
}

/// The value in a line of the header, if the line has the field with this name.
fn value_of<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (field, value) = line.split_once(':')?;
    field.trim().eq_ignore_ascii_case(name).then_some(value)
}

/// The fields of a header, with this language and UTF-8 as its charset.
fn renewed_header(header: &str, language: &str) -> String {
    let header = if header.is_empty() { NEW_HEADER } else { header };
    let mut lines: Vec<String> = header.lines().map(|line| format!("{line}\n")).collect();
    let mut set = |name: &str, value: &str| {
        let field = format!("{name}: {value}\n");
        match lines.iter_mut().find(|line| value_of(line, name).is_some()) {
            Some(line) => *line = field,
            None => lines.insert(0, field),
        }
    };
    if language_in(header) != language {
        set("Language", &language.replace('-', "_"));
    }
    set("Content-Type", "text/plain; charset=UTF-8");
    lines.concat()
}

/// Writes a PO file for the language with this tag.
#[must_use]
pub fn write(language: &str, entries: &[Entry]) -> String {
    write_with_header(&Entry::default(), language, entries)
}

/// Writes a PO file that keeps the comments and fields of an earlier [`File::header`].
#[must_use]
pub fn write_with_header(header: &Entry, language: &str, entries: &[Entry]) -> String {
    let comment = |comment: &String| format!("# {comment}").trim_end().to_owned() + "\n";
    let mut text: String = header.comments.iter().map(comment).collect();
    let fields = quoted(&renewed_header(&header.translation, language));
    text += &format!("msgid \"\"\nmsgstr {fields}\n");
    for entry in entries {
        text.push('\n');
        text.extend(entry.comments.iter().map(comment));
        if !entry.part.is_empty() {
            text += &format!("#: {}\n", entry.part);
        }
        let has_arguments = entry.is_message() && entry.english.contains('{');
        let flags = [(entry.is_fuzzy, ", fuzzy"), (has_arguments, ", icu-message-format")];
        let flags: String = flags.iter().filter(|flag| flag.0).map(|flag| flag.1).collect();
        if !flags.is_empty() {
            text += &format!("#{flags}\n");
        }
        if !entry.former_english.is_empty() {
            let former = quoted(&entry.former_english).replace('\n', "\n#| ");
            text += &format!("#| msgid {former}\n");
        }
        let [context, english, translation] =
            [&entry.context, &entry.english, &entry.translation].map(|it| quoted(it));
        if !entry.context.is_empty() {
            text += &format!("msgctxt {context}\n");
        }
        text += &format!("msgid {english}\n");
        if let Some(Plural { english, translations }) = &entry.plural {
            text += &format!("msgid_plural {}\nmsgstr[0] {translation}\n", quoted(english));
            for (index, form) in (1..).zip(translations) {
                text += &format!("msgstr[{index}] {}\n", quoted(form));
            }
        } else {
            text += &format!("msgstr {translation}\n");
        }
    }
    text
}

/// A text in quotes, with a line for each of its lines.
fn quoted(text: &str) -> String {
    let line = |line: &str| {
        let escaped = line.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        format!("\"{}\"", escaped.replace(|it: char| it.is_control() && it != '\t', ""))
    };
    match text.contains('\n') {
        true => text.split_inclusive('\n').fold(line(""), |all, it| all + "\n" + &line(it)),
        false => line(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read_again() {
        let mut entry = Entry::new("raft", "raft-vote", "{node} says \"no\"\\\n\nand goes on");
        (entry.translation, entry.is_fuzzy) = ("{node} 说".to_owned(), true);
        (entry.former_english, entry.comments) = ("one\ntwo".to_owned(), vec!["why?".to_owned()]);
        let entries = vec![entry, Entry::new("", "raft/x.title", "A title")];
        let file = read(&write("zh-Hans", &entries)).expect("it was just written");
        assert_eq!((&*file.language, file.entries), ("zh-Hans", entries));
    }

    #[test]
    fn every_spelling_that_gettext_accepts_gives_the_same_entry() {
        for text in [
            r#"msgid"a"msgstr"S" "í" # a remark"#,
            "domain \"x\"\nmsgid\n\"a\"\nmsgstr\n\n\"S\"\n\n\t\"í\"\x0c",
            "msgid \\\n\"a\"\nmsgstr \"S\\\ní\"",
            r#"msgid "\141" msgstr "\x53\303" "\xAD""#,
            "msgid \"a\u{1}\" msgstr \"\\a\\b\\f\\v\\rSí\\0\"",
        ] {
            let entry = Entry { translation: "Sí".to_owned(), ..Entry::new("", "", "a") };
            assert_eq!(read(text).map(|file| file.entries), Ok(vec![entry]), "{text}");
        }
    }

    #[test]
    fn plurals_and_obsolete_entries_are_kept() {
        let text = "#~| msgctxt \"\"\n#~| \"c\"\n#~| msgid \"old\"\n\
                    #~msgid \"b\"\n#~\tmsgstr \"B\"\n\
                    msgid \"a\" msgid_plural \"as\" msgstr[0] \"A\" msgstr [ 1 ] \"As\"";
        let entries = read(text).expect("it is sound").entries;
        assert!(!entries[0].is_translated() && entries[1].is_translated());
        assert_eq!((&*entries[0].former_english, &*entries[0].translation), ("old", "B"));
        let end = "msgid \"a\"\nmsgid_plural \"as\"\nmsgstr[0] \"A\"\nmsgstr[1] \"As\"\n";
        assert!(write("fr", &entries).ends_with(end));
    }

    #[test]
    fn a_file_is_read_as_editors_save_it() {
        let text = "\u{feff}#, fuzzy\r\nmsgid \"\"\r\nmsgstr \"Language: pt_BR\\n\"\r\n\r\n\
                    #, fuzzy\r\n#~ msgid \"gone\"\r\n#~ msgstr \"foi\"\r\n\r\n\
                    msgctxt \"a\"\r\nmsgid  \"One \"\r\n  \"vote\" \r\nmsgstr \"Um voto\"";
        let file = read(text).expect("it is sound");
        let entry = Entry { translation: "Um voto".to_owned(), ..Entry::new("", "a", "One vote") };
        assert_eq!((&*file.language, &file.entries[1..]), ("pt-BR", &[entry][..]));
        assert_eq!(file.entries[0].translation, "foi");
    }

    #[test]
    fn a_flaw_is_named_with_its_line() {
        for (text, error) in [
            ("msgid \"a\"\nmsgstr “b”", "line 2: the text must stand between"),
            ("msgid \"a\"\r\nmsgtxt \"b\"", "line 2: this is not a line"),
            ("msgid \"a\"\nmsgstr \"b", "line 2: the text must stand between"),
            ("msgid \"a\"\nmsgstr \"b\"c\"", "line 2: a double quote"),
            ("msgid \"a\"\n\nmsgid \"b\"", "line 3: the entry before it"),
            ("msgid \"a\"", "line 1: msgstr is missing"),
            ("msgid \"\\q\"", "line 1: this is not an escape"),
            ("msgid \"\\363\"\n\n", "line 1: the text is not in the charset"),
            ("msgid \"a\" msgid_plural \"b\"\nmsgstr[1] \"c\"", "line 2: msgid_plural must"),
            ("\"", "line 1: a text stands outside"),
        ] {
            assert!(read(text).is_err_and(|it| it.starts_with(error)), "{:?}", read(text));
        }
    }
}
