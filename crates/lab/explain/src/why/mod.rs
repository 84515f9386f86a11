//! Answers *Why?* with a sequence diagram, and *By which rule?* with a line of pseudocode.
//!
//! Both are made from one [`Subject`]. The page has none of this in its first load.

pub(crate) mod reasons;
mod rewording;
mod selection;
mod diagram;
mod idle_lanes;
mod algorithm;
mod applied_rules;
mod subject;

pub use algorithm::{
    Algorithm, AlgorithmLine, AppliedLine, RuleSwitch, Wording, algorithm_lines, algorithm_of,
    has_algorithm, rule_of,
};
pub(crate) use applied_rules::applied_rules;
pub use diagram::{SequenceDiagram, causes, sequence_diagram};
pub use rewording::with_wording;
pub use subject::{Asks, Subject, step_has_causes};

use faultline_picture::Explanation;
use faultline_session::picture::sequence::past::Past;
use faultline_session::{DisplayState, Session, describe};

/// The run up to the session's moment, or up to the explained events if those are later.
fn past_of<'a>(session: &'a Session, explanation: &Explanation) -> Past<'a> {
    let play = &session.timeline().branch_run().play;
    let log = play.run.log();
    let events = explanation.events.iter().filter(|event| **event < log.len());
    Past::of(
        play,
        events.map(|it| log.step_end(*it)).fold(session.timeline().event_count(), u32::max),
    )
}

/// What *Why?* explains: this event, or without one the current explanation. If that reports no
/// event, it gets the latest one that concerns its nodes.
#[must_use]
pub fn explanation_of(
    session: &Session,
    display: &DisplayState,
    event: Option<u32>,
) -> Explanation {
    let mut current = describe::explanation(session, display).unwrap_or_default();
    match event {
        Some(event) if current.events.first() == Some(&event) => {}
        Some(event) => current = Explanation::new(Vec::new(), vec![event]),
        None if current.events.is_empty() && current.request.is_none() => {
            current.events.extend(latest_event_about(session, &current));
        }
        None => {}
    }
    current
}

/// Routine traffic counts only for a reader who steps through it.
fn latest_event_about(session: &Session, explanation: &Explanation) -> Option<u32> {
    let past = past_of(session, explanation);
    let is_stepping = !session.playback().playing() && explanation.nodes.is_empty();
    let latest = describe::sentence(session).filter(|row| {
        let is_concerned = explanation.nodes.is_empty()
            || row.node.is_none_or(|node| explanation.nodes.contains(&node));
        is_concerned && (is_stepping || !past.is_routine(row.event))
    });
    let event = latest.map(|row| row.event).filter(|event| !past.is_first_boot(*event));
    event.or_else(|| past.latest_milestone(&explanation.nodes))
}
