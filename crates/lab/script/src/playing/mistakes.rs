//! Finds the mistake that an attempt at a task has made.

use super::gestures::stands_for;
use super::judging::{self, Tense};
use super::stage::Stage;
use crate::reading::ReadLine;
use crate::reading::mistakes::{Clue, Keyword, Mistake, Subject};
use crate::reading::statement::Statement;
use faultline_sim::Input;
use serde_json::Value;

/// Compares the moves of an attempt with the mistakes of its task.
pub(super) struct Matcher<'a> {
    mistakes: &'a [Mistake],
    /// For each move, the lines of the clues that name it.
    moves: Vec<Vec<usize>>,
    /// Whether the reader has left the slider where it was.
    pub(super) is_untouched: bool,
}

impl<'a> Matcher<'a> {
    pub(super) fn new(mistakes: &'a [Mistake]) -> Self {
        Self { mistakes, moves: Vec::new(), is_untouched: false }
    }

    /// Notes a move before it is made, while `the leader` still leads and a message is in flight.
    pub(super) fn note(&mut self, stage: &mut Stage<'_>, input: &Input<Value>) {
        let kind = stage.cast.lab.input_kind(input).unwrap_or_default();
        let names_it = |clue: &&Clue| match &clue.subject {
            Ok(Subject::Kinds(kinds)) => kinds.contains(&kind),
            _ => clue
                .lines()
                .iter()
                .flat_map(|it| &it.statement)
                .any(|it| stands_for(stage, it, input)),
        };
        let clues = self.mistakes.iter().flat_map(|mistake| &mistake.clues);
        self.moves.push(clues.filter(names_it).map(|clue| clue.line).collect());
    }

    /// The index of the first mistake that applies now.
    pub(super) fn first(&self, stage: &mut Stage<'_>) -> Option<usize> {
        self.mistakes.iter().position(|mistake| self.objection(stage, mistake).is_none())
    }

    /// The first line of a mistake that does not hold, and what is true instead.
    pub(super) fn objection(
        &self,
        stage: &mut Stage<'_>,
        mistake: &Mistake,
    ) -> Option<(usize, String)> {
        let mut next = 0;
        mistake.clues.iter().find_map(|clue| {
            let is_made = match (&clue.subject, clue.lines()) {
                (_, [ReadLine { statement: Ok(Statement::Expect(condition)), .. }]) => {
                    let truth = judging::doubt(stage, condition).or_else(|| {
                        judging::objection(stage, condition, Tense::SoFar).unwrap_or_else(Some)
                    });
                    return Some((clue.line, truth?));
                }
                (Ok(Subject::NoMove), _) => self.is_untouched,
                (Ok(Subject::Values(all)), _) => {
                    all.iter().any(|(knob, range)| range.contains(&stage.cast.value_of(knob)))
                }
                _ => {
                    let first = if clue.keyword == Keyword::Then { next } else { 0 };
                    let found =
                        (first..self.moves.len()).find(|it| self.moves[*it].contains(&clue.line));
                    next = found.map_or(next, |index| index + 1);
                    found.is_some()
                }
            };
            let truth = if is_made { "it makes this move" } else { "it makes no such move" };
            (is_made == (clue.keyword == Keyword::Without)).then(|| (clue.line, truth.to_owned()))
        })
    }
}
