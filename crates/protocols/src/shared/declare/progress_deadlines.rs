//! Deadlines for the properties that demand progress.
//!
//! No protocol of this kind can guarantee progress while messages are lost and nodes crash, nor,
//! without timeouts, ever (Fischer, Lynch and Paterson, 1985). What can be guaranteed is that a
//! value is chosen soon after the last fault, if the retry times of competing proposers differ by
//! enough.
//!
//! A deadline is counted in the protocol's own timeouts, and is generous: a run that ends late, but
//! within that many attempts, is not reported. It relies on what the simulator says of the network,
//! and does not measure whether messages arrive. A learner that has received nothing is promised
//! nothing, because one that polled for ever would never let a run come to an end.

use faultline_kernel::{ClusterState, Protocol, Span, StablePeriod, Time};

/// How many times a ballot may time out for each competing proposer, and for one more.
///
/// If retry times differ by as much as [`ballots_end_within`] demands, a ballot is preempted at
/// most every other time. That all of these ballots are has a probability below one in a million.
const ATTEMPTS_ALLOWED: u64 = 5;

/// The longest time that a ballot takes: Prepare, Promise, Accept, Accepted. The longest delay of a
/// message includes what its sender writes to disk first.
fn ballot_time_max(stable_period: StablePeriod) -> Span {
    Span(4 * stable_period.max_delay.0)
}

/// Within which time a value is chosen if `contenders` proposers compete, each of which waits for a
/// ballot for `retry` and up to `backoff` longer. `None` if nothing can be guaranteed.
///
/// A proposer without competitors needs time for a whole ballot. Several may preempt one another
/// forever unless now and then one of them has that much time before the next one tries.
pub(crate) fn ballots_end_within(
    stable_period: StablePeriod,
    contenders: u32,
    retry: Span,
    backoff: Span,
) -> Option<Span> {
    let others = u64::from(contenders.saturating_sub(1));
    let ballot_time_max = ballot_time_max(stable_period);
    let guaranteed = retry > ballot_time_max && backoff.0 >= others * ballot_time_max.0;
    guaranteed.then(|| Span((retry.0 + backoff.0) * ATTEMPTS_ALLOWED * (2 + others)))
}

/// The present period without faults, if there is one and all nodes are up.
pub(crate) fn stable_period<P: Protocol>(cluster: &ClusterState<'_, P>) -> Option<StablePeriod> {
    cluster.stable_period.filter(|_| cluster.storages.iter().all(|storage| storage.node.is_some()))
}

/// Whether a node that has waited since `since` has waited for longer than `within`, counted from
/// the last fault.
pub(crate) fn is_late(now: Time, stable_period: StablePeriod, since: Time, within: Span) -> bool {
    now.since(stable_period.since.max(since)) > within
}

/// What a node waits for now, and since when: as long as it is the same, the time stays.
pub(crate) fn waiting_since<T: PartialEq>(
    before: Option<(T, Time)>,
    present: Option<T>,
    now: Time,
) -> Option<(T, Time)> {
    let present = present?;
    let since = before.filter(|(it, _)| *it == present).map_or(now, |(_, since)| since);
    Some((present, since))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PERIOD: StablePeriod =
        StablePeriod { since: Time(1_000_000), max_delay: Span::millis(15) };

    fn guaranteed(contenders: u32, retry: u64, backoff: u64) -> Option<Span> {
        ballots_end_within(PERIOD, contenders, Span::millis(retry), Span::millis(backoff))
    }

    #[test]
    fn nothing_is_guaranteed_to_proposers_that_may_preempt_one_another_forever() {
        assert_eq!(guaranteed(2, 200, 100), Some(Span::millis(4_500)));
        assert_eq!(guaranteed(2, 200, 59), None, "the retry times differ too little");
        assert_eq!(guaranteed(3, 200, 100), None);
        assert_eq!(guaranteed(1, 200, 0), Some(Span::millis(2_000)));
        assert_eq!(guaranteed(1, 60, 0), None, "a ballot may take longer than the retry time");
    }

    #[test]
    fn a_deadline_is_counted_from_the_last_fault_or_from_when_the_node_began_to_wait() {
        let late = |now, since| is_late(Time(now), PERIOD, Time(since), Span::millis(500));
        assert!(!late(1_500_000, 0) && late(1_500_001, 0));
        assert!(!late(2_000_000, 1_500_000) && late(2_000_001, 1_500_000));
        assert!(!late(900_000, 0), "the stable period has not begun");
    }
}
