//! Dragging the sequence diagram sideways. It ends at the moment that is shown, so it scrolls by
//! going to another moment, as the space-time diagram does.

use super::HandlingProps;
use crate::actions::user_actions::UserAction;
use faultline_kernel::Time;
use faultline_picture::sequence::VIEW as SEQUENCE_VIEW;
use faultline_session::Command;

/// A drag across the whole stage passes about this many events, or all of a shorter run.
const EVENTS_PER_WIDTH: u32 = 400;

impl HandlingProps {
    /// Whether a drag scrolls. It does not where a story asks for a stroke, or sets the time.
    pub(super) fn drag_scrolls(&self) -> bool {
        let (lab, allowed) = (&self.stage.lab, &self.stage.allowed);
        let asks_for_stroke = allowed.asks_for(&super::strokes::KINDS);
        lab.read(|session| session.story().view_id() == SEQUENCE_VIEW)
            && lab.with_painter(|painter| painter.picture.has_lanes) == Some(true)
            && allowed.can_seek
            && !asks_for_stroke
            && self.viewport().zoom <= 1.0
    }

    /// Follows a pointer that has moved so many pixels to the right since the run was at `from`.
    pub(super) fn scroll(&self, from: Time, pixels: f32) {
        let end = self.stage.lab.read(|session| session.timeline().end());
        let share = f64::from(EVENTS_PER_WIDTH) / f64::from(end.events.max(EVENTS_PER_WIDTH));
        let back = f64::from(pixels / self.viewport().size.x) * share * end.time.0 as f64;
        let time = Time((from.0 as f64 - back).max(0.0) as u64).min(end.time);
        self.stage.send.emit(UserAction::Do(Command::SeekTime(time)));
    }
}
