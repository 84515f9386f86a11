//! Tells editors and tours what the lines of a script are, so that they need no parser of their
//! own. It also works for a script that cannot be played.

use super::lines::{self, SourceLine};
use super::naming;
use super::prose::{self, Prose};
use super::recognition::protocol_name;
use super::statement::Statement;
use super::words::{Word, Words};
use super::{origin, timing};
use crate::base::lab::Lab;
use std::cell::LazyCell;

/// The keywords that stand out at the beginning of a line, and those that stand out within one.
const FIRST_KEYWORDS: &str = "crash|restart|pause|resume|partition|isolate|cut off|cut|heal|\
    deliver|wait until|wait|expect|set|seed|view|show|hide|goal|using|within|round|request|\
    begin|point at|solution|after|then|without|if|example|name|place";
const INNER_KEYWORDS: &str = "times out|time out|only to|is lost|are lost|is late|are late|picks|\
    loses its disk|crashes|restarts|pauses|resumes|is duplicated|are duplicated|takes";

/// A line that is neither empty nor a comment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutlineLine {
    /// Its number in the text, from 1.
    pub number: usize,
    /// What it is.
    pub kind: LineKind,
    /// Its text, with single spaces.
    pub text: String,
    /// The indices of its keywords, among the words that spaces separate.
    pub keywords: Vec<usize>,
}

/// What a line is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineKind {
    /// It names the protocol and the nodes.
    First,
    /// A caption, a question or a task: the story stops there.
    Step,
    /// Any other text for the reader, such as the title or an answer.
    Text,
    /// It is written in the words of the grammar, like an action or an expectation.
    Statement,
}

/// What comes next in a line that is being typed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Continuation {
    /// The name of a protocol.
    Protocol,
    /// Whatever the author likes: prose, a comment or the names of nodes.
    FreeText,
    /// Words of the grammar, without which the line cannot be read.
    RequiredWords,
    /// Words of the grammar, although the line can be read as it is.
    OptionalWords,
}

/// The title of a script, if it has one.
#[must_use]
pub fn title(text: &str) -> Option<String> {
    lines::all(text).find_map(|line| line.text_after("title").map(str::to_owned))
}

/// The line that names the protocol, or should.
#[must_use]
pub fn first_line(text: &str) -> Option<String> {
    lines::all(text).find(|line| !line.is_title()).map(|line| line.text)
}

/// The lines of a script; none if it is too long.
pub fn outline(lab: &dyn Lab, text: &str) -> Vec<OutlineLine> {
    let lines = lines::split(text).unwrap_or_default();
    let first = lines.iter().find(|line| !line.is_title()).map(|line| line.number);
    let first_keywords = first_keywords(lab, text);
    // A node or a message may be called `hint` or `ask`, which only the protocol can tell.
    let script = LazyCell::new(|| super::read(lab, text));
    let is_about_run = |number: usize| {
        let mut lines = script.iter().flat_map(|script| &script.lines);
        let statement = lines.find(|line| line.number == number).map(|line| &line.statement);
        !matches!(statement, None | Some(Err(_) | Ok(Statement::Story(_))))
    };
    let mut follows_gap = false;
    let describe = |line: SourceLine| {
        let is_gap = line.caption() == Some("");
        let is_paragraph = std::mem::replace(&mut follows_gap, is_gap) || is_gap;
        let text_keyword = naming::keyword(&line).filter(|_| naming::has_text(&line));
        let SourceLine { number, text, .. } = line;
        let (kind, keywords) = match prose::read(&text).map(|(kind, _)| kind) {
            _ if Some(number) == first => (LineKind::First, vec![0]),
            None if text_keyword.is_some() && !is_about_run(number) => {
                (LineKind::Text, (0..text_keyword.unwrap_or_default().split(' ').count()).collect())
            }
            Some(Prose::Caption) if is_paragraph => (LineKind::Text, Vec::new()),
            Some(Prose::Caption) => (LineKind::Step, Vec::new()),
            Some(Prose::Answer) => (LineKind::Text, Vec::new()),
            Some(Prose::Title) => (LineKind::Text, vec![0]),
            Some(Prose::Question | Prose::Task) if !is_about_run(number) => {
                (LineKind::Step, vec![0])
            }
            Some(Prose::Move) if !is_about_run(number) => (LineKind::Step, vec![0, 1]),
            Some(_) if !is_about_run(number) => (LineKind::Text, vec![0]),
            _ => (LineKind::Statement, keywords_with_time(&text, &first_keywords)),
        };
        OutlineLine { number, kind, text, keywords }
    };
    lines.into_iter().map(describe).collect()
}

/// [`FIRST_KEYWORDS`], and the verbs of the protocol's requests.
fn first_keywords(lab: &dyn Lab, text: &str) -> String {
    let name = protocol_name(text, &|name| lab.has_protocol(name));
    let name = name.or_else(|| {
        Some(lab.origin(&origin::origin_in(lab, text)?).ok()?["protocol"].as_str()?.to_owned())
    });
    let vocabulary = name.and_then(|name| lab.protocol(&name).ok()?.vocabulary);
    let requests = vocabulary.iter().flat_map(|vocabulary| vocabulary.requests);
    let verbs = requests.filter_map(|(pattern, _)| pattern.split(' ').next());
    Vec::from_iter(verbs.chain([FIRST_KEYWORDS, super::direct::KEYWORDS])).join("|")
}

/// In an `at` line, the keywords of its action follow those of its time.
fn keywords_with_time(line: &str, first_keywords: &str) -> Vec<usize> {
    let Some(Ok((instant, action))) = timing::split(line) else {
        return keywords_in(line, first_keywords);
    };
    let before = line[..line.len() - action.len()].split_whitespace().count();
    let step = instant.step.and(line.split(' ').position(|it| it.eq_ignore_ascii_case("step")));
    let own = keywords_in(action, first_keywords).into_iter().map(|index| before + index);
    std::iter::once(0).chain(step).chain(own).collect()
}

fn keywords_in(line: &str, first_keywords: &str) -> Vec<usize> {
    let written = line.split(' ').take_while(|word| !word.starts_with('#') && *word != "//");
    let bare = |word: &str| Word::plain(word.trim_end_matches(['.', ':']).to_owned());
    let words = Vec::from_iter(written.map(bare));
    let phrase_at = |index: usize| {
        let mut rest = Words(&words[index..]);
        rest.take(if index == 0 { first_keywords } else { INNER_KEYWORDS });
        index..words.len() - rest.0.len()
    };
    (0..words.len()).flat_map(phrase_at).collect()
}

/// What follows the `start` of a line. `above` has the lines before it, each with its line break.
pub fn continuation(lab: &dyn Lab, above: &str, start: &str) -> Continuation {
    let line = lines::all(start).next();
    if line.is_none() && !start.trim().is_empty() {
        return Continuation::FreeText;
    }
    if first_line(above).is_none() {
        if let Some(written) = line.as_ref().and_then(origin::written_in)
            && start.trim_start().contains(' ')
        {
            let is_open = !written.contains(['=', ':', ' ']) && lab.origin(written).is_err();
            return if is_open { Continuation::RequiredWords } else { Continuation::FreeText };
        }
        let is_past_name = start.trim_start().contains(' ') || lab.has_protocol(start.trim());
        return if is_past_name { Continuation::FreeText } else { Continuation::Protocol };
    }
    let Some(line) = line else { return Continuation::RequiredWords };
    // The line has lost the space after a final "if".
    let has_condition = |answer: &str| !prose::split_answer(&[answer, " "].concat()).1.is_empty();
    if prose::read(&line.text)
        .is_some_and(|(kind, rest)| kind != Prose::Answer || !has_condition(rest))
        || naming::has_text(&line)
        || naming::keyword(&line) == Some("name") && start.trim_start().matches(' ').count() > 1
    {
        return Continuation::FreeText;
    }
    let script = super::read(lab, &[above, start].concat());
    let is_whole = |script: &super::Script<'_>| {
        let last = script.lines.iter().chain(script.lines_of_attempts());
        let clues = script.mistakes.iter().flat_map(|mistake| &mistake.clues);
        let clues = clues.map(|clue| (clue.line, clue.subject.is_ok()));
        last.map(|it| (it.number, it.statement.is_ok())).chain(clues).max().is_some_and(|it| it.1)
    };
    match script.ok().filter(is_whole) {
        Some(_) => Continuation::OptionalWords,
        None => Continuation::RequiredWords,
    }
}
