//! The data as their users see them: a number, a value, items and words.

use crate::crdt::{Character, Data, Replica, Stamp};
use crate::shared::causality::incarnation::node_of;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Content, Phrase, Row, Tint};

/// How many entries of the set, or pieces of the text, are shown; and how long a piece may be.
pub(super) const PARTS_MAX: usize = 12;
const LETTERS_MAX: usize = 10;
/// How many characters of the text are looked at.
pub(super) const CHARACTERS_MAX: usize = PARTS_MAX * LETTERS_MAX;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DataType {
    Counter,
    Register,
    Set,
    Text,
}

impl DataType {
    pub(super) fn is_used(self, data: &Data) -> bool {
        match self {
            Self::Counter => !data.counter.up.is_empty() || !data.counter.down.is_empty(),
            Self::Register => data.register.0.is_some(),
            Self::Set => !data.set.entries.is_empty(),
            Self::Text => !data.text.characters.is_empty(),
        }
    }
}

/// The data type that the replicas use; `None` if they use none or several.
pub(super) fn type_in_use(replicas: &[&Replica]) -> Option<DataType> {
    let all = [DataType::Counter, DataType::Register, DataType::Set, DataType::Text];
    let mut used = all.into_iter().filter(|kind| replicas.iter().any(|it| kind.is_used(&it.data)));
    used.next().filter(|_| used.next().is_none())
}

/// The row of a card.
pub(super) fn row(data_type: Option<DataType>, data: &Data) -> Row {
    let (label, cells) = match data_type {
        Some(DataType::Counter) => ("counter", [Cell::new(sum(data), Tint::Plain, true)].into()),
        Some(DataType::Register) => ("register", cells(data)),
        Some(DataType::Set) => ("set", cells(data)),
        Some(DataType::Text) => ("text", cells(data)),
        None => ("data", cells(data)),
    };
    let more = data.set.items().len().saturating_sub(PARTS_MAX);
    Row::disk(label, Content::Cells(cells, more as u64))
}

/// All that a user sees, each part in the colour of its author.
pub(super) fn cells(data: &Data) -> Vec<Cell> {
    let count = DataType::Counter.is_used(data).then(|| Cell::new(sum(data), Tint::Plain, true));
    let words =
        visible_words(data).into_iter().map(|(first, word)| Cell::new(word, tint(first.by), true));
    count.into_iter().chain(value_and_items(data)).chain(words).collect()
}

/// The value of the register, and the first items of the set.
pub(super) fn value_and_items(data: &Data) -> impl Iterator<Item = Cell> {
    let Data { register, set, .. } = data;
    let value = register.0.map(|(stamp, value)| Cell::new(Phrase::of(value), tint(stamp.by), true));
    let items = set.items().into_iter().take(PARTS_MAX).map(|item| {
        let author = set.entries_of(item).first().map_or(Tint::Plain, |entry| tint(entry.by));
        Cell::new(Phrase::of(item), author, true)
    });
    value.into_iter().chain(items)
}

/// The first words of the text, each with the stamp of its first letter.
pub(super) fn visible_words(data: &Data) -> Vec<(Stamp, Phrase)> {
    let letters: Vec<&Character> = data.text.visible().take(CHARACTERS_MAX).collect();
    let all = letters.chunk_by(|one, next| one.id.by == next.id.by).flat_map(words);
    all.map(|word| (word[0].id, spelled(word))).collect()
}

/// Splits characters that belong together into words, each with the spaces after it.
pub(super) fn words<'a, 'b>(
    letters: &'a [&'b Character],
) -> impl Iterator<Item = &'a [&'b Character]> {
    let words = letters.chunk_by(|one, next| one.letter != ' ' || next.letter == ' ');
    words.flat_map(|word| word.chunks(LETTERS_MAX)).filter(|word| word[0].letter != ' ')
}

pub(super) fn spelled(letters: &[&Character]) -> Phrase {
    let word: String = letters.iter().map(|character| character.letter).collect();
    Phrase::text(word.trim().into())
}

/// The name of an entry: its author, and that one's clock.
pub(super) fn tag(stamp: Stamp) -> Phrase {
    Phrase::new("tag").with("author", node_of(stamp.by)).with("clock", stamp.clock)
}

/// The colour of what a replica has written.
pub(super) fn tint(author: NodeId) -> Tint {
    Tint::node(node_of(author))
}

pub(super) fn sum(data: &Data) -> Phrase {
    Phrase::text(format!("{}", data.counter.value()))
}

/// The count of an author that a replica has been told of, and has thrown away.
pub(super) fn lost_count(replicas: &[&Replica], replica: &Replica, author: NodeId) -> Option<u64> {
    let own = replicas.get(author.index())?;
    let has_heard = replica.seen.of(author) >= own.seen.of(author);
    let is_lost = has_heard && !replica.data.counter.up.contains_key(&author);
    own.data.counter.up.get(&author).copied().filter(|_| is_lost)
}
