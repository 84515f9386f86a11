//! The rows of a card: a label, and what the node holds by its kind.

use super::node_contents::{Holding, Line};
use crate::base::canvas::{Align, Canvas, pill_size};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{CardPart, Colour, Paint, Role};
use crate::cells::{CELL_HEIGHT, SmallBox};
use faultline_kernel::VoteCount;

/// The width of a vote or of a dot in a queue, with its gap.
const DOT_WIDTH: f32 = 11.0;
/// A narrower row has no space to tell disk from memory.
const DISK_SIGN_ROW_MIN: f32 = 120.0;
const DISK_SIGN_WIDTH: f32 = 16.0;
/// How far above or below the middle of a row the pointer is still in that row.
const ROW_REACH: f32 = 10.0;
/// Below this share, a bar warns that it is about to run out.
const LITTLE_LEFT: f32 = 0.25;

/// Words on a colour, which end at `end`. Returns their width.
pub(super) fn chip(canvas: &mut Canvas, end: Point, space: f32, text: &str, paint: Paint) -> f32 {
    let width = pill_size(text).x - 4.0;
    if !canvas.fits(text, Font::SMALL_BOLD, space - (width - Font::SMALL_BOLD.width(text))) {
        return 0.0;
    }
    let rect = Rect::around(end - Point::new(width / 2.0, 0.0), Point::new(width, CELL_HEIGHT));
    canvas.pill(rect, text, paint);
    width
}

/// Draws a line along `row`, which has no height. The value matters most, then the label.
pub(super) fn draw(canvas: &mut Canvas, line: &Line, mut row: Rect) {
    let whole_row = row.grown(ROW_REACH);
    if let Some(share) = line.bar {
        let whole = Rect { top: row.top + 8.0, bottom: row.top + 11.0, ..row };
        meter(canvas, whole, share, None, Role::RowBar);
    }
    let needed = match &line.holding {
        Holding::Words(text, _) => Font::SMALL_BOLD.width(text) + 3.0,
        _ => 0.0,
    };
    let spare = row.size().x - needed - Font::SMALL.width(&line.label);
    if line.is_on_disk && row.size().x > DISK_SIGN_ROW_MIN && spare >= DISK_SIGN_WIDTH {
        let centre = Point::new(row.left + 6.0, row.top);
        canvas.sign(centre, 12.0, icondata_lu::LuHardDrive.data, Colour::Soft);
        row.left += DISK_SIGN_WIDTH;
        canvas.part(CardPart::Disk, Rect { right: row.left, ..whole_row });
    }
    if !line.label.is_empty() && canvas.fits(&line.label, Font::SMALL, row.size().x - needed) {
        let start = Point::new(row.left, row.top);
        canvas.text(start, Align::Left, &line.label, Font::SMALL, Colour::Soft);
        row.left += Font::SMALL.width(&line.label) + 3.0;
    }
    let (end, space) = (Point::new(row.right, row.top), row.size().x);
    let track = Rect { left: row.left + 5.0, top: row.top - 3.0, bottom: row.top + 4.0, ..row };
    let mut write = |text: &str, font, colour| {
        if canvas.fits(text, font, space + 0.1) {
            canvas.text(end, Align::Right, text, font, colour);
        }
    };
    match &line.holding {
        Holding::Blank if line.label.is_empty() => {
            let start = Point::new(row.left, row.top);
            canvas.path([start, end], Paint::rule(1.0).dashed_if(true));
        }
        Holding::Blank => {}
        Holding::Words(text, Some(Colour::Quiet)) | Holding::Absent(text) => {
            write(text, Font::SMALL, Colour::Soft);
        }
        Holding::Words(text, Some(colour))
            if pill_size(text).x - 4.0 <= space && line.bar.is_none() =>
        {
            chip(canvas, end, space, text, Paint::area(*colour));
        }
        Holding::Words(text, ink) => write(text, Font::SMALL_BOLD, ink.unwrap_or(Colour::Ink)),
        Holding::Votes(count, text) => {
            canvas.part(CardPart::Votes, whole_row);
            votes(canvas, count, text, row);
        }
        Holding::Timer(share) => {
            canvas.part(CardPart::Timer, whole_row);
            timer(canvas, track, *share);
        }
        Holding::Meter(share, colour) => meter(canvas, track, *share, *colour, Role::Plain),
        Holding::Cells { cells, more, is_log } => boxes(canvas, cells, *more, *is_log, row),
        Holding::Dots(colours, more) => dots(canvas, colours, *more, row),
    }
}

/// A bar that fills towards a stroke, which is its deadline.
pub(super) fn timer(canvas: &mut Canvas, track: Rect, share_left: f32) {
    let colour = if share_left < LITTLE_LEFT { Colour::Warning } else { Colour::Quiet };
    meter(canvas, track, 1.0 - share_left, Some(colour), Role::Plain);
    let deadline = [track.top - 2.5, track.bottom + 2.5].map(|y| Point::new(track.right, y));
    canvas.path(deadline, Paint::line(Colour::Warning, 2.0));
}

/// A bar. Without a colour of its own, it warns when little is left.
fn meter(canvas: &mut Canvas, whole: Rect, share: f32, colour: Option<Colour>, role: Role) {
    let part = Rect { right: whole.left + whole.size().x * share.clamp(0.0, 1.0), ..whole };
    let colour =
        colour.unwrap_or(if share < LITTLE_LEFT { Colour::Warning } else { Colour::Quiet });
    canvas.boxed(whole, whole.size().y / 2.0, Paint::area(Colour::Rule).with_role(role));
    canvas.boxed(part, whole.size().y / 2.0, Paint::area(colour));
}

/// "2 of 5", and where there is space a dot for each voter.
fn votes(canvas: &mut Canvas, votes: &VoteCount, text: &str, row: Rect) {
    if !canvas.fits(text, Font::SMALL_BOLD, row.size().x) {
        return;
    }
    let colour = if votes.yes.len() >= votes.enough as usize { Colour::Good } else { Colour::Ink };
    canvas.text(Point::new(row.right, row.top), Align::Right, text, Font::SMALL_BOLD, colour);
    let first = row.right - Font::SMALL_BOLD.width(text) - float(votes.of) * DOT_WIDTH + 2.0;
    for voter in (0..votes.of as usize).filter(|_| first - 5.0 >= row.left) {
        let paint = match voter < votes.yes.len() {
            true => Paint::area(Colour::Good),
            false => Paint::outline(Colour::Quiet, 1.2),
        };
        canvas.disc(Point::new(first + float(voter) * DOT_WIDTH, row.top), 4.0, paint);
    }
}

/// The last cells of a log or the first ones of anything else, and the number of the others.
fn boxes(canvas: &mut Canvas, cells: &[SmallBox], more: u64, is_log: bool, row: Rect) {
    let shown = |count: usize| if is_log { &cells[cells.len() - count..] } else { &cells[..count] };
    let rest = |count: usize| match more + (cells.len() - count) as u64 {
        0 => String::new(),
        more => format!("+{more}"),
    };
    let width = |count: usize| {
        let boxes: f32 = shown(count).iter().map(|cell| cell.size().x + 2.0).sum();
        boxes + Font::SMALL.width(&rest(count))
    };
    let most = cells.len().min(16);
    let Some(count) = (0..=most).rev().find(|count| width(*count) <= row.size().x) else { return };
    let (rest, mut left) = (rest(count), row.right - width(count));
    if is_log {
        canvas.text(Point::new(left, row.top), Align::Left, &rest, Font::SMALL, Colour::Soft);
        left += Font::SMALL.width(&rest) + 2.0;
    } else {
        canvas.text(Point::new(row.right, row.top), Align::Right, &rest, Font::SMALL, Colour::Soft);
        left += if rest.is_empty() { 2.0 } else { 0.0 };
    }
    for cell in shown(count) {
        cell.draw(canvas, Rect::at(Point::new(left, row.top - CELL_HEIGHT / 2.0), cell.size()));
        left += cell.size().x + 2.0;
    }
}

/// A tube with a dot for each thing that waits, and their number. Many dots move closer together.
fn dots(canvas: &mut Canvas, colours: &[Colour], more: u64, row: Rect) {
    let count = (colours.len() as u64 + more).to_string();
    canvas.text(
        Point::new(row.right, row.top),
        Align::Right,
        &count,
        Font::SMALL_BOLD,
        Colour::Ink,
    );
    let right = row.right - Font::SMALL_BOLD.width(&count).max(14.0) - 3.0;
    let tube = Rect { left: row.left + 1.0, top: row.top - 7.5, right, bottom: row.top + 7.5 };
    if tube.size().x < 2.0 * DOT_WIDTH {
        return;
    }
    canvas.boxed(tube, 7.5, Paint::faint(Colour::Soft));
    let space = tube.size().x - 15.0;
    let pitch = (space / float(colours.len().max(2) - 1)).clamp(4.0, DOT_WIDTH);
    for (place, colour) in colours.iter().enumerate().take((space / pitch) as usize + 1) {
        let centre = Point::new(tube.left + 7.5 + float(place) * pitch, row.top);
        let paint = Paint { stroke: Some((Colour::Paper, 0.8)), ..Paint::area(*colour) };
        canvas.disc(centre, 5.0, paint);
    }
}
