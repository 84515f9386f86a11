//! What clients can ask, and how a replica makes an update of it.

use super::replica::Data;
use super::update::{Change, Stamp};
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::{KeyedRng, ProtocolAnswer, ProtocolRequest};
use serde::{Deserialize, Serialize};

/// What a client wants.
///
/// A scenario writes `{ increment = 1 }`, `{ decrement = 1 }`, `{ write = "Rome" }`,
/// `{ insert = "milk" }`, `{ discard = "milk" }`, `{ type = "big", at = 4 }` or
/// `{ erase = 3, at = 4 }`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples)]
pub enum Request {
    /// The counter goes up.
    #[request(fields(amount = increment))]
    Increment {
        /// By so much.
        increment: u32,
    },
    /// The counter goes down.
    #[request(fields(amount = decrement))]
    Decrement {
        /// By so much.
        decrement: u32,
    },
    /// The register gets a new value.
    #[request(fields(value = write))]
    Write {
        /// The value.
        write: Decree,
    },
    /// The set gets an item.
    #[request(fields(item = insert))]
    Add {
        /// The item.
        insert: Decree,
    },
    /// The set loses an item.
    #[request(fields(item = discard))]
    Remove {
        /// The item.
        discard: Decree,
    },
    /// Characters are typed.
    Type {
        /// The characters.
        #[serde(rename = "type")]
        text: Decree,
        /// How many characters are before them.
        at: u32,
    },
    /// Characters are erased.
    #[request(fields(count = erase, at))]
    Erase {
        /// How many.
        erase: u32,
        /// How many characters are before them.
        at: u32,
    },
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The replica has made the update. The others may not know it yet.
    #[answer(done)]
    Done,
    /// There is nothing to remove.
    NotThere,
}

impl Request {
    /// The update that this replica has to make; `None` if nothing would change.
    pub(super) fn prepare(self, data: &Data) -> Option<Change> {
        Some(match self {
            Self::Increment { increment } => Change::Increment { amount: increment },
            Self::Decrement { decrement } => Change::Decrement { amount: decrement },
            Self::Write { write } => Change::Write { value: write },
            Self::Add { insert } => Change::Add { item: insert },
            Self::Remove { discard } => {
                let entries = data.set.entries_of(discard);
                (!entries.is_empty()).then_some(Change::Remove { item: discard, entries })?
            }
            Self::Type { text, at } => {
                let behind = data.text.visible().take(at as usize).last();
                Change::Insert { behind: behind.map(|character| character.id), text }
            }
            Self::Erase { erase, at } => {
                let erased = data.text.visible().skip(at as usize).take(erase as usize);
                let characters: Vec<Stamp> = erased.map(|character| character.id).collect();
                (!characters.is_empty()).then_some(Change::Delete { characters })?
            }
        })
    }

    /// All requests of a run are about the same data type, so that they meet.
    pub(super) fn random(mood: u64, rng: &mut KeyedRng) -> Self {
        let word = Decree::random(rng);
        let (removes, number) = (rng.below(3) == 0, 1 + rng.below_u32(3));
        let at = rng.below_u32(20);
        match (mood % 4, removes) {
            (0, false) => Self::Increment { increment: number },
            (0, true) => Self::Decrement { decrement: number },
            (1, _) => Self::Write { write: word },
            (2, false) => Self::Add { insert: word },
            (2, true) => Self::Remove { discard: word },
            (_, false) => Self::Type { text: word, at },
            (_, true) => Self::Erase { erase: number, at },
        }
    }
}

/// An item for the shopping list.
fn sample(count: u32) -> Request {
    let item = |number| Decree::one_of(&["milk", "bread", "eggs", "tea", "salt", "rice"], number);
    // Every third one removes what was added before it.
    match count % 3 {
        2 => Request::Remove { discard: item(count - 1) },
        _ => Request::Add { insert: item(count) },
    }
}

fn examples() -> Vec<Request> {
    let word = |text| Decree::new(text).expect("it is short");
    Vec::from([
        Request::Add { insert: word("milk") },
        Request::Remove { discard: word("milk") },
        Request::Increment { increment: 1 },
        Request::Decrement { decrement: 1 },
        Request::Write { write: word("Rome") },
        Request::Type { text: word("cat"), at: 0 },
        Request::Erase { erase: 1, at: 0 },
    ])
}
