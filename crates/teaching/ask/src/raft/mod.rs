//! Raft's answers. The README explains the method, and why a “no” can be trusted.

mod rules;
mod objections;
mod future;
mod log_set;
mod model;
mod past;
mod replay;
mod possible;
mod prospects;

use crate::answer::{Place, Question, Solver};
use crate::state::Logs;
use model::{Model, Scope};
use past::{Ending, Search};

/// How many slices the search for unknown terms may take.
const TERM_SLICES: usize = 5;

pub(crate) fn solver(logs: &Logs, question: Question, focus: Option<Place>) -> Box<dyn Solver> {
    match question == Question::Possible {
        true => Box::new(possible::Possible::new(logs)),
        false => Box::new(prospects::Prospects::new(logs, question, focus)),
    }
}

/// Why the situation cannot occur, if that is clear without a search.
pub(crate) fn objection(logs: &Logs) -> Option<String> {
    objections::any(logs).map(|objection| objection.text)
}

/// Whether no further server could make the situation possible.
pub(crate) fn is_impossible_at_any_size(logs: &Logs) -> bool {
    objections::at_any_size(logs).is_some()
}

/// Fills in the unknown terms for a run. Some logs can occur only after a term that left no entry.
pub(crate) fn with_terms(logs: &Logs) -> Logs {
    let term = rules::highest_term(&logs.servers).max(last_election(logs).unwrap_or(0));
    let mut filled = logs.clone();
    filled.servers.iter_mut().for_each(|server| server.term = server.term.or(Some(term)));
    filled
}

/// The term of the last leader in some history, if a short search finds one.
fn last_election(logs: &Logs) -> Option<u32> {
    if logs.servers.iter().all(|server| server.term.is_some()) || objections::any(logs).is_some() {
        return None;
    }
    let mut search = Search::new(Model::new(logs.servers.clone(), Scope::Plain)?);
    match (0..TERM_SLICES).find_map(|_| search.advance())? {
        Ending::Found(rounds) => rounds.last().map(|round| round.term),
        Ending::Exhausted | Ending::Undecided => None,
    }
}
