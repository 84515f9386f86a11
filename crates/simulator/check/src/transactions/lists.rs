//! The dependencies on one list. Its longest read shows the order of the appends, and the appends
//! that this read lacks came after it.

use super::anomaly::{Anomaly, Reason};
use super::graph_builder::GraphBuilder;
use super::history::{Outcome, Place};
use super::key::{Key, Read, Write};
use super::versions::Version;
use std::collections::BTreeMap;

/// The order of the elements, as far as a read shows it.
struct VersionOrder {
    read: Place,
    elements: Vec<u64>,
    positions: BTreeMap<u64, usize>,
}

/// Adds the dependencies that the reads show, and returns the appends whose order they leave open.
pub(super) fn infer(
    key: &Key<'_>,
    commits: &[bool],
    graph: &mut GraphBuilder<'_>,
    anomalies: &mut Vec<Anomaly>,
) -> Vec<Version> {
    let mut reads: Vec<&Read<'_>> = key.reads.iter().collect();
    reads.sort_by_key(|read| read.values.len());
    // A list that nobody has read orders nothing.
    let Some(longest) = reads.last() else { return unread_appends(key, commits, |_| true) };
    let order = VersionOrder::shown_by(longest);

    let incompatible = reads.windows(2).find(|pair| !pair[1].values.starts_with(pair[0].values));
    anomalies.extend(incompatible.map(|pair| Anomaly::IncompatibleOrder {
        reads: [pair[0].place.min(pair[1].place), pair[0].place.max(pair[1].place)],
    }));
    anomalies.extend(key.reads.iter().filter_map(duplicate));
    find_dirty_updates(key, &order, anomalies);
    add_dependencies(key, &order, graph);
    unread_appends(key, commits, |element| !order.positions.contains_key(&element))
}

/// Adds the order of the appends that `infer` misses in a list with an aborted element, or with
/// reads that diverge. Only a model that allows those needs it.
pub(super) fn add_dirty_order(key: &Key<'_>, graph: &mut GraphBuilder<'_>) {
    let Some(longest) = key.reads.iter().max_by_key(|read| read.values.len()) else { return };
    let may_have_committed = |write: &&Write| write.outcome != Outcome::Aborted;
    let append_of = |element: &u64| Some(key.write_of(*element).filter(may_have_committed)?.place);
    let is_dirty = longest.values.iter().any(|element| append_of(element).is_none());
    let diverging = key.reads.iter().filter(|read| !longest.values.starts_with(read.values));
    for read in diverging.chain(is_dirty.then_some(longest)) {
        let elements = VersionOrder::shown_by(read).elements;
        let appends = Vec::from_iter(elements.iter().filter_map(append_of));
        for &[earlier, later] in appends.array_windows() {
            graph.add(Reason::WriteWrite { earlier, later, read: read.place });
        }
    }
    if !is_dirty {
        return;
    }
    let order = VersionOrder::shown_by(longest);
    if let Some(earlier) = order.elements.iter().rev().find_map(append_of) {
        let unseen = key.writes.iter().filter(|write| !order.positions.contains_key(&write.value));
        for write in unseen.filter(may_have_committed) {
            graph.add(Reason::WriteWrite { earlier, later: write.place, read: longest.place });
        }
    }
}

fn unread_appends(
    key: &Key<'_>,
    commits: &[bool],
    is_unread: impl Fn(u64) -> bool,
) -> Vec<Version> {
    let installed =
        key.writes.iter().filter(|it| commits[it.place.transaction] && it.next.is_none());
    let unread = installed.filter(|write| is_unread(write.value));
    unread.map(|write| Version { write: write.place, reads: Vec::new() }).collect()
}

impl VersionOrder {
    fn shown_by(read: &Read<'_>) -> Self {
        let mut order = Self { read: read.place, elements: Vec::new(), positions: BTreeMap::new() };
        for &element in read.values {
            let next = order.elements.len();
            if *order.positions.entry(element).or_insert(next) == next {
                order.elements.push(element);
            }
        }
        order
    }
}

fn duplicate(read: &Read<'_>) -> Option<Anomaly> {
    let mut elements = read.values.to_vec();
    elements.sort_unstable();
    let pair = elements.windows(2).find(|pair| pair[0] == pair[1])?;
    Some(Anomaly::DuplicateElements { read: read.place, value: pair[0] })
}

fn find_dirty_updates(key: &Key<'_>, order: &VersionOrder, anomalies: &mut Vec<Anomaly>) {
    let mut first_aborted = None;
    for write in order.elements.iter().filter_map(|element| key.write_of(*element)) {
        match write.outcome {
            Outcome::Aborted => first_aborted = first_aborted.or(Some(write.place)),
            Outcome::Committed => anomalies.extend(first_aborted.take().map(|aborted| {
                Anomaly::DirtyUpdate { aborted, committed: write.place, read: order.read }
            })),
            Outcome::Unknown => {}
        }
    }
}

/// A transaction whose outcome is unknown takes part like a committed one. That raises no false
/// alarm, because no edge leaves it unless one of its appends was read.
fn add_dependencies(key: &Key<'_>, order: &VersionOrder, graph: &mut GraphBuilder<'_>) {
    let may_have_committed = |write: &&Write| write.outcome != Outcome::Aborted;
    let append_of = |element: &u64| Some(key.write_of(*element).filter(may_have_committed)?.place);
    let appends: Vec<Option<Place>> = order.elements.iter().map(append_of).collect();
    let is_unseen = |write: &&Write| !order.positions.contains_key(&write.value);
    let unseen = key.writes.iter().filter(may_have_committed).filter(is_unseen);
    let mut unseen: Vec<Place> = unseen.map(|write| write.place).collect();
    unseen.dedup_by_key(|place| place.transaction);

    for pair in appends.windows(2) {
        if let [Some(earlier), Some(later)] = *pair {
            graph.add(Reason::WriteWrite { earlier, later, read: order.read });
        }
    }
    if let Some(&Some(earlier)) = appends.last() {
        for &later in &unseen {
            graph.add(Reason::WriteWrite { earlier, later, read: order.read });
        }
    }

    let mut reads_of_last = Vec::new();
    for &Read { place: read, values, .. } in &key.reads {
        if let Some(write) = values.last().and_then(append_of) {
            graph.add(Reason::WriteRead { write, read });
        }
        let next_position = match values.last() {
            Some(last) => order.positions.get(last).map(|position| position + 1),
            None => Some(0),
        };
        let Some(next_position) = next_position else { continue };
        match appends.get(next_position) {
            Some(&Some(write)) => graph.add(Reason::ReadWrite { read, write }),
            Some(None) => {}
            None => reads_of_last.push(read),
        }
    }
    graph.add_anti_dependencies(&reads_of_last, &unseen);
}
