//! Areas around nodes that belong together. They may overlap.

use super::arrangement::Arrangement;
use super::canvas::{Canvas, pill_size};
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::catalogue::words::{self, say};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Tint;

/// How far the first area reaches beyond its nodes, and how much further each that overlaps it.
const REACH: f32 = 6.0;
const REACH_STEP: f32 = 4.0;
/// How many points the line around a tight area has.
const HULL_STEPS: u8 = 48;
/// Around nodes in a single row, areas reach so many times as far up and down, if there is space.
const ROW_TIMES: f32 = 4.0;
const NAME_SPACE: f32 = 20.0;

/// The name of an area, its colour, and the places for the name, the best first.
pub(super) type Label = (String, Colour, Vec<Point>);

/// Draws the areas behind the nodes, and returns their names.
pub(super) fn draw(canvas: &mut Canvas, run: &ViewOfRun<'_>, nodes: &Arrangement) -> Vec<Label> {
    let own = run.illustration.regions.iter();
    let own = own.map(|it| (run.say(&it.name), &it.nodes, it.tint, it.is_tight));
    let sites = (1_u64..).zip(run.play.sites.iter()).map(|(number, (nodes, distance))| {
        let away = distance.map_or_else(|| "none".to_owned(), words::span);
        let name = say("picture-site", &[("number", number.into()), ("away", away.into())]);
        (name, nodes, Tint::Plain, false)
    });
    let sites = sites.filter(|_| run.play.sites.len() > 1);
    let regions: Vec<_> = sites.chain(own).filter(|region| !region.1.is_empty()).collect();
    let mut labels = Vec::new();
    for (place, (name, members, tint, is_tight)) in regions.iter().enumerate() {
        let earlier = regions[..place].iter();
        let overlaps = earlier.filter(|it| it.1.iter().any(|node| members.contains(node)));
        let reach = REACH + REACH_STEP * float(overlaps.count().min(1));
        let is_row = nodes.outlines.windows(2).all(|two| (two[0].top - two[1].top).abs() < 1.0);
        let own = members.iter().map(|node| {
            let rect = nodes.outlines[node.index()].grown(reach);
            let space = (rect.top - nodes.area.top - NAME_SPACE).max(0.0);
            let more = if is_row { (reach * (ROW_TIMES - 1.0)).min(space) } else { 0.0 };
            Rect { top: rect.top - more, bottom: rect.bottom + more, ..rect }
        });
        let own: Vec<Rect> = own.collect();
        let whole = own.iter().fold(own[0], |whole, rect| whole.joined(*rect));
        let others = run.scene.nodes.iter().filter(|node| !members.contains(&node.id));
        let mut others = others.map(|node| nodes.outlines[node.id.index()]);
        let colour = colour_of(*tint).unwrap_or(Colour::Soft);
        let paint = Paint { stroke: Some((colour, 1.4)), ..Paint::faint(colour) };
        canvas.begin(Subject::Figure);
        // One area must not take in a node that does not belong to it: then each node gets its own.
        let areas = if *is_tight && others.clone().all(|other| is_outside(other, &own)) {
            canvas.path(hull(&own, 8.0 + reach), paint);
            // The name stands first by the nodes that belong to no other area.
            let is_own =
                |node: &NodeId| regions.iter().filter(|it| it.1.contains(node)).count() < 2;
            let only = members.iter().zip(&own).filter(|it| is_own(it.0)).map(|it| it.1);
            only.chain(&own).copied().collect()
        } else {
            let is_clear = others.all(|other| other.gap_to(whole) > -3.0);
            let areas = if is_clear { vec![whole] } else { own };
            for area in &areas {
                canvas.boxed(*area, 8.0 + reach, paint);
            }
            areas
        };
        let beside = pill_size(name) * 0.5 - Point::new(3.0, 3.0);
        // Above an area in a column of nodes, a name would stand in the next one.
        let mut centres = nodes.outlines.iter().map(|it| it.centre().x);
        let is_column = centres.all(|x| (x - whole.centre().x).abs() < 1.0);
        let first = if is_column { [-1., 0.] } else { [0., -1.] };
        let places = areas.iter().flat_map(|area| {
            let (centre, reach) = (area.centre(), area.size() * 0.5 + beside);
            let at = |[x, y]: [f32; 2]| centre + Point::new(x * reach.x, y * reach.y);
            [first, [0., 1.], [-1., 0.], [1., 0.], [-1., -0.7], [1., 0.7], [0., 0.]].map(at)
        });
        labels.push((name.clone(), colour, places.collect()));
    }
    labels
}

/// The corner of these rectangles that lies furthest in a direction.
fn furthest(rects: &[Rect], inset: f32, direction: Point) -> Point {
    let corners = rects.iter().flat_map(|rect| rect.grown(-inset).corners());
    let further = |one: Point, other: Point| (other - one).dot(direction) > 0.0;
    corners.reduce(|one, other| if further(one, other) { other } else { one }).unwrap_or_default()
}

fn direction(step: u8) -> Point {
    Point::at_turn((f32::from(step) + 0.5) / f32::from(HULL_STEPS))
}

/// A closed line around rectangles whose corners have this radius, like a rubber band.
fn hull(rects: &[Rect], radius: f32) -> Vec<Point> {
    let point = |step| furthest(rects, radius, direction(step)) + direction(step) * radius;
    (0..=HULL_STEPS).map(point).collect()
}

/// Whether a straight line parts a rectangle from all of these.
fn is_outside(rect: Rect, rects: &[Rect]) -> bool {
    (0..HULL_STEPS)
        .map(direction)
        .any(|it| (furthest(&[rect], 4.0, it * -1.0) - furthest(rects, 4.0, it)).dot(it) > 0.0)
}

/// Writes each name at the first free one of its places.
pub(super) fn name(canvas: &mut Canvas, labels: &[Label], area: Rect) {
    for (name, colour, places) in labels.iter().filter(|label| !label.0.is_empty()) {
        let mut rects = places.iter().map(|it| Rect::around(*it, pill_size(name)).moved_into(area));
        match rects.find(|rect| canvas.is_free(*rect) && area.encloses(*rect)) {
            Some(rect) => {
                canvas.begin(Subject::Figure);
                canvas.pill(rect, name, Paint::outline(*colour, 1.4));
                canvas.taken.push(rect);
            }
            None => canvas.picture.left_out.push(name.clone()),
        }
    }
}
