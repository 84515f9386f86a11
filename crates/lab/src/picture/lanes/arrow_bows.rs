//! Keeps arrows apart: one that would lie on another, or pass a lane where something happens, bows.

use super::Diagram;
use super::arrows::{State, Way};
use crate::base::sort::sorted_by_key;
use crate::picture::geometry::{Point, Rect};

/// More arrows than these stay straight.
const BOWED_MAX: usize = 48;
/// How far the middle of an arrow may leave the straight line, and which share of its length.
const BOWS: [f32; 10] = [7.0, -7.0, 13.0, -13.0, 20.0, -20.0, 28.0, -28.0, 38.0, -38.0];
const BOW_SHARE_MAX: f32 = 0.12;
/// What a pixel of a bow costs, in pixels that an arrow is too near to another.
const BOW_COST: f32 = 0.45;
/// The distance that an arrow keeps from one that runs along it, and from a point of a lane.
const FROM_ARROW: f32 = 11.0;
const FROM_POINT: f32 = 15.0;
/// The distance between the heads of messages in flight, and between crosses.
const FROM_END: f32 = 13.0;

fn distance(point: Point, [start, end]: [Point; 2]) -> f32 {
    let along = end - start;
    let share = (point - start).dot(along) / along.dot(along).max(0.001);
    (point - start.towards(end, share.clamp(0.0, 1.0))).length()
}

fn distance_to(point: Point, way: &Way<'_>) -> f32 {
    way.lines().map(|line| distance(point, line)).fold(f32::MAX, f32::min)
}

/// Moves the heads of messages in flight off each other, and crosses off other arrows.
fn part_ends(diagram: &Diagram<'_>, ways: &mut [Way<'_>]) {
    for place in 0..ways.len() {
        let [start, end] = ways[place].ends;
        let is_lost = matches!(ways[place].state, State::Lost);
        let shift = match ways[place].state {
            State::Arrived { .. } => continue,
            State::Lost => Point::new(FROM_END / 2.0, 0.0),
            State::Flying { .. } if !diagram.run.is_pointed_at() => continue,
            State::Flying { .. } => Point::new(0.0, (FROM_END / 2.0).copysign(start.y - end.y)),
        };
        let is_clear = |point: &Point| {
            let mut others = ways.iter().enumerate().filter(|it| it.0 != place);
            let is_beside = |it: &Way<'_>| !is_lost || distance_to(*point, it) >= FROM_END * 0.7;
            others.all(|(_, it)| (it.ends[1] - *point).length() >= FROM_END && is_beside(it))
        };
        let limit = if is_lost { diagram.axis.x(diagram.now) } else { f32::MAX };
        let points = [0.0, 1.0, 2.0, 3.0, 4.0].into_iter().map(|it| end + shift * it);
        let mut points = points.filter(|it| it.x <= limit && (it.y - start.y).abs() > FROM_END);
        ways[place].ends[1] = points.find(is_clear).unwrap_or(end);
    }
}

/// How much too near an arrow is to the arrows that run along it, and to these points.
fn crowding(way: &Way<'_>, along: &[&Way<'_>], points: &[Point]) -> f32 {
    let samples = [0.3, 0.5, 0.7].map(|share| way.at(share));
    let lack = |other: &&Way<'_>| -> f32 {
        samples.iter().map(|it| (FROM_ARROW - distance_to(*it, other)).max(0.0)).sum()
    };
    let near = points.iter().map(|it| (FROM_POINT - distance_to(*it, way)).max(0.0));
    along.iter().map(lack).sum::<f32>() + 2.0 * near.sum::<f32>()
}

/// The bow with which an arrow is clearest of these points and of the arrows that are in place.
/// It comes no nearer to those that have none yet.
fn best_bow(area: Rect, way: &Way<'_>, others: [&[&Way<'_>]; 2], points: &[Point]) -> f32 {
    let [start, end] = way.ends;
    let is_near = |point: Point| distance(point, way.ends) < 60.0;
    let is_along = |it: &&Way<'_>| {
        let cosine = (it.ends[1] - it.ends[0]).unit().dot((end - start).unit());
        cosine.abs() > 0.93 && is_near(it.at(0.5))
    };
    let [placed, later] = others.map(|it| it.iter().copied().filter(is_along).collect::<Vec<_>>());
    let between = start.y.min(end.y) + 20.0..start.y.max(end.y) - 20.0;
    let passed = points.iter().filter(|it| between.contains(&it.y) && is_near(**it));
    let passed: Vec<Point> = passed.copied().collect();
    let mut best = (crowding(way, &placed, &passed) - 3.0, 0.0);
    for bow in BOWS.into_iter().filter(|it| it.abs() <= way.length() * BOW_SHARE_MAX) {
        if bow.abs() * BOW_COST >= best.0 {
            break;
        }
        let bowed = Way { bow, ..Way::new(way.link, way.ends, way.colour, State::Lost) };
        // No message seems to go back in time.
        let is_sound = |[from, to]: [Point; 2]| {
            area.contains(to) && to.x > from.x - 0.15 * (to - from).length()
        };
        let nearer = (crowding(&bowed, &later, &[]) - crowding(way, &later, &[])).max(0.0);
        let cost = crowding(&bowed, &placed, &passed) + nearer + bow.abs() * BOW_COST;
        if cost < best.0 && bowed.lines().all(is_sound) {
            best = (cost, bow);
        }
    }
    best.1
}

/// The short arrows choose first, so that it is the long ones which make way.
pub(super) fn keep_apart(diagram: &Diagram<'_>, ways: &mut [Way<'_>]) {
    if ways.len() > BOWED_MAX {
        return;
    }
    part_ends(diagram, ways);
    let dots = diagram.events.iter().filter_map(|it| diagram.at(it.node, it.time));
    let ends = ways.iter().filter(|it| !it.is_old).flat_map(|it| it.ends);
    let points: Vec<Point> = dots.chain(ends).collect();
    let height = |way: &Way<'_>| ((way.ends[1].y - way.ends[0].y).abs() / 40.0) as u64;
    let places: Vec<usize> = (0..ways.len()).collect();
    let order = sorted_by_key(&places, |it| [height(&ways[*it]), 0, 0]);
    for (done, place) in order.iter().enumerate() {
        let all: Vec<&Way<'_>> = order.iter().map(|it| &ways[*it]).collect();
        let others = [&all[..done], &all[done + 1..]];
        ways[*place].bow = best_bow(diagram.rows.area, all[done], others, &points);
    }
}
