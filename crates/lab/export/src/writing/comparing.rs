//! Decides whether two runs are the same to a reader.

use super::acts;
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario};
use faultline_sim::{EventKind, Log, Record};

/// Whether an event happens to the nodes, their messages or their clients.
pub(super) fn is_of_protocol(record: &Record) -> bool {
    !matches!(record.kind(), EventKind::Input | EventKind::NoEffect)
}

/// The first time up to `end` at which the run of a scenario differs from a log. The events of the
/// protocol have to be the same to the microsecond, and other inputs only in their order.
pub(super) fn first_difference(
    log: &Log,
    scenario: &Scenario,
    end: Time,
) -> Result<Option<Time>, Error> {
    let mut run = acts::start(scenario)?;
    run.advance(end, log.len().saturating_mul(2).saturating_add(1));
    let logs = [log, run.log()];
    let of_protocol = differs_at(logs, is_of_protocol, |[one, other]| {
        let [own, others] = [(log, one), (run.log(), other)].map(|(log, it)| {
            let about = log.note(it).copied().ok_or(it.other);
            (it.time, it.kind(), it.subkind(), it.node, it.loss_reason(), about)
        });
        own == others
    });
    let is_seen = |record: &Record| record.kind() == EventKind::Input && record.mark().is_some();
    Ok(of_protocol.or_else(|| differs_at(logs, is_seen, |[one, other]| one.node == other.node)))
}

fn differs_at(
    logs: [&Log; 2],
    counts: fn(&Record) -> bool,
    are_same: impl Fn([&Record; 2]) -> bool,
) -> Option<Time> {
    let [mut ones, mut others] = logs.map(|log| log.iter_from(0).filter(move |it| counts(it)));
    loop {
        match (ones.next(), others.next()) {
            (Some(one), Some(other)) if are_same([one, other]) => {}
            (one, other) => return one.into_iter().chain(other).map(|record| record.time).min(),
        }
    }
}
