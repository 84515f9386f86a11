//! What the page needs to make, preview and heal a partition in a picture.

use crate::base::geometry::Point;
use crate::base::shapes::Picture;
use crate::graph::{seats, walls};
use faultline_kernel::NodeId;

pub use crate::base::floor_plan::HealButton;
pub use crate::base::polygon::contains;

/// The polygon that each of these sides has or would have. There are none in lanes.
#[must_use]
pub fn areas(picture: &Picture, sides: &[Vec<NodeId>]) -> Vec<Vec<Point>> {
    let mut areas = walls::between(&picture.plan, sides).areas;
    areas.iter_mut().flatten().for_each(|point| *point = *point * picture.magnification);
    areas
}

/// The groups of a cut that makes these sides and moves no node of the picture.
#[must_use]
pub fn in_place(picture: &Picture, mut sides: Vec<Vec<NodeId>>) -> Vec<Vec<NodeId>> {
    seats::keep(&picture.seating, &mut sides);
    sides
}

/// The buttons of the walls.
#[must_use]
pub fn heal_buttons(picture: &Picture) -> &[HealButton] {
    &picture.heal_buttons
}
