//! The protocol `recording`: its nodes do again what a [`Recording`] says, so that all views of a
//! run show a test or a trace. Nothing in it can be changed, and no link carries it.
//!
//! The page calls all this only from chunks, so none of it is in the first load.

mod as_diagram;
#[cfg(test)]
mod tests;

pub use as_diagram::diagram_text;
use faultline_foreign::Validity;
use faultline_foreign::recording::Recording;
pub use faultline_scenario::guests::recording::PROTOCOL;

use faultline_foreign::recording::Class;
use faultline_foreign::{Evidence, TimeScale};
use faultline_kernel::{Span, Time};
use faultline_scenario::guests::recording::script::Script;
use faultline_scenario::guests::recording::{operations, script_of};
use faultline_scenario::scenario::Attachment;
use faultline_scenario::words::say;
use faultline_scenario::{ClientOperation, Error, Linearizability, Scenario};
use faultline_session::Session;
use std::sync::Arc;

/// What a reader should know of a recording.
#[derive(Clone, PartialEq, Debug)]
pub struct Summary {
    /// Where it comes from and what it has, as a sentence.
    pub text: String,
    /// Its verdict, if it was checked.
    pub validity: Option<Validity>,
    /// What went wrong, each with the time at which the run shows it.
    pub findings: Vec<(Time, String)>,
    /// For each finding: what it shows beside its sentence.
    pub evidence: Vec<Option<Evidence>>,
    /// What it lacks.
    pub remarks: Vec<String>,
    /// Whether it has operations of clients and no messages.
    pub is_history: bool,
}

/// The scenario that plays a recording. It opens at the first finding, or else at the end.
///
/// # Errors
/// If the recording is not sound, or the protocol is not loaded.
pub fn scenario(recording: Recording) -> Result<Scenario, Error> {
    recording.check().map_err(Error::new)?;
    let mut scenario = Scenario::plain(PROTOCOL, 1)?;
    let (script, inputs) = Script::new(recording);
    scenario.title = script.recording.title.clone();
    // It decides how fast the run is played.
    scenario.network.latency_us = [script.latency.0; 2];
    (scenario.network.loss_ppm, scenario.network.duplicate_ppm) = (0, 0);
    scenario.open_us = Some(script.findings.first().map_or(script.end, |finding| finding.0));
    (scenario.inputs, scenario.attachment) = (inputs, Attachment::new(Arc::new(script)));
    scenario.checked()
}

/// What there is to say about the recording of a session, if it plays one.
#[must_use]
pub fn summary(session: &Session) -> Option<Summary> {
    let script = script_of(session.timeline().opened_scenario())?;
    let recording = &script.recording;
    let servers = recording.nodes.iter().filter(|node| node.class == Class::Server).count();
    let counts = [
        ("source", recording.source.as_str().into()),
        ("nodes", if servers > 0 { servers } else { recording.nodes.len() }.into()),
        ("messages", script.message_count.into()),
    ];
    let mut remarks = recording.remarks.clone();
    if !recording.is_timed {
        remarks.push(say("recording-untimed", &[]));
    }
    if script.lacks_faults {
        remarks.push(say("recording-many-faults", &[]));
    }
    Some(Summary {
        text: say("recording-summary", &counts),
        validity: recording.verdict.as_ref().map(|verdict| verdict.validity),
        findings: script.findings.clone(),
        evidence: script.evidence.clone(),
        remarks,
        is_history: script.message_count == 0 && !script.operations.is_empty(),
    })
}

/// As `client_operations::latest`, if the session plays a recording. The verdict is the
/// recording's own, and the `event` of an operation only tells it from the others.
#[must_use]
pub fn client_operations(
    session: &Session,
    most: usize,
) -> Option<(Vec<ClientOperation>, Linearizability)> {
    let script = script_of(session.timeline().opened_scenario())?;
    Some(operations::shown(&script, session.timeline().moment().time, most))
}

/// What the clients' view says in place of linearizability, if the session plays a history whose
/// operations are not on registers.
#[must_use]
pub fn about_operations(session: &Session) -> Option<String> {
    let script = script_of(session.timeline().opened_scenario())?;
    let id = match script.recording.verdict.as_ref().map(|verdict| verdict.validity) {
        Some(Validity::Valid) => "recording-valid",
        Some(Validity::Invalid) => "recording-invalid-operations",
        Some(Validity::Unknown) => "recording-undecided",
        None => "recording-unchecked",
    };
    script.operations.has_other_kinds.then(|| say(id, &[]))
}

/// Whether the times of a session are seconds, or only give the order of a recording's events.
#[must_use]
pub fn time_scale(session: &Session) -> TimeScale {
    session.timeline().time_scale()
}

/// How long the last `count` events take before the recording of a session opens, if it plays one.
#[must_use]
pub fn opening_span(session: &Session, count: usize) -> Option<Span> {
    let scenario = session.timeline().opened_scenario();
    let (script, opening) = (script_of(scenario)?, scenario.open_us?);
    let events = &script.recording.events;
    let end = events.partition_point(|event| event.at_us <= opening.0);
    Some(opening.since(Time(events.get(end.saturating_sub(count))?.at_us)))
}

/// The file of the recording of a session, if it plays one.
#[must_use]
pub fn to_json(session: &Session) -> Option<String> {
    Some(script_of(session.timeline().opened_scenario())?.recording.to_json())
}

/// The text of a diagram with its events, if the session plays a log with vector clocks.
#[must_use]
pub fn as_diagram(session: &Session) -> Option<Result<String, Error>> {
    let script = script_of(session.timeline().opened_scenario())?;
    (script.recording.source == "shiviz").then(|| diagram_text(&script.recording))
}
