//! The lines of cuts. A reader takes every arrow that crosses one for a message that leaves or
//! enters the cut, so the line keeps clear of all other arrows.
//!
//! Between two processes a straight line always does. An arrow that passes a third process must
//! pass it on the correct side of the cut, and events move to the right to make space for that.

use super::{EventDiagram, Frame, labels};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, float};
use crate::base::shapes::{Colour, Paint, Role, Subject};

/// How many columns a cut needs between its neighbours, and how many of them several cuts share.
const GAP_MIN: f32 = 0.7;
const SHARED_WIDTH: f32 = 0.5;
/// How far a line runs straight up or down from a process, as a share of the distance to the next.
const OUTER_REACH: f32 = 0.42;
const REACHES: [f32; 4] = [0.22, 0.1, 0.05, 0.0];
/// The distance in pixels that a line keeps from an arrow if it can.
const CLEARANCE: f32 = 10.0;

/// An event on the line of a process, or an arrow that passes that line.
struct Obstacle {
    column: f32,
    /// The indices of its first and last event.
    ends: [usize; 2],
}

/// Which events have to be drawn to the left of which: a row for each event, with all before it.
struct Order(Vec<Vec<bool>>);

impl Order {
    /// Returns `false` and changes nothing if the two are already ordered, in either direction.
    fn add(&mut self, left: usize, right: usize) -> bool {
        if self.0[left][right] || self.0[right][left] {
            return false;
        }
        let before = self.0[left].clone();
        for row in self.0.iter_mut().filter(|row| row[right]) {
            row.iter_mut().zip(&before).for_each(|(known, new)| *known |= new);
        }
        true
    }
}

impl EventDiagram {
    /// Moves events to the right until every cut can pass between the arrows inside and outside it.
    /// That always succeeds for one consistent cut; otherwise causality may forbid it.
    pub fn make_space_for_cuts(&mut self) {
        let (cuts, count) = (self.cuts(), self.events.len());
        if cuts.is_empty() {
            return;
        }
        let mut order = self.causal_order();
        while self.order_obstacles(&cuts, &mut order) {
            let mut indices: Vec<usize> = (0..count).collect();
            indices.sort_by_cached_key(|index| order.0[*index].iter().filter(|it| **it).count());
            for index in indices {
                let before = (0..count).filter(|other| *other != index && order.0[index][*other]);
                let free = before.map(|other| self.events[other].column + 1);
                let column = free.fold(self.events[index].column, usize::max);
                self.events[index].column = column;
                self.columns = self.columns.max(column + 1);
            }
        }
    }

    /// The column at which the last cut crosses each line; empty without a cut.
    #[must_use]
    pub fn cut_columns(&self) -> Vec<f32> {
        self.columns_of_cuts().pop().unwrap_or_default()
    }

    /// For each cut, whether each event is inside it.
    fn cuts(&self) -> Vec<Vec<bool>> {
        let last = self.has_cut.then(|| self.events.iter().map(|event| event.is_in_cut).collect());
        self.earlier_cuts.iter().cloned().chain(last).collect()
    }

    fn causal_order(&self) -> Order {
        let all = || 0..self.events.len();
        let mut order = Order(all().map(|row| all().map(|other| other == row).collect()).collect());
        let steps = all().filter_map(|index| {
            let process = self.events[index].process;
            Some([self.events[..index].iter().rposition(|it| it.process == process)?, index])
        });
        for [cause, effect] in steps.chain(self.messages.iter().map(|message| message.ends)) {
            order.add(cause, effect);
        }
        order
    }

    /// Orders the obstacles that leave no space for a cut. Returns whether that added anything.
    fn order_obstacles(&self, cuts: &[Vec<bool>], order: &mut Order) -> bool {
        let mut has_grown = false;
        for cut in cuts {
            for process in 0..self.processes.len() {
                let (inside, outside) = self.obstacles(cut, process);
                for left in &inside {
                    for right in outside.iter().filter(|it| it.column - left.column < GAP_MIN) {
                        has_grown |= order.add(left.ends[1], right.ends[0]);
                    }
                }
            }
        }
        has_grown
    }

    /// What belongs to the left of a cut on the line of a process, and what belongs to its right.
    fn obstacles(&self, cut: &[bool], process: usize) -> (Vec<Obstacle>, Vec<Obstacle>) {
        let events = self.events.iter().enumerate().filter(|(_, event)| event.process == process);
        let dots =
            events.map(|(index, it)| Obstacle { column: float(it.column), ends: [index; 2] });
        let arrows = self.messages.iter().map(|message| message.ends).filter_map(|ends| {
            let [from, to] = ends.map(|index| &self.events[index]);
            let first_row = float(from.process);
            let share = (float(process) - first_row) / (float(to.process) - first_row);
            let column = float(from.column) + share * (float(to.column) - float(from.column));
            let passes = share > 0.0 && share < 1.0;
            (passes && cut[ends[0]] == cut[ends[1]]).then_some(Obstacle { column, ends })
        });
        dots.chain(arrows).partition(|obstacle| cut[obstacle.ends[0]])
    }

    /// The first and the last column at which a cut may cross the line of a process.
    fn gap(&self, cut: &[bool], process: usize) -> [f32; 2] {
        let (inside, outside) = self.obstacles(cut, process);
        let mut obstacles: Vec<Obstacle> = inside.into_iter().chain(outside).collect();
        // An arrow that leaves no space is crossed, but an event is always on its correct side.
        obstacles.sort_by_key(|obstacle| obstacle.ends[0] != obstacle.ends[1]);
        let (mut start, mut end) = (-1.0_f32, float(self.columns));
        for Obstacle { column, ends } in obstacles {
            if cut[ends[0]] && end - column >= SHARED_WIDTH {
                start = start.max(column);
            } else if !cut[ends[0]] && column - start >= SHARED_WIDTH {
                end = end.min(column);
            }
        }
        let margin = (end - start).min(1.0) / 2.0;
        [start + margin, end - margin]
    }

    /// Each cut is as straight as its gaps allow. Within a gap, smaller cuts are further left.
    fn columns_of_cuts(&self) -> Vec<Vec<f32>> {
        let cuts = self.cuts();
        let size = |index: usize| (cuts[index].iter().filter(|inside| **inside).count(), index);
        let columns = |(index, cut): (usize, &Vec<bool>)| {
            let gaps: Vec<_> = (0..self.processes.len()).map(|it| self.gap(cut, it)).collect();
            let latest_start = gaps.iter().map(|[start, _]| *start).fold(f32::MIN, f32::max);
            let earliest_end = gaps.iter().map(|[_, end]| *end).fold(f32::MAX, f32::min);
            let middle = (f32::midpoint(latest_start, earliest_end) + 0.5).floor() - 0.5;
            let rank = (0..cuts.len()).filter(|other| size(*other) < size(index)).count();
            let shift = ((float(rank) + 0.5) / float(cuts.len()) - 0.5) * SHARED_WIDTH;
            gaps.iter().map(|[start, end]| middle.max(*start).min(*end) + shift).collect()
        };
        cuts.iter().enumerate().map(columns).collect()
    }
}

pub(super) fn paint() -> Paint {
    Paint::line(Colour::Warning, 2.5).dashed_if(true).with_role(Role::Boundary)
}

/// Draws the cuts, with their numbers if there are several, and returns the points of each.
pub(super) fn draw(canvas: &mut Canvas, diagram: &EventDiagram, frame: &Frame) -> Vec<Vec<Point>> {
    let columns = diagram.columns_of_cuts().into_iter();
    let lines: Vec<_> = columns.map(|it| boundary(diagram, frame, it.into_iter())).collect();
    for line in &lines {
        canvas.keep_clear(line);
        canvas.begin(Subject::Figure);
        canvas.path(line.clone(), paint());
    }
    if lines.len() > 1 {
        for (number, top) in (1_usize..).zip(lines.iter().filter_map(|line| line.first())) {
            let (text, font) = (number.to_string(), Font::NAME);
            let places = [(0.0, -11.0), (-10.0, 4.0), (10.0, 4.0)];
            let places = places.map(|(right, down)| *top + Point::new(right, down));
            let rect = labels::take(canvas, frame, font.measure(&text), &places);
            canvas.text(rect.centre(), Align::Middle, &text, font, Colour::Warning);
        }
    }
    lines
}

/// A line from top to bottom that crosses each process at its column, and few arrows.
pub(super) fn boundary(
    diagram: &EventDiagram,
    frame: &Frame,
    columns: impl Iterator<Item = f32>,
) -> Vec<Point> {
    let points: Vec<Point> = columns.enumerate().map(|(row, it)| frame.point(row, it)).collect();
    let lowered = |point: Point, share: f32| {
        frame.area.nearest_to(point + Point::new(0.0, share * frame.pitch.y))
    };
    let crossed = |line: &[Point; 4], shift: f32| -> usize {
        let end = |event: usize| frame.dot(&diagram.events[event]) + Point::new(shift, 0.0);
        diagram.messages.iter().map(|message| crossings(&message.ends.map(end), line)).sum()
    };
    let mut line = Vec::from_iter(points.first().map(|top| lowered(*top, -OUTER_REACH)));
    for (&upper, &lower) in points.iter().zip(points.iter().skip(1)) {
        let shapes = REACHES.into_iter().flat_map(|down| {
            REACHES.map(|up| [upper, lowered(upper, down), lowered(lower, -up), lower])
        });
        let best = shapes.min_by_key(|shape| {
            (crossed(shape, 0.0), crossed(shape, CLEARANCE) + crossed(shape, -CLEARANCE))
        });
        line.extend_from_slice(&best.expect("there are several shapes")[1..3]);
    }
    line.extend(points.last().map(|bottom| lowered(*bottom, OUTER_REACH)));
    line.dedup();
    line
}

/// How often two lines of straight pieces cross.
pub(super) fn crossings(one: &[Point], other: &[Point]) -> usize {
    let separates = |piece: &[Point], ends: &[Point]| {
        let side = |point: Point| (point - piece[0]).dot((piece[1] - piece[0]).turned()) > 0.0;
        side(ends[0]) != side(ends[1])
    };
    let pairs = one.windows(2).flat_map(|piece| other.windows(2).map(move |it| (piece, it)));
    pairs.filter(|(one, other)| separates(one, other) && separates(other, one)).count()
}
