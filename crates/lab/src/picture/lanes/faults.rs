//! The lines of the lanes, which show crashes and pauses, and the faults of the network.

use super::{BAND, Diagram, EVENTS_MAX, NOTE_HEIGHT, draw_note, note_size, periods};
use crate::base::scene::Condition;
use crate::catalogue::words::plain;
use crate::picture::canvas::{Canvas, pill_size};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::network;
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::run::space_time::{NodeSegment, SpaceTime};
use faultline_kernel::Time;

/// The distance between the lines of cut links.
const CUT_PITCH: f32 = 20.0;

/// When faults began and ended.
pub(super) fn times(past: &SpaceTime) -> impl Iterator<Item = Time> {
    let partitions = past.partitions.iter().flat_map(|(from, until)| [*from, *until]);
    past.lines.iter().map(|line| line.from).chain(partitions)
}

/// The area of a pause. It is higher than a bar, which may last through it.
fn pause(diagram: &Diagram<'_>, line: &NodeSegment) -> Option<Rect> {
    let [left, right] = diagram.stretch(line.from, line.until).filter(|_| line.paused)?;
    let half = (periods::half_height(diagram) + 6.0).min(diagram.rows.pitch / 2.0);
    diagram.rows.y(line.node).map(|y| Rect { left, top: y - half, right, bottom: y + half })
}

/// A line is solid while its node runs, dashed while it is down, and faint in the future.
pub(super) fn draw_lines(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (area, now) = (diagram.rows.area, diagram.axis.x(diagram.now));
    for (row, node) in diagram.rows.nodes.iter().enumerate() {
        let along = |ends: [f32; 2]| ends.map(|x| Point::new(x, diagram.rows.middle(row)));
        let is_down = diagram.run.scene.nodes[node.index()].condition == Condition::Down;
        canvas.begin(Subject::InFigure(*node));
        canvas.path(along([area.left, now]), Paint::line(Colour::Quiet, 1.0).dashed_if(true));
        canvas.arrow(&along([now, area.right]), Paint::line(Colour::Rule, 2.0).dashed_if(is_down));
        let lines = || diagram.past.lines.iter().filter(|line| line.node == *node);
        for line in lines().take(EVENTS_MAX) {
            if let Some(rect) = pause(diagram, line) {
                let stroke = Some((Colour::Warning, 1.3));
                let paint = Paint { stroke, ..Paint::faint(Colour::Warning) }.dashed_if(true);
                canvas.boxed(rect, (rect.size().x / 2.0).min(6.0), paint);
            } else if let Some([left, right]) = diagram.stretch(line.from, line.until) {
                let left = if line.from == Time::ZERO { area.left } else { left };
                canvas.path(along([left, right]), Paint::line(Colour::Soft, 2.0));
            }
        }
    }
}

/// The walls of the present partition: between all lanes whose nodes are on different sides.
fn walls(diagram: &Diagram<'_>) -> Vec<[Point; 2]> {
    let (rows, since) = (&diagram.rows, diagram.past.partitions.first().map(|it| it.0));
    let left = diagram.axis.x(since.unwrap_or(diagram.now)).max(rows.area.left);
    let pairs = rows.nodes.windows(2).enumerate();
    let apart = pairs.filter(|(_, two)| diagram.run.scene.is_partitioned(two[0], two[1]));
    let wall =
        |row| [left, rows.area.right].map(|x| Point::new(x, rows.middle(row) + rows.pitch / 2.0));
    apart.map(|(row, _)| wall(row)).collect()
}

/// A band for each time with a partition. During the present one, each side has its colour.
pub(super) fn draw_partitions(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (rows, sides) = (&diagram.rows, &diagram.run.scene.sides);
    for (place, (from, until)) in diagram.past.partitions.iter().enumerate().take(EVENTS_MAX) {
        let Some([left, right]) = diagram.stretch(*from, *until) else { continue };
        canvas.begin(Subject::Partition);
        if place > 0 || sides.is_empty() {
            let (top, bottom) = (rows.area.top + BAND, rows.area.bottom - BAND);
            canvas.boxed(Rect { left, top, right, bottom }, 0.0, Paint::faint(Colour::Warning));
            continue;
        }
        for (row, node) in rows.nodes.iter().enumerate() {
            let side = sides.iter().position(|side| side.contains(node)).unwrap_or(0);
            let corner = Point::new(left, rows.middle(row) - rows.pitch / 2.0);
            let strip = Rect::at(corner, Point::new(rows.area.right - left, rows.pitch));
            canvas.boxed(strip, 0.0, Paint::faint(network::side_colour(side)));
        }
        for wall in walls(diagram) {
            canvas.path(wall, Paint::line(Colour::Warning, 3.0));
        }
    }
}

/// Each cut link as a dashed line with a cross, from the right edge on, as many as have space. If
/// one direction still works, an arrow shows it.
pub(super) fn draw_cut_links(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let rows = &diagram.rows;
    let count = if diagram.is_alone { (rows.area.size().x / CUT_PITCH) as usize / 2 } else { 0 };
    for (place, link) in diagram.run.scene.cut_links.iter().enumerate().take(count) {
        let (from, to) = network::working_direction(link);
        let (Some(start), Some(end)) = (rows.y(from), rows.y(to)) else { continue };
        let at = |y| Point::new(rows.area.right - (float(place) + 0.8) * CUT_PITCH, y);
        network::draw_cut(
            canvas,
            link,
            &[at(start), at(end)],
            at(start.min(end) + rows.pitch / 2.0),
        );
    }
}

/// Names pauses and partitions, where there is space.
pub(super) fn write(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let paused = plain("picture-paused");
    for line in diagram.past.lines.iter().filter(|line| line.paused).take(EVENTS_MAX) {
        let Some(rect) = pause(diagram, line) else { continue };
        let off = NOTE_HEIGHT / 2.0 + 1.0;
        let centres = [rect.centre().y, rect.top - off, rect.bottom + off].map(|y| {
            [0.5, 0.25, 0.75].map(|share| Point::new(rect.left + share * rect.size().x, y))
        });
        let size = note_size(&paused, Font::SMALL_BOLD);
        if let Some(place) = diagram.place(canvas, size, centres.into_iter().flatten()) {
            canvas.begin(Subject::InFigure(line.node));
            draw_note(canvas, place, &paused, Font::SMALL_BOLD, Colour::Warning);
        }
    }
    let (word, walls) = (plain("picture-partition"), walls(diagram));
    for (place, (from, until)) in diagram.past.partitions.iter().enumerate().take(EVENTS_MAX) {
        let Some([left, right]) = diagram.stretch(*from, *until) else { continue };
        let on_walls = walls.iter().filter(|_| place == 0);
        let on_walls =
            on_walls.flat_map(|[start, end]| [1.0, 0.5, 0.1].map(|it| start.towards(*end, it)));
        let above = Point::new(f32::midpoint(left, right), diagram.rows.area.top);
        if let Some(rect) = diagram.place(canvas, pill_size(&word), on_walls.chain([above])) {
            canvas.begin(Subject::Partition);
            canvas.pill(rect, &word, Paint::area(Colour::Warning));
            canvas.taken.push(rect);
        }
    }
}
