//! Who got which request, task and key: balancer, MapReduce, partitioning, Chord and BitTorrent.

use super::other_runs::changed;
use crate::library::pictures::{go_to, picture_at, texts};
use crate::support::library_scenarios::without_steps;
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Picture, Point, Shape, Subject};
use faultline_scenario::library_scenario;
use faultline_session::{describe, saved};

fn of_node(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)))
}

/// The texts in its row of the figure, after its name.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    let mut cells = of_node(picture, number);
    cells.retain(|text| !text.is_empty());
    cells.split_off(1)
}

fn link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

#[test]
fn a_request_that_was_never_answered_is_a_bar_that_goes_on() {
    let picture = picture_at("balancer", "passed-once", 980_000);
    assert!(of_node(&picture, 1).contains(&"request 6 waits 706 ms"));
}

#[test]
fn requests_have_arrows_after_a_crash_until_one_goes_astray() {
    let picture = picture_at("balancer", "fixed-topology", 380_000);
    assert!(link(&picture, 1, 4).contains(&"request 7"));
}

#[test]
fn a_request_that_is_passed_again_has_an_arrow_to_both_servers() {
    let picture = picture_at("balancer", "crash", 560_000);
    assert!(link(&picture, 1, 3).contains(&"request 10"));
    assert!(link(&picture, 1, 4).contains(&"10 again"));
}

#[test]
fn the_schedule_shows_the_maps_that_a_crash_has_lost_and_who_does_them_again() {
    let picture = picture_at("mapreduce", "started-again", 417_000);
    for (worker, task) in [(4, "map 3: lost"), (4, "map 7: lost"), (5, "redo 3")] {
        assert!(of_node(&picture, worker).contains(&task), "{task}");
    }
    assert!(of_node(&picture, 5).contains(&"map 4"));
}

#[test]
fn a_new_server_has_a_bar_for_its_keys_only_if_they_arrive() {
    for (story, has_them) in [("copies-kept", true), ("deleted-early", false)] {
        let lanes = serde_json::json!({ "focus": "handover" });
        let picture = changed("partitioning", story, &lanes, 290_000);
        assert_eq!(of_node(&picture, 6).contains(&"has keys 5, 9, 12, 17"), has_them, "{story}");
    }
}

#[test]
fn keys_are_on_their_way_until_their_message_is_lost() {
    for (time_us, heading) in [(114_500, "On the way"), (120_000, "Lost message")] {
        let picture = picture_at("partitioning", "deleted-early", time_us);
        assert!(texts(&picture, |_| true).contains(&heading), "{heading}");
    }
}

#[test]
fn a_wrong_answer_of_a_lookup_is_not_drawn_as_a_right_one() {
    let picture = picture_at("dht", "ignored-newcomer", 2_024_000);
    assert!(texts(&picture, |_| true).contains(&"but it belongs to n8"));
    let last_hop =
        picture.marks.iter().filter(|it| it.subject == Subject::Link(NodeId(6), NodeId(0)));
    let colours = last_hop.flat_map(|it| &it.shapes).filter_map(|shape| match shape {
        Shape::Path(_, paint) => Some(paint.stroke?.0),
        _ => None,
    });
    assert_eq!(colours.collect::<Vec<_>>(), [Colour::Warning]);
}

#[test]
fn bittorrent_shows_a_discarded_piece_and_who_is_shunned_for_it() {
    let check = picture_at("bittorrent", "damaged", 330_000);
    let said = texts(&check, |it| it == Subject::Figure);
    assert!(
        ["another hash", "by n9", "n9 shuns n4"].iter().all(|it| said.contains(it)),
        "{said:?}"
    );
    let keys = serde_json::json!({ "focus": "swarm" });
    let picture = changed("bittorrent", "damaged", &keys, 330_000);
    assert!(!row(&picture, 9).contains(&"8"), "the piece is not kept");
    assert_eq!(link(&picture, 9, 4), ["n9 shuns n4"]);
}

#[test]
fn bittorrent_shows_the_piece_that_only_the_seed_has() {
    let picture = picture_at("bittorrent", "random-pieces", 2_450_000);
    assert!(row(&picture, 1).contains(&"8"));
    assert!((2..=9).all(|peer| row(&picture, peer) == ["1", "2", "3", "4", "5", "6", "7"]));
}

#[test]
fn the_copies_of_a_piece_are_counted_without_the_seed() {
    let picture = picture_at("bittorrent", "random-pieces", 2_450_000);
    let all = texts(&picture, |it| it == Subject::Figure);
    let count = |text| all.iter().filter(|it| **it == text).count();
    assert_eq!([count("8×"), count("0×")], [7, 1]);
}

#[test]
fn the_overview_of_a_balancer_has_the_waiting_times() {
    let scenario = library_scenario("balancer", "one-slow").expect("it is there");
    let mut session = open(&without_steps(scenario));
    go_to(&mut session, Time(1_000_000));
    let mut has = |focus, start| {
        session.set_view(focus);
        let picture = describe::picture(&session, Point::new(900.0, 520.0));
        texts(&picture, |_| true).iter().any(|text| text.starts_with(start))
    };
    assert!(
        has("overview", "median") && has("overview", "the work alone") && !has("queues", "median")
    );
    assert!(!has("no such focus", "median"), "an unknown focus changes nothing");
    assert_eq!(saved::scenario(session.timeline()).staging.focus(), "queues");
}

fn on_link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

#[test]
fn only_the_server_that_missed_its_checks_is_out_of_use() {
    let picture = picture_at("balancer", "never-back", 990_000);
    let is_unused = |server| of_node(&picture, server).contains(&"not checked or used");
    assert_eq!([2, 3, 4, 5].map(is_unused), [false, true, false, false]);
    assert!(on_link(&picture, 1, 3).contains(&"alive?"));
}

#[test]
fn the_list_shows_whose_keys_a_server_gets_with_its_new_place() {
    let picture = picture_at("partitioning", "places-not-names", 200_000);
    let mut moves = texts(&picture, |it| it == Subject::Figure);
    moves.retain(|it| it.ends_with("its share") || it.ends_with("needlessly"));
    assert_eq!(moves, ["4 as its share", "4 needlessly", "3 needlessly"]);
}

#[test]
fn the_node_before_a_crashed_one_shows_its_list_and_its_spare_successor() {
    let picture = picture_at("dht", "next-one-crashes", 61_000);
    assert!(texts(&picture, |_| true).join(" ").contains("The list of n7 n8 n1 n2 n3"));
    let later = picture_at("dht", "next-one-crashes", 475_000);
    assert_eq!([on_link(&later, 7, 1), on_link(&later, 1, 8)], [["successor"], ["predecessor"]]);
}

#[test]
fn a_lost_report_is_an_arrow_and_its_counts_stay_unused() {
    let picture = picture_at("mapreduce", "cut-off", 125_000);
    assert!(on_link(&picture, 4, 1).contains(&"“done”") && on_link(&picture, 2, 1).is_empty());
    let later = picture_at("mapreduce", "cut-off", 407_000);
    assert!(of_node(&later, 4).contains(&"its counts are never read"));
}

#[test]
fn a_piece_that_does_not_come_is_an_arrow_to_the_peer_that_was_asked() {
    let wait = picture_at("bittorrent", "last-piece", 1_600_000);
    assert!(texts(&wait, |_| true).contains(&"piece 2, still on its way"));
    let keys = serde_json::json!({ "focus": "late" });
    let picture = changed("bittorrent", "last-piece", &keys, 1_600_000);
    assert_eq!(on_link(&picture, 7, 9), ["waits for piece 2"]);
}

#[test]
fn a_swarm_at_rest_shows_what_it_lacks_or_how_the_last_piece_spread() {
    let said = |time_us, words| {
        let picture = picture_at("bittorrent", "random-pieces", time_us);
        texts(&picture, |_| true).iter().filter(|it| **it == words).count()
    };
    let stuck = said(2_450_000, "all lack piece 8");
    assert_eq!((stuck, said(3_020_000, "all lack piece 8")), (1, 0));
    assert!(said(3_020_000, "piece 8") > 0);
}
