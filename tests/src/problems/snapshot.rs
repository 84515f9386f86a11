//! Chandy and Lamport 1985 §3: a process records when the first marker reaches it, and a channel
//! holds what arrives after that and before the channel's own marker.

use super::harness::check_kind;
use super::instance::{items, number, part, word};
use serde_json::Value;

fn solve(instance: &Value) -> String {
    let delay = |from: usize, to: usize| number(&instance["delays"][from][to]);
    let (initiator, start) = (number(&instance["initiator"]), number(&instance["start"]));
    // The first marker comes directly, or by way of the third process.
    let records = [0, 1, 2]
        .map(|to| (0..3).map(|via| start + delay(initiator, via) + delay(via, to)).min().unwrap());
    let mut balances = [number(&instance["money"]); 3];
    let mut in_channels = Vec::new();
    for transfer in items(&instance["transfers"]) {
        let [from, to, amount, sent, arrives] =
            ["from", "to", "amount", "sent", "arrives"].map(|key| number(&transfer[key]));
        assert_eq!(arrives, sent + delay(from, to), "channels must be FIFO");
        assert!(sent != records[from] && arrives != records[to], "a tie in {instance}");
        if sent < records[from] {
            balances[from] -= amount;
        }
        if arrives < records[to] {
            balances[to] += amount;
        } else if arrives < records[from] + delay(from, to) {
            in_channels.push(word(&transfer["name"]));
        }
    }
    [part(balances), part(in_channels)].join(";")
}

#[test]
fn a_snapshot_records_what_the_marker_rules_say() {
    check_kind("snapshot-state", 1, solve);
}
