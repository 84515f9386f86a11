//! What a reader is offered, and what becomes of a value that does not fit.

use super::stories_in_motion::story;
use crate::support::random_commands::open;
use faultline_explain::request_form;
use faultline_kernel::NodeId;
use faultline_scenario::{Scenario, link, protocols};
use faultline_session::{describe, saved};

#[test]
fn a_link_with_an_impossible_size_has_a_nearest_one_in_its_own_protocol() {
    for (about, knobs) in protocols() {
        let link = format!("p={}&scene=none&n={}", about.id, u64::MAX);
        let (scenario, said) = link::with_nearest_size(&link).expect(&link);
        assert!(scenario.protocol == about.id && said.contains(knobs[0].id), "{said}");
        assert_eq!(link::with_nearest_size(&format!("p={}", about.id)), None);
        if about.id == "pbft" {
            let (scenario, _) = link::with_nearest_size("p=pbft&n=7").expect("7 is 3f + 1");
            assert_eq!(scenario.config.get("f"), Some(&2));
        }
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn an_old_link_says_whether_its_run_is_still_the_same() {
    let session = story("raft", "first-leader&t=200000");
    let saved = Scenario { version: 1, ..saved::scenario_for_link(session.timeline()) };
    for (check, verdict) in [
        (saved.check.clone(), "its run is the same"),
        (Some("0".repeat(16)), "its run is different"),
        (None, "may not be the one that was saved"),
    ] {
        let opened = open(&Scenario { check, ..saved.clone() });
        let said = opened.timeline().notice().expect("it is old");
        assert!(said.contains("our simulation “Raft”") && said.contains(verdict), "{said}");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_run_is_played_only_until_a_role_that_a_node_can_take_on() {
    let session = story("paxos", "none");
    let is_offered =
        |text: &str| describe::stop_conditions(session.timeline()).iter().any(|it| it.0 == text);
    assert!(is_offered("one node has the role “proposing”"));
    assert!(
        !is_offered("one node has the role “node”")
            && !is_offered("one node has the role “acceptor”")
    );
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_form_refuses_a_domain_name_with_an_empty_part() {
    let session = story("dns", "none");
    let mut form = request_form::all(&session).swap_remove(0);
    for (name, is_valid) in [("a..b", false), (".org", false), ("a.b", true), ("org", true)] {
        name.clone_into(&mut form.fields[0].text);
        assert_eq!(request_form::fill_in(&session, NodeId(0), &form).is_ok(), is_valid, "{name}");
    }
}
