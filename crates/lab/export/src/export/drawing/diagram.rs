//! The figure of a diagram that a user has drawn.

use super::{Still, Style, Theme};
use faultline_picture::Point;
use faultline_scenario::diagram::Diagram;
use faultline_scenario::words::plain;

/// The figure alone as an SVG file. Without a size it gets one that suits a slide.
#[must_use]
pub fn diagram_svg(diagram: &Diagram, size: Option<Point>, theme: Theme) -> String {
    diagram_still(diagram, size).svg(Style { has_caption: false, ..Style::from(theme) })
}

/// The diagram with its title, to be painted in any format.
#[must_use]
pub fn diagram_still(diagram: &Diagram, size: Option<Point>) -> Still {
    let (picture, _) = diagram.figure().lay_out(size.unwrap_or_else(|| diagram.slide_size()));
    let title =
        if diagram.title.is_empty() { plain("diagram-title") } else { diagram.title.clone() };
    Still::new(picture, title)
}
