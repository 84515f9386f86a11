//! The counter: a final read is the sum of the additions that were acknowledged, and of some of
//! those whose outcome is unknown.

use super::{Check, whole};
use crate::operation::Outcome;
use crate::verdict::Fault;
use serde_json::{Value, json};

pub(super) fn check(check: &mut Check<'_>) -> Value {
    let deltas = |outcome: Outcome| {
        let adds = check.of_kind("add").filter(move |(_, add)| add.outcome() == outcome);
        adds.filter_map(|(_, add)| whole(&add.request["delta"]))
    };
    let sure = deltas(Outcome::Ok).fold(0, u64::saturating_add);
    let mut unsure: Vec<u64> = deltas(Outcome::Unknown).collect();
    unsure.sort_unstable();
    let sums = unsure.into_iter().fold(vec![[sure, sure]], with_or_without);
    let most = sums.last().map_or(sure, |[_, high]| *high);
    let mut reads = Vec::new();
    for (place, read, value) in check.results("read", "value").filter(|it| it.1.is_final) {
        reads.push(value.clone());
        let is_sum = |it: u64| sums.iter().any(|[low, high]| (*low..=*high).contains(&it));
        if value.is_number() && !whole(value).is_some_and(is_sum) {
            let node = &read.node;
            let mut text = format!(
                "At the end {node} counts {value}, but the acknowledged additions make {sure}"
            );
            if most > sure {
                text +=
                    &format!(", and no choice of the unanswered ones (up to {most}) gives that");
            }
            check.blame(Fault::WrongSum, place, None, text + ".");
        }
    }
    if reads.is_empty() {
        check.report_no_final_read();
    }
    json!({ "final-reads": reads, "acceptable": sums })
}

/// The sums that are possible after one more addition that may have happened. They are closed
/// ranges in rising order, and few, because the workload adds small numbers.
fn with_or_without(sums: Vec<[u64; 2]>, delta: u64) -> Vec<[u64; 2]> {
    let mut all: Vec<_> = sums.iter().map(|it| it.map(|end| end.saturating_add(delta))).collect();
    all.extend(sums);
    all.sort_unstable();
    all.dedup_by(|next, kept| {
        let touches = next[0] <= kept[1].saturating_add(1);
        if touches {
            kept[1] = kept[1].max(next[1]);
        }
        touches
    });
    all
}
