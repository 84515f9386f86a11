//! A node as a card: its name, what it is doing, and what it holds.

use super::arrangement::Detail;
use super::canvas::{Align, Canvas, pill_size};
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::node_contents::{Holding, Line, NodeContents};
use super::shapes::{Colour, Paint};
use super::view_of_run::colour_of;
use crate::base::scene::{Condition, SceneNode};
use crate::catalogue::words::say;
use faultline_kernel::illustration::Tint;
use faultline_kernel::{CellState, VoteCount};

const PADDING: f32 = 8.0;
const HEADING_HEIGHT: f32 = 45.0;
const LINE_HEIGHT: f32 = 21.0;
const CHIP_HEIGHT: f32 = 18.0;
/// The width of a sign with the gap behind it, and that of a vote.
const SIGN_WIDTH: f32 = 23.0;
const VOTE_WIDTH: f32 = 11.0;
pub(super) const CORNER_RADIUS: f32 = 10.0;

pub(super) fn size(contents: &NodeContents, detail: Detail) -> Point {
    match detail {
        Detail::Card(width) => {
            Point::new(width, HEADING_HEIGHT + float(contents.lines.len()) * LINE_HEIGHT + 6.0)
        }
        Detail::Heading(width) => {
            let tag = contents.tag.as_ref().map_or(0.0, |tag| Font::SMALL.width(tag) + 4.0);
            let needed = Font::NAME.width(&contents.name) + tag + 2.0 * PADDING;
            Point::new(width.max(needed), HEADING_HEIGHT)
        }
        Detail::Disc(radius) => Point::new(radius, radius) * 2.0,
    }
}

pub(super) fn draw(canvas: &mut Canvas, node: &SceneNode, contents: &NodeContents, outline: Rect) {
    let width = if contents.colour == Colour::Leader { 3.0 } else { 1.8 };
    let paint = Paint::outline(contents.colour, width).dashed_if(node.condition != Condition::Up);
    canvas.boxed(outline, CORNER_RADIUS, paint);
    if contents.colour == Colour::Leader || node.condition == Condition::Down {
        canvas.boxed(outline, CORNER_RADIUS, Paint::faint(contents.colour));
    }
    let (left, right) = (outline.left + PADDING, outline.right - PADDING);
    let row = |middle: f32| Rect::at(Point::new(left, middle), Point::new(right - left, 0.0));
    name(canvas, contents, row(outline.top + 16.0));
    let fits = |status: &&String| Font::SMALL_BOLD.width(status) <= right - left;
    let status = contents.status.iter().find(fits).unwrap_or(&contents.status[0]);
    if canvas.fits(status, Font::SMALL_BOLD, right - left) {
        let colour = if contents.colour == Colour::Quiet { Colour::Ink } else { contents.colour };
        canvas.text(
            Point::new(left, outline.top + 34.0),
            Align::Left,
            status,
            Font::SMALL_BOLD,
            colour,
        );
    }
    let top = outline.top + HEADING_HEIGHT;
    if outline.bottom <= top + 1.0 {
        return;
    }
    canvas.path([Point::new(left, top), Point::new(right, top)], Paint::line(Colour::Rule, 1.0));
    for (place, content) in contents.lines.iter().enumerate() {
        line(canvas, node, content, row(top + 2.0 + (float(place) + 0.5) * LINE_HEIGHT));
    }
}

/// The first line. The sign gives way to the name and the chip.
fn name(canvas: &mut Canvas, contents: &NodeContents, mut row: Rect) {
    let end = Point::new(row.right, row.top);
    if let Some(tag) = &contents.tag {
        canvas.text(end, Align::Right, tag, Font::SMALL, Colour::Soft);
        row.right -= Font::SMALL.width(tag) + 4.0;
    } else if let Some((text, colour)) = &contents.chip {
        let space = row.size().x - Font::NAME.width(&contents.name) - 4.0;
        row.right -= chip(canvas, end, space, text, *colour) + 4.0;
    }
    let has_space = Font::NAME.width(&contents.name) + SIGN_WIDTH <= row.size().x;
    if let Some(sign) = contents.sign.filter(|_| has_space) {
        canvas.sign(Point::new(row.left + 9.0, row.top), 18.0, sign, contents.colour);
        row.left += SIGN_WIDTH;
    }
    if canvas.fits(&contents.name, Font::NAME, row.size().x + 0.1) {
        let start = Point::new(row.left, row.top);
        canvas.text(start, Align::Left, &contents.name, Font::NAME, Colour::Ink);
    }
}

/// Words on a colour, which end at `end`. Returns their width.
fn chip(canvas: &mut Canvas, end: Point, space: f32, text: &str, colour: Colour) -> f32 {
    let width = pill_size(text).x - 4.0;
    if !canvas.fits(text, Font::SMALL_BOLD, space - (width - Font::SMALL_BOLD.width(text))) {
        return 0.0;
    }
    let rect = Rect::around(end - Point::new(width / 2.0, 0.0), Point::new(width, CHIP_HEIGHT));
    canvas.pill(rect, text, Paint::area(colour));
    width
}

fn line(canvas: &mut Canvas, node: &SceneNode, line: &Line, mut row: Rect) {
    // A narrow card has no space to tell disk from memory.
    if line.is_on_disk && row.size().x > 120.0 {
        let centre = Point::new(row.left + 6.0, row.top);
        canvas.sign(centre, 12.0, icondata_lu::LuHardDrive.data, Colour::Soft);
        row.left += 16.0;
    }
    if canvas.fits(&line.label, Font::SMALL, row.size().x) && !line.label.is_empty() {
        canvas.text(
            Point::new(row.left, row.top),
            Align::Left,
            &line.label,
            Font::SMALL,
            Colour::Soft,
        );
        row.left += Font::SMALL.width(&line.label) + 3.0;
    }
    let (end, space) = (Point::new(row.right, row.top), row.size().x);
    match &line.holding {
        Holding::Blank => {}
        Holding::Words(text, Some(colour)) if pill_size(text).x - 4.0 <= space => {
            chip(canvas, end, space, text, *colour);
        }
        Holding::Words(text, colour) => {
            if canvas.fits(text, Font::SMALL_BOLD, space) {
                canvas.text(
                    end,
                    Align::Right,
                    text,
                    Font::SMALL_BOLD,
                    colour.unwrap_or(Colour::Ink),
                );
            }
        }
        Holding::Absent(text) => {
            if canvas.fits(text, Font::SMALL, space) {
                canvas.text(end, Align::Right, text, Font::SMALL, Colour::Soft);
            }
        }
        Holding::Votes(count) => votes(canvas, count, row),
        Holding::Meter(share) => {
            let whole =
                Rect { left: row.left + 5.0, top: row.top - 3.0, bottom: row.top + 4.0, ..row };
            let left = Rect { right: whole.left + whole.size().x * share, ..whole };
            canvas.boxed(whole, 3.5, Paint::area(Colour::Rule));
            let colour = if *share < 0.25 { Colour::Warning } else { Colour::Quiet };
            canvas.boxed(left, 3.5, Paint::area(colour));
        }
        Holding::Cells => cells(canvas, node, row),
    }
}

/// "2 of 5", and where there is space a dot for each voter.
fn votes(canvas: &mut Canvas, votes: &VoteCount, row: Rect) {
    let count = [("count", votes.yes.len().into()), ("whole", votes.of.into())];
    let text = say("picture-count", &count);
    if !canvas.fits(&text, Font::SMALL_BOLD, row.size().x) {
        return;
    }
    let colour = if votes.yes.len() >= votes.enough as usize { Colour::Good } else { Colour::Ink };
    canvas.text(Point::new(row.right, row.top), Align::Right, &text, Font::SMALL_BOLD, colour);
    let first = row.right - Font::SMALL_BOLD.width(&text) - float(votes.of) * VOTE_WIDTH + 2.0;
    for voter in (0..votes.of as usize).filter(|_| first - 5.0 >= row.left) {
        let paint = match voter < votes.yes.len() {
            true => Paint::area(Colour::Good),
            false => Paint::outline(Colour::Quiet, 1.2),
        };
        canvas.disc(Point::new(first + float(voter) * VOTE_WIDTH, row.top), 4.0, paint);
    }
}

/// The last cells of a log or the first ones of a queue, and the number of the others.
fn cells(canvas: &mut Canvas, node: &SceneNode, row: Rect) {
    let width = |text: &str| Font::SMALL_BOLD.width(text) + 10.0;
    let shown = |count: usize| match node.strip_is_queue {
        true => &node.strip[..count],
        false => &node.strip[node.strip.len() - count..],
    };
    let rest = |count: usize| match node.strip_before + (node.strip.len() - count) as u64 {
        0 => String::new(),
        more => format!("+{more}"),
    };
    let fits = |count: &usize| {
        let cells: f32 = shown(*count).iter().map(|cell| width(cell.text.as_str())).sum();
        cells + Font::SMALL.width(&rest(*count)) + 2.0 <= row.size().x
    };
    let count = (0..=node.strip.len()).rev().find(fits).unwrap_or(0);
    let (rest, mut left) = (rest(count), row.left);
    if node.strip_is_queue {
        canvas.text(Point::new(row.right, row.top), Align::Right, &rest, Font::SMALL, Colour::Soft);
    } else if !rest.is_empty() {
        canvas.text(Point::new(left, row.top), Align::Left, &rest, Font::SMALL, Colour::Soft);
        left += Font::SMALL.width(&rest) + 2.0;
    }
    for cell in shown(count) {
        let size = Point::new(width(cell.text.as_str()) - 2.0, CHIP_HEIGHT);
        let rect = Rect::at(Point::new(left, row.top - size.y / 2.0), size);
        let colour = colour_of(Tint::Hue(cell.hue)).unwrap_or(Colour::Soft);
        let (paint, ink) = match cell.state {
            CellState::Settled => (Paint::area(colour), Colour::Paper),
            CellState::Tentative => (Paint::outline(colour, 1.2), colour),
        };
        canvas.boxed(rect, 4.0, paint);
        canvas.text(rect.centre(), Align::Middle, cell.text.as_str(), Font::SMALL_BOLD, ink);
        left += size.x + 2.0;
    }
}
