//! Work on all cores.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

/// Calls `work` with every number below `count`, on all cores; what comes back is in order, so it
/// does not depend on which core was quicker.
pub fn on_all_cores<T: Send>(count: u64, work: impl Fn(u64) -> T + Sync) -> Vec<T> {
    let next = AtomicU64::new(0);
    let done = Mutex::new(Vec::new());
    let take = || {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number >= count {
                break;
            }
            let result = work(number);
            done.lock().expect("no other thread failed").push((number, result));
        }
    };
    start_on_all_cores(take);
    let mut done = done.into_inner().expect("no thread failed");
    done.sort_by_key(|(number, _)| *number);
    done.into_iter().map(|(_, result)| result).collect()
}

/// Calls `work` with each of the items, on all cores; what comes back is in their order.
pub fn for_each_on_all_cores<T: Sync, R: Send>(
    items: &[T],
    work: impl Fn(&T) -> R + Sync,
) -> Vec<R> {
    on_all_cores(items.len() as u64, |place| {
        work(&items[usize::try_from(place).expect("it was a usize")])
    })
}

/// The first number below `count` for which `is_found` holds. No later number is tried once one is
/// found, so it is quick if the answer is near the start.
pub fn first_number(count: u64, is_found: impl Fn(u64) -> bool + Sync) -> Option<u64> {
    let next = AtomicU64::new(0);
    let first = AtomicU64::new(count);
    start_on_all_cores(|| {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number >= first.load(Ordering::Relaxed) {
                break;
            }
            if is_found(number) {
                first.fetch_min(number, Ordering::Relaxed);
            }
        }
    });
    Some(first.into_inner()).filter(|first| *first < count)
}

/// Calls `work` once on each core, and waits until all have returned.
fn start_on_all_cores(work: impl Fn() + Sync) {
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(&work);
        }
    });
}

#[test]
fn results_are_in_the_order_of_the_items() {
    let items: Vec<u64> = (0..1_000).collect();
    assert_eq!(for_each_on_all_cores(&items, |item| *item), items);
}

#[test]
fn the_first_number_is_found_on_all_cores() {
    assert_eq!(first_number(1_000, |number| number % 300 == 299), Some(299));
    assert_eq!(first_number(100, |number| number > 99), None);
}
