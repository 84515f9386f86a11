//! The dependencies on one register. A read shows only one value, so little is known of their
//! order: the empty state comes first, and a transaction that reads a value and then writes another
//! has overwritten the first. Maelstrom assumes the same (Elle's option `wfr-keys?`).

use super::anomaly::{Anomaly, Dependency, Reason};
use super::components::cyclic_components;
use super::graph_builder::GraphBuilder;
use super::history::Place;
use super::key::{Key, Read, Write};
use super::versions::Version;
use std::collections::{BTreeMap, BTreeSet};

/// The transactions that read the same value of another one.
#[derive(Default)]
struct Readers {
    reads: Vec<Place>,
    /// The writes with which some of them then replaced the value.
    overwrites: Vec<Place>,
}

/// A transaction that read another one's write, and overwrote it.
#[derive(Clone, Copy)]
struct Overwrite {
    earlier: Place,
    read: Place,
    later: Place,
}

/// Adds the dependencies that hold in every order of the values, and returns the values to order.
pub(super) fn infer(
    key: &Key<'_>,
    commits: &[bool],
    graph: &mut GraphBuilder<'_>,
    anomalies: &mut Vec<Anomaly>,
) -> Vec<Version> {
    let is_installed = |write: &&Write| commits[write.place.transaction] && write.next.is_none();
    let mut reads_of_nothing = Vec::new();
    let mut readers: BTreeMap<u64, Readers> = BTreeMap::new();
    let mut overwrites = Vec::new();
    for &Read { place: read, values, update, .. } in key.reads.iter().filter(|it| it.is_news) {
        let Some(&value) = values.last() else {
            reads_of_nothing.push(read);
            continue;
        };
        let write = key.write_of(value);
        if write.is_some_and(|write| write.place.transaction == read.transaction) {
            continue; // This is reported as a future read, or as an internal anomaly.
        }
        let readers = readers.entry(value).or_default();
        readers.reads.push(read);
        readers.overwrites.extend(update);
        if let Some(&Write { place: write, .. }) = write.filter(is_installed) {
            graph.add(Reason::WriteRead { write, read });
            overwrites.extend(update.map(|later| Overwrite { earlier: write, read, later }));
        }
    }
    let installed: Vec<Place> = key.writes.iter().filter(is_installed).map(|it| it.place).collect();
    graph.add_anti_dependencies(&reads_of_nothing, &installed);

    let cycles = cyclic_versions(&overwrites);
    if !cycles.is_empty() {
        // The values have no order, so none is inferred from it.
        anomalies.extend(cycles);
        return Vec::new();
    }
    for overwrite in overwrites {
        graph.add(overwrite.reason());
    }
    for Readers { reads, overwrites } in readers.values() {
        graph.add_anti_dependencies(reads, overwrites);
    }
    let version = |write: &Write| {
        let reads = readers.remove(&write.value).unwrap_or_default().reads;
        Version { write: write.place, reads }
    };
    key.writes.iter().filter(is_installed).map(version).collect()
}

impl Overwrite {
    fn reason(self) -> Reason {
        Reason::WriteWrite { earlier: self.earlier, later: self.later, read: self.read }
    }

    fn dependency(self) -> Dependency {
        let (from, to) = (self.earlier.transaction, self.later.transaction);
        Dependency { from, to, reason: self.reason() }
    }
}

/// The cycles among overwrites, which are sorted by `later`. Each has at most one before it.
fn cyclic_versions(overwrites: &[Overwrite]) -> Vec<Anomaly> {
    let previous = |index: usize| {
        overwrites.binary_search_by_key(&overwrites[index].earlier, |it| it.later).ok()
    };
    let components = cyclic_components(overwrites.len(), |index| previous(index).into_iter());
    let mut reported = BTreeSet::new();
    let mut cycles = Vec::new();
    for (first, component) in components.into_iter().enumerate() {
        if component.is_some_and(|component| reported.insert(component)) {
            let backwards = std::iter::successors(Some(first), |index| {
                previous(*index).filter(|index| *index != first)
            });
            let mut dependencies: Vec<_> =
                backwards.map(|index| overwrites[index].dependency()).collect();
            dependencies.reverse();
            cycles.push(Anomaly::CyclicVersions { dependencies });
        }
    }
    cycles
}
