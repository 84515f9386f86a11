//! Reads the lines below a task's `mistake`: when its text applies, and an example.

use super::cast::Cast;
use super::lines::SourceLine;
use super::solutions::{self, Solution};
use super::statement::Statement;
use super::task_lines::{TOOLS, read_list};
use super::words::{self, Words};
use super::{ReadLine, conditions, naming, read_statement, story_lines};
use crate::base::limits::{ALTERNATIVES_MAX, CLUES_MAX};
use std::ops::RangeInclusive;

pub(crate) const EXAMPLE: &str = "example";
pub(crate) const KEYWORDS: [(&str, Keyword); 4] = [
    ("after", Keyword::After),
    ("then", Keyword::Then),
    ("without", Keyword::Without),
    ("if", Keyword::If),
];

/// One way to fail at the last task. Its text is a line of the story.
pub(crate) struct Mistake {
    pub(crate) line: usize,
    pub(crate) clues: Vec<Clue>,
    pub(crate) example: Option<Solution>,
}

/// A line that has to be true of an attempt.
pub(crate) struct Clue {
    pub(crate) line: usize,
    pub(crate) keyword: Keyword,
    pub(crate) subject: Result<Subject, String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keyword {
    After,
    /// The move comes later than that of the line above.
    Then,
    Without,
    If,
}

/// What follows the keyword of a clue.
pub(crate) enum Subject {
    /// Any move that one of these lines stands for, or after `if` one expectation.
    Lines(Vec<ReadLine>),
    /// Any move of one of these kinds.
    Kinds(Vec<&'static str>),
    /// A knob has one of these values.
    Values(Vec<(String, RangeInclusive<u64>)>),
    /// The slider is where it was.
    NoMove,
}

impl Mistake {
    pub(crate) fn lines(&self) -> impl Iterator<Item = &ReadLine> {
        self.clues.iter().flat_map(Clue::lines).chain(self.example.iter().flat_map(|it| &it.lines))
    }
}

impl Clue {
    pub(crate) fn lines(&self) -> &[ReadLine] {
        if let Ok(Subject::Lines(lines)) = &self.subject { lines } else { &[] }
    }
}

/// Whether a node or a value is called `mistake`, as it may be in a stored script.
pub(super) fn is_name_in(lines: &[SourceLine]) -> bool {
    lines.iter().any(|line| {
        line.text.to_ascii_lowercase().contains("mistake")
            && !story_lines::is_story_line(line)
            && !naming::has_text(line)
            && words::split(&line.text).is_ok_and(|all| all.iter().any(|it| it.is("mistake")))
    })
}

pub(super) fn read(cast: &mut Cast<'_>, line: usize, written: Vec<SourceLine>) -> Mistake {
    let (mut clues, mut example) = (Vec::new(), None::<(usize, Vec<SourceLine>)>);
    for line in written {
        let clue = KEYWORDS.iter().find_map(|(word, it)| Some((*it, line.text_after(word)?)));
        let (keyword, subject) = match (clue, line.text_after(EXAMPLE), &mut example) {
            (Some((keyword, _)), ..) if clues.len() >= CLUES_MAX => {
                (keyword, Err(format!("a mistake has at most {CLUES_MAX} such lines")))
            }
            (Some((keyword, text)), ..) => (keyword, read_subject(cast, keyword, &line, text)),
            (None, Some(text), None) => {
                example = Some((line.number, Vec::from_iter(line.with_text(text))));
                continue;
            }
            (None, None, Some((_, own))) => {
                own.push(line);
                continue;
            }
            _ => {
                let text =
                    "below a mistake come “after”, “then”, “without”, “if” and one “example”";
                (Keyword::If, Err(text.to_owned()))
            }
        };
        clues.push(Clue { line: line.number, keyword, subject });
    }
    Mistake { line, clues, example: example.map(|(line, own)| solutions::read(cast, line, &own)) }
}

fn read_subject(
    cast: &mut Cast<'_>,
    keyword: Keyword,
    line: &SourceLine,
    text: &str,
) -> Result<Subject, String> {
    let mut all = words::split(text)?;
    let numbered = |it| ReadLine { number: line.number, indent: line.indent, statement: Ok(it) };
    if keyword == Keyword::If {
        let condition = conditions::read(cast, Words(&all))?;
        return Ok(Subject::Lines(vec![numbered(Statement::Expect(condition))]));
    }
    all.retain(|word| !word.is("or"));
    let mut words = Words(&all);
    if words.are("no move") {
        return Ok(Subject::NoMove);
    } else if words.take("any") {
        return read_list(words, &TOOLS).map(Subject::Kinds);
    } else if words.take("set") {
        let values = alternatives(text)?.into_iter().map(|text| read_values(cast, line, &text));
        return values.collect::<Result<_, _>>().map(Subject::Values);
    }
    let read = |text: &str| -> Result<ReadLine, String> {
        match read_statement(cast, &line.with_text(text).ok_or("the move is missing")?)? {
            statement @ (Statement::Action(_) | Statement::Fate(_)) => Ok(numbered(statement)),
            _ => Err("this is not a move".to_owned()),
        }
    };
    let whole: Result<Vec<_>, _> = text.splitn(ALTERNATIVES_MAX, " or ").map(read).collect();
    whole.or_else(|_| alternatives(text)?.iter().map(|it| read(it)).collect()).map(Subject::Lines)
}

/// Makes `crash A` and `crash B` of `crash A or B`.
fn alternatives(text: &str) -> Result<Vec<String>, String> {
    let mut is_quoted = false;
    let mut words = text.split(|letter| {
        is_quoted ^= letter == '"';
        letter == ' ' && !is_quoted
    });
    let (mut starts, mut all) = (Vec::new(), vec![String::new()]);
    while let Some(mut word) = words.next().filter(|word| !word.starts_with('#')) {
        if word == "or" {
            word = words.next().ok_or("something has to follow “or”")?;
        } else {
            starts = std::mem::take(&mut all);
        }
        all.extend(starts.iter().map(|start| format!("{start} {word}")));
        if all.len() > ALTERNATIVES_MAX {
            return Err(format!("“or” can join at most {ALTERNATIVES_MAX} moves"));
        }
    }
    Ok(all)
}

/// Reads `set fanout = 1` or `set fanout = 1 to 3`.
fn read_values(
    cast: &mut Cast<'_>,
    line: &SourceLine,
    text: &str,
) -> Result<(String, RangeInclusive<u64>), String> {
    const ADVICE: &str = "write “set KNOB = 1” or “set KNOB = 1 to 3”";
    let mut read = |text: &str| -> Result<(String, u64), String> {
        Ok(solutions::setting_of(cast, &line.with_text(text).ok_or(ADVICE)?)?.ok_or(ADVICE)?)
    };
    let ends = text.split_once('=').and_then(|(start, range)| {
        // The ends can also be the names of choices.
        let names = || range.rsplit_once(" to ").map(|(min, max)| [min, max].map(str::to_owned));
        Some((start, super::amounts::ends(range).or_else(names)?))
    });
    let Some((start, [min, max])) = ends else {
        return read(text).map(|(knob, value)| (knob, value..=value));
    };
    let (knob, min) = read(&format!("{start}= {min}"))?;
    let (_, max) = read(&format!("set {knob} = {max}"))?;
    Ok((knob, min..=max))
}
