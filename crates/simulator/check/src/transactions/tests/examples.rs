//! A small history for each anomaly, and the limits of the check.

use super::super::ConsistencyModel::*;
use super::super::DataType::{List, Register};
use super::super::*;
use super::{check_as, history, names};

/// A history, its anomalies under the first model, and a weaker model that allows it.
type Example = (&'static str, &'static [&'static str], ConsistencyModel, ConsistencyModel);

const LISTS: &[Example] = &[
    ("wx1 wy1 | wx2 wy2 | rx12 ry21", &["G0"], ReadUncommitted, Causal),
    ("wx1 | rx11", &["duplicate-elements"], ReadUncommitted, Causal),
    ("wx1 | rx1 | rx17", &["garbage-read"], ReadUncommitted, Causal),
    ("wx1 ! | rx1 | wy1 | ry1", &["G1a"], ReadCommitted, ReadUncommitted),
    ("wx1 ! | wx2 | rx12", &["G1a", "dirty-update"], ReadCommitted, ReadUncommitted),
    ("wx1 wx2 | rx1", &["G1b"], ReadCommitted, ReadUncommitted),
    ("wx1 ry1 | wy1 rx1", &["G1c"], ReadCommitted, ReadUncommitted),
    ("wx1 | wx2 | rx1 | rx2", &["incompatible-order"], ReadCommitted, ReadUncommitted),
    ("rx1 wx1 | rx1", &["future-read"], ReadCommitted, ReadUncommitted),
    ("wx1 rx | rx1", &["internal"], ReadAtomic, ReadCommitted),
    ("rx wx1 | rx wx2", &["lost-update"], CursorStability, ReadCommitted),
    ("wx1 wy1 | rx1 ry", &["G-single"], ConsistentView, ReadCommitted),
    ("wx1 | wy1 | rx1 ry | rx ry1", &["G-nonadjacent"], SnapshotIsolation, ConsistentView),
    ("rx wy1 | ry wx1", &["G2-item"], RepeatableRead, StrongSnapshotIsolation),
    ("ry wx1 wz1 | rz wx2 wy1", &["no-version-order"], SnapshotIsolation, ReadCommitted),
    ("wx1 ; wx2 | rx21", &["G0-process"], StrongSessionReadUncommitted, Serializable),
    ("rx1 ; wx1", &["G1c-process"], StrongSessionReadCommitted, Serializable),
    ("wx1 ; rx", &["G-single-process"], StrongSessionSnapshotIsolation, Serializable),
    ("wx1 ; rx21 | wx2", &["G0-realtime"], StrongReadUncommitted, Serializable),
    ("rx1 ; ry | wx1", &["G1c-realtime"], StrongReadCommitted, StrongSessionSerializable),
    ("wx1 ; ry | rx", &["G-single-realtime"], StrictSerializable, StrongSessionSerializable),
];

const REGISTERS: &[Example] = &[
    ("wx1 ry2 wy1 | rx1 wx2 wy2", &["G0"], ReadUncommitted, Causal),
    ("rx2 wx1 | rx1 wx2", &["cyclic-versions"], ReadUncommitted, Causal),
    ("wx1 ! | rx1 | wy1 | ry1", &["G1a"], ReadCommitted, ReadUncommitted),
    ("wx1 wx2 | rx1 | rx2", &["G1b"], ReadCommitted, ReadUncommitted),
    ("wx1 ry1 | wy1 rx1", &["G1c"], ReadCommitted, ReadUncommitted),
    ("wx1 | wx2 rx1 | rx1", &["internal"], ReadAtomic, ReadCommitted),
    ("wx1 | rx1 wx2 | rx1 wx3", &["lost-update"], CursorStability, ReadCommitted),
    ("wx1 wy1 | rx1 ry", &["G-single"], SnapshotIsolation, ReadCommitted),
    ("rx1 wx1 | wy1 | ry1", &["future-read"], ReadCommitted, ReadUncommitted),
    ("wx1 | rx1 | rx7", &["garbage-read"], ReadUncommitted, Causal),
    ("rx wy1 | ry wx1", &["G2-item"], Serializable, SnapshotIsolation),
    ("wx1 ; rx1 wx2 ; rx1", &["G-single-realtime"], StrictSerializable, Serializable),
    ("wx1 ; wx2 ; rx1", &["G-single-realtime"], StrictSerializable, Serializable),
    ("wx1 | wx2 ; rx1 ; rx2", &["G-single-realtime"], StrongSnapshotIsolation, Serializable),
    ("wx1 ? ; rx1 ; rx", &["G-single-realtime"], StrictSerializable, StrongReadCommitted),
    ("wx1 wy1 ? | rx1 ry", &["G-single"], SnapshotIsolation, ReadCommitted),
    ("rx1 ; wx1 ?", &["G1c-realtime"], StrongReadCommitted, Serializable),
    ("wx1 ry ry1 | wy1 rx1", &["G1c"], ReadCommitted, ReadUncommitted),
    ("wx1 wy1 | wx2 wy2 | rx1 ry2", &["no-version-order"], StrictSerializable, ReadCommitted),
    ("wx1 wy1 | wx2 wy2 | rx1 ry2", &["no-version-order"], SnapshotIsolation, ReadCommitted),
    ("wx1 ; wx2 ; rx1", &["no-version-order"], StrongSessionSerializable, Serializable),
];

#[test]
fn each_anomaly_breaks_its_model_and_not_a_weaker_one() {
    for (data_type, examples) in [(List, LISTS), (Register, REGISTERS)] {
        for &(text, expected, broken, kept) in examples {
            let history = history(text);
            assert_eq!(names(&check_as(&history, data_type, broken).forbidden), expected, "{text}");
            let report = check_as(&history, data_type, kept);
            let doubt = (kept == Causal).then_some(Doubt::NoRule(Causal));
            assert_eq!((report.forbidden, report.doubt), (vec![], doubt), "{text}");
        }
    }
}

#[test]
fn a_cycle_gives_the_reason_for_each_dependency() {
    let report = check_as(&history("wx1 wy1 | wy2 | ry12 rx"), List, Serializable);
    let at = |transaction, op| Place { transaction, op };
    let ww = Reason::WriteWrite { earlier: at(0, 1), later: at(1, 0), read: at(2, 0) };
    let dependencies = vec![
        Dependency { from: 0, to: 1, reason: ww },
        Dependency {
            from: 1,
            to: 2,
            reason: Reason::WriteRead { write: at(1, 0), read: at(2, 0) },
        },
        Dependency {
            from: 2,
            to: 0,
            reason: Reason::ReadWrite { read: at(2, 1), write: at(0, 0) },
        },
    ];
    let kind = CycleKind { shape: Shape::GSingle, order: Order::None };
    assert_eq!(report.forbidden, [Anomaly::Cycle { kind, dependencies }]);
}

#[test]
fn a_transaction_with_an_unknown_outcome_may_commit_late_or_never() {
    for text in ["wx1 ? ; rx ; rx1", "wx1 ? ; rx ; rx", "wx1 ; rx wy1 ? ; rx1 ry1"] {
        let report = check_as(&history(text), List, StrictSerializable);
        assert_eq!(report, Report::default(), "{text}");
    }
    let report = check_as(&history("wx1 ? ; rx1 ; rx"), List, StrictSerializable);
    assert_eq!(names(&report.forbidden), ["G-single-realtime"]);
}

#[test]
fn a_stale_read_of_a_register_names_the_transactions_that_order_its_values() {
    let report = check_as(&history("wx1 ; wx2 ; rx1 ; rx2"), Register, StrictSerializable);
    let [first, second, read] = [0, 1, 2].map(|transaction| Place { transaction, op: 0 });
    let order = Some([first, second]);
    assert_eq!(
        report.forbidden,
        [Anomaly::StaleRead { read, write: second, shown: second, order }]
    );
    for text in ["wx1 | wx2 ; rx1 ; rx1", "wx1 ; wx2 | rx1 ; rx2", "wx1 ; wx2 ? ; rx1 ; rx2"] {
        let report = check_as(&history(text), Register, StrictSerializable);
        assert_eq!(report, Report::default(), "{text}");
    }
}

#[test]
fn a_missing_order_of_writes_names_only_the_transactions_that_prove_it() {
    let history = history("wz1 | wx1 wy1 | wz2 | wx2 wy2 | rz1 | rx1 ry2");
    let report = check_as(&history, Register, Serializable);
    let [Anomaly::NoVersionOrder { transactions, writes, .. }] = &report.forbidden[..] else {
        panic!("{report:?}");
    };
    assert_eq!(transactions, &[1, 3, 5]);
    assert!(!writes.is_empty() && writes.iter().all(|it| [1, 3].contains(&it.transaction)));
}

#[test]
fn a_model_that_allows_a_long_fork_passes_only_with_an_order_of_the_writes() {
    let long_fork = history("wx1 | wy1 | rx1 ry | rx ry1 ; wx2");
    let report = check_as(&long_fork, Register, ConsistentView);
    assert_eq!((report.forbidden, report.doubt), (vec![], None));
    let report = check_as(&history("wx1 wy1 | wx2 wy2 | rx1 ry2"), Register, ConsistentView);
    assert_eq!((report.forbidden, report.doubt), (vec![], Some(Doubt::UnorderedWrites)));
}

#[test]
fn every_model_that_is_asked_for_is_checked() {
    let models = [StrongReadCommitted, StrongSessionSerializable];
    let own_write_missed = check(&history("wx1 ; rx"), List, &models, 0);
    assert_eq!(names(&own_write_missed.forbidden), ["G-single-process"]);
    let other_write_missed = check(&history("wx1 ; ry | rx"), List, &models, 0);
    assert_eq!(other_write_missed.forbidden, []);
    let read_too_early = check(&history("rx1 ; ry | wx1"), List, &models, 0);
    assert_eq!(names(&read_too_early.forbidden), ["G1c-realtime"]);
}

#[test]
fn a_history_without_dependencies_is_undecided() {
    for text in ["", "wx1 | wy1", "wx1 ! ; rx ?"] {
        let report = check_as(&history(text), List, StrictSerializable);
        assert_eq!(report.doubt, Some(Doubt::NoDependencies), "{text}");
    }
}

#[test]
fn a_value_that_was_written_twice_is_not_blamed_on_either_writer() {
    let report = check_as(&history("wx1 ! ; wx1 ; rx1"), Register, StrictSerializable);
    let writes = [0, 1].map(|transaction| Place { transaction, op: 0 });
    assert_eq!((report.forbidden, report.doubt), (vec![], Some(Doubt::RepeatedValue(writes))));
}

/// A cycle in which each transaction depends on the one that began after it. Those at the indices
/// in `anti` depend on it by an anti-dependency.
fn ring(len: u64, anti: &[u64]) -> Vec<Transaction> {
    let transaction = |index: u64| {
        let previous = (index + len - 1) % len;
        let incoming = match anti.contains(&index) {
            true => MicroOp::Write { key: index, value: 1 },
            false => MicroOp::Read { key: index, values: vec![1] },
        };
        let outgoing = match anti.contains(&previous) {
            true => MicroOp::Read { key: previous, values: vec![] },
            false => MicroOp::Write { key: previous, value: 1 },
        };
        let (outcome, ops) = (Outcome::Committed, vec![incoming, outgoing]);
        Transaction { process: index, start: index, end: len, outcome, ops }
    };
    (0..len).map(transaction).collect()
}

#[test]
fn a_search_for_g_single_that_runs_out_of_steps_is_undecided() {
    let history = ring(600, &[0, 2]);
    assert_eq!(check(&history, List, &[ConsistentView], 0).doubt, Some(Doubt::OutOfSteps));
    let patient = check(&history, List, &[ConsistentView], 1_000_000);
    assert_eq!((patient.forbidden, patient.doubt), (vec![], None));
    let stronger = check(&history, List, &[SnapshotIsolation], 0);
    assert_eq!((names(&stronger.forbidden), stronger.doubt), (vec!["G-nonadjacent".into()], None));
}

#[test]
fn a_cycle_through_a_whole_history_needs_no_deep_stack_and_no_budget() {
    let check = || check(&ring(5_000, &[7]), List, &[StrictSerializable], 0);
    let thread = std::thread::Builder::new().stack_size(64 << 10).spawn(check);
    let report = thread.expect("a thread starts").join().expect("the check ends");
    assert_eq!(names(&report.forbidden), ["G-single"]);
    assert_eq!(report.forbidden[0].transactions().len(), 5_000);
}
