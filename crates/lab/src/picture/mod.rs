//! The picture of a moment, laid out as data: see [`Picture`].
//!
//! A protocol says what its nodes hold and which figure explains it
//! ([`faultline_kernel::illustration`]). This folder turns that and the scene into shapes for a
//! stage of a given size. It paints nothing, and it knows no protocol.
//!
//! What matters more is placed first, and later things take the space that is left: the figure, the
//! nodes, a violation, what a step points at and its words, the clients, the messages.

mod arrangement;
mod axes;
mod bars;
mod callouts;
mod canvas;
mod caption;
mod card_rows;
mod cards;
mod cells;
mod chart;
mod direction;
mod discs;
mod figure;
mod flights;
mod font;
mod geometry;
mod grid;
mod grid_table;
mod lanes;
mod key_ring;
mod magnify;
mod message_words;
mod messages;
mod network;
mod node_contents;
mod pointing;
mod premise;
mod regions;
mod routes;
mod shapes;
mod spread;
mod traces;
mod tree;
mod view_of_run;
mod walls;

pub(crate) use direction::Direction;
pub(crate) use figure::{LATER_PARTS, PictureKit};
pub use font::{FONT_FAMILY, Font};
pub use geometry::{Point, Rect};
pub use shapes::{COLOUR_NAMES, Colour, Mark, Paint, Picture, Shape, Subject};

use crate::base::scene::{Scene, SceneNode};
use crate::run::scenario_run::ScenarioRun;
use arrangement::{Arrangement, Detail};
use canvas::{Align, Canvas};
use faultline_kernel::illustration::{Density, FigurePlace, Illustration};
use figure::FigureStage;
use node_contents::NodeContents;
use pointing::Pointing;
use view_of_run::{ViewOfRun, colour_of};

/// The smallest and the largest stage.
pub const SIZE_MIN: Point = Point::new(280.0, 200.0);
/// See [`SIZE_MIN`].
pub const SIZE_MAX: Point = Point::new(4_000.0, 4_000.0);

/// The free space at the edges of the stage.
const MARGIN: f32 = 6.0;
const TALLY_HEIGHT: f32 = 22.0;
/// How many times a sparse picture is magnified at most.
const MAGNIFIED_MAX: f32 = 1.5;

/// Lays a scene out. The view of the run must be at its moment; `violations` are the events in
/// which properties broke before it.
pub(crate) fn lay_out(
    play: &ScenarioRun,
    scene: &Scene,
    violations: &[u32],
    size: Point,
    direction: Direction<'_>,
) -> Picture {
    let size = Rect::at(SIZE_MIN, SIZE_MAX - SIZE_MIN).nearest_to(size);
    let mut run = ViewOfRun::new(play, scene, direction);
    run.violation = violations.iter().copied().rfind(|event| {
        play.run.log().get(*event).is_some_and(|it| run.is_promised(it.time, it.node_id()))
    });
    run.direction = Some(direction);
    let line = if direction.scenario.has_premise() { premise::HEIGHT } else { 0.0 };
    let times = stage_needed(&run.illustration).map_or(1.0, |[wide, high]| {
        let times = (size.x / f32::from(wide.max(1))).min(size.y / (f32::from(high.max(1)) + line));
        // Sixteenths keep the sizes of fonts exact.
        (times.clamp(1.0, MAGNIFIED_MAX) * 16.0).floor() / 16.0
    });
    let band = direction.band_height(size);
    let mut picture = draw(&run, size * (1.0 / times), band, direction);
    if times > 1.0 {
        picture.magnify(times);
    }
    picture.size = size;
    picture
}

/// The width and height of the smallest stage on which all of a picture has space.
fn stage_needed(illustration: &Illustration) -> Option<[u16; 2]> {
    match illustration.density {
        Some(Density::Sparse) => Some([720, 390]),
        Some(Density::Medium) => Some([800, 436]),
        Some(_) => Some([860, 490]),
        None => illustration.stage_needed,
    }
}

/// `band` is the height that stays free for the words of steps.
fn draw(run: &ViewOfRun<'_>, size: Point, band: f32, direction: Direction<'_>) -> Picture {
    let (scene, mut canvas) = (run.scene, Canvas::default());
    canvas.picture.size = size;
    let whole = Rect::at(Point::default(), size).grown(-MARGIN);
    let is_planned = direction.scenario.has_premise();
    let premise = |canvas: &mut Canvas, is_late: bool| {
        let parts = run.later_parts().filter(|_| is_late != is_planned);
        parts.map_or(0.0, |it| (it.premise)(canvas, run, direction.scenario, (whole, is_late)))
    };
    let top = whole.top + premise(&mut canvas, false);
    let stage = draw_tally(&mut canvas, run, Rect { top, ..whole });
    let stage = Rect { bottom: stage.bottom - band, ..stage };
    let contents: Vec<_> = scene.nodes.iter().map(|node| NodeContents::of(run, node)).collect();
    let first_mark = canvas.picture.marks.len();
    let FigureStage { mut nodes, is_complete } = arrange(&mut canvas, run, &contents, stage);
    let mut pointing = Pointing::new(run, direction, first_mark..canvas.picture.marks.len());
    // Nodes that the figure has drawn keep their places, and with all that it has drawn after them
    // they stay in front of the network.
    let first_node =
        canvas.picture.marks.iter().position(|it| matches!(it.subject, Subject::Node(_)));
    if first_node.is_none() {
        direction.move_nodes(&mut nodes, &contents, size);
    }
    let (mut walls, mut flights, mut labels) = (Vec::new(), Vec::new(), Vec::new());
    if !is_complete {
        let front = first_node.map(|first| canvas.picture.marks.split_off(first));
        labels = regions::draw(&mut canvas, run, &nodes);
        walls = walls::of(scene, &nodes);
        walls::draw(&mut canvas, &walls);
        flights = flights::of(run, &nodes, &walls, &pointing);
        network::draw(&mut canvas, run, &nodes, &flights, &pointing);
        messages::draw_ways(&mut canvas, &flights, pointing.is_pointing());
        if let Some(front) = front {
            canvas.picture.marks.extend(front);
            pointing = Pointing::new(run, direction, first_mark..canvas.picture.marks.len());
        } else {
            for (node, contents) in scene.nodes.iter().zip(&contents) {
                draw_node(&mut canvas, run, &nodes, node, contents);
            }
        }
    }
    regions::name(&mut canvas, &labels, &nodes);
    premise(&mut canvas, true);
    if let Some(event) = run.violation.filter(|_| !is_complete && !run.has_banner()) {
        callouts::draw_violation(&mut canvas, run, &nodes, event, true);
    }
    if !(run.illustration.has_quiet_clients && pointing.passes_over_clients()) {
        callouts::draw_clients(&mut canvas, run, &nodes, &pointing.clients());
    }
    if flights.iter().any(|it| it.is_pointed) {
        network::keep_clear(&mut canvas, &flights);
    }
    let (pointed, others): (Vec<_>, Vec<_>) = flights.into_iter().partition(|it| it.is_pointed);
    messages::draw_words(&mut canvas, &pointed, &pointing, nodes.area);
    walls::name(&mut canvas, &walls, nodes.area);
    pointing.draw_words(&mut canvas);
    messages::draw_words(&mut canvas, &others, &pointing, nodes.area);
    if let Some(parts) = run.later_parts().filter(|_| !is_complete) {
        (parts.name_traces)(&mut canvas, run, &nodes, &pointed);
    }
    pointing.light(&mut canvas);
    if run.has_banner() {
        pointing::banner::draw(&mut canvas, run);
    }
    canvas.picture
}

/// The figure of a scene as a table, whose first row has the headings. Empty if there is none.
pub(crate) fn figure_table(
    play: &ScenarioRun,
    scene: &Scene,
    direction: Direction<'_>,
) -> Vec<Vec<String>> {
    let run = ViewOfRun::new(play, scene, direction);
    run.figure().map(|figure| figure.table(&run)).unwrap_or_default()
}

/// Writes the protocol's count at the top, and returns the space below it.
fn draw_tally(canvas: &mut Canvas, run: &ViewOfRun<'_>, stage: Rect) -> Rect {
    let Some((phrase, tint)) = &run.illustration.tally else { return stage };
    let text = run.say(phrase);
    let is_long = Font::HEADING.width(&text) > stage.size().x;
    let font = if is_long { Font::SMALL } else { Font::HEADING };
    canvas.begin(Subject::Figure);
    if canvas.fits(&text, font, stage.size().x) {
        let middle = Point::new(stage.centre().x, stage.top + 9.0);
        canvas.text(middle, Align::Middle, &text, font, colour_of(*tint).unwrap_or(Colour::Ink));
    }
    Rect { top: stage.top + TALLY_HEIGHT, ..stage }
}

/// Draws the figure, and gives the nodes their places.
fn arrange(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    contents: &[NodeContents],
    mut area: Rect,
) -> FigureStage {
    if let Some(figure) = run.figure() {
        if run.illustration.figure_place == FigurePlace::Alone
            && let Some(stage) = figure.draw_alone(canvas, run, area)
        {
            return stage;
        }
        area = figure::draw_apart(canvas, run, figure, area);
    }
    let cards = (!run.illustration.discs).then(|| {
        let of_pattern = |is_turned| Arrangement::of_pattern(run, area, contents, is_turned);
        Arrangement::of_cards(run, area, contents)
            .or_else(|| of_pattern(false))
            .or_else(|| of_pattern(true))
    });
    let nodes = cards.flatten().unwrap_or_else(|| {
        let edge = area.bottom - discs::LEGEND_HEIGHT;
        discs::legend(canvas, run, Rect { top: edge, ..area });
        Arrangement::of_discs(run, Rect { bottom: edge, ..area })
    });
    FigureStage { nodes, is_complete: false }
}

fn draw_node(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    nodes: &Arrangement,
    node: &SceneNode,
    contents: &NodeContents,
) {
    let outline = nodes.outlines[node.id.index()];
    canvas.begin(Subject::Node(node.id));
    canvas.taken.push(outline);
    let radius = match nodes.detail {
        Detail::Disc(radius) => {
            discs::draw(canvas, run, node, outline);
            radius
        }
        Detail::Card(..) => {
            cards::draw(canvas, node, contents, outline);
            cards::CORNER_RADIUS
        }
    };
    // At a step, a second kind of ring would compete with that of the pointer.
    if contents.is_witness || !run.is_pointed_at() {
        draw_halo(canvas, node, contents.is_witness, outline, radius);
    }
}

/// The line around a node that shows a violation, is suspected, or has settled.
fn draw_halo(canvas: &mut Canvas, node: &SceneNode, is_witness: bool, outline: Rect, radius: f32) {
    let ring = match (is_witness, node.suspected_by.is_empty(), node.settled) {
        (true, ..) => Paint::line(Colour::Violation, 3.0),
        (_, false, _) => Paint::line(Colour::Warning, 1.5).dashed_if(true),
        (_, _, true) => Paint::line(Colour::Good, 1.5),
        _ => return,
    };
    canvas.boxed(outline.grown(4.5), radius + 4.5, ring);
}
