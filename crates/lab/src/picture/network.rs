//! What lies behind the nodes: links, cuts, traces, and the sides of a partition.

use super::arrangement::Arrangement;
use super::canvas::{Canvas, pill_size};
use super::flights::{Fate, Flight};
use super::geometry::{Point, Rect};
use super::pointing::Pointing;
use super::routes::Route;
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::scene::{CutLink, LinkKind, Scene};
use crate::catalogue::words::plain;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Trace;

/// More plain or weak links than these say only that all nodes are connected, and are left out.
const PLAIN_LINKS_MAX: usize = 15;
/// With more messages times nodes than this, none is followed to its wall: it is lost halfway.
const WALL_SEARCHES_MAX: usize = 1_000;
/// Amid much traffic, a step shows more cut links than these only where it points at them.
const CUTS_ASIDE_MAX: usize = 3;
/// How far the sides of a partition reach beyond their nodes, if other nodes are on no side.
const SIDES_REACH: f32 = 14.0;
/// How many nodes are looked at for links.
const LINKED_NODES_MAX: usize = 200;

/// Returns the walls of the partition.
pub(super) fn draw(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    nodes: &Arrangement,
    flights: &[Flight],
    step: &Pointing<'_>,
) -> Vec<[Point; 2]> {
    let scene = run.scene;
    let walls = partition(canvas, scene, nodes);
    match run.later_parts().filter(|_| run.illustration.traces.is_some()) {
        None => links(canvas, scene, nodes, flights),
        Some(parts) => (parts.draw_traces)(canvas, run, nodes, flights),
    }
    let is_web = run.illustration.has_much_traffic && scene.cut_links.len() > CUTS_ASIDE_MAX;
    for link in &scene.cut_links {
        let (from, to) = cut_direction(link);
        let is_pointed = |way| step.is_at_message(way, Some(""));
        if is_web && step.is_pointing() && !is_pointed((from, to)) && !is_pointed((to, from)) {
            continue;
        }
        let route = Route::between(nodes, from.index(), to.index());
        let is_stopped =
            |it: &Flight| it.joins(from, to) && (it.fate == Fate::Lost || it.end < 1.0);
        draw_cut(canvas, link, &route.0, route.at(0.5), flights.iter().any(is_stopped));
    }
    walls
}

/// A line with the look of a trace.
pub(super) fn draw_line(canvas: &mut Canvas, trace: &Trace, way: &[Point]) {
    let colour = colour_of(trace.tint).unwrap_or(Colour::Soft);
    let paint = Paint::line(colour, if trace.is_weak { 1.1 } else { 1.8 }).dashed_if(trace.is_weak);
    match trace.is_arrow {
        true => canvas.arrow(way, paint),
        false => canvas.path(way, paint),
    }
}

/// Whether the arrow of a message is drawn between two nodes.
pub(super) fn is_used(flights: &[Flight], one: NodeId, other: NodeId) -> bool {
    flights.iter().any(|it| it.fate != Fate::Lost && it.joins(one, other))
}

fn links(canvas: &mut Canvas, scene: &Scene, nodes: &Arrangement, flights: &[Flight]) {
    let ids = || (0..).map(NodeId).take(scene.nodes.len().min(LINKED_NODES_MAX));
    let pairs = ids().flat_map(|one| ids().filter(move |it| one < *it).map(move |it| (one, it)));
    let is_slight = |kind| matches!(kind, LinkKind::Plain | LinkKind::Weak);
    let slight = pairs.clone().filter(|(one, other)| is_slight(scene.link_kind(*one, *other)));
    let are_few = slight.count() <= PLAIN_LINKS_MAX;
    for (one, other) in pairs {
        let paint = match scene.link_kind(one, other) {
            LinkKind::Plain if are_few => Paint::line(Colour::Rule, 1.5),
            LinkKind::Weak if are_few => Paint::line(Colour::Quiet, 1.0).dashed_if(true),
            LinkKind::Strong => Paint::line(Colour::Quiet, 2.2),
            LinkKind::Plain | LinkKind::Weak | LinkKind::None => continue,
        };
        let is_cut = scene.cut_links.iter().any(|link| (link.from, link.to) == (one, other));
        // The arrow of a message stands for such a link.
        let is_used = is_slight(scene.link_kind(one, other)) && is_used(flights, one, other);
        if !is_cut && !is_used && !scene.is_partitioned(one, other) {
            canvas.begin(Subject::Link(one, other));
            canvas.path(Route::between(nodes, one.index(), other.index()).0, paint);
        }
    }
}

/// The ends of a cut link, in the direction that is cut if the other one works.
pub(super) fn cut_direction(link: &CutLink) -> (NodeId, NodeId) {
    if link.cut_forth { (link.from, link.to) } else { (link.to, link.from) }
}

/// A dashed way with a cross. If only one direction is cut, it is an arrow. Where a message runs
/// into the cross, the way is faint: the message's own line says it.
pub(super) fn draw_cut(
    canvas: &mut Canvas,
    link: &CutLink,
    way: &[Point],
    cross: Point,
    stops_message: bool,
) {
    let (from, to) = cut_direction(link);
    let colour = if stops_message { Colour::Rule } else { Colour::Warning };
    let paint = Paint::line(colour, 1.5).dashed_if(!stops_message);
    canvas.begin(Subject::Link(from, to));
    match stops_message || link.cut_forth == link.cut_back {
        true => canvas.path(way, paint),
        false => canvas.arrow(way, paint),
    }
    canvas.disc(cross, 9.0, Paint::outline(Colour::Warning, 1.5));
    canvas.sign(cross, 13.0, icondata_lu::LuX.data, Colour::Warning);
    canvas.taken.push(Rect::around(cross, Point::new(14.0, 14.0)));
}

pub(super) fn side_colour(side: usize) -> Colour {
    [Colour::Node, Colour::Warning, Colour::Good, Colour::Hue(2)][side % 4]
}

/// Each point of the stage belongs to the side of its nearest node, and walls stand where two sides
/// meet. So any partition can be drawn without moving a node.
fn partition(canvas: &mut Canvas, scene: &Scene, nodes: &Arrangement) -> Vec<[Point; 2]> {
    if scene.sides.is_empty() || scene.nodes.len() > LINKED_NODES_MAX {
        return Vec::new();
    }
    let side = |node: usize| scene.sides.iter().position(|it| it.contains(&scene.nodes[node].id));
    canvas.begin(Subject::Partition);
    let mut walls = Vec::new();
    let outlines = &nodes.outlines[..nodes_on_sides(scene)];
    let mut area = nodes.area;
    if outlines.len() < nodes.outlines.len() {
        let own = outlines.iter().fold(outlines[0], |all, it| all.joined(*it)).grown(SIDES_REACH);
        let [first, last] = [[own.left, own.top], [own.right, own.bottom]];
        let [first, last] = [first, last].map(|[x, y]| area.nearest_to(Point::new(x, y)));
        area = Rect::at(first, last - first);
    }
    for node in 0..outlines.len() {
        let cell = cell(node, outlines, area);
        let colour = side_colour(side(node).unwrap_or(0));
        canvas.path(cell.iter().map(|it| it.0).collect::<Vec<_>>(), Paint::faint(colour));
        for (&(start, beyond), &(end, _)) in cell.iter().zip(cell.iter().cycle().skip(1)) {
            if beyond.is_some_and(|other| node < other && side(node) != side(other)) {
                walls.push([start, end]);
            }
        }
    }
    for wall in &walls {
        canvas.path(*wall, Paint::line(Colour::Warning, 3.0));
    }
    walls
}

/// How many nodes a partition concerns. Those that no fault touches come after them.
fn nodes_on_sides(scene: &Scene) -> usize {
    scene.sides.iter().map(Vec::len).sum()
}

/// At which share of its way a message meets a cut or a wall, if it does.
pub(super) fn obstacle(
    scene: &Scene,
    nodes: &Arrangement,
    (from, to): (NodeId, NodeId),
    route: &Route,
) -> Option<f32> {
    if scene.is_partitioned(from, to) {
        if scene.messages.len() * scene.nodes.len() > WALL_SEARCHES_MAX {
            return Some(0.5);
        }
        let size = nodes.outlines[0].size();
        let nearest = |point: Point| {
            let distance = |node: &usize| {
                let apart = nodes.outlines[*node].centre() - point;
                Point::new(apart.x / size.x, apart.y / size.y).length()
            };
            (0..nodes_on_sides(scene))
                .min_by(|a, b| distance(a).total_cmp(&distance(b)))
                .unwrap_or(0)
        };
        let is_beyond =
            |it: &f32| scene.is_partitioned(from, scene.nodes[nearest(route.at(*it))].id);
        return (1..=40_u8).map(|step| f32::from(step) / 40.0).find(is_beyond).or(Some(0.5));
    }
    let cuts = |link: &CutLink| {
        (link.cut_forth && (link.from, link.to) == (from, to))
            || (link.cut_back && (link.to, link.from) == (from, to))
    };
    scene.cut_links.iter().any(cuts).then_some(0.5)
}

/// Says what the walls are, on the free place of them that is furthest out.
pub(super) fn name_walls(canvas: &mut Canvas, walls: &[[Point; 2]], area: Rect) {
    let word = plain("picture-partition");
    let points = walls
        .iter()
        .flat_map(|[start, end]| (0..=8_u8).map(|step| start.towards(*end, f32::from(step) / 8.0)));
    let places = points.map(|point| Rect::around(point, pill_size(&word)).moved_into(area));
    let distance = |rect: &Rect| (rect.centre() - area.centre()).length();
    let free = places.filter(|rect| canvas.is_free(*rect));
    if let Some(rect) = free.max_by(|one, other| distance(one).total_cmp(&distance(other))) {
        canvas.begin(Subject::Partition);
        canvas.pill(rect, &word, Paint::area(Colour::Warning));
        canvas.taken.push(rect);
    }
}

/// A corner of a cell, and the node beyond the edge that begins there.
type Corner = (Point, Option<usize>);

/// The part of the area that is nearer to one node than to any other: its Voronoi cell. Distances
/// are counted in widths and heights of a node, so that the edges pass between flat cards.
fn cell(node: usize, outlines: &[Rect], area: Rect) -> Vec<Corner> {
    let (own, size) = (outlines[node].centre(), outlines[0].size());
    let mut corners: Vec<Corner> = area.corners().map(|corner| (corner, None)).into();
    for (other, outline) in outlines.iter().enumerate().filter(|(other, _)| *other != node) {
        let apart = outline.centre() - own;
        let normal = Point::new(apart.x / (size.x * size.x), apart.y / (size.y * size.y));
        let excess = |point: Point| (point - own.towards(outline.centre(), 0.5)).dot(normal);
        let mut kept = Vec::new();
        for (&(start, beyond), &(end, _)) in corners.iter().zip(corners.iter().cycle().skip(1)) {
            let (first, second) = (excess(start), excess(end));
            if first <= 0.0 {
                kept.push((start, beyond));
            }
            if (first <= 0.0) != (second <= 0.0) {
                let crossing = start.towards(end, first / (first - second));
                kept.push((crossing, if first <= 0.0 { Some(other) } else { beyond }));
            }
        }
        corners = kept;
    }
    corners
}
