//! The lines of the lanes, which show crashes and pauses, and the faults of the network.

use super::arrows::Way;
use super::{Diagram, EVENTS_MAX, draw_note, note_size, periods};
use crate::base::scene::{Condition, CutLink};
use crate::catalogue::words::plain;
use crate::picture::canvas::{Canvas, pill_size};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::network;
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::run::space_time::{NodeSegment, SpaceTime};
use faultline_kernel::{NodeId, Time};
use faultline_sim::{Input, Party};

/// The distance between the lines of cut links.
const CUT_PITCH: f32 = 20.0;
/// The distance between the strokes on the lane of a node that is down.
const HATCH_PITCH: f32 = 11.0;

/// When faults began and ended.
pub(super) fn times(past: &SpaceTime) -> impl Iterator<Item = Time> {
    let partitions = past.partitions.iter().flat_map(|(from, until)| [*from, *until]);
    past.lines.iter().map(|line| line.from).chain(partitions)
}

/// The area of a fault of a node. It is higher than a bar, which may last through it. If the fault
/// still lasts, it reaches to the edge.
fn fault(
    diagram: &Diagram<'_>,
    node: NodeId,
    [from, until]: [Time; 2],
    lasts: bool,
) -> Option<Rect> {
    let [left, right] = diagram.stretch(from, until)?;
    let left = if from == Time::ZERO { diagram.rows.area.left } else { left };
    let right = if lasts { diagram.rows.area.right - 12.0 } else { right };
    let half = (periods::half_height(diagram) + 8.0).min(diagram.rows.pitch / 2.0 - 1.0);
    diagram.rows.y(node).map(|y| Rect {
        left,
        top: y - half,
        right: right.max(left),
        bottom: y + half,
    })
}

fn condition(diagram: &Diagram<'_>, node: NodeId) -> Condition {
    diagram.run.scene.nodes[node.index()].condition
}

fn pause(diagram: &Diagram<'_>, line: &NodeSegment) -> Option<Rect> {
    let lasts = line.until == diagram.now && condition(diagram, line.node) == Condition::Paused;
    fault(diagram, line.node, [line.from, line.until], lasts).filter(|_| line.paused)
}

/// Hatches the times in which a node was down: the gaps between its lines, which come latest first.
fn draw_downtimes(canvas: &mut Canvas, diagram: &Diagram<'_>, node: NodeId) {
    let lines = diagram.past.lines.iter().filter(|line| line.node == node);
    let runs = lines.map(|line| [line.from, line.until]).chain([[diagram.from; 2]]);
    let (mut next, mut lasts) = (diagram.now, condition(diagram, node) == Condition::Down);
    for [from, until] in runs.take(EVENTS_MAX) {
        let gap = fault(diagram, node, [until, next], lasts).filter(|_| until < next || lasts);
        if let Some(rect) = gap {
            let stroke = Some((Colour::Rule, 3.0));
            canvas.boxed(rect, 0.0, Paint { stroke, ..Paint::faint(Colour::Soft) });
            canvas.path(hatching(rect), Paint::line(Colour::Rule, 3.0));
        }
        (next, lasts) = (from, false);
    }
}

/// Slanted strokes across a rectangle, as one line that gets from each to the next along its edge.
fn hatching(rect: Rect) -> Vec<Point> {
    let slant = rect.size().y / 2.0;
    let stroke = |place: usize| {
        let x = rect.left + float(place) * HATCH_PITCH;
        let ends = [Point::new(x, rect.bottom), Point::new(x + slant, rect.top)];
        if place.is_multiple_of(2) { ends } else { [ends[1], ends[0]] }
    };
    (0..)
        .take_while(|it| float(*it) * HATCH_PITCH + slant <= rect.size().x)
        .flat_map(stroke)
        .collect()
}

/// A line is solid while its node runs, hatched while it is down, and faint in the future.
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
        let is_down = condition(diagram, *node) == Condition::Down;
        canvas.begin(Subject::InFigure(*node));
        draw_downtimes(canvas, diagram, *node);
        canvas.path(along([area.left, now]), Paint::line(Colour::Quiet, 1.0).dashed_if(true));
        canvas.arrow(&along([now, area.right]), Paint::line(Colour::Rule, 2.0).dashed_if(is_down));
        let lines = || diagram.past.lines.iter().filter(|line| line.node == *node);
        for line in lines().take(EVENTS_MAX) {
            if let Some(rect) = pause(diagram, line) {
                let (radius, faint) =
                    ((rect.size().x / 2.0).min(6.0), Paint::faint(Colour::Warning));
                let stroke = Some((Colour::Warning, 1.8));
                canvas.boxed(rect, radius, faint);
                canvas.boxed(rect, radius, Paint { stroke, ..faint }.dashed_if(true));
            } else if let Some([left, right]) = diagram.stretch(line.from, line.until) {
                let left = if line.from == Time::ZERO { area.left } else { left };
                canvas.path(along([left, right]), Paint::line(Colour::Quiet, 2.0));
            }
        }
    }
}

/// A partition in its place.
struct Partition {
    /// Its left and right end. One that still lasts reaches to the edge.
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
        let [left, right] = diagram.stretch(*from, *until)?;
        let lasts = place == 0 && !present.is_empty();
        let side = |node: &NodeId| match lasts {
            true => present.iter().position(|side| side.contains(node)).unwrap_or(0),
            false => side_at(diagram, *from, *node),
        };
        let ends = [left, if lasts { rows.area.right } else { right }];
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

/// For as long as a partition lasts, each side has its colour, and walls stand between them. One
/// that has healed is grey, with thin walls.
pub(super) fn draw_partitions(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let rows = &diagram.rows;
    for partition in partitions(diagram) {
        let [left, right] = partition.ends;
        canvas.begin(Subject::Partition);
        for (row, side) in partition.sides.iter().enumerate() {
            let [top, bottom] = rows.strip(row);
            let colour = if partition.lasts { network::side_colour(*side) } else { Colour::Quiet };
            canvas.boxed(Rect { left, top, right, bottom }, 0.0, Paint::faint(colour));
        }
        for wall in partition.walls(diagram) {
            canvas
                .path(wall, Paint::line(Colour::Warning, if partition.lasts { 4.0 } else { 1.8 }));
        }
    }
}

/// Each cut link with its ends and its cross, from the right edge on, as many as have space.
fn cut_links<'a>(diagram: &Diagram<'a>) -> Vec<(&'a CutLink, [Point; 2], Point)> {
    let rows = &diagram.rows;
    let count = if diagram.is_alone { (rows.area.size().x / CUT_PITCH) as usize / 2 } else { 0 };
    let placed = |(place, link): (usize, &'a CutLink)| {
        let (from, to) = network::cut_direction(link);
        let (start, end) = (rows.y(from)?, rows.y(to)?);
        let at = |y| Point::new(rows.area.right - (float(place) + 0.8) * CUT_PITCH, y);
        Some((link, [at(start), at(end)], at(start.min(end) + rows.pitch / 2.0)))
    };
    diagram.run.scene.cut_links.iter().enumerate().take(count).filter_map(placed).collect()
}

/// Each cut link as a dashed line with a cross. If only one direction is cut, it is an arrow.
pub(super) fn draw_cut_links(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for (link, ends, cross) in cut_links(diagram) {
        network::draw_cut(canvas, link, &ends, cross, false);
    }
}

/// Says beside one of their crosses what the cut links are.
fn name_cut_links(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (word, font) = (plain("picture-link-cut"), Font::SMALL_BOLD);
    let size = note_size(&word, font);
    let off = size * 0.5 + Point::new(11.0, 11.0);
    let placed = cut_links(diagram).into_iter().find_map(|(link, _, cross)| {
        let sides = [(-off.x, 0.0), (0.0, -off.y), (0.0, off.y)];
        let centres = sides.map(|(x, y)| cross + Point::new(x, y));
        Some((network::cut_direction(link), diagram.place(canvas, size, centres)?))
    });
    if let Some(((from, to), rect)) = placed {
        canvas.begin(Subject::Link(from, to));
        draw_note(canvas, rect, &word, font, Colour::Warning);
    }
}

/// Names pauses, partitions and cut links, where there is space.
pub(super) fn write(canvas: &mut Canvas, diagram: &Diagram<'_>, ways: &[Way<'_>]) {
    let filled = Paint::area(Colour::Warning);
    let mut name = |subject, word: &str, centres: Vec<Point>, paint| {
        if let Some(rect) = diagram.place(canvas, pill_size(word), centres) {
            canvas.begin(subject);
            canvas.pill(rect, word, paint);
            canvas.taken.push(rect);
        }
    };
    let paused = plain("picture-paused");
    for line in diagram.past.lines.iter().filter(|line| line.paused).take(EVENTS_MAX) {
        let Some(rect) = pause(diagram, line) else { continue };
        let centres =
            [rect.centre().y, rect.top - 5.0, rect.bottom + 5.0, rect.top - 13.0].map(|y| {
                [0.5, 0.25, 0.75, 0.1, 0.9].map(|it| Point::new(rect.left + it * rect.size().x, y))
            });
        name(Subject::InFigure(line.node), &paused, centres.concat(), filled);
    }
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
        let is_clear = |centre: &&Point| {
            let rect = Rect::around(**centre, size).grown(6.0);
            ways.iter().all(|way| !rect.is_crossed(way.ends[0], way.ends[1]))
        };
        let above = Point::new(f32::midpoint(left, right), diagram.rows.area.top);
        let centres = on_walls.iter().filter(is_clear).chain(&on_walls).chain([&above]);
        let paint = if partition.lasts { filled } else { Paint::outline(Colour::Warning, 1.0) };
        name(Subject::Partition, &word, centres.copied().collect(), paint);
    }
    name_cut_links(canvas, diagram);
}
