//! This page as a frame on a slide or in a text: it hands back the keys for which it has no use,
//! rests while its slide is not shown, takes its host's theme, and says how high it wants to be.
//!
//! It is in the chunk of [`super::host_messages`], except that the first load creates its state.

use super::{frame_sight, host_steps, script_player};
use crate::actions::user_actions::UserAction;
use crate::browser::clock::end_of_task;
use crate::browser::page_url;
use crate::browser::theme::Theme;
use faultline_wasm::frame_message::{self, FRAME_FEATURES, FrameRequest};
use faultline_wasm::host_message::{MessageToHost, OutgoingMessage};
use faultline_wasm::host_message_handler as handler;
use faultline_wasm::result_message::RESULT_FEATURES;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::{Array, Reflect};
use std::cell::Cell;
use std::sync::Once;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlElement, Window};
use yew::Callback;

/// A width that differs by less than this from the one that was answered last gets no new height,
/// in pixels. So the scroll bar that a new height gives the host cannot lead to another one.
const WIDTH_TOLERANCE: u32 = 24;
/// Below this width the story stands under the diagram with its buttons in a row of their own.
const NARROW_WIDTH: u32 = 600;
/// How much of the screen's height the browser and the host keep for themselves.
const AROUND_FRAME: u32 = 100;
/// The height of the smallest layout.
const HEIGHT_MIN: u32 = 300;
/// The gaps and borders around the caption and the controls of a figure, as in `figure.css`.
const AROUND_FOOTER: u32 = 18;

/// What this page has only when it is embedded.
pub(crate) struct Frame {
    /// For what the host does in the place of the user.
    pub(super) send: Callback<UserAction>,
    /// The width of the frame, the height of the screen and that of a figure's footer for which a
    /// height was sent last.
    answered: Cell<[u32; 3]>,
    pub(super) sight: frame_sight::Sight,
}

impl Frame {
    pub(super) fn new(send: Callback<UserAction>) -> Self {
        Self { send, answered: Cell::default(), sight: frame_sight::Sight::default() }
    }
}

fn parent() -> Option<Window> {
    window().parent().ok().flatten()
}

/// Sends a message to the host as it is.
pub(crate) fn post(message: &JsValue) {
    // Any origin may read this: it contains no secret, and a sandboxed parent has no origin that
    // could be named. If the parent is gone, the message is lost.
    let _ = parent().map(|parent| parent.post_message(message, "*"));
}

/// Sends a message to the host. A `ready` also names what only a frame understands, and the height
/// follows it.
pub(super) fn send(frame: &'static Frame, message: &OutgoingMessage) {
    let written = handler::write(message);
    let is_ready = matches!(message.content, MessageToHost::Ready { .. });
    if let Some(features) = Reflect::get(&written, &"features".into()).ok().filter(|_| is_ready) {
        for feature in FRAME_FEATURES.iter().chain(RESULT_FEATURES) {
            features.unchecked_ref::<Array>().push(&JsValue::from_str(feature));
        }
    }
    if is_ready && let Some(mistake) = script_player::mistake_in(&page_url::link()) {
        // A new object takes every field.
        let _ = Reflect::set(&written, &"scriptError".into(), &mistake.text.into());
        let _ = Reflect::set(&written, &"scriptPlays".into(), &mistake.plays.into());
    }
    post(&written);
    if is_ready {
        static WATCHING: Once = Once::new();
        WATCHING.call_once(|| {
            EventListener::new(&window(), "resize", move |_| send_height(frame)).forget();
            frame_sight::watch(frame);
        });
        frame.answered.take();
        send_height(frame);
    } else if matches!(message.content, MessageToHost::Reply) {
        frame_sight::after_request(frame);
        // A story that was loaded has other captions, once the page has been rendered.
        spawn_local(async move {
            end_of_task().await;
            send_height(frame);
        });
    }
}

/// Whether a message is for the lab or for its frame.
pub(super) fn is_ours(message: &JsValue) -> bool {
    handler::is_ours(message) || frame_message::read(message).is_some()
}

/// Carries out a message if it is one that only a frame takes, and returns whether it was.
pub(super) async fn carry_out(frame: &'static Frame, message: JsValue) -> bool {
    let kind = Reflect::get(&message, &"type".into()).ok().and_then(|kind| kind.as_string());
    frame_sight::before_request(frame, &kind.unwrap_or_default());
    match frame_message::read(&message) {
        Some(Ok(FrameRequest::Key { id, forward })) => {
            frame.send.emit(UserAction::TurnPage(forward));
            // The page acts first, and answers the requests before this one.
            end_of_task().await;
            send(frame, &OutgoingMessage::new(MessageToHost::Reply, id));
        }
        Some(Ok(FrameRequest::SetTheme { id, theme })) => {
            Theme::named(theme).unwrap_or_default().apply();
            // A swarm is painted on a canvas.
            frame.send.emit(UserAction::Redraw);
            end_of_task().await;
            send(frame, &OutgoingMessage::new(MessageToHost::Reply, id));
        }
        Some(Ok(FrameRequest::Slide { is_shown })) => frame_sight::follow_slide(frame, is_shown),
        Some(Ok(FrameRequest::GetSteps { id })) => {
            end_of_task().await;
            post(&frame_message::steps(id, host_steps::as_json().await));
        }
        Some(Ok(FrameRequest::Focus { id, forward })) => {
            end_of_task().await;
            let selector = if forward { ".story-continue" } else { ".story-back" };
            if let Ok(Some(button)) = document().query_selector(selector) {
                // A browser may refuse, and then the frame as a whole has the focus.
                let _ = button.unchecked_into::<HtmlElement>().focus();
            }
            send(frame, &OutgoingMessage::new(MessageToHost::Reply, id));
        }
        Some(Err(refusal)) => send(frame, &refusal),
        None => return super::host_results::answer(frame, &message),
    }
    true
}

/// Gives the keyboard back to the host, and tells it which key was pressed.
pub(super) fn pass_on(key: &str) {
    if document().has_focus().unwrap_or_default() {
        // Where the browser refuses, the host can take the focus when it gets the message.
        let _ = parent().map(|parent| parent.focus());
    }
    post(&frame_message::passed_key(key));
}

fn send_height(frame: &Frame) {
    let pixels = |value: Result<JsValue, JsValue>| Some(value.ok()?.as_f64()? as u32);
    let screen = Reflect::get(&window(), &"screen".into()).unwrap_or_default();
    let side = |name: &str| pixels(Reflect::get(&screen, &name.into())).unwrap_or(u32::MAX);
    let width = pixels(window().inner_width()).unwrap_or_default();
    // The screen of an iPhone keeps its sides when it is turned; a wider frame shows that it is.
    let is_turned = width > side("availWidth") && side("availWidth") < side("availHeight");
    let screen_height = side(if is_turned { "availWidth" } else { "availHeight" });
    let [answered_width, answered_screen, answered_footer] = frame.answered.get();
    let is_new = width.abs_diff(answered_width) >= WIDTH_TOLERANCE;
    // After a small change of the width, a caption may have another line. That is left as it is.
    let footer = footer_height().filter(|_| is_new || width == answered_width);
    let has_new_footer = footer.is_some_and(|footer| footer != answered_footer);
    // A frame that is not shown has no width.
    if width > 0 && (is_new || screen_height != answered_screen || has_new_footer) {
        let footer = footer_height();
        frame.answered.set([width, screen_height, footer.unwrap_or_default()]);
        let height = wanted_height(width, screen_height, footer);
        frame_message::wanted_height(height).iter().for_each(post);
    }
}

/// What the figure of a story needs below its picture, for its longest caption and its controls.
fn footer_height() -> Option<u32> {
    let height = |selector| Some(document().query_selector(selector).ok()??.client_height());
    let both = height(".page .caption-space")? + height(".page .figure-controls")?;
    let failure = height(".page .figure-failure").unwrap_or_default();
    Some((both + failure).unsigned_abs() + AROUND_FOOTER)
}

/// The height for a frame of this width. It must not depend on the height that the frame has.
fn wanted_height(width: u32, screen_height: u32, footer: Option<u32>) -> u32 {
    let height = match footer {
        Some(footer) => (width / 5 * 3).clamp(420, 480) + footer,
        None if width < NARROW_WIDTH => 680,
        None => (width / 8 * 5).clamp(600, 800),
    };
    height.min(screen_height.saturating_sub(AROUND_FRAME)).max(HEIGHT_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_frame_wants_space_for_its_story_and_fits_the_screen() {
        let heights = [360, 700, 1_120, 2_400].map(|width| wanted_height(width, 1_080, None));
        assert_eq!(heights, [680, 600, 700, 800]);
        assert_eq!(wanted_height(800, 390, None), HEIGHT_MIN, "a phone on its side");
        assert_eq!(wanted_height(700, 1_080, Some(80)), 500, "a figure with short captions");
    }
}
