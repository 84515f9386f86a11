//! Finds where the forms of EDN begin and end, without reading them.
//!
//! Jepsen prints errors with Clojure's printer, which writes more than EDN: `#"a+"`, `##Inf`,
//! `#'a/b`, `#<Object …>`. No parser of EDN accepts these, so only the fields that a verdict needs
//! are given to one (`edn_value.rs`).

/// How deeply brackets may be nested.
const NESTING_MAX: usize = 500;

/// The kind of a token.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Token {
    /// An opening bracket, with the one that closes it.
    Open(char),
    Close(char),
    /// `#inst`, `#jepsen.history.Op`: it belongs to the form after it.
    Tag,
    /// `#_`: the form after it does not count.
    Discard,
    Text,
    /// A number, a keyword, a symbol, a character, or an object that cannot be read.
    Atom,
}

/// A cursor in a text. After an error it is at the token that is wrong, or after it.
#[derive(Clone, Copy)]
pub(super) struct Forms<'t> {
    pub(super) rest: &'t str,
}

impl<'t> Forms<'t> {
    /// The next form with its tags; `None` before a closing bracket and at the end.
    pub(super) fn form(&mut self) -> Result<Option<&'t str>, String> {
        if !self.has_form()? {
            return Ok(None);
        }
        let start = self.rest;
        self.skip_form()?;
        Ok(Some(&start[..start.len() - self.rest.len()]))
    }

    /// Goes to the next form, past those that are discarded, and says whether there is one.
    pub(super) fn has_form(&mut self) -> Result<bool, String> {
        let mut discarded = 0_usize;
        loop {
            self.skip_blanks();
            if let Some(rest) = self.rest.strip_prefix("#_") {
                (self.rest, discarded) = (rest, discarded + 1);
            } else if discarded > 0 {
                self.skip_form()?;
                discarded -= 1;
            } else {
                return Ok(!self.rest.is_empty() && !self.rest.starts_with([')', ']', '}']));
            }
        }
    }

    /// Enters the next form if, after its tags, it begins with one of these brackets. Returns the
    /// bracket that closes it.
    pub(super) fn enter(&mut self, brackets: &[&str]) -> Result<Option<char>, String> {
        let mut ahead = *self;
        loop {
            match ahead.token()? {
                Some((Token::Tag, _)) => {}
                Some((Token::Open(closing), bracket)) if brackets.contains(&bracket) => {
                    *self = ahead;
                    return Ok(Some(closing));
                }
                _ => return Ok(None),
            }
        }
    }

    /// Leaves a form of which all parts are read.
    pub(super) fn leave(&mut self, closing: char) -> Result<(), String> {
        match self.token()? {
            Some((Token::Close(found), _)) if found == closing => Ok(()),
            Some((_, found)) => Err(format!("expected “{closing}”, but found “{found}”")),
            None => Err(format!("“{closing}” is missing; is the file cut off?")),
        }
    }

    /// The next token; `None` at the end.
    pub(super) fn token(&mut self) -> Result<Option<(Token, &'t str)>, String> {
        self.skip_blanks();
        let rest = self.rest;
        let word_from = |start: usize| {
            let is_end = |letter: char| is_blank(letter) || "()[]{}\";".contains(letter);
            rest[start..].find(is_end).map_or(rest.len(), |length| start + length)
        };
        let mut letters = rest.chars();
        let Some(first) = letters.next() else { return Ok(None) };
        let (token, length) = match (first, letters.next()) {
            ('(', _) => (Token::Open(')'), 1),
            ('[', _) => (Token::Open(']'), 1),
            ('{', _) => (Token::Open('}'), 1),
            ('#', Some('{')) => (Token::Open('}'), 2),
            (')' | ']' | '}', _) => (Token::Close(first), 1),
            ('"', _) => (Token::Text, text_length(rest)?),
            ('#', Some('"')) => (Token::Atom, 1 + text_length(&rest[1..])?),
            ('#', Some('_')) => (Token::Discard, 2),
            ('#', Some('<')) => (Token::Atom, unreadable_length(rest)?),
            ('#', Some('#' | '\'')) => (Token::Atom, word_from(2)),
            ('#', _) => (Token::Tag, word_from(1)),
            ('\\', Some(letter)) => (Token::Atom, word_from(1 + letter.len_utf8())),
            _ => (Token::Atom, word_from(first.len_utf8())),
        };
        self.rest = &rest[length..];
        Ok(Some((token, &rest[..length])))
    }

    fn skip_form(&mut self) -> Result<(), String> {
        let mut open = Vec::new();
        loop {
            let Some((token, _)) = self.token()? else {
                return Err("the text ends within a form; is the file cut off?".into());
            };
            match token {
                Token::Open(_) if open.len() == NESTING_MAX => {
                    return Err(format!("more than {NESTING_MAX} brackets are open"));
                }
                Token::Open(closing) => open.push(closing),
                Token::Close(found) if open.pop() != Some(found) => {
                    return Err(format!("“{found}” closes no bracket of its kind"));
                }
                Token::Close(_) | Token::Text | Token::Atom if open.is_empty() => return Ok(()),
                _ => {}
            }
        }
    }

    fn skip_blanks(&mut self) {
        self.rest = self.rest.trim_start_matches(is_blank);
        while self.rest.starts_with(';') {
            let end = self.rest.find(['\n', '\r']).unwrap_or(self.rest.len());
            self.rest = self.rest[end..].trim_start_matches(is_blank);
        }
    }
}

fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || letter == ','
}

/// The length of the text in quotes with which `rest` begins.
fn text_length(rest: &str) -> Result<usize, String> {
    let mut bytes = rest.bytes().enumerate().skip(1);
    while let Some((index, byte)) = bytes.next() {
        match byte {
            b'"' => return Ok(index + 1),
            b'\\' => drop(bytes.next()),
            _ => {}
        }
    }
    Err("a text in quotes is not closed; is the file cut off?".into())
}

/// The length of `#<…>`, as Clojure before 1.7 prints an object of Java. It ends within its line.
fn unreadable_length(rest: &str) -> Result<usize, String> {
    let mut open = 0;
    for (index, byte) in rest.bytes().enumerate() {
        match byte {
            b'<' => open += 1_usize,
            b'>' if open == 1 => return Ok(index + 1),
            b'>' => open -= 1,
            b'\n' => break,
            _ => {}
        }
    }
    Err("“#<” is not closed in its line".into())
}
