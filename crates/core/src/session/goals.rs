//! What a run can bring about, as an exercise asks for it and as the run is played on to it.

use super::Session;
use crate::catalogue::words::{say, span, word};
use crate::run::expectation_check::count_role;
use crate::scenario::story::exercise::Goal;
use faultline_kernel::{Span, Time};
use faultline_script::goal_keys;
use faultline_sim::Condition;

impl Session {
    /// What an exercise can ask for, each with a text.
    #[must_use]
    pub fn possible_goals(&self) -> Vec<(String, Goal)> {
        let about = self.protocol.about;
        let waiting = Goal { waiting_us: Some(Time(1_000_000)), all_up: true, ..Goal::default() };
        let mut goals = vec![waiting];
        // A role that only says what kind of node it is cannot be brought about.
        let members = self.branch_run().play.run.head().members();
        let is_kind = |id: &str| id == "node" || members.iter().any(|member| member.class == id);
        for role in about.roles.iter().filter(|role| !is_kind(role.id)) {
            for nodes in [1, 2] {
                let role = Some(role.id.to_owned());
                goals.push(Goal { role, nodes: Some(nodes), ..Goal::default() });
            }
        }
        let broken = |id: &str| Goal { broken: Some(id.to_owned()), ..Goal::default() };
        goals.extend(about.properties.iter().map(|property| broken(property.id)));
        goals.into_iter().map(|goal| (self.goal_text(&goal), goal)).collect()
    }

    /// The goal of an exercise, in words.
    #[must_use]
    pub fn goal_text(&self, goal: &Goal) -> String {
        let about = self.protocol.about;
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

    /// Whether the goal is reached at this moment.
    pub(super) fn reaches(&self, goal: &Goal) -> bool {
        self.goal_lacks(goal).is_empty()
    }

    /// What the goal lacks at this moment, in sentences.
    pub(super) fn goal_lacks(&self, goal: &Goal) -> Vec<String> {
        let (about, world) = (self.protocol.about, self.branch_run().play.run.view());
        let mut lacks = Vec::new();
        if let Some(property) = &goal.broken
            && !self.properties_broken().any(|it| about.properties[usize::from(it)].id == property)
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
        if let Some(time) = goal.waiting_us.filter(|_| self.wait_left(goal) > Span(0)) {
            lacks.push(say("task-no-wait", &[("time", span(time.since(Time::ZERO)).into())]));
        }
        if goal.all_up && world.members().iter().any(|it| world.condition(it.id) != Condition::Up) {
            lacks.push(word(&["task-not-all-up"]));
        }
        lacks
    }

    /// The sentence that more than `max` nodes have a role at this moment, if that is so.
    pub(super) fn surplus_in_role(&self, role: &str, max: usize) -> Option<String> {
        let (about, world) = (self.protocol.about, self.branch_run().play.run.view());
        (count_role(about, world, role) > max)
            .then(|| say("task-many-roles", &[("role", word(&[about.id, "role", role]).into())]))
    }

    /// How much time must pass at least until a client has waited as long as the goal says.
    pub(super) fn wait_left(&self, goal: &Goal) -> Span {
        let Some(Time(wanted)) = goal.waiting_us else { return Span(0) };
        let (log, now) = (self.branch_run().play.run.log(), self.moment());
        let has_workload = self.scenario.workload.is_some();
        goal_keys::wait_left(log, now.events, now.time, Span(wanted), has_workload)
    }
}

#[cfg(test)]
mod tests {
    use crate::{Exercise, Scenario, Session};

    #[test]
    fn every_goal_on_offer_can_be_set_and_has_a_text() {
        for protocol in crate::library().iter().map(|row| row.protocol) {
            let scenario = Scenario::plain(protocol, 1).expect("it exists");
            let session = Session::open(scenario).expect("it is valid");
            for (text, goal) in session.possible_goals() {
                let exercise = Exercise { text: "Do it.".into(), interventions_max: None, goal };
                assert!(exercise.check(session.about()).is_ok(), "{protocol}: {text}");
            }
        }
    }
}
