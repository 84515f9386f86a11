//! What a history without known anomalies still has to prove: that its writes have an order under
//! which the models hold. To decide this is NP-complete (Papadimitriou, "The serializability of
//! concurrent database updates", 1979), so the search has a limit.

use super::anomaly::{Anomaly, AnomalyKind, CycleKind, Order, Reason, Shape};
use super::cycles::CycleFinder;
use super::graph_builder::GraphBuilder;
use super::history::Transaction;
use super::phases::Phases;
use super::version_search::{Failure, VersionSearch};
use super::versions::Version;
use super::{Doubt, Report};

/// The steps that a search may always take for each version and each read of one, so that the mere
/// length of a history does not leave it undecided.
const STEPS_PER_ACCESS: u64 = 64;

/// The versions whose order the reads leave open, and what is demanded of that order.
pub(super) struct OpenOrder<'a> {
    history: &'a [Transaction],
    /// Those between reads and writes, without the order of processes or of real time.
    dependencies: GraphBuilder<'a>,
    /// The versions of each key.
    keys: Vec<Vec<Version>>,
    /// The widest kinds of cycles that are forbidden. Each may have its own order.
    forbidden: Vec<CycleKind>,
}

impl<'a> OpenOrder<'a> {
    /// `None` if any order of the transactions that fits the dependencies is proof enough.
    pub(super) fn of(
        history: &'a [Transaction],
        dependencies: &GraphBuilder<'a>,
        keys: Vec<Vec<Version>>,
        is_forbidden: &impl Fn(AnomalyKind) -> bool,
    ) -> Option<Self> {
        let all =
            Vec::from_iter(CycleKind::all().filter(|it| is_forbidden(AnomalyKind::Cycle(*it))));
        let is_widest = |kind: &CycleKind| all.iter().all(|it| it == kind || !it.includes(*kind));
        let is_read = keys.iter().flatten().any(|version| !version.reads.is_empty());
        let needs_search = |kind: &CycleKind| match kind.shape {
            Shape::G0 | Shape::G1c => false,
            Shape::GSingle | Shape::GNonadjacent => !keys.is_empty(),
            Shape::G2 => is_read,
        };
        let forbidden = Vec::from_iter(all.iter().copied().filter(is_widest).filter(needs_search));
        if forbidden.is_empty() {
            return None;
        }
        Some(Self { history, dependencies: dependencies.clone(), keys, forbidden })
    }

    /// Adds an anomaly or a doubt to the report, unless every model has an order.
    pub(super) fn settle(&self, steps_max: u64, report: &mut Report) {
        let accesses = self.keys.iter().flatten().map(|version| 1 + version.reads.len() as u64);
        let steps = steps_max.saturating_add(STEPS_PER_ACCESS * accesses.sum::<u64>());
        for &kind in &self.forbidden {
            let result = match kind.shape {
                Shape::GSingle => self.find_without_g_single(kind, steps),
                _ => self.find(kind, steps),
            };
            match result {
                Ok(()) => {}
                Err(Failure::Impossible(conflict)) => {
                    let writes = Vec::from_iter(conflict.writes);
                    let transactions = Vec::from_iter(conflict.transactions);
                    report.forbidden.push(Anomaly::NoVersionOrder { kind, writes, transactions });
                    return;
                }
                Err(Failure::GivenUp) => report.doubt = Some(Doubt::UnorderedWrites),
            }
        }
    }

    fn find(&self, kind: CycleKind, mut steps: u64) -> Result<(), Failure> {
        // Most databases keep to real time even if they need not, and it leaves few orders to try.
        if kind.order != Order::RealTime {
            let in_time = CycleKind { order: Order::RealTime, ..kind };
            if let Some(mut search) = self.search(in_time, steps / 2) {
                if search.run().is_ok() {
                    return Ok(());
                }
                steps = steps.saturating_sub(search.steps());
            }
        }
        self.search(kind, steps).ok_or(Failure::GivenUp)?.run()
    }

    /// The search cannot tell a G-single from a G-nonadjacent, so this tries the orders that have
    /// neither, and then the order in which the writers ended.
    fn find_without_g_single(&self, kind: CycleKind, steps: u64) -> Result<(), Failure> {
        if self.find(CycleKind { shape: Shape::GNonadjacent, ..kind }, steps).is_ok() {
            return Ok(());
        }
        let mut graph = self.dependencies.clone();
        let (phases, order) = Phases::order(self.history, &graph, kind).ok_or(Failure::GivenUp)?;
        for versions in &self.keys {
            let mut versions = Vec::from_iter(versions);
            versions.sort_by_key(|it| order.position(phases.commit(it.write.transaction)));
            for &[earlier, later] in versions.array_windows() {
                let write = later.write;
                graph.add(Reason::WriteWrite { earlier: earlier.write, later: write, read: write });
                earlier.reads.iter().for_each(|&read| graph.add(Reason::ReadWrite { read, write }));
            }
        }
        let is_forbidden = |other| matches!(other, AnomalyKind::Cycle(it) if kind.includes(it));
        let mut finder = CycleFinder::new(&is_forbidden, steps);
        graph.add_order(kind.order);
        for part in graph.finish().cyclic_parts() {
            let cycles = finder.find_in(&part);
            if finder.has_given_up() || cycles.iter().any(|cycle| is_forbidden(cycle.kind())) {
                return Err(Failure::GivenUp);
            }
        }
        Ok(())
    }

    fn search(&self, kind: CycleKind, steps: u64) -> Option<VersionSearch<'_>> {
        let order = Phases::order(self.history, &self.dependencies, kind)?;
        Some(VersionSearch::new(&self.keys, self.history.len(), order, steps))
    }
}
