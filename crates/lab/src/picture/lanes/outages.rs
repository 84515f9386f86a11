//! The times in which a node is down or paused: blocks that lie over its bars, with their names.

use super::{Diagram, EVENTS_MAX, draw_note, note_size, periods};
use crate::base::scene::Condition;
use crate::catalogue::words::{self, plain, say};
use crate::picture::canvas::{Align, Canvas, pill_size};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::shapes::{Colour, Mark, Paint, Shape, Subject};
use crate::picture::view_of_run::ViewOfRun;
use crate::run::space_time::SpaceTime;
use faultline_kernel::{NodeId, Time};

/// The distance between the strokes on the lane of a node that is down.
const HATCH_PITCH: f32 = 9.0;
/// The share of its height that stays in sight of a bar that lasts through an outage.
const BAR_SHOWN: f32 = 0.22;
const RESTART_RADIUS: f32 = 9.5;

pub(super) struct Outage {
    pub(super) node: NodeId,
    pub(super) from: Time,
    pub(super) until: Time,
    is_pause: bool,
    lasts: bool,
}

/// The latest outages of these nodes since a time.
pub(super) fn of(
    run: &ViewOfRun<'_>,
    past: &SpaceTime,
    nodes: &[NodeId],
    since: Time,
) -> Vec<Outage> {
    let (mut all, now) = (Vec::new(), run.scene.moment.time);
    for &node in nodes {
        let condition = run.scene.nodes[node.index()].condition;
        // A node is down in the gaps between its lines, which come latest first.
        let lines = past.lines.iter().filter(|line| line.node == node);
        let runs = lines.map(|it| (it.from, it.until, it.paused)).chain([(since, since, false)]);
        let (mut next, mut is_down) = (now, condition == Condition::Down);
        for (from, until, is_pause) in runs.take(EVENTS_MAX) {
            if until < next || is_down {
                all.push(Outage {
                    node,
                    from: until,
                    until: next,
                    is_pause: false,
                    lasts: is_down,
                });
            }
            if is_pause {
                let lasts = until == now && condition == Condition::Paused;
                all.push(Outage { node, from, until, is_pause, lasts });
            }
            (next, is_down) = (from, false);
        }
    }
    all
}

impl Outage {
    /// What is in sight of it.
    fn rect(&self, diagram: &Diagram<'_>) -> Option<Rect> {
        let [left, right] = diagram.stretch(self.from, self.until)?;
        let left = if self.from <= diagram.from { diagram.rows.area.left } else { left };
        let (y, half) = (diagram.rows.y(self.node)?, periods::half_height(diagram));
        let mut bars = diagram.bars.iter().filter(|bar| bar.node == Some(self.node));
        let has_bar =
            bars.any(|it| it.from < self.until && it.until.is_none_or(|it| it > self.from));
        let shown = if has_bar { 2.0 * half * BAR_SHOWN } else { 0.0 };
        let rect = Rect { left, top: y - half - shown, right, bottom: y + half - shown };
        Some(if self.is_told(diagram) { Rect { bottom: y + half + shown, ..rect } } else { rect })
    }

    /// Whether a bar begins in it. That tells more than the block, and lies on it.
    fn is_told(&self, diagram: &Diagram<'_>) -> bool {
        let mut bars = diagram.bars.iter().filter(|bar| bar.node == Some(self.node));
        bars.any(|bar| self.from <= bar.from && bar.from < self.until)
    }

    /// Where its node started again.
    fn restart(&self, diagram: &Diagram<'_>) -> Option<Point> {
        let point = diagram.at(self.node, self.until).filter(|_| !self.is_pause && !self.lasts);
        point.filter(|it| it.x >= diagram.rows.area.left + RESTART_RADIUS)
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

/// Draws the blocks that lie under bars, or those that lie over them.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>, are_under: bool) {
    for outage in diagram.outages.iter().filter(|it| it.is_told(diagram) == are_under) {
        let restart = outage.restart(diagram).map(|it| Rect::around(it, Point::default()));
        canvas.taken.extend(restart.map(|it| it.grown(RESTART_RADIUS - 0.4)));
        let Some(rect) = outage.rect(diagram) else { continue };
        canvas.begin(Subject::InFigure(outage.node));
        if outage.is_pause {
            let paint = Paint { stroke: Some((Colour::Paper, 1.2)), ..Paint::area(Colour::Soft) };
            canvas.boxed(rect, (rect.size().x / 2.0).min(3.0), paint);
        } else {
            canvas.boxed(rect, 0.0, Paint::area(Colour::Paper));
            canvas.path(hatching(rect), Paint::line(Colour::Quiet, 1.5));
            let stroke = Some((Colour::Warning, 1.8));
            canvas.boxed(rect, 0.0, Paint { stroke, ..Paint::faint(Colour::Warning) });
        }
    }
}

/// Marks the restarts, and writes in each block what it is and how long it has lasted. Returns the
/// pauses that have no space for that.
pub(super) fn write_within(canvas: &mut Canvas, diagram: &Diagram<'_>) -> Vec<(NodeId, Rect)> {
    let mut unnamed = Vec::new();
    for outage in &diagram.outages {
        if let Some(point) = outage.restart(diagram) {
            let paint = Paint { stroke: Some((Colour::Paper, 1.2)), ..Paint::area(Colour::Good) };
            canvas.begin(Subject::InFigure(outage.node));
            canvas.disc(point, RESTART_RADIUS, paint);
            canvas.sign(point, 13.0, icondata_lu::LuPower.data, Colour::Paper);
        }
        let Some(rect) = outage.rect(diagram) else { continue };
        let is_covering = !outage.is_told(diagram);
        if !(is_covering && name(canvas, diagram, outage, rect)) && outage.is_pause {
            unnamed.push((outage.node, rect));
        }
        // The words of events keep their distance from the lane, and not from the raised block.
        let top =
            diagram.rows.y(outage.node).map_or(rect.top, |y| y - periods::half_height(diagram));
        canvas.taken.extend(is_covering.then_some(Rect { top, ..rect }));
    }
    unnamed
}

/// Returns whether the block had space for its name.
fn name(canvas: &mut Canvas, diagram: &Diagram<'_>, outage: &Outage, rect: Rect) -> bool {
    let word = plain(if outage.is_pause { "picture-paused" } else { "picture-down" });
    let time = words::span(outage.until.since(outage.from));
    let time = say("picture-lasting", &[("time", time.into())]);
    // Of one that began before what was read, the length is not known.
    let times = [time.as_str(), ""].into_iter().skip(usize::from(outage.from <= diagram.from));
    let (font, plain) = (diagram.rows.font(), Font::SMALL);
    let fitting = |time| {
        let more = if str::is_empty(time) { 0.0 } else { plain.width(time) + 4.0 };
        let size = font.measure(&word) + Point::new(more + 6.0, 0.0);
        let centres = periods::centres_within(rect.grown(-2.0), size.x, rect.centre().y);
        let place = diagram.place(canvas, size, centres)?;
        (size.x + 4.0 <= rect.size().x).then_some((place, time))
    };
    let Some((place, time)) = times.into_iter().find_map(fitting) else { return false };
    let colour = if outage.is_pause { Colour::Paper } else { Colour::Warning };
    let at = |x| Point::new(x, place.centre().y);
    canvas.begin(Subject::InFigure(outage.node));
    if !outage.is_pause {
        canvas.boxed(place, 3.0, Paint::area(Colour::Paper));
    }
    canvas.text(at(place.left + 3.0), Align::Left, &word, font, colour);
    canvas.text(at(place.right - 3.0), Align::Right, time, plain, colour);
    // In the mark of its block, the name stands for all of that when a step points at it.
    let marks = &mut canvas.picture.marks;
    let is_block = |it: &Mark| matches!(it.shapes.first(), Some(Shape::Box(it, ..)) if *it == rect);
    if let Some(block) = marks.iter().rposition(is_block).filter(|_| outage.is_pause) {
        let words = marks.pop().into_iter().flat_map(|it| it.shapes);
        marks[block].shapes.extend(words);
    }
    true
}

/// Names these pauses beside their blocks, and the restarts of which the protocol says nothing.
pub(super) fn write_beside(canvas: &mut Canvas, diagram: &Diagram<'_>, pauses: &[(NodeId, Rect)]) {
    let around = |rect: Rect, size: Point| {
        let off = size.y / 2.0 + 3.0;
        let shifts = [0.0, -0.3, 0.3, -0.55, 0.55].map(|it| rect.centre().x + it * size.x);
        let centres = shifts.map(|x| [rect.top - off, rect.bottom + off].map(|y| Point::new(x, y)));
        centres.concat()
    };
    let word = plain("picture-paused");
    for (node, rect) in pauses {
        let size = pill_size(&word);
        if let Some(place) = diagram.place(canvas, size, around(*rect, size)) {
            canvas.begin(Subject::InFigure(*node));
            canvas.pill(place, &word, Paint::area(Colour::Soft));
            canvas.taken.push(place);
        }
    }
    let (word, font) = (plain("picture-restarted"), diagram.rows.font());
    for outage in &diagram.outages {
        let mut events = diagram.events.iter().filter(|it| !it.words.is_empty());
        let is_told = events.any(|it| (it.node, it.time) == (outage.node, outage.until));
        let restart = outage.restart(diagram).filter(|_| !is_told);
        let Some((point, rect)) = restart.zip(outage.rect(diagram)) else { continue };
        let bottom = point.y + periods::half_height(diagram).max(RESTART_RADIUS);
        let size = note_size(&word, font);
        let centres = around(Rect { left: point.x, bottom: bottom.max(rect.bottom), ..rect }, size);
        if let Some(place) = diagram.place(canvas, size, centres) {
            canvas.begin(Subject::InFigure(outage.node));
            draw_note(canvas, place, &word, font, Colour::Good);
        }
    }
}
