//! A search from its question to its answer, in slices.

use super::counter_example::start_scenario;
use super::replay::Replay;
use super::texts::{count, megabytes, say};
use super::{Answer, CounterExample, Outcome, Question};
use faultline_explore::{Ending, Limit};
use faultline_kernel::questions;
use faultline_scenario::{Error, Scenario};

/// A search that is under way or has ended.
pub struct Search {
    question: Question,
    declared: questions::Question,
    start: Scenario,
    /// Without its text.
    progress: Progress,
    stage: Stage,
}

enum Stage {
    Searching(Box<faultline_explore::Search>),
    Replaying(Box<Replay>),
    Ended(Box<Outcome>),
}

/// How far a search is.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// How many states were first reached after 0, 1, 2, … steps. With messages in order, this
    /// starts again whenever the search allows one more delay.
    pub states_per_depth: Vec<u64>,
    /// Their sum.
    pub states: u64,
    /// How many states were generated, including those that were known already.
    pub generated: u64,
    /// About how much memory the search takes, or took at its end.
    pub bytes: usize,
    /// The limit for that.
    pub bytes_max: usize,
    /// All this in words.
    pub text: String,
}

impl Search {
    /// A search that has done nothing yet, and may take about this much memory.
    ///
    /// # Errors
    /// If a bound is out of range or contradicts another, or the protocol is not loaded.
    pub fn start(question: &Question, bytes_max: usize) -> Result<Self, Error> {
        let (explorer, setup) = question.setup(bytes_max)?;
        let (title, summary) = (question.text.clone(), question.rule_sentences().join(" "));
        let titled = Scenario { title, summary, ..Scenario::plain(question.protocol, 1)? };
        let start = start_scenario(titled, &setup.knobs)?;
        let search = faultline_explore::Search::new(explorer, &setup).map_err(Error::new)?;
        Ok(Self {
            question: question.clone(),
            declared: setup.question,
            start,
            progress: Progress { bytes_max, ..Progress::default() },
            stage: Stage::Searching(Box::new(search)),
        })
    }

    /// Generates about `effort` states, or plays one short run. Returns whether there is more to
    /// do. The memory of the states is freed as soon as they are no longer needed.
    pub fn work(&mut self, effort: u32) -> bool {
        match &mut self.stage {
            Stage::Searching(search) => {
                let ending = search.work(effort).cloned();
                self.progress.states_per_depth = search.states_per_depth().to_vec();
                self.progress.states = search.states_per_depth().iter().sum();
                self.progress.generated = search.generated();
                self.progress.bytes = search.bytes();
                if let Some(ending) = ending {
                    self.stage = self.stage_after(ending);
                }
            }
            Stage::Replaying(replay) => {
                if !replay.work() {
                    self.stage = self.stage_now("explore-undecided-replay");
                }
            }
            Stage::Ended(_) => {}
        }
        self.outcome().is_none()
    }

    /// How far it is.
    #[must_use]
    pub fn progress(&self) -> Progress {
        let text = self.say(match self.stage {
            Stage::Searching(_) => "explore-progress",
            Stage::Replaying(_) => "explore-progress-replay",
            Stage::Ended(_) => "explore-progress-ended",
        });
        Progress { text, ..self.progress.clone() }
    }

    /// Ends the search. It is undecided, unless a counter-example has been replayed already.
    pub fn stop(&mut self) {
        if self.outcome().is_none() {
            self.stage = self.stage_now("explore-undecided-stopped");
        }
    }

    /// The answer, once the search has ended.
    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        match &self.stage {
            Stage::Ended(outcome) => Some(outcome),
            Stage::Searching(_) | Stage::Replaying(_) => None,
        }
    }

    fn stage_after(&self, ending: Ending) -> Stage {
        match ending {
            Ending::Violation(path) => {
                Stage::Replaying(Box::new(Replay::new(self.start.clone(), self.declared, path)))
            }
            Ending::Exhausted => self.ended(Answer::NoViolation, "explore-no-violation"),
            Ending::Limit(Limit::Memory) => self.stage_now("explore-undecided-memory"),
            Ending::Limit(Limit::Messages) => self.stage_now("explore-undecided-messages"),
            Ending::Limit(Limit::Handler) => self.stage_now("explore-undecided-handler"),
        }
    }

    /// Ends with the counter-example if there is one, and otherwise undecided for this reason.
    fn stage_now(&self, reason: &str) -> Stage {
        if let Stage::Replaying(replay) = &self.stage
            && let Some(found) = CounterExample::of(replay, &self.question.attribute("task"))
        {
            return Stage::Ended(Box::new(Outcome::broken(found, &self.question)));
        }
        self.ended(Answer::Undecided, reason)
    }

    fn ended(&self, answer: Answer, id: &str) -> Stage {
        Stage::Ended(Box::new(Outcome::new(answer, self.say(id), &self.question)))
    }

    /// A message whose arguments are the figures of the search.
    fn say(&self, id: &str) -> String {
        let Progress { ref states_per_depth, states, bytes, bytes_max, .. } = self.progress;
        let arguments = [
            ("states", count(states)),
            ("depth", states_per_depth.len().saturating_sub(1).into()),
            ("used", megabytes(bytes.min(bytes_max))),
            ("limit", megabytes(bytes_max)),
        ];
        say(id, &arguments)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_violation_that_the_simulator_does_not_reproduce_is_not_reported() {
        let mut question = crate::explore::questions("raft").remove(0);
        question.switch_off("forget_vote").expect("it is offered");
        let mut search = Search::start(&question, usize::MAX).expect("it starts");
        search.start.config.remove("forget_vote");
        while search.work(1_000) {}
        let outcome = search.outcome().expect("it has ended");
        assert_eq!((outcome.answer, &outcome.counter_example), (Answer::Undecided, &None));
        assert!(outcome.sentence.contains("could not reproduce"), "{}", outcome.sentence);
    }
}
