//! A playground can be read while it plays.

use crate::library::pictures::{STAGES, go_to, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_lab::picture::{Shape, Subject};
use faultline_lab::playground::{Follower, SCENE};
use faultline_lab::{Command, Input, Session, library_scenario};

const FRAME_MS: f64 = 50.0;
const LEADER: NodeId = NodeId(0);

/// Raft's playground, playing on after its first leader has had this fault.
fn raft_after(fault: Input) -> Session {
    playing_after("raft", Time(100_000), fault)
}

fn playing_after(protocol: &str, time: Time, fault: Input) -> Session {
    let mut session = open(&library_scenario(protocol, SCENE).expect("it is in the library"));
    go_to(&mut session, time);
    session.apply(Command::Intervene(fault)).expect("it is possible");
    session.apply(Command::Play).expect("it can play");
    session
}

#[test]
#[cfg(not(feature = "selection"))]
fn each_new_sentence_stays_for_some_seconds() {
    let mut session = raft_after(Input::Crash { node: LEADER });
    let (mut follower, mut frames) = (Follower::default(), Vec::new());
    for _ in 0..400 {
        frames.push(follower.follow(&mut session).expect("it has a playground").sentences[0].id);
        session.tick(FRAME_MS);
    }
    let stays: Vec<&[&str]> = frames.chunk_by(|one, next| one == next).collect();
    let ids: Vec<&str> = stays.iter().map(|stay| stay[0]).collect();
    assert_eq!(ids, ["leader-is-down", "election", "took-over"]);
    // The first one must not delay the motion that follows the crash.
    let seconds = Vec::from_iter(stays.iter().map(|stay| stay.len() as f64 * FRAME_MS / 1e3));
    assert!(seconds[0] > 1.0 && seconds[1..].iter().all(|it| *it > 3.0), "{seconds:?}");
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_words_in_the_picture_stand_still_while_messages_pass() {
    let mut session = raft_after(Input::Crash { node: NodeId(2) });
    session.apply(Command::Intervene(Input::Restart { node: NodeId(2) })).expect("it is down");
    let mut places = Vec::new();
    for _ in 0..30 {
        session.point_at_narration();
        let marks = session.picture(STAGES[0]).marks.into_iter();
        let mut shapes = marks.filter(|it| it.subject == Subject::Pointer).flat_map(|it| it.shapes);
        places.push(shapes.find(|shape| matches!(shape, Shape::Text(..))).expect("it has words"));
        session.tick(FRAME_MS);
    }
    places.dedup();
    assert_eq!(places.len(), 1, "{places:?}");
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_goal_stays_reached_but_the_words_of_another_moment_are_not_drawn() {
    let mut session = raft_after(Input::cut(&[vec![LEADER]]));
    let has_words = |session: &Session| {
        !texts(&session.picture(STAGES[0]), |it| it == Subject::Pointer).is_empty()
    };
    let mut follower = Follower::default();
    go_to(&mut session, Time(800_000));
    let later = follower.follow(&mut session).expect("it has a playground").goals;
    assert!(has_words(&session) && later.iter().any(|goal| goal.is_reached));
    go_to(&mut session, Time(50_000));
    assert!(!has_words(&session));
    let earlier = follower.follow(&mut session).expect("it has a playground").goals;
    assert!(earlier.iter().map(|it| it.is_reached).eq(later.iter().map(|it| it.is_reached)));
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_reader_soon_sees_the_nodes_notice_a_crash() {
    for protocol in ["detector", "swim", "primarybackup", "mapreduce"] {
        let crash = Input::Crash { node: NodeId(1) };
        let mut session = playing_after(protocol, Time(40_000), crash);
        let mut follower = Follower::default();
        for _ in 0..(10_000.0 / FRAME_MS) as u32 {
            follower.follow(&mut session);
            session.tick(FRAME_MS);
        }
        // Their timeouts are about 150 ms, counted from the last message before the crash.
        assert!(session.scene().moment.time > Time(150_000), "{protocol}");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_fault_is_explained_before_the_work_that_preceded_it() {
    let crash = Input::Crash { node: NodeId(1) };
    let mut session = playing_after("chain", Time(30_000), crash);
    go_to(&mut session, Time(70_000));
    let narration = session.narration().expect("it has a playground");
    assert!(narration.sentences[0].text.contains("n2"), "{}", narration.text());
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_cut_is_explained_before_the_protocol_notices_it() {
    let cut = Input::cut(&[vec![NodeId(3)]]);
    let session = playing_after("election", Time(10_000), cut);
    let narration = session.narration().expect("it has a playground");
    assert!(narration.sentences.iter().any(|it| it.id == "cut-loses-messages"), "{narration:?}");
}

#[test]
#[cfg(not(feature = "selection"))]
fn an_idle_system_asks_for_a_request_and_then_names_it() {
    let mut session = raft_after(Input::Crash { node: NodeId(2) });
    let idle = session.narration().expect("it has a playground");
    assert!(idle.needs_request && idle.request.is_none());
    session.apply(Command::Intervene(idle.buttons[0].input.clone())).expect("it is offered");
    let busy = session.narration().expect("it has a playground");
    assert!(!busy.needs_request && busy.request.is_some_and(|it| it.text.contains("write x")));
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_request_that_a_busy_node_refused_is_still_explained_later() {
    for protocol in ["echo", "generals"] {
        let scenario = library_scenario(protocol, SCENE).expect("it is in the library");
        let mut session = open(&scenario);
        go_to(&mut session, Time(14_000));
        let button = session.narration().expect("it has a playground").buttons.remove(0);
        session.apply(Command::Intervene(button.input)).expect("it is offered");
        go_to(&mut session, Time(200_000));
        let text = session.narration().expect("it has a playground").text();
        assert!(text.contains("busy"), "{protocol}: {text}");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_system_whose_requests_are_no_work_asks_for_none() {
    let crash = Input::Crash { node: NodeId(2) };
    let session = playing_after("swim", Time(100_000), crash);
    let narration = session.narration().expect("it has a playground");
    assert!(narration.buttons.iter().any(|it| it.id == "leave") && !narration.needs_request);
}

#[test]
#[cfg(not(feature = "selection"))]
fn of_two_crashed_nodes_the_view_follows_the_one_that_the_sentence_is_about() {
    let scenario = library_scenario("swim", "crash").expect("it is in the library");
    // The story crashes n3 a moment later.
    let (mut session, node) = (open(&scenario), NodeId(3));
    go_to(&mut session, Time(468_000));
    session.apply(Command::Intervene(Input::Crash { node })).expect("it is possible");
    go_to(&mut session, Time(1_046_000));
    let narration = session.point_at_narration().expect("it has a playground");
    assert_eq!(narration.sentences[0].nodes, [node], "{}", narration.text());
    let picture = session.picture(STAGES[0]);
    let on_lanes = texts(&picture, |it| matches!(it, Subject::InFigure(_)));
    assert!(on_lanes.iter().any(|it| it.starts_with("no ack")), "{on_lanes:?}");
    assert!(on_lanes.iter().any(|it| it.starts_with("suspects n4")), "{on_lanes:?}");
}
