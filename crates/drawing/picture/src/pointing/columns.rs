//! The target `figure.n1#column(3)`: one cell of a grid, whatever other cells read the same.

use super::extents::{Boxed, as_box};
use crate::base::shapes::{Picture, Shape, Subject};

/// The label of the heading within the label of a cell.
pub(crate) fn heading_label(label: &str) -> Option<&str> {
    label.strip_prefix("column(")?.strip_suffix(')')
}

/// The box of a mark, and the heading of its column, if the mark is a cell of a grid. A column is
/// drawn from its heading downwards, and the heading is the last one before the cell.
pub(super) fn cell_with_heading(picture: &Picture, mark: usize) -> Option<(Boxed, &str)> {
    let cell = as_box(picture.marks[mark].shapes.first()?)?;
    let column = picture.marks[..mark].iter().rfind(|it| it.subject == Subject::Figure)?;
    let Shape::Text(rect, heading, ..) = column.shapes.first()? else { return None };
    let is_above = (cell.rect.left..cell.rect.right).contains(&rect.centre().x);
    is_above.then_some((cell, heading))
}
