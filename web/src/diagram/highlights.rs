//! What the page adds to a picture: rings around what is selected or lit, and a stroke with what it
//! would do.

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::svg_element::{
    Description, KeptElement, keep_all, point_list, rect_attributes,
};
use web_sys::Element;

/// The elements, before all marks.
pub(crate) struct Highlights {
    group: KeptElement,
    elements: Vec<KeptElement>,
}

impl Highlights {
    /// Draws into the element of a painter.
    pub(crate) fn new(svg: &Element) -> Self {
        let group = KeptElement::new(svg, None, ("g", vec![("class", "highlights".to_owned())]));
        Self { group, elements: Vec::new() }
    }

    /// Shows these rings and lines in the place of those before.
    pub(crate) fn show(&mut self, wanted: Vec<Description>) {
        keep_all(&mut self.elements, &self.group.element, wanted);
    }
}

/// A ring around a card, a disc or a message.
pub(crate) fn ring(class: &str, around: Rect) -> Description {
    let (rect, Point { x: width, y: height }) = (around.grown(5.0), around.size());
    let radius = if (width - height).abs() < 1.0 { width / 2.0 + 5.0 } else { 15.0 };
    let mut attributes = rect_attributes(rect, radius);
    attributes.push(("class", class.to_owned()));
    ("rect", attributes)
}

/// A line through these points.
pub(crate) fn line(class: &str, points: &[Point]) -> Description {
    let points = point_list(points, Point::default());
    ("polyline", vec![("points", points), ("class", class.to_owned())])
}
