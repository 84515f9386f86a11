//! A quorum read is drawn with what each replica has answered.

use super::explanations::{explained, lines, link, playground};
use crate::library::pictures::texts;
use faultline_kernel::NodeId;
use faultline_picture::Subject;
use serde_json::json;

#[test]
fn a_stale_read_keeps_its_old_replies_after_the_replicas_have_caught_up() {
    let ask = |at_ms: u64, node, request| {
        let at_us = at_ms * 1_000;
        json!({ "at_us": at_us, "do": "request", "node": node, "request": request })
    };
    let keys = json!({
        "focus": "quorums",
        "config": {
            "replicas": 5, "timeout_ms": 100, "early_reads": 1,
            "read_quorum": 2, "quorums_may_miss": 1,
        },
        "inputs": [
            ask(2, "n1", json!({ "put": "x", "value": 1 })),
            { "at_us": 80_000, "do": "cut", "groups": [["n4", "n5"]] },
            ask(81, "n1", json!({ "put": "x", "value": 2 })),
            ask(160, "n4", json!({ "get": "x" })),
            { "at_us": 210_000, "do": "heal" },
        ],
    });
    let mut session = playground("leaderless", &keys);
    for time_ms in [200, 600] {
        assert_eq!(texts(&explained(&mut session, time_ms), link(5, 4)), ["x=1 (old)"]);
    }
    let picture = explained(&mut session, 600);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(3)));
    assert!(card.contains(&"own copy: x=1 (old)") && card.contains(&"x=2"), "{card:?}");
    assert!(lines(&picture, link(1, 4))[0].is_dashed, "n1 was asked as well");
}
