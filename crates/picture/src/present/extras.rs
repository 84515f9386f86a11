//! Boxes, regions and a figure. A graph of discs does without them, and so the first load of the
//! page does without their code.

use super::obstacle::Obstacle;
use super::placement::{self, Form, MANY, Placement, Size};
use super::{Drawing, box_places, boxes};
use crate::base::canvas::{Canvas, MARGIN};
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::Shape;
use crate::figure::{self, Drawn};
use crate::graph::regions::{self, Area};
use crate::input::scene::SceneNode;
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::illustration::Graph;

/// A figure must leave more than this gap between boxes or discs, and this space to dots.
const GAP_BESIDE_FIGURE: f32 = 36.0;
const DOTS_BESIDE_FIGURE: Point = Point::new(320.0, 230.0);

/// What a graph can have beyond its discs.
pub(super) trait Extras {
    fn place_boxes(&self, run: &ShownRun<'_>, graph: &Graph, area: Rect) -> Option<Placement>;
    fn draw_box(&self, drawing: &mut Drawing<'_>, node: &SceneNode, size: Size);
    /// Discs have steady traffic, whose losses show by themselves.
    fn lost_message(&self, drawing: &Drawing<'_>) -> Option<Obstacle>;
    fn draw_regions(&self, drawing: &mut Drawing<'_>) -> Vec<Area>;
    fn name_regions(&self, drawing: &mut Drawing<'_>, areas: &[Area]);
    /// Returns the space that is left for the nodes, if there is a figure.
    fn draw_figure(&self, canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) -> Option<Rect>;
}

/// A graph that has only discs. With a single implementation of the trait, the compiler would call
/// it directly, and the first load would contain it.
pub(super) struct OnlyDiscs;

impl Extras for OnlyDiscs {
    fn place_boxes(&self, _: &ShownRun<'_>, _: &Graph, _: Rect) -> Option<Placement> {
        None
    }

    fn draw_box(&self, _: &mut Drawing<'_>, _: &SceneNode, _: Size) {}

    fn lost_message(&self, _: &Drawing<'_>) -> Option<Obstacle> {
        None
    }

    fn draw_regions(&self, _: &mut Drawing<'_>) -> Vec<Area> {
        Vec::new()
    }

    fn name_regions(&self, _: &mut Drawing<'_>, _: &[Area]) {}

    fn draw_figure(&self, _: &mut Canvas, _: &ShownRun<'_>, _: Rect) -> Option<Rect> {
        None
    }
}

/// Any graph, with its figure if it has one.
impl Extras for Option<&dyn Drawn> {
    fn place_boxes(&self, run: &ShownRun<'_>, graph: &Graph, area: Rect) -> Option<Placement> {
        box_places::place(run, graph, &placement::groups(run, graph), area)
    }

    fn draw_box(&self, drawing: &mut Drawing<'_>, node: &SceneNode, size: Size) {
        boxes::draw(drawing, node, size);
    }

    fn lost_message(&self, drawing: &Drawing<'_>) -> Option<Obstacle> {
        matches!(drawing.places.form, Form::Box(_)).then(|| Obstacle::of_lost_message(drawing))?
    }

    fn draw_regions(&self, drawing: &mut Drawing<'_>) -> Vec<Area> {
        regions::draw(&mut drawing.canvas, drawing.run, &drawing.places.nodes)
    }

    fn name_regions(&self, drawing: &mut Drawing<'_>, areas: &[Area]) {
        regions::name(&mut drawing.canvas, areas, &drawing.places.nodes);
    }

    fn draw_figure(&self, canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) -> Option<Rect> {
        let (drawn, graph) = ((*self)?, run.illustration.graph.as_ref()?);
        let mut targets = run.direction.steps.iter().flat_map(|step| &step.targets);
        let is_asked_for =
            !run.direction.view.is_empty() || targets.any(|it| it.part == Part::Figure(None));
        let is_too_little = |rest: Rect| match fit(run, graph, self, rest).map(|it| it.form) {
            _ if is_asked_for => false,
            Some(Form::Box(size) | Form::Disc(size)) => size.gap <= GAP_BESIDE_FIGURE,
            None if fit(run, graph, self, area).is_some() => true,
            _ => rest.size().x < DOTS_BESIDE_FIGURE.x || rest.size().y < DOTS_BESIDE_FIGURE.y,
        };
        let (marks, taken) = (canvas.picture.marks.len(), canvas.taken.len());
        let rest = figure::draw_apart(canvas, run, drawn, area, &is_too_little);
        // A figure can outgrow its space, as a tree with many branches does.
        let mut shapes = canvas.picture.marks[marks..].iter().flat_map(|mark| &mark.shapes);
        let is_outside =
            |it: &Shape| matches!(it, Shape::Box(rect, ..) if !area.grown(MARGIN).encloses(*rect));
        if !is_asked_for && shapes.any(is_outside) {
            canvas.picture.marks.truncate(marks);
            canvas.taken.truncate(taken);
            canvas.picture.left_out.push(run.plain("picture-figure"));
        }
        Some(rest)
    }
}

/// The largest boxes or discs that fit into an area, unless the nodes are many.
pub(super) fn fit(
    run: &ShownRun<'_>,
    graph: &Graph,
    extras: &dyn Extras,
    area: Rect,
) -> Option<Placement> {
    let groups = placement::groups(run, graph);
    match graph.box_lines {
        _ if groups.iter().map(Vec::len).sum::<usize>() >= MANY => None,
        Some(_) => extras.place_boxes(run, graph, area),
        None => Placement::of_discs(run, &groups, area),
    }
}
