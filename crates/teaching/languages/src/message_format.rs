//! ICU MessageFormat, which translators' tools know, and the compiled patterns of the lab.
//!
//! A message has text, `{argument}`, `{count, plural, …}` and `{kind, select, …}`, as the Fluent
//! files have. `text_of` in the lab's `build/words.rs` describes a compiled pattern.

use crate::key::CATEGORIES;
use std::collections::BTreeSet;

/// The mark of the arguments in the innermost pattern that a message can have.
const LEVEL_MAX: u8 = 7;

/// A compiled pattern in ICU MessageFormat.
#[must_use]
pub fn from_pattern(pattern: &str) -> String {
    written(pattern, 1, false)
}

fn written(pattern: &str, level: u8, is_in_plural: bool) -> String {
    let mut text = String::new();
    for (place, part) in pattern.split(char::from(level)).enumerate() {
        if place % 2 == 0 {
            write_literal(part, is_in_plural, &mut text);
            continue;
        }
        let parts: Vec<&str> = part.split(char::from(level + 1)).collect();
        let variants = || parts[1..].as_chunks().0.iter().map(|&[key, pattern]| (key, pattern));
        let is_number = |key: &str| key.parse::<u64>().is_ok();
        let is_plural = variants()
            .all(|(key, _)| key.is_empty() || CATEGORIES.contains(&key) || is_number(key));
        text.extend(["{", parts[0]]);
        if parts.len() > 1 {
            text += if is_plural { ", plural," } else { ", select," };
        }
        for (key, variant) in variants() {
            let sign = if is_plural && is_number(key) { " =" } else { " " };
            let key = if key.is_empty() { "other" } else { key };
            text.extend([sign, key, " {", &written(variant, level + 2, is_plural), "}"]);
        }
        text.push('}');
    }
    text
}

fn write_literal(literal: &str, is_in_plural: bool, text: &mut String) {
    let is_special = |letter: char| "{}".contains(letter) || (is_in_plural && letter == '#');
    let mut is_quoted = false;
    let mut letters = literal.chars().peekable();
    while let Some(letter) = letters.next() {
        if letter == '\'' {
            let is_plain = !is_quoted && letters.peek().is_some_and(|it| !"'{}#".contains(*it));
            text.push_str(if is_plain { "'" } else { "''" });
            continue;
        }
        if is_special(letter) != is_quoted {
            text.push('\'');
            is_quoted = !is_quoted;
        }
        text.push(letter);
    }
    text.extend(is_quoted.then_some('\''));
}

/// A message that was read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Message {
    /// The compiled pattern.
    pub pattern: String,
    /// The arguments that it shows or selects by.
    pub arguments: BTreeSet<String>,
    /// Those that it shows.
    pub shown: BTreeSet<String>,
    /// The cases of its selections, each after its argument.
    pub cases: BTreeSet<(String, String)>,
}

/// Reads a message in ICU MessageFormat.
///
/// # Errors
/// What is wrong with it.
pub fn read(text: &str) -> Result<Message, &'static str> {
    let mut reader = Reader { rest: text, message: Message::default() };
    reader.read_pattern(1, None)?;
    if reader.rest.is_empty() { Ok(reader.message) } else { Err("a } has no {") }
}

struct Reader<'a> {
    rest: &'a str,
    message: Message,
}

impl<'a> Reader<'a> {
    fn skip(&mut self, start: &str) -> bool {
        self.rest.strip_prefix(start).map(|rest| self.rest = rest).is_some()
    }

    fn letter(&mut self) -> Option<char> {
        let letter = self.rest.chars().next()?;
        self.rest = &self.rest[letter.len_utf8()..];
        Some(letter)
    }

    /// A name, without the spaces around it.
    fn name(&mut self) -> &'a str {
        let start = self.rest.trim_start();
        let rest =
            start.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || "-_".contains(it));
        self.rest = rest.trim_start();
        &start[..start.len() - rest.len()]
    }

    /// Reads up to a closing brace or the end. `number` is the argument for which `#` stands.
    fn read_pattern(&mut self, level: u8, number: Option<&str>) -> Result<(), &'static str> {
        let mut is_quoted = false;
        while is_quoted || !self.rest.starts_with('}') {
            let Some(letter) = self.letter() else { break };
            let is_special = |it: char| "{}".contains(it) || (number.is_some() && it == '#');
            match (letter, number) {
                ('\'', _) if self.skip("'") => self.message.pattern.push('\''),
                ('\'', _) if is_quoted || self.rest.starts_with(is_special) => is_quoted ^= true,
                ('{', _) if !is_quoted => self.read_argument(level)?,
                ('#', Some(name)) if !is_quoted => self.show(name, level),
                ('\t', _) => self.message.pattern.push(' '),
                _ if letter.is_control() && letter != '\n' => {
                    return Err("it has a control character");
                }
                _ => self.message.pattern.push(letter),
            }
        }
        if is_quoted {
            Err("an apostrophe before a brace must be written ’ or ''")
        } else {
            Ok(())
        }
    }

    fn show(&mut self, name: &str, level: u8) {
        self.message.pattern += &format!("{0}{name}{0}", char::from(level));
        self.message.arguments.insert(name.to_owned());
        self.message.shown.insert(name.to_owned());
    }

    fn read_argument(&mut self, level: u8) -> Result<(), &'static str> {
        let name = self.name();
        if name.is_empty() {
            return Err("a { must be followed by the English name of an argument");
        }
        if self.skip("}") {
            self.show(name, level);
            return Ok(());
        }
        let number = match (self.skip(","), self.name(), self.skip(",")) {
            (true, "plural", true) => Some(name),
            (true, "select", true) => None,
            _ => return Err("an argument is {name}, {name, plural, …} or {name, select, …}"),
        };
        if level >= LEVEL_MAX {
            return Err("at most three selections can be inside each other");
        }
        self.message.arguments.insert(name.to_owned());
        self.message.pattern += &format!("{}{name}", char::from(level));
        let mut has_other = false;
        loop {
            self.rest = self.rest.trim_start();
            if self.skip("}") {
                self.message.pattern.push(char::from(level));
                return if has_other { Ok(()) } else { Err("a selection needs the case `other`") };
            }
            self.skip("=");
            let key = self.name();
            if key.is_empty() || !self.skip("{") {
                return Err("a selection is not closed, or a case lacks its braces");
            }
            has_other |= key == "other";
            self.message.cases.insert((name.to_owned(), key.to_owned()));
            let key = if key == "other" { "" } else { key };
            self.message.pattern += &format!("{0}{key}{0}", char::from(level + 1));
            self.read_pattern(level + 2, number)?;
            if !self.skip("}") {
                return Err("a { has no }");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_written_as_it_was_read() {
        for text in [
            "{node} has {count, plural, =0 {nothing} one {entry '#'1} other {{count} entries}}.",
            "{kind, select, a {it's '{}'} 3 {} other {{x, select, b {#} other {''{x}''}}}}",
        ] {
            assert_eq!(from_pattern(&read(text).expect(text).pattern), text);
        }
    }

    #[test]
    fn the_number_sign_is_the_count_of_its_plural() {
        let [short, long] = ["#", "{ n }"].map(|it| read(&format!("{{n,plural,other{{{it} x}}}}")));
        assert_eq!(short.expect("it is sound"), long.expect("it is sound"));
    }

    #[test]
    fn a_flaw_is_named() {
        let deep = "{a, select, other {".repeat(9);
        for (text, cause) in [
            ("a}", "has no {"),
            ("L'{node} part", "an apostrophe"),
            ("{nodo á}", "an argument is"),
            ("{节点}", "English name"),
            ("{n, plural, one {x}}", "`other`"),
            ("{n, plural, other {x", "has no }"),
            ("{n, plural, other {x}", "not closed"),
            (&deep, "at most three"),
        ] {
            assert!(read(text).is_err_and(|it| it.contains(cause)), "{text}: {:?}", read(text));
        }
    }
}
