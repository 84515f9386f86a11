//! The picture of a moment, laid out as data: see [`Picture`].
//!
//! A protocol says what its nodes hold and which figure explains it
//! ([`faultline_kernel::illustration`]). This folder turns that and the scene into shapes for a
//! stage of a given size. It paints nothing, and it knows no protocol.
//!
//! What matters more is placed first, and later things take the space that is left: the figure, the
//! nodes, a violation, the clients, the messages.

mod arrangement;
mod callouts;
mod canvas;
mod caption;
mod cards;
mod chart;
mod discs;
mod font;
mod geometry;
mod grid;
mod messages;
mod network;
mod node_contents;
mod routes;
mod shapes;
mod view_of_run;

pub use font::{FONT_FAMILY, Font};
pub use geometry::{Point, Rect};
pub use shapes::{COLOUR_NAMES, Colour, Mark, Paint, Picture, Shape, Subject};

use crate::base::scene::{Scene, SceneNode};
use crate::catalogue::words::plain;
use crate::run::scenario_run::ScenarioRun;
use arrangement::{Arrangement, Detail};
use canvas::Canvas;
use faultline_kernel::illustration::Figure;
use node_contents::NodeContents;
use view_of_run::ViewOfRun;

/// The smallest and the largest stage.
pub const SIZE_MIN: Point = Point::new(280.0, 200.0);
/// See [`SIZE_MIN`].
pub const SIZE_MAX: Point = Point::new(4_000.0, 4_000.0);

/// The free space at the edges of the stage, and on each side of the line before the figure.
const MARGIN: f32 = 6.0;
const FIGURE_GAP: f32 = 12.0;

/// Lays a scene out. The view of the run must be at its moment; `violation` is the event of the
/// last property that broke before it.
pub(crate) fn lay_out(
    play: &ScenarioRun,
    scene: &Scene,
    violation: Option<u32>,
    size: Point,
) -> Picture {
    let size = Rect::at(SIZE_MIN, SIZE_MAX - SIZE_MIN).nearest_to(size);
    let run = ViewOfRun::new(play, scene);
    let mut canvas = Canvas::default();
    canvas.picture.size = size;
    let area = draw_figure(&mut canvas, &run, Rect::at(Point::default(), size).grown(-MARGIN));
    let contents: Vec<_> = scene.nodes.iter().map(|node| NodeContents::of(&run, node)).collect();
    let card_size = |node: usize, detail| cards::size(&contents[node], detail);
    let cards = (!run.illustration.discs).then(|| Arrangement::of_cards(scene, area, card_size));
    let nodes = cards.flatten().unwrap_or_else(|| {
        let edge = area.bottom - discs::LEGEND_HEIGHT;
        discs::legend(&mut canvas, &run, Rect { top: edge, ..area });
        Arrangement::of_discs(scene, Rect { bottom: edge, ..area })
    });
    let walls = network::draw(&mut canvas, &run, &nodes);
    let flights = messages::flights(&run, &nodes);
    messages::draw_ways(&mut canvas, &flights);
    for (node, contents) in scene.nodes.iter().zip(&contents) {
        draw_node(&mut canvas, &run, &nodes, node, contents);
    }
    if let Some(event) = violation {
        callouts::draw_violation(&mut canvas, &run, &nodes, event);
    }
    callouts::draw_clients(&mut canvas, &run, &nodes);
    network::name_walls(&mut canvas, &walls, nodes.area);
    messages::draw_words(&mut canvas, &flights, nodes.area);
    canvas.picture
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
        Detail::Card(_) | Detail::Heading(_) => {
            cards::draw(canvas, node, contents, outline);
            cards::CORNER_RADIUS
        }
    };
    let ring = match (node.witness, node.suspected_by.is_empty(), node.settled) {
        (true, ..) => Paint::line(Colour::Violation, 3.0),
        (_, false, _) => Paint::line(Colour::Warning, 1.5).dashed_if(true),
        (_, _, true) => Paint::line(Colour::Good, 1.5),
        _ => return,
    };
    canvas.boxed(outline.grown(4.5), radius + 4.5, ring);
}

/// Draws the figure at the right of a wide stage or at the bottom of a tall one, unless the nodes
/// would be left too little. Returns the space for these.
fn draw_figure(canvas: &mut Canvas, run: &ViewOfRun<'_>, stage: Rect) -> Rect {
    let Some(figure) = &run.illustration.figure else { return stage };
    let height = match figure {
        Figure::Grid(grid) => grid::height_min(grid),
        _ => chart::HEIGHT_MIN,
    };
    let size = stage.size();
    // Tiers need more width than a ring.
    let has_tiers = run.scene.nodes.windows(2).any(|pair| pair[0].group != pair[1].group);
    let width = (size.x * if has_tiers { 0.29 } else { 0.4 }).clamp(230.0, 520.0);
    let (nodes, area, line) = if size.x >= 580.0 && size.x >= size.y && height <= size.y {
        let edge = stage.right - width - FIGURE_GAP;
        let line = [Point::new(edge, stage.top), Point::new(edge, stage.bottom)];
        (
            Rect { right: edge - FIGURE_GAP, ..stage },
            Rect { left: edge + FIGURE_GAP, ..stage },
            line,
        )
    } else if height <= size.y * 0.45 {
        let edge = stage.bottom - height.max(size.y * 0.3) - MARGIN;
        let line = [Point::new(stage.left, edge), Point::new(stage.right, edge)];
        (Rect { bottom: edge - MARGIN, ..stage }, Rect { top: edge + MARGIN, ..stage }, line)
    } else {
        canvas.picture.left_out.push(plain("picture-figure"));
        return stage;
    };
    canvas.begin(Subject::Figure);
    canvas.path(line, Paint::line(Colour::Rule, 1.0));
    match figure {
        Figure::Grid(grid) => grid::draw(canvas, run, grid, area),
        Figure::Chart(chart) => chart::draw(canvas, run, chart, area),
        _ => {}
    }
    nodes
}
