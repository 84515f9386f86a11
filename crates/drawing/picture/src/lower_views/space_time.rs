//! The space-time diagram (Lamport, "Time, clocks, and the ordering of events", 1978): a line for
//! each node, time to the right, and messages as arrows.

use super::drawing::{Drawing, Id, Role};
use super::lane_entries::{self, LaneEntry};
use super::message_labels::{self, LabelledArrow};
use super::row_heading::{self, MARGIN, RowHeading};
use super::time_axis::TimeAxis;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use crate::input::scene::Condition;
use crate::input::space_time::{Arrow, ArrowEnd, EventMark, SpaceTime};
use crate::signs::{self, LOSS_RADIUS, LanePartition};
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
/// How many of the latest arrows the words of a recording's lines avoid.
const AVOIDED_ARROWS_MAX: usize = 120;
/// The outline of the mark of a decision, seen from its point on the line.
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
    /// The least time between two labels of the axis.
    pub tick_min: Span,
    /// The node whose name is highlighted.
    pub selected: Option<NodeId>,
    /// The events that are highlighted.
    pub causes: Vec<u32>,
}

/// What the lines and arrows of a run do not say.
#[derive(Default)]
pub struct Annotations {
    /// The words of some messages, each with the event of its sending.
    pub words: Vec<(u32, String)>,
    /// The colours of some messages and crowns, each with its event.
    pub colours: Vec<(u32, Colour)>,
    /// For each partition of the run, the side of each row.
    pub sides: Vec<Vec<usize>>,
    /// When links were cut, and their ends.
    pub cuts: Vec<(Time, [NodeId; 2])>,
    /// The lines that the nodes of a recording have logged, the latest first.
    pub entries: Vec<LaneEntry>,
}

impl SpaceTimeDiagram {
    /// The part of a diagram of this size in which the run is drawn.
    #[must_use]
    pub fn area(size: Point) -> Rect {
        let left = if size.x >= WIDE_MIN { LEFT_WIDE } else { LEFT_NARROW };
        Rect { left, top: 0.0, right: size.x - RIGHT, bottom: size.y - BOTTOM }
    }

    /// Lays it out in this size, with words, colours and the faults of the network.
    #[must_use]
    pub fn lay_out(&self, annotations: &Annotations, size: Point) -> Drawing {
        self.draw(annotations, size).0
    }

    /// The same for a file, in which nobody can point at a dot. The lines of a recording that have
    /// no space at their lanes are listed below.
    #[must_use]
    pub fn lay_out_sheet(&self, annotations: &Annotations, size: Point) -> Drawing {
        let (mut drawing, unwritten) = self.draw(annotations, size);
        let line = |entry: &LaneEntry| {
            let row = self.rows.iter().find(|row| row.node == entry.node);
            let (time, name) = ((self.time_label)(entry.time), row.map_or("", |row| &row.name));
            (entry.event, format!("{time} · {name}: {}", entry.words))
        };
        lane_entries::list_below(&mut drawing, unwritten.into_iter().rev().map(line));
        drawing
    }

    /// Also returns the entries whose words have found no space.
    fn draw<'a>(&self, annotations: &'a Annotations, size: Point) -> (Drawing, Vec<&'a LaneEntry>) {
        let area = Self::area(size);
        let axis = TimeAxis { area, until: self.until, length: self.length };
        let pitch = (area.bottom - TOP) / float(self.rows.len().max(1));
        let (layout, mut drawing) =
            (Layout { diagram: self, annotations, axis, pitch }, Drawing::new(size));
        layout.draw_background(&mut drawing);
        layout.draw_causes(&mut drawing);
        layout.draw_lanes(&mut drawing);
        layout.draw_cuts(&mut drawing);
        // Routine messages come first, so that the others cover them.
        for routine in [true, false] {
            for arrow in self.run.arrows.iter().filter(|it| it.kind.routine == routine) {
                layout.draw_arrow(&mut drawing, arrow);
            }
        }
        for mark in &self.run.marks {
            let role = mark.kind.map_or(Role::Restart, Role::Event);
            let canvas = drawing.begin(role, Id::Event(mark.event));
            layout.draw_event(canvas, mark);
        }
        let unwritten = layout.draw_entries(&mut drawing, &annotations.entries);
        layout.draw_labels(&mut drawing);
        let step = if pitch >= NAMED_PITCH_MIN { 1 } else { 10 };
        for row in self.rows.iter().step_by(step) {
            layout.draw_heading(&mut drawing, row);
        }
        (drawing, unwritten)
    }
}

struct Layout<'a> {
    diagram: &'a SpaceTimeDiagram,
    annotations: &'a Annotations,
    axis: TimeAxis,
    /// The distance between two lines.
    pitch: f32,
}

impl Layout<'_> {
    fn row(&self, node: NodeId) -> usize {
        self.diagram.rows.partition_point(|row| row.node < node)
    }

    fn y(&self, node: NodeId) -> f32 {
        TOP + self.pitch * (float(self.row(node)) + 0.5)
    }

    fn colour(&self, event: u32) -> Option<Colour> {
        self.annotations
            .colours
            .iter()
            .find(|(known, _)| *known == event)
            .map(|(_, colour)| *colour)
    }

    fn at(&self, node: NodeId, time: Time) -> Point {
        Point::new(self.axis.x(time).max(self.axis.area.left), self.y(node))
    }

    /// Both ends of a message, as far as it has come and as far as it is in sight.
    fn ends(&self, arrow: &Arrow) -> [Point; 2] {
        let start = Point::new(self.axis.x(arrow.sent), self.y(arrow.from));
        let (time, y) = match arrow.end {
            ArrowEnd::Arrived(time) => (time, self.y(arrow.to)),
            ArrowEnd::Lost(time, _) => (time, self.lost_at(arrow, time)),
            ArrowEnd::UnderWay(share) => {
                (self.axis.until, start.y + (self.y(arrow.to) - start.y) * share)
            }
        };
        let end = Point::new(self.axis.x(time), y);
        let hidden = (self.axis.area.left - start.x).max(0.0) / (end.x - start.x).max(1.0);
        [start.towards(end, hidden), end]
    }

    /// The height at which a message is lost: the first wall on its way, or else the last gap
    /// before its receiver. On a line, its cross would seem to be an event of that node.
    fn lost_at(&self, arrow: &Arrow, time: Time) -> f32 {
        let (from, to) = (self.row(arrow.from), self.row(arrow.to));
        let mut partitions = self.diagram.run.partitions.iter().zip(&self.annotations.sides);
        let holding = partitions.find(|((start, end), _)| (*start..=*end).contains(&time));
        let wall = holding.and_then(|(_, sides)| signs::first_wall(sides, from, to));
        let gaps = wall.unwrap_or(from.abs_diff(to).max(1));
        let way = (float(gaps) - 0.5) * self.pitch;
        self.y(arrow.from) + if to > from { way } else { -way }
    }

    fn draw_background(&self, drawing: &mut Drawing) {
        let (SpaceTimeDiagram { run, rows, .. }, axis) = (self.diagram, &self.axis);
        for (&(from, until), sides) in run.partitions.iter().zip(&self.annotations.sides) {
            let ends = [axis.x(from).max(axis.area.left), axis.x(until)];
            let lanes = rows.iter().map(|row| self.y(row.node)).zip(sides.iter().copied());
            let partition = LanePartition { ends, lanes: lanes.collect(), pitch: self.pitch };
            partition.draw(drawing.begin(Role::Partition, Id::None));
        }
        axis.draw(drawing, self.diagram.time_label, self.diagram.tick_min);
        let canvas = drawing.begin(Role::Now, Id::None);
        canvas.path(axis.line(axis.until), Paint::line(Colour::Soft, 1.5));
    }

    fn draw_causes(&self, drawing: &mut Drawing) {
        let SpaceTimeDiagram { run, causes, .. } = self.diagram;
        let canvas = drawing.begin(Role::Causes, Id::None);
        for arrow in run.arrows.iter().filter(|it| causes.contains(&it.event)) {
            canvas.path(self.ends(arrow), Paint::line(Colour::Glow, 9.0));
            canvas.path(self.ends(arrow), Paint::line(Colour::Ink, 2.5));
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

    /// A dashed line joins the ends of a link where it is cut, with scissors in its first gap.
    fn draw_cuts(&self, drawing: &mut Drawing) {
        for &(time, ends) in &self.annotations.cuts {
            let [from, to] = ends.map(|node| self.at(node, time));
            let centre = from + (to - from).unit() * (self.pitch / 2.0);
            let canvas = drawing.begin(Role::Event(MarkLevel::Intervention), Id::None);
            for end in [from, to] {
                let rim = centre + (end - centre).unit() * signs::RADIUS;
                canvas.path([rim, end], signs::cut_paint());
            }
            signs::scissors(canvas, centre);
        }
    }

    fn draw_arrow(&self, drawing: &mut Drawing, arrow: &Arrow) {
        let canvas = drawing.begin(Role::Message, Id::Event(arrow.event));
        let (ends, is_routine) = (self.ends(arrow), arrow.kind.routine);
        let is_reply = arrow.kind.exchange_role != ExchangeRole::Request;
        let paint = if is_routine {
            Paint::line(Colour::Quiet, 0.7)
        } else {
            Paint::line(self.colour(arrow.event).unwrap_or(Colour::Ink), 1.4).dashed_if(is_reply)
        };
        match arrow.end {
            ArrowEnd::Lost(..) => {
                signs::lost_message(canvas, &ends, LOSS_RADIUS.min(self.pitch * 0.4), paint);
            }
            ArrowEnd::Arrived(_) if !is_routine => canvas.arrow(&ends, paint),
            ArrowEnd::Arrived(_) | ArrowEnd::UnderWay(_) => canvas.path(ends, paint),
        }
    }

    fn draw_event(&self, canvas: &mut Canvas, mark: &EventMark) {
        let point = self.at(mark.node, mark.time);
        match mark.kind {
            Some(MarkLevel::Leadership) => {
                signs::crown(canvas, point, self.colour(mark.event).unwrap_or(Colour::Leader));
            }
            Some(MarkLevel::Decision) => {
                let corners = DIAMOND.iter().chain(&DIAMOND[..1]);
                let outline: Vec<Point> = corners.map(|&(x, y)| point + Point::new(x, y)).collect();
                let paint = Paint { fill: Some(Colour::Good), ..Paint::line(Colour::Good, 1.0) };
                canvas.path(outline, paint);
            }
            Some(MarkLevel::Disturbance) => {
                canvas.disc(point, 5.0, Paint::outline(Colour::Warning, 2.0));
            }
            Some(MarkLevel::Broken) => {
                canvas.disc(point, 10.0, Paint::line(Colour::Violation, 3.0))
            }
            Some(MarkLevel::Intervention) if mark.is_crash => {
                signs::outage(canvas, point, Condition::Down);
            }
            Some(MarkLevel::Intervention) => canvas.disc(point, 4.5, Paint::area(Colour::Node)),
            None => signs::restart(canvas, point),
        }
        canvas.taken.push(Rect::of(point).grown(signs::RADIUS - 2.0));
    }

    fn draw_entries<'e>(
        &self,
        drawing: &mut Drawing,
        entries: &'e [LaneEntry],
    ) -> Vec<&'e LaneEntry> {
        let entries = Vec::from_iter(entries.iter().map(|it| (it, self.at(it.node, it.time))));
        let latest = self.diagram.run.arrows.iter().rev().take(AVOIDED_ARROWS_MAX);
        let arrows = Vec::from_iter(latest.map(|arrow| self.ends(arrow)));
        let area = Rect { right: self.axis.area.right + RIGHT / 2.0, ..self.axis.area };
        lane_entries::draw(drawing, &entries, &arrows, area, self.pitch)
    }

    fn draw_labels(&self, drawing: &mut Drawing) {
        if self.pitch < ROOMY_PITCH_MIN {
            return;
        }
        let (run, words) = (&self.diagram.run, &self.annotations.words);
        let mut arrows = Vec::new();
        for (event, words) in words {
            let Some(arrow) = run.arrows.iter().find(|it| it.event == *event) else { continue };
            let colour = self.colour(*event).unwrap_or(Colour::Ink);
            arrows.push(LabelledArrow { event: *event, ends: self.ends(arrow), words, colour });
        }
        message_labels::write(drawing, &arrows, Rect { top: TOP, ..self.axis.area }, self.pitch);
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
