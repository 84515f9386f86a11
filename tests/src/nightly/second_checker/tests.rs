//! A few seeds of each row. `cargo xtask nightly checker` plays all of them.

use super::*;
use crate::support::iterations::all_iterations;

/// No broken rule of Paxos or Multi-Paxos invents a value, or is meant to learn one too early.
const NO_SWITCH_AIMS_AT: [&str; 2] = ["chosen-was-proposed", "learned-is-chosen"];

/// Compares the rows of a protocol. Returns the runs, those with a violation, and the properties
/// that were never violated.
fn compare<P: Compared>(seeds: u64) -> (u64, u64, Vec<&'static str>) {
    let mut unbroken = Vec::from_iter(P::INFO.properties.iter().map(|property| property.id));
    unbroken.retain(|property| !P::LIVENESS.contains(property));
    let (mut runs, mut violated) = (0, 0);
    for row in rows_of::<P>() {
        let comparison = row.compare(0, all_iterations("FAULTLINE_SEEDS", seeds));
        assert_eq!(comparison.failures(), [""; 0], "{row}");
        assert_eq!(row.line(&comparison).len(), TABLE_HEADER.len());
        unbroken.retain(|property| !comparison.properties.contains(property));
        (runs, violated) = (runs + comparison.runs, violated + comparison.violated);
    }
    (runs, violated, unbroken)
}

#[test]
fn the_properties_of_raft_agree_with_the_second_checker() {
    let (runs, violated, unbroken) = compare::<Raft>(6);
    assert!(3 * violated > runs, "{violated} of {runs}");
    assert_eq!(unbroken, ["leader-append-only"], "no switch makes a leader change its log");
}

#[test]
fn a_log_that_is_rewritten_before_its_last_entry_is_noticed_at_once() {
    let mut rows = rows_of::<Raft>().into_iter();
    let row = rows.find(|row| row.rule == "skip_consistency" && row.loses_disks);
    let comparison = row.expect("the rule is unsafe").compare(6012, 1);
    assert!(comparison.properties.contains("log-matching"));
    assert_eq!(comparison.failures(), [""; 0]);
}

#[test]
fn the_properties_of_paxos_agree_with_the_second_checker() {
    let (runs, violated, unbroken) = compare::<Paxos>(6);
    assert!(3 * violated > runs, "{violated} of {runs}");
    assert_eq!(unbroken, NO_SWITCH_AIMS_AT);
}

#[test]
fn the_properties_of_multi_paxos_agree_with_the_second_checker() {
    let (runs, violated, unbroken) = compare::<MultiPaxos>(10);
    assert!(3 * violated > runs, "{violated} of {runs}");
    assert_eq!(unbroken, NO_SWITCH_AIMS_AT);
}

#[test]
fn a_difference_in_either_direction_or_in_the_moment_is_a_failure() {
    let mut comparison = Comparison::default();
    let (early, late) = (Verdicts::from([("safe", 3)]), Verdicts::from([("safe", 4)]));
    comparison.add(&early, &early, 0);
    assert!(comparison.failures.is_empty());
    comparison.add(&Verdicts::new(), &early, 1);
    comparison.add(&early, &Verdicts::new(), 2);
    comparison.add(&late, &early, 3);
    comparison.add(&early, &late, 4);
    assert_eq!((comparison.other_verdict, comparison.other_moment), (2, 2));
    assert_eq!(comparison.failures().len(), 4);
}
