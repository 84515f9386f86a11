//! The space-time diagram (Lamport, "Time, clocks, and the ordering of events", 1978): a line for
//! each node, time to the right, and messages as arrows.

use super::drawing::{Drawing, Id, Role};
use super::row_heading::{self, MARGIN, RowHeading};
use super::time_axis::TimeAxis;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use crate::input::space_time::{Arrow, ArrowEnd, EventMark, SpaceTime};
use faultline_kernel::{ExchangeRole, NodeId, Span, Time};
use faultline_sim::MarkLevel;

/// From this width on, a diagram has space for the status of each node.
const WIDE_MIN: f32 = 600.0;
/// Where the lines begin in a wide diagram and in a narrow one.
const LEFT_WIDE: f32 = 104.0;
const LEFT_NARROW: f32 = 50.0;
/// The space behind the lines, for a mark or a label at the present moment.
const RIGHT: f32 = 20.0;
/// The space above the first row, and that for the labels of the axis.
const TOP: f32 = 12.0;
const BOTTOM: f32 = 26.0;
/// The least height of a row with a name. Of lower rows every tenth has one.
const NAMED_PITCH_MIN: f32 = 11.0;
/// The least height of a row with texts between the lines.
const ROOMY_PITCH_MIN: f32 = 24.0;
/// Messages have letters if the diagram has so many square pixels for each.
const AREA_PER_LETTER: f32 = 3_000.0;
/// The outlines of two marks, seen from their point on the line.
const CROWN: [(f32, f32); 7] =
    [(-8., -5.), (-10., -14.), (-4., -10.), (0., -16.), (4., -10.), (10., -14.), (8., -5.)];
const DIAMOND: [(f32, f32); 4] = [(0., -6.), (6., 0.), (0., 6.), (-6., 0.)];

/// What a space-time diagram shows.
pub struct SpaceTimeDiagram {
    /// What happened in its time.
    pub run: SpaceTime,
    /// A heading for each node that is shown, in the order of their ids.
    pub rows: Vec<RowHeading>,
    /// The time at its right edge.
    pub until: Time,
    /// How much time it shows.
    pub length: Span,
    /// Writes a time of the axis.
    pub time_label: fn(Time) -> String,
    /// The node whose name is highlighted.
    pub selected: Option<NodeId>,
    /// The events that are highlighted.
    pub causes: Vec<u32>,
}

impl SpaceTimeDiagram {
    /// The part of a diagram of this size in which the run is drawn.
    #[must_use]
    pub fn area(size: Point) -> Rect {
        let left = if size.x >= WIDE_MIN { LEFT_WIDE } else { LEFT_NARROW };
        Rect { left, top: 0.0, right: size.x - RIGHT, bottom: size.y - BOTTOM }
    }

    /// Lays it out in this size.
    #[must_use]
    pub fn lay_out(&self, size: Point) -> Drawing {
        let area = Self::area(size);
        let axis = TimeAxis { area, until: self.until, length: self.length };
        let pitch = (area.bottom - TOP) / float(self.rows.len().max(1));
        let (layout, mut drawing) = (Layout { diagram: self, axis, pitch }, Drawing::new(size));
        layout.draw_background(&mut drawing);
        layout.draw_causes(&mut drawing);
        layout.draw_lanes(&mut drawing);
        // Routine messages come first, so that the others cover them.
        for routine in [true, false] {
            for arrow in self.run.arrows.iter().filter(|it| it.kind.routine == routine) {
                layout.draw_arrow(&mut drawing, arrow);
            }
        }
        for mark in &self.run.marks {
            let role = mark.kind.map_or(Role::Restart, Role::Event);
            let canvas = drawing.begin(role, Id::Event(mark.event));
            draw_event(canvas, mark, layout.at(mark.node, mark.time));
        }
        layout.draw_letters(&mut drawing);
        let step = if pitch >= NAMED_PITCH_MIN { 1 } else { 10 };
        for row in self.rows.iter().step_by(step) {
            layout.draw_heading(&mut drawing, row);
        }
        drawing
    }
}

struct Layout<'a> {
    diagram: &'a SpaceTimeDiagram,
    axis: TimeAxis,
    /// The distance between two lines.
    pitch: f32,
}

impl Layout<'_> {
    fn y(&self, node: NodeId) -> f32 {
        let row = self.diagram.rows.partition_point(|row| row.node < node);
        TOP + self.pitch * (float(row) + 0.5)
    }

    fn at(&self, node: NodeId, time: Time) -> Point {
        Point::new(self.axis.x(time).max(self.axis.area.left), self.y(node))
    }

    /// Both ends of a message, as far as it has come and as far as it is in sight.
    fn ends(&self, arrow: &Arrow) -> [Point; 2] {
        let (time, share) = match arrow.end {
            ArrowEnd::Arrived(time) => (time, 1.0),
            ArrowEnd::Lost(time, share) => (time, share),
            ArrowEnd::UnderWay(share) => (self.axis.until, share),
        };
        let start = Point::new(self.axis.x(arrow.sent), self.y(arrow.from));
        let end = Point::new(self.axis.x(time), start.y + (self.y(arrow.to) - start.y) * share);
        let hidden = (self.axis.area.left - start.x).max(0.0) / (end.x - start.x).max(1.0);
        [start.towards(end, hidden), end]
    }

    fn draw_background(&self, drawing: &mut Drawing) {
        let (axis, area) = (&self.axis, self.axis.area);
        for &(from, until) in &self.diagram.run.partitions {
            let band = Rect { left: axis.x(from).max(area.left), right: axis.x(until), ..area };
            let canvas = drawing.begin(Role::Partition, Id::None);
            canvas.boxed(band, 0.0, Paint::faint(Colour::Warning));
        }
        axis.draw(drawing, self.diagram.time_label);
        let canvas = drawing.begin(Role::Now, Id::None);
        canvas.path(axis.line(axis.until), Paint::line(Colour::Soft, 1.5));
    }

    fn draw_causes(&self, drawing: &mut Drawing) {
        let SpaceTimeDiagram { run, causes, .. } = self.diagram;
        let canvas = drawing.begin(Role::Causes, Id::None);
        for arrow in run.arrows.iter().filter(|it| causes.contains(&it.event)) {
            canvas.path(self.ends(arrow), Paint::line(Colour::Glow, 9.0));
        }
        for mark in run.marks.iter().filter(|it| causes.contains(&it.event)) {
            canvas.path([self.at(mark.node, mark.time); 2], Paint::line(Colour::Glow, 18.0));
        }
    }

    /// The line of a node has a gap while it is down, and is dashed while it is paused.
    fn draw_lanes(&self, drawing: &mut Drawing) {
        for line in &self.diagram.run.lines {
            let colour = if line.paused { Colour::Warning } else { Colour::Quiet };
            let ends = [line.from, line.until].map(|time| self.at(line.node, time));
            let canvas = drawing.begin(Role::Lane, Id::Node(line.node));
            canvas.path(ends, Paint::line(colour, 2.0).dashed_if(line.paused));
        }
    }

    fn draw_arrow(&self, drawing: &mut Drawing, arrow: &Arrow) {
        let canvas = drawing.begin(Role::Message, Id::Event(arrow.event));
        let ends @ [_, end] = self.ends(arrow);
        let is_reply = arrow.kind.exchange_role != ExchangeRole::Request;
        let paint = Paint::line(Colour::Ink, 1.4).dashed_if(is_reply);
        match arrow.end {
            _ if arrow.kind.routine => canvas.path(ends, Paint::line(Colour::Quiet, 0.7)),
            ArrowEnd::Arrived(_) => canvas.arrow(&ends, paint),
            ArrowEnd::Lost(..) | ArrowEnd::UnderWay(_) => canvas.path(ends, paint),
        }
        if matches!(arrow.end, ArrowEnd::Lost(..)) {
            for arm in [Point::new(4.0, 4.0), Point::new(4.0, -4.0)] {
                canvas.path([end - arm, end + arm], Paint::line(Colour::Warning, 2.2));
            }
            canvas.taken.push(Rect::around(end, Point::new(4.0, 4.0)));
        }
    }

    /// The letters of the messages that are not routine, where they cover no other and no cross.
    fn draw_letters(&self, drawing: &mut Drawing) {
        let arrows = self.diagram.run.arrows.iter().filter(|arrow| !arrow.kind.routine);
        let area = self.axis.area;
        let need = float(arrows.clone().count()) * AREA_PER_LETTER;
        if need > area.size().x * area.size().y || self.pitch < ROOMY_PITCH_MIN {
            return;
        }
        for arrow in arrows {
            let ([start, end], letter) = (self.ends(arrow), arrow.kind.letter.to_string());
            // Half a row before its end, a letter is on no line.
            let share = (1.0 - self.pitch / 2.0 / (end.y - start.y).abs()).max(0.5);
            let centre = start.towards(end, share) + Point::new(10.0, 0.0);
            let place = Rect::around(centre, Font::SMALL_BOLD.measure(&letter));
            let canvas = drawing.begin(Role::Letter, Id::None);
            if area.encloses(place) && canvas.is_free(place) {
                canvas.text(centre, Align::Middle, &letter, Font::SMALL_BOLD, Colour::Soft);
                canvas.taken.push(place);
            }
        }
    }

    /// A name that has no space before its line stands above it.
    fn draw_heading(&self, drawing: &mut Drawing, row: &RowHeading) {
        let canvas = drawing.begin(Role::Heading, Id::Node(row.node));
        let is_selected = self.diagram.selected == Some(row.node);
        let colour = if is_selected { Colour::Pointer } else { Colour::Ink };
        let (y, left) = (self.y(row.node), self.axis.area.left);
        let fits = |font: Font, text: &str| MARGIN + font.width(text) + 4.0 <= left;
        let mut name: &str =
            if fits(Font::HEADING, &row.name) { &row.name } else { &row.short_name };
        if !fits(Font::HEADING, &row.name) && self.pitch >= ROOMY_PITCH_MIN {
            let size = Font::HEADING.measure(&row.name);
            let place = Rect::at(Point::new(left, y - size.y - 2.0), size);
            canvas.boxed(place, 3.0, Paint::area(Colour::Paper));
            canvas.text(place.centre(), Align::Middle, &row.name, Font::HEADING, colour);
            name = if fits(Font::HEADING, name) { name } else { "" };
        }
        if left == LEFT_WIDE && self.pitch >= row_heading::HEIGHT && fits(Font::SMALL, &row.status)
        {
            row.draw(canvas, name, y, colour);
        } else {
            canvas.text(Point::new(MARGIN, y), Align::Left, name, Font::HEADING, colour);
        }
    }
}

fn draw_event(canvas: &mut Canvas, mark: &EventMark, point: Point) {
    let outline = |corners: &[(f32, f32)]| -> Vec<Point> {
        corners.iter().chain(corners.first()).map(|&(x, y)| point + Point::new(x, y)).collect()
    };
    let solid = |colour| Paint { fill: Some(colour), ..Paint::line(colour, 1.0) };
    match mark.kind {
        Some(MarkLevel::Leadership) => canvas.path(outline(&CROWN), solid(Colour::Leader)),
        Some(MarkLevel::Decision) => canvas.path(outline(&DIAMOND), solid(Colour::Good)),
        Some(MarkLevel::Disturbance) => {
            canvas.disc(point, 5.0, Paint::outline(Colour::Warning, 2.0));
        }
        Some(MarkLevel::Broken) => canvas.disc(point, 10.0, Paint::line(Colour::Violation, 3.0)),
        Some(MarkLevel::Intervention) if mark.is_crash => canvas.cross(point, 9.0, true),
        Some(MarkLevel::Intervention) => canvas.disc(point, 4.5, Paint::area(Colour::Node)),
        None => {
            let half = Point::new(0.0, 7.0);
            canvas.path([point - half, point + half], Paint::line(Colour::Good, 3.0));
        }
    }
}
