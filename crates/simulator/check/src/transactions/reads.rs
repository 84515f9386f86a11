//! The anomalies that the reads of one key show without a graph, in lists and registers alike.

use super::anomaly::Anomaly;
use super::history::{DataType, MicroOp, Outcome, Place};
use super::key::{Access, Key, Read};
use std::collections::BTreeMap;

/// Finds the reads that contradict their own transaction: the axiom INT of Cerone, Bernardi and
/// Gotsman, "A framework for transactional consistency models with atomic visibility", 2015.
pub(super) fn find_internal(key: &Key<'_>, data_type: DataType, anomalies: &mut Vec<Anomaly>) {
    let repeated_accesses = key.by_transaction().filter(|own| own.len() > 1);
    anomalies.extend(repeated_accesses.filter_map(|own| first_internal(own, data_type)));
}

fn first_internal(own: &[Access<'_>], data_type: DataType) -> Option<Anomaly> {
    let mut expected = Vec::new();
    // Until a transaction has read a list, it knows only what it has appended.
    let mut is_suffix = true;
    let mut earlier = own.first()?.place;
    for access in own {
        match access.op {
            MicroOp::Write { value, .. } if data_type == DataType::List => expected.push(*value),
            MicroOp::Write { value, .. } => (expected, is_suffix) = (vec![*value], false),
            MicroOp::Read { values, .. } => {
                let fits =
                    if is_suffix { values.ends_with(&expected) } else { *values == expected };
                if !fits {
                    let read = access.place;
                    return Some(Anomaly::Internal { read, earlier, expected, is_suffix });
                }
                expected.clone_from(values);
                is_suffix = false;
            }
        }
        earlier = access.place;
    }
    None
}

/// Finds the reads that show a value that nobody wrote, or that its writer never made visible.
/// A read is reported once for each kind of anomaly.
pub(super) fn find_bad_values(key: &Key<'_>, anomalies: &mut Vec<Anomaly>) {
    for Read { place: read, values, .. } in &key.reads {
        let read = *read;
        let (mut garbage, mut aborted, mut future) = (None, None, None);
        for &value in *values {
            let Some(write) = key.write_of(value) else {
                garbage.get_or_insert(Anomaly::GarbageRead { read, value });
                continue;
            };
            if write.outcome == Outcome::Aborted {
                aborted.get_or_insert(Anomaly::AbortedRead { read, write: write.place });
            } else if write.place.transaction == read.transaction && write.place.op > read.op {
                future.get_or_insert(Anomaly::FutureRead { read, write: write.place });
            }
        }
        let intermediate = values.last().and_then(|last| intermediate_read(key, read, *last));
        anomalies.extend([garbage, aborted, future, intermediate].into_iter().flatten());
    }
}

fn intermediate_read(key: &Key<'_>, read: Place, value: u64) -> Option<Anomaly> {
    let write = key.write_of(value).filter(|write| write.place.transaction != read.transaction)?;
    Some(Anomaly::IntermediateRead { read, write: write.place, next_write: write.next? })
}

/// Finds the transactions that updated a state of the key that another one had updated too.
pub(super) fn find_lost_updates(key: &Key<'_>, anomalies: &mut Vec<Anomaly>) {
    let mut first_updates = BTreeMap::new();
    for read in &key.reads {
        let Some(write) = read.update else { continue };
        let (first_read, first_write) =
            *first_updates.entry(read.values).or_insert((read.place, write));
        if first_read != read.place {
            let (reads, writes) = ([first_read, read.place], [first_write, write]);
            anomalies.push(Anomaly::LostUpdate { reads, writes });
        }
    }
}
