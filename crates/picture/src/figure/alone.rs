//! A figure without nodes as the whole stage. The nodes stand in a row below it, where they can
//! still be handled.

use super::{Drawn, FigureStage};
use crate::base::canvas::{Align, Canvas, PILL_HEIGHT, pill_size};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Shape, Subject};
use crate::graph::arrangement::{Arrangement, Detail};
use crate::graph::callouts;
use crate::input::scene::Condition;
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;

const GAP: f32 = 5.0;

/// The places of the names, in rows from the bottom up.
fn outlines(run: &ShownRun<'_>, area: Rect) -> Vec<Rect> {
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
fn has_names(run: &ShownRun<'_>) -> bool {
    let direction = &run.direction;
    let mut steps = direction.steps.iter();
    run.scene.nodes.iter().any(|it| it.condition == Condition::Paused)
        || steps.any(|it| it.at == run.scene.moment.time && it.has_task)
        || !direction.is_pointing()
        || direction.targets().iter().any(|it| !matches!(it.part, Part::Figure(_)))
}

/// In place of the row, lists the crashed nodes that the figure does not have.
fn list_crashed(canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) {
    let is_in_figure =
        |node| canvas.picture.marks.iter().any(|it| it.subject == Subject::InFigure(node));
    let crashed = run.scene.nodes.iter().filter(|it| it.condition != Condition::Up);
    let names = run.list(crashed.filter(|it| !is_in_figure(it.id)).map(|it| run.name(it.id)));
    if names.is_empty() {
        return;
    }
    canvas.begin(Subject::Legend);
    canvas.taken.push(area);
    let (text, font) =
        (run.shared("picture-crashed-nodes", &[("names", names.into())]), Font::HEADING);
    let mut place = Point::new(area.left, area.top + PILL_HEIGHT / 2.0);
    for line in &font.wrap(&text, area.size().x) {
        if place.y < area.bottom {
            canvas.text(place, Align::Left, line, font, Colour::Warning);
        }
        place.y += PILL_HEIGHT;
    }
}

/// The box of a violation points at the last thing of the figure that has a warning.
pub(crate) fn draw(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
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
    if run.violation.is_some() && !run.direction.is_followed {
        let at = outlines.iter().map(|own| culprit.unwrap_or(*own)).collect();
        callouts::draw_violation(canvas, run, &arranged(at), true);
    }
    Some(FigureStage { nodes: arranged(outlines), is_complete: true })
}
