//! What a run can bring about, in words.

use crate::session::run_until::StopCondition;
use crate::session::timeline::Timeline;
use faultline_kernel::{Importance, Time};
use faultline_scenario::Goal;
use faultline_scenario::words::{self, say, span, word};

/// What a task can ask for, each with a text.
#[must_use]
pub(crate) fn possible_goals(timeline: &Timeline) -> Vec<(String, Goal)> {
    let about = timeline.about();
    let waiting = Goal { waiting_us: Some(Time(1_000_000)), all_up: true, ..Goal::default() };
    let mut goals = vec![waiting];
    // A role that only says what kind of node it is cannot be brought about.
    let members = timeline.branch_run().play.run.head().members();
    let is_kind = |id: &str| id == "node" || members.iter().any(|member| member.class == id);
    for role in about.roles.iter().filter(|role| !is_kind(role.id)) {
        for nodes in [1, 2] {
            let role = Some(role.id.to_owned());
            goals.push(Goal { role, nodes: Some(nodes), ..Goal::default() });
        }
    }
    let broken = |id: &str| Goal { broken: Some(id.to_owned()), ..Goal::default() };
    goals.extend(about.properties.iter().map(|property| broken(property.id)));
    goals.into_iter().map(|goal| (goal_text(timeline, &goal), goal)).collect()
}

/// The goal of a task, in words.
#[must_use]
pub(crate) fn goal_text(timeline: &Timeline, goal: &Goal) -> String {
    let about = timeline.about();
    let mut texts = Vec::new();
    if let Some(property) = &goal.broken {
        let property = word(&[about.id, "property", property]);
        texts.push(say("fact-violated", &[("property", property.into())]));
    }
    if let Some(role) = &goal.role {
        let count = goal.nodes.unwrap_or(1) as u64;
        let role = word(&[about.id, "role", role]);
        texts.push(say("fact-roles", &[("count", count.into()), ("role", role.into())]));
    }
    if let Some(time) = goal.waiting_us {
        let time = span(time.since(Time::ZERO));
        texts.push(say("fact-waits", &[("time", time.into())]));
    }
    if goal.all_up {
        texts.push(word(&["fact-all-up"]));
    }
    texts.join("; ")
}

/// What this run can be played on to, each with a text.
#[must_use]
pub fn stop_conditions(timeline: &Timeline) -> Vec<(String, StopCondition)> {
    let goals = possible_goals(timeline).into_iter();
    let goals = goals.map(|(text, goal)| (text, StopCondition::Goal(goal)));
    let decides = timeline.about().notes.iter().any(|note| note.importance == Importance::Decision);
    let decision = decides.then(|| (words::plain("until-decision"), StopCondition::Decision));
    decision.into_iter().chain(goals).collect()
}

#[cfg(test)]
mod tests {
    use crate::{Session, describe};
    use faultline_scenario::{Scenario, Task};

    #[test]
    fn every_goal_on_offer_can_be_set_and_has_a_text() {
        for protocol in faultline_scenario::library().iter().map(|row| row.protocol) {
            let scenario = Scenario::plain(protocol, 1).expect("it exists");
            let session = Session::open(scenario).expect("it is valid");
            for (text, goal) in describe::possible_goals(session.timeline()) {
                let task = Task { text: "Do it.".into(), goal, ..Task::default() };
                assert!(task.check(session.timeline().about()).is_ok(), "{protocol}: {text}");
            }
        }
    }
}
