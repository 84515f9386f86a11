//! The messages of a large cluster: a small mark for each, without a letter. All messages of a kind
//! are one path, because a browser cannot move hundreds of elements in every frame.

use super::{add_element, set, write_number};
use crate::base::lab::{ExchangeRole, MessageState};
use crate::diagram::geometry::Point;
use web_sys::Element;

/// The marks: the class, and the rest of the path after its first point.
const MARKS: [(&str, &str); 4] = [
    ("request-dots", "m-3-3h6v6h-6z"),
    ("reply-dots", "m0-4l4 4l-4 4l-4-4z"),
    ("refusal-dots", "m-3 3l6-6"),
    ("lost-dots", "m-4-4l8 8m0-8l-8 8"),
];

/// The marks of all messages.
pub(crate) struct MessageDots {
    paths: [Element; 4],
    data: [String; 4],
    /// What was drawn last.
    drawn: [String; 4],
}

impl MessageDots {
    /// Creates the elements.
    pub(crate) fn new(layer: &Element) -> Self {
        let paths = MARKS.map(|(class, _)| add_element(layer, "path", class));
        Self { paths, data: Default::default(), drawn: Default::default() }
    }

    /// Adds a message to those that [`Self::show`] draws.
    pub(crate) fn add(&mut self, place: Point, exchange_role: ExchangeRole, fate: MessageState) {
        let mark = match (fate, exchange_role) {
            (MessageState::Lost { .. }, _) => 3,
            (_, ExchangeRole::Refusal) => 2,
            (_, ExchangeRole::Reply) => 1,
            (_, ExchangeRole::Request) => 0,
        };
        let data = &mut self.data[mark];
        data.push('M');
        write_number(data, place.x);
        data.push(' ');
        write_number(data, place.y);
        data.push_str(MARKS[mark].1);
    }

    /// Draws the messages that were added since the last time.
    pub(crate) fn show(&mut self) {
        for (path, (data, drawn)) in
            self.paths.iter().zip(self.data.iter_mut().zip(&mut self.drawn))
        {
            if data != drawn {
                set(path, "d", data);
                std::mem::swap(data, drawn);
            }
            data.clear();
        }
    }
}
