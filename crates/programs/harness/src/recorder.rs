//! Makes the recording of a test, within the limits of the format.
//!
//! When space runs out it first shortens bodies, then leaves out logs, then the messages between
//! servers, and at last everything. Each of these is told in a remark.

use crate::address::Address;
use crate::clock::seconds;
use faultline_foreign::recording::{
    Action, BYTES_MAX, Class, EVENTS_MAX, Event, NAME_BYTES_MAX, NODES_MAX, Node, Recording,
    TEXT_BYTES_MAX, shortened,
};
use faultline_foreign::{ServiceKind, Verdict};
use serde_json::Value;
use std::collections::BTreeMap;

/// How many bytes an event has in the file at most, without its texts.
const EVENT_BYTES: usize = 120;
/// How many bytes of a body are kept when space is short.
const SHORT_BODY_BYTES: usize = 60;

/// What is left out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Omission {
    Logs,
    LongBodies,
    ServerMessages,
    Everything,
    Clients,
}

/// The recording so far.
pub(crate) struct Recorder {
    events: Vec<Event>,
    /// At most how many bytes they have in the file.
    bytes: usize,
    /// How many percent of the space are taken.
    percent: usize,
    node_names: Vec<String>,
    /// The services and clients that have taken part, in that order of time.
    others: Vec<Address>,
    places: BTreeMap<Address, u32>,
    /// Since when each is left out.
    omissions: BTreeMap<Omission, u64>,
}

impl Recorder {
    pub(crate) fn new(node_names: &[String]) -> Self {
        let (places, omissions) = (BTreeMap::new(), BTreeMap::new());
        let (events, others, node_names) = (Vec::new(), Vec::new(), node_names.to_vec());
        Self { events, bytes: 0, percent: 0, node_names, others, places, omissions }
    }

    /// Returns the number of the event, for [`Self::arrive`].
    pub(crate) fn send(
        &mut self,
        at_us: u64,
        [from, to]: [Address; 2],
        kind: &str,
        body: &str,
    ) -> Option<usize> {
        let has_client = from.is_client() || to.is_client();
        if !self.has_space(at_us, Omission::Everything, 99)
            || !(has_client || self.has_space(at_us, Omission::ServerMessages, 85))
        {
            return None;
        }
        let (node, to) = (self.place(at_us, from)?, self.place(at_us, to)?);
        let is_whole = body.len() <= SHORT_BODY_BYTES
            || self.bytes < BYTES_MAX / 4
            || self.has_space(at_us, Omission::LongBodies, 0);
        let text = shortened(body, if is_whole { TEXT_BYTES_MAX } else { SHORT_BODY_BYTES });
        let kind = shortened(if kind.is_empty() { "message" } else { kind }, NAME_BYTES_MAX);
        let bytes = escaped_bytes(&text) + escaped_bytes(&kind);
        self.push(at_us, Action::Send { node, to, kind, text, arrives_us: None }, bytes);
        Some(self.events.len() - 1)
    }

    pub(crate) fn arrive(&mut self, event: Option<usize>, at_us: u64) {
        if let Some(Action::Send { arrives_us, .. }) = event.map(|it| &mut self.events[it].action) {
            *arrives_us = Some(at_us);
        }
    }

    pub(crate) fn keeps_logs(&mut self, at_us: u64) -> bool {
        self.has_space(at_us, Omission::Logs, 20)
    }

    pub(crate) fn log(&mut self, at_us: u64, node: usize, text: &str) {
        if self.keeps_logs(at_us) {
            let text = shortened(text, TEXT_BYTES_MAX);
            let bytes = escaped_bytes(&text);
            self.push(at_us, Action::Log { node: node as u32, text }, bytes);
        }
    }

    pub(crate) fn operation(&mut self, at_us: u64, client: Address, mut line: Value) {
        if line.to_string().len() > TEXT_BYTES_MAX {
            line["value"] = faultline_foreign::excerpt(&line["value"].to_string()).into();
        }
        if self.has_space(at_us, Omission::Everything, 99)
            && let Some(node) = self.place(at_us, client)
        {
            let bytes = line.to_string().len();
            self.push(at_us, Action::Operation { node, line }, bytes);
        }
    }

    pub(crate) fn fault(&mut self, at_us: u64, action: Action) {
        if self.has_space(at_us, Omission::Everything, 99) {
            let bytes = if let Action::Cut { links } = &action { 10 * links.len() } else { 0 };
            self.push(at_us, action, bytes);
        }
    }

    /// What it lacks, a sentence each.
    pub(crate) fn remarks(&self) -> Vec<String> {
        let remark = |(omission, since_us): (&Omission, &u64)| {
            let what = match omission {
                Omission::Logs => "lacks what the nodes wrote to their standard error",
                Omission::LongBodies => "has only the beginnings of long messages",
                Omission::ServerMessages => {
                    "lacks the messages between nodes and those of services"
                }
                Omission::Everything => "is full, so nothing more is recorded",
                Omission::Clients => "lacks some clients, because there are too many",
            };
            format!("From {} on the recording {what}.", seconds(*since_us))
        };
        self.omissions.iter().map(remark).collect()
    }

    pub(crate) fn finish(self, title: &str, verdict: Verdict, remarks: Vec<String>) -> Recording {
        let node = |address: Address| {
            let class = match address {
                Address::Node(_) => Class::Server,
                Address::Service(_) => Class::Service,
                Address::Client(_) => Class::Client,
            };
            Node { name: address.name(&self.node_names), class }
        };
        let mut recording = Recording::new(title, "test");
        recording.nodes =
            (0..self.node_names.len()).map(Address::Node).chain(self.others).map(node).collect();
        (recording.events, recording.verdict) = (self.events, Some(verdict));
        recording.remarks = remarks;
        recording
    }

    fn has_space(&mut self, at_us: u64, omission: Omission, percent: usize) -> bool {
        if self.percent >= percent {
            self.omissions.entry(omission).or_insert(at_us);
        }
        self.percent < percent
    }

    fn place(&mut self, at_us: u64, address: Address) -> Option<u32> {
        if let Address::Node(node) = address {
            return Some(node as u32);
        }
        if let Some(place) = self.places.get(&address) {
            return Some(*place);
        }
        let place = self.node_names.len() + self.others.len();
        if address.is_client() && place + ServiceKind::ALL.len() >= NODES_MAX {
            self.omissions.entry(Omission::Clients).or_insert(at_us);
            return None;
        }
        self.others.push(address);
        self.places.insert(address, place as u32);
        Some(place as u32)
    }

    fn push(&mut self, at_us: u64, action: Action, text_bytes: usize) {
        self.events.push(Event { at_us, action });
        self.bytes += EVENT_BYTES + text_bytes;
        self.percent = (self.bytes / (BYTES_MAX / 100)).max(self.events.len() / (EVENTS_MAX / 100));
    }
}

/// At most how many bytes a text has as JSON.
fn escaped_bytes(text: &str) -> usize {
    let width = |byte| match byte {
        b'"' | b'\\' => 2,
        ..b' ' => 6,
        _ => 1,
    };
    text.bytes().map(width).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: [Address; 2] = [Address::Node(0), Address::Node(1)];

    #[test]
    fn a_full_recording_keeps_the_clients_longest_and_says_what_it_lacks() {
        let mut recorder = Recorder::new(&["n0", "n1"].map(str::to_owned));
        let (mut logs, mut servers, mut clients) = (0, 0, 0);
        for percent in 0..110 {
            recorder.bytes = recorder.bytes.max(BYTES_MAX / 100 * percent);
            let (before, at_us) = (recorder.events.len(), percent as u64 * 1_000_000);
            recorder.log(at_us, 0, "hello");
            logs += recorder.events.len() - before;
            servers += recorder.send(at_us, NODES, "x", &"y".repeat(5_000)).iter().count();
            clients += recorder.send(at_us, [Address::Client(1), NODES[0]], "x", "").iter().count();
        }
        assert_eq!((logs, servers, clients), (21, 86, 100));
        let remarks = recorder.remarks();
        assert_eq!(remarks.len(), 4, "{remarks:?}");
        assert!(remarks[2].starts_with("From 86.000 s on the recording lacks the messages"));
        assert_eq!(recorder.finish("t", Verdict::default(), remarks).check(), Ok(()));
    }

    #[test]
    fn clients_leave_places_for_the_services() {
        let mut recorder = Recorder::new(&["n0", "n1"].map(str::to_owned));
        let others = (1..300).map(Address::Client).chain((0..4).map(Address::Service));
        let sent: Vec<_> = others.map(|to| recorder.send(1, [NODES[0], to], "x", "")).collect();
        assert!(sent[298].is_none() && sent[299..].iter().all(Option::is_some));
        assert!(recorder.remarks()[0].contains("lacks some clients"));
        assert_eq!(recorder.finish("t", Verdict::default(), Vec::new()).check(), Ok(()));
    }
}
