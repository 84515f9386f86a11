//! Draws a stretch of the diagram as one band of lanes.

use super::labels::{Bundle, Line};
use super::positions::{Positions, Style};
use super::tags::{HEIGHT, PADDING};
use super::{At, Bar, EventKind, FaultKind, Sequence, arrows, cut};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};

/// The distance between two lanes of clients, and the further space below the last.
const CLIENT_PITCH: f32 = 28.0;
const CLIENT_GAP: f32 = 10.0;
/// The height of the letters of steps.
const LETTERS: f32 = 18.0;

pub(super) struct Band<'a> {
    pub(super) sequence: &'a Sequence,
    pub(super) positions: &'a Positions<'a>,
    pub(super) style: Style,
    /// Where its lanes and labels are, without the names before them.
    pub(super) area: Rect,
    /// The position that is at its left edge.
    pub(super) from: f32,
    /// The distance between the lanes of two nodes.
    pub(super) pitch: f32,
    /// The height of each lane, below the top of the area.
    pub(super) heights: &'a [f32],
}

/// The height of each lane in a band, and that of the band. `edge` is the space for what stands on
/// the outer lanes.
pub(super) fn heights(sequence: &Sequence, pitch: f32, edge: f32) -> (Vec<f32>, f32) {
    let is_lettered = |kind: &EventKind| matches!(kind, EventKind::Step(it) if !it.is_empty());
    let has_letters = sequence.events.values().any(|event| is_lettered(&event.kind));
    let (top, clients) = (if has_letters { LETTERS } else { 0.0 }, sequence.client_lanes());
    let first = top + float(clients) * CLIENT_PITCH + float(clients.min(1)) * CLIENT_GAP + edge;
    let height = |lane: usize| match lane.checked_sub(clients) {
        Some(node) => first + float(node) * pitch,
        None => top + (float(lane) + 0.5) * CLIENT_PITCH,
    };
    let heights: Vec<f32> = (0..sequence.lanes.len()).map(height).collect();
    let bottom = heights.last().map_or(0.0, |last| last + edge);
    (heights, bottom)
}

impl Band<'_> {
    pub(super) fn x(&self, position: f32) -> f32 {
        self.area.left + position - self.from
    }

    pub(super) fn y(&self, lane: usize) -> f32 {
        self.area.top + self.heights[lane]
    }

    /// Where its bars and faults end at the latest.
    pub(super) fn end(&self) -> f32 {
        self.area.right.min(self.x(self.positions.length))
    }

    /// The part of a stretch between two events that is in the band.
    pub(super) fn stretch(&self, start: At, end: Option<At>) -> Option<[f32; 2]> {
        self.clipped([
            self.positions.left(start),
            end.map_or(f32::MAX, |at| self.positions.left(at)),
        ])
    }

    fn clipped(&self, [left, right]: [f32; 2]) -> Option<[f32; 2]> {
        let [left, right] = [self.x(left).max(self.area.left), self.x(right).min(self.end())];
        (right > left + 1.0).then_some([left, right])
    }

    /// Where an arrow touches a lane: at the edge of its bar, if it has one. `side` is 1 for below.
    pub(super) fn edge(&self, lane: usize, position: f32, side: f32) -> Point {
        let mut bars = self.sequence.bars.iter().zip(&self.positions.bars);
        let has_bar = bars.any(|(bar, [left, right])| {
            bar.lane == lane
                && !bar.text.is_empty()
                && (left - 1.0..right + 3.0).contains(&position)
        });
        Point::new(self.x(position), self.y(lane) + if has_bar { side * HEIGHT / 2.0 } else { 0.0 })
    }

    pub(super) fn is_between_lanes(&self, rect: Rect) -> bool {
        let is_on = |height: &f32| (rect.top - 2.0..rect.bottom + 2.0).contains(height);
        self.area.encloses(rect) && !(0..self.heights.len()).any(|lane| is_on(&self.y(lane)))
    }

    /// Whether a line goes on in another band.
    pub(super) fn cuts(&self, from: Point, to: Point) -> bool {
        from.x <= self.area.left + 0.5 && self.from > 0.0 || to.x >= self.area.right - 0.5
    }

    /// Draws all but the names, and returns the indexes of the bundles whose labels are crowded.
    pub(super) fn draw(&self, canvas: &mut Canvas, bundles: &[Bundle]) -> Vec<usize> {
        let walls = arrows::draw_walls(canvas, self);
        self.draw_lanes(canvas);
        let bars = self.sequence.bars.iter().zip(&self.positions.bars);
        let bars: Vec<_> =
            bars.filter_map(|(bar, ends)| self.draw_bar(canvas, bar, *ends)).collect();
        let steps = self.draw_steps(canvas);
        let mut lines = arrows::draw(canvas, self);
        let segments = cut::draw(canvas, self);
        lines.extend(&segments);
        let tags = self.draw_tags(canvas);
        for (bar, rect) in &bars {
            self.write_bar(canvas, bar, *rect, &tags, &lines);
        }
        canvas.taken.extend(bars.iter().map(|(_, rect)| *rect));
        for wall in &walls {
            arrows::write_fault(canvas, self, *wall, &lines);
        }
        lines.extend(steps);
        // Single arrows have the fewest places.
        let mut order: Vec<usize> = (0..bundles.len()).collect();
        order.sort_by_key(|index| bundles[*index].arrows.len() > 1);
        order.retain(|index| bundles[*index].write(canvas, self, &lines));
        cut::write(canvas, self, &segments, &lines);
        canvas.lines.extend(lines.iter().map(|(_, line)| *line));
        order
    }

    /// Says in the gap above it that it continues the last band, and is no second run.
    pub(super) fn write_continued(&self, canvas: &mut Canvas, left: f32) {
        let start = Point::new(left, self.area.top - Font::SMALL.line_height() / 2.0 - 1.0);
        canvas.begin(Subject::Legend);
        canvas.text(start, Align::Left, &self.sequence.continued, Font::SMALL, Colour::Soft);
    }

    /// A lane is dashed while its node does not run.
    fn draw_lanes(&self, canvas: &mut Canvas) {
        for lane in (0..self.heights.len()).filter(|it| !self.sequence.lanes[*it].name.is_empty()) {
            let at = |x| Point::new(x, self.y(lane));
            let outages = self.sequence.faults.iter().filter_map(|fault| match fault.kind {
                FaultKind::Outage(own) if own == lane => {
                    Some((fault, self.stretch(fault.start, fault.end)?))
                }
                _ => None,
            });
            canvas.begin(self.sequence.subject_of_lane(lane));
            let mut left = self.area.left;
            for (fault, [start, end]) in outages {
                let end = if fault.end.is_some() { end } else { self.area.right };
                canvas.path([at(left), at(start)], Paint::rule(1.5));
                canvas
                    .path([at(start), at(end)], Paint::line(Colour::Warning, 1.0).dashed_if(true));
                left = end;
            }
            canvas.path([at(left), at(self.area.right)], Paint::rule(1.5));
        }
    }

    /// Returns a bar that has words, with its place.
    fn draw_bar<'b>(
        &self,
        canvas: &mut Canvas,
        bar: &'b Bar,
        ends: [f32; 2],
    ) -> Option<(&'b Bar, Rect)> {
        let ([left, right], y) = (self.clipped(ends)?, self.y(bar.lane));
        let colour = self.sequence.colour_of_bar(bar);
        canvas.begin(bar.subject);
        if bar.text.is_empty() {
            canvas.path([Point::new(left, y), Point::new(right, y)], Paint::line(colour, 2.6));
            return None;
        }
        let rect = Rect { left, top: y - HEIGHT / 2.0, right, bottom: y + HEIGHT / 2.0 };
        // A request is dashed while its client waits.
        let is_open = bar.end.is_none() && self.sequence.lanes[bar.lane].node.is_none();
        canvas.boxed(rect, 5.0, Paint::area(Colour::Paper));
        canvas.boxed(rect, 5.0, Paint::faint(colour));
        canvas.boxed(rect, 5.0, Paint::line(colour, 1.2).dashed_if(is_open));
        Some((bar, rect))
    }

    /// The words of a bar stand in the first gap between its tags that has space for them.
    fn write_bar(&self, canvas: &mut Canvas, bar: &Bar, rect: Rect, tags: &[Rect], lines: &[Line]) {
        let size = self.style.bold().measure(&bar.text);
        let own = || tags.iter().filter(|tag| tag.gap_to(rect.grown(-1.0)) < 0.0);
        let place =
            |left: f32| Rect::at(Point::new(left + PADDING, rect.centre().y - size.y / 2.0), size);
        let mut places = [rect.left].into_iter().chain(own().map(|tag| tag.right)).map(place);
        let is_free = |place: &Rect| {
            place.right + 2.0 <= rect.right && own().all(|tag| tag.gap_to(*place) > 1.0)
        };
        let Some(place) = places.find(is_free) else {
            let is_cut = self.cuts(rect.corners()[0], Point::new(rect.left, rect.top));
            return canvas.picture.left_out.extend((!is_cut).then(|| bar.text.clone()));
        };
        let colour = self.sequence.colour_of_bar(bar);
        canvas.begin(bar.subject);
        if lines.iter().any(|(_, [from, to])| place.is_crossed(*from, *to)) {
            canvas.boxed(place, 0.0, Paint::area(Colour::Paper));
            canvas.boxed(place, 0.0, Paint::faint(colour));
        }
        let ink = if colour == Colour::Quiet { Colour::Soft } else { colour };
        canvas.text(place.centre(), Align::Middle, &bar.text, self.style.bold(), ink);
    }

    /// Draws the tags that are whole in the band, and returns their places.
    fn draw_tags(&self, canvas: &mut Canvas) -> Vec<Rect> {
        let first = canvas.taken.len();
        for (lane, position, set) in &self.positions.tags {
            let left = self.x(*position);
            if left >= self.area.left && left + set.size.x <= self.area.right {
                let subject = self.sequence.subject_of_lane(*lane);
                let start = Point::new(left, self.y(*lane));
                // A fault may be why something did not happen, so it never recedes.
                let event = self.sequence.events.get(&set.at);
                let is_fault = event.is_some_and(|event| event.kind == EventKind::Fault);
                canvas.begin(if set.tag.is_main { Subject::Pointer } else { subject });
                set.draw(canvas, start, self.sequence.recedes(set.at.1) && !is_fault);
            } else if (self.area.left..self.area.right).contains(&left) {
                canvas.picture.left_out.push(set.tag.text.clone());
            }
        }
        canvas.taken[first..].to_vec()
    }

    /// A step is a line across the lanes, with its letter above.
    fn draw_steps(&self, canvas: &mut Canvas) -> Vec<Line> {
        let steps = self.sequence.events.iter().filter_map(|(at, event)| match &event.kind {
            EventKind::Step(letter) if !letter.is_empty() => {
                Some((self.x(self.positions.left(*at)), letter.as_str()))
            }
            _ => None,
        });
        let steps: Vec<_> =
            steps.filter(|it| (self.area.left..self.area.right).contains(&it.0)).collect();
        let mut lines = Vec::new();
        for together in steps.chunk_by(|one, next| one.0 == next.0) {
            let (x, text) = match together {
                [(x, first), .., (_, last)] => (*x, format!("{first}–{last}")),
                _ => (together[0].0, together[0].1.to_owned()),
            };
            let top = self.area.top + LETTERS;
            let line = [top, self.area.bottom].map(|y| Point::new(x, y));
            let rect = Rect::around(Point::new(x, top - LETTERS / 2.0), Font::NAME.measure(&text));
            let rect = rect.moved_into(Rect { left: 0.0, ..self.area });
            canvas.begin(Subject::Legend);
            canvas.path(line, Paint::line(Colour::Quiet, 1.0).dashed_if(true));
            canvas.text(rect.centre(), Align::Middle, &text, Font::NAME, Colour::Ink);
            canvas.taken.push(rect);
            lines.push((None, line));
        }
        lines
    }
}
