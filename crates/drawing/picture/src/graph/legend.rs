//! The line below the graph, which says what its marks mean.

use super::network::has_crash;
use super::placement::MANY;
use super::{discs, rings, trails};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::keys::Piece;
use crate::base::shapes::{Colour, Paint, Subject, colour_or_soft};
use crate::input::scene::{Condition, MessageState};
use crate::input::shown_run::ShownRun;
use crate::signs;
use faultline_kernel::illustration::{Content, Graph, Tint, Trail};

const HEIGHT: f32 = 22.0;
/// On a narrower stage, the legend of discs has a second line.
const NARROW: f32 = 520.0;
const SECOND_LINE: f32 = 17.0;
const SAMPLE: f32 = 13.0;

/// The id of a protocol's text, and the trails that it explains.
type TrailKind = (&'static str, fn(&Trail) -> bool);

const TRAIL_KINDS: [TrailKind; 3] = [
    ("picture-trace", |trail| !trail.is_weak),
    ("picture-weak-trace", |trail| trail.is_weak),
    ("picture-bare-arrow", is_bare_arrow),
];

/// The height that the legend keeps below the nodes. Boxes say in words what they are, so in a
/// story they leave that space to the figure.
pub(crate) fn height(run: &ShownRun<'_>, graph: &Graph, width: f32) -> f32 {
    let is_bare = graph.key.is_empty() && graph.routine.is_none() && !run.direction.view.is_empty();
    if graph.box_lines.is_some() && is_bare {
        return 0.0;
    }
    let is_long =
        graph.box_lines.is_none() && (!graph.key.is_empty() || run.direction.view.is_empty());
    HEIGHT + if width < NARROW && is_long { SECOND_LINE } else { 0.0 }
}

/// Draws the line in its place.
pub(crate) fn draw(canvas: &mut Canvas, run: &ShownRun<'_>, graph: &Graph, area: Rect) {
    let height = area.size().y;
    if height == 0.0 || run.direction.hidden.has("key") {
        return;
    }
    let last_line = Point::new(area.left + 4.0, area.bottom - 7.0);
    let mut next = last_line - Point::new(0.0, height - HEIGHT);
    let size = if area.size().x > 720.0 { 14.0 } else { 12.0 };
    let mut entry = |canvas: &mut Canvas, text: &str| {
        let font = Font { size, is_bold: false };
        if next.x + SAMPLE + 5.0 + font.width(text) > area.right && next.y < last_line.y {
            next = last_line;
        }
        let start = next + Point::new(SAMPLE + 5.0, 0.0);
        (font.width(text) <= area.right - start.x).then(|| {
            canvas.piece(Piece::new(Subject::Legend.key().and_text(text)));
            canvas.text(start, Align::Left, text, font, Colour::Soft);
            let sample = Rect::of(next + Point::new(SAMPLE / 2.0, 0.0)).grown(SAMPLE / 2.0);
            next = start + Point::new(font.width(text) + size, 0.0);
            sample
        })
    };
    canvas.begin(Subject::Legend);
    let mut rows = run.illustration.cards.iter().take(1).flat_map(|card| &card.rows);
    let has_logs =
        graph.box_lines.is_none() && rows.any(|row| matches!(row.content, Content::Log(..)));
    for look in graph.key.iter().filter(|look| !run.direction.hidden.has_label(&look.text)) {
        if let Some(sample) = entry(canvas, &run.say(&look.text)) {
            let paint = discs::paint(colour_or_soft(look.tint), look.filled);
            let radius = if has_logs || graph.box_lines.is_some() { 3.0 } else { SAMPLE / 2.0 };
            let inset = if look.is_narrow { 3.0 } else { 0.0 };
            let sample = Rect { left: sample.left + inset, right: sample.right - inset, ..sample };
            canvas.boxed(sample, radius, paint.dashed_if(has_logs && !look.filled));
        }
    }
    if has_crash(run)
        && !has_statuses(run, graph)
        && let Some(bolt) = signs::fault_sign(Condition::Down)
        && let Some(sample) = entry(canvas, &run.plain("picture-crashed"))
    {
        canvas.sign(sample.centre(), SAMPLE + 1.0, bolt, Colour::Warning);
    }
    if let Some(ring) = &graph.ring
        && has_rings(run)
        && let Some(sample) = entry(canvas, &run.say(ring))
    {
        rings::draw(canvas, sample.grown(-0.5), 0.7, Colour::Soft);
    }
    explain_messages(canvas, run, graph, &mut entry);
}

/// Adds the entries for dots, lines and crosses. `entry` writes a text, and places its sample.
fn explain_messages(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    graph: &Graph,
    entry: &mut dyn FnMut(&mut Canvas, &str) -> Option<Rect>,
) {
    // Among many nodes any message is a dot, and a step shows no routine.
    let has_routine = !run.is_at_step();
    if let Some(routine) = &graph.routine
        && run.present_count() < MANY
        && has_routine
        && let Some(sample) = entry(canvas, &run.say(routine))
    {
        canvas.disc(sample.centre(), 4.0, Paint::area(Colour::Quiet));
    }
    if run.present_count() >= MANY
        && let Some(sample) = entry(canvas, &run.plain("picture-message"))
    {
        let (start, dot) = (Point::new(sample.left - 3.0, sample.centre().y), sample.centre());
        canvas.path([start, dot], Paint::line(Colour::Ink, 1.0));
        canvas.disc(dot + Point::new(3.0, 0.0), 4.0, Paint::area(Colour::Ink));
    }
    for (name, paint, is_arrow) in lines(run, graph) {
        let Some(sample) = entry(canvas, &name) else { continue };
        let ends =
            [sample.left - 3.0, sample.right + 2.0].map(|x| Point::new(x, sample.centre().y));
        if is_arrow { canvas.arrow(&ends, paint) } else { canvas.path(ends, paint) }
    }
    let has_loss = run.scene.messages.iter().any(|it| matches!(it.fate, MessageState::Lost { .. }));
    // Routine messages are lost so often that the entry would flicker.
    if (run.scene.sides.len() > 1 || !run.scene.cut_links.is_empty() || has_crash(run))
        && (has_loss || graph.routine.is_some())
        && has_routine
        && let Some(sample) = entry(canvas, &run.plain("picture-lost-message"))
    {
        canvas.cross(sample.centre(), 6.0, true);
    }
}

/// Whether the nodes say in words what they are.
fn has_statuses(run: &ShownRun<'_>, graph: &Graph) -> bool {
    graph.box_lines.is_some() || (graph.disc_lines > 0 && run.present_count() < MANY)
}

/// A view may leave the rings out, and timers are not drawn for very many nodes.
fn has_rings(run: &ShownRun<'_>) -> bool {
    let rows = || run.illustration.cards.iter().flat_map(|card| &card.rows);
    let are_timers = rows().any(|row| matches!(row.content, Content::Timer));
    (run.direction.view.is_empty() || rows().any(discs::is_ring))
        && !(are_timers && run.present_count() > discs::TIMERS_MAX)
}

/// What the lines without a label are, their paint, and whether they are arrows.
fn lines(run: &ShownRun<'_>, graph: &Graph) -> Vec<(String, Paint, bool)> {
    let count = run.present_count();
    let is_unexplained = |it: &&Trail| graph.arrow_key.iter().all(|(_, tint)| *tint != it.tint);
    let line = |(id, fits): &TrailKind| {
        let mut trails = trails::relevant(run).filter(is_unexplained);
        let trail = trails.find(|it| fits(it) && (it.tint != Tint::Warning || it.is_weak))?;
        let in_view = run.say_if_known(&[run.protocol.id, id, "in", run.direction.view], &[]);
        let name = in_view.or_else(|| run.say_if_known(&[run.protocol.id, id], &[]))?;
        Some((name, trails::paint(run, trail), trails::has_head(run, trail)))
    };
    let kinds = TRAIL_KINDS.iter().filter(|_| count <= trails::NODES_MAX);
    let mut lines: Vec<_> = kinds.filter_map(line).collect();
    for (meaning, tint) in &graph.arrow_key {
        lines.push((run.say(meaning), Paint::line(colour_or_soft(*tint), 1.7), true));
    }

    lines
}

/// An arrow that has neither words nor the colour of something, so the legend has to explain it.
fn is_bare_arrow(trail: &Trail) -> bool {
    let is_grey = matches!(trail.tint, Tint::Quiet | Tint::Plain);
    trail.is_arrow && is_grey && !trail.is_weak && trail.words.is_none()
}
