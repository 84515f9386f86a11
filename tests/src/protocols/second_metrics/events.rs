//! The log of a run as a plain list, and the state of its nodes and links after each event.

use faultline_kernel::{NodeId, Time, Value};
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Input, Party, Record, is_in_crash_share};
use std::collections::BTreeSet;

/// An event with all that the log says about it.
pub(super) struct Event<'a> {
    pub(super) record: Record,
    /// Its time in microseconds.
    pub(super) at: u64,
    /// The id of its note or message.
    pub(super) name: &'static str,
    pub(super) arguments: [Value; 4],
    /// Whether it is an answer with what the client wanted.
    pub(super) serves: bool,
    /// Set if it is an intervention that had an effect.
    pub(super) input: Option<&'a Input<serde_json::Value>>,
}

impl Event<'_> {
    pub(super) fn is(&self, kind: EventKind, names: &[&str]) -> bool {
        self.record.kind() == kind && names.contains(&self.name)
    }

    pub(super) fn number(&self, index: usize) -> u64 {
        match self.arguments[index] {
            Value::Number(number) => number,
            other => panic!("{other:?} is not a number"),
        }
    }
}

/// A run that has been played to its end.
pub(super) struct Run<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) events: Vec<Event<'a>>,
    /// The class of each node, including the hidden ones.
    pub(super) classes: Vec<&'static str>,
    /// Its end in microseconds.
    pub(super) end: u64,
}

impl<'a> Run<'a> {
    pub(super) fn play(scenario: &'a Scenario, until: Time) -> Self {
        let mut run = HeadlessRun::begin(scenario, true).expect("the scenario is sound");
        assert!(run.play_until(until), "the run is too long");
        let (about, log) = (run.about(), run.log());
        let event = |record: &Record| {
            let (kind, subkind) = (record.kind(), usize::from(record.subkind()));
            Event {
                record: *record,
                at: record.time.0,
                name: match kind {
                    EventKind::Note => about.notes[subkind].id,
                    EventKind::Send => about.messages[subkind].id,
                    _ => "",
                },
                arguments: log.note(record).map(|note| note.args).unwrap_or_default(),
                serves: kind == EventKind::Answer && about.answers[subkind].done,
                input: (kind == EventKind::Input)
                    .then(|| &scenario.inputs[record.other as usize].input),
            }
        };
        let classes = run.members().iter().map(|member| member.class).collect();
        Self { scenario, events: log.iter_from(0).map(event).collect(), classes, end: until.0 }
    }

    /// The value of a knob, if the scenario sets it.
    pub(super) fn knob(&self, id: &str) -> Option<u32> {
        self.scenario.config.get(id).map(|value| u32::try_from(*value).expect("it is small"))
    }

    pub(super) fn nodes(&self) -> std::ops::Range<u32> {
        0..u32::try_from(self.classes.len()).expect("there are few nodes")
    }

    pub(super) fn of_kind(&self, kind: EventKind) -> impl Iterator<Item = &Event<'a>> {
        self.events.iter().filter(move |event| event.record.kind() == kind)
    }

    /// The times of the notes with these ids.
    pub(super) fn times_of(&self, notes: &[&str]) -> Vec<u64> {
        let those = self.events.iter().filter(|event| event.is(EventKind::Note, notes));
        those.map(|event| event.at).collect()
    }
}

/// Which nodes run, and which links are cut.
#[derive(Default)]
pub(super) struct Faults {
    /// The nodes that have started and not crashed since. Some of them may be paused.
    pub(super) started: BTreeSet<u32>,
    paused: BTreeSet<u32>,
    cut_links: BTreeSet<(u32, u32)>,
    sides: Vec<Vec<Party>>,
}

impl Faults {
    pub(super) fn apply(&mut self, event: &Event<'_>, seed: u64) {
        if event.record.kind() == EventKind::Boot {
            self.started.insert(event.record.node);
            self.paused.remove(&event.record.node);
        }
        let links = |from: NodeId, to: NodeId, both: bool| {
            [(from.0, to.0), (to.0, from.0)].into_iter().take(1 + usize::from(both))
        };
        match event.input {
            Some(&Input::Crash { node }) => self.started.retain(|it| *it != node.0),
            Some(&Input::CrashSome { ppm }) => {
                let time = event.record.time;
                self.started.retain(|node| !is_in_crash_share(seed, time, NodeId(*node), ppm));
            }
            Some(&Input::Pause { node }) => self.paused.extend([node.0]),
            Some(&Input::Resume { node }) => self.paused.retain(|it| *it != node.0),
            Some(Input::Cut { groups }) => self.sides.clone_from(groups),
            Some(Input::Heal) => (self.sides, self.cut_links) = Default::default(),
            Some(&Input::CutLink { from, to, both }) => {
                self.cut_links.extend(links(from, to, both));
            }
            Some(&Input::HealLink { from, to, both }) => {
                self.cut_links.retain(|link| links(from, to, both).all(|healed| healed != *link));
            }
            _ => {}
        }
    }

    /// Whether both nodes can act, and each gets the messages of the other.
    pub(super) fn can_talk(&self, one: u32, other: u32) -> bool {
        let acts = |node| self.started.contains(&node) && !self.paused.contains(&node);
        let side = |node| self.sides.iter().position(|it| it.contains(&Party::Node(NodeId(node))));
        let is_cut = [(one, other), (other, one)].iter().any(|it| self.cut_links.contains(it));
        acts(one) && acts(other) && side(one) == side(other) && !is_cut
    }
}
