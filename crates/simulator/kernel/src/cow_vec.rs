//! A vector that is cheap to clone: clones share what they have in common (copy on write).

use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A vector whose clones share their elements.
///
/// Full chunks of `CHUNK` elements never change and are shared, and so are full pages of chunks.
/// Only the tail, the last page and the list of pages are copied when a clone changes.
/// `clone` takes constant time, `push` amortised constant time.
#[derive(Clone, Debug)]
pub struct CowVec<T, const CHUNK: usize = 64> {
    pages: Rc<Vec<Page<T>>>,
    /// The number of chunks in all pages.
    chunks: usize,
    tail: Rc<Vec<T>>,
}

/// Up to [`PAGE`] chunks; only the last page has fewer.
type Page<T> = Rc<Vec<Rc<[T]>>>;

/// The number of chunks in a full page.
const PAGE: usize = 64;

impl<T, const CHUNK: usize> Default for CowVec<T, CHUNK> {
    fn default() -> Self {
        Self { pages: Rc::new(Vec::new()), chunks: 0, tail: Rc::new(Vec::new()) }
    }
}

impl<T: Clone, const CHUNK: usize> CowVec<T, CHUNK> {
    /// The number of elements.
    #[must_use]
    pub fn len(&self) -> usize {
        self.chunks * CHUNK + self.tail.len()
    }

    /// Whether there are no elements.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.chunks == 0 && self.tail.is_empty()
    }

    /// The element at `index`, from 0.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        match self.chunk(index / CHUNK) {
            Some(chunk) => chunk.get(index % CHUNK),
            None => self.tail.get(index.checked_sub(self.chunks * CHUNK)?),
        }
    }

    /// The last element.
    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Adds an element at the end.
    pub fn push(&mut self, element: T) {
        let tail = Rc::make_mut(&mut self.tail);
        if tail.capacity() == 0 {
            tail.reserve(4);
        }
        tail.push(element);
        if tail.len() == CHUNK {
            let chunk = Rc::from(core::mem::take(tail));
            self.push_chunk(chunk);
        }
    }

    /// Removes everything from index `length` on.
    pub fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        let kept = length / CHUNK;
        if let Some(chunk) = self.chunk(kept) {
            self.tail = Rc::new(chunk[..length % CHUNK].to_vec());
            let pages = Rc::make_mut(&mut self.pages);
            pages.truncate(kept.div_ceil(PAGE));
            if let Some(last) = pages.last_mut().filter(|_| !kept.is_multiple_of(PAGE)) {
                Rc::make_mut(last).truncate(kept % PAGE);
            }
            self.chunks = kept;
        } else {
            Rc::make_mut(&mut self.tail).truncate(length - kept * CHUNK);
        }
    }

    /// The elements from index `start` on, in order.
    pub fn iter_from(&self, start: usize) -> impl Iterator<Item = &T> + '_ {
        // Chained iterators over the chunks are slower wherever they are compiled for size.
        (start..self.len()).map(|index| self.get(index).expect("it is below the length"))
    }

    /// All elements, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> + '_ {
        self.iter_from(0)
    }

    /// The bytes of memory that only this clone uses, and those that it may share with others.
    #[must_use]
    pub fn heap_bytes(&self) -> (usize, usize) {
        let last_page = self.pages.last().map_or(0, |page| page.capacity());
        let own = self.tail.capacity() * size_of::<T>()
            + self.pages.capacity() * size_of::<Page<T>>()
            + last_page * size_of::<Rc<[T]>>();
        (own, self.chunks * (CHUNK * size_of::<T>() + size_of::<Rc<[T]>>()))
    }

    #[inline(always)]
    fn chunk(&self, index: usize) -> Option<&Rc<[T]>> {
        self.pages.get(index / PAGE)?.get(index % PAGE)
    }

    fn push_chunk(&mut self, chunk: Rc<[T]>) {
        let pages = Rc::make_mut(&mut self.pages);
        match pages.last_mut() {
            Some(last) if last.len() < PAGE => Rc::make_mut(last).push(chunk),
            _ => pages.push(Rc::new(alloc::vec![chunk])),
        }
        self.chunks += 1;
    }
}

impl<T: Clone + PartialEq, const CHUNK: usize> PartialEq for CowVec<T, CHUNK> {
    fn eq(&self, other: &Self) -> bool {
        let same_chunk = |(one, two): (&Rc<[T]>, &Rc<[T]>)| Rc::ptr_eq(one, two) || one == two;
        let same_page = |(one, two): (&Page<T>, &Page<T>)| {
            Rc::ptr_eq(one, two) || one.iter().zip(two.iter()).all(same_chunk)
        };
        self.len() == other.len()
            && self.pages.iter().zip(other.pages.iter()).all(same_page)
            && self.tail == other.tail
    }
}

impl<T: Clone + Eq, const CHUNK: usize> Eq for CowVec<T, CHUNK> {}

/// Only of the last elements, which clones do not share: see [`crate::content_bytes`]. Equal
/// vectors have the same ones.
impl<T: Clone + Hash, const CHUNK: usize> Hash for CowVec<T, CHUNK> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        self.tail.hash(state);
    }
}

impl<T: Clone, const CHUNK: usize> FromIterator<T> for CowVec<T, CHUNK> {
    fn from_iter<I: IntoIterator<Item = T>>(elements: I) -> Self {
        let mut vec = Self::default();
        elements.into_iter().for_each(|element| vec.push(element));
        vec
    }
}

impl<T: Clone + Serialize, const CHUNK: usize> Serialize for CowVec<T, CHUNK> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl<'de, T: Clone + Deserialize<'de>, const CHUNK: usize> Deserialize<'de> for CowVec<T, CHUNK> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Vec::<T>::deserialize(deserializer)?.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{KeyedRng, RngPurpose};

    /// After each random operation it is compared with a plain vector.
    #[test]
    fn it_behaves_like_a_vector_and_its_clones_never_change() {
        let mut vec = CowVec::<u64, 4>::default();
        let mut model = Vec::new();
        let mut copies = Vec::new();
        let mut rng = KeyedRng::new(3, RngPurpose::Choose, &[]);
        let below = |rng: &mut KeyedRng, n: usize| {
            usize::try_from(rng.below(n as u64)).expect("below a usize")
        };
        for step in 0..4_000 {
            // Seldom enough that the vector grows over several pages.
            match rng.below(300) {
                0 => {
                    let length = below(&mut rng, model.len() + 2);
                    vec.truncate(length);
                    model.truncate(length);
                }
                1..20 => copies.push((vec.clone(), model.clone())),
                _ => {
                    vec.push(step);
                    model.push(step);
                }
            }
            assert_eq!(vec.len(), model.len());
            assert_eq!(vec.last(), model.last());
            let start = below(&mut rng, model.len() + 1);
            assert!(vec.iter_from(start).eq(&model[start..]));
            assert_eq!(vec.get(start), model.get(start));
        }
        assert!(copies.iter().any(|(copy, _)| copy.len() > 3 * PAGE * 4), "several pages");
        for (copy, model) in copies {
            assert!(copy.iter().eq(&model), "a copy never changes");
            assert_eq!(copy, model.into_iter().collect());
        }
    }
}
