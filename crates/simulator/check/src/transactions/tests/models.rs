//! The names of the models, and what an anomaly rules out.

use super::super::ConsistencyModel::{self, *};
use super::super::{AnomalyKind, CycleKind, Order, Shape};

#[test]
fn a_model_is_found_by_each_of_its_names() {
    for (model, name) in ConsistencyModel::ALL.iter().zip(ConsistencyModel::NAMES) {
        assert_eq!((ConsistencyModel::named(name), model.name()), (Ok(*model), *name));
    }
    assert_eq!(ConsistencyModel::named("PL-2"), Ok(ReadCommitted));
    assert_eq!(ConsistencyModel::named(" :Strong-Serializable"), Ok(StrictSerializable));
    let error = ConsistencyModel::named("read-comitted").unwrap_err();
    assert!(error.contains("“read-comitted” is not") && error.contains("read-committed"));
}

#[test]
fn the_weakest_models_that_an_anomaly_rules_out_are_those_that_elle_names() {
    let cycle = |shape, order| AnomalyKind::Cycle(CycleKind { shape, order });
    let cases: [(AnomalyKind, &[ConsistencyModel]); 8] = [
        (cycle(Shape::G0, Order::None), &[ReadUncommitted]),
        (AnomalyKind::AbortedRead, &[ReadCommitted]),
        (AnomalyKind::Internal, &[ReadAtomic]),
        (AnomalyKind::LostUpdate, &[CursorStability, UpdateAtomic]),
        (cycle(Shape::GSingle, Order::None), &[RepeatableRead, ConsistentView]),
        (cycle(Shape::G2, Order::None), &[RepeatableRead]),
        (cycle(Shape::GSingle, Order::RealTime), &[StrongSnapshotIsolation]),
        (cycle(Shape::G2, Order::Process), &[StrongSessionSerializable]),
    ];
    for (kind, expected) in cases {
        let (weakest, stronger) = ConsistencyModel::ruled_out_by(&[kind]);
        assert_eq!(weakest, expected, "{kind:?}");
        assert!(stronger.contains(&StrictSerializable));
    }
}

/// The search for cycles skips a kind once it has found a more severe one.
#[test]
fn a_model_that_forbids_a_cycle_forbids_the_more_severe_ones() {
    for model in ConsistencyModel::ALL {
        let forbids = |kind: &CycleKind| model.forbids(AnomalyKind::Cycle(*kind));
        for kind in CycleKind::all().filter(forbids) {
            let mut included = CycleKind::all().filter(|other| kind.includes(*other));
            assert!(included.all(|other| forbids(&other)), "{model:?} {kind:?}");
        }
    }
}
