//! Tests of the transaction checker: examples of each anomaly, and random histories against two
//! brute-force searches.

mod examples;
mod models;
mod random;
mod executions;
mod all_cycles;
mod databases;
mod definitions;

use super::{Anomaly, ConsistencyModel, DataType, MicroOp, Outcome, Report, Transaction, check};

fn check_as(history: &[Transaction], data_type: DataType, model: ConsistencyModel) -> Report {
    check(history, data_type, &[model], 1_000_000)
}

/// The names of these anomalies, sorted, each once.
fn names(anomalies: &[Anomaly]) -> Vec<String> {
    let mut names: Vec<_> = anomalies.iter().map(|anomaly| anomaly.kind().name()).collect();
    names.sort();
    names.dedup();
    names
}

/// Reads a history such as `wx1 | rx1 wy2 | ry`, in which `wx1` writes 1 to `x`, `rx12` reads 1
/// and 2, and `rx` reads nothing. A transaction with `!` has aborted, and one with `?` has an
/// unknown outcome. Transactions overlap, except that those after a `;` begin when those before it
/// have ended. The first after a `;` has the same process as the first of all.
fn history(text: &str) -> Vec<Transaction> {
    let mut history = Vec::new();
    for (phase, group) in (0..).zip(text.split(';')) {
        for (process, text) in (0..).zip(group.split('|')) {
            let outcome = match (text.contains('!'), text.contains('?')) {
                (true, _) => Outcome::Aborted,
                (_, true) => Outcome::Unknown,
                _ => Outcome::Committed,
            };
            let ops = text.split([' ', '!', '?']).filter(|it| !it.is_empty()).map(op).collect();
            history.push(Transaction {
                process,
                start: 2 * phase,
                end: 2 * phase + 1,
                outcome,
                ops,
            });
        }
    }
    history
}

fn op(word: &str) -> MicroOp {
    let key = u64::from(word.as_bytes()[1]);
    let values: Vec<u64> = word.bytes().skip(2).map(|digit| u64::from(digit - b'0')).collect();
    match word.starts_with('r') {
        true => MicroOp::Read { key, values },
        false => MicroOp::Write { key, value: values[0] },
    }
}
