//! The space-time diagram (Lamport, "Time, clocks, and the ordering of events", 1978): a line for
//! each node, time to the right, messages as arrows.

use super::small_marks::{arrow, crown, row_heading};
use super::svg::{BAD, EDGE, GOOD, INK, LEAD, LINE, Paint, Point, SOFT, Svg, TextStyle, WARN};
use super::{DrawingInput, MARGIN, TOP, WIDTH, interpolate};
use crate::Error;
use crate::analysis::space_time::{Arrow, ArrowEnd, SpaceTime};
use faultline_kernel::{ExchangeRole, Span, Time};
use faultline_sim::{EventKind, MarkLevel, Record};

/// How many messages are drawn if no beginning is given.
const DEFAULT_MESSAGES: usize = 60;
/// How many messages are drawn at most.
const MESSAGES_MAX: usize = 5_000;
/// The space on the left for the names of the nodes.
const LEFT: f32 = 120.0;
/// The shortest time that is drawn if no beginning is given.
const SHOWN_TIME_MIN: Span = Span(20_000);

struct Diagram<'a> {
    subject: &'a DrawingInput<'a>,
    content: SpaceTime,
    from: Time,
    gap: f32,
}

pub(super) fn draw(subject: &DrawingInput<'_>) -> Result<Svg, Error> {
    let nodes = u16::try_from(subject.scene.nodes.len()).unwrap_or(u16::MAX);
    let gap = if nodes <= 12 { 84.0 } else { 34.0 };
    let height = TOP + 40.0 + gap * f32::from(nodes) + 40.0;
    let mut svg = Svg::new(WIDTH, height);
    let from = subject.from.unwrap_or_else(|| default_start(subject));
    if from >= subject.scene.moment.time && subject.from.is_some_and(|from| from > Time::ZERO) {
        return Err(Error::new("the diagram begins after its end"));
    }
    let recording = subject.recording;
    let content =
        crate::run::space_time::since(recording.about, &recording.play, subject.scene, from);
    if content.arrows.len() > MESSAGES_MAX {
        let count = content.arrows.len();
        return Err(Error::new(format!(
            "{count} messages are too many to draw; set a later --from"
        )));
    }
    let diagram = Diagram { subject, content, from, gap };
    diagram.axis(&mut svg, height - 44.0);
    diagram.node_lines(&mut svg);
    diagram.messages(&mut svg);
    diagram.marks(&mut svg);
    Ok(svg)
}

/// The time at which the first of the last messages was sent. Routine messages do not count. It is
/// before the moment, though all messages may have been sent just then.
fn default_start(subject: &DrawingInput<'_>) -> Time {
    let recording = subject.recording;
    let log = recording.log();
    let is_relevant = |record: &&Record| {
        record.kind() == EventKind::Send
            && !recording.about.messages[usize::from(record.subkind())].routine
    };
    let all = (0..log.len()).rev().filter_map(|event| log.get(event));
    let first = all
        .filter(is_relevant)
        .take(DEFAULT_MESSAGES)
        .last()
        .map_or(Time::ZERO, |record| record.time);
    first.min(Time(subject.scene.moment.time.0.saturating_sub(SHOWN_TIME_MIN.0)))
}

impl Diagram<'_> {
    fn x(&self, time: Time) -> f32 {
        let whole = self.subject.scene.moment.time.since(self.from).0.max(1);
        #[expect(clippy::cast_precision_loss, reason = "a position in a picture")]
        let share = time.since(self.from).0 as f64 / whole as f64;
        LEFT + (WIDTH - LEFT - MARGIN - 20.0) * (share as f32).min(1.0)
    }

    fn y(&self, node: u32) -> f32 {
        let row = u16::try_from(node).unwrap_or(u16::MAX);
        TOP + 30.0 + self.gap * (f32::from(row) + 0.3)
    }

    /// The axis, with about eight times in round numbers.
    fn axis(&self, svg: &mut Svg, y: f32) {
        let end = self.subject.scene.moment.time;
        let whole = end.since(self.from).0.max(1);
        let steps = (0..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
        let step = steps.into_iter().find(|step| whole / step <= 9).unwrap_or(whole);
        let mut time = Time(self.from.0.div_ceil(step) * step);
        while time <= end {
            let x = self.x(time);
            svg.line((x, TOP), (x, y), Paint::line("#e9edf8", 1.0));
            #[expect(clippy::cast_precision_loss, reason = "the label of an axis")]
            let millis = time.0 as f64 / 1e3;
            svg.text((x, y + 18.0), &format!("{millis} ms"), TextStyle::new(12.0, SOFT));
            time = Time(time.0 + step);
        }
    }

    /// The line of each node, with a gap while it is down, and dashed while it is paused.
    fn node_lines(&self, svg: &mut Svg) {
        for node in &self.subject.scene.nodes {
            let y = self.y(node.id.0);
            row_heading(svg, self.subject, node, y);
        }
        for line in &self.content.lines {
            let y = self.y(line.node.0);
            let paint = match line.paused {
                false => Paint::line(EDGE, 2.0),
                true => Paint::line(WARN, 2.0).dashed("3 5"),
            };
            svg.line((self.x(line.from), y), (self.x(line.until), y), paint);
        }
    }

    fn messages(&self, svg: &mut Svg) {
        // Routine messages are drawn first, so that the others cover them.
        for routine in [true, false] {
            for arrow in self.content.arrows.iter().filter(|it| it.kind.routine == routine) {
                self.message(svg, arrow);
            }
        }
    }

    fn message(&self, svg: &mut Svg, message: &Arrow) {
        let kind = message.kind;
        let start = (self.x(message.sent), self.y(message.from.0));
        let colour = if kind.routine { "#b9c3de" } else { INK };
        let paint = Paint::line(colour, if kind.routine { 1.0 } else { 1.4 });
        let paint = match kind.exchange_role {
            ExchangeRole::Request => paint,
            ExchangeRole::Reply | ExchangeRole::Refusal => paint.dashed("5 3"),
        };
        let target = self.y(message.to.0);
        let on_the_way = |time, share| (self.x(time), interpolate(start, (0.0, target), share).1);
        match message.end {
            ArrowEnd::Arrived(time) => arrow(svg, start, (self.x(time), target), paint),
            ArrowEnd::Lost(time, share) => {
                let stop = on_the_way(time, share);
                svg.line(start, stop, paint);
                svg.cross(stop, 4.5, Paint::line(BAD, 2.2));
            }
            ArrowEnd::UnderWay(share) => {
                svg.line(start, on_the_way(self.subject.scene.moment.time, share), paint);
            }
        }
        if !kind.routine && self.gap > 40.0 {
            let place = self.letter(start, target);
            let mut letter = [0; 4];
            let letter = kind.letter.encode_utf8(&mut letter);
            svg.text(place, letter, TextStyle::new(10.5, SOFT).bold());
        }
    }

    /// The position of the letter, beside the beginning of the arrow.
    fn letter(&self, start: Point, target: f32) -> Point {
        let down = if target > start.1 { 1.0 } else { -1.0 };
        (start.0 + 7.0, start.1 + down * 13.0 + 3.5)
    }

    /// The marked events: new leaders, decisions, inputs and broken properties.
    fn marks(&self, svg: &mut Svg) {
        for mark in &self.content.marks {
            let place @ (x, y) = (self.x(mark.time), self.y(mark.node.0));
            match mark.kind {
                Some(MarkLevel::Leadership) => crown(svg, (x, y - 6.0), 0.6),
                Some(MarkLevel::Decision) => svg.polygon(
                    &[(x, y - 6.0), (x + 6.0, y), (x, y + 6.0), (x - 6.0, y)],
                    Paint::line("#ffffff", 1.0).filled(GOOD),
                ),
                Some(MarkLevel::Disturbance) => {
                    svg.circle(place, 4.5, Paint::line(WARN, 2.0).filled("#ffffff"))
                }
                Some(MarkLevel::Broken) => svg.circle(place, 10.0, Paint::line(BAD, 3.0)),
                Some(MarkLevel::Intervention) if mark.is_crash => {
                    svg.cross(place, 8.0, Paint::line(BAD, 3.5))
                }
                Some(MarkLevel::Intervention) => svg.circle(place, 4.0, Paint::area(LEAD)),
                None => svg.line((x, y - 8.0), (x, y + 8.0), Paint::line(GOOD, 3.0)),
            }
        }
        let end = self.x(self.subject.scene.moment.time);
        let bottom = self.y(0) + self.gap * f32::from(self.subject.scene.nodes.len() as u16);
        svg.line((end, TOP), (end, bottom - 20.0), Paint::line(LINE, 1.5));
    }
}
