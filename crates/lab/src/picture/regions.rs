//! Areas around nodes that belong together. They may overlap.

use super::arrangement::Arrangement;
use super::canvas::{Canvas, pill_size};
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::catalogue::words::{self, say};
use faultline_kernel::illustration::Tint;

/// How far the first area reaches beyond its nodes, and how much further each that overlaps it.
const REACH: f32 = 6.0;
const REACH_STEP: f32 = 4.0;

/// The name of an area, its colour, and the places for the name, the best first.
pub(super) type Label = (String, Colour, Vec<Point>);

/// Draws the areas behind the nodes, and returns their names.
pub(super) fn draw(canvas: &mut Canvas, run: &ViewOfRun<'_>, nodes: &Arrangement) -> Vec<Label> {
    let own = run.illustration.regions.iter().map(|it| (run.say(&it.name), &it.nodes, it.tint));
    let sites = (1_u64..).zip(run.play.sites.iter()).map(|(number, (nodes, distance))| {
        let away = distance.map_or_else(|| "none".to_owned(), words::span);
        let name = say("picture-site", &[("number", number.into()), ("away", away.into())]);
        (name, nodes, Tint::Plain)
    });
    let sites = sites.filter(|_| run.play.sites.len() > 1);
    let regions: Vec<_> = sites.chain(own).filter(|region| !region.1.is_empty()).collect();
    let mut labels = Vec::new();
    for (place, (name, members, tint)) in regions.iter().enumerate() {
        let earlier = regions[..place].iter();
        let overlaps = earlier.filter(|it| it.1.iter().any(|node| members.contains(node)));
        let reach = REACH + REACH_STEP * float(overlaps.count().min(1));
        let own = members.iter().map(|node| nodes.outlines[node.index()].grown(reach));
        let own: Vec<Rect> = own.collect();
        let whole = own.iter().fold(own[0], |whole, rect| whole.joined(*rect));
        let mut others = run.scene.nodes.iter().filter(|node| !members.contains(&node.id));
        // One area must not take in a node that does not belong to it: then each node gets its own.
        let is_clear = others.all(|node| nodes.outlines[node.id.index()].gap_to(whole) > -3.0);
        let areas = if is_clear { vec![whole] } else { own };
        let colour = colour_of(*tint).unwrap_or(Colour::Soft);
        canvas.begin(Subject::Figure);
        for area in &areas {
            let paint = Paint { stroke: Some((colour, 1.4)), ..Paint::faint(colour) };
            canvas.boxed(*area, 8.0 + reach, paint);
        }
        let beside = pill_size(name) * 0.5 - Point::new(3.0, 3.0);
        let places = areas.iter().flat_map(|area| {
            let (centre, reach) = (area.centre(), area.size() * 0.5 + beside);
            let at = |[x, y]: [f32; 2]| centre + Point::new(x * reach.x, y * reach.y);
            [[0., -1.], [0., 1.], [-1., 0.], [1., 0.], [-1., -0.7], [1., 0.7], [0., 0.]].map(at)
        });
        labels.push((name.clone(), colour, places.collect()));
    }
    labels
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
