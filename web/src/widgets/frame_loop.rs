//! What happens in every frame: virtual time advances and the diagram is drawn. The clock and
//! the panels follow less often.

use crate::base::words;
use crate::diagram::svg_element::{set, set_text};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::playback_controls::PlaybackRefs;
use crate::widgets::timeline;
use core::sync::atomic::{AtomicBool, Ordering};
use faultline_foreign::TimeScale;
use faultline_guests::recording;
use faultline_session::{Session, describe};
use web_sys::Element;

/// While playing, the panels and the clock are redrawn at most this often, in milliseconds. Nobody
/// reads them faster, and each change makes the browser lay out the page.
const PANEL_INTERVAL_MS: f64 = 120.0;
/// The same for the playhead.
const PLAYHEAD_INTERVAL_MS: f64 = 60.0;
/// No frame counts for more than this, so that the run does not jump after the tab was hidden.
const FRAME_MS_MAX: f64 = 100.0;
/// With reduced motion, playing shows each picture for this long, in milliseconds.
const REDUCED_MOTION_STEP_MS: f64 = 900.0;

/// What the page has to do after a frame.
pub(crate) struct FrameOutcome {
    /// Whether the panels have to be redrawn.
    pub(crate) redraw_panels: bool,
    /// Whether another frame is needed.
    pub(crate) needs_frame: bool,
}

/// What is remembered from one frame to the next. Times are in milliseconds.
#[derive(Default)]
pub(crate) struct FrameLoop {
    last_frame_ms: Option<f64>,
    panels_redrawn_at: f64,
    clock_updated_at: f64,
    playhead_moved_at: f64,
    stepped_at: f64,
    clock_text: String,
    speed_text: String,
    is_skipping: bool,
}

/// The time since the last frame, in milliseconds; zero for the first frame after a rest.
fn elapsed_ms(last_frame_ms: Option<f64>, now: f64) -> f64 {
    last_frame_ms.map_or(0.0, |last| (now - last).clamp(0.0, FRAME_MS_MAX))
}

impl FrameLoop {
    /// Makes the next frame the first one after a rest: no time passes in it.
    pub(crate) fn forget_last_frame(&mut self) {
        self.last_frame_ms = None;
    }

    /// Notes the time of a frame, and returns the milliseconds since the last one.
    pub(crate) fn begin_frame(&mut self, now: f64) -> f64 {
        elapsed_ms(self.last_frame_ms.replace(now), now)
    }

    /// Advances the run, draws the diagram and updates the clock. `follow` is called before the
    /// drawing, and returns whether a text has changed that must not lag behind the picture.
    pub(crate) fn run_frame(
        &mut self,
        lab: &LabHandle,
        playback_refs: &PlaybackRefs,
        view_version: ViewVersion,
        reduced_motion: bool,
        now: f64,
        follow: impl FnOnce() -> bool,
    ) -> FrameOutcome {
        let (was_at_rest, elapsed) = (self.last_frame_ms.is_none(), self.begin_frame(now));
        // A long seek is finished first: a step would cancel it.
        if reduced_motion
            && lab.read(|session| session.playback().playing() && !session.timeline().pending())
        {
            self.step_without_motion(lab, now);
        } else {
            lab.advance(elapsed);
        }
        // The last picture stays: a new one would show a moment that the clock does not name.
        if lab.read(Session::is_catching_up) {
            move_playhead(lab, playback_refs);
            return FrameOutcome { redraw_panels: false, needs_frame: true };
        }
        let has_news = follow();
        lab.draw();
        mark_first_message(lab);
        self.update_skipping_sign(lab);
        let changed = lab.view_version() != view_version;
        let (playing, pending) =
            lab.read(|session| (session.playback().playing(), session.timeline().pending()));
        let redraw_panels =
            has_news || changed && (!playing || now - self.panels_redrawn_at >= PANEL_INTERVAL_MS);
        let moves = playing && !was_at_rest && !reduced_motion;
        let updates_clock =
            !moves || redraw_panels || now - self.clock_updated_at >= PANEL_INTERVAL_MS;
        if updates_clock {
            self.clock_updated_at = now;
            self.update_clock(lab, playback_refs);
        }
        if updates_clock || now - self.playhead_moved_at >= PLAYHEAD_INTERVAL_MS {
            self.playhead_moved_at = now;
            move_playhead(lab, playback_refs);
        }
        if redraw_panels {
            self.panels_redrawn_at = now;
        }
        FrameOutcome {
            redraw_panels,
            needs_frame: playing || pending || (changed && !redraw_panels),
        }
    }

    /// Shows one still picture after another, at the speed that the motion would have.
    fn step_without_motion(&mut self, lab: &LabHandle, now: f64) {
        if now - self.stepped_at < REDUCED_MOTION_STEP_MS {
            return;
        }
        self.stepped_at = now;
        lab.advance_without_motion(REDUCED_MOTION_STEP_MS);
    }

    /// Says in a corner of the picture that idle time is being skipped.
    fn update_skipping_sign(&mut self, lab: &LabHandle) {
        let is_skipping = lab.read(|session| session.playback().is_skipping());
        if std::mem::replace(&mut self.is_skipping, is_skipping) != is_skipping
            && let Some(Some(scene)) = lab.with_painter(|painter| painter.svg().parent_element())
        {
            let sign = if is_skipping { words::plain("page-skipping") } else { String::new() };
            set(&scene, "data-skipping", &sign);
        }
    }

    fn update_clock(&mut self, lab: &LabHandle, playback_refs: &PlaybackRefs) {
        let (clock, speed) = lab.read(|session| {
            let has_speed = session.playback().playing()
                && recording::time_scale(session) == TimeScale::Seconds;
            let speed = if has_speed { session.playback().virtual_speed() } else { 0.0 };
            (words::clock_of(session, session.timeline().moment().time), speed)
        });
        set_text_if_changed(&playback_refs.clock, &mut self.clock_text, clock);
        set_text_if_changed(&playback_refs.speed, &mut self.speed_text, words::speed(speed));
    }
}

fn move_playhead(lab: &LabHandle, playback_refs: &PlaybackRefs) {
    place_playhead(lab, playback_refs, lab.read(timeline::horizon));
}

/// Puts the playhead at the current moment, on a timeline that ends at `horizon`.
pub(crate) fn place_playhead(lab: &LabHandle, playback_refs: &PlaybackRefs, horizon: u64) {
    let place = timeline::percent(lab.read(|session| session.timeline().moment()).time, horizon);
    for (part, attribute) in [(&playback_refs.playhead, "x"), (&playback_refs.played, "x2")] {
        if let Some(element) = part.cast::<Element>() {
            set(&element, attribute, &place);
        }
    }
}

/// Sets a performance mark when the first message is moving. The benchmarks read it.
pub(crate) fn mark_first_message(lab: &LabHandle) {
    static MARKED: AtomicBool = AtomicBool::new(false);
    let moving = !MARKED.load(Ordering::Relaxed)
        && lab.read(|session| {
            session.playback().playing() && !describe::scene(session.timeline()).messages.is_empty()
        });
    if moving {
        MARKED.store(true, Ordering::Relaxed);
        if let Some(performance) = gloo::utils::window().performance() {
            // Without the mark only a measurement is lost.
            let _ = performance.mark("faultline-first-message");
        }
    }
}

/// Sets the text of an element unless `current` says that it has that text already.
fn set_text_if_changed(element: &yew::NodeRef, current: &mut String, text: String) {
    if let Some(element) = element.cast::<Element>()
        // The element is new after a screen without a clock.
        && (*current != text || !element.has_child_nodes())
    {
        set_text(&element, &text);
        *current = text;
    }
}
