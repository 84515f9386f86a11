//! The form for the task of a step: its goal, its feedback and its rules.

use super::fields::{area, choice, millis, number, several, switch};
use super::listed_nodes;
use super::step_form::StepForm;
use crate::base::lab::Session;
use crate::base::words;
use faultline_lab::Exercise;
use faultline_lab::authoring::{INPUT_KINDS, TaskRules};
use faultline_lab::scenario::INPUTS_MAX;
use yew::prelude::*;

impl StepForm<'_> {
    pub(super) fn view_task(&self, task: &Exercise) -> Html {
        let rules = self.draft.task_rules(self.place);
        let mut goals = self.lab().read(Session::possible_goals);
        if goals.iter().all(|(_, goal)| *goal != task.goal) {
            goals.insert(0, (self.lab().read(|it| it.goal_text(&task.goal)), task.goal.clone()));
        }
        let text = self.set(|task, _, text| task.text = text);
        // The form has no field for `nodes_max`, which belongs to the goal that is replaced.
        let goal = self.set(|task, rules, goal| (task.goal, rules.nodes_max) = (goal, None));
        let hint = self.set(|_, rules, text| rules.hint = text);
        let shows = self.set(|_, rules, text| rules.shows = text);
        html! {
            <fieldset class="task-form">
                <legend>{ words::plain("page-story-exercise") }</legend>
                { area("page-write-exercise-text", &task.text, &text) }
                { choice("page-write-goal", goals, &task.goal, &goal) }
                { self.view_goal(task, &rules) }
                { self.view_rules(task, &rules) }
                { area("page-write-hint", &rules.hint, &hint) }
                { area("page-write-shows", &rules.shows, &shows) }
            </fieldset>
        }
    }

    fn view_goal(&self, task: &Exercise, rules: &TaskRules) -> Html {
        let (goal, members) = (&task.goal, self.lab().read(Session::nodes));
        let nodes = self.set(|task, _, count| task.goal.nodes = count);
        let waiting = self.set(|task, _, time| task.goal.waiting_us = time);
        let all_up = self.set(|task, _, is_on| task.goal.all_up = is_on);
        let down = self.set(|_, rules, count| rules.down = count);
        let up = self.set(|_, rules, nodes| rules.up = nodes);
        let settle = self.set(|_, rules, time| rules.settle_us = time);
        let listed = listed_nodes(self.ctx.props());
        html! {
            <details>
                <summary>{ words::plain("page-write-goal-more") }</summary>
                if goal.role.is_some() && rules.nodes_max.is_none() {
                    { number("page-write-goal-nodes", goal.nodes, members, &nodes) }
                }
                { millis("page-write-goal-waiting", goal.waiting_us, None, &waiting) }
                { millis("page-write-goal-settle", rules.settle_us, None, &settle) }
                { number("page-write-goal-down", rules.down, members, &down) }
                { switch(words::plain("page-write-goal-all-up"), goal.all_up, false, &all_up) }
                { several("page-write-goal-up", listed, (&rules.up, members), &up) }
            </details>
        }
    }

    fn view_rules(&self, task: &Exercise, rules: &TaskRules) -> Html {
        let named = |kind: &str| (words::plain(&["page-write-using-", kind].concat()), kind.into());
        let kinds: Vec<(String, String)> = INPUT_KINDS.split(' ').map(named).collect();
        let (allowed, all) = (task.interventions_max.map(|count| count as usize), kinds.len());
        let limit = self.set(|task, _, count: Option<usize>| {
            task.interventions_max = count.map(|count| count.max(1) as u32);
        });
        let start = self.set(|_, rules, time| rules.start_us = time);
        let within = self.set(|_, rules, time| rules.within_us = time);
        let using = self.set(|_, rules, kinds| rules.using = kinds);
        html! {
            <details>
                <summary>{ words::plain("page-write-rules") }</summary>
                { number("page-write-interventions", allowed, INPUTS_MAX, &limit) }
                { millis("page-write-start", rules.start_us, Some(self.step.at_us), &start) }
                { millis("page-write-within", rules.within_us, None, &within) }
                { several("page-write-using", kinds, (&rules.using, all), &using) }
            </details>
        }
    }

    fn set<T: 'static>(&self, set: fn(&mut Exercise, &mut TaskRules, T)) -> Callback<T> {
        self.edit(move |draft, step, value| {
            draft.edit_task(step, |task, rules| set(task, rules, value));
        })
    }
}
