//! What a run can bring about, as an exercise asks for it and as the run is played on to it.

use super::Session;
use crate::catalogue::words::{say, span, word};
use crate::run::expectation_check::count_role;
use crate::run::scene_clients::RequestState;
use crate::scenario::story::exercise::Goal;
use faultline_kernel::Time;
use faultline_sim::Condition;

impl Session {
    /// What an exercise can ask for, each with a text.
    #[must_use]
    pub fn possible_goals(&self) -> Vec<(String, Goal)> {
        let about = self.protocol.about;
        let waiting = Goal { waiting_us: Some(Time(1_000_000)), all_up: true, ..Goal::default() };
        let mut goals = vec![waiting];
        for role in about.roles {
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
        let about = self.protocol.about;
        let play = &self.branch_run().play;
        let world = play.run.view();
        let has_role = |role: &String| count_role(about, world, role) >= goal.nodes.unwrap_or(1);
        let is_broken = |property: &String| {
            self.properties_broken().any(|kind| about.properties[usize::from(kind)].id == property)
        };
        let waits = |duration: &Time| {
            self.clients().iter().any(|client| {
                let since = self.moment().time.since(client.asked_at);
                client.state == RequestState::Waiting && since.0 >= duration.0
            })
        };
        goal.broken.as_ref().is_none_or(is_broken)
            && goal.role.as_ref().is_none_or(has_role)
            && goal.waiting_us.as_ref().is_none_or(waits)
            && (!goal.all_up
                || world.members().iter().all(|it| world.condition(it.id) == Condition::Up))
    }
}
