//! The rings around what is selected, lit or awaited, and the preview of a stroke or a drag.

use super::gestures::{Drag, Press};
use super::strokes::{id, ids};
use super::{Handling, HandlingProps, sides};
use crate::actions::user_actions::Selection;
use crate::diagram::geometry::{Point, Rect, distance_to_line};
use crate::diagram::highlights::{line, ring};
use crate::diagram::hit_test::{drawn_ways, extent, shapes_of, straight_way, way};
use crate::diagram::link_state::is_linked;
use crate::diagram::painter::Painter;
use crate::diagram::stroke_effect::StrokeEffect;
use crate::diagram::svg_element::Description;
use crate::stage::Props;
use faultline_kernel::NodeId;
use faultline_picture::{Shape, Subject, partition};
use faultline_session::describe;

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
            let gestures = props.stage.lab.read(faultline_session::moves::gestures);
            let awaited = gestures.iter().map(|gesture| ("awaited", Selection::of(gesture)));
            let made = props.stage.lab.read(faultline_session::moves::gestures_made);
            let made = made.iter().map(|gesture| ("made", Selection::of(gesture)));
            let own = [("selected", props.stage.selection), ("lit", self.aim.subject)];
            for (class, subject) in awaited.chain(made).chain(own) {
                let arrow = subject.map(|it| arrow(&props.stage, painter, it)).unwrap_or_default();
                wanted.extend(arrow.iter().map(|points| line(class, points)));
                wanted.extend(subject.and_then(|subject| match subject {
                    _ if !arrow.is_empty() => None,
                    Selection::Link(a, b) => Some(line(class, &way(picture, outlines, a, b))),
                    _ => Some(ring(class, extent(picture, outlines, subject)?)),
                }));
            }
            wanted
                .extend(self.lit.and_then(|node| Some(ring("lit", *outlines.get(node.index())?))));
            wanted.extend(self.stroke_effect.iter().flat_map(|effect| preview(painter, effect)));
            wanted.extend(self.press.as_ref().and_then(Press::stroke).map(|it| line("stroke", it)));
            let picked = self.picked.iter().filter_map(|node| outlines.get(node.index()));
            wanted.extend(picked.map(|outline| ring("side side-1", *outline)));
            if let Some(drag) = self.press.as_ref().and_then(Press::drag) {
                wanted.extend(drag_preview(painter, drag));
            }
            wanted
        });
        if let Some(highlights) = &mut self.highlights {
            highlights.show(wanted.unwrap_or_default());
        }
    }
}

/// The lines of a message that is drawn only as an arrow, as in a sequence diagram.
fn arrow<'a>(stage: &Props, painter: &'a Painter, subject: Selection) -> Vec<&'a [Point]> {
    let shapes = |subject| shapes_of(&painter.picture, subject);
    if matches!(subject, Selection::Message(_)) && shapes(subject).next().is_some() {
        return Vec::new();
    }
    let sending = stage.lab.read(|session| subject.sending(session)).map(Selection::Sent);
    let lines = sending.into_iter().flat_map(shapes).filter_map(|shape| match shape {
        Shape::Path(points, _) => Some(points.as_slice()),
        _ => None,
    });
    lines.collect()
}

/// The ghost of a dragged node, and the side or the data centre that it would join.
fn drag_preview(painter: &Painter, drag: Drag) -> Vec<Description> {
    let Some((centre, outline)) = drag.ghost.zip(painter.outlines.get(drag.node.index())) else {
        return Vec::new();
    };
    let target = sides::drop_target(painter, drag.node, centre);
    let target = target.map(|(_, area)| line("drop-target", &area));
    let target = target.or_else(|| drag.data_centre.map(|(_, area)| ring("drop-target", area)));
    target.into_iter().chain([ring("ghost", Rect::around(centre, outline.size()))]).collect()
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
            let nodes: Vec<_> = sides.iter().map(|side| ids(side)).collect();
            let areas = partition::areas(picture, &nodes);
            if !areas.is_empty() {
                let areas = areas.iter().rev().zip(SIDES.iter().cycle());
                return areas.map(|(area, class)| line(class, area)).collect();
            }
            // Lanes have no areas, so their nodes get rings.
            let sides = sides.iter().rev().zip(SIDES.iter().cycle());
            let members = sides.flat_map(|(side, class)| side.iter().map(move |it| (*it, class)));
            members.filter_map(|(node, class)| Some(ring(class, *outlines.get(node)?))).collect()
        }
    }
}

/// The links of the selected node that the picture leaves out, so that they can be selected too.
fn offered_links(stage: &Props, painter: &Painter) -> Vec<(Subject, Vec<Point>)> {
    let (picture, outlines) = (&painter.picture, &painter.outlines);
    let Some(Selection::Node(node)) = stage.menu else { return Vec::new() };
    if !stage.chrome.has_toolbar || outlines.len() > OFFERED_NODES_MAX || picture.has_lanes {
        return Vec::new();
    }
    let (scene, drawn) = (
        stage.lab.read(|session| describe::scene(session.timeline())),
        drawn_ways(picture, outlines),
    );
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
