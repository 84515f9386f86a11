//! The pictures of services.

use super::other_runs::changed;
use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Picture, Subject};
use serde_json::json;

/// The texts on the card of `n1`, `n2` and so on, with bars between them.
fn card(picture: &Picture, number: u32) -> String {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1))).join("|")
}

fn figure(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Figure | Subject::InFigure(_)))
}

fn links(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Link(..)))
}

#[track_caller]
fn assert_has(card: &str, part: &str) {
    assert!(card.contains(part), "{card}");
}

/// The figure of a story has these texts at a time.
#[track_caller]
fn assert_shows((protocol, story, time_us): (&str, &str, u64), all: &[&str]) {
    let picture = picture_at(protocol, story, time_us);
    for words in all {
        assert!(figure(&picture).contains(words), "{words}: {:?}", figure(&picture));
    }
}

#[test]
fn dns_shows_what_is_cached_and_since_when_a_copy_is_stale() {
    let picture = picture_at("dns", "where-is-it", 140_000);
    assert_has(&card(&picture, 1), "www.example.org|192.0.2.7");
    let before = picture_at("dns", "moved", 290_000);
    assert!(!figure(&before).contains(&"old address 192.0.2.7"));
    assert_shows(("dns", "moved", 2_400_000), &["old address 192.0.2.7", "new address 192.0.2.9"]);
}

#[test]
fn dns_shows_which_guess_had_the_number_of_the_query() {
    // Long after the query, its number is known only from the answer that was believed.
    let picture = picture_at("dns", "short-numbers", 300_000);
    assert_has(&card(&picture, 1), "query|no. 14");
    assert_eq!(links(&picture), ["guess 14 fits"]);
    let picture = picture_at("dns", "stranger", 140_000);
    assert!(links(&picture).contains(&"16 wrong numbers"), "{:?}", links(&picture));
    assert_shows(
        ("dns", "stranger", 140_000),
        &["0", "15", "An answer counts only with no. 4284581235"],
    );
}

#[test]
fn a_cache_shows_its_places_and_how_often_a_smaller_one_would_miss() {
    let picture = picture_at("cache", "larger-misses-more", 1_250_000);
    let count = |word: &str| figure(&picture).iter().filter(|it| **it == word).count();
    let evictions = figure(&picture).iter().filter(|it| it.starts_with("evicts ")).count();
    assert_eq!([count("miss"), evictions, count("hit")], [4 + 3, 6 + 6, 2 + 3]);
    assert_eq!([count("10 misses"), count("9 misses")], [1; 2]);
}

#[test]
fn a_stampede_is_eight_waits_which_coalescing_makes_short() {
    for (story, longest) in [("all-at-once", 410), ("coalescing", 75)] {
        let keys = json!({ "focus": "readers" });
        let picture = changed("cache", story, &keys, 1_500_000);
        let millis = |text: &&str| text.strip_suffix(" ms")?.parse::<u32>().ok();
        let waits: Vec<u32> = figure(&picture).iter().filter_map(millis).collect();
        assert_eq!((waits.len(), waits.iter().max()), (8, Some(&longest)));
    }
}

#[test]
fn a_cache_shows_a_stale_copy_and_a_change_that_is_lost() {
    assert_shows(("cache", "purged", 520_000), &["version 1, stale", "a reader gets version 1"]);
    assert_shows(("cache", "write-back", 890_000), &["comment 2 lost", "has one comment"]);
}

#[test]
fn a_balancer_shows_its_old_report_beside_the_true_queue() {
    let picture = picture_at("balancer", "old-information", 500_000);
    assert_has(&card(&picture, 1), "Server C|reported 0");
    let in_queue = texts(&picture, |it| it == Subject::InFigure(NodeId(3)));
    assert_eq!(in_queue.iter().filter_map(|it| it.parse().ok()).collect::<Vec<u32>>(), [10]);
}

#[test]
fn the_shop_shows_the_steps_of_a_saga_and_no_lanes_of_other_services() {
    assert_shows(("shop", "in-doubt", 500_000), &["reserved", "charged", "cancelled", "refunded"]);
    let picture = picture_at("shop", "in-doubt", 500_000);
    assert_eq!([1, 2, 3].map(|it| card(&picture, it)), ["Gateway", "Login", "Catalogue"]);
}

#[test]
fn a_queue_shows_a_payment_until_it_is_acknowledged() {
    let picture = picture_at("queue", "crash", 114_000);
    assert_has(&card(&picture, 2), "1 queued|A1");
    let picture = picture_at("queue", "crash", 400_000);
    assert!(!card(&picture, 2).contains("A1"));
    assert_has(&card(&picture, 5), "has A1 twice");
}

#[test]
fn a_poison_message_is_seen_to_fail_three_times() {
    assert_shows(("queue", "poison-message", 330_000), &["try 2 of 3", "waits for A1"]);
    assert_shows(("queue", "poison-message", 760_000), &["Dead letters", "after 3 tries"]);
    let keys = json!({ "focus": "partitions" });
    let picture = changed("queue", "poison-message", &keys, 760_000);
    for words in ["try 1 fails", "try 2 fails", "try 3 fails", "A2 waits for A1", "dead letter: A1"]
    {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_broker_shows_what_it_keeps_and_a_subscriber_what_it_got() {
    assert_shows(("pubsub", "while-it-was-down", 110_000), &["keeps event 1"]);
    assert_shows(("pubsub", "forgotten-numbers", 220_000), &["email sent", "second email"]);
    let picture = picture_at("pubsub", "missed", 110_000);
    assert!(!figure(&picture).contains(&"keeps event 1"));
    let picture = picture_at("pubsub", "ignored-filters", 103_000);
    assert_has(&card(&picture, 3), "wants|order/new|got|order/paid");
}

#[test]
fn the_lanes_of_one_subscriber_are_those_of_the_one_that_crashed() {
    let keys = json!({ "inputs": [
        { "at_us": 40_000, "do": "crash", "node": "n4" },
        { "at_us": 50_000, "do": "request", "node": "n1" },
    ] });
    let picture = changed("pubsub", "while-it-was-down", &keys, 300_000);
    let has_lane = |node| picture.marks.iter().any(|it| it.subject == Subject::InFigure(node));
    assert_eq!([2, 3, 4].map(NodeId).map(has_lane), [false, true, false]);
    assert!(figure(&picture).contains(&"keeps event 1"), "{:?}", figure(&picture));
}

#[test]
fn the_views_of_one_worker_are_about_the_one_that_gets_the_orders() {
    for (view, words) in [("mailbox", "The orders at Worker C"), ("restarts", "fails")] {
        let keys = json!({ "focus": view });
        let picture = changed("supervision", "up-the-tree", &keys, 950_000);
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_crash_breaks_the_chain_of_workers_as_a_failure_does() {
    let keys = json!({ "inputs": [
        { "at_us": 200_000, "do": "crash", "node": "n4" },
        { "at_us": 220_000, "do": "restart", "node": "n4" },
    ] });
    let picture = changed("supervision", "middle-fails", &keys, 400_000);
    for words in ["has failed", "B1", "B2", "sends to B2"] {
        assert!(figure(&picture).contains(&words), "{words}: {:?}", figure(&picture));
    }
}

#[test]
fn mail_is_shown_at_the_server_that_is_responsible_for_it() {
    let picture = picture_at("mail", "until-morning", 501_000);
    let is_trying = |number| card(&picture, number).contains("no reply: retries");
    assert_eq!([1, 2, 3].map(is_trying), [false, true, false]);
    assert_eq!(figure(&picture).iter().filter(|it| **it == "keeps it on disk").count(), 2);
    let picture = picture_at("mail", "deleted-too-soon", 600_000);
    assert!(!figure(&picture).contains(&"keeps it on disk"));
}

#[test]
fn each_strategy_of_a_supervisor_restarts_other_workers() {
    let rows = [
        ("let-it-crash", [false, false, true]),
        ("middle-fails", [false, true, true]),
        ("one-for-all", [true; 3]),
    ];
    for (story, restarted) in rows {
        let picture = changed("supervision", story, &json!({ "focus": "overview" }), 350_000);
        assert_eq!([3, 4, 5].map(|it| card(&picture, it).contains("restarted")), restarted);
    }
}

#[test]
fn a_server_with_deadlines_shows_the_orders_that_it_skips() {
    assert_shows(("rpc", "too-late", 2_010_000), &["order 21: skipped", "order 20: paid"]);
}

#[test]
fn remote_calls_show_a_second_payment_and_the_load_of_retries() {
    let picture = picture_at("rpc", "reply-lost", 400_000);
    assert_has(&card(&picture, 2), "paid orders|1|2|2");
    assert!(figure(&picture).contains(&"pays it again"));
    let picture = picture_at("rpc", "retry-storm", 3_050_000);
    let rate = |name: &str| {
        let mut numbers = figure(&picture).into_iter().filter_map(|text| text.strip_prefix(name));
        numbers.next().and_then(|number| number.parse::<u32>().ok()).expect("it is written")
    };
    assert!(rate("new orders: ") < 25 && rate("all calls: ") > 25);
}

#[test]
fn echo_shows_the_number_on_its_way_and_on_the_disk() {
    let picture = picture_at("echo", "there-and-back", 16_000);
    assert_eq!(texts(&picture, |it| matches!(it, Subject::Message(_))), ["Echo 7?"]);
    assert_has(&card(&picture, 1), "sent|number 7");
}

#[test]
fn an_open_breaker_is_a_bar_at_which_charges_stop() {
    let picture = picture_at("shop", "breaker", 3_400_000);
    for words in ["3 timeouts", "breaker open: no new call", "slow", "6 blocked so far"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_payment_without_a_copy_is_seen_to_be_lost_in_a_crash() {
    let picture = picture_at("queue", "at-most-once", 650_000);
    for words in ["deletes A1", "works on A1", "never gets A1"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_renewed_copy_has_time_left_when_it_should_have_expired() {
    let picture = picture_at("cache", "renewed", 400_000);
    for words in ["each hit renews it: 200", "counted from the fetch: 0"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn the_pauses_of_a_caller_that_backs_off_are_bars_that_double() {
    assert_shows(("rpc", "doubling", 1_180_000), &["pause 100 ms", "pause 200 ms", "pause 400 ms"]);
}

#[test]
fn a_broker_is_seen_to_retain_a_price_for_one_who_has_not_subscribed() {
    let both = ["keeps the latest price", "not subscribed"];
    assert_shows(("pubsub", "newcomer", 200_000), &both);
}

#[test]
fn only_the_order_that_is_half_done_has_arrows() {
    let picture = picture_at("shop", "forgotten-order", 3_900_000);
    let all = texts(&picture, |_| true);
    assert!(
        all.contains(&"2. Charge") && all.contains(&"ignores the open order on its disk"),
        "{all:?}"
    );
    assert!(!all.contains(&"3. Complete"), "{all:?}");
}
