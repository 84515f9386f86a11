//! Playing on until something happens.

use crate::base::panels_and_rows::MarkLevel;
use crate::catalogue::words;
use crate::scenario::story::exercise::Goal;
use crate::session::Session;
use crate::session::long_tasks::PlaybackTask;
use faultline_kernel::{Importance, Span, Time};

/// How long the run goes on at most.
const SEARCH_MAX: Span = Span::millis(60_000);

/// What a run can be played on to.
#[derive(Clone, PartialEq, Debug)]
pub enum StopCondition {
    /// Something is decided: an entry is committed, a value is chosen.
    Decision,
    /// This becomes true.
    Goal(Goal),
}

impl Session {
    /// What this run can be played on to, each with a text.
    #[must_use]
    pub fn stop_conditions(&self) -> Vec<(String, StopCondition)> {
        let goals = self.possible_goals().into_iter();
        let goals = goals.map(|(text, goal)| (text, StopCondition::Goal(goal)));
        let decides =
            self.protocol.about.notes.iter().any(|note| note.importance == Importance::Decision);
        let decision = decides.then(|| (words::plain("until-decision"), StopCondition::Decision));
        decision.into_iter().chain(goals).collect()
    }

    pub(super) fn run_until(&mut self, condition: StopCondition) {
        self.playing = false;
        let limit = (self.cursor.time + SEARCH_MAX).min(self.time_limit());
        self.tasks.push_back(PlaybackTask::FindCondition(condition, limit));
    }

    /// Goes on step by step until the condition becomes true. Returns how many steps that took, and
    /// whether the search is over.
    pub(super) fn find_condition(
        &mut self,
        condition: &StopCondition,
        limit: Time,
        budget: u32,
    ) -> (u32, bool) {
        let mut was_true = self.is_true(condition, self.cursor.events);
        let effort = |it: &Self| {
            let head = it.branch_run().play.run.head();
            head.spent().wrapping_sub(head.events())
        };
        let begin = effort(self);
        for steps in 1..=budget {
            if effort(self).wrapping_sub(begin) > budget {
                break;
            }
            let before = self.cursor;
            self.step_forward();
            if self.tasks.iter().any(|task| matches!(task, PlaybackTask::SeekView)) {
                self.branch_run_mut().play.run.continue_seek(u32::MAX);
            }
            if self.cursor == before || self.cursor.time >= limit {
                let time = words::seconds(self.cursor.time).into();
                self.notice = Some(words::say("lab-not-until", &[("seconds", time)]));
                return (steps, true);
            }
            let is_true = self.is_true(condition, before.events);
            if is_true && !was_true {
                return (steps, true);
            }
            was_true = is_true;
        }
        (budget, false)
    }

    /// Whether it is true now; `before` is the number of events before the last step.
    fn is_true(&self, condition: &StopCondition, before: u32) -> bool {
        match condition {
            StopCondition::Goal(goal) => self.reaches(goal),
            StopCondition::Decision => {
                let log = self.branch_run().play.run.log();
                let mut step = (before..self.cursor.events).filter_map(|event| log.get(event));
                step.any(|record| record.mark() == Some(MarkLevel::Decision))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, library_scenario};

    #[test]
    fn the_run_goes_on_until_there_is_a_leader_an_entry_is_committed_or_the_search_ends() {
        let scenario = library_scenario("raft", "first-leader").expect("it exists");
        let mut session = Session::open(scenario).expect("it is valid");
        let run_until = |session: &mut Session, wanted: &str| {
            let all = session.stop_conditions();
            let (_, condition) = all.into_iter().find(|(text, _)| text == wanted).expect(wanted);
            session.apply(Command::RunUntil(condition)).expect("it can be played");
            while session.work(1_000) {}
            session.sentence().expect("something happened").text
        };
        let leads = run_until(&mut session, "one node is leader");
        assert!(leads.contains("becomes the leader"), "{leads}");
        let there = session.moment();
        session.apply(Command::Start).expect("it is there");
        run_until(&mut session, "one node is leader");
        assert_eq!(session.moment(), there, "also where the run was played before");
        run_until(&mut session, "“Election safety” is violated");
        assert!(session.notice().is_some_and(|text| text.starts_with("Not until")));
    }
}
