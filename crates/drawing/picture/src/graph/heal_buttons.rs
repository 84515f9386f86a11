//! Keeps space on each wall for the button that heals it.

use super::Drawing;
use super::routes::Route;
use super::walls::Wall;
use crate::base::canvas::Canvas;
use crate::base::cheapest::Cheapest;
use crate::base::floor_plan::HealButton;
use crate::base::geometry::{Point, Rect, float};
use faultline_kernel::NodeId;

pub(crate) const SIZE: Point = Point::new(64.0, 28.0);
/// More buttons than these would hide the graph.
const BUTTONS_MAX: usize = 12;
/// Two sides with a shorter wall only meet at a corner.
const LENGTH_MIN: f32 = 44.0;
/// At how many points along a wall its button is tried.
const STOPS: u8 = 16;

/// Two sides get one button, on the longest wall between them.
pub(super) fn reserve_all(drawing: &mut Drawing<'_>) {
    let mut longest: Vec<([usize; 2], Route)> = Vec::new();
    for Wall { sides, line } in &drawing.places.walls.all {
        let (route, count) = (Route(line.clone()), longest.len());
        match longest.iter_mut().find(|(known, _)| known == sides) {
            Some((_, known)) if known.length() < route.length() => *known = route,
            None if count < BUTTONS_MAX => longest.push((*sides, route)),
            _ => {}
        }
    }
    for (sides, route) in &longest {
        let is_needed = longest.len() < drawing.places.sides.len() || route.length() >= LENGTH_MIN;
        if is_needed && let Some(space) = find_space(drawing, route) {
            reserve(&mut drawing.canvas, space, sides.map(|side| drawing.places.sides[side][0]));
        }
    }
}

/// Keeps this space for the wall between the sides of two nodes.
pub(crate) fn reserve(canvas: &mut Canvas, space: Rect, between: [NodeId; 2]) {
    canvas.taken.push(space);
    canvas.picture.heal_buttons.push(HealButton { space, between });
}

/// The best space is on the wall and at the edge of the graph, where no messages pass. The lower
/// edge is better, because the headings are at the top.
fn find_space(drawing: &Drawing<'_>, wall: &Route) -> Option<Rect> {
    let (places, canvas) = (&drawing.places, &drawing.canvas);
    let (area, mut best) = (places.nodes.area, Cheapest::below(f32::MAX));
    let middle = crate::base::polygon::bounds(&wall.0).centre();
    let is_loop = (wall.at(0.0) - wall.at(1.0)).length() < 1.0;
    for (x, y) in [(0.0, 0.0), (0.0, 0.45), (0.0, -0.45), (0.45, 0.0), (-0.45, 0.0)] {
        for stop in 0..=STOPS {
            let point = wall.at(f32::from(stop) / f32::from(STOPS));
            let offset = Point::new(x * SIZE.x, y * SIZE.y);
            let rect = Rect::around(point + offset, SIZE).moved_into(area);
            let from_edge = -area.gap_to(Rect::of(point));
            let mut cost = (from_edge - SIZE.y).abs() + 0.1 * (area.bottom - point.y);
            cost += 4.0 * (rect.centre() - point).length() + 8.0 * offset.length();
            // Among many nodes it has to cover some, but not the few that the wall encloses.
            if is_loop && rect.grown(6.0).contains(middle) {
                cost += 20_000.0;
            }
            let is_taken = |it: &HealButton| it.space.gap_to(rect) < 4.0;
            if cost < best.cost && !canvas.picture.heal_buttons.iter().any(is_taken) {
                let footprints = places.plan.footprints.iter();
                let covered = footprints.filter(|it| it.core.gap_to(rect) < it.radius).count();
                cost += if canvas.is_free(rect.grown(-3.0)) { 0.0 } else { 2_000.0 };
                best.offer(cost + 500.0 * float(covered), rect);
            }
        }
    }
    best.found
}
