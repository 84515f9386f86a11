//! Draws the messages in flight.

use super::Painter;
use super::message_lanes::{MessageLane, message_lanes};
use crate::actions::user_actions::Selection;
use crate::base::lab::{MessageId, SceneMessage};
use crate::base::sort::sorted_by_key;
use crate::diagram::draw::message::{self, MessagePosition};
use crate::diagram::geometry::Point;

/// The distance between a node and the beginning or end of a message's path, in pixels.
const MESSAGE_GAP: f32 = 15.0;
/// A message of a node to itself moves around the node between these angles, where there is no
/// badge and no log strip.
const SELF_MESSAGE_ANGLES: (f32, f32) = (-0.2, 0.9);

impl Painter {
    /// Draws all messages, and removes those that have arrived.
    pub(super) fn draw_messages(&mut self) {
        let message_lanes = message_lanes(&self.scene.messages, |from, to| {
            if from == to {
                return self.self_message_length();
            }
            let (start, end) = self.segment_between(from, to, MESSAGE_GAP);
            (end - start).length()
        });
        let order: Vec<usize> = (0..self.scene.messages.len()).collect();
        let order =
            sorted_by_key(&order, |index| message_sort_key(self.scene.messages[*index].name));
        let mut known = std::mem::take(&mut self.messages).into_iter().peekable();
        for index in order {
            let message = &self.scene.messages[index];
            while let Some((_, figure, _)) = known.next_if(|(name, ..)| *name < message.name) {
                remove(figure);
            }
            let mut figure = known.next_if(|(name, ..)| *name == message.name).and_then(|it| it.1);
            let position = self.message_position(message, message_lanes[index]);
            let selected = self.selection == Some(Selection::Message(message.name));
            if self.is_large() && !selected {
                remove(figure.take());
                self.message_dots.add(position.place, message.kind.exchange_role, message.fate);
            } else {
                let new = || message::SvgElements::new(&self.layers.messages, message);
                figure.get_or_insert_with(new).update(position, message.fate, selected);
            }
            self.messages.push((message.name, figure, position.place));
        }
        known.for_each(|(_, figure, _)| remove(figure));
        self.message_dots.show();
    }

    /// The position of a message: to the right of its link, and further out on the higher lanes.
    fn message_position(&self, message: &SceneMessage, lane: MessageLane) -> MessagePosition {
        let (from, to) = (message.name.from.index(), message.name.to.index());
        if from == to {
            return self.self_message_position(from, message.progress, lane);
        }
        let (start, end) = self.segment_between(from, to, MESSAGE_GAP);
        let along = end - start;
        let direction = along.unit();
        let aside = direction.perpendicular() * (7.0 + 23.0 * lane.place as f32);
        let place = start + along * message.progress + aside;
        let travelled = along.length() * message.progress;
        MessagePosition { place, direction, travelled, stack_size: lane.stack_size }
    }

    /// The position of a message of a node to itself, which moves clockwise around the node.
    fn self_message_position(
        &self,
        node: usize,
        progress: f32,
        lane: MessageLane,
    ) -> MessagePosition {
        let spoke = Point::from_angle(
            SELF_MESSAGE_ANGLES.0 + (SELF_MESSAGE_ANGLES.1 - SELF_MESSAGE_ANGLES.0) * progress,
        );
        let reach = self.layout.radius + MESSAGE_GAP + 23.0 * lane.place as f32;
        let travelled = self.self_message_length() * progress;
        let place = self.places.get(node).copied().unwrap_or_default() + spoke * reach;
        MessagePosition {
            place,
            direction: spoke.perpendicular(),
            travelled,
            stack_size: lane.stack_size,
        }
    }

    fn self_message_length(&self) -> f32 {
        (SELF_MESSAGE_ANGLES.1 - SELF_MESSAGE_ANGLES.0) * (self.layout.radius + MESSAGE_GAP)
    }
}

fn remove(figure: Option<message::SvgElements>) {
    if let Some(figure) = figure {
        figure.remove();
    }
}

/// A sort key with the order of the names.
fn message_sort_key(name: MessageId) -> [u64; 3] {
    let two = |high: u32, low: u32| u64::from(high) << 32 | u64::from(low);
    let MessageId { from, to, sent_us, ordinal, copy } = name;
    [two(from.0, to.0), sent_us.0, two(ordinal.into(), copy.into())]
}
