//! The rules that a log must keep. Each gives the errors that it finds, without words.

use super::errors::{Error, Kind};
use super::logs::{Entry, Log, Logs, offset_of};
use crate::operation::{Operation, Outcome};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// All errors of a history. Without a final poll, a message at the end of a log may only be late.
pub(super) fn errors<'a>(
    history: &'a [Operation],
    logs: &Logs<'a>,
    last_final_poll: Option<usize>,
) -> Vec<Error<'a>> {
    let mut rules = Rules { history, logs, errors: Vec::new() };
    for (key, log) in &logs.by_key {
        rules.one_message_at_each_offset(key, log);
        rules.polled_messages_were_sent(key, log);
        rules.acknowledged_messages_are_polled(key, log, last_final_poll);
    }
    rules.sends_of_a_client_rise();
    rules.polls_go_on_without_gaps();
    rules.errors
}

struct Rules<'a, 'b> {
    history: &'a [Operation],
    logs: &'b Logs<'a>,
    errors: Vec<Error<'a>>,
}

impl<'a> Rules<'a, '_> {
    /// No offset has two messages, and no message has two offsets.
    fn one_message_at_each_offset(&mut self, key: &'a str, log: &Log) {
        let mut before: Option<&Entry> = None;
        let mut first_of_message: BTreeMap<&str, &Entry> = BTreeMap::new();
        for entry in log.entries.keys() {
            if let Some(other) = before.filter(|other| other.offset == entry.offset) {
                self.disagreement(Kind::InconsistentOffsets, key, log, [other, entry]);
            }
            let first = *first_of_message.entry(&entry.message).or_insert(entry);
            if first != entry {
                self.disagreement(Kind::Duplicate, key, log, [first, entry]);
            }
            before = Some(entry);
        }
    }

    /// Blames the later of the two replies.
    fn disagreement(&mut self, kind: Kind, key: &'a str, log: &Log, mut entries: [&Entry; 2]) {
        entries.sort_by_key(|entry| self.history[log.entries[*entry].operation].last_us());
        let [earlier, later] = entries.map(|entry| log.entries[entry].operation);
        let error = Error::new(kind, key, later, entries[1]);
        self.errors.push(error.against(earlier, Some(entries[0])));
    }

    /// A poll returns no message whose send has failed, or had not begun.
    fn polled_messages_were_sent(&mut self, key: &'a str, log: &Log) {
        for (entry, sighting) in &log.entries {
            let Some(poll) = sighting.poll else { continue };
            let had_begun = |it: &usize| self.history[*it].asked_us <= self.history[poll].last_us();
            match log.messages[&entry.message].send.filter(had_begun) {
                None => self.errors.push(Error::new(Kind::NeverSent, key, poll, entry)),
                Some(send) if self.history[send].outcome() == Outcome::Failed => {
                    let error = Error::new(Kind::AbortedRead, key, poll, entry);
                    self.errors.push(error.against(send, None));
                }
                Some(_) => {}
            }
        }
    }

    /// A message that no poll returns is lost if one has returned a later offset, and else unseen.
    fn acknowledged_messages_are_polled(
        &mut self,
        key: &'a str,
        log: &Log,
        last_poll: Option<usize>,
    ) {
        // The nearest entry at or after this one that a poll has returned.
        let mut polled: Option<(&Entry, usize)> = None;
        for (entry, sighting) in log.entries.iter().rev() {
            polled = sighting.poll.map(|poll| (entry, poll)).or(polled);
            // Two messages at one offset are an error already.
            let is_contested = log.between(entry.offset, entry.offset.saturating_add(1)).nth(1);
            if log.messages[&entry.message].poll.is_some() || is_contested.is_some() {
                continue;
            }
            let error = match (polled, last_poll) {
                (Some((later, poll)), _) => Error::new(Kind::LostWrite, key, poll, entry)
                    .against(sighting.operation, Some(later)),
                (None, Some(poll)) => {
                    Error::new(Kind::Unseen, key, poll, entry).against(sighting.operation, None)
                }
                (None, None) => continue,
            };
            self.errors.push(error);
        }
    }

    fn sends_of_a_client_rise(&mut self) {
        let mut last: BTreeMap<(&str, &str), (usize, Entry)> = BTreeMap::new();
        for (place, send) in self.history.iter().enumerate().filter(|it| it.1.kind() == "send") {
            let (Some(key), Some(offset)) = (send.request["key"].as_str(), offset_of(send)) else {
                continue;
            };
            let entry = Entry { offset, message: send.request["msg"].to_string() };
            if let Some((earlier, before)) =
                last.insert((&send.client, key), (place, entry.clone()))
                && offset < before.offset
                && self.history[earlier].last_us() <= send.asked_us
            {
                let error = Error::new(Kind::NonmonotonicSend, key, place, &entry);
                self.errors.push(error.against(earlier, Some(&before)));
            }
        }
    }

    /// Within a poll, and from one poll of a client to its next, each message is the one after the
    /// last. As in Jepsen, the first poll of a key may begin anywhere.
    fn polls_go_on_without_gaps(&mut self) {
        let mut positions = Positions::default();
        for (place, operation) in self.history.iter().enumerate() {
            positions.before(operation);
            for (key, offset, message) in operation.polled() {
                let entry = Entry { offset, message: message.to_string() };
                if let Some((poll, last)) = positions.advance(operation, key, place, &entry) {
                    self.follows(key, (poll, &last), (place, &entry));
                }
            }
        }
    }

    fn follows(&mut self, key: &'a str, last: (usize, &Entry), next: (usize, &Entry)) {
        let ((last_poll, last), (poll, next)) = (last, next);
        let is_internal = last_poll == poll;
        let error = if next.offset <= last.offset {
            let kind = if is_internal { Kind::IntNonmonotonicPoll } else { Kind::NonmonotonicPoll };
            Error::new(kind, key, poll, next).against(last_poll, Some(last))
        } else {
            let mut between = self.logs.by_key[key].between(last.offset + 1, next.offset);
            let Some((skipped, sighting)) = between.next() else { return };
            let kind = if is_internal { Kind::IntPollSkip } else { Kind::PollSkip };
            Error::new(kind, key, poll, skipped).against(sighting.operation, Some(next))
        };
        self.errors.push(error);
    }
}

/// The last message of each key that each client has polled from each node, with the poll.
#[derive(Default)]
struct Positions<'a>(BTreeMap<(&'a str, &'a str), LastByKey<'a>>);

type LastByKey<'a> = BTreeMap<&'a str, (usize, Entry)>;

impl<'a> Positions<'a> {
    /// Forgets the keys in which the client does not go on from its last message. A history of
    /// Jepsen does not have the offsets that a poll asks for, but it has the assignments.
    fn before(&mut self, operation: &'a Operation) {
        let positions = self.0.entry((&operation.client, &operation.node)).or_default();
        let request = &operation.request;
        match (operation.kind(), request["offsets"].as_object(), request["keys"].as_array()) {
            ("poll", Some(asked), _) => positions.retain(|key, (_, last)| {
                asked.get(*key).and_then(Value::as_i64).is_some_and(|from| from > last.offset)
            }),
            ("list_committed_offsets", _, Some(keys)) if operation.result().is_some() => {
                let assigned: BTreeSet<&str> = keys.iter().filter_map(Value::as_str).collect();
                positions.retain(|key, _| assigned.contains(key));
            }
            _ => {}
        }
    }

    /// Moves on to this entry, and gives the one before.
    fn advance(
        &mut self,
        poll: &'a Operation,
        key: &'a str,
        place: usize,
        entry: &Entry,
    ) -> Option<(usize, Entry)> {
        self.0.entry((&poll.client, &poll.node)).or_default().insert(key, (place, entry.clone()))
    }
}
