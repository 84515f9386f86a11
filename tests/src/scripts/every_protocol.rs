//! Every protocol can be scripted.

use super::{holds, run};
use faultline_explain::request_form;
use faultline_kernel::NodeId;
use faultline_scenario::{Input, protocols, script};
use faultline_session::Session;
use faultline_sim::{EventKind, LossReason};

pub(super) fn example(protocol: &str) -> &'static str {
    script::examples().iter().find(|(name, _)| *name == protocol).expect(protocol).1
}

#[test]
fn the_example_of_every_protocol_has_a_request_a_lost_message_and_an_expectation() {
    for (about, _) in protocols() {
        let (id, text) = (about.id, example(about.id));
        let (scenario, played) = (holds(text), script::play(text));
        let run = run(&scenario);
        let mut events = run.log().iter_from(0);
        assert_eq!(scenario.protocol, id);
        assert!(run.log().iter_from(0).any(|it| it.kind() == EventKind::Request), "{id}");
        let is_dropped = |reason| reason == LossReason::DroppedByInput;
        assert!(
            events.any(|it| it.kind() == EventKind::Lost && is_dropped(it.loss_reason())),
            "{id}"
        );
        assert!(!played.remarks.is_empty(), "{id} expects nothing");
        assert_eq!(run.inputs_without_effect(), [], "{id}");
    }
}

#[test]
fn every_declared_name_stands_for_messages_and_timers_that_exist() {
    for (about, _) in protocols() {
        let glossary = script::glossary(example(about.id)).expect(about.id);
        assert!(glossary.messages.iter().all(|(_, ids)| !ids.is_empty()), "{}", about.id);
        let is_timer = |id| about.timers.iter().any(|timer| timer.id == id);
        assert!(glossary.timer.is_none_or(is_timer), "{}", about.id);
    }
}

#[test]
fn every_request_of_the_form_has_a_line_that_sends_the_same() {
    for (about, _) in protocols() {
        let start = example(about.id).lines().next().expect("it has a first line");
        let scenario = faultline_scenario::Scenario::plain(about.id, 1).expect("it exists");
        let session = Session::open(scenario).expect("it is sound");
        for form in request_form::all(&session) {
            let (input, _) =
                request_form::fill_in(&session, NodeId(0), &form).expect("it is an example");
            let Input::Request { request: Some(request), .. } = &input else { panic!("{input:?}") };
            // Sessions of clients are left to scenario files.
            if ["client", "register"].iter().any(|key| request.get(key).is_some()) {
                continue;
            }
            let fits = script::line_for(start, &input).map(|line| (start, line));
            let plain = || Some((about.id, script::line_for(about.id, &input)?));
            let (start, line) = fits.or_else(plain).unwrap_or_else(|| panic!("{start}: {request}"));
            let scenario = script::play(&format!("{start}\n{line}")).into_scenario().expect(&line);
            assert!(scenario.inputs.iter().any(|scheduled| scheduled.input == input), "{line}");
        }
    }
}

fn members(scenario: &faultline_scenario::Scenario) -> usize {
    Session::open(scenario.clone()).expect("it was accepted").timeline().nodes()
}

#[test]
fn the_number_of_nodes_changes_only_a_knob_that_counts_nodes() {
    for (about, _) in protocols() {
        // Without groups, the nodes of Paxos have all roles.
        let rest = if about.id == "paxos" { "\nset shared" } else { "" };
        let plain = holds(&[about.id, rest].concat());
        let usual = members(&plain);
        let names: String = (1..=usual).map(|number| format!(" X{number}x")).collect();
        assert_eq!(holds(&[about.id, &names].concat()).config, plain.config, "{}", about.id);

        let sized = |count| script::play(&format!("{} {count}", about.id)).into_scenario().ok();
        let others = (1..=usual + 3).filter(|count| *count != usual);
        let other = others.rev().find_map(|count| Some((count, sized(count)?)));
        let is_fixed = ["generals", "shop", "video"].contains(&about.id);
        assert_eq!(other.is_none(), is_fixed, "{}", about.id);
        if let Some((count, scenario)) = other {
            let changed = scenario.config.iter().filter(|it| plain.config.get(it.0) != Some(it.1));
            assert_eq!((members(&scenario), changed.count()), (count, 1), "{}", about.id);
        }
    }
}

#[test]
fn the_error_about_a_role_in_the_first_line_shows_a_line_that_plays() {
    for (about, _) in protocols() {
        let played = script::play(&format!("{} A B, auditors C", about.id));
        let error = &played.error().expect(about.id).text;
        assert!(error.contains("“auditors”"), "{error}");
        holds(error.rsplit(['“', '”']).nth(1).expect(error));
    }
}
