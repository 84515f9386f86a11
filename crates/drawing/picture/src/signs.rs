//! The signs that the graph, figures and lower views share, so that each thing has one sign
//! wherever it is drawn. They go into a mark that has been begun.

use crate::base::canvas::Canvas;
use crate::base::geometry::{Point, Rect};
use crate::base::icons;
use crate::base::shapes::{Colour, Paint, Role};
use crate::input::scene::Condition;
use faultline_kernel::illustration::{Participation, Sign};

/// The radius of a sign on the lane of a node.
pub(crate) const RADIUS: f32 = 9.5;
/// The radius of the cross of a lost message between two lanes.
pub(crate) const LOSS_RADIUS: f32 = 6.5;
/// The radius of the disc behind the scissors.
pub(crate) const SCISSORS_RADIUS: f32 = 12.0;
/// The gap between the tint of a side and the wall of its partition.
const WALL_GAP: f32 = 3.0;
/// The icon of a link that is cut.
pub(crate) static SCISSORS: icondata_core::Icon = icondata_lu::LuScissors;

/// The sign of a node that does not run: a bolt for a crash.
pub(crate) fn fault_sign(condition: Condition) -> Option<&'static str> {
    match condition {
        Condition::Up => None,
        Condition::Down => Some(icondata_lu::LuZap.data),
        Condition::Paused => Some(icondata_lu::LuPause.data),
    }
}

/// The sign of a node that is no ordinary member: a megaphone for a candidate.
pub(crate) fn participation_sign(participation: Participation) -> Option<&'static str> {
    match participation {
        Participation::Candidate => Some(icondata_lu::LuMegaphone.data),
        Participation::Learner => Some(icondata_lu::LuBookOpen.data),
        Participation::Outside => Some(icondata_lu::LuCircleMinus.data),
        Participation::Member => None,
    }
}

/// The paint of a partition, in every picture.
#[must_use]
pub fn wall_paint() -> Paint {
    Paint::line(Colour::Warning, 2.8).dashed_if(true)
}

/// A node stops: a bolt for a crash, or the sign of a pause.
pub(crate) fn outage(canvas: &mut Canvas, centre: Point, condition: Condition) {
    canvas.disc(centre, RADIUS, Paint::outline(Colour::Warning, 1.4));
    if let Some(sign) = fault_sign(condition) {
        canvas.sign(centre, 13.0, sign, Colour::Warning);
    }
}

/// A node starts again.
pub(crate) fn restart(canvas: &mut Canvas, centre: Point) {
    on_disc(canvas, centre, icondata_lu::LuPower.data, Colour::Good);
}

/// A node becomes the leader. The colour is that of its term.
pub(crate) fn crown(canvas: &mut Canvas, centre: Point, colour: Colour) {
    on_disc(canvas, centre, icons::elements(Sign::CROWN), colour);
}

fn on_disc(canvas: &mut Canvas, centre: Point, sign: &'static str, colour: Colour) {
    canvas.disc(centre, RADIUS, dot_paint(colour));
    canvas.sign(centre, 13.0, sign, Colour::Paper);
}

/// The paint of an event on a lane. Its rim sets it off from a bar of the same colour.
pub(crate) fn dot_paint(colour: Colour) -> Paint {
    Paint { stroke: Some((Colour::Paper, 1.2)), ..Paint::area(colour) }
}

/// A node refuses or ignores something. It has one stroke, since a cross would be a lost message.
pub(crate) fn refusal(canvas: &mut Canvas, centre: Point, colour: Colour) {
    let (radius, arm) = (RADIUS - 1.5, Point::new(5.4, 5.4));
    canvas.disc(centre, RADIUS, Paint::area(Colour::Paper));
    canvas.disc(centre, radius, Paint::line(colour, 2.0));
    canvas.path([centre - arm, centre + arm], Paint::line(colour, 2.0));
}

/// The paint of a link that is cut.
pub(crate) fn cut_paint() -> Paint {
    Paint::line(Colour::Warning, 1.5).dashed_if(true)
}

/// The scissors on a link that is cut.
pub(crate) fn scissors(canvas: &mut Canvas, centre: Point) {
    canvas.disc(centre, SCISSORS_RADIUS, Paint::outline(Colour::Warning, 1.2).with_role(Role::Cut));
    canvas.sign(centre, 17.0, SCISSORS.data, Colour::Warning);
    canvas.taken.push(Rect::of(centre).grown(RADIUS - 2.0));
}

/// The line of a lost message, and the cross at its last point. The line ends at the rim of the
/// cross, because the page paints lines over discs.
pub(crate) fn lost_message(canvas: &mut Canvas, line: &[Point], radius: f32, paint: Paint) {
    let [.., before, end] = *line else { return };
    let rim = end + (before - end).unit() * radius.min((before - end).length());
    canvas.path([&line[..line.len() - 1], &[rim]].concat(), paint);
    canvas.cross(end, radius, true);
    canvas.taken.push(Rect::of(end).grown(radius - 2.0));
}

/// A partition of level lanes, for the time for which it lasts.
pub(crate) struct LanePartition {
    /// Its left and right end.
    pub(crate) ends: [f32; 2],
    /// The height and the side of each lane, from the top.
    pub(crate) lanes: Vec<(f32, usize)>,
    /// The distance between two lanes.
    pub(crate) pitch: f32,
}

impl LanePartition {
    /// The lines between neighbouring lanes that are on different sides.
    pub(crate) fn walls(&self) -> Vec<[Point; 2]> {
        let apart = self.lanes.windows(2).filter(|pair| pair[0].1 != pair[1].1);
        apart.map(|pair| self.ends.map(|x| Point::new(x, pair[0].0 + self.pitch / 2.0))).collect()
    }

    /// Tints each run of lanes that are on one side, unless that is all of them. The tint ends
    /// `trim` nearer to the first and the last lane than to a wall.
    pub(crate) fn tint_sides(&self, canvas: &mut Canvas, trim: f32) {
        let ([left, right], reach) = (self.ends, self.pitch / 2.0 - WALL_GAP.min(self.pitch / 8.0));
        let (Some(first), Some(last)) = (self.lanes.first(), self.lanes.last()) else { return };
        let sides = self.lanes.chunk_by(|one, next| one.1 == next.1);
        for side in sides.filter(|side| side.len() < self.lanes.len()) {
            let top = (side[0].0 - reach).max(first.0 - reach + trim);
            let bottom = (side[side.len() - 1].0 + reach).min(last.0 + reach - trim);
            canvas.boxed(Rect { left, top, right, bottom }, 4.0, Paint::faint(Colour::Quiet));
        }
    }

    /// Draws the sides and the walls between them.
    pub(crate) fn draw(&self, canvas: &mut Canvas) {
        self.tint_sides(canvas, 0.0);
        for wall in self.walls() {
            canvas.path(wall, wall_paint());
        }
    }
}

/// In which gap between lanes, counted from 1, a message meets the first wall, if its sender and
/// its receiver are on different sides. `sides` has that of each lane.
pub(crate) fn first_wall(sides: &[usize], from: usize, to: usize) -> Option<usize> {
    let own = sides.get(from).filter(|own| sides.get(to) != Some(*own))?;
    let lane = |gaps: usize| if to > from { from + gaps } else { from - gaps };
    (1..=from.abs_diff(to)).find(|gaps| sides.get(lane(*gaps)) != Some(own))
}
