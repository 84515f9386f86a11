//! A timeline as it is saved or shared: as a scenario, or as a link.

use crate::run::branch_run::BranchRun;
use crate::session::timeline::Timeline;
use faultline_picture::Moment;
use faultline_scenario::scenario::Branch;
use faultline_scenario::{Scenario, link};
use faultline_sim::Counting;
use std::collections::BTreeMap;

/// The scenario with all inputs and branches, and the moment that is shown.
#[must_use]
pub fn scenario(timeline: &Timeline) -> Scenario {
    scenario_counting(timeline, Counting::Events)
}

/// The same with positions that depend on no note, as links have them.
#[must_use]
pub fn scenario_for_link(timeline: &Timeline) -> Scenario {
    scenario_counting(timeline, Counting::Steps)
}

/// The branch that is shown as a scenario of its own, without what follows this moment.
pub fn scenario_until_now(timeline: &Timeline) -> Scenario {
    let (branches, branch, end, check) = Default::default();
    let (counting, inputs) = (Counting::Steps, timeline.inputs_until_now());
    let moment = Some(timeline.branch_run().play.stored(counting, timeline.moment()));
    Scenario {
        counting,
        inputs,
        moment,
        branches,
        branch,
        end,
        check,
        ..timeline.opened_scenario().clone()
    }
}

/// [`scenario_for_link`], for [`link::shortest`]. In an unchanged story of the library
/// the time says all about the moment: the story waits there.
#[must_use]
pub fn scenario_at_moment(timeline: &Timeline) -> faultline_scenario::Scenario {
    let mut scenario = scenario_for_link(timeline);
    let has_begun = scenario.steps.first().is_some_and(|it| it.at_us <= timeline.now());
    let is_unchanged = !scenario.library_id.is_empty() && !timeline.is_opening();
    if has_begun && is_unchanged && timeline.moment() == timeline.moment_at(timeline.now()) {
        (scenario.moment, scenario.check) = (None, None);
        scenario.open_us = Some(timeline.now());
    }
    scenario
}

/// The end of a link to this moment. A scenario of the library that was not changed is named by
/// its id; for all others the link is a record of the whole scenario. That of a
/// recording has nothing of it, and says so when it is opened.
#[must_use]
pub fn fragment(timeline: &Timeline) -> String {
    if timeline.is_recording() {
        return "p=recording".to_owned();
    }
    let scenario = scenario_for_link(timeline);
    if scenario.library_id.is_empty() || timeline.is_opening() {
        return link::encode(&scenario);
    }
    let Moment { events, time } = timeline.moment();
    // More events may have been played at the same time.
    let all = timeline.branch_run().play.run.log().count_until(time);
    let mut link = link::library_link_at(&scenario.protocol, &scenario.library_id, time, None);
    if let Some(stored) = scenario.moment.filter(|_| events < all) {
        link += &format!("&steps={}", stored.events);
    }
    link
}

/// A position that was not played yet cannot be converted: then all keep their counting.
fn scenario_counting(timeline: &Timeline, wanted: Counting) -> Scenario {
    if timeline.is_opening() {
        // Not all branches are there yet, so this is the scenario that was opened.
        return timeline.opened_scenario().clone();
    }
    let exported =
        export(timeline, wanted).or_else(|| export(timeline, timeline.opened_scenario().counting));
    exported.expect("its own counting needs no conversion")
}

fn export(timeline: &Timeline, counting: Counting) -> Option<Scenario> {
    let own = |branch_run: &BranchRun| {
        Some(branch_run.play.stored_inputs(counting)?.split_off(branch_run.inherited_inputs))
    };
    let end = |branch_run: &BranchRun| Some(branch_run.play.stored(counting, branch_run.end()));
    let branch = |branch_run: &BranchRun| {
        Some(Branch {
            id: branch_run.id,
            parent: branch_run.parent,
            at: branch_run.play.stored(counting, branch_run.forked_at),
            inputs: own(branch_run)?,
            end: end(branch_run),
        })
    };
    let shown = &timeline.branch_run().play;
    let known = timeline
        .opened_scenario()
        .config
        .iter()
        .filter(|(id, _)| timeline.protocol_entry().has_knob(id));
    let mut config = BTreeMap::new();
    config.extend(known.map(|(id, value)| (id.clone(), *value)));
    Some(Scenario {
        counting,
        version: timeline.about().version,
        config,
        inputs: own(&timeline.branch_runs()[0])?,
        end: end(&timeline.branch_runs()[0]),
        branches: timeline.branch_runs()[1..].iter().map(branch).collect::<Option<_>>()?,
        branch: timeline.branch_run().id,
        moment: Some(shown.stored(counting, timeline.moment())),
        check: Some(shown.check_text(counting, timeline.moment().events)),
        // Expectations are about the run as the file plans it.
        expect: Vec::new(),
        golden_us: None,
        library_id: if !timeline.can_undo() && !timeline.is_restaged() {
            timeline.opened_scenario().library_id.clone()
        } else {
            String::new()
        },
        ..timeline.opened_scenario().clone()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Session, saved};
    use faultline_kernel::{NodeId, Time};
    use faultline_scenario::{Input, Scenario};

    fn opened(scenario: Scenario) -> Session {
        let mut session = Session::open(scenario).expect("a sound scenario");
        while session.work(100_000) {}
        session
    }

    fn first_leader_scenario() -> Scenario {
        faultline_scenario::library_scenario("raft", "first-leader").expect("it is there")
    }

    #[test]
    fn inputs_to_a_library_scenario_stay_in_the_link_when_it_is_opened() {
        let mut sender = opened(first_leader_scenario());
        sender.apply(Command::NextMark).expect("there is one");
        while sender.work(100_000) {}
        assert!(saved::fragment(sender.timeline()).starts_with("p=raft&scene=first-leader&t="));
        sender.apply(Command::Intervene(Input::Crash { node: NodeId(0) })).expect("it runs");
        let done = saved::scenario_for_link(sender.timeline());
        let planned = first_leader_scenario().inputs.len();
        assert!(done.library_id.is_empty() && done.inputs.len() == planned + 1);
        // After opening the link there is nothing to undo.
        let mut receiver =
            opened(link::decode(&saved::fragment(sender.timeline())).expect("the link is sound"));
        assert!(!receiver.timeline().can_undo());
        assert_eq!(link::decode(&saved::fragment(receiver.timeline())), Ok(done.clone()));
        // Links of earlier releases have the id, though the scenario was changed.
        receiver = opened(Scenario { library_id: "first-leader".into(), ..done.clone() });
        assert_eq!(link::decode(&saved::fragment(receiver.timeline())), Ok(done));
        sender.apply(Command::Undo).expect("there is something to undo");
        assert!(saved::fragment(sender.timeline()).starts_with("p=raft&scene=first-leader&t="));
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
            let read =
                link::decode(&saved::fragment(session.timeline())).expect("the link is sound");
            assert_eq!((read.seed, &read.config), (scenario.seed, &scenario.config));
            assert_eq!((read.title, read.library_id), (scenario.title, String::new()));
        }
        assert!(
            saved::fragment(opened(first_leader_scenario()).timeline())
                .starts_with("p=raft&scene=first-leader")
        );
    }

    #[test]
    fn a_short_link_distinguishes_the_steps_at_one_time() {
        let mut session = opened(first_leader_scenario());
        session.apply(Command::Start).expect("there is a start");
        // All servers start at once, each in a step of its own.
        for step in 1..=5 {
            session.apply(Command::StepBack).expect("there is a step");
            assert_eq!(session.timeline().moment().time, Time::ZERO);
            let again = opened(
                link::decode(&saved::fragment(session.timeline())).expect("the link is sound"),
            );
            assert_eq!(again.timeline().moment(), session.timeline().moment(), "step {step}");
        }
    }
}
