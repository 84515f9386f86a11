//! The lines between the sides of a partition, and the colours of the sides.

use super::{add_element, path, set, side_class};
use crate::diagram::geometry::Point;
use crate::diagram::partition_line_geometry::PartitionShape;
use web_sys::Element;

/// The layers: coloured areas below the links, the lines above them.
pub(crate) struct SvgElements {
    areas: Element,
    lines: Element,
    drawn: PartitionShape,
}

impl SvgElements {
    /// Draws into these layers.
    pub(crate) fn new(areas: Element, lines: Element) -> Self {
        Self { areas, lines, drawn: PartitionShape::default() }
    }

    /// Draws the partition again if it has changed.
    pub(crate) fn update(&mut self, partition_line: PartitionShape) {
        if self.drawn == partition_line {
            return;
        }
        self.areas.set_text_content(None);
        self.lines.set_text_content(None);
        for (side, area) in partition_line.areas.iter().enumerate() {
            let class = ["side-area ", side_class(side)].concat();
            set(&add_element(&self.areas, "path", &class), "d", &path(area, true));
        }
        for class in ["partition-line-glow", "partition-line"] {
            for line in &partition_line.lines {
                set(&add_element(&self.lines, "path", class), "d", &path(line, false));
            }
        }
        self.drawn = partition_line;
    }

    /// The lines that are drawn, to find out whether the user clicks them.
    pub(crate) fn lines(&self) -> &[Vec<Point>] {
        &self.drawn.lines
    }
}
