//! Links that are written from a session, and what a session says of an old one.

use super::saved;
use crate::{Command, Session};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::link::{decode, encode, protocol_of, shortest, unknown_param};
use faultline_scenario::{Input, Scenario};

const STORY: &str = "p=raft&scene=leader-cut-off";

fn opened(link: &str) -> Session {
    let mut session = Session::open(decode(link).expect("it is sound")).expect("it opens");
    session.tell_story();
    while session.work(100_000) {}
    session
}

fn with_two_crashes() -> Session {
    let mut session = opened(&[STORY, "&t=545000"].concat());
    for node in [NodeId(1), NodeId(3)] {
        session.apply(Command::Intervene(Input::Crash { node })).expect("it runs");
        session
            .apply(Command::RunTo(Time(session.timeline().moment().time.0 + 50_000)))
            .expect("it can");
        while session.work(100_000) {}
    }
    session
}

#[test]
fn a_step_a_seed_and_a_size_are_parameters() {
    let at_step = [STORY, "&t=545000"].concat();
    assert_eq!(shortest(&saved::scenario_at_moment(opened(&at_step).timeline())), at_step);
    for name in [STORY, "p=raft&scene=none"] {
        let link = [name, "&n=7&seed=99&t=300000"].concat();
        let sender = opened(&link);
        let short = shortest(&saved::scenario_at_moment(sender.timeline()));
        assert!(short.starts_with(&[&link, "&steps="].concat()), "{short}");
        assert_eq!(
            saved::scenario_for_link(opened(&short).timeline()).check,
            saved::scenario_for_link(sender.timeline()).check
        );
    }
}

#[test]
fn interventions_in_a_story_of_the_library_travel_without_the_story() {
    let sender = with_two_crashes();
    let scenario = saved::scenario_at_moment(sender.timeline());
    let link = shortest(&scenario);
    assert!(link.starts_with("s1=") && link.ends_with(STORY) && link.len() < 350, "{link}");
    assert_eq!(unknown_param(&link), None);
    assert_eq!(protocol_of(&link).as_deref(), Some("raft"));
    let (head, tail) = link.split_at(60);
    let receiver = opened(&format!("> <https://example.org/#{head}\r\n> {tail}>."));
    assert_eq!(
        (saved::scenario_for_link(receiver.timeline()), receiver.timeline().notice()),
        (scenario, None)
    );
    for length in 3..link.len() {
        assert!(decode(&link[..length]).is_err(), "{}", &link[..length]);
    }
}

#[test]
fn a_link_of_changes_says_when_it_no_longer_gives_its_run() {
    let scenario = saved::scenario_at_moment(with_two_crashes().timeline());
    let older = shortest(&Scenario { version: scenario.version - 1, ..scenario.clone() });
    assert!(older.ends_with(STORY), "{older}");
    assert!(opened(&older).timeline().notice().is_some_and(|it| it.contains("version")));
    // As if a later library had changed the story.
    let other = shortest(&scenario).replace("leader-cut-off", "first-leader");
    assert!(opened(&other).timeline().notice().is_some());
}

#[test]
fn a_link_of_an_older_version_opens_though_it_has_knobs_that_were_removed() {
    let written = |version: u32, knob: &str| {
        let mut scenario = Scenario::plain("broadcast", 7).expect("the protocol is there");
        scenario.version = version;
        scenario.config = [(knob.to_owned(), 2), ("active".to_owned(), 3)].into();
        encode(&scenario)
    };
    let old = decode(&written(1, "search")).expect("version 1 has this knob");
    let today = Scenario::plain("broadcast", 7).expect("the protocol is there");
    assert_eq!((old.runs_by(), today.runs_by()), (Some(today.version), None));
    let mut session = Session::open(old).expect("it opens");
    while session.work(100_000) {}
    let said = session.timeline().notice().expect("it says that the link is old");
    assert!(said.contains("version 1") && said.contains(&today.version.to_string()), "{said}");
    let kept = saved::scenario(session.timeline());
    assert_eq!((kept.version, kept.config), (today.version, [("active".to_owned(), 3)].into()));
    let refused = |version, knob| decode(&written(version, knob)).expect_err("it is wrong");
    for (version, knob) in [(1, "sails"), (today.version, "search")] {
        let said = refused(version, knob).to_string();
        assert!(said.contains(&format!("{knob}: broadcast has no such knob")), "{said}");
    }
    for version in [0, today.version + 1] {
        let said = refused(version, "search").to_string();
        assert!(said.contains(&format!("made with version {version}")), "{said}");
    }
}
