//! Which node an arrow key leads to: the nearest one in its direction.

use crate::diagram::geometry::{Point, Rect};

/// The direction of an arrow key on the screen.
pub(super) fn direction_of(key: &str) -> Option<Point> {
    match key {
        "ArrowLeft" => Some(Point::new(-1.0, 0.0)),
        "ArrowRight" => Some(Point::new(1.0, 0.0)),
        "ArrowUp" => Some(Point::new(0.0, -1.0)),
        "ArrowDown" => Some(Point::new(0.0, 1.0)),
        _ => None,
    }
}

/// A series of presses of one arrow key. At the edge of the picture it begins again on the other
/// side, at a node that it has not visited. So a reader who cannot see the picture finds every
/// node with one key.
#[derive(Default)]
pub(super) struct Sweep {
    direction: Point,
    visited: Vec<usize>,
}

impl Sweep {
    /// The node that comes after `from`. Nodes are indices into `outlines`.
    pub(super) fn next(
        &mut self,
        outlines: &[Rect],
        present: &[usize],
        from: usize,
        direction: Point,
    ) -> Option<usize> {
        self.visited.push(from);
        let is_complete = present.iter().all(|node| self.visited.contains(node));
        if std::mem::replace(&mut self.direction, direction) != direction || is_complete {
            self.visited = vec![from];
        }
        let own = outlines.get(from)?;
        let along = |offset: Point| offset.dot(direction);
        let offset_of = |&node: &usize| Some((node, outlines.get(node)?.centre() - own.centre()));
        let offsets = || present.iter().filter_map(offset_of);
        let ahead = offsets().filter(|(_, offset)| along(*offset) > along(own.size()).abs() / 2.0);
        // A node that lies far more to the side than ahead is the last choice.
        let nearest = ahead.min_by_key(|(_, offset)| {
            (offset.length() > 2.0 * along(*offset), offset.length() as u32)
        });
        let unvisited = offsets().filter(|(node, _)| !self.visited.contains(node));
        let next = nearest.or_else(|| unvisited.min_by_key(|(_, offset)| along(*offset) as i32));
        next.map(|(node, _)| node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    const KEYS: [&str; 4] = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"];

    fn outlines(centres: impl Iterator<Item = (f32, f32)>) -> Vec<Rect> {
        centres.map(|(x, y)| Rect::around(Point::new(x, y), Point::new(60.0, 40.0))).collect()
    }

    fn ring(count: u8) -> Vec<Rect> {
        let angles = (0..count).map(|it| std::f32::consts::TAU * f32::from(it) / f32::from(count));
        outlines(angles.map(|angle| (300.0 * angle.sin(), -200.0 * angle.cos())))
    }

    fn grid(count: u8, columns: u8) -> Vec<Rect> {
        let cell = |it: u8| (f32::from(it % columns) * 200.0, f32::from(it / columns) * 60.0);
        outlines((0..count).map(cell))
    }

    fn press(sweep: &mut Sweep, outlines: &[Rect], from: usize, key: &str) -> usize {
        let present = Vec::from_iter(0..outlines.len());
        let direction = direction_of(key).expect("it is an arrow key");
        sweep.next(outlines, &present, from, direction).expect("there is another node")
    }

    #[test]
    fn an_arrow_key_leads_to_the_neighbour_in_its_direction() {
        let targets = |outlines: &[Rect], from| {
            KEYS.map(|key| press(&mut Sweep::default(), outlines, from, key))
        };
        assert_eq!(targets(&ring(7), 3)[..3], [4, 2, 2]);
        assert_eq!(targets(&ring(5), 0)[..2], [4, 1]);
        assert_eq!(targets(&grid(9, 3), 4), [3, 5, 1, 7]);
        assert_eq!(targets(&grid(6, 2), 3)[0], 2);
    }

    #[test]
    fn any_one_key_reaches_every_node() {
        for outlines in [ring(2), ring(5), ring(16), grid(7, 1), grid(7, 7), grid(11, 3)] {
            for key in KEYS {
                let (mut sweep, mut node, mut seen) = (Sweep::default(), 0, BTreeSet::new());
                for _ in 0..outlines.len().pow(2) {
                    node = press(&mut sweep, &outlines, node, key);
                    seen.insert(node);
                }
                assert_eq!(seen.len(), outlines.len(), "{key}");
            }
        }
    }
}
