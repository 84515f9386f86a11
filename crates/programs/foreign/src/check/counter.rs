//! Counters: a final read is the sum of the additions that were acknowledged, and of some of those
//! whose outcome is unknown.

use super::Check;
use crate::operation::Outcome;
use crate::verdict::Fault;
use serde_json::{Value, json};

/// How many ranges of possible sums are told apart. The workloads add small numbers, whose sums
/// form few ranges, but a history from a file may add any.
const RANGES_MAX: usize = 256;

/// The values that the counter may have in the end.
struct Sums {
    /// The sum of the acknowledged additions.
    sure: i64,
    /// Closed ranges in rising order.
    ranges: Vec<[i64; 2]>,
    /// Whether every value in them is possible. If not, there is one range, from the least to the
    /// greatest.
    is_exact: bool,
}

pub(super) fn check(check: &mut Check<'_>) -> Value {
    let sums = Sums::of(check);
    let mut reads = Vec::new();
    for (place, read) in check.of_kind("read").filter(|(_, read)| read.is_final) {
        let Some(value) = read.result().and_then(|reply| reply.get("value")) else { continue };
        reads.push(value.clone());
        if value.is_number() && !integer(value).is_some_and(|it| sums.contains(it)) {
            let text = format!("At the end {} counts {value}, but {}.", read.node, sums.describe());
            check.blame(Fault::WrongSum, place, None, text);
        }
    }
    if reads.is_empty() {
        check.report_no_final_read();
    } else if !sums.is_exact {
        let text = "Too many additions have had no reply to work out every possible sum.";
        check.report(Fault::Undecided, text.to_owned());
    }
    json!({ "final-reads": reads, "acceptable": sums.ranges })
}

impl Sums {
    fn of(check: &Check<'_>) -> Self {
        let deltas = |outcome: Outcome| {
            let adds = check.of_kind("add");
            let adds = adds.filter(move |(place, _)| check.summaries[*place].outcome == outcome);
            adds.filter_map(|(_, add)| integer(&add.request["delta"]))
        };
        let sure = deltas(Outcome::Ok).fold(0, i64::saturating_add);
        let mut sums = Self { sure, ranges: vec![[sure, sure]], is_exact: true };
        // The small ones first, because they close the gaps that larger ones would leave.
        let mut unsure: Vec<i64> = deltas(Outcome::Unknown).collect();
        unsure.sort_unstable_by_key(|delta| delta.unsigned_abs());
        unsure.into_iter().for_each(|delta| sums.add_maybe(delta));
        sums
    }

    /// One more addition that may have happened.
    fn add_maybe(&mut self, delta: i64) {
        let moved = self.ranges.iter().map(|range| range.map(|end| end.saturating_add(delta)));
        self.ranges.extend(moved.collect::<Vec<_>>());
        self.ranges.sort_unstable();
        self.ranges.dedup_by(|next, kept| {
            let touches = next[0] <= kept[1].saturating_add(1);
            if touches {
                kept[1] = kept[1].max(next[1]);
            }
            touches
        });
        self.is_exact &= self.ranges.len() <= RANGES_MAX;
        if !self.is_exact {
            self.ranges = vec![self.bounds()];
        }
    }

    fn contains(&self, value: i64) -> bool {
        self.ranges.iter().any(|[low, high]| (*low..=*high).contains(&value))
    }

    /// The least and the greatest.
    fn bounds(&self) -> [i64; 2] {
        [self.ranges[0][0], self.ranges[self.ranges.len() - 1][1]]
    }

    fn describe(&self) -> String {
        let ([least, most], sure) = (self.bounds(), self.sure);
        let acknowledged = format!("the acknowledged additions make {sure}");
        let span = match () {
            () if least == most => return acknowledged,
            () if least == sure => format!("up to {most}"),
            () => format!("from {least} to {most}"),
        };
        format!("{acknowledged}, and no choice of the unanswered ones ({span}) gives that")
    }
}

/// A whole number, also if it is written as `-3.0`.
fn integer(value: &Value) -> Option<i64> {
    let is_whole = |number: &f64| number.fract() == 0.0 && number.abs() < 9e15;
    value.as_i64().or_else(|| value.as_f64().filter(is_whole).map(|number| number as i64))
}
