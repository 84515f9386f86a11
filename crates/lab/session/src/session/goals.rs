//! Whether a run has brought a goal about, as a task asks for it and as the run is played on to it.

use crate::run::expectation_check::count_role;
use crate::session::timeline::Timeline;
use faultline_kernel::{Span, Time};
use faultline_scenario::Goal;
use faultline_scenario::words::{say, span, word};
use faultline_script::goal_keys;
use faultline_sim::Condition;

/// What the goal lacks at this moment, in sentences.
pub(super) fn goal_lacks(timeline: &Timeline, goal: &Goal) -> Vec<String> {
    let (about, world) = (timeline.about(), timeline.branch_run().play.run.view());
    let mut lacks = Vec::new();
    if let Some(property) = &goal.broken
        && !timeline.properties_broken().any(|it| about.properties[usize::from(it)].id == property)
    {
        let property = word(&[about.id, "property", property]);
        lacks.push(say("task-holds", &[("property", property.into())]));
    }
    if let Some(role) = &goal.role {
        let (count, wanted) = (count_role(about, world, role), goal.nodes.unwrap_or(1));
        if count < wanted {
            let role = ("role", word(&[about.id, "role", role]).into());
            let arguments = [role, ("count", count.into()), ("wanted", wanted.into())];
            lacks.push(say("task-roles", &arguments));
        }
    }
    if let Some(time) = goal.waiting_us.filter(|_| wait_left(timeline, goal) > Span(0)) {
        lacks.push(say("task-no-wait", &[("time", span(time.since(Time::ZERO)).into())]));
    }
    if goal.all_up && world.members().iter().any(|it| world.condition(it.id) != Condition::Up) {
        lacks.push(word(&["task-not-all-up"]));
    }
    lacks
}

/// The sentence that more than `max` nodes have a role at this moment, if that is so.
pub(super) fn surplus_in_role(timeline: &Timeline, role: &str, max: usize) -> Option<String> {
    let (about, world) = (timeline.about(), timeline.branch_run().play.run.view());
    (count_role(about, world, role) > max)
        .then(|| say("task-many-roles", &[("role", word(&[about.id, "role", role]).into())]))
}

/// How much time must pass at least until a client has waited as long as the goal says.
pub(super) fn wait_left(timeline: &Timeline, goal: &Goal) -> Span {
    let Some(Time(wanted)) = goal.waiting_us else { return Span(0) };
    let (log, now) = (timeline.branch_run().play.run.log(), timeline.moment());
    let has_workload = timeline.opened_scenario().workload.is_some();
    goal_keys::wait_left(log, now.events, now.time, Span(wanted), has_workload)
}
