//! What a session does for the playground, whose code the page loads later.

use super::Session;
use crate::picture::{Explanation, Remark};
use faultline_kernel::NodeId;
use faultline_sim::EventKind;

impl Session {
    /// The node that the reader has selected.
    pub fn selected(&self) -> Option<NodeId> {
        self.selected
    }

    /// What the reader is being told about: the playground's explanation, or else what the step of
    /// the story points at, or else the selected node.
    #[must_use]
    pub fn explanation(&self) -> Option<Explanation> {
        let told = if self.follows_story() {
            let pointer = self.scenario.pointer(self.current_step());
            // Once the run has moved on, the step no longer says what matters.
            let pointer = if self.is_at_step() { pointer } else { None };
            pointer.map(|pointer| Explanation::of_targets(&Vec::from_iter(pointer.targets())))
        } else {
            self.remark().map(|remark| remark.explanation.clone())
        };
        told.or_else(|| Some(Explanation::new(vec![self.selected?], Vec::new())))
    }

    /// Makes the picture of this moment point, unless a story does.
    pub(crate) fn set_remark(&mut self, remark: Option<Remark>) {
        let before = self.remark.take().map(|(.., remark)| remark);
        let remark = remark.map(|remark| remark.after(before));
        self.remark = remark.map(|remark| (self.current, self.cursor.events, remark));
    }

    /// What the picture points at. A remark about another moment may be false, and is not shown.
    pub(super) fn remark(&self) -> Option<&Remark> {
        let (branch, events, remark) = self.remark.as_ref()?;
        (*branch == self.current && *events == self.cursor.events).then_some(remark)
    }

    /// Speeds the run up for so many milliseconds of the reader's time.
    pub(crate) fn shorten_wait(&mut self, milliseconds: f64) {
        self.playback_clock.waiting = milliseconds / 1_000.0;
    }

    /// Rests for a moment, unless there has been a decision of this kind since the last action.
    pub(crate) fn rest_at(&mut self, kind: (EventKind, u8)) {
        self.playback_clock.rest_at(kind);
    }

    /// Rests for so many seconds at an action that the reader has not just made.
    pub(crate) fn rest_at_action(&mut self, seconds: f64) {
        self.playback_clock.rest_at_action(seconds);
    }

    /// For how many seconds of the reader's time it has played.
    pub(crate) fn played_seconds(&self) -> f64 {
        self.playback_clock.played_seconds
    }
}
