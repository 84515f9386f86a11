//! The pictures of services show the cause of what a story tells, also in other and longer runs.

use super::other_runs::changed;
use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Picture, Subject};
use serde_json::{Value, json};

fn count(picture: &Picture, text: &str) -> usize {
    texts(picture, |_| true).iter().filter(|it| **it == text).count()
}

fn request(at_us: u64, node: &str, request: &Value) -> Value {
    json!({ "at_us": at_us, "do": "request", "node": node, "request": request })
}

#[test]
fn the_cause_stands_beside_its_effect() {
    let cases = [
        ("mapreduce", "counted-twice", 400_000, "6 × “he”", 1),
        ("mapreduce", "counted-twice", 400_000, "3 + 3 = 6", 1),
        ("mapreduce", "counted-twice", 290_000, "3 + ?", 1),
        ("mapreduce", "counted-twice", 290_000, "Worker A asked again", 1),
        ("mapreduce", "scattered", 281_000, "1 + 1 = 2", 2),
        ("queue", "same-account", 210_000, "A2 waits for A1", 1),
        ("queue", "overtaken", 220_000, "A2 waits for A1", 0),
        ("rpc", "retry-storm", 3_050_000, "payments stop", 1),
        ("rpc", "back-off", 3_050_000, "unpaid: 3", 1),
        ("rpc", "back-off", 1_710_000, "190 ms", 1),
        ("rpc", "back-off", 3_050_000, "12 retries", 1),
        ("cache", "coalescing", 1_160_000, "8 readers wait", 1),
        ("balancer", "four-small", 850_000, "100", 1),
        ("balancer", "four-small", 1_350_000, "75", 1),
        ("balancer", "four-small", 1_350_000, "since the crash", 1),
        ("balancer", "one-large", 850_000, "One server can do 100 requests a second", 1),
        ("balancer", "crash", 430_000, "check 2", 1),
        ("cache", "write-back", 890_000, "comment 2 in memory", 1),
        ("cache", "miss-and-hit", 380_000, "160 ms", 1),
        ("cache", "miss-and-hit", 380_000, "0 ms", 2),
        ("cache", "near-and-far", 800_000, "London: from its copy", 1),
        ("cache", "all-at-once", 1_500_000, "fetch 8", 1),
        ("cache", "coalescing", 1_160_000, "fetch 1", 1),
        ("cache", "coalescing", 1_160_000, "fetch 2", 0),
        ("queue", "burst", 730_000, "in the queue: 26", 1),
        ("queue", "burst", 1_660_000, "recorded: 40", 1),
        ("shop", "slow-payment", 3_150_000, "look", 2),
        ("shop", "slow-payment", 3_150_000, "4 wait", 2),
        ("leaderless", "fast-or-fresh", 399_000, "read x, 1 copy: value 1, old", 1),
        ("leaderless", "two-of-three", 185_000, "was out of date", 1),
        ("mapreduce", "eight-machines", 90_000, "a woodchuck chuck", 1),
        ("mapreduce", "straggler", 564_000, "idle for 245 ms", 1),
        ("mapreduce", "coordinator-down", 445_000, "wasted", 1),
        ("mapreduce", "coordinator-down", 275_000, "wasted", 0),
        ("supervision", "old-address", 360_000, "order for A1 lost", 1),
        ("supervision", "middle-fails", 350_000, "1. Stop", 1),
        ("supervision", "middle-fails", 350_000, "3. Start", 1),
        ("supervision", "rest-for-one", 395_000, "sends to A2", 1),
        ("queue", "full-queue", 2_000_000, "Refused: 34", 1),
        ("blockchain", "gap", 1_530_000, "missing", 1),
        ("dht", "two-rings", 4_530_000, "owner", 2),
        ("partitioning", "deleted-early", 600_000, "no server has keys 5, 9, 12, 17", 1),
        ("dht", "two-rings", 4_530_000, "2 separate rings", 1),
        ("supervision", "one-for-all", 390_000, "runs afresh", 3),
        ("supervision", "one-for-all", 390_000, "I have failed", 1),
        ("supervision", "comes-back", 305_000, "on faulty order 2", 1),
    ];
    for (protocol, story, time_us, text, times) in cases {
        let picture = picture_at(protocol, story, time_us);
        assert_eq!(count(&picture, text), times, "{protocol}/{story}: {text}");
    }
}

#[test]
fn the_row_of_an_order_has_a_pause_after_each_call_without_a_reply() {
    let keys = json!({ "focus": "orders" });
    for (time_us, pauses) in [(240_000, 1), (540_000, 2)] {
        let picture = changed("rpc", "doubling", &keys, time_us);
        assert_eq!([count(&picture, "order 1"), count(&picture, "pause")], [1, pauses]);
    }
}

#[test]
fn a_handover_follows_the_server_that_was_added() {
    let keys = json!({
        "config": { "servers": 6, "first": 4, "rule": 1, "virtual_nodes": 10 },
        "inputs": [request(100_000, "n1", &json!({ "add": "n7" }))],
    });
    let picture = changed("partitioning", "copies-kept", &keys, 200_000);
    let of_newcomer = texts(&picture, |it| it == Subject::InFigure(NodeId(6)));
    assert!(of_newcomer.iter().any(|it| it.starts_with("has keys")), "{of_newcomer:?}");
}

#[test]
fn the_caches_to_compare_with_remember_as_long_as_the_real_one() {
    let read = |number: u64| request(number * 50_000, "n2", &json!({ "read": 1 }));
    let keys = json!({ "inputs": (1..=120).map(read).collect::<Vec<_>>() });
    let picture = changed("cache", "larger-misses-more", &keys, 6_010_000);
    assert_eq!(count(&picture, "1 miss"), 2, "each has missed once, at the first request");
}

#[test]
fn a_balancer_says_when_it_counts_only_the_latest_requests() {
    let keys = json!({
        "focus": "capacity",
        "config": { "servers": 1, "work_ms": 1 },
        "load": { "every_us": 1_000, "node": "n1" },
        "inputs": [],
    });
    let picture = changed("balancer", "four-small", &keys, 4_400_000);
    assert!(texts(&picture, |_| true).iter().any(|it| it.starts_with("The latest")));
}
