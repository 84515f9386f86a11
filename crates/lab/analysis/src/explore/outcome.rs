//! The three answers, in sentences that say exactly what was searched.

use super::texts::say;
use super::{CounterExample, Question};
use faultline_kernel::questions::Network;

/// What a search has found out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// A run violates a property, and the simulator has played it.
    Broken,
    /// No run within the bounds does. That says nothing about larger bounds.
    NoViolation,
    /// The search ended before it knew.
    Undecided,
}

/// The end of a search.
#[derive(Clone, PartialEq, Debug)]
pub struct Outcome {
    /// The answer.
    pub answer: Answer,
    /// The same in words.
    pub sentence: String,
    /// The rules, the bounds and the network for which it holds, in sentences.
    pub scope: Vec<String>,
    /// The run, if the answer is [`Answer::Broken`].
    pub counter_example: Option<CounterExample>,
}

impl Outcome {
    pub(super) fn new(answer: Answer, sentence: String, question: &Question) -> Self {
        let mut scope = question.rule_sentences();
        scope.extend([question.attribute("scope"), question.say("explore-scope-budgets")]);
        scope.push(question.say(match question.network {
            Network::AnyOrder => "explore-scope-any-order",
            Network::InOrder => "explore-scope-in-order",
        }));
        if answer == Answer::NoViolation {
            scope.push(say("explore-scope-unexamined", &[]));
        }
        Self { answer, sentence, scope, counter_example: None }
    }

    pub(super) fn broken(found: CounterExample, question: &Question) -> Self {
        let id = match question.network {
            _ if found.steps.len() < found.depth => "explore-broken-shortened",
            Network::AnyOrder => "explore-broken-shortest",
            // The search ends at the fewest delays, and more of them may allow a shorter run.
            Network::InOrder => "explore-broken",
        };
        let text = say(id, &[("steps", found.steps.len().into()), ("depth", found.depth.into())]);
        Self { counter_example: Some(found), ..Self::new(Answer::Broken, text, question) }
    }
}
