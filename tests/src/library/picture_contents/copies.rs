//! The pictures of atomic commit, and of copies that are kept with and without a leader.

use super::explanations::{lines, link};
use super::other_runs::changed;
use crate::library::pictures::{go_to, picture_at, texts};
use crate::support::random_commands::open;
use crate::support::reading::at_step;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::describe;
use serde_json::{Value, json};

/// The texts of the card of `n1`, `n2` and so on.
fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

/// The texts on its lane.
fn lane(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)))
}

fn clients(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Client(_)))
}

#[track_caller]
fn assert_has(texts: &[&str], words: &[&str]) {
    assert!(texts.windows(words.len()).any(|some| some == words), "{words:?} in {texts:?}");
}

fn count(picture: &Picture, text: &str) -> usize {
    let all = texts(picture, |it| !matches!(it, Subject::Node(_)));
    all.iter().filter(|it| **it == text).count()
}

fn has_red(picture: &Picture) -> bool {
    picture.marks.iter().flat_map(|mark| &mark.shapes).any(|shape| match shape {
        Shape::Box(.., paint) | Shape::Path(_, paint) => {
            paint.stroke.is_some_and(|it| it.0 == Colour::Violation)
                || paint.fill == Some(Colour::Violation)
        }
        Shape::Text(..) | Shape::Sign(..) => false,
    })
}

/// The smallest box around these points.
fn bounds(points: &[Point]) -> Option<Rect> {
    let dots = points.iter().map(|point| Rect::at(*point, Point::default()));
    dots.reduce(|all, dot| Rect {
        left: all.left.min(dot.left),
        top: all.top.min(dot.top),
        right: all.right.max(dot.right),
        bottom: all.bottom.max(dot.bottom),
    })
}

/// For each area, whether it takes in `n1`, `n2` and so on.
fn areas<const N: usize>(picture: &Picture) -> Vec<[bool; N]> {
    let boxes = |subject| {
        let marks = picture.marks.iter().filter(move |mark| mark.subject == subject);
        marks.filter_map(|mark| match mark.shapes.first() {
            Some(Shape::Box(rect, ..)) => Some(*rect),
            Some(Shape::Path(points, _)) => bounds(points),
            _ => None,
        })
    };
    let nodes: Vec<Rect> = (0..).map_while(|it| boxes(Subject::Node(NodeId(it))).next()).collect();
    let members = |area: Rect| std::array::from_fn(|it| area.encloses(nodes[it]));
    boxes(Subject::Figure).map(members).filter(|it: &[bool; N]| it.contains(&true)).collect()
}

/// The picture at the end of a run with these inputs.
fn picture_of(protocol: &str, focus: &str, inputs: &Value) -> Picture {
    let scenario = json!({
        "format": 1, "protocol": protocol, "version": 2, "seed": 1, "focus": focus,
        "inputs": inputs,
    });
    let mut session = open(&Scenario::from_json(&scenario.to_string()).expect("it is sound"));
    go_to(&mut session, Time(900_000));
    describe::picture(&session, Point::new(900.0, 520.0))
}

#[test]
fn blocked_participants_hold_their_places_and_the_coordinator_has_no_decision() {
    let picture = picture_at("commit", "blocked", 900_000);
    assert_has(&card(&picture, 1), &["crashed", "decision", "none", "votes", "lost"]);
    assert_has(&card(&picture, 3), &["Hotel", "voted yes, blocked", "bed", "held"]);
    assert_eq!(count(&picture, "still held: blocked"), 3);
}

#[test]
fn a_card_says_who_announces_an_abort_and_who_steps_back() {
    let picture = picture_at("commit", "blocked", 1_010_000);
    assert_has(&card(&picture, 1), &["announces abort"]);
    let picture = picture_at("election", "the-bully", 598_500);
    let steps_back = [1, 2, 3, 4].map(|server| card(&picture, server).contains(&"steps back"));
    assert_eq!(steps_back, [true, true, true, false]);
}

#[test]
fn a_commit_has_its_phases_and_is_partly_booked_until_the_last_company_hears() {
    let picture = picture_at("commit", "booked", 130_000);
    let phases = ["Phase 1: prepare", "Phase 2: commit", "held", "booked"];
    assert_eq!(phases.map(|text| count(&picture, text)), [1, 1, 3, 3]);
    let partly = |time| count(&picture_at("commit", "seen-too-early", time), "partly booked");
    assert_eq!([partly(192_000), partly(225_000)], [0, 1]);
}

#[test]
fn the_acceptors_that_decide_are_those_on_the_larger_side() {
    let picture = picture_at("commit", "partition-and-acceptors", 460_000);
    let majority = [false, false, false, false, false, true, true];
    assert_eq!(areas(&picture), [majority, [false, false, false, false, true, false, false]]);
}

#[test]
fn a_confirmed_write_is_missing_at_the_new_primary() {
    let picture = picture_at("primarybackup", "asynchronous", 630_000);
    assert_has(&lane(&picture, 1), &["has x=2"]);
    assert!(lane(&picture, 2).contains(&"has x=1") && !lane(&picture, 2).contains(&"has x=2"));
    assert_has(&clients(&picture), &["write x=2 → done", "read x → 1"]);
    assert_eq!(count(&picture, "x=2, view 1"), 1, "its repeats are left out");
}

#[test]
fn a_primary_says_for_which_backup_it_waits() {
    let picture = picture_at("primarybackup", "backup-crashes", 190_000);
    assert_has(&card(&picture, 1), &["waits for n3"]);
    assert_eq!(count(&picture, "Client c2"), 0, "a client that asks nothing has no lane");
}

#[test]
fn an_update_is_pending_in_a_chain_as_far_as_it_has_come() {
    let picture = picture_at("chain", "down-the-chain", 71_000);
    let is_pending = |number| card(&picture, number).ends_with(&["pending", "x=1"]);
    assert_eq!([1, 2, 3, 4].map(is_pending), [true, true, false, false]);
    // Lanes without nodes do not say whom a client asks, so it stands there as well.
    assert_has(&clients(&picture), &["write x=1 …"]);
    assert_has(&clients(&picture), &["c1: write x=1"]);
}

#[test]
fn a_read_goes_back_while_a_write_has_no_quorum() {
    let picture = picture_at("leaderless", "new-then-old", 145_200);
    assert_has(&clients(&picture), &["write x=2 …", "read x → 2", "read x → 1"]);
    assert_has(&card(&picture, 1), &["replies", "1 (2\u{a0}needed)"]);
    assert!(has_red(&picture));
}

#[test]
fn the_areas_of_a_write_and_a_read_overlap_only_if_the_quorums_do() {
    let meet = picture_at("leaderless", "two-of-three", 185_000);
    assert_eq!(areas(&meet), [[true, true, false], [true, false, true]]);
    assert_has(&card(&meet, 1), &["in W and R"]);
    let handed_off = picture_at("leaderless", "two-of-three", 292_000);
    assert!(areas::<3>(&handed_off).is_empty(), "a handoff ends the areas");
    let miss = picture_at("leaderless", "one-is-enough", 66_000);
    assert_eq!(areas(&miss), [[true, false, false], [false, true, false]]);
}

#[test]
fn an_old_value_is_no_violation_for_a_client_that_asked_for_one_copy() {
    let picture = changed("leaderless", "fast-or-fresh", &json!({ "focus": "history" }), 260_000);
    assert_has(&lane(&picture, 2), &["not promised to be fresh"]);
    assert!(!has_red(&picture));
    // The same read is one where the system's own quorums are too small.
    assert!(has_red(&picture_at("leaderless", "one-is-enough", 66_000)));
}

#[test]
fn a_version_stands_below_the_siblings_that_it_replaces() {
    let picture = picture_at("leaderless", "siblings", 751_000);
    let texts = ["x=2, replaced", "x=3, replaced", "x=5 at n1, n2, n3", "n1: 1", "n3: 1", "n2: 2"];
    assert_eq!(texts.map(|text| count(&picture, text)), [1, 1, 1, 2, 2, 1]);
}

#[test]
fn only_the_last_of_nine_copies_is_still_missing() {
    let picture = picture_at("leaderless", "slowest-of-nine", 150_000);
    let texts = ["8 copies", "9 copies", "9 copies: not yet"];
    assert_eq!(texts.map(|text| count(&picture, text)), [1, 0, 1]);
}

#[test]
fn a_lost_removal_is_not_shown_as_agreement() {
    let lanes = json!({ "focus": "history" });
    let picture = changed("crdt", "forgotten-removal", &lanes, 435_000);
    assert_has(&lane(&picture, 1), &["empty", "removes milk"]);
    assert_has(&lane(&picture, 1), &["bread", "milk", "removal lost"]);
    assert_eq!(count(&picture, "The copies agree, but a removal was lost"), 1);
    // Ann's list is no longer empty when she sends it to Bob.
    assert_eq!(count(&picture, "copy: empty"), 2);
}

#[test]
fn a_merge_shows_what_a_replica_had_and_what_it_was_sent() {
    let counter = picture_at("crdt", "separate-counts", 62_000);
    let rows = ["Lima had", "Oslo sent", "Lima has now", "2"];
    assert_eq!(rows.map(|text| count(&counter, text)), [1; 4]);
    assert_eq!(count(&counter, "0"), 5);
    assert_has(&card(&counter, 3), &["counter", "2"]);
    let set = changed("crdt", "remembered-removal", &json!({ "focus": "merge" }), 324_500);
    assert_eq!(["milk", "bread"].map(|text| count(&set, text)), [3, 2]);
    assert_has(&card(&set, 1), &["set", "bread"]);
}

#[test]
fn the_tables_of_copies_show_what_is_thrown_away_and_the_merge_of_the_subject() {
    for (story, focus, time_us, text, times) in [
        ("lost-counts", "parts", 56_000, "heard of, but thrown away", 0),
        ("lost-counts", "parts", 68_000, "heard of, but thrown away", 1),
        // Ann has merged last, but it is Cem who shows the violation.
        ("forgotten-removal", "merge", 350_000, "Cem merges, tag by tag", 1),
    ] {
        let picture = changed("crdt", story, &json!({ "focus": focus }), time_us);
        let found = texts(&picture, |_| true).iter().filter(|it| **it == text).count();
        assert_eq!(found, times, "{story}: {text}");
    }
}

#[test]
fn earlier_states_are_shown_only_if_they_lead_to_the_present_ones() {
    let add =
        json!({ "at_us": 10_000, "do": "request", "node": "n1", "request": { "insert": "tea" } });
    assert_eq!(count(&picture_of("crdt", "history", &json!([add])), "tea"), 3);
    let crash = json!({ "at_us": 50_000, "do": "crash", "node": "n2" });
    let loss = json!({ "at_us": 55_000, "do": "lose-disk", "node": "n2" });
    let restart = json!({ "at_us": 60_000, "do": "restart", "node": "n2" });
    let picture = picture_of("crdt", "history", &json!([add, crash, loss, restart]));
    assert_eq!([count(&picture, "tea"), count(&picture, "merges")], [0, 3]);
}

#[test]
fn each_size_of_quorum_has_its_promise_and_a_link_its_round_trip() {
    let picture = picture_at("leaderless", "one-workload", 1_050_000);
    let texts = ["1 copy: may be old", "2 copies: up to date", "3 copies: a crash stops it"];
    assert_eq!(texts.map(|text| count(&picture, text)), [1; 3]);
    let picture = picture_at("leaderless", "how-long-to-wait", 221_000);
    assert_eq!(count(&picture, "25 ms there and back"), 1);
}

#[test]
fn only_a_write_that_waits_for_a_dead_backup_has_a_bar() {
    let picture = picture_at("primarybackup", "backup-crashes", 630_000);
    assert_eq!(
        ["has x=1, waits for n3", "240 ms", "23 ms"].map(|text| count(&picture, text)),
        [1; 3]
    );
}

#[test]
fn the_third_phase_may_be_that_of_a_company_that_has_taken_over() {
    let third = |time| count(&picture_at("commit", "three-phases", time), "3: commit");
    let before = third(398_900);
    assert_eq!((before, third(470_000)), (0, 1));
}

#[test]
fn a_primary_that_nobody_obeys_only_thinks_that_it_leads() {
    for (story, is_ignored) in [("two-primaries", true), ("split-brain", false)] {
        let picture = picture_at("primarybackup", story, 392_000);
        assert_has(&card(&picture, 1), &[if is_ignored { "thinks it leads" } else { "primary" }]);
        assert_has(&card(&picture, 2), &["primary"]);
        let are_dashed = [1, 2].map(|primary| lines(&picture, link(primary, 3))[0].is_dashed);
        assert_eq!(are_dashed, [is_ignored, false], "{story}");
    }
}

#[test]
fn the_view_of_versions_has_what_a_read_compares_and_what_it_returned() {
    let text = "leaderless 3\nall: x=4\nview versions\nshow details of found\n\
                write x=7 at n1\nWrite to n3 is lost\nread x at n3\nfound is late\n> Replies.\n\
                deliver\n> Fresh.\ncut off n3\nread x at n3\nn3 gives up\n> Refused.\n\
                write x=8 at n1\nread x from 1 replicas at n3\n> Stale.\nexpect a violation";
    let scenario = faultline_scenario::script::play(text).into_scenario().unwrap();
    let at = |step| describe::picture(&at_step(&scenario, step), Point::new(910.0, 740.0));
    assert_has(&card(&at(0), 3), &["x=4, version 0"]);
    assert_has(&texts(&at(0), |_| true), &["Value 7, version 1"]);
    for (step, answer) in [(1, "x=7"), (2, "no quorum"), (3, "x=7, old")] {
        assert_has(&card(&at(step), 3), &["last read", answer]);
    }
}
