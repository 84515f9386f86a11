//! A message in flight. Shape and letter show its kind; requests are filled, replies hollow, and
//! refusals have a bar.

use super::{add_element, move_to, set, set_ends, set_number, toggle};
use crate::base::lab::{ExchangeRole, MessageShape, MessageState, SceneMessage};
use crate::diagram::geometry::Point;
use web_sys::Element;

/// The length of the tail behind a message, in pixels.
const TAIL: f32 = 30.0;

/// The position of a message, its direction, and how far it has come, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct MessagePosition {
    pub(crate) place: Point,
    pub(crate) direction: Point,
    pub(crate) travelled: f32,
    /// How many messages are at this position if they form a stack, or else 0.
    pub(crate) stack_size: usize,
}

/// The elements of one message.
pub(crate) struct SvgElements {
    group: Element,
    tail: Element,
    body: Element,
    stack_size: Option<(Element, usize)>,
    fate: Option<MessageState>,
}

impl SvgElements {
    /// Creates the elements.
    pub(crate) fn new(layer: &Element, message: &SceneMessage) -> Self {
        let class = match message.kind.exchange_role {
            ExchangeRole::Request => "message request",
            ExchangeRole::Reply => "message reply",
            ExchangeRole::Refusal => "message refusal",
        };
        let group = add_element(layer, "g", class);
        let tail = add_element(&group, "line", "tail");
        let body = add_element(&group, "g", "body");
        set(&add_element(&body, "circle", "message-ring"), "r", "17");
        outline(&body, message.kind.shape);
        if message.kind.exchange_role == ExchangeRole::Refusal {
            set(&add_element(&body, "path", "bar"), "d", "M-9 9L9-9");
        }
        let letter = add_element(&body, "text", "kind-letter");
        set_number(&letter, "y", 4.2);
        let mut utf8 = [0; 4];
        letter.set_text_content(Some(message.kind.letter.encode_utf8(&mut utf8)));
        set(&add_element(&body, "path", "drop-cross"), "d", "M-9-9l18 18m0-18l-18 18");
        Self { group, tail, body, stack_size: None, fate: None }
    }

    /// Moves the message and shows whether it is held back or lost.
    pub(crate) fn update(&mut self, position: MessagePosition, fate: MessageState, selected: bool) {
        let MessagePosition { place, direction, travelled, stack_size } = position;
        move_to(&self.group, place);
        self.show_stack_size(stack_size);
        // The tail is never longer than the distance from the sender.
        let tail = travelled.clamp(0.0, TAIL);
        set_ends(&self.tail, direction * -9.0, direction * -(9.0 + tail));
        if self.fate != Some(fate) {
            self.fate = Some(fate);
            toggle(&self.group, "held", fate == MessageState::Held);
            toggle(&self.group, "lost", matches!(fate, MessageState::Lost { .. }));
            if let MessageState::Lost { age } = fate {
                set_number(&self.body, "opacity", (1.2 - age).clamp(0.0, 1.0));
            }
        }
        toggle(&self.group, "selected", selected);
    }

    /// Writes the size of the stack beside its top message.
    fn show_stack_size(&mut self, stack_size: usize) {
        if self.stack_size.as_ref().map_or(0, |(_, written)| *written) == stack_size {
            return;
        }
        let new_text = || (add_element(&self.group, "text", "stack-count"), 0);
        let (text, _) = self.stack_size.take().unwrap_or_else(new_text);
        set_number(&text, "x", 16.0);
        set_number(&text, "y", -9.0);
        let number =
            if stack_size > 0 { ["×", &stack_size.to_string()].concat() } else { String::new() };
        text.set_text_content(Some(&number));
        self.stack_size = Some((text, stack_size));
    }

    /// Removes the message from the diagram.
    pub(crate) fn remove(&self) {
        self.group.remove();
    }
}

fn outline(body: &Element, shape: MessageShape) {
    match shape {
        MessageShape::Square => {
            let square = add_element(body, "rect", "shape");
            for (name, value) in
                [("x", "-10"), ("y", "-10"), ("width", "20"), ("height", "20"), ("rx", "5")]
            {
                set(&square, name, value);
            }
        }
        MessageShape::Diamond => {
            set(&add_element(body, "path", "shape"), "d", "M0-13L13 0L0 13L-13 0Z")
        }
        MessageShape::Round => set(&add_element(body, "circle", "shape"), "r", "11"),
        MessageShape::Triangle => {
            set(&add_element(body, "path", "shape"), "d", "M0-13L13 10L-13 10Z")
        }
    }
}
