//! All states that were reached, in the order of their discovery. That list is also the queue.

use crate::index::{Index, Mixer};
use alloc::vec::Vec;

/// States lie in pages of so many words, so that growing copies nothing.
const PAGE: usize = 1 << 16;
/// Before a state come its length and the two halves of its parent's address.
const HEADER: usize = 3;

/// A set of states. The address of a state is the position of its header; the first has 0.
pub(crate) struct States {
    pages: Vec<Vec<u16>>,
    index: Index,
}

impl States {
    /// Addresses have 32 bits, which is enough for this much memory.
    pub(crate) const BYTES_MAX: u64 = 8_000_000_000;

    pub(crate) fn new() -> Self {
        Self { pages: Vec::new(), index: Index::new() }
    }

    /// Adds a state, and returns whether it is new.
    #[inline]
    pub(crate) fn insert(&mut self, state: &[u16], parent: Option<u32>) -> bool {
        if self.pages.last().is_none_or(|page| page.len() + HEADER + state.len() >= PAGE) {
            self.pages.push(Vec::with_capacity(PAGE));
        }
        let last = self.pages.len() - 1;
        let address = last * PAGE + self.pages[last].len();
        let equals = |known| words(&self.pages, known) == state;
        if self.index.find_or_insert(Mixer::of(state), address, equals).is_some() {
            return false;
        }
        let (page, parent) = (&mut self.pages[last], parent.unwrap_or(u32::MAX));
        page.extend_from_slice(&[state.len() as u16, parent as u16, (parent >> 16) as u16]);
        page.extend_from_slice(state);
        true
    }

    pub(crate) fn get(&self, address: u32) -> &[u16] {
        words(&self.pages, address as usize)
    }

    /// The state from which this one was first reached.
    pub(crate) fn parent(&self, address: u32) -> Option<u32> {
        let header = &self.pages[address as usize / PAGE][address as usize % PAGE..];
        Some(u32::from(header[1]) | (u32::from(header[2]) << 16)).filter(|it| *it != u32::MAX)
    }

    /// The state that was discovered after this one.
    pub(crate) fn after(&self, address: u32) -> Option<u32> {
        let end = address as usize + HEADER + self.get(address).len();
        let page = end / PAGE;
        if end % PAGE < self.pages[page].len() {
            return Some(end as u32);
        }
        self.pages.get(page + 1)?.first().map(|_| ((page + 1) * PAGE) as u32)
    }

    pub(crate) fn bytes(&self) -> usize {
        self.pages.len() * PAGE * size_of::<u16>() + self.index.bytes()
    }
}

fn words(pages: &[Vec<u16>], address: usize) -> &[u16] {
    let record = &pages[address / PAGE][address % PAGE..];
    &record[HEADER..][..usize::from(record[0])]
}
