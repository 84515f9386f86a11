//! Which view is shown, and what directs the picture.

use super::Story;
use crate::picture::Direction;
use faultline_scenario::OpenView;
use faultline_scenario::scenario::migrations::former_focuses;

impl<'a> Story<'a> {
    /// The id of the picture that is shown; empty for the usual one.
    #[must_use]
    pub fn view_id(self) -> &'a str {
        self.view_of_step()
            .map_or_else(|| self.timeline.opened_scenario().view_and_subject().0, |(_, view)| view)
    }

    /// The index of the current step and its view, if it has one of its own.
    pub(crate) fn view_of_step(self) -> Option<(usize, &'a str)> {
        let step = self.is_told().then(|| self.current_step())?;
        let focus = self.timeline.opened_scenario().steps.get(step)?.focus.as_deref()?;
        Some((step, former_focuses::read_in_story(self.timeline.protocol(), focus)))
    }

    /// The view that the story needs below the graph, if it is told.
    #[must_use]
    pub fn opens_view(self) -> Option<OpenView> {
        self.timeline.opened_scenario().view.filter(|_| self.is_told())
    }

    /// What directs the picture, apart from the selected node and the playground's remark.
    pub fn direction(self) -> Direction<'a> {
        let (scenario, now) = (self.timeline.opened_scenario(), self.timeline.now());
        let direction = if self.is_told() {
            let time = if self.is_followed() { Some(now) } else { self.time_of_resting_task() };
            let is_past_task = self.moves_of_solved_task().is_some();
            let (time, task) =
                if is_past_task { (None, None) } else { (time, self.step_of_task()) };
            Direction::of_story(scenario, time).in_task(task)
        } else {
            Direction::new(scenario)
        };
        direction.staged_by(scenario, self.view_id())
    }
}
