//! The grid: a row of cells for each node, such as logs by index or votes by ballot.

use super::canvas::{Align, Canvas};
use super::cells::SmallBox;
use super::figure::Drawn;
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint, Subject};
use super::view_of_run::ViewOfRun;
use crate::base::scene::Condition;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};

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
const CELL_WIDTH_MIN: f32 = 14.0;
const CELL_WIDTH_BEST: f32 = 52.0;

/// The width of a sign with its gap.
const SIGN_WIDTH: f32 = 16.0;

impl Drawn for Grid {
    fn height_min(&self) -> f32 {
        FRAME_HEIGHT + float(self.rows.len()) * ROW_MIN
    }

    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
        draw(canvas, run, self, area);
    }

    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>> {
        let names = self.rows.iter().map(|(name, _)| name);
        let mut table: Vec<_> =
            std::iter::once(&self.title).chain(names).map(|name| vec![run.say(name)]).collect();
        for column in &self.columns {
            let remarks = column.quorum.iter().map(|it| &it.1).chain(&column.line_after);
            let heading = std::iter::once(&column.heading).chain(remarks);
            table[0].push(run.say(&Phrase::list(heading.cloned())));
            for (row, cell) in table[1..].iter_mut().zip(&column.cells) {
                let parts = cell.iter().flat_map(|cell| {
                    let looks = self.key.iter().filter(|look| has_look(cell, look));
                    cell.above.iter().chain([&cell.text]).chain(looks.map(|look| &look.text))
                });
                let parts = parts.filter(|part| **part != Phrase::default());
                row.push(run.say(&Phrase::list(parts.cloned())));
            }
        }
        if let Some((heading, results)) = &self.results {
            table[0].push(run.say(heading));
            for (row, results) in table[1..].iter_mut().zip(results) {
                row.push(run.say(&Phrase::list(results.iter().cloned())));
            }
        }
        table
    }
}

/// Whether an entry of the key explains a cell.
fn has_look(cell: &Cell, look: &Cell) -> bool {
    let has_tint = look.tint == Tint::Plain || look.tint == cell.tint;
    has_tint && look.filled == cell.filled && (look.sign.is_none() || look.sign == cell.sign)
}

/// A grid in its place.
struct Table<'a> {
    run: &'a ViewOfRun<'a>,
    grid: &'a Grid,
    /// The upper edge of the first row.
    top: f32,
    row_height: f32,
}

fn draw(canvas: &mut Canvas, run: &ViewOfRun<'_>, grid: &Grid, area: Rect) {
    let rows = float(grid.rows.len());
    let row_height = ((area.size().y - FRAME_HEIGHT) / rows.max(1.0)).min(ROW_BEST);
    let top = area.centre().y - (FRAME_HEIGHT + rows * row_height) / 2.0;
    let table = Table { run, grid, top: top + 2.0 * BAND, row_height };
    canvas.title(&run.say(&grid.title), Rect { top, ..area });
    let mut left = area.left + table.names(canvas, grid, area);
    let results = grid.results.as_ref();
    let right = area.right - results.map_or(0.0, |results| table.results(canvas, results, area));
    let widths: Vec<f32> = grid.columns.iter().map(|column| table.width(column)).collect();
    let has_space = |first: &usize| widths[*first..].iter().sum::<f32>() <= right - left;
    let first = (0..widths.len()).find(has_space).unwrap_or(widths.len());
    if let Some(last) = grid.columns.last().filter(|_| first == widths.len()) {
        canvas.picture.left_out.push(run.say(&last.heading));
    }
    let spare = (right - left - widths[first..].iter().sum::<f32>()) / float(widths.len().max(1));
    for (column, width) in grid.columns.iter().zip(widths).skip(first) {
        let width = width.max((width + spare).min(CELL_WIDTH_BEST));
        table.column(canvas, column, left, width);
        left += width;
        if let Some(meaning) = &column.line_after {
            table.line(canvas, &run.say(meaning), left, area);
        }
    }
    canvas.begin(Subject::Legend);
    table.key(canvas, grid, area);
}

impl Table<'_> {
    fn middle(&self, row: usize) -> f32 {
        self.top + (float(row) + 0.5) * self.row_height
    }

    /// What is drawn next belongs to a row.
    fn begin(&self, canvas: &mut Canvas, row: usize) {
        let node = self.grid.rows.get(row).and_then(|row| row.1);
        canvas.begin(node.map_or(Subject::Figure, Subject::InFigure));
    }

    fn bottom(&self) -> f32 {
        self.top + float(self.grid.rows.len()) * self.row_height
    }

    /// A line down the grid, and below it what holds on its left.
    fn line(&self, canvas: &mut Canvas, meaning: &str, x: f32, area: Rect) {
        canvas.begin(Subject::Figure);
        let ends = [self.top - 2.0, self.bottom() + BAND - 3.0].map(|y| Point::new(x, y));
        canvas.path(ends, Paint::line(Colour::Good, 2.4));
        if canvas.fits(meaning, Font::SMALL_BOLD, area.size().x) {
            let size = Font::SMALL_BOLD.measure(meaning);
            let corner = Point::new(x - size.x - 5.0, self.bottom() + 4.0);
            let centre = Rect::at(corner, size).moved_into(area).centre();
            canvas.text(centre, Align::Middle, meaning, Font::SMALL_BOLD, Colour::Good);
        }
    }

    /// Writes the names of the rows, and returns their width.
    fn names(&self, canvas: &mut Canvas, grid: &Grid, area: Rect) -> f32 {
        let mut widest: f32 = 0.0;
        for (row, (name, node)) in grid.rows.iter().enumerate() {
            self.begin(canvas, row);
            let (name, middle) = (self.run.say(name), self.middle(row));
            let nodes = &self.run.scene.nodes;
            let is_down = node.is_some_and(|it| nodes[it.index()].condition == Condition::Down);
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
        let (heading, space) = (self.run.say(&results.0), area.size().x * 0.26);
        let lines_max = (self.row_height / Font::SMALL.line_height()) as usize;
        let lines = |phrases: &Vec<Phrase>| {
            let words: Vec<String> = phrases.iter().map(|phrase| self.run.say(phrase)).collect();
            let has_lines = words.iter().all(|it| Font::SMALL.width(it) <= space);
            match words.len() <= lines_max && has_lines {
                true => words,
                false => Font::SMALL.wrap(&words.join(", "), space),
            }
        };
        let rows: Vec<Vec<String>> = results.1.iter().map(lines).collect();
        let widest = rows.iter().flatten().chain([&heading]).map(|line| Font::SMALL.width(line));
        let widest = widest.fold(0.0, f32::max);
        if widest > space || rows.iter().any(|lines| lines.len() > lines_max) {
            canvas.picture.left_out.push(heading);
            return 0.0;
        }
        let end = |middle| Point::new(area.right, middle);
        canvas.begin(Subject::Figure);
        canvas.text(end(self.top - BAND / 2.0), Align::Right, &heading, Font::SMALL, Colour::Soft);
        for (row, lines) in rows.iter().enumerate() {
            self.begin(canvas, row);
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
        let cells = column.cells.iter().flatten().flat_map(|cell| {
            let around = 2.0 * PADDING + cell.sign.map_or(0.0, |_| SIGN_WIDTH);
            self.lines(cell).into_iter().map(move |(line, font)| font.width(&line) + around)
        });
        let around = std::iter::once(&column.heading).chain(column.quorum.iter().map(|it| &it.1));
        let around = around.map(|phrase| Font::SMALL_BOLD.width(&self.run.say(phrase)));
        cells.chain(around).fold(CELL_WIDTH_MIN, f32::max) + GAP
    }

    fn column(&self, canvas: &mut Canvas, column: &Column, left: f32, width: f32) {
        let at = |middle| Point::new(left + width / 2.0, middle);
        let heading = self.run.say(&column.heading);
        canvas.begin(Subject::Figure);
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
            let look = SmallBox::of(self.run, cell);
            self.begin(canvas, row);
            canvas.boxed(rect, 5.0, look.paint());
            let mut centre = rect.centre();
            if let Some(sign) = cell.sign {
                let widest = lines.iter().map(|it| it.1.width(&it.0)).fold(0.0, f32::max);
                let before = centre - Point::new(widest / 2.0 + widest.min(1.0), 0.0);
                canvas.sign(before, 14.0, self.run.sign(sign), look.ink());
                centre.x += SIGN_WIDTH / 2.0;
            }
            for (place, (line, font)) in lines.iter().enumerate() {
                let down = (float(place) - float(lines.len() - 1) / 2.0) * font.line_height();
                canvas.text(centre + Point::new(0.0, down), Align::Middle, line, *font, look.ink());
            }
        }
    }

    /// The key has one line, or two where no quorum and no line needs the one above it.
    fn key(&self, canvas: &mut Canvas, grid: &Grid, area: Rect) {
        let is_bare = grid.columns.iter().all(|it| it.quorum.is_none() && it.line_after.is_none());
        let looks: Vec<_> = grid.key.iter().map(|look| SmallBox::of(self.run, look)).collect();
        let width = |look: &SmallBox| Font::SMALL.width(&look.text) + 29.0;
        let is_long = looks.iter().map(width).sum::<f32>() - 12.0 > area.size().x;
        let last = self.bottom() + 1.5 * BAND + 1.0;
        let mut next = Point::new(area.left, if is_bare && is_long { last - 17.0 } else { last });
        for (look, cell) in looks.iter().zip(&grid.key).filter(|_| !grid.columns.is_empty()) {
            if next.x + width(look) - 12.0 > area.right && next.y < last {
                next = Point::new(area.left, last);
            }
            if canvas.fits(&look.text, Font::SMALL, area.right - next.x - 17.0) {
                let sample = Rect::at(next - Point::new(0.0, 6.5), Point::new(13.0, 13.0));
                canvas.boxed(sample, 3.0, look.paint());
                if let Some(sign) = cell.sign {
                    canvas.sign(sample.centre(), 10.0, self.run.sign(sign), look.ink());
                }
                let start = next + Point::new(17.0, 0.0);
                canvas.text(start, Align::Left, &look.text, Font::SMALL, Colour::Soft);
                next.x += width(look);
            }
        }
    }
}
