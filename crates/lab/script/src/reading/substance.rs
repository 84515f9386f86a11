//! Finds what decides the questions and tasks of a script, without its protocol and without playing
//! it. Work in tours is stored under digests of these texts, so they must not change.

use super::lines::{self, SourceLine};
use super::prose::{self, Prose};
use super::task_lines::TOOLS;
use super::words::{self, Words};
use super::{naming, story_lines};

/// A script without what only tells or shows it.
#[derive(Default)]
pub struct Substance {
    /// The lines that make the run.
    pub run: Vec<String>,
    /// Its questions.
    pub questions: Vec<Asked>,
    /// The goals and limits of each task, except one with a slider.
    pub tasks: Vec<Vec<String>>,
}

/// A question.
#[derive(Default)]
pub struct Asked {
    /// Its `known_as`, or else its text.
    pub words: String,
    /// The same for each answer, with its condition.
    pub answers: Vec<(String, String)>,
    /// How many lines of the run come before the step that reveals the answer, if one does.
    pub decided_after: Option<usize>,
}

/// Reads a script that can be played.
#[must_use]
pub fn substance(text: &str) -> Substance {
    let lines = Vec::from_iter(lines::all(text));
    let (mut found, mut asked_after, mut is_attempt) = (Substance::default(), 0, false);
    for (index, line) in lines.iter().enumerate() {
        let below = &lines[index + 1..];
        let read = prose::read(&line.text);
        if read.is_some_and(|(kind, _)| names_message(kind, below, !found.tasks.is_empty())) {
            found.run.extend((!is_attempt).then(|| plain(&line.text)));
            continue;
        }
        if let Some((Prose::Caption | Prose::Question | Prose::Task, _)) = read
            && let Some(open) = found.questions.last_mut().filter(|_| found.run.len() > asked_after)
        {
            open.decided_after.get_or_insert(found.run.len());
        }
        is_attempt |= !found.tasks.is_empty() && begins(line, &["solution", "mistake"]);
        match (read, found.questions.last_mut(), found.tasks.last_mut()) {
            (Some((Prose::Question, text)), ..) => {
                asked_after = found.run.len();
                found.questions.push(Asked { words: known(text, below), ..Asked::default() });
            }
            (Some((Prose::Answer, text)), Some(question), _) => {
                let (text, condition) = prose::split_answer(text);
                question.answers.push((known(text, below), plain(condition)));
            }
            (Some((Prose::Task, _)), ..) => found.tasks.push(Vec::new()),
            (.., Some(rules)) if begins(line, &["goal", "using", "within"]) => {
                rules.push(plain(&line.text));
            }
            _ if is_attempt || only_tells(line) => {}
            _ => found.run.push(plain(&line.text)),
        }
    }
    found.tasks.retain(|rules| !rules.iter().any(|rule| is_slider(rule)));
    found
}

fn begins(line: &SourceLine, keywords: &[&str]) -> bool {
    keywords.iter().any(|keyword| line.text_after(keyword).is_some())
}

/// A message may be called `ask`, `task` or `hint`. Then no answer, goal or task belongs to it.
fn names_message(kind: Prose, below: &[SourceLine], has_task: bool) -> bool {
    let kind_of = |line: &SourceLine| prose::read(&line.text).map(|(kind, _)| kind);
    let mut own = below.iter().take_while(|line| kind_of(line) != Some(kind));
    match kind {
        Prose::Question => !own.any(|line| kind_of(line) == Some(Prose::Answer)),
        Prose::Task => !own.any(|line| begins(line, &["goal"])),
        Prose::Hint => !has_task,
        _ => false,
    }
}

fn only_tells(line: &SourceLine) -> bool {
    story_lines::is_story_line(line)
        || naming::has_text(line)
        || begins(line, &["expect", "mistake", "name", "premise"])
        || begins(line, &["place"]) && line.text.contains('%')
}

fn known(text: &str, below: &[SourceLine]) -> String {
    let next = below.iter().find(|line| !begins(line, &["mistake"]));
    let known_as = next.and_then(|it| it.text_after("known_as").or(it.text_after("known as")));
    known_as.unwrap_or(text).to_owned()
}

/// The words of a line, without its comment and punctuation.
fn plain(text: &str) -> String {
    words::split(text).map_or_else(|_| text.to_owned(), |words| Words(&words).text())
}

fn is_slider(rule: &str) -> bool {
    let words = words::split(rule).unwrap_or_default();
    let mut words = Words(&words);
    if !words.take("using") || words.take("the timeline back to") {
        return false;
    }
    while TOOLS.iter().any(|(phrases, _)| words.take(phrases)) {}
    !words.is_empty()
}
