//! The lines of the lanes, and partitions.

use super::arrows::Way;
use super::{Diagram, EVENTS_MAX, cut_links};
use crate::catalogue::words::plain;
use crate::picture::canvas::{Canvas, pill_size};
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::run::space_time::SpaceTime;
use faultline_kernel::{NodeId, Time};
use faultline_sim::{Input, Party};

/// When faults began and ended.
pub(super) fn times(past: &SpaceTime) -> impl Iterator<Item = Time> {
    let partitions = past.partitions.iter().flat_map(|(from, until)| [*from, *until]);
    past.lines.iter().map(|line| line.from).chain(partitions)
}

/// A line is solid up to the present, and faint in the future.
pub(super) fn draw_lines(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (area, now) = (diagram.rows.area, diagram.axis.x(diagram.now));
    for (_, y) in diagram.rows.clients() {
        let along = |ends: [f32; 2]| ends.map(|x| Point::new(x, y));
        canvas.begin(Subject::Figure);
        canvas.path(along([area.left, now]), Paint::line(Colour::Quiet, 1.2));
        canvas.arrow(&along([now, area.right]), Paint::line(Colour::Rule, 2.0));
    }
    for (row, node) in diagram.rows.nodes.iter().enumerate() {
        let along = |ends: [f32; 2]| ends.map(|x| Point::new(x, diagram.rows.middle(row)));
        canvas.begin(Subject::InFigure(*node));
        canvas.path(along([area.left, now]), Paint::line(Colour::Quiet, 2.0));
        canvas.arrow(&along([now, area.right]), Paint::line(Colour::Rule, 2.0));
    }
}

/// A partition in its place.
struct Partition {
    /// Its left and right end.
    ends: [f32; 2],
    /// The side of the node of each lane.
    sides: Vec<usize>,
    lasts: bool,
}

/// The side of a node in the partition that holds at a time.
fn side_at(diagram: &Diagram<'_>, time: Time, node: NodeId) -> usize {
    let inputs = diagram.run.play.run.inputs();
    let mut before = inputs[..inputs.partition_point(|it| it.at <= time)].iter().rev();
    let groups = before.find_map(|it| match &it.input {
        Input::Cut { groups } => Some(groups),
        _ => None,
    });
    let side = |groups: &Vec<Vec<Party>>| {
        groups.iter().position(|it| it.contains(&Party::Node(node))).unwrap_or(groups.len())
    };
    groups.map_or(0, side)
}

/// The height of the first wall that a message meets which is lost at this time.
pub(super) fn wall_between(
    diagram: &Diagram<'_>,
    time: Time,
    [from, to]: [NodeId; 2],
) -> Option<f32> {
    let at_cut = || cut_links::wall_between(diagram, time, [from, to]);
    partition_between(diagram, time, [from, to]).or_else(at_cut)
}

fn partition_between(diagram: &Diagram<'_>, time: Time, [from, to]: [NodeId; 2]) -> Option<f32> {
    let rows = &diagram.rows;
    diagram.past.partitions.iter().find(|it| (it.0..=it.1).contains(&time))?;
    let (own, start) = (side_at(diagram, time, from), rows.y(from)?);
    let is_beyond = |node: &&NodeId| side_at(diagram, time, **node) != own;
    let end = rows.y(*Some(&to).filter(is_beyond)?)?;
    let side = (end - start).signum();
    let ways = rows.nodes.iter().filter(is_beyond).filter_map(|it| rows.y(*it));
    let way = ways.map(|y| (y - start) * side).filter(|way| *way > 0.0).reduce(f32::min)?;
    Some(start + (way - rows.pitch / 2.0) * side)
}

/// The partitions that are in sight, the latest first.
fn partitions(diagram: &Diagram<'_>) -> Vec<Partition> {
    let (rows, present) = (&diagram.rows, &diagram.run.scene.sides);
    let partition = |(place, (from, until)): (usize, &(Time, Time))| {
        let ends = diagram.stretch(*from, *until)?;
        let lasts = place == 0 && !present.is_empty();
        let side = |node: &NodeId| match lasts {
            true => present.iter().position(|side| side.contains(node)).unwrap_or(0),
            false => side_at(diagram, *from, *node),
        };
        Some(Partition { ends, sides: rows.nodes.iter().map(side).collect(), lasts })
    };
    let most = if rows.nodes.is_empty() { 0 } else { EVENTS_MAX };
    diagram.past.partitions.iter().enumerate().take(most).filter_map(partition).collect()
}

impl Partition {
    /// The walls between all neighbouring lanes whose nodes are on different sides.
    fn walls(&self, diagram: &Diagram<'_>) -> Vec<[Point; 2]> {
        let rows = &diagram.rows;
        let apart = self.sides.windows(2).enumerate().filter(|(_, two)| two[0] != two[1]);
        let wall = |row| self.ends.map(|x| Point::new(x, rows.middle(row) + rows.pitch / 2.0));
        apart.map(|(row, _)| wall(row)).collect()
    }
}

/// For the time of a partition, walls stand between its sides. They are thinner once it has healed.
pub(super) fn draw_partitions(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for partition in partitions(diagram) {
        canvas.begin(Subject::Partition);
        for wall @ [start, end] in partition.walls(diagram) {
            let ground =
                Rect { left: start.x, top: start.y - 7.0, right: end.x, bottom: end.y + 7.0 };
            canvas.boxed(ground, 0.0, Paint::faint(Colour::Warning));
            canvas
                .path(wall, Paint::line(Colour::Warning, if partition.lasts { 5.0 } else { 3.0 }));
        }
    }
}

/// Names partitions and cut links, where there is space.
pub(super) fn write(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let is_clear = |centre: Point, size: Point| {
        let rect = Rect::around(centre, size).grown(6.0);
        ways.iter().all(|way| !rect.is_crossed(way.ends[0], way.ends[1]))
    };
    let word = plain("picture-partition");
    // Between the lanes of clients alone there is nothing to name.
    for partition in partitions(diagram).into_iter().filter(|_| !diagram.rows.nodes.is_empty()) {
        let ([left, right], size) = (partition.ends, pill_size(&word));
        // The word stays within the time of the partition, if that is wide enough.
        let inset = Point::new((size.x / 2.0 + 2.0).min((right - left) / 2.0), 0.0);
        let mut shares = [1.0, 0.75, 0.5, 0.25, 0.0];
        if !partition.lasts {
            shares.reverse();
        }
        let along =
            |[start, end]: [Point; 2]| shares.map(|it| (start + inset).towards(end - inset, it));
        let on_walls: Vec<Point> = partition.walls(diagram).into_iter().flat_map(along).collect();
        let before = partition.walls(diagram).into_iter();
        let before = before.map(|it| it[0] - Point::new(size.x / 2.0, 0.0));
        let clear = on_walls.iter().copied().chain(before).filter(|it| is_clear(*it, size));
        let above = Point::new(f32::midpoint(left, right), diagram.rows.area.top);
        let centres = clear.chain(on_walls.iter().copied()).chain([above]);
        let paint = match partition.lasts {
            true => Paint::area(Colour::Warning),
            false => Paint::outline(Colour::Warning, 1.0),
        };
        if let Some(rect) = diagram.place(canvas, size, centres) {
            canvas.begin(Subject::Partition);
            canvas.pill(rect, &word, paint);
            canvas.taken.push(rect);
        }
    }
    cut_links::write(canvas, diagram, &is_clear);
}
