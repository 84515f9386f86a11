//! Spreads work over the cores, with the result that one core would give.

use faultline_code::{note_engine_failure, watch_engine};
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Mutex;
use std::thread;

/// As much as the main thread has on Linux and macOS.
const STACK_BYTES: usize = 8 << 20;

/// Does `work` for each item on up to `threads` cores, and hands the results to `take` in the order
/// of the items. A result in [`ControlFlow::Break`] is the last one that is taken.
pub(crate) fn in_order<Item, Done: Send>(
    items: impl Iterator<Item = Item> + Send,
    threads: usize,
    work: impl Fn(Item) -> ControlFlow<Done, Done> + Sync,
    take: impl FnMut(Done) + Send,
) {
    let items = items.fuse();
    let queue = Queue { items, begun: 0, taken: 0, end: u64::MAX, waiting: BTreeMap::new(), take };
    let queue = Mutex::new(queue);
    let locked = || queue.lock().expect("no other core failed");
    let worker = || {
        loop {
            let Some((number, item)) = locked().next() else { break };
            let result = work(item);
            locked().put(number, result);
        }
    };
    thread::scope(|scope| {
        let spawn = |_| {
            let thread = thread::Builder::new().stack_size(STACK_BYTES);
            // If the system refuses a thread, the others do its share.
            thread.spawn_scoped(scope, move || watch_engine(worker)).ok()
        };
        let others: Vec<_> = (1..threads).filter_map(spawn).collect();
        worker();
        for other in others {
            if let Err(reason) = other.join().expect("no other core failed") {
                note_engine_failure(&reason);
            }
        }
    });
}

/// The items that have not been begun, and the results that wait for an earlier one.
struct Queue<Items, Done, Take> {
    items: Items,
    begun: u64,
    taken: u64,
    /// The number of the first item whose result is not wanted.
    end: u64,
    waiting: BTreeMap<u64, Done>,
    take: Take,
}

impl<Items: Iterator, Done, Take: FnMut(Done)> Queue<Items, Done, Take> {
    fn next(&mut self) -> Option<(u64, Items::Item)> {
        let number = self.begun;
        if number >= self.end {
            return None;
        }
        let item = self.items.next()?;
        self.begun += 1;
        Some((number, item))
    }

    fn put(&mut self, number: u64, result: ControlFlow<Done, Done>) {
        if result.is_break() {
            self.end = self.end.min(number + 1);
        }
        let (ControlFlow::Continue(done) | ControlFlow::Break(done)) = result;
        self.waiting.insert(number, done);
        while self.taken < self.end
            && let Some(done) = self.waiting.remove(&self.taken)
        {
            self.taken += 1;
            (self.take)(done);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    #[test]
    fn results_that_are_ready_early_wait_and_none_is_taken_after_the_last() {
        // One thread stays in item 0 until the other has done items 1 to 4, and is in item 5.
        let meeting = Barrier::new(2);
        let work = |item: u32| {
            if item == 0 || item == 5 {
                meeting.wait();
            }
            match item {
                0 => ControlFlow::Break(item),
                _ => ControlFlow::Continue(item),
            }
        };
        let mut taken = Vec::new();
        in_order(0.., 2, work, |item| taken.push(item));
        assert_eq!(taken, [0]);
    }

    #[test]
    fn any_number_of_threads_gives_the_results_in_order() {
        for threads in [1, 2, 7] {
            let mut taken = Vec::new();
            in_order(0..500, threads, ControlFlow::Continue, |item| taken.push(item));
            assert_eq!(taken, Vec::from_iter(0..500));
        }
    }
}
