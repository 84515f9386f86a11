//! Answers about a situation of Paxos. They work ballot by ballot: an acceptor takes part in
//! ballots in rising order, so every run can be reordered into one in which no two overlap.

mod disks;
mod objections;
mod possible;
mod rounds;
mod search;
mod values;

use crate::answer::{Place, Question, Solver};
use crate::state::Ballots;
use disks::Disks;

/// Starts the search for an answer. `focus` is a cell in the row whose value is in question.
pub(crate) fn solver(table: &Ballots, question: Question, focus: Option<Place>) -> Box<dyn Solver> {
    let disks = Disks::new(table);
    match question {
        Question::Values => Box::new(values::Values::new(disks, focus)),
        _ => Box::new(possible::Possible::new(disks)),
    }
}

/// Whether no further acceptor could make the situation possible.
pub(crate) fn is_impossible_at_any_size(table: &Ballots) -> bool {
    objections::holds_at_any_size(&Disks::new(table))
}

/// Why the situation cannot occur, if that is plain without a search.
pub(crate) fn objection(table: &Ballots) -> Option<String> {
    objections::first(&Disks::new(table))
}
