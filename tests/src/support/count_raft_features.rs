//! What of Raft's larger features really happened in runs under chaos.

use faultline_kernel::Value;
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};
use std::collections::BTreeMap;
use std::fmt;

/// How often each thing happened, by its name.
#[derive(Clone, Debug)]
pub(crate) struct RaftFeatureCounts(BTreeMap<&'static str, u64>);

/// What must have happened, and the remark that tells of it.
const FEATURE_NOTES: [(&str, &str); 19] = [
    ("snapshots taken", "takes-snapshot"),
    ("snapshots installed", "installs-snapshot"),
    ("chunks of snapshots kept", "keeps-chunk"),
    ("transfers of snapshots that began again", "goes-back"),
    ("parts of snapshots thrown away", "discards-chunks"),
    ("duplicates suppressed", "skips-duplicate"),
    ("reads after a round", "asks-to-read"),
    ("questions before standing", "asks-first"),
    ("elections after such a question", "stands-encouraged"),
    ("refusals because a leader is heard", "would-not-leader"),
    ("candidates not listened to", "pays-no-heed"),
    ("leaders without a majority", "loses-touch"),
    ("elections on a leader's word", "stands-told"),
    ("changes refused while one is open", "has-open-change"),
    ("changes refused as too early", "is-too-early"),
    ("leaders that left the group", "leaves"),
    ("newcomers that caught up", "has-caught-up"),
    ("newcomers that were silent", "is-silent"),
    ("changes refused while one catches up", "waits-for-newcomers"),
];

const CHANGES: &str = "changes of the group committed";
const TRANSFERS: &str = "transfers done";
const READS: &str = "reads served";

impl Default for RaftFeatureCounts {
    fn default() -> Self {
        let names =
            FEATURE_NOTES.map(|(name, _)| name).into_iter().chain([CHANGES, TRANSFERS, READS]);
        Self(names.map(|name| (name, 0)).collect())
    }
}

impl RaftFeatureCounts {
    /// Counts one run.
    pub(crate) fn of(recording: &HeadlessRun) -> Self {
        let mut features = Self::default();
        let mut asked = BTreeMap::new();
        for record in recording.log().iter_from(0) {
            match record.kind() {
                EventKind::Note => {
                    let id = recording.about().notes[usize::from(record.subkind())].id;
                    let known = FEATURE_NOTES.iter().find(|(_, remark)| *remark == id);
                    known.into_iter().for_each(|(name, _)| features.count(name));
                }
                EventKind::Request => {
                    let note = recording.log().note(record).expect("a request has a note");
                    if let Value::Number(number) = note.args[0] {
                        let kind = recording.about().requests[usize::from(note.kind)].id;
                        asked.insert(number, kind);
                    }
                }
                EventKind::Answer => features.answer(recording, &asked, record),
                _ => {}
            }
        }
        features
    }

    /// Counts an answer that a request was carried out; `asked` has the kinds of requests.
    fn answer(
        &mut self,
        recording: &HeadlessRun,
        asked: &BTreeMap<u64, &'static str>,
        record: &Record,
    ) {
        let answer = recording.about().answers[usize::from(record.subkind())];
        match asked.get(&u64::from(record.other)).filter(|_| answer.done) {
            Some(&("add" | "remove" | "learn" | "voters")) => self.count(CHANGES),
            Some(&"transfer") => self.count(TRANSFERS),
            Some(&"read") => self.count(READS),
            _ => {}
        }
    }

    fn count(&mut self, name: &'static str) {
        *self.0.entry(name).or_default() += 1;
    }

    /// Takes the counts of other runs in.
    pub(crate) fn add(&mut self, other: &Self) {
        for (name, count) in &other.0 {
            *self.0.entry(name).or_default() += count;
        }
    }

    /// What never happened, though it should have.
    pub(crate) fn missing(&self) -> Vec<&'static str> {
        self.0.iter().filter(|(_, count)| **count == 0).map(|(name, _)| *name).collect()
    }
}

impl fmt::Display for RaftFeatureCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let said: Vec<String> =
            self.0.iter().map(|(name, count)| format!("{count} {name}")).collect();
        f.write_str(&said.join(", "))
    }
}
