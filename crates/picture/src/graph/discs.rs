//! A node as a disc with its name and its ring, and beside it its status and its rows.

use super::node::{self, DiscLines, NodeDrawing};
use super::rows::{self, Lines};
use super::{labels, rings};
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::icons;
use crate::base::shapes::{CardPart, Colour, Paint, colour_or_soft};
use crate::input::scene::{Condition, SceneNode};
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use crate::signs;
use faultline_kernel::illustration::{Cell, Content, Row, Sign, Tint};

/// A smaller disc has no ring, or no sign above its name.
const RING_RADIUS_MIN: f32 = 7.0;
const SIGN_RADIUS_MIN: f32 = 15.0;
/// With more nodes than these, no timers are drawn: nobody can follow so many, and every node would
/// have to be painted again in every frame.
pub(super) const TIMERS_MAX: usize = 40;
const LETTER_WIDTH: f32 = 7.0;
const CELL_GAP: f32 = 3.0;

/// The paint of a disc of this colour.
pub(super) fn paint(colour: Colour, is_filled: bool) -> Paint {
    if is_filled { Paint::area(colour) } else { Paint::outline(colour, 1.3) }
}

/// Whether a row is drawn as the ring of a disc.
pub(super) fn is_ring(row: &Row) -> bool {
    matches!(row.content, Content::Timer | Content::Meter(..))
}

/// Draws the disc alone. A seat on a key ring is filled whenever it has a colour.
pub(super) fn draw(drawing: &mut NodeDrawing<'_>, is_seat: bool) {
    let NodeDrawing { run, node, card, .. } = *drawing;
    let (outline, radius) = (drawing.drawn.outline, drawing.drawn.radius);
    let (canvas, is_up) = (&mut *drawing.canvas, node.condition == Condition::Up);
    let colour = colour_or_soft(card.tint.unwrap_or(Tint::Quiet));
    let is_filled = is_up && (card.is_filled || (is_seat && colour != Colour::Quiet));
    let stopped = Paint { fill: Some(Colour::Rule), ..Paint::line(Colour::Warning, 1.6) };
    canvas.boxed(
        outline,
        radius,
        if is_up { paint(colour, is_filled) } else { stopped.dashed_if(true) },
    );
    // Lanes have no legend that would explain a ring, and their bars tell the time.
    let has_timer = run.present_count() <= TIMERS_MAX
        && (!canvas.picture.has_lanes || run.targets().any(|it| it.part == Part::Node(node.id)));
    if is_up && radius >= RING_RADIUS_MIN && !is_seat {
        for row in &card.rows {
            match (&row.content, node.countdowns.first()) {
                (Content::Timer, Some(timer)) if has_timer => {
                    canvas.part(CardPart::Timer, Rect { bottom: outline.top + 6.0, ..outline });
                    rings::draw(canvas, outline.grown(-1.0), timer.left, colour);
                }
                (Content::Meter(part, whole, tint), _) => {
                    let share = rows::share(*part, *whole);
                    rings::draw(canvas, outline.grown(2.5), share, colour_or_soft(*tint));
                }
                _ => {}
            }
        }
    }
    write_name(drawing, if is_filled { Colour::Paper } else { Colour::Ink }, is_seat);
}

/// Writes the name, below a crown or a bolt. A seat has its name beside it, so it shows its sign.
fn write_name(drawing: &mut NodeDrawing<'_>, ink: Colour, is_seat: bool) {
    let NodeDrawing { run, node, card, .. } = *drawing;
    let (centre, radius) = (drawing.drawn.outline.centre(), drawing.drawn.radius);
    let shows_sign = is_seat && card.name.is_some();
    let own = card.sign.filter(|sign| shows_sign || *sign == Sign::CROWN).map(icons::elements);
    let sign = signs::fault_sign(node.condition).or(own);
    let sign_colour = if node.condition == Condition::Up { ink } else { Colour::Warning };
    // Either all discs have their names, or none has.
    let letters = run.scene.nodes.len().ilog10() + 2;
    let has_space = 2.0 * radius >= float(letters) * LETTER_WIDTH + 4.0;
    let canvas = &mut *drawing.canvas;
    if !has_space || (shows_sign && sign.is_some()) {
        sign.into_iter().for_each(|sign| canvas.sign(centre, radius * 1.3, sign, sign_colour));
        return;
    }
    let is_large = radius >= SIGN_RADIUS_MIN;
    // A seat has neither a ring nor lines, so its name may fill it.
    let share = if is_seat && sign.is_none() && letters <= 3 { 0.82 } else { 0.56 };
    let font = Font { size: (radius * share).floor().clamp(12.0, 17.0), is_bold: is_large };
    let mut middle = centre;
    if let Some(sign) = sign.filter(|_| is_large) {
        canvas.sign(centre - Point::new(0.0, radius * 0.42), radius * 0.6, sign, sign_colour);
        middle.y += radius * 0.28;
    }
    let fitting = |name: String| (font.width(&name) + 3.0 <= 2.0 * radius).then_some(name);
    let given = || super::given_names::shortened(run, node.id, font, 2.0 * radius - 3.0);
    if let Some(name) =
        fitting(run.name(node.id)).or_else(given).or_else(|| fitting(abbreviated(run, node)))
    {
        canvas.text(middle, Align::Middle, &name, font, ink);
    }
}

/// “Server A” is “A”, unless the name of another node ends in the same way. Any other long name is
/// its first letter and the last two digits, or else its first three letters.
fn abbreviated(run: &ShownRun<'_>, node: &SceneNode) -> String {
    let end = |node: &SceneNode| run.name(node.id).rsplit(' ').next().map(str::to_owned);
    let is_unique = |own: &String| {
        run.scene.nodes.iter().all(|it| it.id == node.id || end(it).as_ref() != Some(own))
    };
    if let Some(letter) = end(node).filter(|own| own.len() == 1 && is_unique(own)) {
        return letter;
    }
    let name = run.source.short_name(node.id);
    if name.chars().count() <= 4 || name == node.id.to_string() {
        return name;
    }
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
    let digits = &name[stem.max(name.len() - 2)..];
    name.chars().take(if digits.is_empty() { 3 } else { 1 }).collect::<String>() + digits
}

/// Writes the status nearest to the disc, and then its rows.
pub(super) fn write_lines(drawing: &mut NodeDrawing<'_>, lines: DiscLines) {
    let NodeDrawing { run, node, card, .. } = *drawing;
    let is_bold = node.condition != Condition::Up || card.sign == Some(Sign::CROWN);
    let font = Font { size: lines.font, is_bold };
    let colour = if is_bold { node::ink(run, node) } else { Colour::Soft };
    if let Some(text) = statuses(run, node).into_iter().find(|it| font.width(it) <= lines.width) {
        let rect = Rect::around(lines.first, font.measure(&text));
        labels::clear_ground(drawing.canvas, rect);
        drawing.canvas.text(lines.first, Align::Middle, &text, font, colour);
        drawing.canvas.row(rect.grown(2.5));
    }
    let shown = rows::in_lines(run, node, lines.count.saturating_sub(1)).into_iter();
    let shown = shown.map(|index| (index, &card.rows[index])).filter(|(_, row)| !is_ring(row));
    let lacks_status = run.direction.hidden.has("roles") && statuses(run, node).is_empty();
    for ((index, row), line) in shown.zip(1..lines.count) {
        let line = float(line) - if lacks_status { 0.8 } else { 0.0 };
        let middle = lines.first + Point::new(0.0, line * lines.step);
        match &row.content {
            Content::Log(cells, before) => {
                let size = Point::new(lines.width, 2.0 * lines.font - 5.0);
                let strip = Rect::around(middle + Point::new(0.0, lines.step.signum()), size);
                let Some(whole) = draw_log(drawing, cells, *before, strip) else { continue };
                drawing.drawn.rows.push(index);
                if rows::is_claimed(run, node.id, row) {
                    drawing.drawn.claimed.push(whole);
                }
            }
            _ => write_row(drawing, index, middle, lines),
        }
    }
}

/// A row is only as wide as it must be, so that it stands centred like the status.
fn write_row(drawing: &mut NodeDrawing<'_>, index: usize, middle: Point, lines: DiscLines) {
    let row = &drawing.card.rows[index];
    let width = rows::width(drawing.run, drawing.node, row, lines.font).min(lines.width);
    let next = Rect::around(middle, Point::new(width, 0.0));
    let space = Rect::around(middle, Point::new(width, lines.font + 4.0));
    labels::clear_ground(drawing.canvas, space);
    let mut line = Lines { next, left: 1, font: lines.font };
    if let Some(whole) = rows::draw(drawing, index, &mut line, false) {
        drawing.canvas.row(Rect { left: whole.left - 3.0, right: whole.right + 3.0, ..whole });
    }
}

/// What can be written beside a disc, the longest first. A name that is too long for the disc
/// comes before the status.
fn statuses(run: &ShownRun<'_>, node: &SceneNode) -> Vec<String> {
    let role = || (!run.direction.hidden.has("roles")).then(|| run.plain(node.role_word));
    let mut parts = Vec::from_iter(node::status(run, node).or_else(role));
    parts.extend(run.card(node.id).chip.as_ref().map(|(chip, _)| run.say(chip)));
    let name = run.name(node.id);
    if name.chars().count() > 2 && name != run.source.short_name(node.id) {
        parts.insert(0, name);
    }
    (1..=parts.len()).rev().map(|count| run.labelled_list(&parts[..count])).collect()
}

/// The text of a cell. A narrow one shows it only while a step names it.
fn cell_text(run: &ShownRun<'_>, cell: &Cell) -> String {
    let text = run.say(&cell.text);
    if cell.is_narrow && !run.names_anywhere(&text) { String::new() } else { text }
}

/// Draws the last cells that fit, or those up to the explained one.
fn draw_log(
    drawing: &mut NodeDrawing<'_>,
    cells: &[Cell],
    before: u64,
    strip: Rect,
) -> Option<Rect> {
    let (run, node) = (drawing.run, drawing.node.id);
    let font = Font { size: (strip.size().y / 2.0 + 1.0).floor().max(12.0), is_bold: true };
    let texts: Vec<String> = cells.iter().map(|cell| cell_text(run, cell)).collect();
    let width = |position: usize| {
        font.width(&texts[position])
            + strip.size().y * if texts[position].is_empty() { 0.65 } else { 0.45 }
    };
    let entries = &run.explanation.entries;
    // A deleted entry stands before the one that has replaced it, and has no index of its own.
    let index = |position: usize| {
        before + cells[..=position].iter().filter(|cell| !cell.is_struck).count() as u64
    };
    let is_claimed = |position: &usize| {
        !cells[*position].is_struck && entries.contains(&(node, index(*position)))
    };
    let is_named = |position: &usize| run.names_at(node, &texts[*position]);
    let is_deletion_told = entries.is_empty() && run.explanation.nodes.first() == Some(&node);
    let hidden = |count: u64| if count == 0 { "" } else { "…" };
    let ends = |first, end: usize| [before + first as u64, (cells.len() - end) as u64].map(hidden);
    let extent = |first: usize, end: usize| {
        let counts = ends(first, end).map(|text| Font::SMALL.width(text));
        (first..end).map(|it| width(it) + CELL_GAP).sum::<f32>() + counts[0] + counts[1] + CELL_GAP
    };
    let explained = (0..cells.len()).rfind(|position| is_claimed(position) || is_named(position));
    let needed = explained.or(cells.len().checked_sub(1))?;
    let end = (needed + 1..=cells.len()).rfind(|end| extent(needed, *end) <= strip.size().x)?;
    let first = (0..=needed).find(|first| extent(*first, end) <= strip.size().x)?;
    let whole = Rect::around(strip.centre(), Point::new(extent(first, end), strip.size().y));
    let ([earlier, later], y) = (ends(first, end), strip.centre().y);
    let canvas = &mut *drawing.canvas;
    canvas.text(Point::new(whole.left, y), Align::Left, earlier, Font::SMALL, Colour::Soft);
    canvas.text(Point::new(whole.right, y), Align::Right, later, Font::SMALL, Colour::Soft);
    let mut left = whole.left + Font::SMALL.width(earlier) + CELL_GAP;
    for position in first..end {
        let (cell, rect) =
            (&cells[position], Rect { left, right: left + width(position), ..strip });
        let colour = colour_or_soft(cell.tint);
        canvas.boxed(rect, 4.0, paint(colour, cell.filled).dashed_if(!cell.filled));
        let ink = if cell.filled { Colour::Paper } else { colour };
        canvas.text(rect.centre(), Align::Middle, &texts[position], font, ink);
        if cell.is_struck {
            let [_, top_right, _, bottom_left] = rect.grown(-2.0).corners();
            canvas.path([bottom_left, top_right], Paint::line(Colour::Warning, 1.8));
        }
        if is_claimed(&position) || (cell.is_struck && is_deletion_told) {
            drawing.drawn.claimed.push(rect);
        }
        left = rect.right + CELL_GAP;
    }
    canvas.taken.push(whole);
    Some(whole)
}
