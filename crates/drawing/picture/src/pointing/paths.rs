//! On lanes, an arrow and a later event of its receiver that are both pointed at form a path.

use super::targets::Spot;
use crate::base::geometry::Point;
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Mark, Paint, Picture, Role, Shape, Subject};

const WIDTH: f32 = 13.0;
/// An event that is nearer than this to the tip of an arrow is its arrival.
const ARRIVAL_REACH: f32 = 24.0;

/// The bands that lie under the paths: each along its arrow, and then along the lane.
pub(super) fn of(picture: &Picture, spots: &[Spot]) -> Option<Mark> {
    let path = |arrow: &Spot| {
        let mark = &picture.marks[arrow.mark];
        let lane = Subject::InFigure(mark.subject.way()?.1);
        let [start, tip] = line_of(mark)?;
        let events = spots.iter().filter(|it| picture.marks[it.mark].subject == lane);
        let end = events.map(|it| it.rect.centre().x).reduce(f32::max)?;
        let points = vec![start, tip, Point::new(end, tip.y)];
        (end > tip.x + ARRIVAL_REACH).then(|| Shape::Path(points, Paint::line(Colour::Glow, WIDTH)))
    };
    let shapes = Vec::from_iter(spots.iter().filter(|_| picture.has_lanes).filter_map(path));
    let pieces = vec![Piece::new(Key::of("paths"))];
    (!shapes.is_empty()).then(|| Mark { pieces, ..Mark::new(Subject::Pointer, shapes) })
}

/// The start and the tip of an arrow that has arrived. Its head is drawn first.
fn line_of(mark: &Mark) -> Option<[Point; 2]> {
    match &mark.shapes[..] {
        [Shape::Path(head, paint), Shape::Path(line, _), ..] if paint.role == Role::Head => {
            Some([*line.first()?, *head.first()?])
        }
        _ => None,
    }
}
