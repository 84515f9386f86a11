//! A story as it is published: with its author's captions, and no sentences of ours between them.

use super::view::{StoryPhase, StoryView};
use crate::session::Session;
use faultline_kernel::Time;
use faultline_scenario::Step;
use faultline_scenario::words::translated;

pub use super::telling::{ReaderState, Telling};

/// Sets whether a story shows only its author's captions, and no events between two steps.
pub fn show_only(session: &mut Session, only_captions: bool) {
    session.reader.has_only_captions = only_captions;
}

/// What [`show_only`] has set.
#[must_use]
pub fn are_shown_alone(session: &Session) -> bool {
    session.reader.has_only_captions
}

/// What the button says that goes on, if the run is at a step whose author has named it.
#[must_use]
pub fn button(session: &Session) -> Option<String> {
    let step = (session.story().is_at_step() && session.story().is_followed())
        .then(|| session.story().current_step())?;
    let words = session.timeline.opened_scenario().steps.get(step)?.button.as_deref()?;
    Some(translated(words).to_owned())
}

/// Which texts of a story suit the picture. Steps count from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Place {
    /// The step that the picture shows, or is on its way to.
    pub step: usize,
    /// Whether the run has reached that step, so that its question or task is due.
    pub is_reached: bool,
    /// The step whose text is shown: the last one with a text that the run has reached.
    pub caption: Option<usize>,
    /// The step before, if its question is decided at this very moment.
    pub decided: Option<usize>,
}

impl Place {
    /// The place at `now` in the story with these steps. Between two steps the run is on its way to
    /// the second, unless the reader is still busy with a task.
    #[must_use]
    pub fn at(now: Time, steps: &[Step], story: &StoryView, is_in_task: bool) -> Option<Self> {
        let current = story.steps.len().checked_sub(1)?;
        let last_moment = steps.get(current)?.last_moment();
        let stays = is_in_task || matches!(story.state, StoryPhase::Left(_));
        let is_leaving = !stays && now > last_moment && current + 1 < steps.len();
        let step = current + usize::from(is_leaving);
        let is_decided =
            |it: &usize| steps[*it].question.is_some() && steps[*it].last_moment() == now;
        let is_reached = now >= steps[step].at_us;
        // A question or a task needs no caption, and an earlier one would not be about it.
        let asks = steps[current].question.is_some() || steps[current].task.is_some();
        let first = if asks { current } else { 0 };
        let is_due = |it: &usize| steps[*it].at_us <= now && !steps[*it].text.is_empty();
        Some(Self {
            step,
            is_reached,
            caption: (first..=current).rfind(is_due),
            decided: step.checked_sub(1).filter(is_decided),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{STORY, apply, open};
    use super::*;
    use crate::Command;

    #[test]
    fn a_caption_stays_until_the_next_step_and_a_question_until_it_is_decided() {
        let mut session = open(STORY);
        show_only(&mut session, true);
        for (time, step, is_reached) in
            [(155_000, 0, true), (157_000, 1, false), (160_000, 1, true), (170_000, 1, true)]
        {
            apply(&mut session, Command::RunTo(Time(time)));
            let story = session.story().view().expect("it is told");
            let place = Place::at(Time(time), &session.reader.progress.steps, &story, false);
            let place = place.expect("it has steps");
            assert_eq!((place.step, place.is_reached), (step, is_reached), "{time}");
            let caption = step - usize::from(!is_reached);
            assert_eq!(place.caption, Some(caption), "{time}");
        }
    }
}
