//! A history is valid only if it meets the definition of its model, which Elle's anomalies alone do
//! not show for every model.

use super::super::ConsistencyModel::{self, *};
use super::super::DataType::{self, List, Register};
use super::super::{MicroOp, Outcome, Report, Transaction, check};
use super::{check_as, history, names, random};

const ATOMIC: [ConsistencyModel; 5] =
    [ReadAtomic, UpdateAtomic, CausalCerone, ParallelSnapshotIsolation, Prefix];

fn is_valid(report: &Report) -> bool {
    report.forbidden.is_empty() && report.doubt.is_none()
}

#[test]
fn a_fractured_read_is_invalid_under_atomic_visibility() {
    for (data_type, text) in [
        (List, "wx1 wy1 | rx1 ry"),
        (List, "wx1 wy1 ? | ry rx1"),
        (List, "wy1 | wx1 wy2 | rx1 ry | ry12"),
        (Register, "wx1 wy1 | ry rx1"),
        (Register, "wy1 | ry1 wx2 wy2 | rx2 ry1"),
        (Register, "wx1 wy1 | wx2 wy2 | rx2 ry1"),
    ] {
        for model in ATOMIC {
            let report = check_as(&history(text), data_type, model);
            assert_eq!(names(&report.forbidden), ["fractured-read"], "{text}, {model:?}");
        }
    }
}

#[test]
fn a_monotonic_view_may_miss_a_write_only_before_it_has_seen_the_writer() {
    for model in [MonotonicAtomicView, MonotonicView] {
        let forbidden = |text| names(&check_as(&history(text), List, model).forbidden);
        assert_eq!(forbidden("wx1 wy1 | rx1 ry"), ["fractured-read"]);
        assert!(forbidden("wx1 wy1 | ry rx1").is_empty());
    }
}

#[test]
fn a_history_that_breaks_a_definition_is_not_valid() {
    for (model, text) in [
        (CausalCerone, "wx1 | rx1 wy1 | ry1 rx"),
        (ParallelSnapshotIsolation, "wx1 | rx1 wy1 | ry1 rx"),
        (Prefix, "wx1 | wy1 | rx1 ry | rx ry1"),
        (UpdateAtomic, "rx wx1 | wx2 | rx21"),
        (CursorStability, "rx wx1 | wx2 | rx21"),
        (UpdateSerializable, "rx wy1 | ry wx1"),
        (MonotonicView, "wx1 | rx1 wy1 | ry1 rx"),
        (MonotonicSnapshotRead, "wx1 wy1 | rx1 ry"),
        (MonotonicAtomicView, "wx1 wy1 | ry rx1 ry"),
        (RepeatableRead, "wx1 rx | rx1"),
        (ConsistentView, "wx1 rx | rx1"),
        (ForwardConsistentView, "wx1 rx | rx1"),
        (ReadUncommitted, "wx1 wy1 | wx2 ! | wx3 wy3 | rx123 ry31"),
        (ReadUncommitted, "wx1 wy1 | wx2 ! | wx3 wy3 | rx12 ry31"),
        (ReadUncommitted, "wx1 wy1 | wx2 wy2 | rx12 ry21 | ry12"),
        (Linearizable, "wx1 ; rx"),
    ] {
        assert!(!is_valid(&check_as(&history(text), List, model)), "{text}, {model:?}");
    }
}

#[test]
fn a_history_that_a_stronger_model_allows_is_valid() {
    let long_fork = "wx1 | wy1 | rx1 ry | rx ry1";
    for (model, text) in [
        (ReadAtomic, long_fork),
        (ParallelSnapshotIsolation, long_fork),
        (CursorStability, long_fork),
        (Prefix, "rx wy1 | ry wx1"),
        (UpdateSerializable, "wx1 ; rx"),
        (RepeatableRead, "wx1 ; rx"),
    ] {
        assert!(is_valid(&check_as(&history(text), List, model)), "{text}, {model:?}");
    }
}

#[test]
fn one_model_does_not_vouch_for_another() {
    let write_skew = history("rx wy1 | ry wx1");
    assert!(is_valid(&check(&write_skew, List, &[SnapshotIsolation, ReadAtomic], 0)));
    assert!(!is_valid(&check(&write_skew, List, &[SnapshotIsolation, UpdateSerializable], 0)));
}

#[test]
fn verdicts_agree_with_the_axioms_of_atomic_visibility() {
    let (mut valid, mut fractured) = (0, 0);
    for (data_type, seed) in (0..3_000).flat_map(|seed| [(List, seed), (Register, seed)]) {
        let history = random::history(seed, data_type);
        for model in ATOMIC.into_iter().filter(|_| history.len() <= 5) {
            let report = check_as(&history, data_type, model);
            let holds = || Axioms { history: &history, data_type, model }.hold(&mut Vec::new());
            if is_valid(&report) {
                assert!(holds(), "seed {seed}, {model:?}: {history:?}");
                valid += 1;
            } else if names(&report.forbidden) == ["fractured-read"] {
                assert!(!holds(), "seed {seed}, {model:?}: {history:?}");
                fractured += 1;
            }
        }
    }
    assert!(valid > 1_000 && fractured > 25, "{valid} valid, {fractured} fractured");
}

/// The axioms of Cerone, Bernardi and Gotsman, tried with every arbitration and visibility.
struct Axioms<'a> {
    history: &'a [Transaction],
    data_type: DataType,
    model: ConsistencyModel,
}

/// A transaction, and a bit for each earlier step that it sees.
type Step = (usize, u32);

impl Axioms<'_> {
    fn hold(&self, done: &mut Vec<Step>) -> bool {
        let is_left = |index: &usize| done.iter().all(|(it, _)| it != index);
        let left = Vec::from_iter((0..self.history.len()).filter(is_left));
        if left.iter().all(|it| self.history[*it].outcome != Outcome::Committed) {
            return true;
        }
        left.into_iter().filter(|it| self.history[*it].outcome != Outcome::Aborted).any(|next| {
            (0..1 << done.len()).any(|seen| {
                if !self.may_see(done, (next, seen)) || !self.explains(done, (next, seen)) {
                    return false;
                }
                done.push((next, seen));
                let holds = self.hold(done);
                done.pop();
                holds
            })
        })
    }

    fn may_see(&self, done: &[Step], (next, seen): Step) -> bool {
        let written = |index: usize| {
            let ops = self.history[index].ops.iter();
            ops.filter(|op| matches!(op, MicroOp::Write { .. })).map(MicroOp::key)
        };
        let is_transitive = matches!(self.model, CausalCerone | ParallelSnapshotIsolation);
        let sees_conflicts = matches!(self.model, UpdateAtomic | ParallelSnapshotIsolation);
        let fits = |(bit, &(other, seen_by_other)): (usize, &Step)| match seen >> bit & 1 {
            1 => !is_transitive || seen_by_other & !seen == 0,
            _ => !sees_conflicts || written(next).all(|key| written(other).all(|it| it != key)),
        };
        (self.model != Prefix || (seen + 1).is_power_of_two()) && done.iter().enumerate().all(fits)
    }

    fn explains(&self, done: &[Step], (next, seen): Step) -> bool {
        let Transaction { outcome, ops, .. } = &self.history[next];
        let shows_what_it_sees = |(index, op): (usize, &MicroOp)| {
            let MicroOp::Read { key, values } = op else { return true };
            let visible = done.iter().enumerate().filter(|(bit, _)| seen >> bit & 1 == 1);
            let earlier = visible.flat_map(|(_, (it, _))| &self.history[*it].ops);
            let all = Vec::from_iter(earlier.chain(&ops[..index]).filter_map(|op| match op {
                MicroOp::Write { key: written, value } if written == key => Some(*value),
                _ => None,
            }));
            if self.data_type == List { *values == all } else { values.last() == all.last() }
        };
        *outcome != Outcome::Committed || ops.iter().enumerate().all(shows_what_it_sees)
    }
}
