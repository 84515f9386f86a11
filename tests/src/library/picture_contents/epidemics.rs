//! The pictures of rumours, broadcast trees and failure detectors.

use super::other_runs::changed;
use crate::library::pictures::{go_to, outlines, picture_at, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::Scenario;
use faultline_session::describe;
use serde_json::json;

/// A moment of a story in one of the views of its protocol.
pub(super) fn view_at(protocol: &str, story: &str, view: &str, time_us: u64) -> Picture {
    let mut scenario = faultline_scenario::library_scenario(protocol, story).expect("it is there");
    scenario.remove_steps(..);
    let mut session = open(&scenario);
    session.set_view(view);
    go_to(&mut session, Time(time_us));
    describe::picture(&session, Point::new(900.0, 520.0))
}

fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

/// The texts in the row or on the lane of the node with this number.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    let mut cells = texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)));
    cells.retain(|text| !text.is_empty());
    cells
}

fn link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

fn has_link(picture: &Picture, from: u32, to: u32) -> bool {
    picture.marks.iter().any(|it| it.subject == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

fn count(picture: &Picture, text: &str) -> usize {
    texts(picture, |it| it == Subject::Figure).iter().filter(|it| **it == text).count()
}

#[track_caller]
fn assert_in_figure(picture: &Picture, text: &str) {
    assert!(count(picture, text) > 0, "{:?}", texts(picture, |it| it == Subject::Figure));
}

#[test]
fn a_rumour_counts_its_messages_and_not_a_site_that_lost_it_in_a_crash() {
    let picture = view_at("rumour", "crash", "spread", 1_303_000);
    assert_in_figure(&picture, "The epidemic, after 38 messages: how many nodes …");
    assert_in_figure(&picture, "know it: 13");
    assert_in_figure(&picture, "spread it: 0");
}

#[test]
fn a_rumour_keeps_who_told_whom_and_counts_by_round() {
    let picture = picture_at("rumour", "spreads", 660_000);
    assert_in_figure(&picture, "Nodes that know it: 1 → 2 → 4 → 7 → 11");
    assert_eq!([count(&picture, "round 4"), count(&picture, "round 5")], [1, 0]);
    assert!(has_link(&picture, 1, 12) && has_link(&picture, 9, 14));
}

#[test]
fn sites_are_missed_only_when_none_spreads_the_rumour() {
    let missed = |time_us| count(&picture_at("rumour", "dies-early", time_us), "missed");
    let before = missed(907_200);
    assert_eq!((before, missed(1_100_000)), (0, 1));
}

#[test]
fn a_rumour_that_dies_early_shows_who_told_whom_and_that_sites_are_missed() {
    let picture = view_at("rumour", "dies-early", "spread", 1_100_000);
    assert_in_figure(&picture, "know it: 12");
    assert!(has_link(&picture, 1, 8) && (1..=16).all(|site| !has_link(&picture, site, 2)));
    assert_in_figure(&picture, "missed");
}

/// Gossip among so many nodes, some time after n1 was told the rumour.
fn gossip(nodes: u32, view: &str, fault: Option<serde_json::Value>) -> Picture {
    let request = json!({ "at_us": 1_000, "do": "request", "node": "n1" });
    let written = json!({
        "format": 1, "protocol": "rumour", "version": 1, "seed": 1, "focus": view,
        "config": { "nodes": nodes, "k": 4 },
        "inputs": Vec::from_iter([request].into_iter().chain(fault)),
    });
    let mut session = open(&Scenario::from_value(&written).expect("it is sound"));
    go_to(&mut session, Time(5_000_000));
    describe::picture(&session, Point::new(900.0, 520.0))
}

#[test]
fn interleaved_sides_of_gossip_move_apart_in_every_view() {
    for (nodes, view) in [(30, ""), (30, "spread"), (200, "spread"), (30, "rounds"), (30, "cost")] {
        let every_third = Vec::from_iter((1..=nodes).step_by(3).map(|node| format!("n{node}")));
        let cut = json!({ "at_us": 900_000, "do": "cut", "groups": [every_third] });
        let picture = gossip(nodes, view, Some(cut));
        let [(_, left), (_, right)] = picture.sides[..] else { panic!("{nodes} in {view}") };
        assert!(left.gap_to(right) > -0.2 * left.joined(right).size().x, "{nodes} in {view}");
        for (node, outline, _) in outlines(&picture) {
            let side = picture.sides.iter().find(|(members, _)| members.contains(&node));
            assert!(side.is_some_and(|(_, area)| area.encloses(outline)), "{node} in {view}");
        }
    }
}

#[test]
fn hundreds_of_nodes_have_grey_lines_for_who_told_whom() {
    for view in ["", "spread"] {
        let picture = gossip(200, view, None);
        let links = picture.marks.iter().filter(|mark| matches!(mark.subject, Subject::Link(..)));
        let is_grey = |shape: &&Shape| match shape {
            Shape::Path(_, paint) => {
                matches!(paint.stroke, Some((Colour::Quiet | Colour::Rule, _)))
            }
            _ => false,
        };
        let lines = links.flat_map(|mark| &mark.shapes).filter(is_grey).count();
        assert!((180..200).contains(&lines), "{lines} in {view}");
    }
}

#[test]
fn a_node_of_gossip_has_the_same_three_looks_in_every_view_of_one_way_of_spreading() {
    for view in ["", "spread", "rounds", "messages", "cost"] {
        let picture = view_at("rumour", "push-near-end", view, 300_000);
        let legend = texts(&picture, |it| it == Subject::Legend);
        assert!(legend.starts_with(&["has not heard", "spreads it", "knows, stopped"]), "{view}");
    }
}

#[test]
fn the_nodes_that_a_rumour_misses_or_reaches_last_stand_among_the_others() {
    for (story, late) in [("spreads", &[2][..]), ("dies-early", &[2, 7, 13, 16])] {
        let scenario = faultline_scenario::library_scenario("rumour", story).expect("it is there");
        let mut session = open(&scenario);
        session.tell_story();
        let (late, others): (Vec<_>, Vec<_>) =
            outlines(&describe::picture(&session, Point::new(900.0, 520.0)))
                .into_iter()
                .partition(|(node, ..)| late.contains(&(node.0 + 1)));
        let rest = others.iter().map(|it| it.1).reduce(Rect::joined).expect("there are some");
        assert!(late.iter().all(|(_, outline, _)| rest.gap_to(*outline) <= 0.0), "{story}");
    }
}

#[test]
fn a_push_is_told_from_a_pull() {
    let picture = picture_at("rumour", "push-and-pull", 665_000);
    assert!(has_link(&picture, 1, 3) && link(&picture, 1, 3).is_empty());
    let first_round = picture_at("rumour", "push-and-pull", 171_000);
    assert_in_figure(&first_round, "by push: 1");
    assert_in_figure(&first_round, "by pull: 4");
}

#[test]
fn a_crash_takes_the_rumour_only_from_a_site_that_has_not_written_it() {
    let picture = picture_at("rumour", "crash", 1_303_000);
    assert!(row(&picture, 12).contains(&"only in memory"));
    assert!(row(&picture, 1).contains(&"on disk, stopped"));
    let forgets = picture_at("rumour", "forgets", 520_000);
    let held = card(&forgets, 12);
    assert!(held.ends_with(&["memory", "empty", "disk", "rumour"]), "{held:?}");
}

#[test]
fn only_the_first_broadcast_has_duplicates() {
    let bars = picture_at("broadcast", "tree", 2_600_000);
    assert_eq!([count(&bars, "28 copies"), count(&bars, "8 copies")], [1, 2]);
    let first = view_at("broadcast", "tree", "overview", 1_560_000);
    assert_in_figure(&first, "Message 1 of n1: 8 useful, 20 duplicates");
    let second = view_at("broadcast", "tree", "overview", 2_100_000);
    assert_in_figure(&second, "Message 2 of n1: 8 useful, 0 duplicates");
    let legend = texts(&second, |it| it == Subject::Legend);
    assert!(legend.contains(&"has the message") && !legend.contains(&"lacks it"), "{legend:?}");
}

#[test]
fn a_broadcast_tree_shows_the_branch_that_a_crash_has_broken() {
    let picture = view_at("broadcast", "failure", "overview", 2_506_500);
    assert_in_figure(&picture, "n3 down");
    assert_in_figure(&picture, "2 hops");
}

#[test]
fn the_legend_names_discs_by_their_cards_and_links_by_the_focus() {
    for (story, time_us, words) in [
        ("failure", 2_560_000, ["knows that it lacks it", "lazy link"]),
        ("many-fail", 2_860_700, ["wants more neighbours", "dead link"]),
    ] {
        let picture = picture_at("broadcast", story, time_us);
        let legend = texts(&picture, |it| it == Subject::Legend);
        assert!(words.iter().all(|word| legend.contains(word)), "{legend:?}");
    }
}

#[test]
fn a_node_that_is_a_neighbour_and_a_spare_has_a_look_of_its_own() {
    let is_both = |time_us| {
        let picture = picture_at("broadcast", "overlap", time_us);
        assert!(has_link(&picture, 1, 9));
        texts(&picture, |it| it == Subject::Legend).contains(&"both at once")
    };
    let before = is_both(477_000);
    assert_eq!((before, is_both(484_400)), (false, true));
}

#[test]
fn a_single_named_node_has_only_its_own_links() {
    let _ = picture_at("broadcast", "overlap", 0);
    let scenario =
        faultline_scenario::library_scenario("broadcast", "overlap").expect("it is there");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, Time(438_000));
    let picture = describe::picture(&session, Point::new(900.0, 520.0));
    assert!(has_link(&picture, 1, 6) && !has_link(&picture, 2, 6));
}

#[test]
fn the_last_sites_cost_most_with_push_and_find_the_rumour_themselves_with_pull() {
    let push = picture_at("rumour", "push-near-end", 1_420_000);
    assert_eq!(["4", "7", "9", "25"].map(|text| count(&push, text)), [1; 4]);
    let pull = picture_at("rumour", "pull-near-end", 670_000);
    assert_eq!(link(&pull, 7, 1), ["try 5: too late"]);
    assert_eq!(link(&pull, 7, 6), ["try 3, 4: too early"]);
    assert!(!has_link(&pull, 8, 10), "n8 has heard it");
}

#[test]
fn lifeguard_shortens_the_limit_with_a_second_accuser() {
    let picture = picture_at("swim", "slow-member-lifeguard", 980_000);
    assert_eq!(["366 ms", "3600 ms", "2100 ms"].map(|text| count(&picture, text)), [1; 3]);
}

#[test]
fn the_news_of_a_member_is_drawn_on_the_ping_that_first_brought_it() {
    let picture = picture_at("swim", "join-and-leave", 474_300);
    assert!(texts(&picture, |_| true).contains(&"newest"));
    let scenario =
        faultline_scenario::library_scenario("swim", "join-and-leave").expect("it is there");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, Time(474_300));
    let at_step = describe::picture(&session, Point::new(900.0, 520.0));
    let words = texts(&at_step, |_| true);
    assert!(words.contains(&"Ping: n5 alive"), "{words:?}");
}

#[test]
fn swim_draws_the_probe_that_fails_and_not_those_of_other_members() {
    let picture = picture_at("swim", "crash", 790_000);
    assert!(
        [(4, 3), (4, 1), (4, 2), (1, 3), (2, 3)].iter().all(|it| has_link(&picture, it.0, it.1))
    );
    assert!(!has_link(&picture, 2, 5) && row(&picture, 4).contains(&"no ack"));
}

#[test]
fn swim_shows_a_suspicion_until_the_refutation_arrives() {
    let picture = picture_at("swim", "refuted", 880_000);
    assert!(
        row(&picture, 1).contains(&"suspects n3 #0") && row(&picture, 3).contains(&"refutes: #1")
    );
    assert!(row(&picture, 4).contains(&"n3 alive #1"));
}

#[test]
fn swim_shows_the_accusers_and_the_member_that_does_not_refute() {
    let picture = picture_at("swim", "silent", 900_000);
    assert!(
        row(&picture, 1).contains(&"suspects n3, allows 800 ms")
            && link(&picture, 3, 1).contains(&"Ack")
    );
    assert!(row(&picture, 3).contains(&"does not refute") && has_link(&picture, 4, 3));
}

#[test]
fn swim_shows_who_has_heard_of_a_higher_incarnation() {
    let picture = view_at("swim", "refuted", "lists", 806_500);
    let knows = [1, 2, 3, 4, 5].map(|member| row(&picture, member).contains(&"#1"));
    assert_eq!(knows, [false, false, true, true, false]);
    assert!(texts(&picture, |it| it == Subject::Legend).contains(&"suspects some"));
}

#[test]
fn the_member_that_the_reader_crashes_becomes_the_suspect() {
    for (view, words) in [("timeline", "n5 faulty"), ("news", "has removed n5")] {
        let crash = json!({ "at_us": 900_000, "do": "crash", "node": "n5" });
        let keys = json!({ "focus": view, "inputs": [crash] });
        let picture = changed("swim", "refuted", &keys, 3_000_000);
        let said = texts(&picture, |_| true);
        assert!(said.contains(&words), "{said:?}");
    }
}

#[test]
fn a_detector_suspects_when_phi_reaches_the_threshold() {
    let picture = view_at("detector", "pause", "overview", 1_312_455);
    assert_in_figure(&picture, "n2: 8");
    assert!(card(&picture, 1).contains(&"suspects n2"));
    let later = view_at("detector", "pause", "overview", 1_900_000);
    assert_in_figure(&later, "3 suspicions so far, 3 taken back");
}

#[test]
fn the_node_that_the_reader_crashes_is_the_one_that_a_detector_watches() {
    for (view, words) in [
        ("heartbeats", "suspects n1"),
        ("silences", "How long n2 has not heard from n1, in ms"),
        ("numbers", "suspects n1"),
        ("observer", "What n2 has heard: the latest heartbeats"),
    ] {
        let crash = json!({ "at_us": 900_000, "do": "crash", "node": "n1" });
        let keys = json!({ "focus": view, "subject": [], "inputs": [crash] });
        let picture = changed("detector", "crash", &keys, 1_300_000);
        let said = texts(&picture, |_| true);
        assert!(said.iter().any(|text| text.starts_with(words)), "{said:?}");
    }
}

#[test]
fn a_heartbeat_and_its_sender_say_their_generation() {
    let picture = picture_at("detector", "new-disk", 1_188_000);
    assert!(link(&picture, 2, 1).contains(&"♥ 12 of generation 0"));
    assert!(row(&picture, 2).contains(&"generation 0"));
}

#[test]
fn a_timeout_runs_out_after_the_last_heartbeat() {
    let picture = picture_at("detector", "crash", 1_550_000);
    assert!(link(&picture, 3, 1).contains(&"♥ 12") && link(&picture, 1, 3).is_empty());
    assert!(
        ["timeout: 156 ms", "suspects n3"].iter().all(|words| row(&picture, 1).contains(words))
    );
}

#[test]
fn a_learned_timeout_has_fewer_false_alarms_than_a_fixed_one() {
    // Each is a dot on a pale ground, and the latest has the words.
    let is_ground = |shape: &&Shape| match shape {
        Shape::Path(points, paint) => {
            points.first() == points.last() && paint.stroke.is_some_and(|it| it.0 == Colour::Paper)
        }
        _ => false,
    };
    let alarms = |story| {
        let picture = picture_at("detector", story, 4_100_000);
        assert_eq!(count(&picture, "false alarm"), 1);
        picture.marks.iter().flat_map(|it| &it.shapes).filter(is_ground).count()
    };
    let fixed = alarms("slow-network");
    assert_eq!((fixed, alarms("phi-adapts")), (4, 2));
}
