//! Where the lines and columns of a diagram are, and how large its timestamps can be.

use super::labels::{MESSAGE_WIDTH, note_lines, widest};
use super::{Event, EventDiagram};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};

/// The largest distance between two lines.
const ROW_HEIGHT_MAX: f32 = 170.0;
/// The side of a timestamp's cell: at most, when it is comfortable to read, and at least.
const CELL_MAX: f32 = 26.0;
const CELL_COMFORTABLE: f32 = 18.0;
pub(super) const CELL_MIN: f32 = 10.0;
/// The space for the arrowhead at the end of a line.
const TAIL: f32 = 14.0;
const NOTE_WIDTH: f32 = 110.0;
/// A note that would have more lines gets wider ones.
const NOTE_LINES_MAX: usize = 6;

/// The grid of a diagram.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Frame {
    pub(super) area: Rect,
    /// Where the lines begin.
    pub(super) start: f32,
    /// The width of a column, and the distance between two lines.
    pub(super) pitch: Point,
    top: f32,
    rows: usize,
    /// The font of names.
    pub(super) font: Font,
    pub(super) cell: f32,
    /// Whether vectors are written as columns, because rows would be too narrow to read.
    pub(super) is_stacked: bool,
}

impl EventDiagram {
    /// The smallest size in which everything is comfortable to read.
    #[must_use]
    pub fn size_needed(&self) -> Point {
        let has_notes = self.events.iter().any(|event| !event.note.is_empty());
        let names = self.events.iter().map(|event| Font::TITLE.width(&event.name));
        let wrapped = |font: Font, text: &str, width| widest(font, &font.wrap(text, width));
        let notes = self.events.iter().map(|it| note_lines(&it.note, NOTE_WIDTH, NOTE_LINES_MAX));
        let notes = notes.map(|lines| widest(Font::SMALL, &lines) + 2.0);
        // The label of a message may reach into the next column.
        let labels = self.messages.iter().map(|message| &message.label);
        let labels = labels.map(|label| 0.75 * wrapped(Font::NAME, label, MESSAGE_WIDTH));
        let widths = names.chain(notes).chain(labels);
        let label = widths.fold(if has_notes { NOTE_WIDTH } else { 30.0 }, f32::max);
        let is_tall = self.messages.iter().any(|it| Font::NAME.width(&it.label) > MESSAGE_WIDTH);
        let column = (self.entries() * (CELL_COMFORTABLE - 2.0)).max(label) + 4.0;
        let row = if has_notes || is_tall { 160.0 } else { 84.0 };
        Point::new(
            self.heading_width(Font::TITLE) + column * float(self.columns) + 2.0 * TAIL,
            row * float(self.processes.len()) + 60.0,
        )
    }

    fn entries(&self) -> f32 {
        float(self.events.iter().map(|event| event.stamp.len()).fold(1, usize::max))
    }

    fn heading_width(&self, font: Font) -> f32 {
        self.processes.iter().map(|name| font.width(name)).fold(0.0, f32::max) + 16.0
    }
}

impl Frame {
    pub(super) fn new(diagram: &EventDiagram, area: Rect) -> Self {
        let rows = diagram.processes.len().max(1);
        let height = (area.size().y / float(rows)).clamp(1.0, ROW_HEIGHT_MAX);
        let is_large = area.size().x >= 600.0 && height >= 100.0;
        let font = if is_large { Font { size: 18.0, is_bold: true } } else { Font::NAME };
        let start = area.left + diagram.heading_width(font);
        let width = (area.right - TAIL - start).max(1.0) / float(diagram.columns.max(1));
        let above = height * 0.55 - 14.0;
        let in_row = ((width - 4.0) / diagram.entries()).min(above.max(CELL_MIN));
        let stacked = ((height - 48.0) / diagram.entries()).min(width - 4.0).min(CELL_COMFORTABLE);
        let is_stacked = in_row < 14.0 && stacked > in_row;
        let first_line = if is_stacked { height - 33.0 } else { height * 0.5 };
        Self {
            area,
            start,
            pitch: Point::new(width, height),
            top: area.centre().y - height * float(rows) / 2.0 + first_line,
            rows,
            font,
            cell: if is_stacked { stacked } else { in_row.min(CELL_MAX) }.floor(),
            is_stacked,
        }
    }

    /// The point of a line at a column, which may lie between two.
    #[must_use]
    pub fn point(&self, process: usize, column: f32) -> Point {
        let x = self.start + (column + 0.5) * self.pitch.x;
        Point::new(x, self.top + float(process) * self.pitch.y)
    }

    /// The line that is nearest to a point, and the column there.
    #[must_use]
    pub fn nearest(&self, point: Point) -> (usize, f32) {
        let row = ((point.y - self.top) / self.pitch.y).round() as usize;
        let x = point.x.min(self.area.right).max(self.start);
        (row.min(self.rows - 1), (x - self.start) / self.pitch.x - 0.5)
    }

    pub(super) fn dot(&self, event: &Event) -> Point {
        self.point(event.process, float(event.column))
    }

    pub(super) fn radius(&self) -> f32 {
        self.font.size * 0.42
    }

    /// The area of the name of a process.
    pub(super) fn heading(&self, process: usize) -> Rect {
        let y = self.point(process, 0.0).y;
        Rect { left: self.area.left, top: y - 13.0, right: self.start - 4.0, bottom: y + 13.0 }
    }
}
