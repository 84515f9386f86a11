//! A playground can be read while it plays.

use crate::library::pictures::{STAGES, go_to, texts};
use crate::support::random_commands::open;
use faultline_explain::playground::{self, Follower, SentenceRow};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Shape, Subject};
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND as SCENE;
use faultline_scenario::{Input, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe};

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

/// What is shown in each frame of so many seconds: the subtitle, and the situation.
#[cfg(not(feature = "selection"))]
fn watch(session: &mut Session, seconds: f64) -> Vec<[Option<SentenceRow>; 2]> {
    let mut display = DisplayState::default();
    let mut follower = Follower::default();
    let frame = |_| {
        let narration = follower.follow(session, &mut display).expect("it has a playground");
        session.tick(FRAME_MS);
        [narration.explanation, narration.situation]
    };
    (0..(seconds * 1e3 / FRAME_MS) as u32).map(frame).collect()
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_text_stays_until_it_can_have_been_read() {
    for protocol in ["raft", "paxos", "rumour", "swim", "commit", "mutex"] {
        let mut session = playing_after(protocol, Time(20_000), Input::Crash { node: LEADER });
        let frames = watch(&mut session, 25.0);
        for place in 0..2 {
            // The numbers in a sentence about the situation may change.
            let key = |frame: &[Option<SentenceRow>; 2]| frame[place].as_ref().map(|it| it.id);
            let stays = Vec::from_iter(frames.chunk_by(|one, next| key(one) == key(next)));
            for stay in &stays[..stays.len() - 1] {
                let words = stay[0][place].as_ref().map_or(0, |it| it.text.split(' ').count());
                let seconds = stay.len() as f64 * FRAME_MS / 1e3;
                assert!(seconds >= 0.2 * words as f64, "{protocol}: {seconds} s for {:?}", stay[0]);
            }
        }
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_sentence_that_is_no_longer_true_reads_as_past_and_gives_way() {
    let mut outdated_frames = 0;
    for (protocol, node) in [("election", NodeId(4)), ("raft", LEADER), ("swim", LEADER)] {
        let mut session = playing_after(protocol, Time(100_000), Input::Crash { node });
        let (mut follower, mut display) = (Follower::default(), DisplayState::default());
        let mut is_outdated = false;
        for _ in 0..(60_000.0 / FRAME_MS) as u32 {
            session.tick(FRAME_MS);
            let told = follower.follow(&mut session, &mut display).expect("it has a playground");
            is_outdated = told.situation.as_ref().is_some_and(|shown| {
                let is_true = told.sentences.contains(shown);
                assert_ne!(is_true, shown.text.starts_with("Earlier: "), "{}", shown.text);
                !is_true
            });
            outdated_frames += usize::from(is_outdated);
        }
        assert!(!is_outdated, "{protocol}");
        session.apply(Command::Pause).expect("it can pause");
        assert!(follower.is_due(&session), "{protocol}: a pause shows what is true");
    }
    assert!(outdated_frames > 0);
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_reason_in_the_journal_stays_although_the_reader_acts() {
    let mut session = open(&library_scenario("raft", SCENE).expect("it is in the library"));
    session.apply(Command::Play).expect("it can play");
    let (mut follower, mut display) = (Follower::default(), DisplayState::default());
    let mut frame = |session: &mut Session| {
        session.tick(FRAME_MS);
        let narration = follower.follow(session, &mut display).expect("it has a playground");
        let mut lines = narration.journal.iter().filter(|line| !line.reason.is_empty());
        lines.find(|line| Some(line.event) == narration.line_with_reason).map(|line| line.event)
    };
    let shown = (0..600).find_map(|_| frame(&mut session)).expect("a reason appears");
    let write = playground::buttons_at(&session, LEADER).remove(0).input;
    session.apply(Command::Intervene(write)).expect("it is offered");
    for _ in 0..(2_800.0 / FRAME_MS) as u32 {
        assert_eq!(frame(&mut session), Some(shown));
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_subtitles_tell_an_election_and_then_the_situation() {
    let frames = watch(&mut raft_after(Input::Crash { node: LEADER }), 25.0);
    let mut ids = Vec::from_iter(frames.iter().filter_map(|frame| Some(frame[0].as_ref()?.id)));
    ids.dedup();
    let main = ["stands", "leads", "commits", "leader-with-majority"];
    assert_eq!(Vec::from_iter(ids.iter().copied().filter(|id| main.contains(id))), main, "{ids:?}");
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_words_in_the_picture_stand_still_while_messages_pass() {
    let mut display = DisplayState::default();
    let mut session = raft_after(Input::Pause { node: LEADER });
    let mut places = Vec::new();
    for _ in 0..12 {
        playground::point_at_narration(&session, &mut display);
        let marks =
            describe::picture_with(&session, &display, Figures::ALL, STAGES[0]).marks.into_iter();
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
    let has_words = |session: &Session, display: &DisplayState| {
        !texts(&describe::picture_with(session, display, Figures::ALL, STAGES[0]), |it| {
            it == Subject::Pointer
        })
        .is_empty()
    };
    let mut follower = Follower::default();
    let mut display = DisplayState::default();
    session.apply(Command::Pause).expect("it can pause");
    go_to(&mut session, Time(800_000));
    let later = follower.follow(&mut session, &mut display).expect("it has a playground").goals;
    assert!(has_words(&session, &display) && later.iter().any(|goal| goal.is_reached));
    go_to(&mut session, Time(50_000));
    assert!(!has_words(&session, &display));
    let earlier = follower.follow(&mut session, &mut display).expect("it has a playground").goals;
    assert!(earlier.iter().map(|it| it.is_reached).eq(later.iter().map(|it| it.is_reached)));
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_reader_soon_sees_the_nodes_notice_a_crash() {
    for protocol in ["detector", "swim", "primarybackup", "mapreduce"] {
        let crash = Input::Crash { node: NodeId(1) };
        let mut session = playing_after(protocol, Time(40_000), crash);
        let mut display = DisplayState::default();
        let mut follower = Follower::default();
        for _ in 0..(10_000.0 / FRAME_MS) as u32 {
            follower.follow(&mut session, &mut display);
            session.tick(FRAME_MS);
        }
        // Their timeouts are about 150 ms, counted from the last message before the crash.
        assert!(describe::scene(session.timeline()).moment.time > Time(150_000), "{protocol}");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_fault_is_explained_before_the_work_that_preceded_it() {
    let crash = Input::Crash { node: NodeId(1) };
    let mut session = playing_after("chain", Time(30_000), crash);
    go_to(&mut session, Time(70_000));
    let narration = playground::narration_of(&session, None).expect("it has a playground");
    assert!(narration.sentences[0].text.contains("n2"), "{}", narration.text());
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_cut_is_explained_before_the_protocol_notices_it() {
    let cut = Input::cut(&[vec![NodeId(3)]]);
    let session = playing_after("election", Time(10_000), cut);
    let narration = playground::narration_of(&session, None).expect("it has a playground");
    assert!(narration.sentences.iter().any(|it| it.id == "cut-loses-messages"), "{narration:?}");
}

#[test]
#[cfg(not(feature = "selection"))]
fn an_idle_system_asks_for_a_request_and_then_names_it() {
    let mut session = raft_after(Input::Crash { node: NodeId(2) });
    let idle = playground::narration_of(&session, None).expect("it has a playground");
    assert!(idle.needs_request && idle.request.is_none());
    session.apply(Command::Intervene(idle.buttons[0].input.clone())).expect("it is offered");
    let busy = playground::narration_of(&session, None).expect("it has a playground");
    assert!(!busy.needs_request && busy.request.is_some_and(|it| it.text.contains("write x")));
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_request_that_a_busy_node_refused_is_in_the_journal() {
    for protocol in ["echo", "generals"] {
        let scenario = library_scenario(protocol, SCENE).expect("it is in the library");
        let mut session = open(&scenario);
        go_to(&mut session, Time(14_000));
        let button = playground::narration_of(&session, None)
            .expect("it has a playground")
            .buttons
            .remove(0);
        session.apply(Command::Intervene(button.input)).expect("it is offered");
        go_to(&mut session, Time(200_000));
        let text: String = playground::journal_of(&session, &DisplayState::default())
            .into_iter()
            .map(|line| line.text)
            .collect();
        assert!(text.contains("busy"), "{protocol}: {text}");
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_system_whose_requests_are_no_work_asks_for_none() {
    let crash = Input::Crash { node: NodeId(2) };
    let session = playing_after("swim", Time(100_000), crash);
    let narration = playground::narration_of(&session, None).expect("it has a playground");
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
    let mut display = DisplayState::default();
    let narration =
        playground::point_at_narration(&session, &mut display).expect("it has a playground");
    assert_eq!(narration.sentences[0].nodes, [node], "{}", narration.text());
    let picture = describe::picture_with(&session, &display, Figures::ALL, STAGES[0]);
    let on_lanes = texts(&picture, |it| matches!(it, Subject::InFigure(_)));
    assert!(on_lanes.iter().any(|it| it.starts_with("no ack")), "{on_lanes:?}");
    assert!(on_lanes.iter().any(|it| it.starts_with("suspects n4")), "{on_lanes:?}");
}
