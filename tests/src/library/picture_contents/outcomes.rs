//! What has come of a request, an order or a payment is drawn, and only where it is so.

use crate::library::pictures::{picture_at, texts};

#[test]
fn an_outcome_is_named_only_in_the_runs_that_have_it() {
    let cases = [
        ("shop", "paid-for-nothing", 500_000, "charged, no order", true),
        ("shop", "in-doubt", 500_000, "charged, no order", false),
        ("shop", "in-doubt", 160_000, "charged or not?", true),
        ("shop", "taken-back", 135_000, "charged or not?", false),
        ("shop", "assumed-paid", 500_000, "complete, but unpaid", true),
        ("shop", "database-down", 206_000, "needs database", false),
        ("shop", "database-down", 1_070_000, "needs database", true),
        ("balancer", "fixed-topology", 1_050_000, "11 requests wait in vain", true),
        ("balancer", "fewest-requests", 600_000, "next request", true),
        ("balancer", "fewest-requests", 1_001_000, "next request", false),
        ("dns", "second-time", 199_500, "none: from the cache", false),
        ("dns", "second-time", 400_000, "none: from the cache", true),
        ("dns", "kept-too-long", 1_000_000, "kept too long", false),
        ("dns", "kept-too-long", 3_600_000, "kept too long", true),
        ("pubsub", "missed", 440_000, "no event, no email", true),
        ("pubsub", "while-it-was-down", 430_000, "no event, no email", false),
        ("blockchain", "spent-twice", 471_000, "Dropped", false),
        ("blockchain", "spent-twice", 491_000, "Dropped", true),
        ("blockchain", "unchecked-coin", 571_000, "Dropped", false),
        ("blockchain", "unchecked-coin", 571_000, "the same coin, twice", true),
        ("blockchain", "attacker", 800_000, "undone: shop not paid", false),
        ("blockchain", "attacker", 1_160_000, "undone: shop not paid", true),
    ];
    for (protocol, story, time_us, text, is_there) in cases {
        let picture = picture_at(protocol, story, time_us);
        let all = texts(&picture, |_| true);
        assert_eq!(all.contains(&text), is_there, "{protocol}/{story}, {text}: {all:?}");
    }
}
