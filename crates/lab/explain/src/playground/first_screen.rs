//! The run on the first screen of the page.

use faultline_kernel::{NodeId, RoleShape, Span, Time};
use faultline_scenario::sources::library;
use faultline_scenario::{Error, Scenario, Staging};
use faultline_session::{Session, describe};
use faultline_sim::{Condition, Input, MarkLevel, Workload};

/// A client writes at this interval, as soon as the first leader has been elected.
const WRITES: Workload = Workload::new(Span::millis(120), Time(200_000), u32::MAX);
/// When the run opens: every server has the first write, and the second is on its way.
const OPENS_AT: Time = Time(324_000);

/// The cluster of the first story, with a client that keeps writing, and drawn with few labels.
///
/// # Errors
/// If the library has no first scenario.
pub fn scenario() -> Result<Scenario, Error> {
    let mut scenario = library::first()?;
    scenario.library_id.clear();
    scenario.inputs.clear();
    scenario.steps.clear();
    scenario.expect.clear();
    scenario.workload = Some(WRITES);
    scenario.open_us = Some(OPENS_AT);
    scenario.staging = Staging::default();
    scenario.staging.hide = Vec::from(["terms", "counts", "key"].map(str::to_owned));
    Ok(scenario)
}

/// What has come of the last crash or restart in that run: the end of the id of a message, the node
/// that it names, and how many nodes are running.
#[must_use]
pub fn news(session: &Session) -> (&'static str, NodeId, usize) {
    let timeline = session.timeline();
    let (nodes, run) = (describe::scene(timeline).nodes, &timeline.branch_run().play.run);
    let running = nodes.iter().filter(|node| node.condition == Condition::Up);
    let count = running.clone().count();
    let leaders = running.filter(|node| node.role.shape == RoleShape::Crowned);
    let leader = match leaders.max_by_key(|node| node.badge) {
        _ if 2 * count <= nodes.len() => return ("stopped", NodeId(0), count),
        None => return ("no-leader", NodeId(0), count),
        Some(leader) => leader.id,
    };
    let Some(last) = run.inputs()[..run.view().inputs_done()].last() else {
        return ("leads", leader, count);
    };
    let is_election = |(event, mark): &(u32, faultline_scenario::TimelineMark)| {
        mark.kind == MarkLevel::Leadership && *event < timeline.moment().events
    };
    let marks = timeline.branch_run().marks().iter().rev();
    let has_taken_over = marks.take_while(|(_, mark)| mark.moment.time > last.at).any(is_election);
    match last.input {
        _ if has_taken_over => ("took-over", leader, count),
        Input::Crash { node } => ("crashed", node, count),
        Input::Restart { node } => ("restarted", node, count),
        _ => ("leads", leader, count),
    }
}
