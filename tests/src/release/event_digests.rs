//! Digests of what happens in a run. They leave out sentences and notes, and count events without
//! notes: a release may add notes and keys, and reword anything.

use crate::records::Observed;
use faultline_analysis::swarm::SwarmRun;
use faultline_kernel::Time;
use faultline_lab::Exporter;
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The state of a node is exported after every so many steps: it takes longer than all the rest.
const STEPS_PER_STATE: usize = 5;

/// FNV-1a. The product's own digest is among the things that are tested.
#[derive(Clone, Copy)]
pub(crate) struct Checksum(u64);

impl Default for Checksum {
    fn default() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }
}

impl Checksum {
    pub(crate) fn of(text: &str) -> String {
        let mut checksum = Self::default();
        checksum.text(text);
        checksum.hex()
    }

    pub(crate) fn bytes(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
        }
    }

    pub(crate) fn number(&mut self, number: impl Into<u64>) {
        self.bytes(&number.into().to_le_bytes());
    }

    pub(crate) fn text(&mut self, text: &str) {
        self.bytes(text.as_bytes());
        self.bytes(&[0xff]);
    }

    pub(crate) fn hex(self) -> String {
        format!("{:08x}", (self.0 >> 32) ^ (self.0 & 0xffff_ffff))
    }
}

/// Plays a scenario with its properties checked.
pub(crate) fn played(
    scenario: &Scenario,
    until: Time,
) -> Result<HeadlessRun, faultline_scenario::Error> {
    let mut run = HeadlessRun::begin(scenario, true)?;
    run.play_until(until);
    Ok(run)
}

/// The number of events that are no notes, their digest, and the properties that broke.
pub(crate) fn events(run: &HeadlessRun) -> Value {
    let (mut checksum, mut count) = (Checksum::default(), 0_u32);
    // For each event its number without notes; for a note that of the event before it.
    let mut numbers = Vec::new();
    let mut broken = Vec::new();
    for record in run.log().iter_from(0) {
        count += u32::from(record.kind() != EventKind::Note);
        numbers.push(count);
        if record.kind() == EventKind::Note {
            continue;
        }
        let (name, details) = details(run, record);
        let cause = record.caused_by().map_or(0, |cause| numbers[cause as usize]);
        checksum.number(record.time.0);
        checksum.text(name);
        for number in [record.kind() as u32, record.node, cause].into_iter().chain(details) {
            checksum.number(number);
        }
        if record.kind() == EventKind::Broken {
            broken.push(name);
        }
    }
    json!({ "count": count, "digest": checksum.hex(), "broken": broken })
}

/// What an event is about. Kinds count by their names: a protocol may reorder its tables.
fn details(run: &HeadlessRun, record: &Record) -> (&'static str, [u32; 2]) {
    let (about, subkind) = (run.about(), usize::from(record.subkind()));
    match record.kind() {
        EventKind::Send | EventKind::Deliver | EventKind::Duplicate => {
            (about.messages[subkind].id, [record.other, 0])
        }
        EventKind::Lost => {
            // The records count an overflow as a loss by chance.
            let reason = if record.is_overflow() { 0 } else { record.loss_reason() as u32 };
            (about.messages[subkind].id, [record.other, reason])
        }
        EventKind::Timer => (about.timers[subkind].id, [0, 0]),
        EventKind::Request => {
            let asked =
                run.log().note(record).map(|note| about.requests[usize::from(note.kind)].id);
            (asked.unwrap_or_default(), [record.request_fate() as u32, 0])
        }
        EventKind::Answer => {
            (about.answers[subkind].id, [record.other, record.answer_fate() as u32])
        }
        EventKind::Input | EventKind::NoEffect => ("", [record.other, 0]),
        EventKind::Broken => (about.properties[subkind].id, [0, 0]),
        _ => ("", [0, 0]),
    }
}

/// The counts of all slices of a swarm, and the role of each node at the end.
pub(crate) fn slices(scenario: &Scenario, until: Time) -> Observed {
    let mut run = SwarmRun::begin(scenario)?;
    run.play_until(until);
    let last = run.played().checked_sub(1).and_then(|last| run.row(last));
    Ok(json!({ "digest": run.check_value(), "last": last }))
}

/// For each key of the JSON that is a protocol's own, a digest of its values in a run: what
/// messages say, the arguments of requests, and the states of nodes.
pub(crate) fn json_values(scenario: &Scenario, until: Time) -> Observed {
    let mut digests: BTreeMap<String, BTreeMap<String, Checksum>> = BTreeMap::new();
    let mut add = |group: &str, object: &serde_json::Map<String, Value>| {
        for (key, value) in object.iter().filter(|(key, _)| !COVERED_KEYS.contains(&key.as_str())) {
            let group = digests.entry(group.to_owned()).or_default();
            group.entry(key.clone()).or_default().text(&value.to_string());
        }
    };
    let mut exporter = Exporter::begin(scenario)?;
    for number in 0.. {
        let step = exporter.step(until)?;
        if step.is_empty() {
            break;
        }
        for event in exporter.events(step.clone(), false) {
            match (event.kind, event.fields.get("says"), event.fields.get("message")) {
                ("send", Some(Value::Object(says)), Some(Value::String(id))) => add(id, says),
                ("request" | "client-timeout" | "broken", ..) => add(event.kind, &event.fields),
                _ => {}
            }
        }
        if number % STEPS_PER_STATE == 0 {
            let first = exporter.events(step.start..step.start + 1, true).pop();
            if let Some(state) = first.and_then(|event| event.state) {
                add("disk", &state.disk);
                add("memory", &state.memory);
                let shown = json!([state.role, state.badge, state.firm, state.writing]);
                let rest = json!({ "log": state.log, "shown": shown });
                add("state", rest.as_object().expect("it is an object"));
            }
        }
    }
    let short = |(key, checksum): (String, Checksum)| (key, Value::from(&checksum.hex()[..4]));
    let group = |(name, keys): (String, BTreeMap<String, Checksum>)| {
        (name, Value::Object(keys.into_iter().map(short).collect()))
    };
    Ok(Value::Object(digests.into_iter().map(group).collect()))
}

/// Keys whose values are in the digest of the events.
const COVERED_KEYS: [&str; 4] = ["asks", "reached", "refused", "property"];
