//! The search for a transaction that sees one write of another one, and misses a second.
//!
//! What it finds is certain, but it finds only what needs no further transaction as proof.

use super::anomaly::{Anomaly, AnomalyKind};
use super::history::{DataType, Place, Transaction};
use super::key::{self, Key};
use std::collections::BTreeMap;

/// What one transaction has to do with the others.
#[derive(Default)]
struct Footprint<'a> {
    /// For each transaction that it has seen, its first read that shows it, and the write shown.
    seen: BTreeMap<usize, [Place; 2]>,
    /// The keys that it read before it wrote them, if at all.
    reads: BTreeMap<u64, FirstRead<'a>>,
    /// Its last write to each key, with the value.
    writes: BTreeMap<u64, (Place, u64)>,
}

struct FirstRead<'a> {
    place: Place,
    values: &'a [u64],
    /// The write of the last value.
    source: Option<Place>,
}

/// The first fractured read of a forbidden kind. No read may show an aborted write.
pub(super) fn find(
    history: &[Transaction],
    data_type: DataType,
    is_forbidden: impl Fn(AnomalyKind) -> bool,
) -> Option<Anomaly> {
    let forbidden = Vec::from_iter(AnomalyKind::all().filter(|kind| is_forbidden(*kind)));
    let accesses = key::accesses(history);
    let mut footprints = Vec::from_iter(history.iter().map(|_| Footprint::default()));
    for accesses in accesses.chunk_by(|a, b| a.key == b.key) {
        let key = Key::new(history, accesses);
        if key.repeated_value().is_none() {
            note_key(accesses[0].key, &key, &mut footprints);
        }
    }
    let mut found = footprints.iter().flat_map(|reader| fractures(reader, &footprints, data_type));
    found.find(|anomaly| forbidden.contains(&anomaly.kind()))
}

fn note_key<'a>(name: u64, key: &Key<'a>, footprints: &mut [Footprint<'a>]) {
    for write in &key.writes {
        footprints[write.place.transaction].writes.insert(name, (write.place, write.value));
    }
    for read in &key.reads {
        let (place, values) = (read.place, read.values);
        let reader = &mut footprints[place.transaction];
        let source = values.last().and_then(|value| key.write_of(*value)).map(|it| it.place);
        if let Some(write) = source.filter(|write| write.transaction != place.transaction) {
            let first = reader.seen.entry(write.transaction).or_insert([place, write]);
            *first = [place, write].min(*first);
        }
        if read.is_external {
            reader.reads.insert(name, FirstRead { place, values, source });
        }
    }
}

fn fractures(reader: &Footprint<'_>, all: &[Footprint<'_>], data_type: DataType) -> Vec<Anomaly> {
    let mut found = Vec::new();
    // The pairs of writers of which the second must be the later, because its value was read.
    let mut ordered = BTreeMap::new();
    for (&index, &seen) in &reader.seen {
        let writer = &all[index];
        for key in shared_keys(reader, writer) {
            let (read, (write, value)) = (&reader.reads[&key], writer.writes[&key]);
            let is_older = match data_type {
                DataType::List => !read.values.contains(&value),
                DataType::Register => {
                    let overwritten = writer.reads.get(&key).map(|it| it.values);
                    read.values.is_empty() || overwritten == Some(read.values)
                }
            };
            let other = read.source.filter(|it| it.transaction != index);
            if is_older {
                found.push(Anomaly::FracturedRead { seen, missed: [read.place, write] });
            } else if let Some(other) = other.filter(|_| data_type == DataType::Register) {
                ordered.insert((index, other.transaction), [read.place, other]);
            }
        }
    }
    for (&(earlier, later), &first) in &ordered {
        let second = ordered.get(&(later, earlier));
        found.extend(second.map(|&second| Anomaly::MixedRead { seen: [first, second] }));
    }
    found
}

/// The keys that one has read and the other has written, in the time that the fewer of them take.
fn shared_keys(reader: &Footprint<'_>, writer: &Footprint<'_>) -> Vec<u64> {
    if reader.reads.len() <= writer.writes.len() {
        reader.reads.keys().copied().filter(|key| writer.writes.contains_key(key)).collect()
    } else {
        writer.writes.keys().copied().filter(|key| reader.reads.contains_key(key)).collect()
    }
}
