//! The text. A character goes behind another one, not to a place with a number: if others type in
//! front of it, the number would be wrong, and the character is still the same.

use super::update::Stamp;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// A text: a replicated growable array, RGA (Roh and others 2011).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct RgaText {
    /// All characters that were ever typed, in their order.
    pub characters: Vec<Character>,
    /// Those that were deleted. Others may still type behind them.
    pub deleted: BTreeSet<Stamp>,
}

/// A character.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Character {
    /// When and where it was typed. This is also its name.
    pub id: Stamp,
    /// The character behind which it was typed; `None` at the beginning.
    pub behind: Option<Stamp>,
    /// The character itself.
    pub letter: char,
}

impl RgaText {
    /// The characters that can be read.
    pub(super) fn visible(&self) -> impl Iterator<Item = &Character> {
        self.characters.iter().filter(|character| !self.deleted.contains(&character.id))
    }

    /// Types characters one behind the other. Each has a stamp of its own.
    pub(super) fn insert(&mut self, first: Stamp, mut behind: Option<Stamp>, text: &str) {
        for (clock, letter) in (first.clock..).zip(text.chars()) {
            let id = Stamp { clock, ..first };
            self.insert_character(Character { id, behind, letter });
            behind = Some(id);
        }
    }

    /// If others have typed at the same place, the later character goes first. Whatever is behind a
    /// character is later than it, so this also skips what they have typed behind theirs.
    fn insert_character(&mut self, new: Character) {
        let place_of = |id: Stamp| self.characters.iter().position(|known| known.id == id);
        let start = match new.behind {
            None => 0,
            Some(behind) => match place_of(behind) {
                Some(place) => place + 1,
                // Only if updates are applied before their causes.
                None => return,
            },
        };
        let later = self.characters[start..].iter().take_while(|other| other.id > new.id).count();
        self.characters.insert(start + later, new);
    }

    pub(super) fn delete(&mut self, characters: &[Stamp]) {
        self.deleted.extend(characters);
    }

    pub(super) fn merge(&mut self, other: &Self) {
        self.deleted.extend(&other.deleted);
        if self.characters == other.characters {
            return;
        }
        // Both are in the same order. Where they differ, the later character goes first.
        let mut merged = Vec::with_capacity(self.characters.len().max(other.characters.len()));
        let (mut own, mut others) = (self.characters.as_slice(), other.characters.as_slice());
        while let (Some(one), Some(another)) = (own.first(), others.first()) {
            merged.push(if one.id >= another.id { *one } else { *another });
            own = &own[usize::from(one.id >= another.id)..];
            others = &others[usize::from(another.id >= one.id)..];
        }
        merged.extend(own.iter().chain(others));
        self.characters = merged;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::String;
    use faultline_kernel::NodeId;

    fn read(text: &RgaText) -> String {
        text.visible().map(|character| character.letter).collect()
    }

    fn stamp(clock: u64, by: u32) -> Stamp {
        Stamp { clock, by: NodeId(by) }
    }

    #[test]
    fn words_typed_at_the_same_place_are_not_mixed() {
        let mut one = RgaText::default();
        one.insert(stamp(1, 0), None, "ad");
        let mut other = one.clone();
        one.insert(stamp(3, 0), Some(stamp(1, 0)), "xyz");
        other.insert(stamp(3, 1), Some(stamp(1, 0)), "uv");
        other.delete(&[stamp(2, 0)]);
        let before = one.clone();
        one.merge(&other);
        other.merge(&before);
        assert_eq!((read(&one), &one), ("auvxyz".into(), &other));
    }

    #[test]
    fn a_character_can_be_typed_behind_a_deleted_one() {
        let mut one = RgaText::default();
        one.insert(stamp(1, 0), None, "abc");
        let mut other = one.clone();
        one.delete(&[stamp(2, 0)]);
        other.insert(stamp(4, 1), Some(stamp(2, 0)), "x");
        one.merge(&other);
        assert_eq!(read(&one), "axc");
    }
}
