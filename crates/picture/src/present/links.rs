//! The quiet lines between nodes, and the links that are cut.

use super::placement::MANY;
use super::{Drawing, box_places, traces};
use crate::base::shapes::{Paint, Subject};
use crate::graph::network::{cut_direction, draw_cut, is_cut};
use crate::graph::routes::Route;
use crate::input::scene::LinkKind;
use faultline_kernel::NodeId;

/// More links than these would say only that all nodes are connected.
const LINKS_MAX: usize = 12;

pub(super) fn draw(drawing: &mut Drawing<'_>) {
    let (run, scene) = (drawing.run, drawing.run.scene);
    let has_own_links = drawing.graph.box_lines.is_some() && run.illustration.traces.is_some();
    if drawing.places.count() < MANY && !has_own_links {
        let (links, traces) = (working_links(drawing), traces::shown(drawing));
        for &way in links.iter().filter(|_| links.len() <= LINKS_MAX) {
            if !traces.iter().any(|(it, _)| (it.from.min(it.to), it.from.max(it.to)) == way) {
                let route = drawing.route(way);
                drawing.canvas.begin(Subject::Link(way.0, way.1));
                drawing.canvas.keep_clear(&route.0);
                drawing.canvas.path(route.0, Paint::rule(1.0));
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
}

fn working_links(drawing: &Drawing<'_>) -> Vec<(NodeId, NodeId)> {
    let (scene, mut links) = (drawing.run.scene, Vec::new());
    let all: Vec<NodeId> = scene.nodes.iter().map(|node| node.id).collect();
    let tiers = box_places::tiers(drawing.run, &all);
    let tier = |node| tiers.iter().position(|tier| tier.contains(&node)).unwrap_or(0);
    for side in &drawing.places.sides {
        for (index, &one) in side.nodes.iter().enumerate() {
            for &other in &side.nodes[index + 1..] {
                let are_neighbours = tiers.len() == 1 || tier(one).abs_diff(tier(other)) == 1;
                let is_linked = scene.link_kind(one, other) != LinkKind::None;
                if is_linked && are_neighbours && !is_cut(scene, (one, other)) {
                    links.push((one, other));
                }
            }
        }
    }
    links
}
