//! Messages that are close together on one link are spread over lanes beside it. If there are too
//! many, they form a stack with a number.

use crate::base::lab::SceneMessage;
use crate::base::sort::sorted_by_key;

/// The number of lanes of a link. Messages that find no free lane are stacked on the last one.
const LANES: usize = 5;
/// Messages that are closer than this would cover each other, in pixels.
const NEAR: f32 = 24.0;

/// The position of a message beside its link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct MessageLane {
    /// The number of the lane, from 0. Higher ones are further out.
    pub(super) place: usize,
    /// The size of the stack if the message is on top of one, or else 0.
    pub(super) stack_size: usize,
}

/// Assigns a lane to each message. `length` returns the length of a link in pixels.
pub(super) fn message_lanes(
    messages: &[SceneMessage],
    length: impl Fn(usize, usize) -> f32,
) -> Vec<MessageLane> {
    let ends = |index: &usize| (messages[*index].name.from, messages[*index].name.to);
    let order: Vec<usize> = (0..messages.len()).collect();
    // Sorted by link only, so that a message keeps its lane while it moves.
    let order = sorted_by_key(&order, |index| [ends(index).0.0.into(), ends(index).1.0.into(), 0]);
    let mut lanes = vec![MessageLane::default(); messages.len()];
    for link in order.chunk_by(|a, b| ends(a) == ends(b)) {
        let (from, to) = ends(&link[0]);
        let near = NEAR / length(from.index(), to.index()).max(1.0);
        for (place, &index) in link.iter().enumerate() {
            let covers = |other: &&usize| {
                (messages[**other].progress - messages[index].progress).abs() < near
            };
            let neighbours = link[..place].iter().filter(covers).count();
            let stack_size = (neighbours >= LANES).then(|| neighbours + 2 - LANES);
            lanes[index] = MessageLane {
                place: neighbours.min(LANES - 1),
                stack_size: stack_size.unwrap_or(0),
            };
        }
    }
    lanes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::lab::{ExchangeRole, MessageId, MessageShape, MessageState, NodeId, Time};

    #[test]
    fn five_messages_get_lanes_and_the_others_form_a_stack_on_the_last() {
        static KIND: faultline_lab::MessageKind = faultline_lab::MessageKind {
            id: "ping",
            shape: MessageShape::Round,
            letter: 'P',
            exchange_role: ExchangeRole::Request,
            routine: false,
        };
        let message = |ordinal: u16| SceneMessage {
            name: MessageId {
                from: NodeId(0),
                to: NodeId(1),
                sent_us: Time(0),
                ordinal,
                copy: false,
            },
            kind: &KIND,
            word: "",
            progress: 0.5,
            fate: MessageState::Flying,
        };
        let messages: Vec<SceneMessage> = (0..8).map(message).collect();
        let lanes = message_lanes(&messages, |_, _| 300.0);
        let places: Vec<usize> = lanes.iter().map(|lane| lane.place).collect();
        let stacks: Vec<usize> = lanes.iter().map(|lane| lane.stack_size).collect();
        assert_eq!(places, [0, 1, 2, 3, 4, 4, 4, 4]);
        assert_eq!(stacks, [0, 0, 0, 0, 0, 2, 3, 4]);
    }
}
