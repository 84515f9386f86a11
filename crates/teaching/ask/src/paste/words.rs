//! The words of a line.

use super::keys::{Key, mentions_fault, plain};
use faultline_scenario::{is_dash, is_invisible};
use percent_encoding::{percent_decode_str, percent_encode_byte};

/// What a cell shows if it is known to hold nothing.
pub(crate) const NOTHING: &str = "–";

/// What a link of format 1 never has as a name or a value, so this list must not change.
pub(super) const BLANKS_OF_LINKS: [&str; 7] =
    ["none", "nil", "null", "nothing", "nobody", "empty", "n/a"];
const MORE_BLANKS: [&str; 9] =
    ["ninguno", "ninguna", "nada", "nadie", "nulo", "vacio", "vacia", "无", "空"];
/// What a word that stands for a tuple begins and ends with.
pub(super) const TUPLE: char = '\u{e000}';
/// How many characters the longest key in a script without spaces has.
const KEY_CHARACTERS: usize = 6;

/// The text with the characters of a keyboard in the place of typeset ones.
pub(crate) fn normalised(text: &str) -> String {
    let shifted = |letter, from, to| char::from_u32(letter as u32 - from as u32 + to as u32);
    let ordinary = |letter: char| match letter {
        '\r' | '\u{b}' | '\u{c}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        '\n' | '\t' => Some(letter),
        '！'..='～' => shifted(letter, '！', '!'),
        '₀'..='₉' => shifted(letter, '₀', '0'),
        '│' | '┃' | '║' => Some('|'),
        '\u{2500}'..='\u{257f}' => Some('-'),
        '、' => Some(','),
        '。' => Some('.'),
        '〈' | '《' => Some('⟨'),
        '〉' | '》' => Some('⟩'),
        '【' => Some('['),
        '】' => Some(']'),
        '“' | '”' | '„' => Some('"'),
        _ if is_dash(letter) => Some('-'),
        _ if letter.is_whitespace() => Some(' '),
        _ if is_invisible(letter) || letter.is_control() => None,
        _ => Some(letter),
    };
    text.replace("\r\n", "\n").chars().filter_map(ordinary).collect()
}

/// The words of a line. A key of two words, such as `voted for`, is one.
pub(super) fn split(line: &str) -> Vec<String> {
    let separates =
        |it: char| it.is_whitespace() || ",;:|=()[]{}<>⟨〈⟩〉\"'‘’`*•@&\\$→".contains(it);
    let line = line.replace("<-", "←").replace("->", " ");
    let parts = line.split(separates).map(|it| it.strip_suffix('.').unwrap_or(it));
    let mut words: Vec<String> = Vec::new();
    for word in parts.flat_map(pieces).filter(|word| !word.is_empty()) {
        match words.last_mut().filter(|last| last.len() > 2 && word.len() > 1 && !is_blank(word)) {
            Some(last) if Key::of(&format!("{last}{word}")).is_some() => last.push_str(word),
            _ => words.push(word.to_owned()),
        }
    }
    words
}

/// Whether a character is a symbol, or of a script that has no spaces between its words.
pub(super) fn is_unspaced(letter: char) -> bool {
    letter >= '†' && letter != TUPLE
}

/// Sets the keys in `S1已宕机` or `任期3` apart. A name such as `节点1` stays whole.
fn pieces(word: &str) -> Vec<&str> {
    let (mut cuts, mut rest) = (vec![0], word);
    while let Some(start) = rest.find(is_unspaced) {
        let run = &rest[start..];
        let mut at = word.len() - run.len();
        let (run, after) = run.split_at(run.find(|it| !is_unspaced(it)).unwrap_or(run.len()));
        for key in keys_of_run(run).unwrap_or_default() {
            cuts.push(at);
            at += key.len();
            let begins_name = matches!(Key::of(key), Some(Key::Node | Key::Leader | Key::Role));
            cuts.extend((!begins_name).then_some(at));
        }
        rest = after;
    }
    cuts.push(word.len());
    cuts.windows(2).map(|cut| &word[cut[0]..cut[1]]).collect()
}

/// The keys of which a run of characters consists, if it has nothing else.
fn keys_of_run(mut run: &str) -> Option<Vec<&str>> {
    let mut keys = Vec::new();
    while !run.is_empty() {
        let ends = run.char_indices().take(KEY_CHARACTERS).map(|(at, it)| at + it.len_utf8());
        let is_known = |word: &str| Key::of(word).is_some() || MORE_BLANKS.contains(&word);
        let (key, rest) = run.split_at(ends.filter(|end| is_known(&run[..*end])).max()?);
        keys.push(key);
        run = rest;
    }
    Some(keys)
}

/// Whether a word says that a field is not known.
pub(super) fn is_unknown(word: &str) -> bool {
    matches!(word, "" | "?")
}

/// Whether a word says that there is nothing, or that nothing is known.
pub(crate) fn is_blank(word: &str) -> bool {
    word.chars().all(|it| "-_?⊥∅".contains(it))
        || BLANKS_OF_LINKS.iter().any(|it| word.eq_ignore_ascii_case(it))
        || MORE_BLANKS.contains(&plain(word).as_str())
}

pub(super) fn starts_with_digit(word: &str) -> bool {
    word.starts_with(|it: char| it.is_ascii_digit())
}

/// Whether a word has the form of an entry: `3`, `T3` or a tuple.
pub(super) fn is_entry(word: &str) -> bool {
    starts_with_digit(word.strip_prefix(['t', 'T', TUPLE]).unwrap_or(word))
}

/// A name or a value as one word that is no key, with escapes as in a URL where it needs them.
pub(super) fn escaped(text: &str) -> String {
    let word = with_escapes(text, Key::of(text).is_some() || is_blank(text));
    if split(&word) == [word.as_str()] && !mentions_fault(&word) {
        word
    } else {
        with_escapes(text, true)
    }
}

fn with_escapes(text: &str, is_reserved: bool) -> String {
    let mut word = String::new();
    for letter in text.chars().map(String::from) {
        if !is_reserved
            && letter.starts_with(char::is_alphanumeric)
            && normalised(&letter) == letter
        {
            word += &letter;
        } else {
            word.extend(letter.bytes().map(percent_encode_byte));
        }
    }
    word
}

/// Undoes [`escaped`].
pub(super) fn unescaped(word: &str) -> String {
    String::from_utf8(percent_decode_str(word).collect()).unwrap_or_else(|_| word.to_owned())
}
