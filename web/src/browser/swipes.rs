//! Lets a finger scroll the page although it has landed on a slider.
//!
//! Chromium moves a range input as soon as it is touched, before the direction of the finger is
//! known. That change is held back until the touch has turned out to be a tap or a drag.

use gloo::events::{EventListener, EventListenerOptions};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement, PointerEvent};

/// A finger that has moved so many pixels no longer taps. Browsers begin to scroll at about that.
const TAP_PIXELS: u32 = 15;

/// A touch that scrolls has no `pointerup`, and ends with one of the last two.
const EVENTS: [&str; 8] = [
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "input",
    "change",
    "touchend",
    "touchcancel",
];

/// What a finger does on a control that is dragged sideways.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Finger {
    /// It is still near the point at which it has landed.
    Taps(i32, i32),
    Drags,
    Scrolls,
}

impl Finger {
    /// The finger that lands with this event; `None` for a mouse or a pen.
    pub(crate) fn landing(event: &PointerEvent) -> Option<Self> {
        (event.pointer_type() == "touch").then(|| Self::Taps(event.client_x(), event.client_y()))
    }

    /// What it does once it is at this point. Its first direction decides.
    pub(crate) fn moved_to(self, x: i32, y: i32) -> Self {
        let Self::Taps(from_x, from_y) = self else { return self };
        let (across, down) = (x.abs_diff(from_x), y.abs_diff(from_y));
        if across.max(down) < TAP_PIXELS {
            self
        } else if across > down {
            Self::Drags
        } else {
            Self::Scrolls
        }
    }
}

/// A touch that began on a range input.
struct Touch {
    slider: HtmlInputElement,
    finger: Finger,
    before: f64,
    /// The value that the browser has chosen, and that the page does not know of.
    held: f64,
    /// Whether the page has been told of a tap. Some browsers then send a `change` of their own.
    is_reported: bool,
}

/// Call this once. It applies to every range input of the page.
pub(crate) fn guard_sliders() {
    let touch = Rc::new(Cell::new(None));
    for kind in EVENTS {
        let touch = Rc::clone(&touch);
        let listen = move |event: &Event| touch.set(follow(touch.take(), kind, event));
        let first = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&gloo::utils::window(), kind, first, listen).forget();
    }
}

/// The touch after an event, for as long as its changes are held back.
fn follow(touch: Option<Touch>, kind: &str, event: &Event) -> Option<Touch> {
    let pointer: &PointerEvent = event.unchecked_ref();
    if kind == "pointerdown" {
        let slider = event.target()?.dyn_into::<HtmlInputElement>().ok()?;
        let (finger, before) = (Finger::landing(pointer)?, slider.value_as_number());
        let touch = Touch { slider, finger, before, held: before, is_reported: false };
        return (touch.slider.type_() == "range").then_some(touch);
    }
    let mut touch = touch?;
    match (kind, touch.finger) {
        ("touchend", _) if touch.is_reported => {}
        ("change", _) if touch.is_reported => {
            event.stop_propagation();
            return None;
        }
        _ if touch.is_reported => return None,
        ("pointermove", finger) => {
            touch.finger = finger.moved_to(pointer.client_x(), pointer.client_y());
        }
        ("pointercancel", _) => touch.finger = Finger::Scrolls,
        ("input", Finger::Taps(..) | Finger::Scrolls) => {
            event.stop_propagation();
            touch.held = touch.slider.value_as_number();
            // With its former value, the input sends no `change` either.
            touch.slider.set_value_as_number(touch.before);
        }
        ("pointerup", Finger::Taps(..)) if touch.held != touch.before => {
            for kind in ["input", "change"] {
                touch.slider.set_value_as_number(touch.held);
                touch.slider.dispatch_event(&Event::new(kind).ok()?).ok()?;
            }
            touch.is_reported = true;
        }
        _ => return None,
    }
    Some(touch)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_direction_of_a_finger_decides_what_it_does() {
        let landed = Finger::Taps(100, 100);
        assert_eq!(landed.moved_to(106, 97), landed);
        assert_eq!(landed.moved_to(108, 80).moved_to(300, 80), Finger::Scrolls);
        assert_eq!(landed.moved_to(80, 108).moved_to(100, 100), Finger::Drags);
    }
}
