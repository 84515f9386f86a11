//! The sequence diagram of a script shows what happened, as a file and as a view.

use super::given_names::{drawn, session_at};
use super::holds;
use faultline_kernel::NodeId;
use faultline_lab::drawing::{StoryDrawing, StoryOptions, StoryViewKind, Theme};
use faultline_picture::{Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, HeadlessRun, Session, describe};

const LAPTOP: Point = Point::new(900.0, 520.0);
const PHONE: Point = Point::new(390.0, 480.0);

/// A script whose lines are separated by semicolons.
fn script(lines: &str) -> Scenario {
    holds(&(lines.replace(';', "\n") + "\n> The end."))
}

fn at_step(scenario: &Scenario, step: usize) -> Session {
    session_at(scenario.clone(), scenario.steps[step].at_us)
}

/// The texts of a file, with a bar before and behind each.
fn file(lines: &str, view: StoryViewKind) -> String {
    let options =
        StoryOptions { view, size: Some(Point::new(2_400.0, 600.0)), ..StoryOptions::default() };
    let still = StoryDrawing::draw(&script(lines), options).expect(lines);
    let svg = still.svg(Theme::Light.into());
    let texts = svg.lines().filter_map(|line| line.strip_suffix("</text>")?.rsplit('>').next());
    format!("|{}|", texts.collect::<Vec<_>>().join("|"))
}

#[track_caller]
fn assert_file(lines: &str, present: &[&str], absent: &[&str]) {
    let texts = file(lines, StoryViewKind::Sequence);
    present.iter().for_each(|text| assert!(texts.contains(text), "no {text} in {texts}"));
    absent.iter().for_each(|text| assert!(!texts.contains(text), "{text} in {texts}"));
}

fn places(picture: &Picture) -> Vec<(Rect, &str)> {
    let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
    shapes
        .filter_map(|it| {
            if let Shape::Text(rect, text, ..) = it { Some((*rect, &**text)) } else { None }
        })
        .collect()
}

#[test]
fn states_are_bars_and_a_request_has_its_answer() {
    let lines = "leaderless A B C;write x=1 at A;  store to C is lost;read x at C";
    assert_file(lines, &["|write x=1 at A|", "|read x at C|", "|x=1|"], &["|no answer|"]);
    let lines = "raft A B C;A times out;crash B C;write x=1 at A";
    assert_file(
        lines,
        &["|leader, current term: 1|", "|write x=1 at A|", "|crashed|"],
        &["commits up to 2"],
    );
}

#[test]
fn a_snapshot_has_its_cut_once_it_is_complete() {
    let start = "chandy-lamport P Q;Q sends 10 to P";
    assert_file(start, &[], &["|cut|"]);
    assert_file(&format!("{start};P starts a snapshot"), &["|cut|", "|money: 90|"], &[]);
}

#[test]
fn the_lane_of_requests_is_not_named_like_a_node() {
    let lines = "rpc client Client, server Bank;Client calls Bank";
    assert_file(lines, &["|Requests|Client|Bank|"], &[]);
    assert_file("rpc client Shop, server Bank;Shop calls Bank", &["|Client|Shop|Bank|"], &[]);
}

fn transcript(lines: &str) -> String {
    let scenario = script(lines);
    HeadlessRun::of(&scenario, scenario.steps[0].at_us).expect(lines).transcript()
}

#[test]
fn work_that_a_script_finishes_is_not_said_to_end_early() {
    let told = transcript("rpc client Shop, server Bank;Shop calls Bank");
    assert!(told.contains("Bank gets to finish its work.") && !told.contains("early"), "{told}");
}

#[test]
fn a_silence_has_its_length_only_if_that_time_has_passed() {
    let start = "chain servers A B C, master M;crash A";
    let told = transcript(&format!("{start};M removes A"));
    assert!(told.contains("M stops waiting to hear from A") && !told.contains("350 ms"), "{told}");
    let told = transcript(&format!("{start};wait 1s"));
    // The timer of 350 ms stood still for the first 10.
    assert!(told.contains("M has heard nothing from A for 360 ms"), "{told}");
}

#[test]
fn a_partition_and_a_cut_link_have_their_words() {
    let lines = "raft A B C;cut A to B;A times out;heal;partition A | B C;write x=1 at A";
    assert_file(lines, &["|link cut: A → B|", "|partition|"], &[]);
}

#[test]
fn routine_messages_are_drawn_only_if_a_line_names_them() {
    let start = "raft A B C;A times out";
    assert_file(&format!("{start};wait 200ms"), &["Routine messages"], &["|heartbeat|"]);
    assert_file(&format!("{start};A sends heartbeats"), &["|heartbeat|"], &["Routine messages"]);
}

#[test]
fn what_is_hidden_or_comes_before_begin_is_left_out() {
    let lines = "paxos proposers P, acceptors A B C;hide Promise, clients;propose foo at P";
    assert_file(lines, &["|Prepare 1|"], &["Promise", "propose foo"]);
    let lines = "raft A B C;A times out;begin;write x=1";
    assert_file(lines, &["leader", "|write x=1 at A|"], &["candidate", "Vote"]);
}

#[test]
fn the_view_grows_step_by_step_and_its_nodes_stay() {
    let scenario = script("raft A B C;view sequence;A times out;> A leads.;crash A");
    let [first, second] = [0, 1].map(|step| describe::picture(&at_step(&scenario, step), LAPTOP));
    let later = places(&second);
    assert!(places(&first).iter().all(|place| later.contains(place)), "{later:?}");
    let has_crash = |picture: &Picture| drawn(picture.clone()).contains(&"crashed".to_owned());
    assert_eq!([&first, &second].map(has_crash), [false, true]);
    assert!(second.marks.iter().any(|mark| mark.subject == Subject::Node(NodeId(2))));
    assert!(
        describe::figure_table(&at_step(&scenario, 1), &DisplayState::default(), Figures::ALL)
            .concat()
            .contains(&"crashed".to_owned())
    );
}

#[test]
fn on_a_phone_the_view_follows_the_step_and_no_text_is_covered() {
    let writes: String = (1..=8).map(|value| format!("write x={value};")).collect();
    let scenario = script(&format!("raft A B C;view sequence;A times out;{writes}crash B"));
    let picture = describe::picture(&at_step(&scenario, 0), PHONE);
    let texts = places(&picture);
    let has = |wanted: &str| texts.iter().any(|(_, text)| text.starts_with(wanted));
    assert!(has("crashed") && !has("candidate"), "{texts:?}");
    for (index, (rect, text)) in texts.iter().enumerate() {
        assert!(Rect::at(Point::default(), PHONE).encloses(*rect), "{text} is cut");
        let cover = texts[..index].iter().find(|(other, _)| other.gap_to(*rect) < -0.5);
        assert_eq!(cover, None, "{text}");
    }
}

#[test]
fn a_label_touches_an_arrow_of_its_own() {
    let scenario = script("paxos proposers P, acceptors A B C;view sequence;propose foo at P");
    let picture = describe::picture(&at_step(&scenario, 0), LAPTOP);
    let links = || picture.marks.iter().filter(|mark| matches!(mark.subject, Subject::Link(..)));
    let mut count = 0;
    for label in links() {
        let Some(Shape::Text(rect, text, ..)) = label.shapes.last() else { continue };
        let mut own = links().filter(|it| it.subject == label.subject).flat_map(|it| &it.shapes);
        let touches = |shape: &Shape| match shape {
            Shape::Path(line, _) => rect.grown(5.0).is_crossed(line[0], line[1]),
            _ => false,
        };
        assert!(own.any(touches), "{text}");
        count += 1;
    }
    assert!(count >= 4, "{count}");
}

#[test]
fn too_many_lanes_give_the_graph_and_a_sentence() {
    let scenario = script("gossip 60;view sequence;spread a rumour at n1;round");
    let texts = drawn(describe::picture(&at_step(&scenario, 0), LAPTOP));
    assert!(texts.iter().any(|text| text.starts_with("No space for 60 lanes")), "{texts:?}");
}

#[test]
fn every_protocol_can_be_shown_as_a_sequence_diagram() {
    for (about, _) in faultline_scenario::protocols() {
        let scenario = Scenario::plain(about.id, 1).expect("it needs nothing else");
        let mut session = session_at(scenario, faultline_kernel::Time(400_000));
        session.set_view("sequence");
        for size in [PHONE, Point::new(1_400.0, 900.0)] {
            let picture = describe::picture(&session, size);
            let texts = places(&picture);
            let is_refused = texts.iter().any(|(_, text)| text.starts_with("No space for"));
            assert!(picture.has_lanes || is_refused, "{}", about.id);
            let is_id = |text: &str| text.contains("-picture-") || text.starts_with("why-");
            assert_eq!(texts.iter().find(|(_, text)| is_id(text)), None, "{}", about.id);
        }
    }
}

#[test]
fn a_panel_of_a_strip_has_the_messages_since_the_one_before() {
    let lines =
        "paxos proposers P, acceptors A B C;hide emphasis;propose foo at P;> First.;crash A";
    let texts = file(lines, StoryViewKind::Graph);
    let (first, second) = texts.split_once("First.").expect("it has the caption");
    assert!(first.contains("Accept 1: foo") && !second.contains("Accept 1: foo"), "{texts}");
}

#[test]
fn a_batch_is_named_by_all_its_slots() {
    let lines = "multipaxos A B C;A becomes leader;crash C;write x=1;write y=2;write z=3;\
        restart C;begin;A sends heartbeats;A sends heartbeats";
    assert_file(lines, &["|Slots 1 to 3 are chosen|"], &["Slot 1 is chosen"]);
}

#[test]
fn a_long_state_loses_whole_words() {
    let texts = file("swim A B C D;set founders = 3;D joins the group", StoryViewKind::Sequence);
    assert!(texts.contains('…') && texts.matches('…').count() == texts.matches(" …").count());
}

fn picture(lines: &str, size: Point) -> Picture {
    let mut session = at_step(&script(lines), 0);
    session.set_view("sequence");
    describe::picture(&session, size)
}

#[test]
fn the_bar_of_a_leader_has_the_colour_of_its_term() {
    let picture = picture("raft A B C;A times out;B times out", Point::new(1_600.0, 500.0));
    for (node, term) in [(0, 1), (1, 2)] {
        let marks = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(node)));
        let is_bar =
            |it: &Shape| matches!(it, Shape::Text(_, text, ..) if text.starts_with("leader"));
        let bar = marks.into_iter().find(|mark| mark.shapes.iter().any(is_bar)).unwrap();
        let own = format!("{:?}", faultline_picture::Colour::Hue(term));
        assert!(format!("{:?}", bar.shapes).contains(&own), "{:?}", bar.shapes);
    }
}

#[test]
fn the_line_of_the_last_step_gets_no_row_of_its_own() {
    let scenario = script("raft A B C;A times out;write x=1 at A;write x=2 at A");
    for width in (70..90_u8).map(|tens| f32::from(tens) * 10.0) {
        let options = StoryOptions {
            view: StoryViewKind::Sequence,
            size: Some(Point::new(width, 600.0)),
            ..StoryOptions::default()
        };
        let svg = StoryDrawing::draw(&scenario, options).unwrap().svg(Theme::Light.into());
        let texts = svg.lines().filter_map(|line| line.strip_suffix("</text>")?.rsplit('>').next());
        let texts = Vec::from_iter(texts);
        // Each row ends with the names of its lanes.
        let last_row = texts.split(|text| *text == "C").nth_back(1).unwrap();
        assert!(last_row.iter().any(|text| text.contains("done")), "{width}: {last_row:?}");
    }
}

#[test]
fn a_cut_between_the_outer_lanes_is_drawn_at_both() {
    let picture = picture("raft A B C;cut A from C;A times out", LAPTOP);
    let lane = |name| places(&picture).iter().find(|it| it.1 == name).unwrap().0.centre().y;
    let cuts = picture.marks.iter().filter(|it| it.subject == Subject::Partition);
    let heights = Vec::from_iter(cuts.flat_map(|it| &it.shapes).filter_map(|shape| match shape {
        Shape::Path(line, _) if line[0].y == line[1].y => Some(line[0].y),
        _ => None,
    }));
    for end in ["A", "C"] {
        let is_at_end = |y: &f32| (y - lane(end)).abs() < (y - lane("B")).abs() - 1.0;
        assert!(heights.iter().any(is_at_end), "{end}: {heights:?}");
    }
}

#[test]
fn a_script_can_keep_only_some_lanes() {
    let lines = "raft Ann Bob Cy Di;show only the lanes of Ann Di;Ann times out";
    assert_file(lines, &["|Ann|", "|Di|", "|Vote for me, term 1?|"], &["|Bob|", "|Cy|"]);
}

/// Asserts that a sequence diagram has these labels, each of which may be broken into lines.
#[track_caller]
fn assert_labels(lines: &str, labels: &[&str]) {
    let texts = file(lines, StoryViewKind::Sequence).replace('|', " ");
    labels.iter().for_each(|label| assert!(texts.contains(label), "no {label} in {texts}"));
}

#[test]
fn a_decision_outside_the_pseudocode_has_its_words() {
    let start = "raft P Q R;set check_quorum;P times out;begin";
    let lines = format!("{start};cut Q to P;cut R to P;wait until P is not leader");
    assert_labels(&lines, &["steps down: no majority replies"]);
    assert_labels(
        "raft P Q R;set pre_vote;P times out;Q times out",
        &["times out, and asks first"],
    );
    let lines = "paxos proposers P Q, acceptors A B C;set leader_ms = 100;crash P;\
                 propose blue at Q;wait 300ms";
    assert_labels(lines, &["takes over from P"]);
}

#[test]
fn the_last_message_that_a_node_missed_before_its_timeout_is_drawn() {
    let start = "raft P Q R;set check_quorum;P times out;begin";
    for lines in [
        format!("{start};cut Q to P;cut R to P;wait until P is not leader"),
        format!("{start};cut P to Q;wait until Q is candidate"),
        "detector P Q;wait 200ms;begin;cut P to Q;wait 1s".to_owned(),
    ] {
        assert_file(&lines, &["heartbeat", "Routine messages"], &[]);
    }
}

#[test]
fn a_node_that_comes_back_as_a_new_one_says_so() {
    let start = "swim P Q R;crash Q;P pings Q;P asks R to ping Q;P suspects Q;begin";
    assert_labels(
        &format!("{start};restart Q"),
        &["asks to join as generation 2", "lists Q as alive in generation 2"],
    );
    let lines = "chain servers A B C, master M;write x=1 at A;crash B;B loses its disk;restart B";
    assert_labels(lines, &["finds its disk empty"]);
    assert_labels("crdt A B;wait 10ms;crash A;A loses its disk;restart A", &["takes a new name"]);
}

#[test]
fn a_proposer_that_has_answered_its_client_no_longer_wants_a_value() {
    let lines = "paxos P Q R;cut off P;propose green at R;\
                 > Q and R choose green.;expect R has learned green";
    let texts = file(lines, StoryViewKind::Graph);
    assert!(texts.contains("learned") && !texts.contains("want"), "{texts}");
    let start = "paxos proposers P, acceptors A B C;propose green at P";
    for (fate, word, other) in [("", "wanted", "wants"), (";  Accept is lost", "wants", "wanted")] {
        let texts = file(&[start, fate].concat(), StoryViewKind::Graph);
        assert!(texts.contains(word) && !texts.contains(other), "{texts}");
    }
}

#[test]
fn a_story_that_begins_with_its_violation_states_the_broken_rule() {
    for (lines, rule) in [
        (
            "paxos proposers P Q, acceptors A B C;set ignore_accepted;propose red at P;\
             propose blue at Q;expect a violation",
            "report",
        ),
        (
            "raft A B C;set forget_vote;A times out;  RequestVote to C is lost;  \
             AppendEntries is lost;crash B;restart B;C times out;expect a violation",
            "vote",
        ),
    ] {
        let is_stated = |text: &str| text.contains("roken") && text.contains(rule);
        for size in [LAPTOP, PHONE] {
            let picture = describe::picture(&at_step(&script(lines), 0), size);
            let marks = |subject| picture.marks.iter().filter(move |mark| mark.subject == subject);
            let premise = marks(Subject::Premise).flat_map(|mark| &mark.shapes);
            let premise: String = premise
                .filter_map(
                    |it| if let Shape::Text(_, text, ..) = it { Some(&**text) } else { None },
                )
                .collect();
            assert!(is_stated(&premise), "{lines}: {premise}");
            assert!(marks(Subject::Violation).count() > 0, "{lines}");
        }
        assert!(is_stated(&file(lines, StoryViewKind::Log)), "{lines}");
        let hidden = file(&lines.replacen(';', ";hide rules;", 1), StoryViewKind::Log);
        assert!(!hidden.contains("roken"), "{hidden}");
    }
}
