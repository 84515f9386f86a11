//! A hierarchical timing wheel (Varghese and Lauck, 1987): one bucket for each microsecond of the
//! current window of time, one for each of the next 1,023 windows, and a map for what is further
//! ahead. Adding and taking an event cost the same however many there are.
//!
//! When time enters a window, its events are distributed over the buckets of its microseconds. The
//! two levels keep the number of lists that grow at a time small, so that their last chunks stay in
//! the processor's cache. With a bucket for each microsecond of the whole wheel, nearly every push
//! would wait for memory.

use super::chunk_pool::{ChunkList, ChunkPool, EMPTY_LIST};
use super::node_bits::BitSet;
use super::packed_events::{PackedMessage, PackedTimer, offset_in_window};
use faultline_kernel::{NodeId, Time};
use std::collections::BTreeMap;

/// The length of a window in microseconds: an offset in it fits in a byte.
const WINDOW_MICROS: u64 = 1 << 8;
/// How many windows the wheel has, with the current one.
const WINDOWS: u64 = 1 << 10;

/// The index of a bucket.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "there are fewer than 2,000 buckets")]
const fn to_index(bucket: u64) -> usize {
    bucket as usize
}

/// The events of one microsecond, or of one window.
#[derive(Clone, Copy)]
pub(super) struct Bucket {
    pub(super) messages: ChunkList,
    pub(super) timers: ChunkList,
}

pub(super) const EMPTY_BUCKET: Bucket = Bucket { messages: EMPTY_LIST, timers: EMPTY_LIST };

impl Bucket {
    pub(super) fn count(self) -> u64 {
        u64::from(self.messages.count) + u64::from(self.timers.count)
    }
}

/// The messages and first timers to come.
pub(super) struct TimingWheel<M> {
    pub(super) messages: ChunkPool<Option<PackedMessage<M>>>,
    pub(super) timers: ChunkPool<PackedTimer>,
    /// One for each microsecond of the current window, then one for each window of the wheel.
    buckets: Vec<Bucket>,
    /// Which buckets are not empty.
    occupied: BitSet,
    /// By number: the windows beyond the wheel. An event stays here after the wheel has reached its
    /// window, so the events here were added before those in the bucket of the same window.
    overflow: BTreeMap<u64, Bucket>,
    /// The number of the current window.
    window: u64,
    /// Chunks that are being distributed; kept so that their memory is used again.
    message_chunk: Vec<Option<PackedMessage<M>>>,
    timer_chunk: Vec<PackedTimer>,
}

impl<M> TimingWheel<M> {
    pub(super) fn new() -> Self {
        let buckets = to_index(WINDOW_MICROS + WINDOWS);
        Self {
            messages: ChunkPool::new(),
            timers: ChunkPool::new(),
            buckets: vec![EMPTY_BUCKET; buckets],
            occupied: BitSet(vec![0; buckets / 64]),
            overflow: BTreeMap::new(),
            window: 0,
            message_chunk: Vec::new(),
            timer_chunk: Vec::new(),
        }
    }

    #[inline(always)]
    pub(super) fn push_message(&mut self, at: Time, from: NodeId, to: NodeId, message: M) {
        let packed = Some(PackedMessage::new(at, from, to, message));
        let Some(index) = self.bucket_index(at) else {
            let bucket = self.overflow.entry(at.0 / WINDOW_MICROS).or_insert(EMPTY_BUCKET);
            return self.messages.push(&mut bucket.messages, packed);
        };
        let list = &mut self.buckets[index].messages;
        if list.count == 0 {
            self.occupied.0[index / 64] |= 1 << (index % 64);
        }
        self.messages.push(list, packed);
    }

    #[inline(always)]
    pub(super) fn push_timer(&mut self, at: Time, node: NodeId) {
        let timer = PackedTimer::new(node, at);
        let Some(index) = self.bucket_index(at) else {
            let bucket = self.overflow.entry(at.0 / WINDOW_MICROS).or_insert(EMPTY_BUCKET);
            return self.timers.push(&mut bucket.timers, timer);
        };
        let list = &mut self.buckets[index].timers;
        if list.count == 0 {
            self.occupied.0[index / 64] |= 1 << (index % 64);
        }
        self.timers.push(list, timer);
    }

    /// The index of the bucket for a time, unless that is beyond the wheel.
    #[inline]
    fn bucket_index(&self, at: Time) -> Option<usize> {
        let ahead = (at.0 / WINDOW_MICROS).wrapping_sub(self.window);
        debug_assert!(
            ahead <= u64::MAX / WINDOW_MICROS,
            "no event is added to a window that is over"
        );
        match ahead {
            0 => Some(usize::from(offset_in_window(at))),
            1..WINDOWS => Some(to_index(WINDOW_MICROS + at.0 / WINDOW_MICROS % WINDOWS)),
            _ => None,
        }
    }

    /// The time of the next event, if that is not after `bound`. Otherwise a time after `bound`
    /// before which there is no event. The caller adds no event before the returned time or
    /// `bound`, whichever is earlier.
    pub(super) fn next(&mut self, bound: Time) -> Option<Time> {
        loop {
            let micros = &self.occupied.0[..(WINDOW_MICROS / 64) as usize];
            if let Some(word) = micros.iter().position(|word| *word != 0) {
                let offset = word as u64 * 64 + u64::from(micros[word].trailing_zeros());
                return Some(Time(self.window * WINDOW_MICROS + offset));
            }
            let overflow = self.overflow.keys().next().copied();
            let window = self.next_window().into_iter().chain(overflow).min()?;
            let start = Time(window * WINDOW_MICROS);
            if start > bound {
                return Some(start);
            }
            self.enter_window(window);
        }
    }

    /// The next window of the wheel that is not empty.
    fn next_window(&self) -> Option<u64> {
        let (first, words) = ((WINDOW_MICROS / 64) as usize, (WINDOWS / 64) as usize);
        let start = (self.window + 1) % WINDOWS;
        for step in 0..=words {
            let word = (start as usize / 64 + step) % words;
            let mut occupied = self.occupied.0[first + word];
            // The first word is looked at again at the end, for the bits before the start.
            let before = (1 << (start % 64)) - 1;
            match step {
                0 => occupied &= !before,
                _ if step == words => occupied &= before,
                _ => {}
            }
            if occupied != 0 {
                let bit = word as u64 * 64 + u64::from(occupied.trailing_zeros());
                return Some(self.window + 1 + (bit + WINDOWS - start) % WINDOWS);
            }
        }
        None
    }

    /// Makes a window the current one, and distributes its events over its microseconds.
    fn enter_window(&mut self, window: u64) {
        self.window = window;
        let bucket = to_index(WINDOW_MICROS + window % WINDOWS);
        self.occupied.0[bucket / 64] &= !(1 << (bucket % 64));
        let bucket = std::mem::replace(&mut self.buckets[bucket], EMPTY_BUCKET);
        let Self {
            messages, timers, buckets, occupied, message_chunk, timer_chunk, overflow, ..
        } = self;
        for bucket in overflow.remove(&window).into_iter().chain([bucket]) {
            let offset_in_window = |packed: &Option<PackedMessage<M>>| {
                packed.as_ref().map_or(0, PackedMessage::offset_in_window)
            };
            distribute(
                messages,
                bucket.messages,
                message_chunk,
                offset_in_window,
                (buckets, occupied),
                |bucket| &mut bucket.messages,
            );
            let offset_in_window = |timer: &PackedTimer| timer.offset_in_window();
            distribute(
                timers,
                bucket.timers,
                timer_chunk,
                offset_in_window,
                (buckets, occupied),
                |it| &mut it.timers,
            );
        }
    }

    /// Takes out the events of `now`, which is not after [`TimingWheel::next`]. The lists of the
    /// bucket are still in [`TimingWheel::messages`] and [`TimingWheel::timers`].
    pub(super) fn take(&mut self, now: Time) -> Bucket {
        if now.0 / WINDOW_MICROS != self.window {
            self.enter_window(now.0 / WINDOW_MICROS);
        }
        let index = usize::from(offset_in_window(now));
        self.occupied.0[index / 64] &= !(1 << (index % 64));
        std::mem::replace(&mut self.buckets[index], EMPTY_BUCKET)
    }

    /// The events in the first `chunks` chunks of both lists, and the rest (see
    /// [`ChunkPool::split`]).
    pub(super) fn split(&self, bucket: Bucket, chunks: u32) -> [Bucket; 2] {
        let [messages, more_messages] = self.messages.split(bucket.messages, chunks);
        let [timers, more_timers] = self.timers.split(bucket.timers, chunks);
        [Bucket { messages, timers }, Bucket { messages: more_messages, timers: more_timers }]
    }

    /// Bytes for messages, for timers, and for the wheel itself.
    pub(super) fn heap_bytes(&self) -> [usize; 3] {
        let wheel = self.buckets.capacity() * size_of::<Bucket>() + self.occupied.heap_bytes();
        let overflow = self.overflow.len() * (size_of::<Bucket>() + size_of::<u64>());
        let chunks = self.message_chunk.capacity() * size_of::<Option<PackedMessage<M>>>()
            + self.timer_chunk.capacity() * size_of::<PackedTimer>();
        [self.messages.heap_bytes(), self.timers.heap_bytes(), wheel + overflow + chunks]
    }
}

/// Moves the events of a window to the buckets of their microseconds.
fn distribute<T: Default>(
    pool: &mut ChunkPool<T>,
    mut list: ChunkList,
    chunk: &mut Vec<T>,
    offset_in_window: impl Fn(&T) -> u8,
    (buckets, occupied): (&mut [Bucket], &mut BitSet),
    list_of: impl Fn(&mut Bucket) -> &mut ChunkList,
) {
    let index = |event: &T| usize::from(offset_in_window(event));
    let mut all = pool.chunks(list).flatten().map(index);
    let Some(first) = all.next() else { return };
    occupied.0[first / 64] |= 1 << (first % 64);
    // Where latency is constant and all timers have one period, a window often has a single
    // microsecond with events. Its list is taken over as it is.
    let is_single = all.all(|index| index == first);
    drop(all);
    let single = list_of(&mut buckets[first]);
    if is_single && single.count == 0 {
        *single = list;
        return;
    }
    while pool.take_chunk(&mut list, chunk) {
        for event in chunk.drain(..) {
            let index = index(&event);
            occupied.0[index / 64] |= 1 << (index % 64);
            pool.push(list_of(&mut buckets[index]), event);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{KeyedRng, RngPurpose};

    type Due = (u64, Vec<u32>, Vec<u32>);

    fn take_next(wheel: &mut TimingWheel<u32>) -> Option<Due> {
        let (mut messages, mut timers) = (Vec::new(), Vec::new());
        let at = wheel.next(Time(u64::MAX))?;
        let mut bucket = wheel.take(at);
        let seen = wheel.messages.chunks(bucket.messages).flatten().flatten();
        let seen: Vec<u32> = seen.map(|packed| packed.message).collect();
        while wheel.messages.take_chunk(&mut bucket.messages, &mut messages) {}
        while wheel.timers.take_chunk(&mut bucket.timers, &mut timers) {}
        let messages = messages.into_iter().flatten().map(|packed| {
            assert_eq!((packed.from().0, packed.to().0), (packed.message, packed.message / 2));
            packed.message
        });
        let messages: Vec<u32> = messages.collect();
        assert_eq!(seen, messages);
        Some((at.0, messages, timers.into_iter().map(|timer| timer.node().0).collect()))
    }

    fn push_message(wheel: &mut TimingWheel<u32>, at: u64, number: u32) {
        wheel.push_message(Time(at), NodeId(number), NodeId(number / 2), number);
    }

    #[test]
    fn events_come_out_at_their_times_in_the_order_in_which_they_were_added() {
        let mut wheel = TimingWheel::new();
        let mut expected: BTreeMap<u64, (Vec<u32>, Vec<u32>)> = BTreeMap::new();
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        let mut now = 0;
        for number in 0..20_000_u32 {
            let scales = [3, 900, 5_000, 300_000, 2_000_000];
            let scale = scales[usize::try_from(rng.below(5)).expect("it is below five")];
            let at = now + 1 + rng.below(scale);
            if rng.chance(500_000) {
                push_message(&mut wheel, at, number);
                expected.entry(at).or_default().0.push(number);
            } else {
                wheel.push_timer(Time(at), NodeId(number));
                expected.entry(at).or_default().1.push(number);
            }
            if rng.chance(300_000) {
                let (at, (messages, timers)) = expected.pop_first().expect("it is not empty");
                assert_eq!(take_next(&mut wheel), Some((at, messages, timers)));
                now = at;
            }
        }
        for (at, (messages, timers)) in expected {
            assert_eq!(take_next(&mut wheel), Some((at, messages, timers)));
        }
        assert_eq!(take_next(&mut wheel), None);
    }

    #[test]
    fn events_beyond_the_wheel_come_before_later_ones_of_the_same_time() {
        for (first, then) in [(vec![9_000, 9_000], 9_000), (vec![9_000, 9_001], 9_000)] {
            let mut wheel = TimingWheel::new();
            for (number, at) in (0..).zip(&first) {
                push_message(&mut wheel, *at, number);
                wheel.push_timer(Time(*at), NodeId(number));
            }
            assert_eq!(wheel.next(Time(9_000)), Some(Time(9_000)));
            // Its window is the current one now. Another message is added for the same time.
            push_message(&mut wheel, then, 7);
            let count = first.iter().filter(|at| **at == then).count();
            let numbers: Vec<u32> = (0..2).take(count).collect();
            let messages = [&numbers[..], &[7]].concat();
            assert_eq!(take_next(&mut wheel), Some((then, messages, numbers)));
        }
    }

    #[test]
    fn an_event_can_be_added_before_one_that_is_after_the_bound() {
        let mut wheel = TimingWheel::new();
        for at in [9_000, 700_000] {
            push_message(&mut wheel, at, 1);
            let next = wheel.next(Time(3_000)).expect("it is not empty");
            assert!(next > Time(3_000) && next <= Time(at), "{next}");
            push_message(&mut wheel, 4_000, 2);
            assert_eq!(take_next(&mut wheel), Some((4_000, vec![2], vec![])));
            if at == 9_000 {
                assert_eq!(take_next(&mut wheel), Some((9_000, vec![1], vec![])));
                wheel = TimingWheel::new();
            }
        }
        assert_eq!(take_next(&mut wheel), Some((700_000, vec![1], vec![])));
    }

    #[test]
    fn an_event_added_for_the_present_comes_out_at_once() {
        let mut wheel = TimingWheel::new();
        push_message(&mut wheel, 90_000, 1);
        for now in [5_000, 5_001, 80_000] {
            push_message(&mut wheel, now, 2);
            assert_eq!(wheel.take(Time(now)).messages.count, 1, "{now}");
        }
    }

    #[test]
    fn memory_is_used_again() {
        let mut wheel = TimingWheel::new();
        let mut before = 0;
        for round in 0..50_u64 {
            for number in 0..10_000 {
                push_message(&mut wheel, round * 10_000 + 1 + u64::from(number) % 5_000, number);
            }
            while take_next(&mut wheel).is_some() {}
            let [messages, ..] = wheel.heap_bytes();
            assert!(round == 0 || messages == before, "{round}");
            before = messages;
        }
    }
}
