//! Finds the number of a value by its hash. The caller keeps the values and compares them.

use alloc::vec;
use alloc::vec::Vec;
use core::hash::Hasher;

/// The table grows one shard at a time, so growing takes neither long nor twice the memory.
const SHARDS: usize = 256;
const SLOTS_MIN: usize = 4;
const EMPTY: Slot = Slot { hash: 0, number: u32::MAX };

/// A hash table of numbers, with linear probing.
pub(crate) struct Index {
    shards: Vec<Shard>,
    slots: usize,
}

#[derive(Clone)]
struct Shard {
    slots: Vec<Slot>,
    len: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Slot {
    hash: u32,
    number: u32,
}

/// A quick hash of 64 bits, also where addresses have 32.
#[derive(Default)]
pub(crate) struct Mixer(u64);

impl Index {
    pub(crate) fn new() -> Self {
        let shard = Shard { slots: vec![EMPTY; SLOTS_MIN], len: 0 };
        Self { shards: vec![shard; SHARDS], slots: SHARDS * SLOTS_MIN }
    }

    /// The number of the value that `equals` recognises. If there is none, `new` is inserted.
    /// Equal hashes alone decide nothing: the protocols hash only a part of their collections.
    #[inline]
    pub(crate) fn find_or_insert(
        &mut self,
        hash: u64,
        new: usize,
        equals: impl Fn(usize) -> bool,
    ) -> Option<u32> {
        let shard = &mut self.shards[(hash >> 56) as usize % SHARDS];
        let (hash, mask) = (hash as u32, shard.slots.len() - 1);
        let mut place = hash as usize & mask;
        while shard.slots[place] != EMPTY {
            let slot = shard.slots[place];
            if slot.hash == hash && equals(slot.number as usize) {
                return Some(slot.number);
            }
            place = (place + 1) & mask;
        }
        shard.slots[place] = Slot { hash, number: new as u32 };
        shard.len += 1;
        if shard.len * 5 > shard.slots.len() * 4 - 4 {
            self.slots += shard.slots.len();
            shard.double();
        }
        None
    }

    pub(crate) fn bytes(&self) -> usize {
        self.slots * size_of::<Slot>()
    }
}

impl Shard {
    #[cold]
    fn double(&mut self) {
        let mask = self.slots.len() * 2 - 1;
        let old = core::mem::replace(&mut self.slots, vec![EMPTY; mask + 1]);
        for slot in old.into_iter().filter(|slot| *slot != EMPTY) {
            let mut place = slot.hash as usize & mask;
            while self.slots[place] != EMPTY {
                place = (place + 1) & mask;
            }
            self.slots[place] = slot;
        }
    }
}

impl Mixer {
    /// 2^64 divided by the golden ratio.
    const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;

    pub(crate) fn of<T: Copy + Into<u64>>(words: &[T]) -> u64 {
        let mut mixer = Self(Self::FACTOR);
        words.iter().for_each(|word| mixer.write_u64((*word).into()));
        mixer.finish()
    }
}

impl Hasher for Mixer {
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u8(*byte));
    }

    fn write_u8(&mut self, word: u8) {
        self.write_u64(word.into());
    }

    fn write_u32(&mut self, word: u32) {
        self.write_u64(word.into());
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn write_u64(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(23) ^ word).wrapping_mul(Self::FACTOR);
    }

    fn finish(&self) -> u64 {
        self.0 ^ (self.0 >> 32)
    }
}

/// The memory that a vector has allocated for its elements.
pub(crate) fn allocated<T>(vector: &Vec<T>) -> usize {
    vector.capacity() * size_of::<T>()
}
