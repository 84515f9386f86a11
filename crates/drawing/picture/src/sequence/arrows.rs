//! The arrows in a band, and the partitions and cut links that stop some of them.

use super::band::Band;
use super::labels::Line;
use super::{Arrow, At, End, Fault, FaultKind, Sequence};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Mark, Paint, Shape, Subject};
use crate::signs::{self, LOSS_RADIUS, LanePartition};

const THIN: f32 = 1.5;
const BOLD: f32 = 2.6;
/// The widths of the glow behind a cause, and of an arrow that recedes.
const GLOW: f32 = 8.0;
const RECEDING: f32 = 1.0;
/// How far a message from a node to itself rises above the lane.
const LOOP_HEIGHT: f32 = 16.0;
/// How far before the lane of its receiver a message ends that has not arrived.
const SHORT: f32 = 21.0;
/// How often the cross of a lost message makes way for another.
const CROSS_MOVES_MAX: usize = 12;
/// The size of the scissors before the words of a cut link.
const SIGN_SIZE: f32 = 14.0;

/// Draws the arrows, the latest first, and returns their lines.
pub(super) fn draw(canvas: &mut Canvas, band: &Band<'_>) -> Vec<Line> {
    let (mut lines, mut glows, first) = (Vec::new(), Vec::new(), canvas.picture.marks.len());
    for (index, arrow) in band.sequence.arrows.iter().enumerate().rev() {
        let [start, mut tip] = route(band, arrow, index);
        if tip.x <= band.area.left + 1.0 || start.x >= band.area.right {
            continue;
        }
        let is_lost = matches!(arrow.end, End::Lost(_));
        for _ in 0..if is_lost { CROSS_MOVES_MAX } else { 0 } {
            let is_covering = !canvas.is_free(Rect::of(tip).grown(LOSS_RADIUS - 1.0));
            tip.x += if is_covering && tip.x + 12.0 < band.area.right { 3.0 } else { 0.0 };
        }
        let at = |x: f32| start.towards(tip, (x - start.x) / (tip.x - start.x).max(0.1));
        let mut points = vec![at(start.x.max(band.area.left)), at(tip.x.min(band.area.right))];
        if arrow.from == arrow.to {
            points.insert(1, points[0].towards(points[1], 0.5) - Point::new(0.0, LOOP_HEIGHT));
        }
        if band.sequence.is_cause(arrow.event) {
            glows.push(Shape::Path(points.clone(), Paint::line(Colour::Glow, GLOW)));
        }
        let paint = Paint::line(band.sequence.colour_of_arrow(arrow), width(band.sequence, arrow));
        let paint = paint.dashed_if(!matches!(arrow.end, End::Delivered(_)));
        band.sequence.begin_mark(canvas, arrow);
        if tip.x > band.area.right {
            canvas.path(&points[..], paint);
        } else if is_lost {
            signs::lost_message(canvas, &points, LOSS_RADIUS, paint);
            canvas.taken.push(Rect::of(tip).grown(LOSS_RADIUS));
        } else {
            canvas.arrow(&points, paint);
            canvas.taken.push(Rect::of(tip).grown(4.0));
        }
        lines.extend(points.windows(2).map(|piece| (Some(index), [piece[0], piece[1]])));
    }
    if !glows.is_empty() {
        canvas.picture.marks.insert(first, Mark::new(Subject::Figure, glows));
    }
    lines
}

fn width(sequence: &Sequence, arrow: &Arrow) -> f32 {
    if sequence.recedes(arrow.event) {
        RECEDING
    } else if arrow.is_bold || sequence.is_cause(arrow.event) {
        BOLD
    } else {
        THIN
    }
}

/// A lost message ends at the wall that stops it, or else before the lane of its receiver.
fn route(band: &Band<'_>, arrow: &Arrow, index: usize) -> [Point; 2] {
    let delay = band.positions.delays[index];
    let hop = band.positions.hops[index] - delay;
    let down = if arrow.to > arrow.from { 1.0 } else { -1.0 };
    let left = band.positions.right(arrow.start) + delay;
    let start = band.edge(arrow.from, left, down);
    let short = band.y(arrow.to) - down * SHORT.min(band.pitch / 2.0);
    let tip = match arrow.end {
        End::Delivered(at) => {
            let side = if arrow.from == arrow.to { down } else { -down };
            band.edge(arrow.to, band.positions.left(at), side)
        }
        End::Lost(at) => {
            let y = wall_before(band, arrow, at).unwrap_or(short);
            let share = (y - start.y) / (band.y(arrow.to) - start.y + down * 0.1);
            let x =
                band.positions.left(at) - (hop * (1.0 - share.clamp(0.4, 1.0))).max(LOSS_RADIUS);
            Point::new(band.x(x), y)
        }
        End::InFlight => Point::new(band.x(band.positions.length - 2.0), short),
    };
    [start, tip]
}

/// The height of the wall at which a message is lost in an event, if a partition stops it.
fn wall_before(band: &Band<'_>, arrow: &Arrow, at: At) -> Option<f32> {
    let mut faults = band.sequence.faults.iter();
    let sides = faults.find_map(|fault| match &fault.kind {
        FaultKind::Partition(sides)
            if fault.start <= at && fault.end.is_none_or(|end| at < end) =>
        {
            Some(sides)
        }
        _ => None,
    })?;
    let [from, to] = [arrow.from, arrow.to].map(|lane| lane - band.sequence.client_lanes());
    let way = (float(signs::first_wall(sides, from, to)?) - 0.5) * band.pitch;
    Some(band.y(arrow.from) + if to > from { way } else { -way })
}

/// Draws the partitions and the cut links. Returns the line of each on which its words can stand.
pub(super) fn draw_walls<'a>(canvas: &mut Canvas, band: &Band<'a>) -> Vec<(&'a Fault, [Point; 2])> {
    let mut walls = Vec::new();
    for fault in &band.sequence.faults {
        let Some(ends) = band.stretch(fault.start, fault.end) else { continue };
        match &fault.kind {
            FaultKind::Outage(_) => {}
            FaultKind::Partition(sides) => {
                let heights = (band.sequence.client_lanes()..).map(|lane| band.y(lane));
                let lanes = sides.iter().zip(heights).map(|(side, y)| (y, *side)).collect();
                let partition = LanePartition { ends, lanes, pitch: band.pitch };
                canvas.begin(Subject::Partition);
                partition.draw(canvas);
                walls.extend(partition.walls().first().map(|wall| (fault, *wall)));
            }
            &FaultKind::Cut([from, to]) => {
                // A lane between the two is not cut off, so each of them then has its own line.
                let is_apart = from.abs_diff(to) > 1;
                let gap = band.pitch * if is_apart { 0.3 } else { 0.5 };
                let beside = |lane: usize, other: usize| {
                    let y = band.y(lane) + if other > lane { gap } else { -gap };
                    ends.map(|x| Point::new(x, y))
                };
                let line = beside(from, to);
                canvas.begin(Subject::Partition);
                canvas.path(line, signs::cut_paint());
                if is_apart {
                    canvas.path(beside(to, from), signs::cut_paint());
                }
                for x in ends.into_iter().filter(|x| band.area.left < *x && *x < band.end()) {
                    let post = [from, to].map(|lane| Point::new(x, band.y(lane)));
                    canvas.path(post, signs::cut_paint().dashed_if(false));
                }
                walls.push((fault, line));
            }
        }
    }
    walls
}

/// The words of a fault stand on its line, where they hide no arrow if that is possible.
pub(super) fn write_fault(
    canvas: &mut Canvas,
    band: &Band<'_>,
    (fault, [start, end]): (&Fault, [Point; 2]),
    lines: &[Line],
) {
    let sign = if matches!(fault.kind, FaultKind::Cut(_)) { SIGN_SIZE + 3.0 } else { 0.0 };
    let size = Font::SMALL_BOLD.measure(&fault.label) + Point::new(sign + 6.0, 0.0);
    let lefts = (0..100_u8).map(|step| start.x + 4.0 + 12.0 * f32::from(step));
    let lefts = lefts.take_while(|left| *left < end.x && left + size.x <= band.area.right);
    let places = lefts.map(|left| Rect::at(Point::new(left, start.y - size.y / 2.0), size));
    let hides = |rect: &Rect| {
        lines.iter().any(|(arrow, [from, to])| arrow.is_some() && rect.is_crossed(*from, *to))
    };
    let Some(rect) = places.filter(|rect| canvas.is_free(*rect)).min_by_key(hides) else { return };
    let at = |x: f32| Point::new(rect.left + x, start.y);
    canvas.begin(Subject::Partition);
    canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
    if sign > 0.0 {
        canvas.sign(at(2.0 + SIGN_SIZE / 2.0), SIGN_SIZE, signs::SCISSORS.data, Colour::Warning);
    }
    canvas.text(at(sign + 3.0), Align::Left, &fault.label, Font::SMALL_BOLD, Colour::Warning);
    canvas.taken.push(rect);
}
