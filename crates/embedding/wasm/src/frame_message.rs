//! The messages that only a frame has: those about its keys, size and theme, and its slide.
//!
//! ```text
//! host                                frame
//!  │◄── size { height } ───────────────│   after `ready`, and when its width changes
//!  │─── key { key } ──────────────────►│   as if the key were pressed in the frame
//!  │◄── key { key } ───────────────────│   the frame has no use for the key
//!  │─── setTheme { theme } ───────────►│   changes the colours, and not the run
//!  │─── getSteps ─────────────────────►│   answered with the pictures and captions of the story
//!  │─── focus { button } ─────────────►│   focuses *Next* or *Back* of a figure
//!  │─── "slide:stop", "slide:start" ──►│   as reveal.js sends them
//! ```

use crate::host_message::{self, APP, HostFieldReader, HostFieldValue, VERSION};
use crate::host_message::{MessageToHost, OutgoingMessage};
use crate::host_message_handler::{field, write};
use crate::view_options::THEMES;
use js_sys::{JSON, JsString, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// The types of messages that a frame understands besides those of the class `Lab`.
pub const FRAME_FEATURES: &[&str] = &["key", "setTheme", "getSteps", "focus"];

/// A request that only a frame takes.
#[derive(Clone, PartialEq, Debug)]
pub enum FrameRequest {
    /// Do what Page Down does, or else Page Up.
    Key {
        /// The id of the message.
        id: Option<f64>,
        /// Whether it is Page Down.
        forward: bool,
    },
    /// The slide with the frame is shown, or was left.
    Slide {
        /// Whether it is shown.
        is_shown: bool,
    },
    /// Change the colours.
    SetTheme {
        /// The id of the message.
        id: Option<f64>,
        /// The name of the theme, as in an address.
        theme: &'static str,
    },
    /// Draw the steps of the story.
    GetSteps {
        /// The id of the message.
        id: Option<f64>,
    },
    /// Focus *Next* of a figure, or else *Back*.
    Focus {
        /// The id of the message.
        id: Option<f64>,
        /// Whether it is *Next*.
        forward: bool,
    },
}

/// Reads a message, if it is one of those that only a frame takes. An error is the answer to it.
#[must_use]
pub fn read(value: &JsValue) -> Option<Result<FrameRequest, Box<OutgoingMessage>>> {
    // A text of any length is compared without being copied.
    match value.dyn_ref::<JsString>() {
        Some(text) if *text == "slide:start" => Some(Ok(FrameRequest::Slide { is_shown: true })),
        Some(text) if *text == "slide:stop" => Some(Ok(FrameRequest::Slide { is_shown: false })),
        Some(_) => None,
        None => read_object(&|name: &str| field(value, name)),
    }
}

fn read_object(look: HostFieldReader) -> Option<Result<FrameRequest, Box<OutgoingMessage>>> {
    let id = host_message::message_id(look)?;
    let is = |name, text: &str| look(name) == Ok(Some(HostFieldValue::Text(text.to_owned())));
    let (request, rule) = if is("type", "key") {
        let forward = is("key", "PageDown");
        let is_known = forward || is("key", "PageUp");
        let request = is_known.then_some(FrameRequest::Key { id, forward });
        (request, "key must be “PageDown” or “PageUp”")
    } else if is("type", "setTheme") {
        let theme = THEMES.into_iter().find(|theme| is("theme", theme));
        let request = theme.map(|theme| FrameRequest::SetTheme { id, theme });
        (request, "theme must be “auto”, “light”, “dark” or “contrast”")
    } else if is("type", "focus") {
        let forward = is("button", "next");
        let is_known = forward || is("button", "back");
        (is_known.then_some(FrameRequest::Focus { id, forward }), "button must be “next” or “back”")
    } else {
        return is("type", "getSteps").then_some(Ok(FrameRequest::GetSteps { id }));
    };
    Some(request.ok_or_else(|| {
        let error = MessageToHost::Error { code: "message", message: rule.to_owned() };
        Box::new(OutgoingMessage::new(error, id))
    }))
}

/// The message that the frame has no use for a key, which is named as in a `KeyboardEvent`.
#[must_use]
pub fn passed_key(key: &str) -> JsValue {
    message("key", ("key", key.into()))
}

/// The messages that say how high the frame would like to be, in CSS pixels: ours, and the one for
/// which Canvas and other learning platforms listen.
#[must_use]
pub fn wanted_height(height: u32) -> [JsValue; 2] {
    let height = || ("height", height.into());
    [message("size", height()), object(&[("subject", "lti.frameResize".into()), height()])]
}

/// The answer to `getSteps`, from the JSON of the steps or the reason why there are none.
#[must_use]
pub fn steps(id: Option<f64>, json: Result<String, String>) -> JsValue {
    match json {
        Ok(json) => {
            let answer = message("steps", ("story", JSON::parse(&json).unwrap_or_default()));
            // A new object takes every field.
            let _ = id.map(|id| Reflect::set(&answer, &"id".into(), &id.into()));
            answer
        }
        Err(message) => {
            write(&OutgoingMessage::new(MessageToHost::Error { code: "command", message }, id))
        }
    }
}

fn message(kind: &str, field: (&str, JsValue)) -> JsValue {
    object(&[("app", APP.into()), ("v", VERSION.into()), ("type", kind.into()), field])
}

fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // A new object takes every field.
        let _ = Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_the_keys_of_a_clicker_can_be_sent() {
        let asked = |kind: &str, key: &str, v: u32| {
            let message = json!({ "app": APP, "v": v, "id": 4, "type": kind, "key": key });
            read_object(&|name: &str| HostFieldValue::of_json(&message, name))
        };
        let key = |forward| Some(Ok(FrameRequest::Key { id: Some(4.0), forward }));
        assert_eq!(asked("key", "PageDown", 1), key(true));
        assert_eq!(asked("key", "PageUp", 1), key(false));
        assert_eq!(
            asked("key", "Delete", 1).and_then(Result::err).map(|it| it.id),
            Some(Some(4.0))
        );
        assert_eq!(asked("play", "PageDown", 1), None);
        assert_eq!(asked("key", "PageDown", 2), None);
    }

    #[test]
    fn only_a_known_theme_can_be_set() {
        let asked = |theme: &str| {
            let message = json!({ "app": APP, "v": VERSION, "type": "setTheme", "theme": theme });
            read_object(&|name: &str| HostFieldValue::of_json(&message, name))
        };
        assert_eq!(asked("dark"), Some(Ok(FrameRequest::SetTheme { id: None, theme: "dark" })));
        assert!(matches!(asked("pink"), Some(Err(_))));
    }
}
