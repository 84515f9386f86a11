//! What stands before the row of a node.

use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::Point;
use crate::base::shapes::Colour;
use faultline_kernel::NodeId;

/// The free space at the left and right edges of a view.
pub(super) const MARGIN: f32 = 12.0;
/// The height of a name together with the status below it.
pub(super) const HEIGHT: f32 = 28.0;

/// The heading of a node's row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RowHeading {
    /// The node.
    pub node: NodeId,
    /// Its name.
    pub name: String,
    /// What it is called where its name has no space.
    pub short_name: String,
    /// Its role if it runs, or else why it does not.
    pub status: String,
    /// The number beside it, such as its term.
    pub badge: Option<u64>,
}

impl RowHeading {
    /// Writes a name with the status below it. `y` is the middle of the two.
    pub(super) fn draw(&self, canvas: &mut Canvas, name: &str, y: f32, colour: Colour) {
        let [upper, lower] = [-0.25, 0.25].map(|share| Point::new(MARGIN, y + share * HEIGHT));
        canvas.text(upper, Align::Left, name, Font::HEADING, colour);
        canvas.text(lower, Align::Left, &self.status, Font::SMALL, Colour::Soft);
    }
}
