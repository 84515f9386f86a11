//! How long a check takes: histories of one register, without a violation and with one read of a
//! value that was never written. `cargo run --release -p faultline-check --example benchmark`

use faultline_check::{History, HistoryLine, LineKind, Model, OpFunction, Verdict, check};
use serde_json::{Value, json};
use std::time::Duration;

const RUNS: u64 = 50;

fn main() {
    for is_wrong in [false, true] {
        for (clients, operations) in [(4, 250), (8, 125), (16, 62)] {
            let mut times: Vec<Duration> =
                (0..RUNS).map(|run| time(clients, operations, run, is_wrong)).collect();
            times.sort();
            let [min, median, max] = [0, times.len() / 2, times.len() - 1].map(|at| times[at]);
            let kind = if is_wrong { "a wrong read" } else { "linearizable" };
            println!(
                "{clients} clients, {operations} operations each, {kind}: \
                 {median:?} ({min:?} to {max:?})"
            );
        }
    }
}

fn time(clients: usize, operations: usize, run: u64, is_wrong: bool) -> Duration {
    let history = history(clients, operations, run, is_wrong);
    #[expect(clippy::disallowed_types, reason = "a benchmark measures real time")]
    let start = std::time::Instant::now();
    let verdict = check(&history, u64::MAX).verdict;
    let took = start.elapsed();
    assert_eq!(verdict == Verdict::Linearizable, !is_wrong);
    took
}

/// Each client is idle or has an operation open, which takes effect at a random moment.
fn history(clients: usize, operations: usize, run: u64, is_wrong: bool) -> History {
    let mut state = 0x9e37_79b9_7f4a_7c15 + run * 7919;
    let mut draw = |n: usize| {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        (state % n as u64) as usize
    };
    let mut history = History::new(Model::Register);
    let mut left = vec![operations; clients];
    let mut open: Vec<Option<(OpFunction, Value, bool)>> = vec![None; clients];
    let (mut register, mut written, mut total) = (json!(0), 0, clients * operations);
    let mut owes_wrong_read = is_wrong;
    let mut push = |process: usize, kind, function, value| {
        let (process, function, value) = (process as u64, Some(function), Some(value));
        let line = HistoryLine { process, kind, function, key: None, value, error: None };
        history.push(line).expect("each client has one operation open at a time");
    };
    push(clients, LineKind::Invoke, OpFunction::Write, json!(0));
    push(clients, LineKind::Ok, OpFunction::Write, Value::Null);
    while total > 0 {
        let client = draw(clients);
        match open[client].take() {
            None if left[client] > 0 => {
                left[client] -= 1;
                let (function, value) = if draw(2) == 0 {
                    written += 1;
                    (OpFunction::Write, json!(written))
                } else {
                    (OpFunction::Read, Value::Null)
                };
                push(client, LineKind::Invoke, function, value.clone());
                open[client] = Some((function, value, false));
            }
            None => {}
            Some((OpFunction::Write, value, false)) => {
                register = value.clone();
                open[client] = Some((OpFunction::Write, value, true));
            }
            Some((function, _, false)) => {
                let is_wrong = owes_wrong_read && total < clients * operations / 2;
                owes_wrong_read &= !is_wrong;
                let found = if is_wrong { json!(u32::MAX) } else { register.clone() };
                open[client] = Some((function, found, true));
            }
            Some((function, value, true)) => {
                push(client, LineKind::Ok, function, value);
                total -= 1;
            }
        }
    }
    history
}
