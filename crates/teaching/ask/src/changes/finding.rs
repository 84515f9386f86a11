//! What an inquiry has found out.

use crate::texts::text;
use faultline_analysis::explore::CounterExample;
use faultline_scenario::Scenario;

/// What a change does to the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// A run violates a safety property.
    BreaksSafety,
    /// In some run the cluster stops serving clients, although the original algorithm goes on.
    StopsProgress,
    /// The searches found neither. That says nothing about other runs.
    NothingFound,
}

/// The end of an inquiry.
#[derive(Clone, PartialEq, Debug)]
pub struct Finding {
    /// The answer.
    pub verdict: Verdict,
    /// The same in words.
    pub sentence: String,
    /// The cluster of the run, or that of the searches if there is no run, in sentences.
    pub cluster: Vec<String>,
    /// What else the verdict depends on, or which wording the papers have.
    pub remark: Option<String>,
    /// What happens in the run.
    pub steps: Vec<String>,
    /// What was searched in vain, in sentences.
    pub scope: Vec<String>,
    /// The id of the safety property that is violated.
    pub property: Option<&'static str>,
    /// The run as a story. The simulator has played it.
    pub run: Option<Scenario>,
    /// If progress stops: the same faults and clients with the original rule.
    pub original: Option<Scenario>,
    /// If safety breaks: the same start, with the task of breaking it.
    pub puzzle: Option<Scenario>,
}

impl Verdict {
    /// All three, the worst first.
    pub const ALL: [Self; 3] = [Self::BreaksSafety, Self::StopsProgress, Self::NothingFound];

    /// Its name in JSON.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::BreaksSafety => "breaks-safety",
            Self::StopsProgress => "stops-progress",
            Self::NothingFound => "nothing-found",
        }
    }

    /// Its label as a prediction.
    #[must_use]
    pub fn label(self) -> String {
        text!(&format!("ask-change-predict-{}", self.id()))
    }
}

impl Finding {
    pub(super) fn new(verdict: Verdict, sentence: String) -> Self {
        Self {
            verdict,
            sentence,
            cluster: Vec::new(),
            remark: None,
            steps: Vec::new(),
            scope: Vec::new(),
            property: None,
            run: None,
            original: None,
            puzzle: None,
        }
    }

    pub(super) fn broken(found: CounterExample) -> Self {
        let sentence = text!("ask-change-breaks", harm = harm(found.property));
        Self {
            steps: found.steps.into_iter().map(|step| step.text).collect(),
            property: Some(found.property),
            run: Some(found.story),
            puzzle: Some(found.puzzle),
            ..Self::new(Verdict::BreaksSafety, sentence)
        }
    }
}

/// The task of violating a property.
pub(super) fn task(property: &str) -> String {
    text!("ask-change-task", harm = harm(property))
}

fn harm(property: &str) -> String {
    text!(&format!("ask-change-harm-{property}"))
}
