//! Reads an object as Node prints it, which is how JavaScript's console exporter shows a span.
//!
//! It is neither JSON nor JSON5: it has `undefined`, names of classes before braces, `[Object]` for
//! what lies too deep, `... 3 more items`, and long texts in pieces that are joined by `+`.

use serde_json::{Map, Value};

/// How deeply an object may be nested.
const DEPTH_MAX: usize = 64;
const QUOTES: [char; 3] = ['\'', '"', '`'];

/// Whether a text begins with a brace and a key without quotes.
pub(super) fn begins(text: &str) -> bool {
    let Some(inside) = text.strip_prefix('{').map(str::trim_start) else { return false };
    let after_key = inside.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || it == '_');
    after_key.len() < inside.len() && after_key.starts_with(':')
}

/// The object at the beginning of a text, if it is whole, and how many bytes were read.
pub(super) fn read(text: &str) -> (Option<Value>, usize) {
    let mut reader = Reader { rest: text };
    (reader.value(DEPTH_MAX), text.len() - reader.rest.len())
}

struct Reader<'t> {
    rest: &'t str,
}

impl<'t> Reader<'t> {
    fn value(&mut self, depth_left: usize) -> Option<Value> {
        let depth_left = depth_left.checked_sub(1)?;
        self.skip_blanks();
        if self.rest.starts_with(QUOTES) {
            let mut text = self.quoted()?;
            while self.take('+') {
                text.push_str(&self.quoted()?);
            }
            return Some(text.into());
        }
        // Before a bracket this is the name of a class.
        let word = self.word(&[',', '{', '}', '[', ']', '\n']);
        if let Some(rest) = self.rest.strip_prefix('{') {
            self.rest = rest;
            self.object(depth_left)
        } else if let Some(rest) = self.rest.strip_prefix('[') {
            self.rest = rest;
            self.list(depth_left)
        } else {
            (!word.is_empty()).then(|| serde_json::from_str(word).unwrap_or(Value::Null))
        }
    }

    fn object(&mut self, depth_left: usize) -> Option<Value> {
        let mut fields = Map::new();
        while !self.take('}') {
            let key = match self.rest.starts_with(QUOTES) {
                true => self.quoted()?,
                false => self.word(&[':', ',', '{', '}', '\n']).to_owned(),
            };
            // The entries of a `Map` have an arrow.
            let has_colon = self.take(':') || (self.take('=') && self.take('>'));
            fields.insert(has_colon.then_some(key)?, self.value(depth_left)?);
            if !self.take(',') && !self.rest.starts_with('}') {
                return None;
            }
        }
        Some(fields.into())
    }

    fn list(&mut self, depth_left: usize) -> Option<Value> {
        let mut items = Vec::new();
        while !self.take(']') {
            items.push(self.value(depth_left)?);
            if !self.take(',') && !self.rest.starts_with(']') {
                return None;
            }
        }
        Some(items.into())
    }

    /// A text in quotes, which ends within its line.
    fn quoted(&mut self) -> Option<String> {
        self.skip_blanks();
        let mut letters = self.rest.chars();
        let quote = letters.next().filter(|first| QUOTES.contains(first))?;
        let mut text = String::new();
        loop {
            match letters.next().filter(|letter| *letter != '\n')? {
                letter if letter == quote => break,
                '\\' => text.push(letters.next().map(|it| if it == 'n' { '\n' } else { it })?),
                letter => text.push(letter),
            }
        }
        self.rest = letters.as_str();
        Some(text)
    }

    fn word(&mut self, ends: &[char]) -> &'t str {
        let (word, rest) = self.rest.split_at(self.rest.find(ends).unwrap_or(self.rest.len()));
        self.rest = rest;
        word.trim_end()
    }

    fn take(&mut self, sign: char) -> bool {
        self.skip_blanks();
        self.rest.strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    fn skip_blanks(&mut self) {
        self.rest = self.rest.trim_start();
        while self.rest.starts_with("//") {
            self.word(&['\n']);
            self.rest = self.rest.trim_start();
        }
    }
}
