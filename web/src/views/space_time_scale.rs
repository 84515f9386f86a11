//! Where things are in a space-time diagram, and which event is at a place.

use crate::base::lab::{MarkLevel, Time};
use crate::diagram::geometry::{Point, distance_to_line};
use faultline_lab::space_time::{Arrow, ArrowEnd, SpaceTime};

/// The space for the names of the nodes, and that to the right of the present moment, in pixels.
pub(super) const LEFT: f32 = 52.0;
pub(super) const RIGHT: f32 = 62.0;
/// The space above the first line and below the last one, in pixels.
pub(super) const TOP: f32 = 16.0;
pub(super) const BOTTOM: f32 = 26.0;
/// How near the pointer has to be to an event, in pixels.
const REACH: f32 = 14.0;
/// A mark is small, and a message may begin or end there: the mark counts as nearer by this.
const MARK_ADVANTAGE: f32 = 10.0;

/// From times and nodes to pixels.
pub(super) struct Scale {
    /// The moment that is shown.
    pub(super) now: Time,
    /// How much time the diagram shows, in microseconds.
    pub(super) window: u64,
    /// The width of the diagram.
    pub(super) width: f32,
    /// The distance between two lines.
    pub(super) gap: f32,
}

impl Scale {
    pub(super) fn x(&self, time: Time) -> f32 {
        let share = 1.0 - (self.now.0 as f64 - time.0 as f64) / self.window as f64;
        LEFT + (self.width - LEFT - RIGHT) * share as f32
    }

    pub(super) fn y(&self, node: usize) -> f32 {
        TOP + self.gap * (node as f32 + 0.5)
    }

    pub(super) fn at(&self, node: usize, time: Time) -> Point {
        Point::new(self.x(time).max(LEFT), self.y(node))
    }

    /// Both ends of a message, as far as it has come.
    pub(super) fn arrow(&self, arrow: &Arrow) -> (Point, Point) {
        let start = Point::new(self.x(arrow.sent), self.y(arrow.from.index()));
        let (time, share) = match arrow.end {
            ArrowEnd::Arrived(time) => (time, 1.0),
            ArrowEnd::Lost(time, share) => (time, share),
            ArrowEnd::UnderWay(share) => (self.now, share),
        };
        let target = self.y(arrow.to.index());
        (start, Point::new(self.x(time), start.y + (target - start.y) * share))
    }

    /// The event whose mark or message is nearest to a place.
    pub(super) fn event_at(&self, run: &SpaceTime, place: Point) -> Option<u32> {
        let marks = run.marks.iter().map(|mark| {
            let mark_place = self.at(mark.node.index(), mark.time);
            // A ring round another mark is meant if both are near.
            let rings = if mark.kind == Some(MarkLevel::Broken) { 2.0 } else { 1.0 };
            ((mark_place - place).length() - MARK_ADVANTAGE * rings, mark.event)
        });
        let arrows = run.arrows.iter().map(|arrow| {
            let (start, end) = self.arrow(arrow);
            (distance_to_line(place, &[start, end]), arrow.event)
        });
        let near = marks.chain(arrows).filter(|(distance, _)| *distance < REACH);
        let nearest = near.reduce(|best, other| if other.0 < best.0 { other } else { best });
        nearest.map(|(_, event)| event)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_lab::{Command, Session, library_scenario};

    #[test]
    fn the_event_at_a_place_is_the_one_drawn_there() {
        let scenario = library_scenario("raft", "first-leader").expect("it is there");
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(500_000))).expect("it can be played");
        while session.work(100_000) {}
        let run = session.space_time(Time(0));
        let scale = Scale { now: Time(500_000), window: 500_000, width: 1_000.0, gap: 40.0 };
        let leads = run.marks.first().expect("a leader is elected");
        let place = scale.at(leads.node.index(), leads.time);
        assert_eq!(scale.event_at(&run, place), Some(leads.event));
        assert_eq!(scale.event_at(&run, Point::new(place.x, -60.0)), None);
    }
}
