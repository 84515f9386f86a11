//! The link of a session: a short one for an unchanged scenario of the library, else a record.

use crate::base::scene::Moment;
use crate::session::Session;
use crate::sources::link;

impl Session {
    /// The end of a link to this moment. A scenario of the library that was not changed is named by
    /// its id; for all others the link is a record of the whole scenario. That of a
    /// recording has nothing of it, and says so when it is opened.
    #[must_use]
    pub fn fragment(&self) -> String {
        if self.is_recording() {
            return "p=recording".to_owned();
        }
        let scenario = self.scenario_for_link();
        if scenario.library_id.is_empty() || self.opening {
            return link::encode(&scenario);
        }
        let Moment { events, time } = self.cursor;
        // More events may have been played at the same time.
        let all = self.branch_run().play.run.log().count_until(time);
        let mut link = link::library_link_at(&scenario.protocol, &scenario.library_id, time, None);
        if let Some(stored) = scenario.moment.filter(|_| events < all) {
            link += &format!("&steps={}", stored.events);
        }
        link
    }

    /// [`Session::scenario_for_link`], for [`link::shortest`]. In an unchanged story of the library
    /// the time says all about the moment: the story waits there.
    #[must_use]
    pub fn scenario_at_moment(&self) -> crate::Scenario {
        let mut scenario = self.scenario_for_link();
        let has_begun = scenario.steps.first().is_some_and(|it| it.at_us <= self.cursor.time);
        let is_unchanged = !scenario.library_id.is_empty() && !self.opening;
        if has_begun && is_unchanged && self.cursor == self.moment_at(self.cursor.time) {
            (scenario.moment, scenario.check) = (None, None);
            scenario.open_us = Some(self.cursor.time);
        }
        scenario
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Input, Scenario};
    use faultline_kernel::{NodeId, Time};

    fn opened(scenario: Scenario) -> Session {
        let mut session = Session::open(scenario).expect("a sound scenario");
        while session.work(100_000) {}
        session
    }

    fn first_leader_scenario() -> Scenario {
        crate::library_scenario("raft", "first-leader").expect("it is there")
    }

    #[test]
    fn inputs_to_a_library_scenario_stay_in_the_link_when_it_is_opened() {
        let mut sender = opened(first_leader_scenario());
        sender.apply(Command::NextMark).expect("there is one");
        while sender.work(100_000) {}
        assert!(sender.fragment().starts_with("p=raft&scene=first-leader&t="));
        sender.apply(Command::Intervene(Input::Crash { node: NodeId(0) })).expect("it runs");
        let done = sender.scenario_for_link();
        let planned = first_leader_scenario().inputs.len();
        assert!(done.library_id.is_empty() && done.inputs.len() == planned + 1);
        // After opening the link there is nothing to undo.
        let mut receiver = opened(link::decode(&sender.fragment()).expect("the link is sound"));
        assert!(!receiver.can_undo());
        assert_eq!(link::decode(&receiver.fragment()), Ok(done.clone()));
        // Links of earlier releases have the id, though the scenario was changed.
        receiver = opened(Scenario { library_id: "first-leader".into(), ..done.clone() });
        assert_eq!(link::decode(&receiver.fragment()), Ok(done));
        sender.apply(Command::Undo).expect("there is something to undo");
        assert!(sender.fragment().starts_with("p=raft&scene=first-leader&t="));
    }

    #[test]
    fn a_library_scenario_that_was_changed_by_hand_loses_its_id() {
        let config = std::collections::BTreeMap::from([("servers".to_owned(), 7)]);
        let changed = [
            Scenario { seed: 99, ..first_leader_scenario() },
            Scenario { config, ..first_leader_scenario() },
            Scenario { title: "My own".into(), ..first_leader_scenario() },
            Scenario { library_id: "split-vote".into(), ..first_leader_scenario() },
        ];
        for scenario in changed {
            let session = opened(scenario.clone());
            let read = link::decode(&session.fragment()).expect("the link is sound");
            assert_eq!((read.seed, &read.config), (scenario.seed, &scenario.config));
            assert_eq!((read.title, read.library_id), (scenario.title, String::new()));
        }
        assert!(
            opened(first_leader_scenario()).fragment().starts_with("p=raft&scene=first-leader")
        );
    }

    #[test]
    fn a_short_link_distinguishes_the_steps_at_one_time() {
        let mut session = opened(first_leader_scenario());
        session.apply(Command::Start).expect("there is a start");
        // All servers start at once, each in a step of its own.
        for step in 1..=5 {
            session.apply(Command::StepBack).expect("there is a step");
            assert_eq!(session.moment().time, Time::ZERO);
            let again = opened(link::decode(&session.fragment()).expect("the link is sound"));
            assert_eq!(again.moment(), session.moment(), "step {step}");
        }
    }
}
