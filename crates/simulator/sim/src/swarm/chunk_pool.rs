//! Lists that share one pool of memory: a chunk that one list has emptied is used by another.

/// How many items a chunk holds.
const CHUNK_LEN: u32 = 128;
const CHUNK: usize = CHUNK_LEN as usize;
const NO_CHUNK: u32 = u32::MAX;

/// The memory of many first-in, first-out lists, in chunks.
#[derive(Clone)]
pub(super) struct ChunkPool<T> {
    /// [`CHUNK_LEN`] items for each chunk.
    items: Vec<T>,
    /// By chunk: the chunk after it in its list, or among the free ones.
    next: Vec<u32>,
    /// The first free chunk.
    free: u32,
}

/// A list in a [`ChunkPool`]: its first and last chunk. All chunks but the last are full.
#[derive(Clone, Copy)]
pub(super) struct ChunkList {
    head: u32,
    tail: u32,
    pub(super) count: u32,
}

pub(super) const EMPTY_LIST: ChunkList = ChunkList { head: NO_CHUNK, tail: NO_CHUNK, count: 0 };

impl<T: Default> ChunkPool<T> {
    pub(super) fn new() -> Self {
        Self { items: Vec::new(), next: Vec::new(), free: NO_CHUNK }
    }

    #[inline(always)]
    pub(super) fn push(&mut self, list: &mut ChunkList, item: T) {
        let filled = list.count as usize % CHUNK;
        if filled == 0 {
            self.append_chunk(list);
        }
        self.items[list.tail as usize * CHUNK + filled] = item;
        list.count += 1;
    }

    #[cold]
    #[inline(never)]
    fn append_chunk(&mut self, list: &mut ChunkList) {
        let chunk = self.take_free_chunk();
        match list.tail {
            NO_CHUNK => list.head = chunk,
            tail => self.next[tail as usize] = chunk,
        }
        list.tail = chunk;
    }

    fn take_free_chunk(&mut self) -> u32 {
        if self.free != NO_CHUNK {
            let chunk = self.free;
            self.free = self.next[chunk as usize];
            self.next[chunk as usize] = NO_CHUNK;
            return chunk;
        }
        let chunks = self.next.len();
        if self.next.capacity() == chunks {
            // A quarter more, not twice as much: this is most of the memory of a swarm.
            let more = (chunks / 4).max(64);
            self.next.reserve_exact(more);
            self.items.reserve_exact(more * CHUNK);
        }
        self.next.push(NO_CHUNK);
        self.items.resize_with((chunks + 1) * CHUNK, T::default);
        u32::try_from(chunks).expect("memory holds fewer than 2³² chunks")
    }

    /// The items in the first `chunks` chunks of a list, and the rest, as two lists to be read.
    /// Nothing may be pushed to them.
    pub(super) fn split(&self, list: ChunkList, chunks: u32) -> [ChunkList; 2] {
        let first = ChunkList { count: list.count.min(chunks * CHUNK_LEN), ..list };
        let mut rest = ChunkList { count: list.count - first.count, ..list };
        for _ in 0..first.count.div_ceil(CHUNK_LEN) {
            rest.head = self.next[rest.head as usize];
        }
        [first, rest]
    }

    /// The items of a list, chunk by chunk.
    pub(super) fn chunks(&self, list: ChunkList) -> impl Iterator<Item = &[T]> {
        let (mut chunk, mut left) = (list.head as usize, list.count as usize);
        std::iter::from_fn(move || {
            let items = (left > 0).then(|| &self.items[chunk * CHUNK..][..left.min(CHUNK)])?;
            chunk = self.next[chunk] as usize;
            left -= items.len();
            Some(items)
        })
    }

    /// Moves the items of the first chunk to `into`. The chunk is the next to be used again, while
    /// it is still in the processor's cache. `false` if the list is empty.
    #[inline]
    pub(super) fn take_chunk(&mut self, list: &mut ChunkList, into: &mut Vec<T>) -> bool {
        self.take_chunk_where(list, into, |_| true)
    }

    /// Like [`ChunkPool::take_chunk`], but drops the items that are not wanted.
    #[inline(always)]
    pub(super) fn take_chunk_where(
        &mut self,
        list: &mut ChunkList,
        into: &mut Vec<T>,
        mut wanted: impl FnMut(&T) -> bool,
    ) -> bool {
        if list.count == 0 {
            return false;
        }
        let chunk = list.head as usize;
        let count = list.count.min(CHUNK_LEN);
        let from = chunk * CHUNK;
        for item in &mut self.items[from..from + count as usize] {
            if wanted(item) {
                into.push(std::mem::take(item));
            }
        }
        let next = std::mem::replace(&mut self.next[chunk], self.free);
        self.free = list.head;
        *list = ChunkList { head: next, count: list.count - count, ..*list };
        true
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.items.capacity() * size_of::<T>() + self.next.capacity() * size_of::<u32>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_split_list_has_the_same_items_in_the_same_order() {
        let (mut pool, mut list, mut other) = (ChunkPool::new(), EMPTY_LIST, EMPTY_LIST);
        for item in 0..1_000_u32 {
            pool.push(&mut list, item);
            pool.push(&mut other, item + 5_000);
        }
        let (mut seen, mut rest) = (Vec::<u32>::new(), list);
        while rest.count > 0 {
            let [first, more] = pool.split(rest, 3);
            assert_eq!(first.count, rest.count.min(3 * CHUNK_LEN));
            seen.extend(pool.chunks(first).flatten());
            rest = more;
        }
        assert!(seen.into_iter().eq(0..1_000));
        assert_eq!(pool.split(rest, 3).map(|part| part.count), [0, 0]);
    }
}
