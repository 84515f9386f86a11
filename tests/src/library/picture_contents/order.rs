//! The protocols about turns, leaders and the order of events.

use crate::library::pictures::{go_to, picture_at, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Subject};
use faultline_session::describe;

/// What the row or the lane of a node says.
fn of_node(picture: &Picture, node: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(node)))
}

fn count(picture: &Picture, words: &str) -> usize {
    texts(picture, |_| true).iter().filter(|it| **it == words).count()
}

#[test]
fn three_turns_take_the_more_messages_the_more_servers_decide() {
    for (story, messages) in [("centralised", 9), ("decentralised", 19), ("distributed", 36)] {
        let picture = picture_at("mutex", story, 399_000);
        assert_eq!(count(&picture, &format!("3 turns, {messages} messages")), 1, "{story}");
    }
}

#[test]
fn a_card_names_a_grant_only_until_its_release() {
    for (time_us, is_named) in [(75_000, true), (264_000, false)] {
        let picture = picture_at("mutex", "quorums", time_us);
        let card = texts(&picture, |it| it == Subject::Node(NodeId(4)));
        assert_eq!(card.contains(&"n2") || card.contains(&"n4"), is_named, "{card:?}");
    }
}

#[test]
fn the_lane_of_a_coordinator_has_its_queue_during_each_turn() {
    let picture = picture_at("mutex", "three-at-once", 262_000);
    let lane = of_node(&picture, 0);
    assert!(["queue: n3, n4", "queue: n4"].iter().all(|it| lane.contains(it)), "{lane:?}");
}

#[test]
fn a_fast_clock_has_used_more_of_the_same_lease() {
    let picture = picture_at("locks", "fast-clock", 99_000);
    assert_eq!(["113 ms", "49 ms"].map(|it| count(&picture, it)), [1, 1]);
}

#[test]
fn a_number_that_has_come_ahead_of_its_change_has_no_arrow() {
    let picture = picture_at("multicast", "skipped-number", 110_000);
    let words = texts(&picture, |it| it == Subject::Link(NodeId(0), NodeId(2)));
    assert_eq!(words.iter().filter(|it| **it == "#1: +100").count(), 1, "{words:?}");
}

#[test]
fn a_stay_that_overlaps_another_is_no_turn() {
    let picture = picture_at("mutex", "taken-back", 260_000);
    assert_eq!([count(&picture, "two are inside"), count(&picture, "n2’s turn")], [1, 0]);
}

#[test]
fn a_step_leaves_out_the_clients_that_it_does_not_name() {
    let free = picture_at("mutex", "three-at-once", 90_000);
    let story =
        faultline_scenario::library_scenario("mutex", "three-at-once").expect("it is there");
    let mut session = open(&story);
    session.tell_story();
    for time_us in [55_000, 90_000] {
        go_to(&mut session, Time(time_us));
    }
    let has_clients = |it: &Picture| !texts(it, |it| matches!(it, Subject::Client(_))).is_empty();
    assert!(
        has_clients(&free) && !has_clients(&describe::picture(&session, Point::new(900.0, 520.0)))
    );
}

#[test]
fn a_slow_leader_leads_beside_the_next_one() {
    let picture = picture_at("election", "two-leaders", 670_000);
    assert!([3, 4].iter().all(|node| of_node(&picture, *node).contains(&"leader")));
    assert_eq!([count(&picture, "two leaders"), count(&picture, "Alive")], [1, 1]);
}

#[test]
fn a_write_in_flight_says_on_which_condition_it_holds() {
    for (story, words) in
        [("compare-and-set", "write 11 if still 10"), ("lost-update", "writes 11")]
    {
        let picture = picture_at("locks", story, 133_000);
        assert_eq!(texts(&picture, |it| matches!(it, Subject::Message(_))), [words; 2]);
    }
}

#[test]
fn a_receipt_shows_how_a_lamport_clock_came_to_its_number() {
    let picture = picture_at("clocks", "numbers", 354_000);
    assert!(of_node(&picture, 2).contains(&"max(2, 3) + 1"));
    assert_eq!(count(&picture, "All chats: “Tea?” (1) < “Yes” (3)"), 1);
}

#[test]
fn two_orders_lead_to_two_balances() {
    let picture = picture_at("multicast", "two-balances", 75_000);
    for (node, last) in [(0, "1210"), (1, "1200")] {
        let lane = of_node(&picture, node);
        assert!(["1000", "1100", last].iter().all(|it| lane.contains(it)), "{lane:?}");
    }
    let sums = ["1000 +100 +10% = 1210", "1000 +10% +100 = 1200"];
    assert_eq!(sums.map(|it| count(&picture, it)), [1, 1]);
}

#[test]
fn a_client_that_asks_one_server_after_the_other_makes_a_cut_too() {
    for (time_us, terms) in [(345_000, "$100 + $120 = $320"), (545_000, "$80 + $100 = $280")] {
        let picture = picture_at("globalsnapshot", "counting", time_us);
        let sum = format!("Counted: $100 + {terms}, not $300");
        assert_eq!([count(&picture, &sum), count(&picture, "cut")], [1, 1]);
    }
}

#[test]
fn only_the_copy_of_a_lost_token_is_accepted() {
    let picture = picture_at("mutex", "token-lost", 290_000);
    let fates = ["copy of 5: new, accepted", "copy of 4: new, accepted", "copy of 4: old, ignored"];
    assert_eq!(fates.map(|it| count(&picture, it)), [1, 0, 1]);
}

#[test]
fn a_store_that_ignores_the_token_of_a_read_says_so() {
    for (story, times) in [("token-only-to-write", 1), ("fast-clock", 0)] {
        let picture = picture_at("locks", story, 307_000);
        assert_eq!(count(&picture, "ignores token 2"), times, "{story}");
    }
}

#[test]
fn the_receiver_of_a_change_waits_for_its_number_as_the_sender_does() {
    let picture = picture_at("multicast", "sequencer-down", 395_000);
    for node in [1, 2] {
        let lane = of_node(&picture, node);
        assert!(lane.contains(&"waits for a number"), "{lane:?}");
    }
}

#[test]
fn cards_list_their_deliveries_only_without_a_total_order() {
    for (story, time_us, lists) in [("answer-first", 102_000, 3), ("sequencer-down", 165_000, 0)] {
        let picture = picture_at("multicast", story, time_us);
        let on_cards = texts(&picture, |it| matches!(it, Subject::Node(_)));
        assert_eq!(on_cards.iter().filter(|it| **it == "delivered").count(), lists, "{story}");
    }
}

#[test]
fn there_is_no_cut_until_all_servers_are_counted() {
    let picture = picture_at("globalsnapshot", "counting", 326_000);
    assert_eq!([count(&picture, "says $100"), count(&picture, "cut")], [2, 0]);
}

#[test]
fn a_store_that_has_lost_an_addition_says_what_its_number_should_be() {
    for (story, times) in [("lost-update", 1), ("compare-and-set", 0)] {
        let picture = picture_at("locks", story, 158_000);
        assert_eq!(count(&picture, "11, should be 12"), times, "{story}");
    }
}
