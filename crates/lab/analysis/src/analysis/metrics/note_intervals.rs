//! How long nodes were in a state that begins with a note and ends with another.

use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{EventKind, Log};
use std::collections::BTreeMap;

/// The time from a note of the first kinds to the next one of the second kinds at the same node, or
/// to the end; the sum over all nodes.
pub(super) fn time_between(log: &Log, begins: &[u8], ends: &[u8], until: Time) -> Span {
    let mut since: BTreeMap<NodeId, Time> = BTreeMap::new();
    let mut total = Span::ZERO;
    for record in log.iter_from(0).filter(|record| record.kind() == EventKind::Note) {
        let Some(node) = record.node_id() else { continue };
        if begins.contains(&record.subkind()) {
            since.entry(node).or_insert(record.time);
        } else if ends.contains(&record.subkind())
            && let Some(begin) = since.remove(&node)
        {
            total = total + record.time.since(begin);
        }
    }
    since.values().fold(total, |total, begin| total + until.since(*begin))
}

#[cfg(test)]
mod tests {
    use crate::analysis::metrics::measure;
    use faultline_kernel::Time;
    use faultline_scenario::library_scenario;

    #[test]
    fn participants_are_blocked_from_their_note_to_the_outcome() {
        let scenario = library_scenario("commit", "blocked").expect("it is in the library");
        let measured = |until_ms: u64| {
            let wanted = ["blocked_ms".to_owned()];
            measure(&scenario, Time(until_ms * 1_000), &wanted).expect("it is valid")["blocked_ms"]
        };
        assert_eq!(measured(300), Some(0.0));
        assert_eq!(measured(400), Some(30.698), "n2 is blocked since 369.302 ms");
        assert_eq!(measured(1_100), measured(1_200), "since then all know the outcome");
    }
}
