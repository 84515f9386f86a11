//! The logs, as far as the replies to sends and polls reveal them.

use crate::operation::Operation;
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::RangeBounds;

/// The log of each key.
pub(super) struct Logs<'a> {
    pub(super) by_key: BTreeMap<&'a str, Log>,
}

/// What is known of one key.
#[derive(Default)]
pub(super) struct Log {
    /// Every message that some reply puts at an offset. In a sound log no two have the same offset.
    pub(super) entries: BTreeMap<Entry, Sighting>,
    /// What became of each message, by its JSON.
    pub(super) messages: BTreeMap<String, Message>,
}

/// A message at an offset.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Entry {
    pub(super) offset: i64,
    /// As JSON.
    pub(super) message: String,
}

/// The reply that first put a message at an offset. Operations are places in the history.
#[derive(Clone, Copy)]
pub(super) struct Sighting {
    pub(super) operation: usize,
    /// The first poll that has returned it there.
    pub(super) poll: Option<usize>,
}

/// The send of a message, and the first poll that has returned it at any offset.
#[derive(Default)]
pub(super) struct Message {
    pub(super) send: Option<usize>,
    pub(super) poll: Option<usize>,
}

impl<'a> Logs<'a> {
    pub(super) fn of(history: &'a [Operation]) -> Self {
        let mut logs = Self { by_key: BTreeMap::new() };
        let mut by_end: Vec<usize> = (0..history.len()).collect();
        by_end.sort_by_key(|place| history[*place].last_us());
        for place in by_end {
            let operation = &history[place];
            match operation.kind() {
                "send" => logs.add_send(place, operation),
                "poll" => operation.polled().for_each(|(key, offset, message)| {
                    logs.by_key.entry(key).or_default().add_polled(place, offset, message);
                }),
                _ => {}
            }
        }
        logs
    }

    fn add_send(&mut self, place: usize, send: &'a Operation) {
        let Some(key) = send.request["key"].as_str() else { return };
        let (log, message) = (self.by_key.entry(key).or_default(), send.request["msg"].to_string());
        log.messages.entry(message.clone()).or_default().send = Some(place);
        if let Some(offset) = offset_of(send) {
            let sighting = Sighting { operation: place, poll: None };
            log.entries.entry(Entry { offset, message }).or_insert(sighting);
        }
    }
}

impl Log {
    fn add_polled(&mut self, poll: usize, offset: i64, message: &Value) {
        let message = message.to_string();
        self.messages.entry(message.clone()).or_default().poll.get_or_insert(poll);
        let sighting = Sighting { operation: poll, poll: None };
        self.entries.entry(Entry { offset, message }).or_insert(sighting).poll.get_or_insert(poll);
    }

    /// The entries from one offset up to another, without the latter.
    pub(super) fn between(
        &self,
        from: i64,
        to: i64,
    ) -> impl DoubleEndedIterator<Item = (&Entry, &Sighting)> {
        self.entries.range(offsets(from, to.max(from)))
    }
}

fn offsets(from: i64, to: i64) -> impl RangeBounds<Entry> {
    let start = |offset| Entry { offset, message: String::new() };
    start(from)..start(to)
}

/// The offset with which a send was acknowledged.
pub(super) fn offset_of(send: &Operation) -> Option<i64> {
    send.result()?["offset"].as_i64()
}
