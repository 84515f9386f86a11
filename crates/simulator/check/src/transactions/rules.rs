//! Which model implies which, and what each forbids. The facts are those of
//! `elle.consistency-model` in Elle 0.2.7, so that a model means here what it means in Maelstrom.
//! Only the rules against fractured reads and a missing order of the writes are not Elle's.

use super::anomaly::{AnomalyKind, CycleKind, Order, Shape};
use super::model::ConsistencyModel;

impl ConsistencyModel {
    /// Whether no history of this model has such an anomaly.
    #[must_use]
    pub fn forbids(self, kind: AnomalyKind) -> bool {
        self.implied().into_iter().any(|model| model.adds_rule_against(kind))
    }

    /// The models that one of these anomalies rules out: first the weakest ones, and then those
    /// that imply one of the weakest.
    #[must_use]
    pub fn ruled_out_by(kinds: &[AnomalyKind]) -> (Vec<Self>, Vec<Self>) {
        let is_ruled_out = |model: &Self| kinds.iter().any(|kind| model.forbids(*kind));
        let ruled_out = Self::ALL.iter().copied().filter(is_ruled_out);
        ruled_out.partition(|model| !model.directly_implied().iter().any(is_ruled_out))
    }

    /// Whether the other model holds whenever this one does.
    pub(super) fn implies(self, other: Self) -> bool {
        self.implied().contains(&other)
    }

    /// This model, and all that hold whenever it does.
    fn implied(self) -> Vec<Self> {
        let mut models = vec![self];
        let mut is_listed = [false; Self::ALL.len()];
        let mut next = 0;
        while let Some(model) = models.get(next) {
            for weaker in model.directly_implied() {
                if !std::mem::replace(&mut is_listed[*weaker as usize], true) {
                    models.push(*weaker);
                }
            }
            next += 1;
        }
        models
    }

    fn directly_implied(self) -> &'static [Self] {
        use ConsistencyModel::*;
        match self {
            StrictSerializable => &[
                StrongSessionSerializable,
                StrongSnapshotIsolation,
                SessionSerializable,
                Linearizable,
            ],
            StrongSessionSerializable => &[Serializable, StrongSessionSnapshotIsolation],
            Serializable => {
                &[RepeatableRead, SnapshotIsolation, UpdateSerializable, ViewSerializable]
            }
            StrongSnapshotIsolation => &[StrongSessionSnapshotIsolation, StrongReadCommitted],
            StrongSessionSnapshotIsolation => &[SnapshotIsolation, StrongSessionReadCommitted],
            SnapshotIsolation => {
                &[ForwardConsistentView, MonotonicSnapshotRead, ParallelSnapshotIsolation, Prefix]
            }
            RepeatableRead => &[CursorStability, MonotonicAtomicView],
            UpdateSerializable => &[ForwardConsistentView],
            ForwardConsistentView => &[ConsistentView],
            ConsistentView => &[CursorStability, MonotonicView],
            ParallelSnapshotIsolation => &[CausalCerone, UpdateAtomic],
            Prefix => &[CausalCerone],
            CausalCerone | UpdateAtomic => &[ReadAtomic],
            ReadAtomic => &[MonotonicAtomicView],
            CursorStability | MonotonicView | MonotonicSnapshotRead | MonotonicAtomicView => {
                &[ReadCommitted]
            }
            StrongReadCommitted => &[StrongSessionReadCommitted, StrongReadUncommitted],
            StrongSessionReadCommitted => &[ReadCommitted, StrongSessionReadUncommitted],
            StrongReadUncommitted => &[StrongSessionReadUncommitted],
            ReadCommitted | StrongSessionReadUncommitted => &[ReadUncommitted],
            SessionSerializable => &[OneCopySerializable],
            Linearizable => &[Sequential],
            Sequential => &[Causal],
            Causal => &[WritesFollowReads, Pram],
            Pram => &[MonotonicReads, MonotonicWrites, ReadYourWrites],
            ReadUncommitted | ViewSerializable | OneCopySerializable | WritesFollowReads
            | MonotonicReads | MonotonicWrites | ReadYourWrites => &[],
        }
    }

    /// Whether it forbids such an anomaly itself, apart from the models that it implies.
    fn adds_rule_against(self, kind: AnomalyKind) -> bool {
        use AnomalyKind::*;
        match kind {
            Cycle(cycle) | NoVersionOrder(cycle) => {
                self.forbidden_cycles().is_some_and(|widest| widest.includes(cycle))
            }
            GarbageRead | DuplicateElements | CyclicVersions => self == Self::ReadUncommitted,
            AbortedRead | IntermediateRead | DirtyUpdate | IncompatibleOrder | FutureRead => {
                self == Self::ReadCommitted
            }
            Internal | FracturedRead { is_seen_first: false } => self == Self::ReadAtomic,
            FracturedRead { is_seen_first: true } => {
                matches!(self, Self::MonotonicAtomicView | Self::MonotonicView)
            }
            LostUpdate => matches!(self, Self::CursorStability | Self::UpdateAtomic),
        }
    }

    /// The widest kind of cycle that it forbids itself.
    fn forbidden_cycles(self) -> Option<CycleKind> {
        let (shape, order) = match self {
            Self::ReadUncommitted => (Shape::G0, Order::None),
            Self::StrongSessionReadUncommitted => (Shape::G0, Order::Process),
            Self::StrongReadUncommitted => (Shape::G0, Order::RealTime),
            Self::ReadCommitted => (Shape::G1c, Order::None),
            Self::StrongSessionReadCommitted => (Shape::G1c, Order::Process),
            Self::StrongReadCommitted => (Shape::G1c, Order::RealTime),
            Self::ConsistentView => (Shape::GSingle, Order::None),
            Self::SnapshotIsolation => (Shape::GNonadjacent, Order::None),
            Self::StrongSessionSnapshotIsolation => (Shape::GNonadjacent, Order::Process),
            Self::StrongSnapshotIsolation => (Shape::GNonadjacent, Order::RealTime),
            Self::RepeatableRead => (Shape::G2, Order::None),
            Self::StrongSessionSerializable => (Shape::G2, Order::Process),
            Self::StrictSerializable => (Shape::G2, Order::RealTime),
            _ => return None,
        };
        Some(CycleKind { order, shape })
    }
}
