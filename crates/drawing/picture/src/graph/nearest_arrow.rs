//! A reader takes a label for the words of the arrow that is nearest to it.

use crate::base::geometry::{Point, Rect, crossing};
use faultline_kernel::NodeId;

/// By how much a label has to be nearer to its own arrow.
const LEAD_MIN: f32 = 3.0;

/// A message or a trail, as it is drawn.
#[derive(Clone)]
pub(super) struct Arrow {
    pub(super) way: (NodeId, NodeId),
    pub(super) words: Option<String>,
    pub(super) line: Vec<Point>,
    /// The line with the dashed track ahead of it, if it has one. Its own label may be there too.
    pub(super) track: Option<Vec<Point>>,
    /// Whether a click on its label picks it, so that even an equal arrow is the wrong one.
    pub(super) is_offered: bool,
}

impl Arrow {
    /// By how many pixels its label is too near to an arrow that says something else, if it is.
    pub(super) fn confusion(&self, label: Rect, all: &[Self]) -> Option<f32> {
        let [left, right, ..] = label.grown(-label.size().y / 2.0).corners();
        let distance_to = |arrow: &Self| distance([left, right], &arrow.line);
        let is_apart = |it: &Self| it.way != self.way || it.line.first() != self.line.first();
        let differs = |it: &Self| self.is_offered || it.words != self.words;
        let others = all.iter().filter(|it| is_apart(it) && differs(it));
        let nearest = others.map(distance_to).reduce(f32::min)?;
        let own = distance([left, right], self.track.as_ref().unwrap_or(&self.line));
        Some(own + LEAD_MIN - nearest).filter(|excess| *excess > 0.0)
    }
}

/// The shortest distance between a straight line and a path.
fn distance(line: [Point; 2], path: &[Point]) -> f32 {
    let mut least = f32::MAX;
    for piece in path.windows(2).map(|piece| [piece[0], piece[1]]) {
        if crossing(line, piece).is_some() {
            return 0.0;
        }
        for (points, [start, end]) in [(line, piece), (piece, line)] {
            let along = end - start;
            for point in points {
                let share = (point - start).dot(along) / (along.dot(along) + f32::EPSILON);
                least = least.min((point - start.towards(end, share.clamp(0.0, 1.0))).length());
            }
        }
    }
    least
}
