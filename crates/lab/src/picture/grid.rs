//! The grid: a row of cells for each node, such as logs by index or votes by ballot.

use super::canvas::{Align, Canvas};
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::scene::Condition;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase};

/// The height of the title, the headings, the line for quorums and the key together.
const FRAME_HEIGHT: f32 = 4.0 * BAND;
const BAND: f32 = 20.0;
/// The least and the best height of a row, and the least with two lines of text.
const ROW_MIN: f32 = 22.0;
const ROW_BEST: f32 = 48.0;
const ROW_FOR_TWO_LINES: f32 = 39.0;
/// The gap between cells, and the space beside the text of one.
const GAP: f32 = 4.0;
const PADDING: f32 = 5.0;

/// The height without which a grid is not drawn.
pub(super) fn height_min(grid: &Grid) -> f32 {
    FRAME_HEIGHT + float(grid.nodes.len()) * ROW_MIN
}

/// A grid in its place.
struct Table<'a> {
    run: &'a ViewOfRun<'a>,
    /// The upper edge of the first row.
    top: f32,
    row_height: f32,
}

pub(super) fn draw(canvas: &mut Canvas, run: &ViewOfRun<'_>, grid: &Grid, area: Rect) {
    let rows = float(grid.nodes.len());
    let row_height = ((area.size().y - FRAME_HEIGHT) / rows).min(ROW_BEST);
    let top = area.centre().y - (FRAME_HEIGHT + rows * row_height) / 2.0;
    let table = Table { run, top: top + 2.0 * BAND, row_height };
    let title = run.say(&grid.title);
    if canvas.fits(&title, Font::HEADING, area.size().x) {
        let start = Point::new(area.left, top + BAND / 2.0 - 2.0);
        canvas.text(start, Align::Left, &title, Font::HEADING, Colour::Ink);
    }
    let mut left = area.left + table.names(canvas, grid, area);
    let results = grid.results.as_ref();
    let right = area.right - results.map_or(0.0, |results| table.results(canvas, results, area));
    let widths: Vec<f32> = grid.columns.iter().map(|column| table.width(column)).collect();
    let has_space = |first: &usize| widths[*first..].iter().sum::<f32>() <= right - left;
    let first = (0..widths.len()).find(has_space).unwrap_or(widths.len());
    if let Some(last) = grid.columns.last().filter(|_| first == widths.len()) {
        canvas.picture.left_out.push(run.say(&last.heading));
    }
    for (column, width) in grid.columns.iter().zip(widths).skip(first) {
        table.column(canvas, column, left, width);
        left += width;
    }
    table.key(canvas, grid, area);
}

impl Table<'_> {
    fn middle(&self, row: usize) -> f32 {
        self.top + (float(row) + 0.5) * self.row_height
    }

    /// Writes the names of the rows, and returns their width.
    fn names(&self, canvas: &mut Canvas, grid: &Grid, area: Rect) -> f32 {
        let mut widest: f32 = 0.0;
        for (row, node) in grid.nodes.iter().enumerate() {
            let (name, middle) = (self.run.name(*node), self.middle(row));
            let is_down = self.run.scene.nodes[node.index()].condition == Condition::Down;
            let (font, colour) =
                if is_down { (Font::SMALL, Colour::Soft) } else { (Font::SMALL_BOLD, Colour::Ink) };
            canvas.text(Point::new(area.left, middle), Align::Left, &name, font, colour);
            let below = middle + self.row_height / 2.0;
            let rule = [Point::new(area.left, below), Point::new(area.right, below)];
            canvas.path(rule, Paint::line(Colour::Rule, 1.0));
            widest = widest.max(Font::SMALL_BOLD.width(&name));
        }
        widest + 2.0 * GAP
    }

    /// Writes the results at the right edge if they take little space, and returns their width.
    fn results(
        &self,
        canvas: &mut Canvas,
        results: &(Phrase, Vec<Vec<Phrase>>),
        area: Rect,
    ) -> f32 {
        let (heading, space) = (self.run.say(&results.0), area.size().x * 0.22);
        let lines_max = (self.row_height / Font::SMALL.line_height()) as usize;
        let lines = |phrases: &Vec<Phrase>| {
            let words: Vec<String> = phrases.iter().map(|phrase| self.run.say(phrase)).collect();
            Font::SMALL.wrap(&words.join(" "), space)
        };
        let rows: Vec<Vec<String>> = results.1.iter().map(lines).collect();
        let widest = rows.iter().flatten().chain([&heading]).map(|line| Font::SMALL.width(line));
        let widest = widest.fold(0.0, f32::max);
        if widest > space || rows.iter().any(|lines| lines.len() > lines_max) {
            canvas.picture.left_out.push(heading);
            return 0.0;
        }
        let end = |middle| Point::new(area.right, middle);
        canvas.text(end(self.top - BAND / 2.0), Align::Right, &heading, Font::SMALL, Colour::Soft);
        for (row, lines) in rows.iter().enumerate() {
            for (place, line) in lines.iter().enumerate() {
                let down =
                    (float(place) - float(lines.len() - 1) / 2.0) * Font::SMALL.line_height();
                canvas.text(
                    end(self.middle(row) + down),
                    Align::Right,
                    line,
                    Font::SMALL,
                    Colour::Ink,
                );
            }
        }
        widest + GAP
    }

    /// The lines of a cell: what is above its text, if there is space, and the text.
    fn lines(&self, cell: &Cell) -> Vec<(String, Font)> {
        let above = cell.above.iter().filter(|_| self.row_height >= ROW_FOR_TWO_LINES);
        let above = above.map(|above| (self.run.say(above), Font::SMALL));
        above.chain([(self.run.say(&cell.text), Font::SMALL_BOLD)]).collect()
    }

    fn width(&self, column: &Column) -> f32 {
        let cells = column.cells.iter().flatten().flat_map(|cell| self.lines(cell));
        let around = std::iter::once(&column.heading).chain(column.quorum.iter().map(|it| &it.1));
        let around = around.map(|phrase| Font::SMALL_BOLD.width(&self.run.say(phrase)));
        let cells = cells.map(|(line, font)| font.width(&line) + 2.0 * PADDING);
        cells.chain(around).fold(ROW_MIN, f32::max) + GAP
    }

    fn column(&self, canvas: &mut Canvas, column: &Column, left: f32, width: f32) {
        let at = |middle| Point::new(left + width / 2.0, middle);
        let heading = self.run.say(&column.heading);
        canvas.text(at(self.top - BAND / 2.0), Align::Middle, &heading, Font::SMALL, Colour::Soft);
        if let Some((rows, meaning)) = &column.quorum {
            for together in rows.chunk_by(|one, next| one + 1 == *next) {
                let corner = Point::new(left, self.middle(together[0]) - self.row_height / 2.0);
                let rect =
                    Rect::at(corner, Point::new(width, float(together.len()) * self.row_height));
                canvas.boxed(
                    rect,
                    7.0,
                    Paint { stroke: Some((Colour::Good, 2.0)), ..Paint::faint(Colour::Good) },
                );
            }
            let below =
                at(self.top + float(column.cells.len()) * self.row_height + BAND / 2.0 + 1.0);
            canvas.text(
                below,
                Align::Middle,
                &self.run.say(meaning),
                Font::SMALL_BOLD,
                Colour::Good,
            );
        }
        for (row, cell) in column.cells.iter().enumerate() {
            let Some(cell) = cell else { continue };
            let lines = self.lines(cell);
            let height = (float(lines.len()) * 14.0 + 10.0).min(self.row_height - GAP);
            let rect = Rect::around(at(self.middle(row)), Point::new(width - GAP, height));
            let colour = colour_of(cell.tint).unwrap_or(Colour::Soft);
            canvas.boxed(rect, 5.0, paint(colour, cell.filled));
            for (place, (line, font)) in lines.iter().enumerate() {
                let down = (float(place) - float(lines.len() - 1) / 2.0) * font.line_height();
                let ink = if cell.filled { Colour::Paper } else { colour };
                canvas.text(at(self.middle(row) + down), Align::Middle, line, *font, ink);
            }
        }
    }

    fn key(&self, canvas: &mut Canvas, grid: &Grid, area: Rect) {
        let middle = self.top + float(grid.nodes.len()) * self.row_height + 1.5 * BAND + 1.0;
        let mut left = area.left;
        for (meaning, filled) in grid.key.iter().zip([true, false]) {
            let meaning = self.run.say(meaning);
            if !grid.columns.is_empty()
                && canvas.fits(&meaning, Font::SMALL, area.right - left - 17.0)
            {
                let sample = Rect::at(Point::new(left, middle - 6.0), Point::new(12.0, 12.0));
                canvas.boxed(sample, 3.0, paint(Colour::Soft, filled));
                canvas.text(
                    Point::new(left + 17.0, middle),
                    Align::Left,
                    &meaning,
                    Font::SMALL,
                    Colour::Soft,
                );
                left += Font::SMALL.width(&meaning) + 29.0;
            }
        }
    }
}

fn paint(colour: Colour, filled: bool) -> Paint {
    if filled {
        Paint::area(colour)
    } else {
        Paint { stroke: Some((colour, 1.4)), ..Paint::faint(colour) }
    }
}
