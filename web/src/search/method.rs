//! What the dialog needs of a search, whether that tries random runs or every order.

use crate::actions::user_actions::UserAction;
use crate::base::lab::Session;
use faultline_lab::explore::Network;
use yew::prelude::*;

/// A question, its search while that runs, and then its answer.
pub(super) trait Method {
    /// The ids of the texts for its name, for its start button, and for a rule that is off.
    fn labels(&self) -> [&'static str; 3];

    /// The dialog opens again. If the reader has changed the settings since, so does the question.
    fn follow(&mut self, session: &Session);

    /// Whether the session shows its counter-example, with the settings unchanged.
    fn has_found(&self, session: &Session) -> bool;

    /// Whether it can examine the rules that are off in the reader's run.
    fn suits_run(&self) -> bool {
        true
    }

    /// The rules that can be switched off, and whether each is off.
    fn rules(&self) -> Vec<(String, bool)>;

    /// Changes the question, which discards the search and its answer.
    fn change(&mut self, change: Change);

    /// Begins to search. The error is in words for the reader.
    fn start(&mut self) -> Result<(), String>;

    /// Does a small part of the search, and returns whether there is more to do.
    fn work(&mut self) -> Result<bool, String>;

    /// Ends the search early, and frees its memory.
    fn stop(&mut self);

    /// The answer, once the search has ended.
    fn answer(&self) -> Option<(Verdict, String)>;

    /// The question, with all that can be changed in it except the rules.
    fn view_question(&self, change: &Callback<Change>) -> Html;

    /// The buttons that open a counter-example.
    fn view_actions(&self, send: &Callback<UserAction>) -> Html;

    /// How far the search is, the steps of a counter-example, and what was examined.
    fn view_details(&self, send: &Callback<UserAction>) -> Html;
}

/// A change to the question.
#[derive(Clone, Copy)]
pub(super) enum Change {
    /// Only the rule with this index is off, or none.
    Rule(Option<usize>),
    /// Another question of the protocol is asked.
    Question(usize),
    /// The bound with this index has another value.
    Bound(usize, u64),
    Network(Network),
}

/// The kind of an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Broken,
    NoViolation,
    Undecided,
}
