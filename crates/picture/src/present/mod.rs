//! The graph of the present: small nodes, messages in flight, and the sides of a partition.
//!
//! What must be seen is placed first: nodes, the fields of the explanation, clients and the one
//! callout. Messages get the space that is left, so nothing else moves when they pass.

mod box_places;
mod boxes;
mod clients;
mod columns;
mod details;
mod discs;
mod emphasis;
mod extras;
mod labels;
mod legend;
mod links;
mod obstacle;
mod placement;
mod queues;
mod sides;
pub(crate) mod table;
mod traces;
mod traffic;

use crate::base::canvas::{Canvas, MARGIN};
use crate::base::geometry::{Point, Rect};
use crate::base::magnify::magnify;
use crate::base::shapes::{Picture, Subject};
use crate::figure::Drawn;
use crate::graph::routes::Route;
use crate::input::shown_run::ShownRun;
use crate::premise;
use extras::{Extras, OnlyDiscs, fit};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Graph, Row};
use obstacle::Obstacle;
use placement::{Form, MANY, Placement};

/// On a larger stage than this, the picture is magnified, but at most so many times.
const SPACIOUS: Point = Point::new(960.0, 600.0);
const MAGNIFIED_MAX: f32 = 2.0;
/// Up to so many boxes need less.
const FEW_BOXES: usize = 5;

/// A graph that is being drawn.
struct Drawing<'a> {
    canvas: Canvas,
    run: &'a ShownRun<'a>,
    graph: &'a Graph,
    places: Placement,
    /// The fields and entries of the explanation that were drawn, each with its node.
    explained: Vec<(NodeId, Rect)>,
    drawn_rows: Vec<(NodeId, &'a Row)>,
}

impl<'a> Drawing<'a> {
    fn card(&self, node: NodeId) -> &'a Card {
        &self.run.illustration.cards[node.index()]
    }

    /// Whether a node has joined and has not left.
    fn is_present(&self, node: NodeId) -> bool {
        node.index() < self.run.scene.nodes.len() && self.run.is_present(node)
    }

    /// Among many nodes a message passes behind those in its path, or it would wind through them.
    fn route(&self, way: (NodeId, NodeId)) -> Route {
        let find = if self.places.count() < MANY { Route::between } else { Route::straight };
        find(&self.places.nodes, way)
    }

    fn outline(&self, node: NodeId) -> Rect {
        self.places.nodes.outlines[node.index()]
    }
}

/// Lays a moment out on a stage of this size, if its graph needs no [`Extras`].
pub(crate) fn lay_out_discs<'a>(run: &'a ShownRun<'a>, size: Point) -> Option<Picture> {
    let (shown, graph) = (&run.illustration, run.illustration.graph.as_ref()?);
    let is_plain = graph.box_lines.is_none() && shown.figure.is_none() && shown.regions.is_empty();
    is_plain.then(|| magnified(run, graph, &OnlyDiscs, size))
}

/// Lays a moment out on a stage of this size. A figure takes the place of the graph's columns.
pub(crate) fn lay_out<'a>(
    run: &'a ShownRun<'a>,
    graph: &'a Graph,
    figure: Option<&dyn Drawn>,
    size: Point,
) -> Picture {
    magnified(run, graph, &figure, size)
}

fn magnified<'a>(
    run: &'a ShownRun<'a>,
    graph: &'a Graph,
    extras: &dyn Extras,
    size: Point,
) -> Picture {
    let is_sparse = graph.box_lines.is_some()
        && run.scene.nodes.len() <= FEW_BOXES
        && run.illustration.figure.is_none();
    let needed = SPACIOUS * if is_sparse { 0.8 } else { 1.0 };
    let factor = (size.x / needed.x).min(size.y / needed.y).clamp(1.0, MAGNIFIED_MAX);
    // Sixteenths keep the sizes of fonts exact.
    let factor = (factor * 16.0).floor() / 16.0;
    let mut picture = draw(run, graph, extras, size * (1.0 / factor));
    if factor > 1.0 {
        magnify(&mut picture.marks, Point::default(), factor);
        let areas = picture.sides.iter_mut().map(|(_, area)| area);
        for area in areas.chain(&mut picture.heal_button) {
            *area = Rect::around(area.centre() * factor, area.size() * factor);
        }
    }
    picture.size = size;
    picture
}

fn draw<'a>(run: &'a ShownRun<'a>, graph: &'a Graph, extras: &dyn Extras, size: Point) -> Picture {
    let mut canvas = Canvas::default();
    canvas.picture.size = size;
    let whole = Rect::at(Point::default(), size).grown(-MARGIN);
    let mut area = whole;
    if run.direction.has_premise && !premise::is_at_controls(run) {
        area.top += premise::draw(&mut canvas, run, area, 0.0).height;
    }
    area.bottom -= legend::draw(&mut canvas, run, graph, area);
    match extras.draw_figure(&mut canvas, run, area) {
        Some(rest) => area = rest,
        None => area.right -= columns::draw(&mut canvas, run, graph, area),
    }
    let (groups, top_line) = (placement::groups(run, graph), area);
    if groups.len() > 1 && run.illustration.tally.is_some() {
        area.top += sides::TALLY_HEIGHT;
    }
    let places = Placement::complete(fit(run, graph, extras, area), run, &groups, area, size);
    let (explained, drawn_rows) = (Vec::new(), Vec::new());
    let mut drawing = Drawing { canvas, run, graph, places, explained, drawn_rows };

    sides::draw(&mut drawing);
    let regions = extras.draw_regions(&mut drawing);
    links::draw(&mut drawing);
    traces::draw(&mut drawing);
    let obstacle = extras.lost_message(&drawing).or_else(|| Obstacle::of_explanation(&drawing));
    if let Some(obstacle) = &obstacle {
        obstacle.draw(&mut drawing);
    }
    let flights = traffic::draw(&mut drawing);
    draw_nodes(&mut drawing, extras);
    sides::name(&mut drawing);
    sides::write_tally(&mut drawing, top_line);
    extras.name_regions(&mut drawing, &regions);
    queues::draw(&mut drawing);
    clients::draw(&mut drawing);
    details::draw(&mut drawing);
    emphasis::draw(&mut drawing, &flights);
    premise::draw_late(&mut drawing.canvas, run, whole);
    if let Some(obstacle) = &obstacle {
        obstacle.name(&mut drawing);
    }
    traces::name(&mut drawing);
    traffic::name(&mut drawing, &flights);
    drawing.canvas.picture
}

fn draw_nodes(drawing: &mut Drawing<'_>, extras: &dyn Extras) {
    let run = drawing.run;
    for node in &run.scene.nodes {
        if drawing.is_present(node.id) {
            drawing.canvas.begin(Subject::Node(node.id));
            match drawing.places.form {
                Form::Box(size) => extras.draw_box(drawing, node, size),
                Form::Disc(size) => discs::draw_with_state(drawing, node, size),
                _ => discs::draw(drawing, node),
            }
        }
    }
    let occupied = drawing.places.occupied();
    drawing.canvas.taken.extend(&occupied);
    drawing.canvas.areas = occupied;
}
