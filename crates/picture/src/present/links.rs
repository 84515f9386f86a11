//! The quiet lines between nodes, the links that are cut, and where a partition stops a node.

use super::placement::MANY;
use super::{Drawing, labels};
use crate::base::canvas::Align;
use crate::base::geometry::Rect;
use crate::base::shapes::{Colour, Paint, Subject};
use crate::graph::network::{cut_direction, draw_cut, is_cut, is_severed};
use crate::graph::routes::Route;
use crate::input::scene::LinkKind;
use faultline_kernel::NodeId;

/// More links than these would say only that all nodes are connected.
const LINKS_MAX: usize = 12;

pub(super) fn draw(drawing: &mut Drawing<'_>) {
    let (run, scene) = (drawing.run, drawing.run.scene);
    if drawing.places.count() < MANY {
        let traces = run.illustration.traces.as_deref().unwrap_or_default();
        let links = working_links(drawing);
        for &way in &links {
            let trace =
                traces.iter().find(|it| [(it.from, it.to), (it.to, it.from)].contains(&way));
            let is_traced = trace.is_some() && !is_severed(scene, way);
            if is_traced || links.len() <= LINKS_MAX {
                let route = Route::between(&drawing.places.nodes, way);
                let paint =
                    if is_traced { Paint::line(Colour::Quiet, 1.2) } else { Paint::rule(1.0) };
                drawing.canvas.begin(Subject::Link(way.0, way.1));
                drawing.canvas.keep_clear(&route.0);
                match trace.filter(|trace| trace.is_arrow && is_traced) {
                    Some(trace) => {
                        let route = drawing.route((trace.from, trace.to));
                        drawing.canvas.arrow(&route.0, paint);
                    }
                    None => drawing.canvas.path(route.0, paint),
                }
            }
        }
    }
    if let [near, far] = &drawing.places.sides[..]
        && near.nodes.len() * far.nodes.len() <= LINKS_MAX
    {
        // Messages still run into the partition, so clients and labels keep off their routes.
        for (one, other) in
            near.nodes.iter().flat_map(|one| far.nodes.iter().map(move |it| (one, it)))
        {
            let route = drawing.route((*one, *other));
            drawing.canvas.keep_clear(&route.0);
        }
    }
    for link in &scene.cut_links {
        let (from, to) = cut_direction(link);
        if drawing.is_present(from) && drawing.is_present(to) && !scene.is_partitioned(from, to) {
            let route = Route::between(&drawing.places.nodes, (from, to));
            draw_cut(&mut drawing.canvas, link, &route, false);
        }
    }
    if let Some((route, share)) = obstacle(drawing) {
        let canvas = &mut drawing.canvas;
        canvas.begin(Subject::Partition);
        canvas.path(route.until(share), Paint::line(Colour::Warning, 1.6));
        canvas.keep_clear(&route.until(share));
        canvas.cross(route.at(share), 9.0, true);
        canvas.taken.push(Rect::of(route.at(share)).grown(9.0));
    }
}

fn working_links(drawing: &Drawing<'_>) -> Vec<(NodeId, NodeId)> {
    let (scene, mut links) = (drawing.run.scene, Vec::new());
    let group = |node: NodeId| scene.nodes[node.index()].group;
    let has_tiers = scene.nodes.iter().any(|node| node.group != scene.nodes[0].group);
    for side in &drawing.places.sides {
        for (index, &one) in side.nodes.iter().enumerate() {
            for &other in &side.nodes[index + 1..] {
                let is_within_tier = has_tiers && group(one) % 2 == group(other) % 2;
                let is_linked = scene.link_kind(one, other) != LinkKind::None;
                if is_linked && !is_within_tier && !is_cut(scene, (one, other)) {
                    links.push((one, other));
                }
            }
        }
    }
    links
}

/// If the explanation is about a node in a minority: its shortest route to a node that it needs
/// beyond the partition, and the share of it that is open.
fn obstacle(drawing: &Drawing<'_>) -> Option<(Route, f32)> {
    let (node, ref among, count) = *drawing.run.explanation.reach.as_ref()?;
    let scene = drawing.run.scene;
    if 2 * count > among.len() || scene.is_down(node) || !drawing.is_present(node) {
        return None;
    }
    let centre = |node| drawing.outline(node).centre();
    let beyond =
        among.iter().filter(|it| drawing.is_present(**it) && scene.is_partitioned(node, **it));
    let nearest = beyond.min_by_key(|other| (centre(**other) - centre(node)).length() as u32)?;
    let route = Route::between(&drawing.places.nodes, (node, *nearest));
    let share = route.before(&drawing.places.walls)?;
    Some((route, share))
}

/// Says what the cross at the partition means, if there is space right beside it.
pub(super) fn name_obstacle(drawing: &mut Drawing<'_>) {
    let Some((route, share)) = obstacle(drawing) else { return };
    let (text, font) = (drawing.run.plain("picture-blocked"), labels::font(drawing, false));
    let cross = Rect::of(route.at(share)).grown(9.0);
    // Lost heartbeats end right at the partition, so the word keeps off it.
    let area = drawing.places.area_at(route.at(0.0)).grown(-12.0);
    let place = labels::around(&drawing.canvas, cross, font.measure(&text), area);
    if let Some(rect) = place.found.filter(|rect| rect.gap_to(cross) < 15.0) {
        drawing.canvas.begin(Subject::Partition);
        labels::clear_ground(&mut drawing.canvas, rect);
        drawing.canvas.text(rect.centre(), Align::Middle, &text, font, Colour::Warning);
    }
}
