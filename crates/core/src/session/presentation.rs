//! Which view is shown, and what directs the picture.

use super::Session;
use crate::picture::Direction;
use crate::scenario::migrations::former_focuses;
use faultline_picture::sequence;

impl Session {
    /// The id of the picture that is shown; empty for the usual one.
    #[must_use]
    pub fn focus(&self) -> &str {
        self.view_of_step().map_or_else(|| self.scenario.view_and_subject().0, |(_, view)| view)
    }

    /// Shows another of [`Session::focuses`], or with `sequence` the sequence diagram. The run
    /// stays as it is; links and files keep the choice. At a step with a view of its own, it
    /// applies to that step. An unknown id is ignored.
    pub fn set_focus(&mut self, id: &str) {
        let former = former_focuses::view_of(self.protocol(), id).map(|(view, _)| view);
        if former.is_none() && !self.has_view(id) {
            return;
        }
        match self.view_of_step() {
            Some((step, _)) => self.scenario.replace_view_of_step(step, former.unwrap_or(id)),
            None => self.scenario.staging.focus = self.scenario.focus_for(id),
        }
        self.revision += 1;
    }

    /// Whether the protocol has this view of its own, or it is the one that all protocols have.
    pub(super) fn has_view(&self, id: &str) -> bool {
        id == sequence::VIEW || self.focuses().iter().any(|(known, _)| *known == id)
    }

    /// The index of the current step and its view, if it has one of its own.
    pub(crate) fn view_of_step(&self) -> Option<(usize, &str)> {
        let step = self.has_story().then(|| self.current_step())?;
        let focus = self.scenario.staging_of(step)?.focus.as_deref()?;
        Some((step, former_focuses::read_in_story(self.protocol(), focus)))
    }

    pub(crate) fn direction(&self) -> Direction<'_> {
        let now = self.cursor.time;
        let direction = if self.has_story() {
            let time = if self.follows_story() { Some(now) } else { self.time_of_resting_task() };
            let is_past_task = self.moves_of_solved_task().is_some();
            let (time, task) =
                if is_past_task { (None, None) } else { (time, self.step_of_task()) };
            // The playground may be talking about something else than the author.
            let remark = self.remark().filter(|_| !self.shows_mistake());
            Direction::of_story(&self.scenario, time)
                .in_task(task)
                .with_reader(self.selected, remark)
        } else {
            Direction::new(&self.scenario).with_reader(self.selected, self.remark())
        };
        direction.staged_by(&self.scenario, self.focus())
    }
}
