//! Where the words of an arrow stand: on it or beside it, between two lanes, and clear of heads,
//! walls and other arrows.

use super::Diagram;
use super::way::Way;
use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Paint, Role, Shape, Subject};

/// Where on an arrow its words may stand, beside the middles between lanes.
const SHARES: [f32; 11] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];
/// How many places on an arrow are tried while the picture moves.
const SHARES_MOVING: usize = 6;
/// A shorter arrow is hardly more than its two ends.
const STUB: f32 = 44.0;
/// What it costs to stand beside the arrow, and to hide all of it.
const BESIDE: f32 = 7.0;
const HIDING: f32 = 22.0;
/// Words that would leave less of their arrow in sight than this had better stand beside it.
const IN_SIGHT_MIN: f32 = 64.0;
/// Wider words than these would take too much space there.
const NARROW: f32 = 112.0;
/// What it costs to cover an arrow of the same fan, and to be near one that says something else.
const ON_SIBLING: f32 = 6.0;
const NEAR_STRANGER: f32 = 8.0;
/// What it costs to cover that, or a wall; a lane; and an end of an arrow.
pub(super) const ON_STRANGER: f32 = 30.0;
const ON_LANE: f32 = 70.0;
const ON_END: f32 = 100.0;
/// Nearer to the cross of another message than this, words would seem to name what was lost.
const FROM_CROSS: f32 = 18.0;
/// Nearer to a lane than this, words may seem to be those of an event.
const FROM_LANE: f32 = 26.0;

/// Whether two arrows left one point with the same words, as those of a broadcast do.
pub(super) fn are_siblings(one: &Way, other: &Way) -> bool {
    (one.ends[0].x - other.ends[0].x).abs() < 0.01
        && one.words.first() == other.words.first()
        && match (one.link, other.link) {
            (Subject::Link(from, _), Subject::Link(other, _)) => from == other,
            (one, other) => one == other,
        }
}

pub(super) struct Places<'a> {
    pub(super) diagram: &'a Diagram<'a>,
    /// The walls of partitions, and the cut.
    walls: Vec<[Point; 2]>,
}

impl<'a> Places<'a> {
    pub(super) fn new(canvas: &Canvas, diagram: &'a Diagram<'a>) -> Self {
        let mut walls = Vec::new();
        for mark in &canvas.picture.marks {
            for shape in &mark.shapes {
                if let Shape::Path(points, Paint { stroke: Some(_), role, .. }) = shape
                    && (mark.subject == Subject::Partition || *role == Role::Boundary)
                {
                    walls.extend(points.windows(2).map(|two| [two[0], two[1]]));
                }
            }
        }
        Self { diagram, walls }
    }

    /// What it costs that the words of an arrow cover this.
    pub(super) fn covering(&self, way: &Way, rect: Rect, is_beside: bool) -> f32 {
        let gaps = self.diagram.rows.lines().map(|y| (rect.top - y).max(y - rect.bottom));
        let gap = gaps.fold(f32::MAX, f32::min);
        let mut cost = if gap < 3.0 { ON_LANE } else { (FROM_LANE - gap).max(0.0) * 0.45 };
        if self.walls.iter().any(|[from, to]| rect.grown(4.0).is_crossed(*from, *to)) {
            cost += ON_STRANGER;
        }
        let around = rect.grown(if is_beside { 9.0 } else { 3.0 });
        let is_near = |it: &&Way| {
            let [one, other] = it.ends.map(|end| end.x);
            one.min(other) < rect.right + 12.0 && one.max(other) > rect.left - 12.0
        };
        for other in self.diagram.ways.iter().filter(is_near) {
            if other.head().gap_to(rect) < 5.0 || rect.grown(4.0).contains(other.ends[0]) {
                cost += ON_END;
            } else if other.is_lost()
                && !are_siblings(way, other)
                && other.head().gap_to(rect) < FROM_CROSS
            {
                cost += ON_STRANGER;
            } else if !std::ptr::eq(other, way) && other.crosses(around) {
                cost += match (are_siblings(way, other), other.crosses(rect)) {
                    (true, true) => ON_SIBLING,
                    (true, false) => 0.0,
                    (false, true) if other.is_old && !way.is_old => ON_STRANGER * 0.7,
                    (false, true) => ON_STRANGER,
                    (false, false) => NEAR_STRANGER,
                };
            }
        }
        cost
    }

    /// What a share of an arrow costs. Words are best near the sender, where the message has been.
    /// Those of a message that moves go with it.
    fn cost_of_share(&self, way: &Way, share: f32) -> f32 {
        let come = way.share_come();
        if way.has_dot() && self.diagram.is_alone {
            return ((share - come).abs() * way.length() * 0.2).min(ON_STRANGER / 2.0);
        }
        let lost = if way.is_lost() { 2.0 } else { 0.0 };
        let ahead = if share > come { 5.0 } else { 0.0 };
        let (from, to) = (way.ends[0].y, way.at(share).y);
        let between = from.min(to) + 2.0..from.max(to) - 2.0;
        let passed =
            float(self.diagram.rows.lines().filter(|y| between.contains(y)).count().min(2));
        4.5 * passed + 8.0 * (share - 0.5 * come).abs() + ahead + lost
    }

    /// The best place for words of this size that costs less than `limit`, with its cost.
    pub(super) fn best(
        &self,
        canvas: &Canvas,
        way: &Way,
        size: Point,
        mut limit: f32,
    ) -> Option<(f32, Rect)> {
        let (rows, [start, end], mut best) = (&self.diagram.rows, way.ends, None);
        let gaps = (1..rows.nodes.len()).map(|row| rows.middle(row) - rows.pitch / 2.0);
        let gaps = gaps.map(|y| (y - start.y) / (end.y - start.y));
        let moves = way.has_dot() && self.diagram.is_alone;
        let shares = moves.then(|| way.share_come()).into_iter().chain(gaps).chain(SHARES);
        let most = if self.diagram.run.is_at_step() { usize::MAX } else { SHARES_MOVING };
        let along = (end - start).unit();
        // Beside a cross, the space is needed for the words of a step about the loss.
        let may_step_aside = size.x <= NARROW && !way.is_lost();
        for share in shares.filter(|it| (0.05..0.95).contains(it)).take(most) {
            let (point, cost) = (way.at(share), self.cost_of_share(way, share));
            if cost >= limit {
                continue;
            }
            let hidden = (size.x / along.x.abs().max(0.01)).min(size.y / along.y.abs().max(0.01));
            let is_short = way.length() - hidden < IN_SIGHT_MIN;
            let crowding = if is_short && may_step_aside { BESIDE } else { 0.0 };
            let hiding = if moves { 0.0 } else { HIDING * hidden / way.length() + crowding };
            // The round end of the pill is next to the line.
            let across = along.turned();
            let to_end = Point::new(((size.x - size.y) / 2.0).copysign(across.x), 0.0);
            let aside = across * (size.y / 2.0 + 3.5) + to_end * (across.x.abs() * 4.0).min(1.0);
            for (side, more) in [(0.0, hiding), (1.0, BESIDE), (-1.0, BESIDE)] {
                let wanted = Rect::around(point + aside * side, size);
                let rect = wanted.moved_into(rows.area);
                let moved = (rect.centre() - wanted.centre()).length();
                let cost = cost + more + moved;
                if cost < limit && size.x <= rows.area.size().x && canvas.is_free(rect) {
                    let cost = cost + self.covering(way, rect, side != 0.0);
                    if cost < limit {
                        (limit, best) = (cost, Some((cost, rect)));
                    }
                }
            }
        }
        // Beside a stub, words have to clear both of its ends.
        let y = start.y + (size.y / 2.0 + 2.5).copysign(end.y - start.y);
        let sides = [end.x + size.x / 2.0 + 12.0, start.x - size.x / 2.0 - 12.0];
        for x in sides.into_iter().filter(|_| way.length() < STUB) {
            let rect = Rect::around(Point::new(x, y), size);
            if rows.area.encloses(rect) && canvas.is_free(rect) {
                let cost = 2.0 * BESIDE + self.covering(way, rect, true);
                if cost < limit {
                    (limit, best) = (cost, Some((cost, rect)));
                }
            }
        }
        best
    }
}
