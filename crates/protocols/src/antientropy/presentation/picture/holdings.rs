//! What each site held of the keys that are shown, and from when on.

use super::{KEYS_SHOWN, Moment, store, tint, tint_of};
use crate::antientropy::item::{Item, Key};
use crate::antientropy::protocol_info::note;
use crate::shared::presentation::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// The notes by which a site changes what it holds.
const CHANGES: [u8; 9] = [
    note::WRITES,
    note::DELETES,
    note::DELETES_WITHOUT_CERTIFICATE,
    note::TAKES,
    note::TAKES_CERTIFICATE,
    note::TAKES_EARLIER,
    note::DISCARDS_CERTIFICATE,
    note::KEEPS_DORMANT,
    note::AWAKENS_CERTIFICATE,
];
/// How many of the latest ones are read.
pub(super) const CHANGES_MAX: usize = 256;

/// What a site has of a key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Held {
    Nothing,
    /// A value, with its colour.
    Value(Value, Tint),
    Certificate,
    Dormant,
}

impl Held {
    pub(super) fn of(item: &Item) -> Self {
        item.value.map_or(Self::Certificate, |value| Self::Value(value.into(), tint(item)))
    }

    pub(super) fn look(self, key: Key) -> Option<Cell> {
        let (words, tint) = match self {
            Self::Nothing => return None,
            Self::Value(value, tint) => (holds(key, value), tint),
            Self::Certificate => (Phrase::new("certificate"), Tint::Plain),
            Self::Dormant => (Phrase::new("dormant-certificate"), Tint::Hue(1)),
        };
        Some(Cell::new(words, tint, true))
    }
}

pub(super) fn holds(key: impl Into<Value>, value: Value) -> Phrase {
    Phrase::new("holds").with("key", key).with("value", value)
}

/// What a site has of each key that is shown.
pub(super) type Holdings = [Held; KEYS_SHOWN];
const EMPTY: Holdings = [Held::Nothing; KEYS_SHOWN];

/// A site changes what it holds of one key.
pub(super) struct Change {
    pub(super) cause: Noted,
    pub(super) key: Key,
    pub(super) held: Held,
    /// All that it holds afterwards.
    pub(super) holdings: Holdings,
}

/// The latest changes of these keys, the earliest first.
pub(super) fn changes(moment: &Moment<'_>, keys: &[Key]) -> Vec<Change> {
    let (notes, mut all) = (moment.notes(&CHANGES), Vec::new());
    for &cause in newest(&notes, CHANGES_MAX) {
        let place = keys.iter().position(|key| cause.value("key") == (*key).into());
        let Some(place) = place else { continue };
        let (mut holdings, value) = (at(&all, cause.node, cause.time), cause.value("value"));
        let of_sender = all.iter().rev().filter(|it| Some(it.cause.node) == cause.node_id("from"));
        let mut offers = of_sender.map(|earlier| earlier.holdings[place]);
        let held = match cause.kind {
            // A value keeps the colour that it had at its sender.
            note::WRITES | note::TAKES => offers
                .find(|offer| matches!(offer, Held::Value(offered, _) if *offered == value))
                .unwrap_or(Held::Value(value, tint_of(value, cause.node))),
            // This note does not name the value: it is the sender's last one that differs.
            note::TAKES_EARLIER => offers
                .find(|offer| matches!(offer, Held::Value(..)) && *offer != holdings[place])
                .unwrap_or(Held::Nothing),
            note::DELETES | note::TAKES_CERTIFICATE | note::AWAKENS_CERTIFICATE => {
                Held::Certificate
            }
            note::KEEPS_DORMANT => Held::Dormant,
            _ => Held::Nothing,
        };
        holdings[place] = held;
        all.push(Change { cause, key: keys[place], held, holdings });
    }
    all
}

/// What a site held at a time.
pub(super) fn at(changes: &[Change], site: NodeId, time: Time) -> Holdings {
    let last = changes.iter().rfind(|it| it.cause.node == site && it.cause.time <= time);
    last.map_or(EMPTY, |change| change.holdings)
}

/// What a site holds at this moment.
pub(super) fn present(moment: &Moment<'_>, site: NodeId, keys: &[Key]) -> Holdings {
    let mut holdings = EMPTY;
    for (held, key) in holdings.iter_mut().zip(keys) {
        let is_dormant = moment.memory(site).is_some_and(|node| node.dormant.contains_key(key));
        let otherwise = if is_dormant { Held::Dormant } else { Held::Nothing };
        *held = store(moment, site).get(key).map_or(otherwise, Held::of);
    }
    holdings
}

/// Holdings in words and one colour. Two keys together have a colour of their own.
pub(super) fn look(holdings: Holdings, keys: &[Key]) -> Option<Cell> {
    let cells = holdings.iter().zip(keys).filter_map(|(held, key)| held.look(*key));
    let mut cells: Vec<Cell> = cells.collect();
    if cells.len() < 2 {
        return cells.pop();
    }
    Some(Cell::new(Phrase::list(cells.into_iter().map(|cell| cell.text)), Tint::Good, true))
}
