//! Splits a line into words, and reads them one phrase at a time.
//!
//! Capitals of keywords, commas, brackets, "and" and a final full stop make no difference.

pub(crate) use super::prose::plain_letter;
use crate::base::limits::WORDS_MAX;
use crate::base::wording::quoted;

/// A word. `x = 3` is the single word `x=3`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Word {
    pub(crate) text: String,
    /// In quotation marks it is never a keyword.
    is_quoted: bool,
    /// What separates it from the word before.
    pub(super) gap: Gap,
}

/// What separates two words. Of several, the last in this order counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Gap {
    Space,
    And,
    /// Or a semicolon.
    Comma,
    Bracket,
}

/// The words that are left to read.
#[derive(Clone, Copy)]
pub(crate) struct Words<'a>(pub(crate) &'a [Word]);

/// The words of a line, without its comment.
///
/// # Errors
/// If there are too many.
pub(crate) fn split(line: &str) -> Result<Vec<Word>, String> {
    let plain: String = line.chars().map(plain_letter).collect();
    let (mut rest, mut words) = (plain.as_str(), Vec::new());
    loop {
        let between;
        (between, rest) = rest.split_at(rest.len() - rest.trim_start_matches(separates).len());
        if between.ends_with(' ') && rest.starts_with("// ") {
            break;
        }
        let Some(first) = rest.chars().next().filter(|first| *first != '#') else { break };
        let quotation =
            rest[first.len_utf8()..].split_once(first).filter(|_| "\"'".contains(first));
        let (text, after) = quotation.unwrap_or_else(|| match first {
            '|' | ':' | '=' => rest.split_at(1),
            _ => rest.split_at(rest.find(ends_word).unwrap_or(rest.len())),
        });
        let gap = gap_after(words.last(), between);
        push(&mut words, Word { text: text.to_owned(), is_quoted: quotation.is_some(), gap });
        if words.len() > WORDS_MAX {
            return Err(format!("a line has at most {WORDS_MAX} words"));
        }
        rest = after;
    }
    if let Some(last) = words.last_mut().filter(|last| !last.is_quoted) {
        last.text.truncate(last.text.trim_end_matches(['.', '!']).len());
    }
    words.retain(|word| !(word.is("and") || word.is("&") || word.is("")));
    Ok(words)
}

/// Like [`split`], but what stands between straight quotation marks keeps its typography, since it
/// has to match a text of the run.
pub(crate) fn split_exactly(line: &str) -> Result<Vec<Word>, String> {
    let (mut rest, mut words) = (line, Vec::new());
    while let Some((before, after)) = rest.split_once('"')
        && let Some((text, after)) = after.split_once('"')
        && ![" #", " //", " '"].iter().any(|mark| before.contains(mark))
        && words.len() < WORDS_MAX
    {
        words.extend(split(before)?);
        words.push(Word { text: text.to_owned(), is_quoted: true, gap: Gap::Space });
        rest = after;
    }
    words.extend(split(rest)?);
    Ok(words)
}

fn gap_after(word: Option<&Word>, between: &str) -> Gap {
    let gap = if between.contains(['(', ')', '[', ']']) {
        Gap::Bracket
    } else if between.contains([',', ';']) {
        Gap::Comma
    } else {
        Gap::Space
    };
    match word {
        Some(word) if word.is("and") || word.is("&") => gap.max(word.gap).max(Gap::And),
        _ => gap,
    }
}

/// Adds a word. It joins the sides of `=`, spells out "isn't", and drops the ending of "A's".
fn push(words: &mut Vec<Word>, mut word: Word) {
    if let Some(last) = words.last_mut()
        && (word.is("=") || last.text.ends_with('='))
    {
        last.text += &word.text;
        return;
    }
    let without = |ending: &str| word.text.strip_suffix(ending).filter(|_| !word.is_quoted);
    let (negated, owner) = (without("n't").map(str::len), without("'s").map(str::len));
    word.text.truncate(negated.or(owner).unwrap_or(word.text.len()));
    words.push(word);
    words.extend(negated.map(|_| Word::plain("not".to_owned())));
}

fn separates(letter: char) -> bool {
    " ,;()[]".contains(letter)
}

fn ends_word(letter: char) -> bool {
    separates(letter) || "|:=".contains(letter)
}

impl Word {
    pub(crate) fn plain(text: String) -> Self {
        Self { text, is_quoted: false, gap: Gap::Space }
    }

    /// Its text, unless it is in quotation marks.
    pub(super) fn unquoted(&self) -> Option<&str> {
        (!self.is_quoted).then_some(&self.text)
    }

    /// Whether it is this keyword.
    pub(crate) fn is(&self, keyword: &str) -> bool {
        !self.is_quoted && self.text.eq_ignore_ascii_case(keyword)
    }

    /// Its number, in digits or as a small word.
    pub(crate) fn number(&self) -> Option<u64> {
        let small = "zero one two three four five six seven eight nine ten".split(' ');
        let spelled = (0..).zip(small).find(|(_, word)| self.is(word));
        self.text.parse().ok().or(spelled.map(|(number, _)| number))
    }
}

impl<'a> Words<'a> {
    pub(crate) fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn next(&mut self) -> Option<&'a Word> {
        self.0.split_off_first()
    }

    /// Reads a phrase if it comes next. `a|b c` is either `a` or `b c`.
    pub(crate) fn take(&mut self, phrases: &str) -> bool {
        let length = phrases.split('|').find_map(|phrase| self.length_of(phrase));
        self.0 = &self.0[length.unwrap_or(0)..];
        length.is_some()
    }

    fn length_of(self, phrase: &str) -> Option<usize> {
        let mut words = self.0.iter();
        let comes = |keyword| words.next().is_some_and(|word| word.is(keyword));
        phrase.split(' ').all(comes).then(|| phrase.split(' ').count())
    }

    /// Whether the words are one of these phrases, and nothing else.
    pub(crate) fn are(self, phrases: &str) -> bool {
        phrases.split('|').any(|phrase| self.length_of(phrase) == Some(self.0.len()))
    }

    /// The words before and after the first of these phrases.
    pub(crate) fn split_at(self, phrases: &str) -> Option<(Self, Self)> {
        (0..self.0.len()).find_map(|index| {
            let mut after = Self(&self.0[index..]);
            after.take(phrases).then_some((Self(&self.0[..index]), after))
        })
    }

    /// Removes one of these phrases from the end.
    pub(crate) fn take_end(&mut self, phrases: &str) -> bool {
        let start = (0..self.0.len()).find(|index| Self(&self.0[*index..]).are(phrases));
        self.0 = &self.0[..start.unwrap_or(self.0.len())];
        start.is_some()
    }

    pub(crate) fn take_number(&mut self) -> Option<u64> {
        let number = self.0.first()?.number()?;
        self.next();
        Some(number)
    }

    /// Reads the longest name of up to four words for which `find` has a result.
    pub(crate) fn take_name<T>(&mut self, find: impl Fn(&str) -> Option<T>) -> Option<T> {
        let found = |length: usize| Some((length, find(&Self(&self.0[..length]).text())?));
        let (length, found) = (1..=self.0.len().min(4)).rev().find_map(found)?;
        self.0 = &self.0[length..];
        Some(found)
    }

    /// The next word, or nothing at the end.
    pub(crate) fn first_text(self) -> &'a str {
        self.0.first().map_or("", |word| &word.text)
    }

    pub(crate) fn text(self) -> String {
        self.0.iter().map(|word| word.text.as_str()).collect::<Vec<_>>().join(" ")
    }

    /// The text with what stood between its numbers, as in `2,5%` or `between 1 and 4`.
    pub(crate) fn written(self) -> String {
        let mut text = String::new();
        for word in self.0 {
            let is_digit = |letter: char| letter.is_ascii_digit();
            let is_number = word.text.starts_with(is_digit);
            text += match word.gap {
                _ if text.is_empty() => "",
                Gap::Comma if is_number && text.ends_with(is_digit) => ",",
                Gap::And if is_number => " and ",
                _ => " ",
            };
            text += &word.text;
        }
        text
    }

    /// The result, if nothing is left to read.
    pub(crate) fn finish<T>(self, result: T) -> Result<T, String> {
        match self.is_empty() {
            true => Ok(result),
            false => Err(format!("{} is not understood here", quoted(&self.written()))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(line: &str) -> Vec<String> {
        split(line).expect("it is short").into_iter().map(|word| word.text).collect()
    }

    #[test]
    fn punctuation_and_typography_make_no_difference() {
        assert_eq!(texts("Partition A, B and C|D."), ["Partition", "A", "B", "C", "|", "D"]);
        assert_eq!(texts("write x ＝ 3 at 甲。"), ["write", "x=3", "at", "甲"]);
        assert_eq!(texts("propose “this and that” # why"), ["propose", "this and that"]);
        assert_eq!(texts("A’s timer isn’t (3.1)"), ["A", "timer", "is", "not", "3.1"]);
    }
}
