//! The nodes of a key ring: discs in their colours, with names and what they are doing beside them.

use super::Stage;
use crate::base::canvas::Canvas;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Subject};
use crate::base::text_block::TextBlock;
use crate::graph::node::{self, Frame};
use crate::input::scene::{Condition, SceneNode};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::RingPart;

/// By which shares of a turn a label may miss the direction away from the ring, the best first.
const TURNS_ASIDE: [f32; 9] = [0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24];
/// The width at which a status is wrapped.
const LABEL_WIDTH: f32 = 120.0;

/// The rectangle of this size that touches a point, and lies in this direction from it.
pub(super) fn beside(point: Point, direction: Point, size: Point) -> Rect {
    let reach = direction * (1.0 / direction.x.abs().max(direction.y.abs()).max(0.001));
    Rect::around(point + Point::new(reach.x * size.x, reach.y * size.y) * 0.5, size)
}

impl Stage<'_> {
    pub(super) fn outline(&self, centre: Point) -> Rect {
        Rect::around(centre, Point::default()).grown(self.radius)
    }

    pub(super) fn draw_nodes(&self, canvas: &mut Canvas, subject: fn(NodeId) -> Subject) {
        let nodes = self.run.scene.nodes.iter().zip(&self.places);
        let nodes = nodes.filter_map(|(node, place)| Some((node, (*place)?)));
        for (node, centre) in nodes {
            node::draw(canvas, self.run, node, Frame::Seat(self.outline(centre)));
            self.draw_label(canvas, node, centre);
            // Beside the graph, the ring has only a copy of each node.
            if subject(node.id) != Subject::Node(node.id) {
                canvas.nodes.pop();
                canvas
                    .picture
                    .marks
                    .last_mut()
                    .into_iter()
                    .for_each(|it| it.subject = subject(node.id));
            }
        }
    }

    /// The lines of a node's status, if that says more than its role, with their font and colour.
    fn status(&self, node: &SceneNode) -> (Vec<String>, Font, Colour) {
        let (run, card) = (self.run, self.run.card(node.id));
        let own = card.status.as_ref().map(|status| run.say(status));
        let own = own.filter(|status| *status != run.plain(node.role_word));
        let is_in_legend = self.ring.legend.iter().any(|(part, _)| *part == RingPart::Down);
        if node.condition == Condition::Down && is_in_legend {
            return (Vec::from_iter(own), Font::HEADING, Colour::Warning);
        }
        let (font, colour) = match card.is_filled {
            true => (Font::HEADING, node::ink(run, node)),
            false => (Font::SMALL, Colour::Soft),
        };
        let text = if node.condition == Condition::Up { own } else { node::status(run, node) };
        (font.wrap(&text.unwrap_or_default(), LABEL_WIDTH), font, colour)
    }

    /// The name if it is not the id, the position, and the status. The position gives way first,
    /// since it is in the table as well, and then all of the status.
    fn draw_label(&self, canvas: &mut Canvas, node: &SceneNode, at: Point) {
        let seat = self.seats[node.id.index()];
        let away =
            if seat.is_some() { (at - self.circle.centre).unit() } else { Point::new(1.0, 0.0) };
        let font = if self.radius >= 19.0 { Font::TITLE } else { Font::HEADING };
        let name =
            Some(self.run.name(node.id)).filter(|it| *it != self.run.source.short_name(node.id));
        let position = seat.and_then(|seat| self.position(seat));
        let (status, status_font, colour) = self.status(node);
        for (position, lines) in [(position, &status[..]), (None, &status), (None, &[])] {
            let mut block = TextBlock::default();
            block.add(name.clone(), font, Colour::Ink);
            // The position comes before the status: "crashed at 3504" would be read as a time.
            block.add(position, Font::SMALL, Colour::Soft);
            block.add(lines.to_vec(), status_font, colour);
            if block.size().y > 0.0
                && let Some(rect) = self.label_place(canvas, at, away, block.size())
            {
                canvas.picture.left_out.extend_from_slice(&status[lines.len()..]);
                canvas.taken.push(rect);
                return block.write(canvas, rect.centre());
            }
        }
        canvas.picture.left_out.extend(name.into_iter().chain(status));
    }

    /// A free place beside the node at a point, best in the direction `away`.
    fn label_place(&self, canvas: &Canvas, at: Point, away: Point, size: Point) -> Option<Rect> {
        let place = |aside: f32, distance: f32| {
            let turn = Point::at_turn(aside);
            let direction = away * -turn.y + away.turned() * turn.x;
            let reach = self.radius / direction.x.abs().max(direction.y.abs()) + distance;
            beside(at + direction * reach, direction, size).moved_into(self.area)
        };
        let outside =
            [4.0, 12.0, 20.0].into_iter().flat_map(|it| TURNS_ASIDE.map(|aside| place(aside, it)));
        // Where no space is left outside, a status may stand within the ring.
        let within = TURNS_ASIDE.map(|aside| place(0.5 + aside, 12.0));
        outside.chain(within).find(|rect| self.has_space(canvas, *rect))
    }
}
