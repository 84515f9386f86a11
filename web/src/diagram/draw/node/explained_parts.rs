//! The parts of a node that the page can explain, and where they are.

use super::{
    CELL_HEIGHT, NodeStyle, STORAGE_ICONS_RADIUS_MIN, STRIP_OFFSET, SvgElements, TIMER_ARC_OFFSET,
};
use crate::base::lab::SceneNode;
use crate::diagram::geometry::Point;

/// A part of the drawing that has a meaning of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NodePart {
    /// The shape and the word in it.
    Role,
    /// The arc around it.
    Timer,
    /// The number beside it.
    Badge,
    /// The dots above it.
    Votes,
    /// The cells below it.
    Strip,
    /// The icons for memory and disk.
    Storage,
    /// The ring around a node whose state contradicts a property.
    Violation,
    /// The ring around a node that others suspect.
    Suspicion,
}

impl NodePart {
    /// The class by which the legend's styles know it.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Timer => "timer",
            Self::Badge => "badge",
            Self::Votes => "votes",
            Self::Strip => "strip",
            Self::Storage => "storage",
            Self::Violation => "violation",
            Self::Suspicion => "suspicion",
        }
    }

    /// Whether a node has this part now.
    pub(crate) fn is_on(self, node: &SceneNode) -> bool {
        match self {
            Self::Role | Self::Storage => true,
            Self::Timer => !node.countdowns.is_empty(),
            Self::Badge => node.badge.is_some(),
            Self::Votes => node.vote_count.is_some(),
            Self::Strip => !node.strip.is_empty(),
            Self::Violation => node.witness,
            Self::Suspicion => !node.suspected_by.is_empty(),
        }
    }
}

impl SvgElements {
    /// The part at this distance from the centre of the node.
    pub(crate) fn part_at(&self, offset: Point) -> Option<NodePart> {
        let (node, NodeStyle { radius, .. }) = self.drawn.as_ref()?;
        let distance = offset.length();
        let near = |x: f32, y: f32, reach: f32| (offset - Point::new(x, y)).length() < reach;
        let on_strip = offset.y - radius - STRIP_OFFSET;
        let along_strip = offset.x - self.strip_shift;
        // Smaller marks lie above larger ones.
        let found = [
            (NodePart::Badge, near(radius * 0.84, -radius * 0.8, (radius * 0.34).max(11.0))),
            (
                NodePart::Storage,
                *radius >= STORAGE_ICONS_RADIUS_MIN && near(-radius * 0.82, radius * 0.9, 15.0),
            ),
            (
                NodePart::Strip,
                (0.0..=CELL_HEIGHT).contains(&on_strip)
                    && (-self.strip_reach.0..=self.strip_reach.1).contains(&along_strip),
            ),
            (NodePart::Role, distance < radius + 4.0),
            (NodePart::Timer, distance < radius + TIMER_ARC_OFFSET + 4.0),
            (NodePart::Violation, distance < radius + 17.0),
            (NodePart::Suspicion, distance < radius + 18.0),
            (NodePart::Votes, offset.y < 0.0 && distance < radius + TIMER_ARC_OFFSET + 17.0),
        ];
        let mut found = found.into_iter().filter(|(part, is_there)| *is_there && part.is_on(node));
        found.next().map(|(part, _)| part)
    }
}
