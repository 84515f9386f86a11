//! The two Rust functions that the user manual names, called by their documented paths.

use faultline_check::transactions::{
    ConsistencyModel, DataType, MicroOp, Outcome, Transaction, check,
};
use faultline_lab::single_file::{Opens, fill};

#[test]
fn the_single_file_is_told_what_to_open() {
    let page = r#"<script id="faultline-opens" type="application/json">{}</script>"#;
    let opens = Opens { fragment: "p=paxos", title: "<b>", ..Opens::default() };
    let filled = fill(page, &opens).expect("the page has the slot");
    assert!(filled.contains(r#""fragment":"p=paxos""#), "{filled}");
    assert!(filled.contains(r"\u003cb>"), "{filled}");
}

#[test]
fn write_skew_is_forbidden_only_by_serializability() {
    let transaction = |process, read, write| Transaction {
        process,
        start: 0,
        end: 1,
        outcome: Outcome::Committed,
        ops: vec![
            MicroOp::Read { key: read, values: Vec::new() },
            MicroOp::Write { key: write, value: 1 },
        ],
    };
    let history = [transaction(0, 1, 2), transaction(1, 2, 1)];
    let forbidden = |model| check(&history, DataType::Register, &[model], 1_000).forbidden.len();
    assert_eq!(forbidden(ConsistencyModel::Serializable), 1);
    assert_eq!(forbidden(ConsistencyModel::SnapshotIsolation), 0);
}
