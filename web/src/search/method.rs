//! What “Can it break?” needs of a search, whether that tries random runs or every order.

use faultline_kernel::questions::Network;
use faultline_scenario::Scenario;
use faultline_session::Session;
use yew::prelude::*;

/// A question, its search while that runs, and then its answer.
pub(super) trait Method {
    /// The id of the text of its start button.
    fn start_label(&self) -> &'static str;

    /// The questions that it can answer, and the index of the chosen one.
    fn questions(&self) -> (Vec<String>, usize);

    /// The pane opens again. If the reader has changed the settings since, so does the question.
    fn follow(&mut self, session: &Session);

    /// Whether it can examine the rules that are off in the reader's run.
    fn suits_run(&self) -> bool {
        true
    }

    /// The rules that can be switched off.
    fn rules(&self) -> Vec<RuleOption>;

    /// Changes the question, which discards the search and its answer.
    fn change(&mut self, change: Change);

    /// Begins to search. The error is in words for the reader.
    fn start(&mut self) -> Result<(), String>;

    /// Does a small part of the search, and returns whether there is more to do.
    fn work(&mut self) -> Result<bool, String>;

    /// Ends the search early, and frees its memory.
    fn stop(&mut self);

    /// The answer, once the search has ended.
    fn answer(&self) -> Option<String>;

    /// The counter-example, if it has found one.
    fn found(&self) -> Option<&Scenario>;

    /// What the search will try, and the bounds that can be changed.
    fn view_bounds(&self, change: &Callback<Change>) -> Html;

    /// The buttons that open a counter-example.
    fn view_actions(&self, play: &Callback<Scenario>) -> Html;

    /// How far the search is, the steps of a counter-example, and what was examined.
    fn view_details(&self, play: &Callback<Scenario>) -> Html;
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

/// A rule that can be switched off.
pub(super) struct RuleOption {
    pub(super) label: String,
    /// If it is off, the sentence that says so.
    pub(super) notice: Option<String>,
}
