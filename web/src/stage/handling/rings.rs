//! The rings around what is selected or lit, and the preview of a stroke or a drag.

use super::gestures::{Drag, Press};
use super::strokes::id;
use super::{Handling, HandlingProps, sides};
use crate::actions::user_actions::Selection;
use crate::base::lab::{NodeId, Session};
use crate::diagram::geometry::{Point, Rect, distance_to_line, distance_to_rect};
use crate::diagram::highlights::{line, ring};
use crate::diagram::hit_test::{drawn_ways, extent, straight_way, way};
use crate::diagram::link_state::is_linked;
use crate::diagram::painter::Painter;
use crate::diagram::stroke_effect::StrokeEffect;
use crate::diagram::svg_element::Description;
use crate::stage::Props;
use faultline_lab::picture::Subject;

/// With more nodes than these, a selected node offers its links only in the inspector.
const OFFERED_NODES_MAX: usize = 40;
/// How many of the links that a stroke would cut are shown.
const PREVIEWED_LINKS_MAX: usize = 200;

impl Handling {
    pub(super) fn draw_rings(&mut self, props: &HandlingProps) {
        let wanted = props.stage.lab.with_painter(|painter| {
            let (picture, outlines) = (&painter.picture, &painter.outlines);
            let offered = offered_links(&props.stage, painter).into_iter();
            let mut wanted: Vec<_> = offered.map(|(_, way)| line("offered-link", &way)).collect();
            wanted.extend(props.stage.selection.and_then(|selection| match selection {
                Selection::Link(a, b) => Some(line("selected", &way(picture, outlines, a, b))),
                _ => Some(ring("selected", extent(picture, outlines, selection)?)),
            }));
            wanted
                .extend(self.lit.and_then(|node| Some(ring("lit", *outlines.get(node.index())?))));
            wanted.extend(self.stroke_effect.iter().flat_map(|effect| preview(painter, effect)));
            wanted.extend(self.press.as_ref().and_then(Press::stroke).map(|it| line("stroke", it)));
            let picked = self.picked.iter().filter_map(|node| outlines.get(node.index()));
            wanted.extend(picked.map(|outline| ring("side side-1", *outline)));
            if let Some(drag) = self.press.as_ref().and_then(Press::drag)
                && props.stage.editable
            {
                wanted.extend(drag_preview(painter, drag));
            }
            wanted
        });
        if let Some(highlights) = &mut self.highlights {
            highlights.show(wanted.unwrap_or_default());
        }
    }
}

/// The sides on which a node can be dropped, and its ghost once it has left its own.
fn drag_preview(painter: &Painter, drag: Drag) -> Vec<Description> {
    let target = |(_, area): (NodeId, Rect)| {
        let is_reached = drag.outside.is_some_and(|centre| distance_to_rect(centre, area) <= 0.0);
        ring(if is_reached { "drop-target reached" } else { "drop-target" }, area.grown(-8.0))
    };
    let held = drag.outside.zip(painter.outlines.get(drag.node.index()));
    let ghost = held.map(|(centre, outline)| ring("ghost", Rect::around(centre, outline.size())));
    sides::drop_targets(painter, drag.node).into_iter().map(target).chain(ghost).collect()
}

fn preview(painter: &Painter, effect: &StrokeEffect) -> Vec<Description> {
    const SIDES: [&str; 4] = ["side side-0", "side side-1", "side side-2", "side side-3"];
    let (picture, outlines) = (&painter.picture, &painter.outlines);
    match effect {
        StrokeEffect::Nothing => Vec::new(),
        StrokeEffect::CutLinks(links) => {
            let cut = |&(a, b): &(usize, usize)| {
                line("will-be-cut", &way(picture, outlines, id(a), id(b)))
            };
            links.iter().take(PREVIEWED_LINKS_MAX).map(cut).collect()
        }
        StrokeEffect::Partition(sides) => {
            let sides = sides.iter().zip(SIDES.iter().cycle());
            let members = sides.flat_map(|(side, class)| side.iter().map(move |it| (*it, class)));
            members.filter_map(|(node, class)| Some(ring(class, *outlines.get(node)?))).collect()
        }
    }
}

/// The links of the selected node that the picture leaves out, so that they can be selected too.
fn offered_links(stage: &Props, painter: &Painter) -> Vec<(Subject, Vec<Point>)> {
    let (picture, outlines) = (&painter.picture, &painter.outlines);
    let Some(Selection::Node(node)) = stage.selection else { return Vec::new() };
    if !stage.editable || outlines.len() > OFFERED_NODES_MAX || picture.has_lanes {
        return Vec::new();
    }
    let (scene, drawn) = (stage.lab.read(Session::scene), drawn_ways(picture, outlines));
    let is_missing = |other: &NodeId| {
        outlines.get(other.index()).is_some_and(|outline| *outline != Rect::default())
            && is_linked(&scene, node.index(), other.index())
            && !scene.is_partitioned(node, *other)
            && !drawn.iter().any(|it| [(node, *other), (*other, node)].contains(&(it.0, it.1)))
    };
    let is_clear =
        |way: &[Point]| outlines.iter().all(|it| !it.grown(-4.0).is_crossed(way[0], way[1]));
    let others =
        scene.nodes.iter().map(|other| other.id).filter(|_| node.index() < scene.nodes.len());
    let link = |other| (Subject::Link(node, other), straight_way(outlines, node, other));
    others.filter(is_missing).map(link).filter(|(_, way)| is_clear(way)).collect()
}

/// The one of these links that is nearest to a point, within `reach`.
pub(super) fn offered_link_at(
    stage: &Props,
    painter: &Painter,
    point: Point,
    reach: f32,
) -> Option<Subject> {
    let links = offered_links(stage, painter).into_iter();
    let near = links.map(|(link, way)| (distance_to_line(point, &way), link));
    near.filter(|it| it.0 <= reach).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, link)| link)
}
