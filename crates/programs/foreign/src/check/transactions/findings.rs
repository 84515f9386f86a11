//! An anomaly in a few sentences, which can be understood without its evidence.

use super::history::History;
use crate::recording::shortened;
use faultline_check::transactions::{Anomaly, CycleKind, Dependency, Order, Place, Reason, Shape};

/// How many bytes the account of an anomaly has at most. Keys and values can be long.
const TEXT_BYTES_MAX: usize = 2_000;

/// The name of an anomaly, and what happened.
pub(super) fn describe(history: &History<'_>, anomaly: &Anomaly) -> String {
    let (title, account) = match anomaly {
        Anomaly::Cycle { kind, dependencies } => {
            (cycle_title(*kind), cycle(history, *kind, dependencies))
        }
        Anomaly::StaleRead { read, shown, order, .. } => {
            ("Stale read", stale_read(history, *read, *shown, *order))
        }
        Anomaly::CyclicVersions { dependencies } => {
            ("Circular overwrites", cyclic_versions(history, dependencies))
        }
        Anomaly::Internal { read, earlier, expected, is_suffix } => {
            let verb = if *is_suffix { "end with" } else { "return" };
            let (node, expected) = (history.node(*read), history.state(expected));
            let (earlier, read) = (history.did(*earlier), history.did(*read));
            let account = format!(
                "a transaction at {node} {earlier}, and then {read}. After its own earlier steps, \
                 that read had to {verb} {expected}."
            );
            ("Inconsistent transaction", account)
        }
        Anomaly::IncompatibleOrder { reads: [first, second] } => {
            let (node, other) = (history.node(*second), history.state(history.values(*second)));
            let account = format!(
                "{}, and one at {node} read {other}. A list only grows at its end, so the longer \
                 of two reads must begin with the shorter one.",
                step(history, *first)
            );
            ("Diverging lists", account)
        }
        Anomaly::LostUpdate { reads, writes: [first, second] } => {
            let account = format!(
                "two transactions both {}, and both committed. The one at {} {} {}, and the one \
                 at {} {} {}, so neither saw the other's update.",
                history.did(reads[0]),
                history.node(*first),
                history.wrote(),
                history.written(*first),
                history.node(*second),
                history.wrote(),
                history.written(*second),
            );
            ("Lost update", account)
        }
        Anomaly::NoVersionOrder { kind, writes, transactions } => (
            "Writes without an order",
            no_version_order(history, *kind, writes, transactions.len()),
        ),
        Anomaly::FracturedRead { seen, missed } => {
            ("Fractured read", fractured_read(history, *seen, *missed))
        }
        Anomaly::MixedRead { seen } => ("Fractured read", mixed_read(history, *seen)),
        _ => bad_value(history, anomaly),
    };
    shortened(&format!("{title} ({}): {account}", anomaly.kind().name()), TEXT_BYTES_MAX)
}

/// The transaction that makes an anomaly visible, and the one that it contradicts.
pub(super) fn culprit_and_other(
    history: &History<'_>,
    anomaly: &Anomaly,
) -> (usize, Option<usize>) {
    match anomaly {
        Anomaly::AbortedRead { read, write } | Anomaly::IntermediateRead { read, write, .. } => {
            return (read.transaction, Some(write.transaction));
        }
        Anomaly::FracturedRead { seen: [read, write], .. }
        | Anomaly::MixedRead { seen: [[read, write], _] } => {
            return (read.transaction, Some(write.transaction));
        }
        Anomaly::StaleRead { read, shown, .. } => {
            return (read.transaction, Some(shown.transaction));
        }
        Anomaly::DirtyUpdate { aborted, read, .. } => {
            return (read.transaction, Some(aborted.transaction));
        }
        Anomaly::Cycle { kind: CycleKind { shape: Shape::GSingle, .. }, dependencies } => {
            if let Some((read, write)) = missed_writes(dependencies).next() {
                return (read.transaction, Some(write.transaction));
            }
        }
        _ => {}
    }
    let mut transactions = anomaly.transactions();
    transactions.sort_by_key(|index| history.transactions[*index].end);
    (transactions.pop().unwrap_or_default(), transactions.pop())
}

/// The title and the account of a read that shows a value which it must not show.
fn bad_value(history: &History<'_>, anomaly: &Anomaly) -> (&'static str, String) {
    let wrote = history.wrote();
    let (title, read, flaw) = match *anomaly {
        Anomaly::AbortedRead { read, write } => {
            let flaw = format!(
                "but the transaction at {} that {wrote} {} has failed, so its writes must \
                 stay invisible",
                history.node(write),
                history.written(write),
            );
            ("Aborted read", read, flaw)
        }
        Anomaly::IntermediateRead { read, write, next_write } => {
            let flaw = format!(
                "but the transaction at {} that {wrote} {} then {wrote} {} to the same key. Others \
                 may see only the state that a transaction leaves at its end",
                history.node(write),
                history.written(write),
                history.written(next_write),
            );
            ("Intermediate read", read, flaw)
        }
        Anomaly::DirtyUpdate { aborted, committed, read } => {
            let flaw = format!(
                "so the committed {} built on the {}, whose transaction at {} has failed",
                history.write_of(committed),
                history.write_of(aborted),
                history.node(aborted),
            );
            ("Dirty update", read, flaw)
        }
        Anomaly::FutureRead { read, write } => {
            let flaw = format!("which shows its own {} from a later step", history.write_of(write));
            ("Read from the future", read, flaw)
        }
        Anomaly::GarbageRead { read, value } => {
            let value = history.steps.text(value);
            let flaw = format!(
                "but no transaction {wrote} {value} to that key. A key that was never written \
                 must read as null"
            );
            ("Unknown value", read, flaw)
        }
        Anomaly::DuplicateElements { read, value } => {
            let value = history.steps.text(value);
            ("Repeated element", read, format!("but {value} was appended only once"))
        }
        _ => return ("Anomaly", "no serial order of the transactions explains it.".to_owned()),
    };
    (title, format!("{}, {flaw}.", step(history, read)))
}

fn cycle_title(CycleKind { shape, order }: CycleKind) -> &'static str {
    match (shape, order == Order::None) {
        (Shape::G0, true) => "Write cycle",
        (Shape::G0, false) => "Writes out of order",
        (Shape::G1c, _) => "Circular information flow",
        (Shape::GSingle, true) => "Read skew",
        (Shape::GSingle, false) => "Stale read",
        (Shape::G2, true) => "Write skew",
        _ => "Missed writes",
    }
}

fn cycle(history: &History<'_>, kind: CycleKind, dependencies: &[Dependency]) -> String {
    let missed = |(read, write): (Place, Place)| {
        let (write_of, node) = (history.write_of(write), history.node(write));
        format!("{} and missed the {write_of} at {node}", history.did(read))
    };
    let mut missed_writes = missed_writes(dependencies);
    let opening = match (missed_writes.next(), missed_writes.next()) {
        (Some(first), Some(second)) => format!(
            "a transaction at {} {}, and one at {} {}",
            history.node(first.0),
            missed(first),
            history.node(second.0),
            missed(second),
        ),
        (Some(only), None) => format!(
            "a transaction at {} {}, although {}",
            history.node(only.0),
            missed(only),
            why_it_had_to_see(dependencies),
        ),
        _ => without_missed_write(history, kind, dependencies),
    };
    let (count, condition) = (dependencies.len(), condition(kind.order));
    format!("{opening}. No order of the {count} transactions{condition} explains this.")
}

fn condition(order: Order) -> &'static str {
    match order {
        Order::None => "",
        Order::Process => " that keeps each client's own order",
        Order::RealTime => " that agrees with real time",
    }
}

fn no_version_order(
    history: &History<'_>,
    kind: CycleKind,
    writes: &[Place],
    count: usize,
) -> String {
    let mut writes = writes.to_vec();
    writes.sort_by_key(|write| history.op(*write).key());
    let of_key = |writes: &[Place]| {
        let values = Vec::from_iter(writes.iter().map(|write| history.written(*write)));
        format!("{} to key {}", values.join(" and "), history.key(writes[0]))
    };
    let keys = writes.chunk_by(|a, b| history.op(*a).key() == history.op(*b).key());
    format!(
        "no order of {count} transactions{} explains their reads. Each order in which they {} {} \
         gives a cycle of dependencies.",
        condition(kind.order),
        history.wrote(),
        Vec::from_iter(keys.map(of_key)).join(", and "),
    )
}

/// Why the reader of a G-single comes after the write that it has missed.
fn why_it_had_to_see(dependencies: &[Dependency]) -> &'static str {
    let mut others =
        dependencies.iter().filter(|it| !matches!(it.reason, Reason::ReadWrite { .. }));
    match (others.next().map(|it| it.reason), others.next()) {
        (Some(Reason::RealTime), None) => "that transaction had ended before this one began",
        (Some(Reason::Process), None) => "the same client had run that transaction before",
        (Some(Reason::WriteRead { .. }), None) => "another of its reads saw that transaction",
        (Some(_), None) => "one of its own writes came after a write of that transaction",
        _ => "it comes after that transaction by way of others",
    }
}

/// The start of the account of a G0 or a G1c: one of its dependencies, and that the rest oppose it.
fn without_missed_write(history: &History<'_>, kind: CycleKind, cycle: &[Dependency]) -> String {
    let opposed = match (cycle.len(), kind.order) {
        (2, Order::Process) => "the same client ran them the other way round",
        (2, Order::RealTime) => "that one began only after this one had ended",
        (2, _) if kind.shape == Shape::G0 => "other writes of the two are in the opposite order",
        (2, _) => "that transaction in turn saw or overwrote a write of this one",
        _ => "that transaction comes after this one by way of others",
    };
    let opening = cycle.iter().find_map(|dependency| match dependency.reason {
        Reason::WriteRead { write, read } => {
            let (write_of, node) = (history.write_of(write), history.node(write));
            Some(format!("{} and so saw the {write_of} at {node}", step(history, read)))
        }
        Reason::WriteWrite { earlier, later, .. } if kind.shape == Shape::G0 => {
            let (write_of, node) = (history.write_of(earlier), history.node(earlier));
            Some(format!("{} after the {write_of} at {node}", step(history, later)))
        }
        _ => None,
    });
    format!("{}, although {opposed}", opening.unwrap_or_default())
}

fn stale_read(
    history: &History<'_>,
    read: Place,
    shown: Place,
    order: Option<[Place; 2]>,
) -> String {
    let (node, did) = (history.node(shown), history.did(shown));
    let opening = format!("{}, after one at {node} that {did} had ended.", step(history, read));
    let Some([older, newer]) = order else { return opening };
    format!(
        "{opening} Yet {} is the newer value: {} after one at {} that {} had ended.",
        history.written(newer),
        step(history, newer),
        history.node(older),
        history.did(older),
    )
}

fn fractured_read(history: &History<'_>, seen: [Place; 2], missed: [Place; 2]) -> String {
    format!(
        "{} and so saw the {} at {}. But it {} and missed the {} of that same transaction.",
        step(history, seen[0]),
        history.write_of(seen[1]),
        history.node(seen[1]),
        history.did(missed[0]),
        history.write_of(missed[1]),
    )
}

fn mixed_read(history: &History<'_>, [first, second]: [[Place; 2]; 2]) -> String {
    format!(
        "{} and {}. The two transactions that wrote these values, at {} and {}, each wrote both \
         keys, so it saw only a part of whichever came later.",
        step(history, first[0]),
        history.did(second[0]),
        history.node(first[1]),
        history.node(second[1]),
    )
}

fn cyclic_versions(history: &History<'_>, dependencies: &[Dependency]) -> String {
    let opening = dependencies.iter().find_map(|dependency| match dependency.reason {
        Reason::WriteWrite { earlier, later, read } => Some(format!(
            "{} and overwrote it with {}, but {} was itself written after {}",
            step(history, read),
            history.written(later),
            history.written(earlier),
            history.written(later),
        )),
        _ => None,
    });
    format!("{}. The values of that key have no order.", opening.unwrap_or_default())
}

/// The anti-dependencies of a cycle: each read, with the write that it missed.
fn missed_writes(dependencies: &[Dependency]) -> impl Iterator<Item = (Place, Place)> {
    dependencies.iter().filter_map(|dependency| match dependency.reason {
        Reason::ReadWrite { read, write } => Some((read, write)),
        _ => None,
    })
}

/// "a transaction at n1 read [1, 2] from key 5"
fn step(history: &History<'_>, step: Place) -> String {
    format!("a transaction at {} {}", history.node(step), history.did(step))
}
