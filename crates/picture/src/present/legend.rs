//! The line below the graph: what its marks mean, or which guarantee is broken.

use super::placement::MANY;
use super::{discs, traces};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject, colour_or_soft};
use crate::input::scene::MessageState;
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::{Content, Graph, Tint, Trace};

const HEIGHT: f32 = 22.0;
/// On a narrower stage, a legend that explains a ring has a second line.
const NARROW: f32 = 520.0;
const SECOND_LINE: f32 = 17.0;
const SAMPLE: f32 = 13.0;

/// The id of a protocol's text, and the traces that it explains.
type TraceKind = (&'static str, fn(&Trace) -> bool);

const TRACE_KINDS: [TraceKind; 3] = [
    ("picture-trace", |trace| !trace.is_weak),
    ("picture-weak-trace", |trace| trace.is_weak),
    ("picture-bare-arrow", is_bare_arrow),
];

/// Draws the line at the bottom of an area, and returns its height.
pub(super) fn draw(canvas: &mut Canvas, run: &ShownRun<'_>, graph: &Graph, area: Rect) -> f32 {
    let extra = if area.size().x < NARROW && graph.ring.is_some() { SECOND_LINE } else { 0.0 };
    let last_line = Point::new(area.left + 4.0, area.bottom - 7.0);
    let mut next = last_line - Point::new(0.0, extra);
    let size = if area.size().x > 720.0 { 14.0 } else { 12.0 };
    let mut entry = |canvas: &mut Canvas, text: &str, is_bold, colour| {
        let font = Font { size, is_bold };
        if next.x + SAMPLE + 5.0 + font.width(text) > area.right && next.y < last_line.y {
            next = last_line;
        }
        let start = next + Point::new(SAMPLE + 5.0, 0.0);
        (font.width(text) <= area.right - start.x).then(|| {
            canvas.text(start, Align::Left, text, font, colour);
            let sample = Rect::of(next + Point::new(SAMPLE / 2.0, 0.0)).grown(SAMPLE / 2.0);
            next = start + Point::new(font.width(text) + size, 0.0);
            sample
        })
    };
    if let Some(violation) = run.violation {
        let heading = run.plain("picture-violated");
        let whole = [heading.clone(), run.property_name(violation.property)].join(" ");
        canvas.begin(Subject::Violation);
        let texts = [whole, heading];
        if let Some(icon) = texts.iter().find_map(|it| entry(canvas, it, true, Colour::Violation)) {
            canvas.sign(icon.centre(), 15.0, icondata_lu::LuTriangleAlert.data, Colour::Violation);
        }
        return HEIGHT + extra;
    }
    canvas.begin(Subject::Legend);
    let mut rows = run.illustration.cards.iter().take(1).flat_map(|card| &card.rows);
    let has_logs =
        graph.box_lines.is_none() && rows.any(|row| matches!(row.content, Content::Log(..)));
    for look in &graph.key {
        if let Some(sample) = entry(canvas, &run.say(&look.text), false, Colour::Soft) {
            let paint = discs::paint(colour_or_soft(look.tint), look.filled);
            let radius = if has_logs || graph.box_lines.is_some() { 3.0 } else { SAMPLE / 2.0 };
            canvas.boxed(sample, radius, paint.dashed_if(has_logs && !look.filled));
        }
    }
    if let Some(ring) = &graph.ring
        && !hides_timers(run)
        && let Some(sample) = entry(canvas, &run.say(ring), false, Colour::Soft)
    {
        discs::ring(canvas, sample.grown(-0.5), 0.7, Colour::Soft);
    }
    // Among many nodes any message may be a dot.
    if let Some(routine) = &graph.routine
        && node_count(run) < MANY
        && let Some(sample) = entry(canvas, &run.say(routine), false, Colour::Soft)
    {
        canvas.disc(sample.centre(), 4.0, Paint::area(Colour::Quiet));
    }
    for (name, paint, is_arrow) in lines(run) {
        let Some(sample) = entry(canvas, &name, false, Colour::Soft) else { continue };
        let ends =
            [sample.left - 3.0, sample.right + 2.0].map(|x| Point::new(x, sample.centre().y));
        if is_arrow { canvas.arrow(&ends, paint) } else { canvas.path(ends, paint) }
    }
    let is_down = |node| run.scene.is_down(node) && run.is_present(node);
    let has_fault = run.scene.sides.len() > 1 || run.scene.nodes.iter().any(|it| is_down(it.id));
    let has_loss = run.scene.messages.iter().any(|it| matches!(it.fate, MessageState::Lost { .. }));
    // Routine messages are lost so often that the entry would flicker.
    if has_fault
        && (has_loss || graph.routine.is_some())
        && let Some(sample) = entry(canvas, &run.plain("picture-lost-message"), false, Colour::Soft)
    {
        canvas.cross(sample.centre(), 6.0, true);
    }
    HEIGHT + extra
}

fn node_count(run: &ShownRun<'_>) -> usize {
    run.scene.nodes.iter().filter(|node| run.is_present(node.id)).count()
}

/// Whether the rings are timers, and too many to be drawn.
fn hides_timers(run: &ShownRun<'_>) -> bool {
    let mut rows = run.illustration.cards.iter().flat_map(|card| &card.rows);
    node_count(run) > discs::TIMERS_MAX && rows.any(|row| matches!(row.content, Content::Timer))
}

/// What the lines without a label are, their paint, and whether they are arrows. Among many nodes
/// they are messages, because traces are not drawn there.
fn lines(run: &ShownRun<'_>) -> Vec<(String, Paint, bool)> {
    if node_count(run) >= MANY {
        return vec![(run.plain("picture-message"), Paint::line(Colour::Ink, 1.5), true)];
    }
    let line = |(id, fits): &TraceKind| {
        let mut traces = run.illustration.traces.iter().flatten();
        let trace = traces.find(|it| fits(it) && it.tint != Tint::Warning)?;
        Some((run.say_if_known(&[run.protocol.id, id], &[])?, traces::paint(trace), trace.is_arrow))
    };
    TRACE_KINDS.iter().filter_map(line).collect()
}

/// An arrow that has neither words nor the colour of something, so the legend has to explain it.
fn is_bare_arrow(trace: &Trace) -> bool {
    let is_grey = matches!(trace.tint, Tint::Quiet | Tint::Plain);
    trace.is_arrow && is_grey && !trace.is_weak && trace.words.is_none()
}
