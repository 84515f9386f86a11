//! The picture of a swarm: cells for a sample of its nodes, the counts of its roles, and their
//! course up to now.

use super::{push_mark, text_at};
use crate::export::texts::say;
use crate::lower_views::{SLICES_MIN, role_colour, swarm_chart};
use faultline_analysis::swarm::{RoleCount, SwarmSession, SwarmSide};
use faultline_picture::{Colour, Font, Paint, Picture, Point, Rect, Shape, wall_paint};
use faultline_scenario::base::typography::group_digits;

/// The cells that are drawn. One for each of a million nodes would be too small to see.
const COLUMNS: usize = 60;
const ROWS: usize = 20;
const MARGIN: f32 = 12.0;
const DOT_RADIUS: f32 = 2.5;
const FONT: Font = Font { size: 14.0, is_bold: false };

/// Lays out the slice that is shown.
pub(crate) fn lay_out(swarm: &SwarmSession, size: Point) -> Picture {
    let area = Rect::at(Point::default(), size).grown(-MARGIN);
    let below_cells = area.top + area.size().y * 0.6;
    let roles = swarm.role_counts();
    let mut shapes = sides(swarm, &roles, Rect { bottom: below_cells, ..area });
    let mut place = Point::new(area.left, below_cells + 20.0);
    for (index, role) in
        roles.iter().enumerate().filter(|it| it.1.shape.is_some() || it.1.count > 0)
    {
        let swatch = Rect::around(place + Point::new(7.0, 0.0), Point::new(14.0, 14.0));
        let text = format!("{} {}", swarm.legend_word(role), group_digits(role.count.into()));
        let fill = Some(role_colour(index, role.shape));
        shapes.push(Shape::Box(swatch, 3.0, fill.map(Paint::area).unwrap_or_default()));
        shapes.push(text_at(place + Point::new(20.0, 0.0), &text, FONT, Colour::Ink));
        place.x += FONT.width(&text) + 44.0;
    }
    let sample = say("export-sample", &[("count", group_digits((COLUMNS * ROWS) as u64).into())]);
    let left = area.right - FONT.width(&sample);
    if swarm.count() as usize > COLUMNS * ROWS && left > place.x {
        shapes.push(text_at(Point::new(left, place.y), &sample, FONT, Colour::Soft));
    }
    let chart = swarm_chart(swarm, swarm.slice(), swarm.slice().max(SLICES_MIN));
    let mut picture = chart.lay_out(Rect { top: below_cells + 42.0, ..area }).into_picture();
    picture.size = size;
    push_mark(&mut picture, shapes);
    picture
}

/// The sides of a partition from left to right, each below its label if that fits.
fn sides(swarm: &SwarmSession, roles: &[RoleCount], area: Rect) -> Vec<Shape> {
    let sides = swarm.sides();
    let gap = 4.0 * MARGIN / number(sides.len());
    let width = (area.size().x + gap) / number(sides.len()) - gap;
    let mut shapes = Vec::new();
    for (index, side) in sides.iter().enumerate() {
        let left = area.left + (width + gap) * number(index);
        if index > 0 {
            let wall = [area.top, area.bottom].map(|y| Point::new(left - gap / 2.0, y));
            shapes.push(Shape::Path(wall.into(), wall_paint()));
        }
        if FONT.width(&side.label) <= width {
            shapes.push(text_at(Point::new(left, area.top + 8.0), &side.label, FONT, Colour::Ink));
        }
        let own = Rect { left, right: left + width, top: area.top + 2.0 * MARGIN, ..area };
        shapes.extend(cells(swarm, side, COLUMNS.div_ceil(sides.len()), roles, own));
    }
    shapes
}

/// The cells of nodes at even distances, from the first on. Neighbours of one role are one shape.
/// Nodes that differ from the rest, and are too few for a cell, are dots in their places.
fn cells(
    swarm: &SwarmSession,
    side: &SwarmSide,
    columns_max: usize,
    roles: &[RoleCount],
    area: Rect,
) -> Vec<Shape> {
    let stride = (side.count as usize / (columns_max * ROWS)).max(1);
    let sample: Vec<u8> = swarm.cells_of(side).step_by(stride).take(columns_max * ROWS).collect();
    let columns = (sample.len() * columns_max / ROWS).isqrt().max(1);
    let rows = sample.len().div_ceil(columns).max(1);
    let cell = Point::new(area.size().x / number(columns), area.size().y / number(rows));
    let paint = |cell: u8| {
        let index = roles.iter().position(|role| role.cell == cell);
        index.map(|it| role_colour(it, roles[it].shape)).map(Paint::area).unwrap_or_default()
    };
    let mut shapes = Vec::new();
    for (row, cells) in sample.chunks(columns).enumerate() {
        let mut corner = Point::new(area.left, area.top + cell.y * number(row));
        for alike in cells.chunk_by(|one, other| one == other) {
            let size = Point::new(cell.x * number(alike.len()), cell.y);
            shapes.push(Shape::Box(Rect::at(corner, size).grown(-0.5), 0.0, paint(alike[0])));
            corner.x += size.x;
        }
    }
    // The lines between the columns show that the area has cells, even if all are alike.
    for column in 1..columns {
        let x = area.left + cell.x * number(column);
        let line = [area.top, area.bottom].map(|y| Point::new(x, y));
        shapes.push(Shape::Path(line.into(), Paint::line(Colour::Paper, 1.0)));
    }
    let few: Vec<(usize, u8)> = swarm.unusual_cells(side).take(stride).collect();
    for &(position, role) in few.iter().filter(|_| few.len() < stride) {
        let place = (position / stride).min(sample.len() - 1);
        let offset = Point::new(
            cell.x * (number(place % columns) + 0.5),
            cell.y * (number(place / columns) + 0.5),
        );
        let dot = Rect::around(Point::new(area.left, area.top) + offset, Point::default());
        shapes.push(Shape::Box(dot.grown(DOT_RADIUS), DOT_RADIUS, paint(role)));
    }
    shapes
}

#[expect(clippy::cast_precision_loss, reason = "a float holds the number of a million nodes")]
fn number(count: usize) -> f32 {
    count as f32
}
