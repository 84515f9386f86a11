//! The pictures of services.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_lab::picture::{Picture, Subject};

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

#[test]
fn dns_shows_the_route_of_a_lookup_and_what_is_cached() {
    let Some(picture) = picture_at("dns", "where-is-it", 140_000) else { return };
    assert_has(&card(&picture, 1), "www.example.org|192.0.2.7");
    for hop in ["1. ask .org server", "2. ask example.org", "3. 192.0.2.7"] {
        assert!(links(&picture).contains(&hop), "{:?}", links(&picture));
    }
}

#[test]
fn dns_draws_a_forged_answer_from_the_stranger() {
    let Some(picture) = picture_at("dns", "short-numbers", 130_000) else { return };
    assert_eq!(texts(&picture, |it| it == Subject::Link(NodeId(4), NodeId(0))), ["1. 192.0.2.66"]);
}

#[test]
fn a_cache_shows_its_hits_misses_and_evictions() {
    let Some(picture) = picture_at("cache", "larger-misses-more", 700_000) else { return };
    let count = |word: &str| figure(&picture).iter().filter(|it| **it == word).count();
    // Page 1 is asked for twice, and evicted once.
    assert_eq!([count("miss"), count("hit"), count("page 1")], [5, 2, 3]);
    assert!(!card(&picture, 2).contains("page 1"));
    let Some(stampede) = picture_at("cache", "all-at-once", 1_100_000) else { return };
    assert_has(&card(&stampede, 1), "queue|8");
}

#[test]
fn a_balancer_shows_its_old_report_beside_the_true_queue() {
    let Some(picture) = picture_at("balancer", "old-information", 500_000) else { return };
    assert_has(&card(&picture, 1), "Server C|reported 0");
    assert_has(&card(&picture, 4), "queue|10");
    assert!(figure(&picture).iter().any(|text| text.starts_with("median")));
}

#[test]
fn the_shop_shows_the_steps_of_a_saga_and_an_open_breaker() {
    let Some(picture) = picture_at("shop", "in-doubt", 500_000) else { return };
    assert_eq!(figure(&picture), ["Order 1 so far: reserved, charged, cancelled, refunded"]);
    let Some(picture) = picture_at("shop", "breaker", 2_570_000) else { return };
    assert_has(&card(&picture, 4), "breaker|open");
}

#[test]
fn a_queue_shows_a_payment_until_it_is_acknowledged() {
    let Some(picture) = picture_at("queue", "crash", 114_000) else { return };
    assert_has(&card(&picture, 2), "delivered|A1");
    let Some(picture) = picture_at("queue", "crash", 400_000) else { return };
    assert!(!card(&picture, 2).contains("A1"));
    assert_has(&card(&picture, 5), "recorded A1 again");
}

#[test]
fn a_broker_shows_the_subscriptions_and_what_waits_for_a_subscriber() {
    let Some(picture) = picture_at("pubsub", "while-it-was-down", 110_000) else { return };
    assert_has(&card(&picture, 2), "Mailer|1: order|Warehouse|–");
    assert!(links(&picture).contains(&"order/+"), "{:?}", links(&picture));
}

#[test]
fn mail_is_shown_at_the_server_that_is_responsible_for_it() {
    let Some(picture) = picture_at("mail", "until-morning", 501_000) else { return };
    assert_eq!([1, 2, 3].map(|it| card(&picture, it).contains("Lunch?")), [false, true, false]);
}

#[test]
fn remote_calls_show_a_second_payment_and_the_load_of_retries() {
    let Some(picture) = picture_at("rpc", "reply-lost", 400_000) else { return };
    assert_has(&card(&picture, 2), "paid order 2 again");
    let Some(picture) = picture_at("rpc", "retry-storm", 3_050_000) else { return };
    let rate = |name: &str| {
        let mut numbers = figure(&picture).into_iter().filter_map(|text| text.strip_prefix(name));
        numbers.next().and_then(|number| number.parse::<u32>().ok()).expect("it is written")
    };
    assert!(rate("new orders: ") < 25 && rate("calls with retries: ") > 25);
}

#[test]
fn echo_shows_the_number_on_its_way_and_on_the_disk() {
    let Some(picture) = picture_at("echo", "there-and-back", 16_000) else { return };
    assert_eq!(texts(&picture, |it| matches!(it, Subject::Message(_))), ["Echo 7?"]);
    assert_has(&card(&picture, 1), "waits for|7");
}

#[test]
fn an_open_breaker_is_a_bar_at_which_charges_stop() {
    let Some(picture) = picture_at("shop", "breaker", 3_400_000) else { return };
    for words in ["breaker closed", "timeout", "breaker open", "blocked"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_payment_without_a_copy_is_seen_to_be_lost_in_a_crash() {
    let Some(picture) = picture_at("queue", "at-most-once", 650_000) else { return };
    for words in ["deletes A1", "checks A1", "loses A1"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}

#[test]
fn a_renewed_copy_has_time_left_when_it_should_have_expired() {
    let Some(picture) = picture_at("cache", "renewed", 400_000) else { return };
    for words in ["renewed by every hit: 200", "counted from the fetch: 0"] {
        assert!(figure(&picture).contains(&words), "{:?}", figure(&picture));
    }
}
