//! Turns the SVG elements of an icon into paths. They come from our icon set, never from a user.

use crate::{TOLERANCE, polyline};
use kurbo::{BezPath, Circle, Ellipse, Rect, Shape};

/// The width and height of the grid on which icons are drawn, and the width of their lines.
pub(crate) const SIZE: f32 = 24.0;
pub(crate) const LINE_WIDTH: f32 = 2.0;

/// The outline of each element; `None` for one that is not a shape.
pub(crate) fn outlines(elements: &str) -> impl Iterator<Item = Option<BezPath>> {
    elements.split('<').skip(1).map(outline)
}

fn outline(element: &str) -> Option<BezPath> {
    let text = |name: &str| element.split_once(&format!(" {name}=\""))?.1.split('"').next();
    let number = |name: &str| text(name).and_then(|it| it.parse::<f64>().ok()).unwrap_or(0.0);
    let pair = |x: &str, y: &str| (number(x), number(y));
    Some(match element.split(' ').next()? {
        "path" => BezPath::from_svg(text("d")?).ok()?,
        "polyline" => BezPath::from_svg(&format!("M{}", text("points")?)).ok()?,
        "polygon" => BezPath::from_svg(&format!("M{}Z", text("points")?)).ok()?,
        "line" => polyline([pair("x1", "y1"), pair("x2", "y2")]),
        "circle" => Circle::new(pair("cx", "cy"), number("r")).to_path(TOLERANCE),
        "ellipse" => Ellipse::new(pair("cx", "cy"), pair("rx", "ry"), 0.0).to_path(TOLERANCE),
        "rect" => Rect::from_origin_size(pair("x", "y"), pair("width", "height"))
            .to_rounded_rect(number("rx").max(number("ry")))
            .to_path(TOLERANCE),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_element_of_every_icon_has_an_outline_within_the_grid() {
        let grid = Rect::new(0.0, 0.0, SIZE.into(), SIZE.into());
        for elements in faultline_picture::all_icons() {
            assert!(outlines(elements).count() > 0, "{elements}");
            for outline in outlines(elements) {
                let bounds = outline.expect(elements).bounding_box();
                assert!(grid.union(bounds) == grid && bounds.x1 > 0.0, "{elements}");
            }
        }
    }
}
