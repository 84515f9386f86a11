//! A short run for each harmful change to Raft. Searching for one can take seconds, which is too
//! long for making a problem.

use super::writing::{node, server};
use crate::problem::script::Script;
use crate::problem::texts::text;
use Action::{Crash, Heartbeat, Isolate, Latency, Restart, Tell, Timeout, Write};
use faultline_scenario::{Error, Scenario};
use serde_json::json;

const SERVERS: usize = 3;
const S1: usize = 0;
const S2: usize = 1;
const S3: usize = 2;

#[derive(Clone, Copy)]
enum Action {
    Timeout(usize),
    Heartbeat(usize),
    Write(usize),
    Crash(usize),
    /// The server crashes, and is back 10 ms later.
    Restart(usize),
    /// From now on, only this server is cut off.
    Isolate(usize),
    /// From now on, messages from the first server to the second take this many milliseconds.
    Latency(usize, usize, u64),
    /// The next step of the story, which points at this server.
    Tell(usize),
}

/// The run for a change. Its steps are `problem-raft-change-ID-step1` and so on.
pub(super) fn counterexample(change: &str) -> Result<Scenario, Error> {
    let config = json!({
        "servers": SERVERS, "skip_no_op": 1, change: 1, "heartbeat_ms": 1_000,
        "election_min_ms": 30_000, "election_max_ms": 60_000,
    });
    let (mut script, mut steps) = (Script::new("raft", config)?, 0);
    script.name_nodes(SERVERS, server);
    script.step(1, text!("problem-raft-changed-rule-run"), None::<String>, String::new());
    for &(at_ms, action) in actions(change) {
        match action {
            Timeout(index) => script.fire(at_ms, index, "election"),
            Heartbeat(index) => script.fire(at_ms, index, "heartbeat"),
            Write(index) => {
                script.request(at_ms, node(index), json!({ "put": "x", "value": at_ms }))
            }
            Crash(index) => script.crash(at_ms, index),
            Restart(index) => {
                script.crash(at_ms, index);
                script.input(at_ms + 10, json!({ "do": "restart", "node": node(index) }));
            }
            Isolate(index) => {
                script.input(at_ms, json!({ "do": "cut", "groups": [[node(index)]] }))
            }
            Latency(from, to, ms) => script.link_latency(at_ms, from, to, ms * 1_000),
            Tell(index) => {
                steps += 1;
                let text = text!(&format!("problem-raft-change-{change}-step{steps}"));
                script.step(at_ms, text, [node(index)], String::new());
            }
        }
    }
    script.scenario()
}

/// What happens at which millisecond. An election takes 20 ms, and so does committing an entry.
#[rustfmt::skip]
fn actions(change: &str) -> &'static [(u64, Action)] {
    match change {
        "forget_vote" | "term_from_log" => &[
            (5, Isolate(S3)), (10, Timeout(S1)), (55, Tell(S2)), (60, Restart(S2)),
            (80, Isolate(S1)), (90, Timeout(S3)), (115, Tell(S3)),
        ],
        "append_clears_vote" => &[
            (5, Isolate(S3)), (10, Timeout(S1)), (55, Tell(S2)), (80, Isolate(S1)),
            (90, Timeout(S3)), (115, Tell(S3)),
        ],
        "compare_length" => &[
            (10, Timeout(S1)), (55, Isolate(S1)), (60, Write(S1)), (65, Write(S1)),
            (80, Timeout(S2)), (130, Write(S2)), (155, Tell(S2)), (160, Restart(S1)),
            (180, Isolate(S2)), (190, Timeout(S1)), (220, Timeout(S1)), (245, Tell(S1)),
        ],
        "truncate_always" => &[
            (5, Isolate(S3)), (10, Timeout(S1)), (55, Latency(S1, S2, 80)), (60, Heartbeat(S1)),
            (65, Latency(S1, S2, 10)), (70, Write(S1)), (95, Tell(S1)), (155, Isolate(S1)),
            (160, Timeout(S2)), (185, Tell(S2)),
        ],
        "commit_alone" => &[
            (10, Timeout(S1)), (55, Isolate(S1)), (60, Write(S1)), (65, Tell(S1)),
            (80, Timeout(S2)), (105, Tell(S2)),
        ],
        "commit_older_terms" => &[
            (10, Timeout(S1)), (55, Isolate(S1)), (60, Write(S1)), (80, Timeout(S3)),
            (125, Isolate(S3)), (130, Write(S3)), (140, Restart(S1)), (160, Timeout(S1)),
            (190, Timeout(S1)), (255, Tell(S1)), (260, Restart(S3)), (280, Isolate(S1)),
            (290, Timeout(S3)), (320, Timeout(S3)), (345, Tell(S3)),
        ],
        "use_old_replies" => &[
            (5, Latency(S1, S3, 200)), (5, Latency(S2, S1, 100)), (10, Timeout(S1)),
            (25, Latency(S1, S2, 200)), (40, Timeout(S1)), (45, Tell(S1)), (50, Timeout(S2)),
            (125, Tell(S1)),
        ],
        "match_own_log" => &[
            (10, Timeout(S1)), (42, Latency(S1, S2, 200)), (42, Latency(S1, S3, 200)),
            (45, Write(S1)), (55, Tell(S1)), (60, Crash(S1)), (70, Timeout(S2)), (95, Tell(S2)),
        ],
        "need_longer_log" => &[
            (10, Timeout(S1)), (35, Tell(S1)), (60, Timeout(S2)), (110, Timeout(S3)),
            (160, Write(S3)), (190, Tell(S3)),
        ],
        "need_all_votes" => &[
            (5, Crash(S3)), (10, Timeout(S1)), (35, Tell(S1)), (60, Timeout(S2)), (110, Write(S2)),
            (140, Tell(S2)),
        ],
        "commit_on_all" => &[
            (5, Crash(S3)), (10, Timeout(S1)), (55, Tell(S1)), (60, Write(S1)), (90, Tell(S1)),
        ],
        "stop_at_old_term" => &[
            (10, Timeout(S1)), (60, Write(S1)), (75, Crash(S1)), (90, Timeout(S2)), (135, Tell(S2)),
            (140, Write(S2)), (170, Tell(S2)),
        ],
        _ => &[],
    }
}
