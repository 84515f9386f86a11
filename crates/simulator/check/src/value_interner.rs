//! Values as numbers. A text that was appended to shares the text before it.

use crate::fixed_hasher::FixedMap;
use std::collections::BTreeMap;

/// The number of a value. Equal values have equal numbers.
pub(crate) type ValueId = u32;

/// The number of a text that may be appended.
pub(crate) type PieceId = u32;

const NONE: u32 = u32::MAX;
/// The base of the polynomial hash of a text.
const HASH_BASE: u64 = 0x9e37_79b9_7f4a_7c15;

/// All values of one key's history, and those that the search makes by appending.
#[derive(Clone, Debug, Default)]
pub(crate) struct ValueInterner {
    values: Vec<ValueEntry>,
    /// Values that are only compared, by their JSON.
    opaque_values: BTreeMap<String, ValueId>,
    pieces: Vec<Piece>,
    known_pieces: BTreeMap<Box<str>, PieceId>,
    appended: FixedMap<(ValueId, PieceId), ValueId>,
    /// By length and hash: the last value with both. [`ValueEntry::next`] leads to the others.
    texts: FixedMap<(u64, u64), ValueId>,
}

/// A value: a piece of text alone, or behind another value.
#[derive(Clone, Copy, Debug)]
struct ValueEntry {
    before: ValueId,
    piece: PieceId,
    length: u64,
    hash: u64,
    next: ValueId,
}

#[derive(Clone, Debug)]
struct Piece {
    text: Box<str>,
    hash: u64,
    /// `HASH_BASE` to the power of its length.
    power: u64,
}

impl ValueInterner {
    /// An interner that holds the numbers below `count` as opaque values.
    pub(crate) fn with_opaque(count: usize) -> Self {
        let mut values = Self::default();
        for id in 0..count {
            values.opaque(&id.to_string());
        }
        values
    }

    /// The number of a value that is only compared, given as JSON.
    pub(crate) fn opaque(&mut self, written: &str) -> ValueId {
        if let Some(known) = self.opaque_values.get(written) {
            return *known;
        }
        let id = number(self.values.len());
        // No text has this length, so none is equal to it.
        self.values.push(ValueEntry {
            before: NONE,
            piece: 0,
            length: u64::MAX,
            hash: 0,
            next: NONE,
        });
        self.opaque_values.insert(written.to_owned(), id);
        id
    }

    /// The number of a text.
    pub(crate) fn text(&mut self, text: &str) -> ValueId {
        let piece = self.piece(text);
        let Piece { hash, .. } = self.pieces[piece as usize];
        let length = text.len() as u64;
        self.intern(ValueEntry { before: NONE, piece, length, hash, next: NONE })
    }

    /// The number of a text to be appended.
    pub(crate) fn piece(&mut self, text: &str) -> PieceId {
        if let Some(known) = self.known_pieces.get(text) {
            return *known;
        }
        let mut piece = Piece { text: text.into(), hash: 0, power: 1 };
        for byte in text.bytes() {
            piece.hash = piece.hash.wrapping_mul(HASH_BASE).wrapping_add(u64::from(byte) + 1);
            piece.power = piece.power.wrapping_mul(HASH_BASE);
        }
        let id = number(self.pieces.len());
        self.known_pieces.insert(text.into(), id);
        self.pieces.push(piece);
        id
    }

    /// How many values there are; their numbers are below this one.
    pub(crate) fn count(&self) -> usize {
        self.values.len()
    }

    /// The number of a text after a piece is appended to it.
    pub(crate) fn append(&mut self, before: ValueId, piece: PieceId) -> ValueId {
        if let Some(known) = self.appended.get(&(before, piece)) {
            return *known;
        }
        let ValueEntry { length, hash, .. } = self.values[before as usize];
        let Piece { text, hash: own, power } = &self.pieces[piece as usize];
        let length = length + text.len() as u64;
        let hash = hash.wrapping_mul(*power).wrapping_add(*own);
        let id = self.intern(ValueEntry { before, piece, length, hash, next: NONE });
        self.appended.insert((before, piece), id);
        id
    }

    /// Whether the text `whole`, which the history names, begins with the text `start`.
    pub(crate) fn starts_with(&self, whole: ValueId, start: ValueId) -> bool {
        let whole = self.values[whole as usize];
        let whole = self.pieces[whole.piece as usize].text.as_bytes();
        let mut start = start;
        // Compared from the end: that is where two texts that were appended to usually differ.
        while let Some(value) = self.values.get(start as usize) {
            let piece = self.pieces[value.piece as usize].text.as_bytes();
            let Ok(end) = usize::try_from(value.length) else {
                return false;
            };
            if whole.get(..end).is_none_or(|whole| !whole.ends_with(piece)) {
                return false;
            }
            start = value.before;
        }
        true
    }

    /// The bytes of a piece.
    pub(crate) fn piece_text(&self, piece: PieceId) -> &[u8] {
        self.pieces[piece as usize].text.as_bytes()
    }

    /// The bytes of a text that the history names.
    pub(crate) fn named_text(&self, whole: ValueId) -> &[u8] {
        self.piece_text(self.values[whole as usize].piece)
    }

    /// The length and hash of a value. Equal texts have equal ones.
    pub(crate) fn length_and_hash(&self, value: ValueId) -> (u64, u64) {
        let ValueEntry { length, hash, .. } = self.values[value as usize];
        (length, hash)
    }

    /// The length and hash of each beginning of a text that the history names, the empty one first.
    pub(crate) fn prefixes(&self, whole: ValueId) -> impl Iterator<Item = (u64, u64)> {
        let bytes = self.pieces[self.values[whole as usize].piece as usize].text.bytes();
        let longer = |so_far: &mut (u64, u64), byte: u8| {
            let (length, hash) = *so_far;
            let hash = hash.wrapping_mul(HASH_BASE).wrapping_add(u64::from(byte) + 1);
            *so_far = (length + 1, hash);
            Some(*so_far)
        };
        std::iter::once((0, 0)).chain(bytes.scan((0, 0), longer))
    }

    /// The number of this text, which may have been put together from other pieces before.
    fn intern(&mut self, value: ValueEntry) -> ValueId {
        let first = self.texts.get(&(value.length, value.hash)).copied().unwrap_or(NONE);
        let mut known = first;
        while known != NONE {
            let same = self.bytes(&value).eq(self.bytes(&self.values[known as usize]));
            if same {
                return known;
            }
            known = self.values[known as usize].next;
        }
        let id = number(self.values.len());
        self.texts.insert((value.length, value.hash), id);
        self.values.push(ValueEntry { next: first, ..value });
        id
    }

    fn bytes(&self, value: &ValueEntry) -> impl Iterator<Item = u8> {
        let before = |value: &ValueEntry| self.values.get(value.before as usize).copied();
        let chain = std::iter::successors(Some(*value), before);
        let mut pieces: Vec<&str> =
            chain.map(|value| &*self.pieces[value.piece as usize].text).collect();
        pieces.reverse();
        pieces.into_iter().flat_map(str::bytes)
    }
}

fn number(place: usize) -> u32 {
    u32::try_from(place).expect("a check takes fewer steps than there are numbers")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_however_it_was_put_together() {
        let mut values = ValueInterner::default();
        let [a, bc, ab, c, d] = ["a", "bc", "ab", "c", "d"].map(|text| values.piece(text));
        let empty = values.text("");
        let one = values.append(empty, a);
        assert_eq!(one, values.text("a"));
        let one = values.append(one, bc);
        let other = values.append(empty, ab);
        assert_ne!(one, values.append(other, d));
        assert_eq!(one, values.append(other, c));
        assert_eq!(one, values.text("abc"));
        let (long, wrong) = (values.text("abcd"), values.append(other, d));
        assert!(values.starts_with(long, one) && values.starts_with(long, empty));
        assert!(!values.starts_with(long, wrong) && !values.starts_with(one, long));
        let prefixes: Vec<_> = values.prefixes(long).collect();
        assert_eq!(prefixes.len(), 5);
        assert_eq!(
            [prefixes[0], prefixes[3]],
            [empty, one].map(|text| values.length_and_hash(text))
        );
    }

    #[test]
    fn an_opaque_value_is_equal_to_itself_alone() {
        let mut values = ValueInterner::default();
        let (text, one) = (values.text("1"), values.opaque("1"));
        assert_ne!(text, one);
        assert_eq!(one, values.opaque("1"));
        assert_ne!(one, values.opaque("2"));
    }
}
