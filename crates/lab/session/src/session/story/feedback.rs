//! Asks the script why an attempt at an open task has failed.

use super::Story;
use crate::picture::{Direction, message_words};
use crate::run::input_sentences::input_text;
use crate::session::{describe, saved};
use faultline_kernel::Time;
use faultline_scenario::Input;
use faultline_scenario::script::feedback::{FailedAttempt, Feedback};
use faultline_scenario::script::halfway::has_wait;
use faultline_scenario::script::stored;

impl Story<'_> {
    /// It is kept with the verdict on the moves so far, so that has to be asked for first.
    pub(super) fn feedback(self, deadline: Time) -> Option<Feedback> {
        let known = self.reader.checked.borrow().feedback.get().cloned();
        let feedback = known.unwrap_or_else(|| self.explain_failure(deadline));
        self.reader.checked.borrow().feedback.get_or_init(|| feedback).clone()
    }

    /// Whether the run has stopped halfway, or at a failure that the author explains.
    pub(in crate::session) fn shows_mistake(self) -> bool {
        !self.playing && self.task().is_some_and(|task| task.general_explanation.is_some())
    }

    fn explain_failure(self, deadline: Time) -> Option<Feedback> {
        let plan = self.plan_of_task()?;
        let (play, scenario) =
            (&self.timeline.branch_run().play, &saved::scenario_until_now(self.timeline));
        // A stroke is one move, but each link that it cuts is told.
        let counted = self.readers_moves();
        let is_told = |index: &usize| {
            let last = counted.iter().rfind(|it| *it <= index).map(|it| &scenario.inputs[*it]);
            let is_stroke = last.is_some_and(|it| matches!(it.input, Input::CutLink { .. }));
            counted.contains(index) || is_stroke && scenario.inputs[*index].after.is_some()
        };
        // The session's own direction depends on this feedback.
        let direction =
            Direction::of_story(self.timeline.opened_scenario(), None).in_task(self.step_of_task());
        let direction = direction.staged_by(self.timeline.opened_scenario(), self.view_id());
        let max = self.reader.progress.task(self.step_of_task()?)?.interventions_max;
        let can_move =
            !self.reader.shows_solution && max.is_none_or(|max| counted.len() < max as usize);
        let mut feedback = (stored::player().ok()?.explain)(&FailedAttempt {
            scenario,
            about: self.timeline.about(),
            names: self.timeline.names(),
            moves: &Vec::from_iter((0..scenario.inputs.len()).filter(is_told)),
            deadline,
            solutions: if can_move { &plan.solutions[..] } else { &[] },
            nodes: self.timeline.nodes(),
            slider: self
                .slider()
                .map(|it| (it.text, Some(it.value) == self.reader.first_slider_value)),
            message_text: &|send| {
                Some(
                    message_words(play, &describe::scene(self.timeline), direction, &[send])
                        .pop()?
                        .0,
                )
            },
            request_text: &|node, request| self.request_texts(node, request)?.0,
            input_text: &|input| input_text(self.timeline.about(), self.timeline.names(), input),
        })?;
        // An author who expects all moves at once has no true words for those after a verdict.
        let times = Vec::from_iter(counted.iter().map(|it| scenario.inputs[*it].at));
        let watched = deadline.since(*times.last()?);
        let has_gone_on = times.windows(2).any(|pair| pair[1].since(pair[0]) >= watched);
        let is_foreseen = plan.solutions.iter().chain(&plan.mistakes).any(|it| has_wait(it));
        feedback.authored.take_if(|_| has_gone_on && !is_foreseen);
        Some(feedback)
    }

    /// Whether a solution lets the run go on between two moves. A reader who has watched it may
    /// then still succeed, also in a way that the script does not have.
    pub(super) fn has_stages(self) -> bool {
        let mut solutions = self.plan_of_task().into_iter().flat_map(|plan| &plan.solutions);
        solutions.any(|moves| has_wait(moves))
    }
}
