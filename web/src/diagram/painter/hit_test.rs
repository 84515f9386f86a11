//! What is under the pointer, what a stroke would do, and where there is space for the actions.

use super::Painter;
use super::visible_links::{is_linked, link_states};
use crate::actions::user_actions::Selection;
use crate::base::lab::{MessageId, NodeId};
use crate::diagram::draw::node::Extent;
use crate::diagram::draw::{self, add_element, link};
use crate::diagram::geometry::{Point, distance_to_line, nearest_on_segment};
use crate::diagram::stage_marks::StageMark;
use crate::diagram::stroke_effect::{self, StrokeEffect};

/// How far from a message, a partition line or a link a click still hits it, in pixels.
const NEAR_MESSAGE: f32 = 20.0;
const NEAR_PARTITION_LINE: f32 = 10.0;
const NEAR_LINK: f32 = 9.0;
/// The gap between the actions and the selection, and to the edge of the stage, in pixels.
const GAP: f32 = 8.0;

/// What is at a point of the diagram, apart from nodes, which have buttons of their own.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Hit {
    Message(MessageId),
    /// A line between the sides of a partition.
    PartitionLine,
    Link(NodeId, NodeId),
    Nothing,
}

impl Painter {
    /// Draws a stroke and shows what it would do.
    pub(crate) fn preview(&self, stroke: &[Point]) -> StrokeEffect {
        let layer = &self.layers.preview;
        layer.set_text_content(None);
        draw::set(&self.layers.stroke, "d", &draw::path(stroke, false));
        if stroke.len() < 2 {
            return StrokeEffect::Nothing;
        }
        let state = link_states(&self.scene);
        let open = |a, b| is_linked(&self.scene, a, b) && state(a, b) == link::LinkState::Open;
        let effect = stroke_effect::interpret(stroke, &self.places, open);
        if let StrokeEffect::Partition(sides) = &effect {
            for (side, members) in sides.iter().enumerate() {
                for &member in members {
                    let class = ["side ", draw::side_class(side)].concat();
                    let disc = add_element(layer, "circle", &class);
                    draw::move_to(&disc, self.places[member]);
                    draw::set_number(&disc, "r", self.layout.radius + 17.0);
                }
            }
        }
        if let StrokeEffect::CutLinks(links) = &effect {
            for &(a, b) in links {
                let (start, end) = self.link_segment(a, b);
                draw::set_ends(&add_element(layer, "line", "will-be-cut"), start, end);
            }
        }
        effect
    }

    /// The mark at a point of the diagram, if the page can explain it.
    pub(crate) fn mark_at(&self, point: Point) -> Option<StageMark> {
        let hit = self.hit(point);
        if let Hit::Message(name) = hit {
            return Some(StageMark::Message(name));
        }
        let parts = self.nodes.iter().zip(&self.places).zip(&self.scene.nodes);
        let mut on_node = parts.filter_map(|((figure, place), node)| {
            Some(StageMark::Node(node.id, figure.part_at(point - *place)?))
        });
        on_node.next_back().or_else(|| match hit {
            Hit::PartitionLine => Some(StageMark::Partition),
            Hit::Link(a, b) => {
                let is_cut =
                    link_states(&self.scene)(a.index(), b.index()) != link::LinkState::Open;
                is_cut.then_some(StageMark::CutLink)
            }
            Hit::Message(_) | Hit::Nothing => None,
        })
    }

    /// What is at a point of the diagram.
    pub(crate) fn hit(&self, point: Point) -> Hit {
        let distance = |position: Point| (position - point).length();
        let nearest = self
            .messages
            .iter()
            .map(|(name, _, position)| (distance(*position), *name))
            .min_by(|a, b| a.0.total_cmp(&b.0));
        if let Some((gap, name)) = nearest
            && gap < NEAR_MESSAGE
        {
            return Hit::Message(name);
        }
        if self
            .partition_line
            .lines()
            .iter()
            .any(|line| distance_to_line(point, line) < NEAR_PARTITION_LINE)
        {
            return Hit::PartitionLine;
        }
        self.drawn_links
            .iter()
            .map(|&(a, b)| {
                let (start, end) = self.link_segment(a, b);
                (distance(nearest_on_segment(point, start, end)), a, b)
            })
            .filter(|(gap, ..)| *gap < NEAR_LINK)
            .min_by(|one, other| one.0.total_cmp(&other.0))
            .map_or(Hit::Nothing, |(_, a, b)| {
                Hit::Link(self.scene.nodes[a].id, self.scene.nodes[b].id)
            })
    }

    /// The centre of the selection, and how far it reaches.
    fn selection_extent(&self, selection: Selection) -> Option<(Point, Extent)> {
        match selection {
            Selection::Node(node) => {
                let place = self.places.get(node.index())?;
                Some((*place, self.nodes.get(node.index())?.extent()))
            }
            Selection::Message(name) => {
                let found = self.messages.iter().find(|(known, ..)| *known == name)?;
                Some((found.2, Extent::uniform(12.0)))
            }
            Selection::Link(a, b) => {
                let (start, end) = self.link_segment(a.index(), b.index());
                Some((start.lerp(end, 0.5), Extent::uniform(8.0)))
            }
        }
    }

    /// The top left corner of a frame of this `size` that is beside the selection and covers as
    /// little as possible.
    ///
    /// A frame that is as wide as the stage is at the bottom, or at the top if it would cover the
    /// selection.
    pub(crate) fn actions_corner(&self, selection: Selection, size: Point) -> Option<Point> {
        let (anchor, reach) = self.selection_extent(selection)?;
        let (highest, lowest) = (self.stage_area.top + GAP, self.stage_area.height - size.y - GAP);
        let rightmost = self.stage_area.width - size.x - GAP;
        if rightmost <= GAP * 2.0 {
            let hidden = anchor.y + reach.below > lowest;
            return Some(Point::new(GAP, if hidden { highest } else { lowest }));
        }
        let (left, right) = (anchor.x - reach.left - GAP - size.x, anchor.x + reach.right + GAP);
        let (above, below) = (anchor.y - reach.above - GAP - size.y, anchor.y + reach.below + GAP);
        let outward = (anchor - self.layout.middle).unit();
        let cost = |corner: &Point| {
            let middle = *corner + size * 0.5;
            let covers = |place: &&Point| {
                let apart = **place - middle;
                apart.x.abs() < size.x * 0.5 + self.layout.radius
                    && apart.y.abs() < size.y * 0.5 + self.layout.radius
            };
            // The selection itself must stay visible, whatever else is covered.
            let beside = corner.x <= left || corner.x >= right;
            let own = if beside || corner.y <= above || corner.y >= below { 0.0 } else { 1_000.0 };
            let others = self.places.iter().filter(covers).count() as f32;
            let away = middle - anchor;
            own + others * 100.0 + away.length() / 40.0 - away.unit().dot(outward)
        };
        // All four sides, with the frame shifted along each side in eight steps.
        (0..=8)
            .map(|step| size * (step as f32 / -8.0))
            .flat_map(|slid| {
                let (x, y) = (anchor.x + slid.x, anchor.y + slid.y);
                [(left, y), (right, y), (x, above), (x, below)]
            })
            .map(|(x, y)| Point::new(x.min(rightmost).max(GAP), y.min(lowest).max(highest)))
            .min_by(|a, b| cost(a).total_cmp(&cost(b)))
    }
}
