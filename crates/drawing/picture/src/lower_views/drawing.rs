//! A view that is laid out: its marks, each with a role and an id.

use crate::base::canvas::Canvas;
use crate::base::geometry::Point;
use crate::base::shapes::{Picture, Shape, Subject};
use faultline_kernel::NodeId;
use faultline_sim::MarkLevel;

/// What a mark is in its view.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// A line of a grid, or its label.
    Axis,
    /// The name of a row or a column.
    Heading,
    /// The line of a node or a client.
    Lane,
    /// The time in which the network was partitioned.
    Partition,
    /// The highlight behind the events that led to another.
    Causes,
    /// The arrow of a message.
    Message,
    /// The words of a message.
    Label,
    /// An event that the timeline marks too.
    Event(MarkLevel),
    /// A line that a node of a recording has logged, or a half of a client's operation.
    Entry,
    /// A node starts again.
    Restart,
    /// The moment that is shown.
    Now,
    /// The curve or the bars of a series.
    Series,
    /// A cell of a table.
    Cell,
    /// An operation of a client.
    Operation,
}

/// Which part of the run a mark stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Id {
    /// None in particular.
    None,
    /// A node.
    Node(NodeId),
    /// An event. A message has that of its sending, and an operation that of its call.
    Event(u32),
    /// The series with this index.
    Series(usize),
}

/// A mark of a view.
#[derive(Clone, Copy)]
pub struct ViewMark<'a> {
    /// What it is.
    pub role: Role,
    /// What it stands for.
    pub id: Id,
    /// Its shapes, from back to front.
    pub shapes: &'a [Shape],
}

/// A view that is laid out.
pub struct Drawing {
    pub(super) canvas: Canvas,
    /// The role and the id of each mark of the canvas.
    meanings: Vec<(Role, Id)>,
}

impl Drawing {
    pub(super) fn new(size: Point) -> Self {
        let mut canvas = Canvas::default();
        canvas.picture.size = size;
        Self { canvas, meanings: Vec::new() }
    }

    /// Begins a mark, and returns the canvas for its shapes.
    pub(super) fn begin(&mut self, role: Role, id: Id) -> &mut Canvas {
        self.meanings.push((role, id));
        self.canvas.begin(Subject::Figure);
        &mut self.canvas
    }

    /// Its width and height.
    #[must_use]
    pub fn size(&self) -> Point {
        self.canvas.picture.size
    }

    /// Its marks, from back to front.
    pub fn marks(&self) -> impl Iterator<Item = ViewMark<'_>> {
        let marks = self.meanings.iter().zip(&self.canvas.picture.marks);
        marks.map(|(&(role, id), mark)| ViewMark { role, id, shapes: &mark.shapes })
    }

    /// The same marks as a picture, to be painted into a file.
    #[must_use]
    pub fn into_picture(self) -> Picture {
        self.canvas.picture
    }
}
