//! Tells a script from a scenario file, a diagram, a log or a mail.
//!
//! The page has to know this before it loads the protocol. So each part of the reader is asked
//! whether a line has its form, which needs only the protocol's words. Only lines that none of them
//! knows count against a text, and so a script that plays is recognised whatever its texts say.

use super::lines::{self, SourceLine};
use super::ranges::{self, Range};
use super::words::{self, Word, Words};
use super::{actions, actor_lines, clocks, first_line, messages, role_words, story_lines};
use super::{origin, timing, wrapping};
use crate::base::limits::BYTES_MAX;
use crate::base::vocabulary::Vocabulary;

/// How many lines are looked at.
const LINES_READ: usize = 40;
/// How many lines may follow a doubtful first line, if none of them is understood.
const UNKNOWN_LINES_MAX: usize = 3;

/// Finds the words of the protocol with this id or alias.
pub(super) type FindVocabulary<'a> = &'a dyn Fn(&str) -> Option<&'static Vocabulary>;

/// What a line after the first looks like.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// It decides or checks the run.
    Statement,
    /// It tells the run. The quotations and lists of a mail look the same.
    Story,
    /// It is both a line of a script and one of a diagram, like `view: a b`.
    Shared,
    /// It is not understood, and has the marks of another format.
    Foreign,
    Unknown,
}

/// The first line.
pub(super) struct Opening<'a> {
    line: &'a SourceLine,
    vocabulary: Option<&'static Vocabulary>,
    /// The words after the protocol.
    names: Vec<Word>,
}

/// The name of the protocol that the first line of a script begins with.
#[must_use]
pub fn protocol_name(text: &str, is_protocol: &dyn Fn(&str) -> bool) -> Option<String> {
    let first = lines::all(text).find(|line| line.text_after("title").is_none())?;
    if let Some(written) = origin::written_in(&first) {
        return written.split('/').next().filter(|name| is_protocol(name)).map(str::to_owned);
    }
    let words = first_line::split(&first).ok()?;
    Words(&words).take_name(|name| is_protocol(name).then(|| name.to_owned()))
}

/// Whether a text is meant as a script, be it a wrong one.
#[must_use]
pub fn is_script(text: &str, find: FindVocabulary<'_>) -> bool {
    let lines = Vec::from_iter(lines::all(text).take(LINES_READ));
    if let Some(is_script) = starts_from_scenario(&lines, find) {
        return is_script;
    }
    if lines.first().is_none_or(|first| first.text.len() > BYTES_MAX) {
        return false;
    }
    // The reader explains what is wrong with a script that was numbered or quoted.
    let unmarked = lines.iter().map_while(|line| Some(line.list_mark()?.1));
    let unmarked = Vec::from_iter(lines::all(&Vec::from_iter(unmarked).join("\n")));
    are_script(&lines, find, false)
        || !lines.iter().any(has_link) && are_script(&unmarked, find, true)
}

/// Whether a text whose first line is `from` with a name or a link is a script. A mail can begin
/// with "From" and an address too, so with that capital it takes a line with `at` to tell.
fn starts_from_scenario(lines: &[SourceLine], find: FindVocabulary<'_>) -> Option<bool> {
    let mut lines = lines.iter().filter(|line| !line.is_title());
    let first = lines.next()?;
    let written = origin::written_in(first)?;
    let has_times = lines.clone().any(|line| timing::has_time(&line.text) && !is_sentence(line));
    let may_be_wrapped = written.is_empty() || written.contains("s1=");
    if has_times && may_be_wrapped && lines.clone().next().is_some_and(wrapping::may_be_piece) {
        return Some(true);
    }
    let (protocol, start) = written.split_once('/').unwrap_or((written, ""));
    if !written.contains('=') {
        let is_start = ["sandbox", "playground", "blank"].contains(&&*start.to_ascii_lowercase());
        return (is_start || find(protocol).is_some() && !lines.any(has_link)).then_some(true);
    }
    if written.contains(' ') {
        return None;
    }
    let opening = Opening::of(first, find);
    let is_known = |line| !matches!(opening.form_of(line), Form::Foreign | Form::Unknown);
    let is_prose = lines.clone().next().is_some() && !lines.clone().any(is_known);
    Some(
        written.starts_with("s1=") && !first.text.contains(':')
            || first.text.starts_with("from ") && !is_prose
            || has_times,
    )
}

/// Whether a line has the capital and the punctuation of "At 300 ms the leader is cut off."
fn is_sentence(line: &SourceLine) -> bool {
    line.text.starts_with(char::is_uppercase)
        && line.text.split(' ').any(|word| word.ends_with(['.', ',', '?', '!']))
}

/// If the lines had marks, as those of a log have times, all of them have to be understood.
fn are_script(lines: &[SourceLine], find: FindVocabulary<'_>, had_marks: bool) -> bool {
    let (titles, lines): (Vec<&SourceLine>, Vec<&SourceLine>) =
        lines.iter().partition(|line| line.text_after("title").is_some());
    let Some((first, others)) = lines.split_first() else { return false };
    let opening = Opening::of(first, find);
    let forms = Vec::from_iter(others.iter().map(|line| opening.form_of(line)));
    let count = |form: Form| forms.iter().filter(|it| **it == form).count();
    let [statements, story, foreign, unknown] =
        [Form::Statement, Form::Story, Form::Foreign, Form::Unknown].map(count);
    let is_toml = titles.iter().any(|line| line.text.starts_with("title ="));

    if had_marks || is_toml || opening.is_foreign() {
        let is_understood = statements + story > 0 && foreign + unknown == 0;
        opening.vocabulary.is_some() && is_understood && opening.may_list_nodes()
    } else if foreign > statements {
        false
    } else if opening.vocabulary.is_none() {
        statements > 0 && 2 * (statements + story) > others.len().max(2)
    } else if statements > 0 {
        true
    } else if others.iter().any(|line| has_link(line)) {
        opening.clearly_lists_nodes() && unknown == 0
    } else if opening.first_word().contains(':') {
        story > 0 && unknown == 0
    } else {
        let is_about_nodes = others.iter().any(|line| {
            let text = line.list_mark().map_or(&*line.text, |(_, rest)| rest);
            words::split(text).is_ok_and(|words| opening.begins_with_node(Words(&words)))
        });
        story > 0
            || unknown == 0
            || opening.may_list_nodes() && (is_about_nodes || unknown <= UNKNOWN_LINES_MAX)
    }
}

impl<'a> Opening<'a> {
    pub(super) fn of(line: &'a SourceLine, find: FindVocabulary<'_>) -> Self {
        let words = first_line::split(line).unwrap_or_default();
        let mut words = Words(&words);
        let vocabulary = words.take_name(find);
        Self { line, vocabulary, names: ranges::expanded(words.0) }
    }

    /// Whether it has a protocol, and after that at most nodes.
    pub(super) fn names_protocol(&self) -> bool {
        self.vocabulary.is_some() && self.may_list_nodes() && !self.is_foreign()
    }

    fn first_word(&self) -> &str {
        self.line.text.split(' ').next().unwrap_or_default()
    }

    fn is_foreign(&self) -> bool {
        let has_sign = |word: &Word| word.unquoted().is_some_and(|it| it.contains(['=', '>']));
        self.first_word().contains(['[', '{', '/'])
            || self.names.iter().any(has_sign)
            || has_foreign_mark(self.line)
    }

    /// Whether it is no sentence such as "cache sends m to db", and has no vector clock.
    fn may_list_nodes(&self) -> bool {
        !self.names.iter().any(first_line::is_keyword) && !self.line.text.contains("\":")
    }

    /// Whether it is no heading either, such as "Raft homework".
    fn clearly_lists_nodes(&self) -> bool {
        let is_name = |word: &Word| {
            let is_prose = word.text.len() > 2 && word.text.chars().all(char::is_lowercase);
            !is_prose || role_words::is_role(word)
        };
        match &self.names[..] {
            [] => false,
            [only] => only.number().is_some(),
            names => names.iter().all(is_name),
        }
    }

    pub(super) fn begins_with_node(&self, mut words: Words<'_>) -> bool {
        let is_node = |name: &str| {
            self.names.iter().any(|known| known.text.eq_ignore_ascii_case(name))
                || matches!(ranges::numbered(name), Some(("n" | "N", _)))
        };
        is_node(words.first_text())
            || Range::at_start(words.0).is_some_and(|range| is_node(&range.first))
            || words.take("the leader|leader|all|everyone")
    }

    fn form_of(&self, line: &SourceLine) -> Form {
        let words = words::split(&line.text).unwrap_or_default();
        let is_second = |marks: &str| Words(words.get(1..).unwrap_or_default()).take(marks);
        let (is_story, words) = (story_lines::is_story_line(line), Words(&words));
        if line.caption().is_some() {
            Form::Story
        } else if timing::has_time(&line.text) {
            Form::Statement
        } else if is_second(":|->|-->|→") && (is_story || actions::has_keyword(words)) {
            Form::Shared
        } else if is_story {
            Form::Story
        } else if !is_second("->|-->|→") && self.is_statement(words) {
            Form::Statement
        } else if super::naming::keyword(line).is_some() {
            if is_second(":") { Form::Shared } else { Form::Story }
        } else if has_foreign_mark(line) || line.text_after(self.first_word()).is_some() {
            Form::Foreign
        } else {
            Form::Unknown
        }
    }

    /// Whether it is like `A pings B`. A diagram has such lines too, but then its first is one.
    fn is_actor_line(&self, words: Words<'_>) -> bool {
        let Some(vocabulary) = self.vocabulary else { return false };
        let is_verb = |word: &Word| word.is("sends") || word.is("receives");
        let has_verb = |index| actor_lines::has_verb(vocabulary, Words(&words.0[index..]));
        let has_actor = self.begins_with_node(words) || { words }.take("the|both|a client|client");
        let is_request = words.split_at("at").is_some_and(|(_, node)| self.begins_with_node(node));
        !self.names.iter().any(is_verb)
            && (has_actor && (1..words.0.len()).any(has_verb) || is_request && has_verb(0))
    }

    pub(super) fn is_statement(&self, words: Words<'_>) -> bool {
        if actions::has_keyword(words) || super::disks::has_speed(words) {
            return true;
        }
        if words.split_at(":").is_some() {
            let has_states = self
                .vocabulary
                .is_some_and(|it| !it.states.is_empty() || !it.phrasebook.states.is_empty());
            return (has_states || clocks::has_offset(words)) && self.begins_with_node(words);
        }
        let is_request = match self.vocabulary {
            Some(vocabulary) => actions::has_request(vocabulary, words),
            None => {
                words.split_at("at").is_some_and(|(_, node)| self.begins_with_node(node)) || {
                    words
                }
                .take("write|propose")
            }
        };
        is_request
            || messages::has_fate(words)
            || self.is_actor_line(words)
            || self.begins_with_node(words) && actions::has_predicate(self.vocabulary, words)
    }
}

/// Whether a line may have a link to a run.
pub(super) fn has_link(line: &SourceLine) -> bool {
    let fragment = line.text.split_once("://").and_then(|(_, rest)| rest.split_once('#'));
    fragment.is_some_and(|(_, fragment)| fragment.contains('='))
}

/// Whether a line has a time, an arrow, a link or JSON, apart from its comment and its quotations.
fn has_foreign_mark(line: &SourceLine) -> bool {
    let text = [" #", " //"]
        .iter()
        .fold(&*line.text, |text, mark| text.split_once(mark).map_or(text, |(before, _)| before));
    let text = String::from_iter(text.split(['"', '“', '”']).step_by(2));
    let is_time = |it: &[u8]| it[0].is_ascii_digit() && it[1] == b':' && it[2].is_ascii_digit();
    text.as_bytes().windows(3).any(is_time)
        || ["://", "->", "→"].iter().any(|mark| text.contains(mark))
        || text.split_once('{').is_some_and(|(_, inside)| inside.contains([':', '=']))
}
