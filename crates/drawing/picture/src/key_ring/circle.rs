//! Where the positions of a key ring are on the stage.

use crate::base::geometry::{Point, float};
use crate::base::spread::spread;

/// The share of the circle that nodes may claim in order not to touch.
const CLAIMED_MAX: f32 = 0.85;
/// So many landmarks are few.
pub(super) const FEW: usize = 8;

/// A circle that is stretched where nodes would touch, and shrunk between the others. Keys and arcs
/// go with the nodes, so each key is seen between the same two nodes as on the true circle.
pub(super) struct Circle {
    pub(super) centre: Point,
    pub(super) radius: f32,
    size: u64,
    /// For each node clockwise, and again for the first one: the share of a turn at which it truly
    /// is, and that at which it stands.
    anchors: Vec<(f32, f32)>,
    /// Whether what lies between two anchors stands near the middle.
    is_even: bool,
}

impl Circle {
    /// A circle of `size` positions, each at its true place.
    pub(super) fn uniform(centre: Point, radius: f32, size: u64) -> Self {
        let anchors = vec![(0.0, 0.0), (1.0, 1.0)];
        Self { centre, radius, size: size.max(1), anchors, is_even: false }
    }

    /// A circle of `size` positions, on which those of `nodes` are `pitch` apart if they can be.
    pub(super) fn new(centre: Point, radius: f32, size: u64, nodes: &[u64], pitch: f32) -> Self {
        let size = size.max(1);
        let mut sorted = nodes.to_vec();
        sorted.sort_by_key(|position| position % size);
        let mut turns: Vec<f32> = sorted.iter().map(|it| float(it % size) / float(size)).collect();
        // The circle is opened at its widest gap.
        let gap_before = |place: usize| match place {
            0 => turns[0] + 1.0 - turns[turns.len() - 1],
            _ => turns[place] - turns[place - 1],
        };
        let gaps = (0..turns.len()).map(|place| (place, gap_before(place)));
        let Some((first, gap)) = gaps.max_by(|one, other| one.1.total_cmp(&other.1)) else {
            return Self::uniform(centre, radius, size);
        };
        turns[..first].iter_mut().for_each(|turn| *turn += 1.0);
        turns.rotate_left(first);
        let pitch =
            (pitch / (radius * std::f32::consts::TAU)).min(CLAIMED_MAX / float(nodes.len()));
        let low = turns[0] - f32::midpoint(gap, pitch);
        let wanted: Vec<_> = turns.iter().map(|turn| (*turn, pitch)).collect();
        let mut anchors: Vec<_> =
            turns.into_iter().zip(spread(&wanted, [low, low + 1.0])).collect();
        anchors.push((anchors[0].0 + 1.0, anchors[0].1 + 1.0));
        Self { centre, radius, size, anchors, is_even: false }
    }

    /// A circle on which these positions stand at equal distances, the first one at the top. If
    /// they are few, the last one stands at the left, where there is space for words.
    pub(super) fn even(centre: Point, radius: f32, size: u64, landmarks: &[u64]) -> Self {
        let size = size.max(1);
        let mut sorted = landmarks.to_vec();
        sorted.sort_by_key(|position| position % size);
        sorted.dedup();
        let first = if sorted.len() <= FEW { 0.75 + 1.0 / float(sorted.len()) } else { 0.0 };
        let anchor = |place: usize| {
            let turn = float(sorted[place % sorted.len()] % size) / float(size);
            (turn + float(place / sorted.len()), first + float(place) / float(sorted.len()))
        };
        let anchors = (0..=sorted.len()).map(anchor).collect();
        Self { centre, radius, size, anchors, is_even: true }
    }

    pub(super) fn length(&self) -> f32 {
        self.radius * std::f32::consts::TAU
    }

    /// The share of a turn at which a position is drawn, from 0 up to 1.
    pub(super) fn turn(&self, position: u64) -> f32 {
        let turn = float(position % self.size) / float(self.size);
        let turn = if turn < self.anchors[0].0 { turn + 1.0 } else { turn };
        let next = self.anchors.partition_point(|it| it.0 <= turn).clamp(1, self.anchors.len() - 1);
        let (from, to) = (self.anchors[next - 1], self.anchors[next]);
        let share = (turn - from.0) / (to.0 - from.0).max(f32::EPSILON);
        let share = if self.is_even && share > 0.0 { 0.4 + share * 0.2 } else { share };
        (from.1 + (to.1 - from.1) * share).rem_euclid(1.0)
    }

    /// The point at a share of a turn, so far outside the circle.
    pub(super) fn at(&self, turn: f32, outside: f32) -> Point {
        self.centre + Point::at_turn(turn) * (self.radius + outside)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn landmarks_are_equally_far_apart_and_a_key_stands_well_between_two() {
        let circle = Circle::even(Point::default(), 100.0, 1_000, &[10, 20, 30, 900]);
        assert_eq!([10, 20, 30, 900].map(|it| circle.turn(it)), [0.0, 0.25, 0.5, 0.75]);
        assert!((0.6..0.66).contains(&circle.turn(899)) && circle.turn(5) > 0.84);
    }

    #[test]
    fn nodes_are_moved_apart_and_keys_stay_between_them() {
        let circle = Circle::new(Point::default(), 100.0, 1_000, &[998, 2, 500], 60.0);
        let [last, key, first, far] = [998, 0, 2, 500].map(|it| circle.at(circle.turn(it), 0.0));
        assert!((first - last).length() > 58.0 && last.x < key.x && key.x < first.x);
        assert!((far - Point::new(0.0, 100.0)).length() < 0.1, "{far:?}");
    }
}
