//! What a site keeps in memory and on disk, its timer, and what clients may ask.

use super::item::{Item, Key, Store};
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, ShortText, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// Its database: values and active death certificates.
    pub items: Store,
    /// Dormant death certificates, which take no part in exchanges.
    pub dormant: Store,
    /// How many bytes it has sent since it started.
    pub bytes_sent: u64,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The database, including dormant death certificates.
    pub items: Store,
    /// The number of writes, by which the checker sees whether anything has changed.
    #[serde(skip)]
    pub revision: u32,
}

/// A change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskWrite {
    /// The key.
    pub key: Key,
    /// Its new version; none if a death certificate is discarded.
    pub item: Option<Item>,
}

impl Disk {
    pub(super) fn write(&mut self, write: DiskWrite) {
        self.revision = self.revision.wrapping_add(1);
        match write.item {
            Some(item) => self.items.insert(write.key, item),
            None => self.items.remove(&write.key),
        };
    }
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The next exchange begins.
    #[timer(shown)]
    Round,
}

/// What a client asks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples)]
pub enum Request {
    /// Write a value.
    #[request(fields(key = name(*put), value = value.label()))]
    Put {
        /// The key.
        put: Key,
        /// The value.
        value: Decree,
    },
    /// Delete an item.
    #[request(fields(key = name(*delete)))]
    Delete {
        /// The key.
        delete: Key,
    },
}

/// For each of four keys in turn: two values, then the deletion.
fn sample(count: u32) -> Request {
    // The remainder is below four, so it fits.
    let key = Key((count / 3 % 4) as u16);
    match count % 3 {
        2 => Request::Delete { delete: key },
        _ => Request::Put { put: key, value: Decree::sample(count) },
    }
}

fn examples() -> Vec<Request> {
    // A value is written, and deleted.
    [0, 2].map(sample).into()
}

fn name(key: Key) -> ShortText {
    ShortText::format(format_args!("{key}"))
}

/// The answer to a client. The numbers are the indices in `super::protocol_info::INFO`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
#[repr(u8)]
pub enum ClientAnswer {
    /// The value is stored at this site.
    #[answer(done)]
    Written = 0,
    /// The item is deleted at this site.
    #[answer(done)]
    Deleted = 1,
    /// There is no such key.
    NoKey = 2,
}
