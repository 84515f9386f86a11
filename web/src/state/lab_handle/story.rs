//! The story that is read beside the run.

use super::LabHandle;
use crate::state::playable::Playable;
use faultline_scenario::{Error, Input};
use faultline_session::captions::{self, ReaderState, Telling};
use faultline_session::moves::{self, Reaction};
use faultline_session::{Bookmark, StoryPhase, StoryView, open_task};

impl LabHandle {
    /// What the reader sees of the run's story, or of the one it had before its settings changed.
    pub(crate) fn telling(&self) -> Option<Telling> {
        self.read(Telling::of).or_else(|| {
            let mut left = Telling::of(&self.0.earlier.borrow().as_ref()?.session)?;
            (left.state, left.story.state) = (ReaderState::Changed, StoryPhase::Left(true));
            (left.task, left.change, left.is_at_end, left.can_go_back) = (None, None, false, true);
            left.playing = self.read(Playable::playing);
            Some(left)
        })
    }

    /// That story, as far as it was told.
    pub(crate) fn story(&self) -> Option<StoryView> {
        Some(self.telling()?.story)
    }

    /// Whether the reader has changed the run of a story, and not for a task.
    pub(crate) fn is_what_if(&self) -> bool {
        self.read(|session| session.story().what_if_start()).is_some()
    }

    /// See `Session::take_story`.
    pub(crate) fn take_story(&self, scenario: &faultline_scenario::Scenario) -> bool {
        self.session_mut().take_story(scenario)
    }

    /// See `Session::resume`.
    pub(crate) fn resume_reading(&self, bookmark: &Bookmark) {
        self.session_mut().resume(bookmark);
    }

    /// See [`moves::perform`].
    pub(crate) fn perform(&self, inputs: &[Input]) -> Option<Reaction> {
        moves::perform(&mut self.session_mut(), inputs)
    }

    /// See [`open_task::slide`].
    pub(crate) fn slide(&self, value: u64) -> Result<(), Error> {
        open_task::slide(&mut self.session_mut(), value)
    }

    /// Sets whether a story has only its captions, and so does not slow down for each event.
    pub(crate) fn show_only_captions(&self, only_captions: bool) {
        captions::show_only(&mut self.session_mut(), only_captions);
    }

    /// Whether the story stays although the run was changed. Otherwise the playground replaces it.
    pub(crate) fn keeps_story(&self) -> bool {
        self.0.keeps_story.get() && !self.shows_changed_run()
    }

    pub(super) fn keep_story_if_followed(&self) {
        if self.telling().is_some_and(|telling| !telling.has_left()) {
            self.0.keeps_story.set(true);
        }
    }
}
