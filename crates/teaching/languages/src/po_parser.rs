//! The syntax of PO files, as gettext reads it: keywords and strings of C, with any spaces, line
//! breaks and comments between them.

use crate::po::{Entry, Plural};

/// Decodes the bytes that escapes such as `\363` denote; `None` if they are not text.
pub(crate) type Decode<'a> = &'a dyn Fn(&[u8]) -> Option<String>;

type Parsed<T> = Result<T, &'static str>;

const NO_QUOTES: &str = "the text must stand between straight double quotes";
const NOT_IN_CHARSET: &str = "the text is not in the charset that the header names";

/// Reads one entry after another.
pub(crate) struct Parser<'a> {
    text: &'a str,
    rest: &'a str,
    decode: Decode<'a>,
    /// Whether U+FFFD marks bytes that could not be decoded. Comments and the header may have some.
    pub(crate) is_lossy: bool,
    /// The comments for the next entry, without their `#`.
    comments: Vec<&'a str>,
    /// Whether the current line begins with `#~`.
    is_obsolete: bool,
}

impl<'a> Parser<'a> {
    pub(crate) fn new(text: &'a str, decode: Decode<'a>) -> Self {
        Self { text, rest: text, decode, is_lossy: false, comments: Vec::new(), is_obsolete: false }
    }

    /// The next entry, which may be the header. An error names its line.
    pub(crate) fn next_entry(&mut self) -> Result<Option<Entry>, String> {
        self.entry().map_err(|cause| {
            let before = self.text[..self.text.len() - self.rest.len()].replace("\r\n", "\n");
            format!("line {}: {cause}", before.split(['\n', '\r']).count())
        })
    }

    fn entry(&mut self) -> Parsed<Option<Entry>> {
        self.skip_blanks();
        while self.field("domain")?.is_some() {}
        if self.rest.is_empty() {
            return Ok(None);
        }
        let mut entry = self.entry_from_comments();
        let start = self.rest;
        entry.context = self.field("msgctxt")?.unwrap_or_default();
        entry.english = self.field("msgid")?.ok_or_else(|| self.unexpected())?;
        if let Some(english) = self.field("msgid_plural")? {
            entry.translation = self.plural_form(0)?.ok_or_else(|| self.unexpected())?;
            let mut translations = Vec::new();
            while let Some(form) = self.plural_form(translations.len() + 1)? {
                translations.push(form);
            }
            entry.plural = Some(Plural { english, translations });
        } else {
            entry.translation = self.field("msgstr")?.ok_or_else(|| self.unexpected())?;
        }
        let is_damaged = |text: &str| text.contains(char::REPLACEMENT_CHARACTER);
        if self.is_lossy
            && !entry.is_header()
            && (is_damaged(&entry.english) || is_damaged(&entry.translation))
        {
            self.rest = &start[start.find(char::REPLACEMENT_CHARACTER).unwrap_or(0)..];
            return Err(NOT_IN_CHARSET);
        }
        Ok(Some(entry))
    }

    fn entry_from_comments(&mut self) -> Entry {
        // Tools comment out an entry whose text is gone. It is a translator's work, but not shown.
        let mut entry = Entry { is_fuzzy: self.is_obsolete, ..Entry::default() };
        let mut former = String::new();
        for comment in self.comments.drain(..) {
            match comment.trim_start_matches('~').split_at_checked(1) {
                Some(("," | "!", flags)) => {
                    entry.is_fuzzy |= flags.split([',', ' ', '\t']).any(|flag| flag == "fuzzy");
                }
                Some((":", part)) => part.trim().clone_into(&mut entry.part),
                Some(("|", line)) => former += line,
                Some((".", _)) => {}
                _ => entry.comments.push(comment.trim().to_owned()),
            }
        }
        if entry.comments.iter().all(String::is_empty) {
            entry.comments.clear();
        }
        // The former text only helps the translator, so a flaw in it is no error.
        let mut former = Parser::new(former.trim(), self.decode);
        let english = former.field("msgctxt").and_then(|_| former.field("msgid"));
        entry.former_english = english.ok().flatten().unwrap_or_default();
        entry
    }

    /// Why the file cannot continue as it does.
    fn unexpected(&self) -> &'static str {
        match self.word() {
            "msgctxt" | "msgid" => "the entry before it has no msgstr",
            "msgstr" => "msgstr has no msgid",
            _ if self.rest.is_empty() => "msgstr is missing",
            _ if self.rest.starts_with('"') => "a text stands outside an entry",
            _ => "this is not a line of a PO file",
        }
    }

    /// The text of `msgstr[index]`, if a `msgstr` is next.
    fn plural_form(&mut self, index: usize) -> Parsed<Option<String>> {
        if !self.take("msgstr") {
            return Ok(None);
        }
        if self.take("[") && self.take(&index.to_string()) && self.take("]") {
            return self.strings().map(Some);
        }
        Err("msgid_plural must be followed by msgstr[0], msgstr[1] and so on")
    }

    /// The text behind a keyword, if that keyword is next.
    fn field(&mut self, keyword: &str) -> Parsed<Option<String>> {
        if self.word() == keyword && self.take(keyword) {
            return self.strings().map(Some);
        }
        Ok(None)
    }

    /// Joins adjacent strings. Control characters are dropped, because packs use them as markers.
    fn strings(&mut self) -> Parsed<String> {
        if !self.rest.starts_with('"') {
            return Err(NO_QUOTES);
        }
        // The bytes of one character may be spread over escapes, ASCII and several strings.
        let (mut text, mut bytes) = (String::new(), Vec::new());
        let mut end = self.rest;
        while let Some(inside) = self.rest.strip_prefix('"') {
            self.rest = inside;
            loop {
                match self.character()? {
                    '"' => break,
                    '\\' => bytes.push(self.escape()?),
                    ascii @ '\0'..='\x7f' => bytes.push(ascii as u8),
                    other => {
                        text += &(self.decode)(&bytes).ok_or(NOT_IN_CHARSET)?;
                        text.push(other);
                        bytes.clear();
                    }
                }
            }
            if !self.word().is_empty() && !self.rest.starts_with("msg") {
                return Err("a double quote inside a text must be written \\\"");
            }
            end = self.rest;
            self.skip_blanks();
        }
        let Some(last) = (self.decode)(&bytes) else {
            self.rest = end;
            return Err(NOT_IN_CHARSET);
        };
        text += &last;
        text.retain(|letter| !letter.is_control() || matches!(letter, '\n' | '\t'));
        Ok(text)
    }

    /// The next character of a string.
    fn character(&mut self) -> Parsed<char> {
        self.skip_escaped_line_breaks();
        let letter = self.rest.chars().next().filter(|it| *it != '\n').ok_or(NO_QUOTES)?;
        // An error at the end of a line must name that line.
        if letter == '\r' && self.rest.starts_with("\r\n") {
            return Err(NO_QUOTES);
        }
        self.rest = &self.rest[letter.len_utf8()..];
        Ok(letter)
    }

    /// The byte that is written behind a backslash.
    fn escape(&mut self) -> Parsed<u8> {
        const UNKNOWN: &str = "this is not an escape such as \\n; write a backslash as \\\\";
        if let Some(byte) = self.number(8, 3) {
            return Ok(byte);
        }
        Ok(match self.character()? {
            'a' => 0x07,
            'b' => 0x08,
            't' => b'\t',
            'n' => b'\n',
            'v' => 0x0b,
            'f' => 0x0c,
            'r' => b'\r',
            '"' => b'"',
            '\\' => b'\\',
            'x' => self.number(16, usize::MAX).ok_or(UNKNOWN)?,
            _ => return Err(UNKNOWN),
        })
    }

    /// The lowest byte of the number that is next.
    fn number(&mut self, radix: u32, digits_max: usize) -> Option<u8> {
        let digits = self.rest.chars().take(digits_max).map_while(|it| it.to_digit(radix));
        self.rest = &self.rest[digits.clone().count()..];
        u8::try_from(digits.reduce(|value, digit| (value * radix + digit) % 256)?).ok()
    }

    fn word(&self) -> &'a str {
        self.rest.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or_default()
    }

    /// Moves past a token if it is next.
    fn take(&mut self, token: &str) -> bool {
        let Some(rest) = self.rest.strip_prefix(token) else { return false };
        self.rest = rest;
        self.skip_blanks();
        true
    }

    /// Moves to the next token, and collects the comments before it.
    fn skip_blanks(&mut self) {
        loop {
            self.skip_escaped_line_breaks();
            let Some(letter) = self.rest.chars().next() else { return };
            let rest = &self.rest[letter.len_utf8()..];
            if letter.is_whitespace() || letter == '\u{feff}' {
                self.is_obsolete &= !matches!(letter, '\n' | '\r');
                self.rest = rest;
            } else if letter != '#' {
                return;
            } else if rest.starts_with('~') && !rest[1..].starts_with(['|', '~']) {
                (self.rest, self.is_obsolete) = (&rest[1..], true);
            } else {
                let (comment, rest) = rest.split_at(rest.find(['\n', '\r']).unwrap_or(rest.len()));
                self.comments.push(comment);
                self.rest = rest;
            }
        }
    }

    fn skip_escaped_line_breaks(&mut self) {
        while let [b'\\', b'\n', rest @ ..] | [b'\\', b'\r', b'\n', rest @ ..] =
            self.rest.as_bytes()
        {
            self.rest = &self.rest[self.rest.len() - rest.len()..];
        }
    }
}
