//! Draws the moment that is shown, with the painter of the diagram.

use super::LabHandle;
use crate::browser::{clock, page_url};
use crate::diagram::geometry::Point;
use crate::diagram::painter::Painter;
use std::rc::Rc;
use yew::Callback;

impl LabHandle {
    /// The diagram forgets the run before.
    pub(super) fn clear_picture(&self) {
        if let Some(painter) = self.0.painter.borrow_mut().as_mut() {
            painter.clear();
        }
    }

    /// Sets the painter of the diagram.
    pub(crate) fn set_painter(&self, mut painter: Option<Painter>) {
        if let Some(painter) = &mut painter {
            painter.animator.set_reduced_motion(page_url::view_options().reduced_motion);
        }
        *self.0.painter.borrow_mut() = painter;
    }

    /// Takes over the diagram of the run that was shown until now.
    pub(crate) fn take_stage_from(&self, earlier: &Self) {
        self.0.painter.swap(&earlier.0.painter);
        self.0.after_drawing.swap(&earlier.0.after_drawing);
        self.0.pace.swap(&earlier.0.pace);
        self.0.is_catching.swap(&earlier.0.is_catching);
        self.clear_picture();
    }

    /// Lets the first picture move on from one that was drawn for a stage of this size.
    pub(crate) fn start_from_size(&self, size: [f32; 2]) {
        self.0.opening_size.set(Some(size));
    }

    /// Uses the painter, if there is a diagram.
    pub(crate) fn with_painter<R>(&self, use_painter: impl FnOnce(&mut Painter) -> R) -> Option<R> {
        self.0.painter.borrow_mut().as_mut().map(use_painter)
    }

    /// Sets what is called whenever a picture has been drawn.
    pub(crate) fn call_after_drawing(&self, callback: Option<Callback<()>>) {
        self.0.after_drawing.replace(callback);
    }

    /// Leaves out the motion to the next picture, which has to follow the pointer without lag.
    pub(super) fn draw_next_at_once(&self) {
        self.with_painter(|painter| painter.animator.cut());
    }

    /// Draws the current moment.
    pub(crate) fn draw(&self) {
        let is_moving = self.with_painter(|painter| {
            // The prerendered opening was drawn for a stage of another size.
            if let Some([width, height]) = self.0.opening_size.take() {
                let seen = self.picture(Point::new(width, height));
                painter.animator.start_from(seen, painter.viewport.size);
            }
            if self.read(|session| painter.continuity.is_broken_by(session)) {
                painter.animator.interrupt();
            }
            let picture = self.picture(painter.viewport.picture_size());
            painter.draw(picture, clock::now_ms());
            painter.is_moving
        });
        // A run that plays or catches up is drawn again anyway.
        let needs_frame =
            is_moving == Some(true) && !self.read(|session| session.playback().playing());
        if needs_frame && !self.0.awaits_frame.replace(true) {
            let lab = Rc::downgrade(&self.0);
            wasm_bindgen_futures::spawn_local(async move {
                clock::next_frame().await;
                let Some(lab) = lab.upgrade().map(Self) else { return };
                lab.0.awaits_frame.set(false);
                if !lab.read(|session| session.playback().playing() || session.is_catching_up()) {
                    lab.draw();
                }
            });
        }
        let callback = self.0.after_drawing.borrow().clone();
        callback.inspect(|callback| callback.emit(()));
    }
}
