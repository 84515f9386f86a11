//! The outcome of a run of a consensus protocol.

use crate::support::chaos_scenarios::FAULTS_END;
use faultline_kernel::{Time, Value};
use faultline_scenario::{Scenario, link};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};

/// The properties that broke, and when.
pub fn violations(recording: &HeadlessRun) -> Vec<(&'static str, Time)> {
    let properties = recording.about().properties;
    let violations =
        recording.log().iter_from(0).filter(|record| record.kind() == EventKind::Broken);
    violations.map(|found| (properties[usize::from(found.subkind())].id, found.time)).collect()
}

/// Whether there is a leader in the end.
pub fn has_leader_at_end(recording: &HeadlessRun) -> bool {
    let roles = recording.about().roles;
    let leads =
        |node_view: faultline_kernel::NodeView| roles[usize::from(node_view.role)].id == "leader";
    recording.node_views().into_iter().any(leads)
}

/// Whether a request made after everything was whole was done.
pub fn serves_after_faults(recording: &HeadlessRun) -> bool {
    let log = recording.log();
    let number = |record: &Record| match log.note(record).map(|note| note.args[0]) {
        Some(Value::Number(number)) => Some(number),
        _ => None,
    };
    let late = || log.iter_from(log.count_until(FAULTS_END));
    let requests = late().filter(|record| record.kind() == EventKind::Request);
    let asked: Vec<u64> = requests.filter_map(number).collect();
    let done = |record: &&Record| {
        record.kind() == EventKind::Answer
            && recording.about().answers[usize::from(record.subkind())].done
    };
    late().filter(done).any(|record| asked.contains(&record.other.into()))
}

/// How often one of these things was remarked.
#[must_use]
pub fn count_notes(recording: &HeadlessRun, kinds: &[&str]) -> u64 {
    let notes = recording.about().notes;
    let is_one = |record: &&Record| {
        record.kind() == EventKind::Note && kinds.contains(&notes[usize::from(record.subkind())].id)
    };
    recording.log().iter_from(0).filter(is_one).count() as u64
}

/// What went wrong, as a link: a property that broke, or no progress though everything is whole.
#[must_use]
pub fn fault(scenario: &Scenario, recording: &HeadlessRun, progress: bool) -> Option<String> {
    match violations(recording).first() {
        Some((property, at)) => Some(format!("{property} {}", failure_link(scenario, Some(*at)))),
        None if !progress => Some(format!("no progress {}", failure_link(scenario, None))),
        None => None,
    }
}

/// A link that opens where something broke.
pub fn failure_link(scenario: &Scenario, at: Option<Time>) -> String {
    let scenario = Scenario { open_us: at, ..scenario.clone() };
    format!("#{}", link::encode(&scenario))
}
