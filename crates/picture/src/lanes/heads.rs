//! What stands before each lane: the node itself, or beside a graph only its name.

use super::{Rows, violation};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::graph::arrangement::{Arrangement, Detail};
use crate::graph::cards;
use crate::graph::node_contents::NodeContents;
use crate::graph::nodes::draw_node;
use crate::input::scene::{Condition, SceneNode};
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::Lanes;
use faultline_sim::ClientId;

/// The least gap between two heads, and the one between a head and its lane.
const GAP: f32 = 6.0;
/// The width of a card on a stage of at least this width.
const CARD_WIDTHS: [(f32, f32); 3] = [(800.0, 182.0), (560.0, 140.0), (0.0, 104.0)];
/// From this width of the stage on, lanes that want the widest cards get them.
const WIDE_CARDS_FROM: f32 = 640.0;
const ROWS_MAX: usize = 6;
/// The width of a client's sign with the gap behind it.
const SIGN_WIDTH: f32 = 20.0;

/// Writes the names, and returns where the lanes begin.
pub(super) fn draw_names(canvas: &mut Canvas, run: &ShownRun<'_>, rows: &Rows) -> f32 {
    let (mut right, font) = (rows.area.left, rows.font());
    let is_narrow = rows.area.size().x < CARD_WIDTHS[1].0;
    let nodes = rows.nodes.iter().enumerate();
    let nodes = nodes.map(|(row, it)| (Subject::InFigure(*it), run.name(*it), rows.middle(row)));
    let name = |id: ClientId| if is_narrow { id.to_string() } else { run.client_name(id) };
    for (subject, name, y) in
        nodes.chain(rows.clients().map(|it| (Subject::Figure, name(it.0), it.1)))
    {
        canvas.begin(subject);
        canvas.text(Point::new(rows.area.left, y), Align::Left, &name, font, Colour::Ink);
        right = right.max(rows.area.left + font.width(&name));
    }
    canvas.taken.push(Rect { right, ..rows.area });
    right + GAP
}

/// Draws the nodes with as many rows as have space, and returns where the lanes begin.
pub(super) fn draw_cards(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    lanes: &Lanes,
    rows: &Rows,
) -> f32 {
    canvas.picture.has_lanes = true;
    let nodes = &run.scene.nodes;
    let mut contents: Vec<_> = nodes.iter().map(|node| NodeContents::of(run, node)).collect();
    if violation::is_past(run) {
        contents.iter_mut().for_each(|node| node.is_witness = false);
    }
    let is_wanted = lanes.has_wide_cards && rows.area.size().x >= WIDE_CARDS_FROM;
    let wide = CARD_WIDTHS.iter().find(|it| is_wanted || rows.area.size().x >= it.0);
    let wide = wide.map_or(0.0, |it| it.1);
    let with_lanes = || rows.nodes.iter().map(|it| (&nodes[it.index()], &contents[it.index()]));
    let fits = |detail: &Detail| {
        with_lanes().all(|(_, node)| cards::size(node, *detail).y + GAP <= rows.pitch - rows.trim)
    };
    let detail = (0..=ROWS_MAX).rev().map(|count| Detail::Card(wide, count)).find(fits);
    let size = |node: &NodeContents| {
        let tag = rows.font().measure(&node.name) + Point::new(16.0, 10.0);
        let tag = Point::new(tag.x, tag.y.min(rows.pitch - 3.0));
        detail.map_or(tag, |detail| cards::size(node, detail))
    };
    let width = with_lanes().map(|(_, node)| size(node).x).fold(0.0, f32::max);
    let outline = |(node, contents): (&SceneNode, &NodeContents)| {
        let centre = Point::new(rows.area.left + 2.0 + width / 2.0, rows.y(node.id).unwrap_or(0.0));
        Rect::around(centre, Point::new(width, size(contents).y))
    };
    let outlines: Vec<Rect> = nodes.iter().zip(&contents).map(outline).collect();
    if let Some(detail) = detail {
        let heads = Arrangement { detail, outlines, area: rows.area };
        for (node, contents) in with_lanes() {
            draw_node(canvas, run, &heads, node, contents);
        }
    } else {
        for (node, contents) in with_lanes() {
            draw_tag(canvas, node, contents, outlines[node.id.index()], rows.font());
        }
    }
    for (client, y) in rows.clients() {
        let size = Point::new(width, (rows.client_pitch - 3.0).min(32.0));
        let outline = Rect::at(Point::new(rows.area.left + 2.0, y - size.y / 2.0), size);
        draw_client(canvas, run, client, outline);
    }
    rows.area.left + 2.0 + width + GAP
}

/// A client: its sign and its name, or as much of these as has space.
fn draw_client(canvas: &mut Canvas, run: &ShownRun<'_>, client: ClientId, outline: Rect) {
    let (space, name) = (outline.size().x - 12.0, run.client_name(client));
    let font = if outline.size().y < 24.0 { Font::SMALL_BOLD } else { Font::NAME };
    let name = if font.width(&name) <= space { name } else { client.to_string() };
    let sign = if font.width(&name) + SIGN_WIDTH <= space { SIGN_WIDTH } else { 0.0 };
    let start = outline.centre() + Point::new((sign - font.width(&name)) / 2.0, 0.0);
    canvas.begin(Subject::Client(client));
    canvas.boxed(outline, outline.size().y / 2.0, Paint::outline(Colour::Soft, 1.4));
    if sign > 0.0 {
        let centre = start - Point::new(sign - 8.0, 0.0);
        canvas.sign(centre, 16.0, icondata_lu::LuUser.data, Colour::Ink);
    }
    canvas.text(start, Align::Left, &name, font, Colour::Ink);
    canvas.taken.push(outline);
}

/// A node for which there is only the space of its name.
pub(super) fn draw_tag(
    canvas: &mut Canvas,
    node: &SceneNode,
    contents: &NodeContents,
    outline: Rect,
    font: Font,
) {
    let paint = match contents.is_witness {
        true => Paint::outline(Colour::Violation, 3.0),
        false => Paint::outline(contents.colour, 1.8),
    };
    canvas.begin(Subject::Node(node.id));
    canvas.boxed(outline, 7.0, paint.dashed_if(node.condition != Condition::Up));
    canvas.text(outline.centre(), Align::Middle, &contents.name, font, Colour::Ink);
    canvas.taken.push(outline);
}
