//! The pictures and sentences of a script say nothing false.

use super::given_names::{all_texts, drawn, session_at};
use faultline_explain::playground;
use faultline_lab::drawing::{STAGE_SIZE, StoryDrawing, StoryOptions, Theme};
use faultline_lab::lower_views;
use faultline_picture::Shape;
use faultline_picture::lower_views::TableCell;
use faultline_scenario::{library_scenario, script};
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, Session, describe};

/// The end of a script, whose lines are separated by semicolons.
pub(super) fn end_of(lines: &str) -> Session {
    let text = lines.replace(';', "\n") + "\n> The end.";
    let scenario = script::play(&text).into_scenario().expect(lines);
    let end = scenario.steps[0].at_us;
    session_at(scenario, end)
}

#[track_caller]
pub(super) fn assert_shows(session: &Session, wanted: &str) {
    let texts = all_texts(session);
    assert!(texts.iter().any(|text| text.contains(wanted)), "{wanted}: {texts:#?}");
}

#[test]
fn the_entries_of_a_crashed_server_stay_as_it_last_knew_them() {
    for (lines, row, is_known) in [
        ("  AppendEntries reply is lost;crash A;B times out", 0, false),
        ("crash A", 0, true),
        ("crash A;restart A;crash A;B times out", 0, false),
        ("crash C;A sends heartbeats", 2, false),
        ("A sends heartbeats;crash C;crash A B", 2, true),
    ] {
        let mut session = end_of(&format!("raft A B C;A times out;write x=1;{lines}"));
        let cell = &lower_views::table(&session, 8).rows[row].1[1];
        assert!(
            matches!(cell, TableCell::Entry { is_settled, .. } if *is_settled == is_known),
            "{lines}"
        );
        for view in ["graph", "overview", "logs"] {
            session.set_view(view);
            let table = describe::figure_table(&session, &DisplayState::default(), Figures::ALL);
            let own = table.iter().find(|it| it[0].starts_with(["A", "B", "C"][row])).expect(view);
            let own = own.join("|");
            let (_, look) = own.split_once("x=1").expect(&own);
            assert_eq!(!look.contains("not "), is_known, "{lines}, {view}: {own}");
        }
    }
}

#[test]
fn a_node_that_holds_a_deleted_value_is_out_of_date() {
    let start = "antientropy A B C;set no_certificates;write a=red at A;A tells B;A tells C";
    for (lines, count) in [
        ("", 3),
        ("delete a at A", 1),
        ("delete a at A;B tells A;expect a violation", 0),
        ("delete a at A;write a=blue at B;B tells A", 2),
        ("write a=blue at A;crash A;A loses its disk", 0),
    ] {
        assert_shows(
            &end_of(&format!("{start};{lines}")),
            &format!("{count} of 3 current on this key"),
        );
    }
    let cut_off = all_texts(&end_of(&format!("{start};delete a at A;partition A | B C")));
    assert!(!cut_off.concat().contains("lacks the newest"));
}

#[test]
fn named_participants_have_neutral_signs_and_words() {
    let look = |lines| {
        let picture = describe::picture(&end_of(lines), STAGE_SIZE);
        let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
        let signs = shapes
            .filter_map(|it| if let Shape::Sign(_, sign, _) = it { Some(*sign) } else { None });
        (signs.collect::<std::collections::BTreeSet<_>>(), drawn(picture).join("|"))
    };
    let (signs, words) = look("commit Agency Hotel Airline;book at Agency");
    assert!(
        words.contains("place") && !words.contains("seat") && !words.contains("bed"),
        "{words}"
    );
    assert_eq!(signs, look("commit Agency Hotel Airline Zoo;book at Agency").0);
    assert!(look("commit;book at n1").1.contains("seat"));
}

#[test]
fn a_set_of_servers_has_their_names_and_a_value_that_looks_like_an_id_stays() {
    let removed = end_of("raft Oslo Rome Lima;Oslo times out;remove Rome");
    assert!(drawn(describe::picture(&removed, STAGE_SIZE)).iter().any(|text| text == "Oslo, Lima"));
    assert!(!all_texts(&removed).concat().contains("1,3"));
    assert_shows(&end_of("raft Oslo Rome Lima;Oslo times out"), "Oslo, Rome, Lima");
    assert_shows(&end_of("raft n1 Rome Lima;n1 times out;remove Rome"), "n1, Lima");
    assert_shows(&end_of("chain Oslo Rome Lima Views"), "Oslo, Rome, Lima");
    assert_shows(&end_of("paxos A B C;propose n2 at A"), "The value n2 is chosen");
}

#[test]
fn the_initials_of_the_protocols_own_names_give_way_too() {
    for lines in [
        "game Host Xia Yul",
        "partitioning Hub X Y Z",
        "balancer Hub X Y",
        "supervision Top Boss X Y",
    ] {
        let mut session = end_of(&format!("{lines};wait 100ms"));
        for (view, _) in describe::views(session.timeline()) {
            session.set_view(view);
            let texts = drawn(describe::picture(&session, STAGE_SIZE)).join(" ");
            assert!(texts.split(' ').all(|word| !["B", "B1"].contains(&word)), "{lines}: {texts}");
        }
    }
}

#[test]
fn two_chosen_values_come_first_and_an_ignored_promise_is_not_called_forgotten() {
    for (knob, fault, reason) in [
        ("accept_always", "", "ignored-promise"),
        ("forget_promise", "crash A B C;restart A B C", "forgot-promise"),
    ] {
        let session = end_of(&format!(
            "paxos proposers P Q, acceptors A B C;set {knob};propose red at P;  Accept is late;\
             propose blue at Q;{fault};deliver;expect a violation"
        ));
        let sentences =
            playground::narration_of(&session, None).expect("it has a playground").sentences;
        assert_eq!([sentences[0].id, sentences[1].id], ["two-values", reason]);
    }
}

#[test]
fn after_sixteen_keys_had_to_move_the_picture_does_not_say_that_four_had_to() {
    let story = library_scenario("partitioning", "modulo").expect("it exists");
    assert!(!story.to_json().contains("four had to"));
    let end = story.steps[2].at_us;
    let texts = drawn(describe::picture(&session_at(story, end), STAGE_SIZE)).join("|");
    assert!(texts.contains("4 as its share") && !texts.contains("had to"), "{texts}");
}

#[test]
fn every_line_of_a_caption_has_its_direction_and_no_estimated_width() {
    for (caption, letter, is_right_to_left) in [
        ("השרת B נפל, ולכן A ממשיך.", 'ל', true),
        ("A שולח AppendEntries.", 'ל', true),
        ("الخادم A لا يعمل الآن.", 'ل', true),
        ("אלף asks בית.", 'ל', false),
        ("सर्वर A अब प्रमुख है।", 'र', false),
        ("เป็นผู้นำ", 'น', false),
    ] {
        let text = format!("raft A B\nA times out\n> {}", caption.repeat(30));
        let story = script::play(&text).into_scenario().expect("it plays");
        let strip = StoryDrawing::draw(&story, StoryOptions::default()).expect("it has a step");
        let svg = strip.svg(Theme::Light.into());
        let lines: Vec<&str> = svg.lines().filter(|line| line.contains(letter)).collect();
        assert!(lines.len() > 1, "{caption}");
        for line in lines {
            assert!(!line.contains("textLength"), "{line}");
            let direction = [line.contains('\u{202b}'), line.contains("text-anchor=\"end\"")];
            assert_eq!(direction, [is_right_to_left; 2], "{line}");
        }
    }
}
