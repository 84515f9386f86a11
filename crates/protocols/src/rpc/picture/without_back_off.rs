//! The calls that the same orders would cause if every timeout led to a retry at once. It is an
//! estimate: the server stands still when the real one did, and messages take no time.

use crate::rpc::Config;
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Time;

/// With more calls than these there is no estimate.
const CALLS_MAX: usize = 2_048;

/// The times of all calls until `now`, the earliest first. `halt` is when the server did nothing.
pub(super) fn calls(
    config: &Config,
    orders: &[Time],
    halt: Option<[Time; 2]>,
    now: Time,
) -> Option<Vec<Time>> {
    let mut due: BTreeSet<(Time, usize)> = orders.iter().copied().zip(0..).collect();
    let mut replies = vec![Time(u64::MAX); orders.len()];
    let (mut calls, mut free) = (Vec::new(), Time::ZERO);
    while let Some((time, order)) = due.pop_first().filter(|it| it.0 <= now) {
        if replies[order] <= time {
            continue;
        } else if calls.len() == CALLS_MAX {
            return None;
        }
        calls.push(time);
        let begin = free.max(time);
        let halt = halt.filter(|[from, until]| (*from..*until).contains(&begin));
        free = halt.map_or(begin, |[_, until]| until) + config.work;
        replies[order] = replies[order].min(free);
        due.insert((time + config.timeout, order));
    }
    Some(calls)
}
