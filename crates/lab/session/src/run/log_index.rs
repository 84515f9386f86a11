//! Where in a log the events are that pictures ask for, so that no frame reads the whole log.

use crate::run::news::KnownNews;
use crate::run::past_messages::{PastMessages, PastViews};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Round;
use faultline_sim::{EventKind, Log, Record};

/// The lists of events: one for each kind of note, then these kinds, the milestones, the actions,
/// the overflows, the other losses, and then one for the deliveries at each node.
const NOTE_KINDS: usize = 256;
const OTHER_KINDS: [EventKind; 5] = [
    EventKind::Input,
    EventKind::Request,
    EventKind::Answer,
    EventKind::ClientTimeout,
    EventKind::Broken,
];
const MILESTONES: usize = NOTE_KINDS + OTHER_KINDS.len();
const ACTIONS: usize = MILESTONES + 1;
const OVERFLOWS: usize = ACTIONS + 1;
const LOSSES: usize = OVERFLOWS + 1;
const DELIVERIES: usize = LOSSES + 1;

/// An index of a log. It is made when a picture first needs it, and then grows with the log.
#[derive(Default)]
pub struct LogIndex {
    lists: Vec<Vec<u32>>,
    /// For each event, the first sending of a message that it has caused; or `u32::MAX`.
    first_sends: Vec<u32>,
    /// The checksum of the events so far. A log can be cut and then go on in another way.
    digest: u64,
    pub(super) messages: PastMessages,
    pub(super) views: PastViews,
    pub(super) news: KnownNews,
    /// One for each kind of timer.
    timers: Vec<Timeouts>,
}

/// The events in which timers of one kind ran out.
#[derive(Clone, Default)]
struct Timeouts {
    events: Vec<u32>,
    /// Each round with its first event.
    rounds: Vec<(u32, Round)>,
}

impl Timeouts {
    fn add(&mut self, event: u32, record: &Record, log: &Log) {
        self.events.push(event);
        if self.rounds.last().is_none_or(|(first, _)| record.cause >= *first) {
            let is_forced = log.get(record.cause).is_some_and(|it| it.kind() == EventKind::Input);
            self.rounds.push((event, Round { start: record.time, is_forced }));
        }
    }
}

fn list_of(kind: EventKind, subkind: u8) -> Option<usize> {
    match kind {
        EventKind::Note => Some(subkind.into()),
        _ => OTHER_KINDS.iter().position(|it| *it == kind).map(|place| NOTE_KINDS + place),
    }
}

impl LogIndex {
    pub(crate) fn catch_up(&mut self, log: &Log) {
        let mut known = self.first_sends.len() as u32;
        if self.lists.is_empty() || known > log.len() || log.digest(known) != self.digest {
            self.lists = vec![Vec::new(); DELIVERIES];
            self.first_sends.clear();
            self.timers.clear();
            (self.messages, self.views, self.news) = Default::default();
            known = 0;
        } else if known == log.len() {
            return;
        }
        for (event, record) in (known..).zip(log.iter_from(known)) {
            self.first_sends.push(u32::MAX);
            match (record.kind(), record.mark()) {
                (EventKind::Note, Some(_)) => self.lists[MILESTONES].push(event),
                (EventKind::Input | EventKind::Request, Some(_)) => self.lists[ACTIONS].push(event),
                _ => {}
            }
            if let Some(list) = list_of(record.kind(), record.subkind()) {
                self.lists[list].push(event);
            } else if record.is_overflow() {
                self.lists[OVERFLOWS].push(event);
            } else if record.kind() == EventKind::Lost {
                self.lists[LOSSES].push(event);
            } else if record.kind() == EventKind::Deliver {
                let list = DELIVERIES + record.node as usize;
                self.lists.resize(self.lists.len().max(list + 1), Vec::new());
                self.lists[list].push(event);
            } else if record.kind() == EventKind::Timer {
                let kind = usize::from(record.subkind());
                self.timers.resize(self.timers.len().max(kind + 1), Timeouts::default());
                self.timers[kind].add(event, record, log);
            } else if record.kind() == EventKind::Send
                && let Some(first) = self.first_sends.get_mut(record.cause as usize)
            {
                *first = event.min(*first);
            }
        }
        self.digest = log.digest(log.len());
    }

    /// The events of a kind before `end`. Only notes are told apart by their subkinds.
    pub fn events(&self, kind: EventKind, subkind: u8, end: u32) -> &[u32] {
        list_of(kind, subkind).map_or(&[], |list| self.before(list, end))
    }

    /// The notes before `end` that are marked on the timeline.
    pub fn milestones(&self, end: u32) -> &[u32] {
        self.before(MILESTONES, end)
    }

    /// The inputs before `end`, and the requests that are not part of a steady load.
    pub fn actions(&self, end: u32) -> &[u32] {
        self.before(ACTIONS, end)
    }

    /// The losses before `end` that a full queue caused.
    pub fn overflows(&self, end: u32) -> &[u32] {
        self.before(OVERFLOWS, end)
    }

    /// All other losses before `end`.
    pub(crate) fn losses(&self, end: u32) -> &[u32] {
        self.before(LOSSES, end)
    }

    /// The deliveries at a node before `end`.
    pub fn deliveries(&self, node: NodeId, end: u32) -> &[u32] {
        self.before(DELIVERIES + node.index(), end)
    }

    /// The events before `end` in which a timer of this kind ran out.
    pub(crate) fn timeouts(&self, kind: usize, end: u32) -> &[u32] {
        let events = self.timers.get(kind).map_or(&[][..], |timeouts| &timeouts.events);
        &events[..events.partition_point(|event| *event < end)]
    }

    /// The rounds of a kind of timer that began before `end`.
    pub(crate) fn rounds(&self, kind: usize, end: u32) -> Vec<Round> {
        let rounds = self.timers.get(kind).map_or(&[][..], |timeouts| &timeouts.rounds);
        rounds.iter().take_while(|(first, _)| *first < end).map(|(_, round)| *round).collect()
    }

    fn before(&self, list: usize, end: u32) -> &[u32] {
        let list = self.lists.get(list).map_or(&[][..], Vec::as_slice);
        &list[..list.partition_point(|event| *event < end)]
    }

    /// The first sending of a message that an event has caused; `u32::MAX` if there is none.
    pub fn first_send_caused_by(&self, cause: u32) -> u32 {
        self.first_sends.get(cause as usize).copied().unwrap_or(u32::MAX)
    }
}
