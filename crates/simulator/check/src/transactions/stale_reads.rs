//! The reads of a register that real time shows to be stale.
//!
//! The graph knows that one value replaced another only if its writer read the other first. But a
//! value also comes before any that is written or read after a transaction with it has ended. Two
//! values that each come before the other are the test of Gibbons and Korach, "Testing shared
//! memories", 1997, for a register that is not linearizable.

use super::anomaly::{Anomaly, CycleKind, Order, Shape};
use super::history::{Outcome, Place, Transaction};
use super::key::{Key, Read, Write};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// What a stale read is called, and what a model must forbid for these to count.
pub(super) const KIND: CycleKind = CycleKind { order: Order::RealTime, shape: Shape::GSingle };

/// The write of a value that the register has held, and the extremes of that write and its reads.
#[derive(Clone, Copy)]
struct Version {
    write: Place,
    /// The register had got the value when this one's transaction ended.
    first_to_end: Place,
    /// The register had not lost the value when this one's transaction began.
    last_to_start: Place,
}

pub(super) fn find(key: &Key<'_>, history: &[Transaction]) -> Vec<Anomaly> {
    let versions = versions(key, history);
    // Only the writes say which of two contradicting reads is the stale one.
    let by_writes = find_by(key, history, &versions, |version| version.write);
    match by_writes.is_empty() {
        true => find_by(key, history, &versions, |version| version.last_to_start),
        false => by_writes,
    }
}

/// The versions by their values. Aborted and intermediate values are anomalies of other kinds.
fn versions(key: &Key<'_>, history: &[Transaction]) -> BTreeMap<u64, Version> {
    let is_last = |write: &&Write| write.next.is_none() && write.outcome != Outcome::Aborted;
    let committed = key.writes.iter().filter(|write| write.outcome == Outcome::Committed);
    let written = committed.filter(is_last).map(|write| (write, write.place));
    let read = external_reads(key)
        .filter_map(|read| Some((key.write_of(*read.values.last()?).filter(is_last)?, read.place)));
    let mut versions = BTreeMap::new();
    for (&Write { place: write, value, .. }, place) in written.chain(read) {
        let new = Version { write, first_to_end: place, last_to_start: write };
        let version = versions.entry(value).or_insert(new);
        let Transaction { start, end, .. } = history[place.transaction];
        if end < history[version.first_to_end.transaction].end {
            version.first_to_end = place;
        }
        if start > history[version.last_to_start.transaction].start {
            version.last_to_start = place;
        }
    }
    versions
}

fn external_reads<'a>(key: &'a Key<'_>) -> impl Iterator<Item = &'a Read<'a>> {
    key.reads.iter().filter(|read| read.is_external)
}

/// `witness` gives the access to a version whose start shows that another version is older.
fn find_by(
    key: &Key<'_>,
    history: &[Transaction],
    versions: &BTreeMap<u64, Version>,
    witness: fn(&Version) -> Place,
) -> Vec<Anomaly> {
    let start = |place: Place| history[place.transaction].start;
    let end = |place: Place| history[place.transaction].end.max(start(place));
    let mut by_end = Vec::from_iter(versions.values());
    by_end.sort_by_key(|version| end(version.first_to_end));
    // The two newest among the first n versions, because one of them may be the one that is read.
    let mut newest: Vec<[Option<&Version>; 2]> = vec![[None; 2]];
    for (count, version) in by_end.iter().enumerate() {
        let mut three = [newest[count][0], newest[count][1], Some(*version)];
        three.sort_by_key(|version| Reverse(version.map(|it| start(witness(it)))));
        newest.push([three[0], three[1]]);
    }
    let stale = |&Read { place: read, values, .. }: &Read<'_>| {
        let older = match values.last() {
            Some(value) => Some(versions.get(value)?),
            None => None,
        };
        let count = by_end.partition_point(|version| end(version.first_to_end) < start(read));
        let is_other = |version: &&Version| older.is_none_or(|it| it.write != version.write);
        let newer = newest[count].into_iter().flatten().find(is_other)?;
        let order = older.map(|older| [older.first_to_end, witness(newer)]);
        let anomaly =
            Anomaly::StaleRead { read, write: newer.write, shown: newer.first_to_end, order };
        order.is_none_or(|[first, second]| end(first) < start(second)).then_some(anomaly)
    };
    external_reads(key).filter_map(stale).collect()
}
