//! A figure without nodes as the whole stage. The nodes stand in a row below it, where they can
//! still be handled.

use crate::base::scene::Condition;
use crate::catalogue::words::say;
use crate::picture::arrangement::{Arrangement, Detail};
use crate::picture::callouts;
use crate::picture::canvas::{Align, Canvas, PILL_HEIGHT, pill_size};
use crate::picture::figure::{Drawn, FigureStage};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Shape, Subject};
use crate::picture::view_of_run::ViewOfRun;

const GAP: f32 = 5.0;

/// The places of the names, in rows from the bottom up.
fn outlines(run: &ViewOfRun<'_>, area: Rect) -> Vec<Rect> {
    let mut corner = Point::new(area.left, area.bottom - PILL_HEIGHT);
    let place = |size: Point| {
        if corner.x + size.x > area.right {
            corner = Point::new(area.left, corner.y - PILL_HEIGHT - GAP);
        }
        corner.x += size.x + GAP;
        Rect::at(corner - Point::new(size.x + GAP, 0.0), size)
    };
    run.scene.nodes.iter().map(|node| pill_size(&run.name(node.id))).map(place).collect()
}

/// A step that is only about the figure has no row of names, unless it sets a task or a node is
/// paused.
fn has_names(run: &ViewOfRun<'_>) -> bool {
    let Some(direction) = run.direction else { return true };
    let mut steps = direction.scenario.steps.iter();
    run.scene.nodes.iter().any(|it| it.condition == Condition::Paused)
        || steps.any(|it| it.at_us == run.scene.moment.time && it.exercise.is_some())
        || direction.pointer.is_none_or(|it| it.on.iter().any(|it| !it.starts_with("figure")))
}

/// In place of the row, lists the crashed nodes that the figure does not have.
fn list_crashed(canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
    let mut names = String::new();
    for node in run.scene.nodes.iter().filter(|it| it.condition != Condition::Up) {
        if canvas.picture.marks.iter().all(|it| it.subject != Subject::InFigure(node.id)) {
            names += if names.is_empty() { "" } else { ", " };
            names += &run.name(node.id);
        }
    }
    if names.is_empty() {
        return;
    }
    canvas.begin(Subject::Legend);
    canvas.taken.push(area);
    let (text, font) = (say("picture-crashed-nodes", &[("names", names.into())]), Font::HEADING);
    let mut place = Point::new(area.left, area.top + PILL_HEIGHT / 2.0);
    for line in &font.wrap(&text, area.size().x) {
        if place.y < area.bottom {
            canvas.text(place, Align::Left, line, font, Colour::Warning);
        }
        place.y += PILL_HEIGHT;
    }
}

/// The box of a violation points at the last thing of the figure that has a warning.
pub(in crate::picture) fn draw(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    figure: &dyn Drawn,
    area: Rect,
) -> Option<FigureStage> {
    let outlines = outlines(run, area);
    let rest = Rect { bottom: outlines.last()?.top - GAP, ..area };
    if rest.size().y < figure.height_min() {
        return None;
    }
    let first = canvas.picture.marks.len();
    canvas.begin(Subject::Figure);
    figure.draw(canvas, run, rest);
    let mut culprit = None;
    for shape in canvas.picture.marks[first..].iter().flat_map(|mark| &mark.shapes) {
        if let Shape::Box(rect, ..) | Shape::Text(rect, ..) = shape {
            canvas.taken.push(*rect);
        }
        if let Shape::Box(rect, _, Paint { stroke: Some((Colour::Warning, _)), .. }) = shape {
            culprit = Some(*rect);
        }
    }
    let is_named = has_names(run);
    if !is_named {
        list_crashed(canvas, run, Rect { top: rest.bottom + GAP, ..area });
    }
    for (node, outline) in run.scene.nodes.iter().zip(&outlines) {
        let is_up = node.condition == Condition::Up;
        let colour = if is_up { Colour::Quiet } else { Colour::Warning };
        canvas.begin(Subject::Node(node.id));
        let paint = Paint::outline(colour, 1.0).dashed_if(!is_up);
        match is_named {
            true => canvas.pill(*outline, &run.name(node.id), paint),
            false => canvas.boxed(*outline, PILL_HEIGHT / 2.0, Paint::default()),
        }
        canvas.taken.push(*outline);
    }
    let arranged = |outlines| Arrangement { detail: Detail::Disc(4.0), outlines, area };
    if let Some(event) = run.violation.filter(|_| !run.has_banner()) {
        let at = outlines.iter().map(|own| culprit.unwrap_or(*own)).collect();
        callouts::draw_violation(canvas, run, &arranged(at), event, true);
    }
    Some(FigureStage { nodes: arranged(outlines), is_complete: true })
}
