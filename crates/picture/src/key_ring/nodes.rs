//! The nodes of a key ring: discs in their colours, with names and what they are doing beside them.

use super::Stage;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::graph::node_contents::NodeContents;
use crate::graph::nodes::draw_halo;
use crate::input::scene::{Condition, SceneNode};
use faultline_kernel::illustration::RingPart;

/// By which shares of a turn a label may miss the direction away from the ring, the best first.
const TURNS_ASIDE: [f32; 9] = [0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24];
/// The width at which a status is wrapped.
const LABEL_WIDTH: f32 = 120.0;

/// Lines that stand one below the other.
pub(super) type Lines = Vec<(String, Font, Colour)>;

pub(super) fn size_of(lines: &Lines) -> Point {
    let widest = lines.iter().map(|(text, font, _)| font.width(text)).fold(0.0, f32::max);
    Point::new(widest, lines.iter().map(|(_, font, _)| font.line_height() + 1.0).sum())
}

/// Writes them in the middle of a rectangle, which is then taken.
pub(super) fn write(canvas: &mut Canvas, lines: &Lines, rect: Rect) {
    let mut top = rect.centre().y - size_of(lines).y / 2.0;
    for (text, font, colour) in lines {
        let height = font.line_height() + 1.0;
        let middle = Point::new(rect.centre().x, top + height / 2.0);
        canvas.text(middle, Align::Middle, text, *font, *colour);
        top += height;
    }
    canvas.taken.push(rect);
}

/// The rectangle of this size that touches a point, and lies in this direction from it.
pub(super) fn beside(point: Point, direction: Point, size: Point) -> Rect {
    let reach = direction * (1.0 / direction.x.abs().max(direction.y.abs()).max(0.001));
    Rect::around(point + Point::new(reach.x * size.x, reach.y * size.y) * 0.5, size)
}

impl Stage<'_> {
    pub(super) fn outline(&self, centre: Point) -> Rect {
        Rect::around(centre, Point::default()).grown(self.radius)
    }

    pub(super) fn draw_nodes(&self, canvas: &mut Canvas, subject: fn(&SceneNode) -> Subject) {
        let nodes = self.run.scene.nodes.iter().zip(&self.places);
        let nodes = nodes.filter_map(|(node, place)| Some((node, (*place)?)));

        for (node, centre) in nodes {
            let contents = NodeContents::of(self.run, node);
            canvas.begin(subject(node));
            self.draw_disc(canvas, node, &contents, centre);
            let outline = self.outline(centre);
            draw_halo(canvas, node, contents.is_witness, outline, self.radius);
            self.draw_label(canvas, node, &contents, centre);
        }
    }

    fn draw_disc(&self, canvas: &mut Canvas, node: &SceneNode, contents: &NodeContents, at: Point) {
        let (paint, ink) = match (node.condition, contents.colour) {
            (Condition::Down | Condition::Paused, _) => {
                (Paint::outline(Colour::Warning, 1.8).dashed_if(true), Colour::Warning)
            }
            (_, Colour::Quiet) => (Paint::outline(Colour::Quiet, 1.8), Colour::Soft),
            (_, colour) => {
                (Paint { fill: Some(colour), ..Paint::line(Colour::Paper, 1.2) }, Colour::Paper)
            }
        };
        canvas.boxed(self.outline(at), self.radius, paint);
        if node.condition == Condition::Down {
            canvas.sign(at, self.radius * 2.2, icondata_lu::LuX.data, Colour::Rule);
        }
        let id = node.id.to_string();
        let fonts = [Font::TITLE, Font::HEADING, Font::SMALL_BOLD];
        let fits = |font: &Font| font.width(&id) + 2.5 * font.size - 27.0 <= 2.0 * self.radius;
        match contents.sign.filter(|_| contents.tag.is_some()) {
            Some(sign) => canvas.sign(at, self.radius * 1.15, sign, ink),
            None => {
                if let Some(font) = fonts.into_iter().find(fits) {
                    canvas.text(at, Align::Middle, &id, font, ink);
                }
            }
        }
    }

    /// The name if it is not the id, the position, and the status if it says more than the role.
    fn draw_label(
        &self,
        canvas: &mut Canvas,
        node: &SceneNode,
        contents: &NodeContents,
        at: Point,
    ) {
        let font = if self.radius >= 19.0 { Font::TITLE } else { Font::HEADING };
        let name = contents.tag.iter().map(|_| (contents.name.clone(), font, Colour::Ink));
        let mut lines: Lines = name.collect();
        // The position comes before the status: "crashed at 3504" would be read as a time.
        let position = self.seats[node.id.index()].and_then(|seat| self.position(seat));
        let mut line_of_position = position.is_some().then_some(lines.len());
        lines.extend(position.map(|position| (position, Font::SMALL, Colour::Soft)));
        let card = self.run.illustration.cards.get(node.id.index());
        let is_usual = node.condition == Condition::Up && node.clock_ppm == 1_000_000;
        let is_explained = node.condition == Condition::Down
            && self.ring.legend.iter().any(|it| it.0 == RingPart::Down);
        let said = card.and_then(|it| it.status.as_ref()).filter(|_| is_explained);
        lines.extend(said.map(|it| (self.run.say(it), Font::HEADING, Colour::Warning)));
        if !is_explained && (!is_usual || card.is_some_and(|card| card.status.is_some())) {
            let (font, colour) = match card.is_some_and(|card| card.is_filled) {
                true => (Font::HEADING, contents.colour),
                false => (Font::SMALL, Colour::Soft),
            };
            let status = font.wrap(&contents.status[0], LABEL_WIDTH);
            lines.extend(status.into_iter().map(|line| (line, font, colour)));
        }
        let has_seat = self.seats[node.id.index()].is_some();
        let away = if has_seat { (at - self.circle.centre).unit() } else { Point::new(1.0, 0.0) };
        while !lines.is_empty() {
            let place = |aside: f32, distance: f32| {
                let turn = Point::at_turn(aside);
                let direction = away * -turn.y + away.turned() * turn.x;
                let reach = self.radius / direction.x.abs().max(direction.y.abs()) + distance;
                beside(at + direction * reach, direction, size_of(&lines)).moved_into(self.area)
            };
            let distance = |step: usize| 4.0 + 8.0 * float(step);
            let mut places =
                (0..3).flat_map(|it| TURNS_ASIDE.map(|aside| place(aside, distance(it))));
            // Where no space is left outside, a status may stand within the ring.
            let within = TURNS_ASIDE.map(|aside| place(0.5 + aside, distance(1)));
            let has_space = |rect: &Rect| self.has_space(canvas, *rect);
            if let Some(rect) = places.find(has_space).or(within.into_iter().find(has_space)) {
                return write(canvas, &lines, rect);
            }
            // The position is in the table as well.
            if let Some(line) = line_of_position.take() {
                lines.remove(line);
                continue;
            }
            // A status is shown whole or not at all, and gives way to the name.
            let kept = usize::from(lines.len() > 1 && contents.tag.is_some());
            canvas.picture.left_out.extend(lines.drain(kept..).map(|line| line.0));
        }
    }
}
