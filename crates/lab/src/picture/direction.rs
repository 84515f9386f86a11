//! What a scenario adds to the picture of its run: its focus, the places of nodes, and what a step
//! points at.

use super::MARGIN;
use super::arrangement::Arrangement;
use super::geometry::{Point, Rect};
use super::pointing::band_height;
use crate::scenario::staging::PLACE_MAX;
use crate::{Pointer, Scenario};
use faultline_kernel::{NodeId, Time};

/// A narrower or lower stage may have no free place for the words of a step.
const SPACIOUS: Point = Point::new(760.0, 440.0);

#[derive(Clone, Copy)]
pub(crate) struct Direction<'a> {
    scenario: &'a Scenario,
    is_told: bool,
    pub(super) pointer: Option<&'a Pointer>,
}

impl<'a> Direction<'a> {
    /// `is_told` says whether the story is told, and `time` where it is, unless it was left.
    pub(crate) fn new(scenario: &'a Scenario, is_told: bool, time: Option<Time>) -> Self {
        let step = scenario.steps.iter().rposition(|step| Some(step.at_us) == time);
        Self { scenario, is_told, pointer: step.and_then(|step| scenario.pointer(step)) }
    }

    /// A small stage keeps a band at its lower edge free throughout a story that has words, so that
    /// they always have a place and no node moves for them.
    pub(super) fn band_height(self, size: Point) -> f32 {
        let size = size - Point::new(MARGIN, MARGIN) * 2.0;
        if !self.is_told || (size.x >= SPACIOUS.x && size.y >= SPACIOUS.y) {
            return 0.0;
        }
        let steps = 0..self.scenario.steps.len();
        let words = steps.filter_map(|step| self.scenario.pointer(step)?.words.as_ref());
        words.map(|words| band_height(words, size.x)).fold(0.0, f32::max)
    }

    pub(super) fn focus(self) -> &'a str {
        self.scenario.staging.focus()
    }

    /// Moves the nodes that have a place of their own on a stage of this size.
    pub(super) fn move_nodes(self, nodes: &mut Arrangement, size: Point) {
        for (node, outline) in (0..).map(NodeId).zip(&mut nodes.outlines) {
            if let Some(place) = self.scenario.staging.place(node) {
                let [x, y] = place.map(|part| f32::from(part) / f32::from(PLACE_MAX));
                let centre = Point::new(x * size.x, y * size.y);
                *outline = Rect::around(centre, outline.size()).moved_into(nodes.area);
            }
        }
    }
}
