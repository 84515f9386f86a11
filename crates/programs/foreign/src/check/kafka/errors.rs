//! An error in a log: its sentence, and the part of the log that shows it.

use super::logs::{Entry, Log, Logs, Sighting, offset_of};
use crate::TimeScale;
use crate::check::Check;
use crate::evidence::{Call, Evidence, LogEntry};
use crate::message::excerpt;
use crate::operation::Operation;
use crate::verdict::Fault;
use std::collections::BTreeMap;

/// How many entries are shown on each side of one that the error is about.
const NEIGHBOURS: usize = 2;
/// How many offsets the words for a poll list.
const OFFSETS_LISTED_MAX: usize = 8;

/// The types of error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    InconsistentOffsets,
    Duplicate,
    NeverSent,
    AbortedRead,
    LostWrite,
    Unseen,
    NonmonotonicSend,
    NonmonotonicPoll,
    IntNonmonotonicPoll,
    PollSkip,
    IntPollSkip,
}

/// An error. Operations are places in the history.
pub(super) struct Error<'a> {
    pub(super) kind: Kind,
    key: &'a str,
    /// The operation that shows it.
    pub(super) culprit: usize,
    /// The entry that is wrong, lost or skipped.
    entry: Entry,
    /// The operation that the culprit contradicts; the culprit itself if there is none.
    witness: usize,
    /// The entry that it is compared with; the same if there is none.
    other: Entry,
}

impl Kind {
    /// Its name in Jepsen, which has none for a message that was never sent.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::InconsistentOffsets => "inconsistent-offsets",
            Self::Duplicate => "duplicate",
            Self::NeverSent => "never-sent",
            Self::AbortedRead => "G1a",
            Self::LostWrite => "lost-write",
            Self::Unseen => "unseen",
            Self::NonmonotonicSend => "nonmonotonic-send",
            Self::NonmonotonicPoll => "nonmonotonic-poll",
            Self::IntNonmonotonicPoll => "int-nonmonotonic-poll",
            Self::PollSkip => "poll-skip",
            Self::IntPollSkip => "int-poll-skip",
        }
    }

    fn fault(self) -> Fault {
        match self {
            Self::NeverSent | Self::AbortedRead => Fault::Invented,
            Self::Unseen => Fault::Lost,
            _ => Fault::InconsistentLog,
        }
    }

    /// What is written at its entry.
    fn problem(self) -> &'static str {
        match self {
            Self::InconsistentOffsets => "same offset",
            Self::Duplicate => "stored twice",
            Self::NeverSent => "never sent",
            Self::AbortedRead => "send failed",
            Self::LostWrite => "lost",
            Self::Unseen => "never polled",
            Self::NonmonotonicSend | Self::IntNonmonotonicPoll => "out of order",
            Self::NonmonotonicPoll => "too early",
            Self::PollSkip | Self::IntPollSkip => "skipped",
        }
    }
}

impl<'a> Error<'a> {
    pub(super) fn new(kind: Kind, key: &'a str, culprit: usize, entry: &Entry) -> Self {
        Self { kind, key, culprit, entry: entry.clone(), witness: culprit, other: entry.clone() }
    }

    pub(super) fn against(self, witness: usize, other: Option<&Entry>) -> Self {
        Self { witness, other: other.unwrap_or(&self.entry).clone(), ..self }
    }

    pub(super) fn report(&self, check: &mut Check<'_>, logs: &Logs<'_>) {
        let history = check.history;
        let sentence = self.sentence(history, check.time_scale);
        let text = format!("In the log of key {}, {sentence}", excerpt(self.key));
        let contradicts = Some(self.witness).filter(|witness| *witness != self.culprit);
        let evidence = || self.evidence(history, &logs.by_key[self.key]);
        check.blame_showing(self.kind.fault(), self.culprit, contradicts, text, evidence);
    }

    fn sentence(&self, history: &[Operation], scale: TimeScale) -> String {
        let (culprit, witness) = (&history[self.culprit], &history[self.witness]);
        let (node, client) = (&culprit.node, &culprit.client);
        let (offset, message) = (self.entry.offset, excerpt(&self.entry.message));
        let (other_offset, other_message) = (self.other.offset, excerpt(&self.other.message));
        let verb = if witness.kind() == "send" { "acknowledged" } else { "returned" };
        let witnessed = format!("{} {verb} at {}", witness.node, scale.words(witness.last_us()));
        match self.kind {
            Kind::InconsistentOffsets => format!(
                "{node} puts message {message} at offset {offset}, but that is the offset of \
                 message {other_message}, which {witnessed}. An offset can hold only one message."
            ),
            Kind::Duplicate => format!(
                "{node} puts message {message} at offset {offset}, but it is also at offset \
                 {other_offset}, which {witnessed}. It was sent only once."
            ),
            Kind::NeverSent => format!(
                "{node} returns message {message} at offset {offset}, but no client had sent it."
            ),
            Kind::AbortedRead => format!(
                "{node} returns message {message} at offset {offset}, although {} answered its \
                 send with an error that promises it had no effect.",
                witness.node
            ),
            Kind::LostWrite => format!(
                "message {message} at offset {offset}, which {witnessed}, is lost. No poll ever \
                 returns it, although {node} returns the later offset {other_offset}."
            ),
            Kind::Unseen => format!(
                "no poll ever returns message {message} at offset {offset}, which {witnessed}. \
                 Even the final polls of every node do not."
            ),
            Kind::NonmonotonicSend => format!(
                "{node} gives {client}'s message {message} the offset {offset}, although that \
                 client's earlier message {other_message} has the higher offset {other_offset}."
            ),
            Kind::NonmonotonicPoll => format!(
                "{node} goes back to offset {offset}, although {client} has already polled up to \
                 offset {other_offset}. A poll must begin at the offset that it asks for, or later."
            ),
            Kind::IntNonmonotonicPoll => format!(
                "{node} returns offset {offset} after offset {other_offset} in one poll. The \
                 offsets in a reply must rise."
            ),
            Kind::PollSkip | Kind::IntPollSkip => format!(
                "{node} skips offset {offset} and gives {client} offset {other_offset}. So that \
                 client never sees message {message}, which {witnessed}."
            ),
        }
    }

    fn evidence(&self, history: &[Operation], log: &Log) -> Evidence {
        let mut shown: BTreeMap<&Entry, &Sighting> = BTreeMap::new();
        for entry in [&self.entry, &self.other] {
            shown.extend(log.entries.range(..entry).rev().take(NEIGHBOURS));
            shown.extend(log.entries.range(entry..).take(1 + NEIGHBOURS));
        }
        let are_both_wrong = matches!(self.kind, Kind::InconsistentOffsets | Kind::Duplicate);
        let entry = |(entry, sighting): (&Entry, &Sighting)| LogEntry {
            offset: entry.offset,
            message: excerpt(&entry.message),
            problem: (*entry == self.entry || are_both_wrong && *entry == self.other)
                .then(|| self.kind.problem().to_owned()),
            at_us: history[sighting.operation].last_us(),
        };
        let mut places = vec![self.witness.min(self.culprit), self.witness.max(self.culprit)];
        places.dedup();
        let call = |place: usize| Call {
            is_culprit: place == self.culprit,
            ..Call::of(history, place, &label(&history[place], self.key))
        };
        Evidence::Log {
            key: excerpt(self.key),
            entries: shown.into_iter().map(entry).collect(),
            calls: places.into_iter().map(call).collect(),
        }
    }
}

/// A send or a poll with its result for one key, in a few words.
fn label(operation: &Operation, key: &str) -> String {
    if operation.kind() == "send" {
        let send = format!("send message {}", excerpt(&operation.request["msg"].to_string()));
        return offset_of(operation).map_or(send.clone(), |it| format!("{send} → offset {it}"));
    }
    let polled = operation.polled().filter(|(of, ..)| *of == key);
    let mut offsets: Vec<String> = polled.map(|(_, offset, _)| offset.to_string()).collect();
    if offsets.len() > OFFSETS_LISTED_MAX {
        offsets.splice(OFFSETS_LISTED_MAX - 2..offsets.len() - 1, ["…".to_owned()]);
    }
    let result = match offsets.len() {
        0 => "no messages".to_owned(),
        1 => format!("offset {}", offsets[0]),
        _ => format!("offsets {}", offsets.join(", ")),
    };
    match operation.request["offsets"][key].as_i64() {
        Some(from) => format!("poll from offset {from} → {result}"),
        None => format!("poll → {result}"),
    }
}
