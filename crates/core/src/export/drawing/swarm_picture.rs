//! The picture of a swarm: cells for a sample of its nodes, the counts of its roles, and their
//! course up to now.

use super::{push_mark, text_at};
use crate::export::texts::say;
use crate::lower_views::{SLICES_MIN, role_colour, swarm_chart};
use crate::picture::{Colour, Font, Picture, Point, Rect, Shape};
use crate::swarm::{RoleCount, SwarmSession, group_digits};
use faultline_picture::internal as layout;

/// The cells that are drawn. One for each of a million nodes would be too small to see.
const COLUMNS: usize = 60;
const ROWS: usize = 20;
const MARGIN: f32 = 12.0;
const FONT: Font = layout::font(14.0, false);

/// Lays out the slice that is shown.
pub(crate) fn lay_out(swarm: &SwarmSession, size: Point) -> Picture {
    let area = Rect::at(Point::default(), size).grown(-MARGIN);
    let below_cells = area.top + area.size().y * 0.6;
    let roles = swarm.role_counts();
    let mut shapes = cells(swarm, &roles, Rect { bottom: below_cells, ..area });
    let mut place = Point::new(area.left, below_cells + 20.0);
    for (index, role) in
        roles.iter().enumerate().filter(|it| it.1.shape.is_some() || it.1.count > 0)
    {
        let swatch = Rect::around(place + Point::new(7.0, 0.0), Point::new(14.0, 14.0));
        let text = format!("{} {}", role.word, group_digits(role.count.into()));
        let fill = Some(role_colour(index, role.shape));
        shapes.push(Shape::Box(swatch, 3.0, layout::area(fill)));
        shapes.push(text_at(place + Point::new(20.0, 0.0), &text, FONT, Colour::Ink));
        place.x += layout::text_width(FONT, &text) + 44.0;
    }
    let sample = say("export-sample", &[("count", group_digits((COLUMNS * ROWS) as u64).into())]);
    let left = area.right - layout::text_width(FONT, &sample);
    if swarm.count() as usize > COLUMNS * ROWS && left > place.x {
        shapes.push(text_at(Point::new(left, place.y), &sample, FONT, Colour::Soft));
    }
    let chart = swarm_chart(swarm, swarm.slice(), swarm.slice().max(SLICES_MIN));
    let mut picture = chart.lay_out(Rect { top: below_cells + 42.0, ..area }).into_picture();
    picture.size = size;
    push_mark(&mut picture, shapes);
    picture
}

/// The cells of nodes at even distances, from the first on. Neighbours of one role are one shape.
fn cells(swarm: &SwarmSession, roles: &[RoleCount], area: Rect) -> Vec<Shape> {
    let count = swarm.count() as usize;
    let stride = (count / (COLUMNS * ROWS)).max(1);
    let sample: Vec<u8> = swarm.cells().step_by(stride).take(COLUMNS * ROWS).collect();
    let columns = (sample.len() * COLUMNS / ROWS).isqrt().max(1);
    let rows = sample.len().div_ceil(columns).max(1);
    let cell = Point::new(area.size().x / number(columns), area.size().y / number(rows));
    let mut shapes = Vec::new();
    for (row, cells) in sample.chunks(columns).enumerate() {
        let mut corner = Point::new(area.left, area.top + cell.y * number(row));
        for alike in cells.chunk_by(|one, other| one == other) {
            let size = Point::new(cell.x * number(alike.len()), cell.y);
            let index = roles.iter().position(|role| role.cell == alike[0]);
            // The first role is the one in which nothing has happened to a node.
            let colour = |it| if it == 0 { Colour::Rule } else { role_colour(it, roles[it].shape) };
            let paint = layout::area(index.map(colour));
            shapes.push(Shape::Box(Rect::at(corner, size).grown(-0.5), 0.0, paint));
            corner.x += size.x;
        }
    }
    shapes
}

#[expect(clippy::cast_precision_loss, reason = "a float holds the number of a million nodes")]
fn number(count: usize) -> f32 {
    count as f32
}
