//! `begin` and `point at` change what is shown, and never the run.

use super::stories::at_step;
use super::{holds, only_remark};
use faultline_picture::{Point, Shape, Subject};
use faultline_scenario::{Scenario, link, script};
use faultline_script::RemarkKind;
use faultline_session::{Command, describe, saved};

const RAFT: &str = "raft A B C\nA times out\nwrite x=1\n  AppendEntries to C is lost\n";
const SIZE: Point = Point::new(900.0, 520.0);

#[test]
fn a_story_opens_and_starts_again_at_begin_also_from_a_link_to_a_later_moment() {
    let rest = "crash A\n> A is down.\nB times out\n> B leads.";
    let (plain, scenario) =
        (holds(&[RAFT, rest].concat()), holds(&[RAFT, "begin\n", rest].concat()));
    assert_eq!((&scenario.inputs, plain.story_begin()), (&plain.inputs, None));
    let begin = scenario.story_begin().expect("it has a set-up");
    assert_eq!(scenario.open_us, Some(begin));

    let later = saved::scenario(at_step(&scenario, 1).timeline());
    let linked = link::decode(&link::encode(&later)).expect("it was just written");
    assert_eq!(Scenario::from_json(&linked.to_json()).map(|it| it.story_begin()), Ok(Some(begin)));
    let mut session = at_step(&linked, 1);
    session.apply(Command::Start).expect("it is always possible");
    while session.work(100_000) {}
    assert_eq!(session.timeline().moment().time, begin);
}

#[test]
fn the_pictures_leave_out_what_was_over_before_begin() {
    for view in ["graph", "clients"] {
        let texts = |begin: &str| {
            let text = format!("{RAFT}view {view}\n{begin}\ncrash C\n> Look.");
            format!("{:?}", describe::picture(&at_step(&holds(&text), 0), SIZE).marks)
        };
        assert!(texts("").contains("done\"") && !texts("begin").contains("done\""), "{view}");
    }
}

#[test]
fn details_put_what_a_message_says_beside_what_its_receiver_has() {
    let parts = "details of RequestVote, last-log-index";
    let story = format!("> Brief.\nshow {parts}\n> Detailed.\nhide {parts}\n> Brief again.");
    let scenario = holds(&format!("{RAFT}C times out\n  RequestVote is late\n{story}"));
    for step in 0..3 {
        let marks = format!("{:?}", describe::picture(&at_step(&scenario, step), SIZE).marks);
        for text in ["My last: term 1, index 1", "term 1, index 2"] {
            assert_eq!(marks.contains(text), step == 1, "{text} in step {step}");
        }
    }
}

#[test]
fn a_script_without_captions_keeps_its_begin_in_a_step_of_its_own() {
    let scenario = holds(&[RAFT, "begin\ncrash A"].concat());
    assert!(scenario.story_begin().is_some() && scenario.steps.len() == 1);
}

#[test]
fn what_the_author_points_at_replaces_what_the_caption_names() {
    for (lines, targets, words) in [
        ("point at B: It’s newer: see #2", &["n2"][..], Some("It’s newer: see #2")),
        ("point at x=1", &["n1#x=1", "n2#x=1"], None),
        ("point at C\npoint at x=1 at B: Stored", &["n2#x=1", "n3"], Some("Stored")),
        ("point at AppendEntries to C # lost: why", &["n1>n3#append-entries"], None),
        ("point at the client", &["client"], None),
    ] {
        let scenario = holds(&format!("{RAFT}> A process writes.\n{lines}"));
        let pointer = scenario.pointer(0).expect(lines);
        assert_eq!(pointer.on, targets, "{lines}");
        assert_eq!(pointer.words.as_deref(), words, "{lines}");
        assert_eq!(describe::target_warnings(&at_step(&scenario, 0), SIZE), [""; 0], "{lines}");
    }
    assert_eq!(holds(&[RAFT, "> A writes.\npoint at nothing"].concat()).pointer(0), None);
}

#[test]
fn a_begin_or_a_pointer_that_cannot_be_shown_is_an_error() {
    for (lines, words) in [
        ("begin\nbegin", "already"),
        ("> Look.\nbegin", "above the first caption"),
        ("point at B", "below a caption"),
        ("> Look.\npoint at D", "“D” is no node"),
        ("> Look.\npoint at x=1 at C", "C does not have “x=1”"),
        ("> Look.\npoint at PreVote", "no PreVote has been sent"),
        ("hide AppendEntries\n> Look.\npoint at AppendEntries", "hidden"),
        ("> Look.\npoint at A: one\npoint at B: two\npoint at C: 3\npoint at A: 4", "at most 3"),
        ("> Look.\npoint at all\npoint at everything", "6 things at most"),
        ("> Look.\npoint at A: This text is much too long for a callout in a picture", "48"),
    ] {
        let text = [RAFT, lines].concat();
        let error = only_remark(&text, RemarkKind::Error, text.lines().count());
        assert!(error.contains(words), "{lines}: {error}");
    }
}

#[test]
fn the_menu_writes_the_view_for_the_picture_at_the_cursor() {
    let text = "raft A B C\nset pre_vote\nA times out\n> One.\ncrash A\n> Two.\nask Why?\nheal";
    let written = |text: &str, cursor, view| {
        let edit = script::view_line(text, cursor, view)?;
        Some((edit.line, edit.is_replacement, edit.text))
    };
    let timeline = || "view timeline".to_owned();
    for (cursor, below) in [(1, 2), (5, 2), (6, 5), (7, 5)] {
        assert_eq!(written(text, cursor, "timeline"), Some((below, false, timeline())), "{cursor}");
    }
    assert_eq!(written(text, 4, ""), None);
    let text = text.replace("set pre_vote", "view timeline");
    assert_eq!(written(&text, 4, ""), Some((2, true, "view graph".to_owned())));
    assert_eq!(written(&text, 6, ""), Some((5, false, "view graph".to_owned())));
    assert_eq!(written(&text, 6, "timeline"), None);
}

#[test]
fn the_link_of_a_fenced_block_can_have_a_diagram() {
    for text in ["p1: a b\np2: c\na -> c: m1", "diagram\ncache: a", "sequenceDiagram\nA->>B: hi"] {
        let written = text.replace('\n', "%0A").replace(' ', "+").replace('>', "%3E");
        let scenario = link::decode(&["script=", &written].concat()).expect(text);
        assert_eq!((&*scenario.protocol, &*scenario.program), ("diagram", text));
    }
    assert!(script::examples().iter().all(|(_, text)| !script::is_diagram(text)));
}

#[test]
fn in_a_tour_no_node_moves_when_logs_or_rules_appear() {
    let mut scenario = holds(
        "raft 5\nhide everything\nn1 times out\n> One.\nshow logs\n> Two.\nshow rules\n> Three.",
    );
    scenario.staging.is_in_tour = true;
    let [first, with_logs, with_rules] = [0, 1, 2].map(|step| {
        let picture = describe::picture(&at_step(&scenario, step), Point::new(910.0, 740.0));
        let nodes = picture.marks.iter().filter(|mark| matches!(mark.subject, Subject::Node(_)));
        let outline = |shape: &Shape| if let Shape::Box(it, ..) = shape { Some(*it) } else { None };
        Vec::from_iter(nodes.filter_map(|mark| mark.shapes.iter().find_map(outline)))
    });
    assert_eq!((first.len(), &with_logs, &with_rules), (5, &first, &first));
}
