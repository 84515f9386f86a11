//! Playing on until something happens.

use crate::session::Session;
use crate::session::goals::goal_lacks;
use crate::session::timeline::Timeline;
use crate::session::timeline::long_tasks::LongTask;
use faultline_kernel::{Span, Time};
use faultline_scenario::{Goal, words};
use faultline_sim::MarkLevel;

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
    pub(super) fn run_until(&mut self, condition: StopCondition) {
        self.playback.pause();
        let limit = (self.timeline.now() + SEARCH_MAX).min(self.story().time_limit());
        self.timeline.add_task(LongTask::FindCondition(condition, limit));
    }

    /// Goes on step by step until the condition becomes true. Returns how many steps that took, and
    /// whether the search is over.
    pub(super) fn find_condition(
        &mut self,
        condition: &StopCondition,
        limit: Time,
        budget: u32,
    ) -> (u32, bool) {
        let mut was_true = is_true(&self.timeline, condition, self.timeline.moment().events);
        let effort = |timeline: &Timeline| {
            let head = timeline.branch_run().play.run.head();
            head.spent().wrapping_sub(head.events())
        };
        let begin = effort(&self.timeline);
        for steps in 1..=budget {
            if effort(&self.timeline).wrapping_sub(begin) > budget {
                break;
            }
            let before = self.timeline.moment();
            self.step_forward();
            if self.timeline.is_seeking() {
                self.timeline.continue_seek(u32::MAX);
            }
            if self.timeline.moment() == before || self.timeline.now() >= limit {
                let time = words::seconds(self.timeline.now()).into();
                self.timeline.notify(words::say("lab-not-until", &[("seconds", time)]));
                return (steps, true);
            }
            let is_met = is_true(&self.timeline, condition, before.events);
            if is_met && !was_true {
                return (steps, true);
            }
            was_true = is_met;
        }
        (budget, false)
    }
}

/// Whether it is true now; `before` is the number of events before the last step.
fn is_true(timeline: &Timeline, condition: &StopCondition, before: u32) -> bool {
    match condition {
        StopCondition::Goal(goal) => goal_lacks(timeline, goal).is_empty(),
        StopCondition::Decision => {
            let log = timeline.branch_run().play.run.log();
            let mut step = (before..timeline.moment().events).filter_map(|event| log.get(event));
            step.any(|record| record.mark() == Some(MarkLevel::Decision))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, describe};
    use faultline_scenario::library_scenario;

    #[test]
    fn the_run_goes_on_until_there_is_a_leader_an_entry_is_committed_or_the_search_ends() {
        let scenario = library_scenario("raft", "first-leader").expect("it exists");
        let mut session = Session::open(scenario).expect("it is valid");
        let run_until = |session: &mut Session, wanted: &str| {
            let all = describe::stop_conditions(session.timeline());
            let (_, condition) = all.into_iter().find(|(text, _)| text == wanted).expect(wanted);
            session.apply(Command::RunUntil(condition)).expect("it can be played");
            while session.work(1_000) {}
            describe::sentence(session).expect("something happened").text
        };
        let leads = run_until(&mut session, "one node has the role “leader”");
        assert!(leads.contains("becomes the leader"), "{leads}");
        let there = session.timeline().moment();
        session.apply(Command::Start).expect("it is there");
        run_until(&mut session, "one node has the role “leader”");
        assert_eq!(session.timeline().moment(), there, "also where the run was played before");
        run_until(&mut session, "“Election safety” is violated");
        assert!(session.timeline().notice().is_some_and(|text| text.starts_with("Not until")));
    }
}
