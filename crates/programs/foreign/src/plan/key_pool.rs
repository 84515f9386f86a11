//! The keys of logs and transactions. As in Elle, each key of the pool is chosen twice as often as
//! the one before, so some keys are contended and others quiet.

use faultline_kernel::KeyedRng;

/// A key further than this from the most frequent one would never be chosen.
const KEYS_MAX: u64 = 64;

/// The keys that are in use.
#[derive(Clone, Debug)]
pub(super) struct KeyPool {
    /// The most frequent key comes first.
    slots: Vec<Slot>,
    next_key: u64,
    writes_max: u64,
}

#[derive(Clone, Debug)]
struct Slot {
    key: u64,
    writes: u64,
}

impl KeyPool {
    pub(super) fn new(key_count: u64, writes_max: u64) -> Self {
        let key_count = key_count.max(1);
        let keys = (0..key_count).rev().take(KEYS_MAX as usize);
        let slots = keys.map(|key| Slot { key, writes: 0 }).collect();
        Self { slots, next_key: key_count, writes_max: writes_max.max(1) }
    }

    /// A key to read.
    pub(super) fn read(&self, rng: &mut KeyedRng) -> u64 {
        self.slots[self.choose(rng)].key
    }

    /// A key to write, and a value that was never written to it. A full key gives way to a new one.
    pub(super) fn write(&mut self, rng: &mut KeyedRng) -> (u64, u64) {
        let place = self.choose(rng);
        let slot = &mut self.slots[place];
        if slot.writes == self.writes_max {
            *slot = Slot { key: self.next_key, writes: 0 };
            self.next_key += 1;
        }
        slot.writes += 1;
        (slot.key, slot.writes)
    }

    fn choose(&self, rng: &mut KeyedRng) -> usize {
        // Half of all words end in no zero, a quarter in one, and so on.
        rng.word().trailing_zeros() as usize % self.slots.len()
    }
}
