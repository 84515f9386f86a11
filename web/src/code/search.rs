//! *Find a run that breaks it*: random faults are tried, and those of a run that fails are shrunk.

use crate::base::words;
use crate::browser::clock::now_ms;
use faultline_analysis::violation_search::SearchState;
use faultline_guests::code::Search;
use faultline_scenario::Scenario;
use faultline_session::Session;

/// How long work goes on at a time, in milliseconds. In between, the page is drawn.
pub(super) const WORK_MS: f64 = 24.0;

/// The search, and what is said of it.
#[derive(Default)]
pub(super) enum Searching {
    #[default]
    Idle,
    /// It begins with the next slice, when the text of the editor runs.
    Asked,
    Running {
        search: Box<Search>,
        /// How many runs were tried.
        runs: u64,
        /// Whether a run has failed, whose faults are being shrunk.
        shrinks: bool,
    },
    /// It has ended with this sentence.
    Ended(String),
}

impl Searching {
    pub(super) fn is_at_work(&self) -> bool {
        matches!(self, Self::Asked | Self::Running { .. })
    }

    /// Works for a slice. Returns the run that it has found.
    pub(super) fn work(&mut self, session: &Session) -> Option<Box<Scenario>> {
        if matches!(self, Self::Asked) {
            *self =
                Self::Running { search: Box::new(Search::begin(session)), runs: 0, shrinks: false };
        }
        let began = now_ms();
        while let Self::Running { search, runs, shrinks } = self
            && now_ms() - began < WORK_MS
        {
            match search.step() {
                Ok(SearchState::Found(scenario)) => {
                    *self = Self::Idle;
                    return Some(scenario);
                }
                Ok(SearchState::Shortening(_)) => *shrinks = true,
                Ok(SearchState::Searching(tried)) if tried < Search::RUNS_MAX => *runs = tried,
                Ok(SearchState::Searching(tried)) => {
                    *self = Self::Ended(words::say("page-code-none", &[("count", tried.into())]));
                }
                Err(reason) => *self = Self::Ended(reason.to_string()),
            }
        }
        None
    }

    /// How far it is: a sentence, and the number of runs while there is a bar to show.
    pub(super) fn progress(&self) -> (String, Option<u64>) {
        match self {
            Self::Idle => (String::new(), None),
            Self::Asked => (words::plain("page-code-searching"), Some(0)),
            Self::Running { runs, shrinks: false, .. } => {
                (words::plain("page-code-searching"), Some(*runs))
            }
            Self::Running { .. } => (words::plain("page-code-shrinking"), Some(Search::RUNS_MAX)),
            Self::Ended(text) => (text.clone(), None),
        }
    }
}
