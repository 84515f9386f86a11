//! The shape of a node, which shows its role.

use super::{add_element, move_to, path, set_number, write_number};
use crate::base::lab::RoleShape;
use crate::diagram::geometry::Point;
use core::f32::consts::TAU;
use web_sys::Element;

/// The class by which the style sheets know the shape of a role.
pub(crate) fn role_shape_class(shape: RoleShape) -> &'static str {
    match shape {
        RoleShape::Plain => "plain",
        RoleShape::Crowned => "crowned",
        RoleShape::Dashed => "dashed",
        RoleShape::Square => "square",
        RoleShape::Hexagon => "hexagon",
        RoleShape::Diamond => "diamond",
        RoleShape::Filled => "filled",
    }
}

/// The outline of a node around the origin, as the `d` attribute of a path.
pub(super) fn outline(shape: RoleShape, radius: f32) -> String {
    let polygon = |corners: u8, reach: f32| {
        let corner =
            |index: u8| Point::from_angle(f32::from(index) * TAU / f32::from(corners)) * reach;
        path(&(0..corners).map(corner).collect::<Vec<_>>(), true)
    };
    match shape {
        RoleShape::Square => rounded_square(radius),
        RoleShape::Hexagon => polygon(6, radius * 1.08),
        RoleShape::Diamond => polygon(4, radius * 1.22),
        RoleShape::Plain | RoleShape::Crowned | RoleShape::Dashed | RoleShape::Filled => {
            circle(radius)
        }
    }
}

/// A circle as two arcs, which a path needs.
fn circle(radius: f32) -> String {
    let [left, right] = [Point::new(-radius, 0.0), Point::new(radius, 0.0)];
    let mut text = path(&[left], false);
    for end in [right, left] {
        text.push('A');
        for part in [radius, radius] {
            write_number(&mut text, part);
            text.push(' ');
        }
        text.push_str("0 0 1 ");
        write_number(&mut text, end.x);
        text.push(' ');
        write_number(&mut text, end.y);
    }
    text
}

fn rounded_square(radius: f32) -> String {
    // Each corner is a curve from one side to the next, with the corner itself as control point.
    let (flat, corner) = (radius * 0.65, radius);
    let mut text = String::new();
    for (index, [from, control, to]) in [
        [(-flat, -corner), (-corner, -corner), (-corner, -flat)],
        [(-corner, flat), (-corner, corner), (-flat, corner)],
        [(flat, corner), (corner, corner), (corner, flat)],
        [(corner, -flat), (corner, -corner), (flat, -corner)],
    ]
    .into_iter()
    .enumerate()
    {
        let start = if index == 0 { "M" } else { "L" };
        for (command, (x, y)) in [(start, from), ("Q", control), (" ", to)] {
            text.push_str(command);
            write_number(&mut text, x);
            text.push(' ');
            write_number(&mut text, y);
        }
    }
    text.push('Z');
    text
}

/// Draws a short text on a rounded plate at the rim of a node with this radius.
pub(super) fn draw_plate(group: &Element, text: &str, position: Point, radius: f32) {
    move_to(group, position);
    let height = (radius * 0.68).clamp(17.0, 26.0);
    let width = height.max(text.chars().count() as f32 * 8.0 + 8.0);
    let plate = add_element(group, "rect", "");
    set_number(&plate, "x", -width / 2.0);
    set_number(&plate, "y", -height / 2.0);
    set_number(&plate, "width", width);
    set_number(&plate, "height", height);
    set_number(&plate, "rx", height / 2.0);
    let label = add_element(group, "text", "");
    set_number(&label, "y", 4.5);
    label.set_text_content(Some(text));
}
