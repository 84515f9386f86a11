//! The times in which a node is down or paused: a block on its lane, and stripes on its bars.
//!
//! The block is hatched for a crash and grey for a pause, and states its duration. A crash and a
//! restart have a mark, which keeps its label until a later step.

use super::bars::TIP;
use super::notes::{draw_note, note_size};
use super::periods::{self, Period};
use super::{Diagram, EVENTS_MAX, step};
use crate::base::canvas::{Align, Canvas, pill_size};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::scene::Condition;
use crate::input::shown_run::ShownRun;
use crate::input::space_time::SpaceTime;
use crate::signs;
use faultline_kernel::{NodeId, Time};

/// The distance between the strokes on the lane of a node that is down.
const HATCH_PITCH: f32 = 9.0;

pub(super) struct Outage {
    pub(super) node: NodeId,
    pub(super) from: Time,
    pub(super) until: Time,
    is_pause: bool,
    lasts: bool,
}

/// The latest outages of these nodes since a time.
pub(super) fn of(
    run: &ShownRun<'_>,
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
                let lasts = is_down;
                all.push(Outage { node, from: until, until: next, is_pause: false, lasts });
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
    pub(super) fn rect(&self, diagram: &Diagram<'_>) -> Option<Rect> {
        let [left, right] = diagram.stretch([self.from, self.until])?;
        let left = if self.from <= diagram.from { diagram.rows.area.left } else { left };
        let (y, half) = (diagram.rows.y(self.node)?, periods::half_height(diagram));
        Some(Rect { left, top: y - half, right, bottom: y + half })
    }

    /// The bars that share a time with it.
    fn bars<'a>(&self, diagram: &'a Diagram<'_>) -> impl Iterator<Item = &'a Period> {
        let (node, from, until) = (Some(self.node), self.from, self.until);
        let is_then = move |it: &Period| it.from < until && it.until.is_none_or(|end| end > from);
        diagram.bars.iter().filter(move |it| it.node == node && is_then(it))
    }

    /// Where its node started again.
    fn restart(&self, diagram: &Diagram<'_>) -> Option<Point> {
        let point = diagram.at(self.node, self.until).filter(|_| !self.is_pause && !self.lasts);
        point.filter(|it| it.x >= diagram.rows.area.left + signs::RADIUS)
    }
}

/// Slanted strokes across a rectangle, as one area that gets from each to the next along its edge.
fn draw_hatching(canvas: &mut Canvas, rect: Rect, width: f32, colour: Colour) {
    let slant = rect.size().y / 2.0;
    let stroke = |place: usize| {
        let corner = |(x, y)| Point::new(rect.left + float(place) * HATCH_PITCH + x, y);
        [(0.0, rect.bottom), (slant, rect.top), (slant + width, rect.top), (width, rect.bottom)]
            .map(corner)
    };
    let fits = |place: &usize| float(*place) * HATCH_PITCH + slant + width <= rect.size().x;
    let points: Vec<Point> = (0..).take_while(fits).flat_map(stroke).collect();
    if !points.is_empty() {
        canvas.path(points, Paint::area(colour));
    }
}

/// Draws the blocks, on which bars may lie.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for outage in &diagram.outages {
        let Some(rect) = outage.rect(diagram) else { continue };
        // It does not show beside the point of a bar that lasts as well.
        let is_covered = outage.lasts && outage.bars(diagram).any(|it| it.until.is_none());
        let right = if is_covered { (rect.right - TIP).max(rect.left) } else { rect.right };
        let rect = Rect { right, ..rect };
        let radius = (rect.size().x / 2.0).min(4.0);
        canvas.begin(Subject::InFigure(outage.node));
        if outage.is_pause {
            canvas.boxed(rect, radius, Paint::area(Colour::Soft));
        } else {
            canvas.boxed(rect, radius, Paint::outline(Colour::Warning, 1.1));
            draw_hatching(canvas, rect.grown(-1.0), 1.3, Colour::Quiet);
        }
        super::arrow_lines::draw_over(canvas, diagram, rect);
    }
}

/// The places of the outages of a lane.
pub(super) fn on_lane(diagram: &Diagram<'_>, lane: Subject) -> impl Iterator<Item = Rect> {
    let own = diagram.outages.iter().filter(move |it| Subject::InFigure(it.node) == lane);
    own.filter_map(|it| it.rect(diagram))
}

/// Stripes the parts of a bar in which its node did not run. Its colour stays in sight.
pub(super) fn draw_on_bar(canvas: &mut Canvas, diagram: &Diagram<'_>, bar: &Period, rect: Rect) {
    let (width, colour) =
        if bar.look.is_filled { (2.0, Colour::Paper) } else { (1.3, Colour::Quiet) };
    for block in bar.node.into_iter().flat_map(|it| on_lane(diagram, Subject::InFigure(it))) {
        draw_hatching(canvas, block.within(rect).grown(-1.5), width, colour);
    }
}

pub(super) fn draw_restarts(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for outage in &diagram.outages {
        if let Some(point) = outage.restart(diagram) {
            canvas.begin(Subject::InFigure(outage.node));
            signs::restart(canvas, point);
            canvas.taken.push(Rect::around(point, Point::default()).grown(signs::RADIUS - 0.4));
        }
    }
}

/// Writes in each block what it is and how long it has lasted. Returns the pauses that have no
/// space for that.
pub(super) fn write_within(canvas: &mut Canvas, diagram: &Diagram<'_>) -> Vec<(NodeId, Rect)> {
    let mut unnamed = Vec::new();
    for outage in &diagram.outages {
        let Some(rect) = outage.rect(diagram) else { continue };
        // A bar that begins in it tells more, and keeps the space for its words.
        let told = outage.bars(diagram).map(|it| it.from).filter(|it| *it >= outage.from).min();
        let right = told.map_or(rect.right, |time| diagram.axis.x(time));
        if !name(canvas, diagram, outage, Rect { right, ..rect }) && outage.is_pause {
            unnamed.push((outage.node, rect));
        }
    }
    unnamed
}

/// Returns whether the block had space for its name.
fn name(canvas: &mut Canvas, diagram: &Diagram<'_>, outage: &Outage, rect: Rect) -> bool {
    let word = diagram.run.plain(if outage.is_pause { "picture-paused" } else { "picture-down" });
    let time = diagram.run.span(outage.until.since(outage.from));
    let time = diagram.run.shared("picture-lasting", &[("time", time.into())]);
    // Of one that began before what was read, the length is not known.
    let times = [time.as_str(), ""].into_iter().skip(usize::from(outage.from <= diagram.from));
    let (font, plain) = (diagram.rows.font(), Font::SMALL);
    let fitting = |time| {
        let more = if str::is_empty(time) { 0.0 } else { plain.width(time) + 4.0 };
        let size = font.measure(&word) + Point::new(more + 6.0, 0.0);
        let centres = periods::centres_within(rect.grown(-2.0), size.x, rect.centre().y);
        let mut places = centres.into_iter().map(|it| Rect::around(it, size));
        Some((places.find(|it| size.x + 4.0 <= rect.size().x && canvas.is_free(*it))?, time))
    };
    let Some((place, time)) = times.into_iter().find_map(fitting) else { return false };
    let colour = if outage.is_pause { Colour::Paper } else { Colour::Warning };
    let at = |x| Point::new(x, place.centre().y);
    canvas.begin(Subject::InFigure(outage.node));
    let ground = if outage.is_pause { Colour::Soft } else { Colour::Paper };
    canvas.boxed(place.grown(1.0), 3.0, Paint::area(ground));
    canvas.text(at(place.left + 3.0), Align::Left, &word, font, colour);
    canvas.text(at(place.right - 3.0), Align::Right, time, plain, colour);
    canvas.taken.push(place);
    // The name stands for all of the block when a step points at it.
    canvas.boxed(rect, 4.0, Paint::default());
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
    let word = diagram.run.plain("picture-paused");
    for (node, rect) in pauses {
        let size = pill_size(&word);
        if let Some(place) = diagram.place(canvas, size, around(*rect, size)) {
            canvas.begin(Subject::InFigure(*node));
            canvas.pill(place, &word, Paint::area(Colour::Soft));
            canvas.taken.push(place);
        }
    }
    let (word, font) = (diagram.run.plain("picture-restarted"), diagram.rows.font());
    for outage in &diagram.outages {
        let mut events = diagram.events.iter().filter(|it| !it.words.is_empty());
        let is_told = events.any(|it| (it.node, it.time) == (outage.node, outage.until));
        let is_known = diagram.run.was_shown(outage.until) && !step::names(diagram.run, &word);
        let restart = outage.restart(diagram).filter(|_| !is_told && !is_known);
        let Some((point, rect)) = restart.zip(outage.rect(diagram)) else { continue };
        let bottom = point.y + periods::half_height(diagram).max(signs::RADIUS);
        let size = note_size(&word, font);
        let centres = around(Rect { left: point.x, bottom: bottom.max(rect.bottom), ..rect }, size);
        if let Some(place) = diagram.place(canvas, size, centres) {
            canvas.begin(Subject::InFigure(outage.node));
            draw_note(canvas, place, &word, font, Colour::Good);
        }
    }
}
