//! The rows of a node, in its box or beside its disc: a label, and what the node holds.

use super::chips::{self, Chip};
use super::node::NodeDrawing;
use super::{quorums, rings, short_rows, tubes};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{CardPart, Colour, Paint, colour_of};
use crate::cells::{CELL_HEIGHT, SmallBox, strike};
use crate::input::scene::{Condition, SceneNode};
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::illustration::{Card, Cell, Content, Row};
use faultline_kernel::{NodeId, StoredIn, VoteCount};

/// So many cells are listed in a text, and drawn in a row.
const LISTED_CELLS_MAX: usize = 4;
const DRAWN_CELLS_MAX: usize = 16;
/// The least width of a bar, or of the tube of a queue.
const BAR_WIDTH_MIN: f32 = 34.0;
const SLOT_WIDTH: f32 = 56.0;
/// The width of the ring of a timer, and of the sign of the disk with its gap.
const RING_WIDTH: f32 = 14.0;
const DISK_SIGN_WIDTH: f32 = 16.0;
/// The gap between a label and its value.
const GAP: f32 = 3.0;
/// Below this share, a bar warns that it is about to run out.
const LITTLE_LEFT: f32 = 0.25;

/// Lines that are written from the top.
pub(super) struct Lines {
    /// The middle of the next line, without a height.
    pub(super) next: Rect,
    pub(super) left: usize,
    pub(super) font: f32,
}

impl Lines {
    pub(super) fn take(&mut self) -> Rect {
        let (line, below) = (self.next, self.next.top + pitch(self.font));
        (self.next.top, self.next.bottom, self.left) = (below, below, self.left - 1);
        line
    }
}

/// The height of a line in a box.
pub(super) fn pitch(font: f32) -> f32 {
    font + 7.0
}

/// Whether a crash has taken the value of a row.
fn is_lost(row: &Row, node: &SceneNode) -> bool {
    node.condition == Condition::Down && row.stored_in != StoredIn::Disk
}

/// Whether the value of a row has survived a crash.
fn is_kept(row: &Row, node: &SceneNode) -> bool {
    node.condition == Condition::Down && row.stored_in == StoredIn::Disk
}

/// Whether a row has anything to say. A crashed node has only its disk.
pub(super) fn has_content(row: &Row, node: &SceneNode) -> bool {
    match row.content {
        Content::Nothing => false,
        Content::Timer => !node.countdowns.is_empty(),
        _ => !is_lost(row, node),
    }
}

/// The rows that are shown without being asked for, each with its index.
pub(super) fn main<'a>(
    card: &'a Card,
    node: &'a SceneNode,
) -> impl Iterator<Item = (usize, &'a Row)> {
    card.rows.iter().enumerate().filter(|(_, row)| !row.is_detail && has_content(row, node))
}

/// The indexes of the rows for so many lines of a box. If they suffice, a crashed
/// node also says what it has lost.
pub(super) fn in_lines(run: &ShownRun<'_>, node: &SceneNode, lines: usize) -> Vec<usize> {
    let card = run.card(node.id);
    let had_value =
        |row: &Row| !matches!(row.content, Content::Nothing | Content::Blank | Content::Timer);
    let with_lost = card.rows.iter().enumerate().filter(|(_, row)| {
        !(row.is_detail || quorums::has_row(run, row))
            && (has_content(row, node) || (is_lost(row, node) && had_value(row)))
    });
    let with_lost: Vec<usize> = with_lost.map(|(index, _)| index).collect();
    if with_lost.len() <= lines {
        return with_lost;
    }
    main(card, node).filter(|it| !quorums::has_row(run, it.1)).map(|(index, _)| index).collect()
}

/// Whether a row shows a field that the sentence claims.
pub(super) fn is_claimed(run: &ShownRun<'_>, node: NodeId, row: &Row) -> bool {
    run.explanation.fields.iter().any(|(owner, id, _)| *owner == node && row.fields.contains(id))
}

/// The value of a row as a text, with its colour. A timer has none.
pub(super) fn value(run: &ShownRun<'_>, node: &SceneNode, row: &Row) -> (String, Colour) {
    match &row.content {
        Content::Blank | Content::Timer => (String::new(), Colour::Soft),
        _ if is_lost(row, node) => (run.plain("picture-lost"), Colour::Soft),
        Content::Words(words, tint) => match colour_of(*tint) {
            Some(Colour::Quiet) => (run.say(words), Colour::Soft),
            colour => (run.say(words), colour.unwrap_or(Colour::Ink)),
        },
        Content::Votes(votes) => count_of_votes(run, node.id, votes, |_| true),
        Content::Meter(part, whole, _) => {
            let arguments = [("count", (*part).into()), ("whole", (*whole).into())];
            (run.shared("picture-count", &arguments), Colour::Ink)
        }
        Content::Cells(cells, more) | Content::Log(cells, more) => {
            let is_log = matches!(row.content, Content::Log(..));
            let skipped = if is_log { cells.len().saturating_sub(LISTED_CELLS_MAX) } else { 0 };
            let listed = cells.iter().skip(skipped).take(LISTED_CELLS_MAX);
            let mut texts: Vec<String> = listed.map(|cell| run.say(&cell.text)).collect();
            match *more + (cells.len() - texts.len()) as u64 {
                0 if texts.is_empty() => return (run.plain("picture-none"), Colour::Soft),
                0 => {}
                rest => texts.insert(if is_log { 0 } else { texts.len() }, format!("+{rest}")),
            }
            (run.labelled_list(&texts), Colour::Ink)
        }
        Content::Slot(Some(cell)) => {
            (run.say(&cell.text), colour_of(cell.tint).unwrap_or(Colour::Ink))
        }
        Content::Slot(None) => {
            let own = run.say_if_known(&[run.protocol.id, "picture", "nothing"], &[]);
            (own.unwrap_or_else(|| run.plain("picture-none")), Colour::Soft)
        }
        Content::Dots(tints, more) => ((tints.len() as u64 + more).to_string(), Colour::Ink),
        _ => (String::new(), Colour::Soft),
    }
}

/// “2 of 5”, and until they are enough, how many are needed if that fits. A step can point at
/// any wording by both labels.
pub(super) fn count_of_votes(
    run: &ShownRun<'_>,
    node: NodeId,
    votes: &VoteCount,
    fits: impl Fn(&str) -> bool,
) -> (String, Colour) {
    let is_enough = votes.yes.len() >= votes.enough as usize;
    let arguments = [
        ("count", votes.yes.len().into()),
        ("whole", u64::from(votes.of).into()),
        ("needed", u64::from(votes.enough).into()),
    ];
    let count = run.shared("picture-count", &arguments);
    // A step that is about the node has time for all three numbers.
    let all = [("count", count.clone().into()), arguments[2].clone()];
    let is_subject = run.targets().any(|it| it.part == Part::Node(node));
    let numbers = if is_subject { &all[..] } else { &arguments[..] };
    let wordings: &[&str] = if is_enough { &[] } else { &["picture-needs", "picture-needs-short"] };
    let text =
        wordings.iter().map(|id| run.shared(id, numbers)).find(|it| fits(it)).unwrap_or(count);
    run.note("needs", &arguments, &text);
    run.note("count", &arguments, &text);
    (text, if is_enough { Colour::Good } else { Colour::Ink })
}

pub(super) fn share(part: u64, whole: u64) -> f32 {
    float(part) / float(whole.max(1))
}

/// As much of a text as fits. The names and log lines of a trail can have any length.
pub(super) fn shortened(mut text: String, font: Font, width: f32) -> String {
    if font.width(&text) > width {
        while text.pop().is_some() && font.width(&text) + font.width("…") > width {}
        text.push('…');
    }
    text
}

/// The least and the best width of what a row shows as a picture instead of a text.
fn picture_widths(run: &ShownRun<'_>, node: &SceneNode, row: &Row) -> Option<[f32; 2]> {
    match &row.content {
        _ if is_lost(row, node) => None,
        Content::Cells(cells, more) | Content::Log(cells, more) if !cells.is_empty() => {
            let first = cells.iter().take(DRAWN_CELLS_MAX);
            let widths: Vec<f32> =
                first.map(|cell| SmallBox::of(run, cell).size().x + 2.0).collect();
            let count = if cells.len() > 1 || *more > 0 { 16.0 } else { 0.0 };
            let rest = if *more > 0 { 22.0 } else { 0.0 };
            let widest = widths.iter().copied().fold(0.0, f32::max);
            Some([widest + count, widths.iter().sum::<f32>() + rest])
        }
        Content::Slot(Some(cell)) => Some([SmallBox::of(run, cell).size().x + 2.0; 2]),
        // A step that names the word for an empty slot gets that word.
        Content::Slot(None) if !run.names_at(node.id, &value(run, node, row).0) => {
            Some([BAR_WIDTH_MIN, SLOT_WIDTH])
        }
        Content::Timer => Some([RING_WIDTH; 2]),
        Content::Meter(..) => Some([BAR_WIDTH_MIN, 2.0 * BAR_WIDTH_MIN]),
        _ => None,
    }
}

/// The width in which all of a row has space.
pub(super) fn width(run: &ShownRun<'_>, node: &SceneNode, row: &Row, font: f32) -> f32 {
    let (label, (value, colour)) = (run.say(&row.label), value(run, node, row));
    let text = || Font { size: font, is_bold: colour != Colour::Soft }.width(&value);
    let value = picture_widths(run, node, row).map_or_else(text, |[least, best]| least.max(best));
    let gap = if label.is_empty() { 0.0 } else { GAP + 2.0 };
    let sign = if is_kept(row, node) { DISK_SIGN_WIDTH } else { 0.0 };
    sign + Font { size: font, is_bold: false }.width(&label) + gap + value + 0.1
}

/// Draws the row with this index, and returns its space. The value matters more than its label,
/// which goes above it if they cannot share a line.
pub(super) fn draw(
    drawing: &mut NodeDrawing<'_>,
    index: usize,
    lines: &mut Lines,
    has_spare_line: bool,
) -> Option<Rect> {
    let NodeDrawing { run, node, card, .. } = *drawing;
    let (row, first, canvas) = (&card.rows[index], lines.next, &mut *drawing.canvas);
    let is_long = width(run, node, row, lines.font) - 2.0 > first.size().x;
    let short = is_long.then(|| short_rows::shorten(run, row));
    let row = short.as_ref().unwrap_or(row);
    let [plain, bold] = [false, true].map(|is_bold| Font { size: lines.font, is_bold });
    let (label, (mut value, colour)) = (run.say(&row.label), value(run, node, row));
    let beside_label = first.size().x - plain.width(&label) - GAP;
    if let Content::Votes(votes) = &row.content
        && bold.width(&value) > beside_label
    {
        value = count_of_votes(run, node.id, votes, |text| plain.width(text) <= beside_label).0;
    }
    // Thin letters are narrower, and may keep the label.
    let loses_label = plain.width(&value) <= beside_label && bold.width(&value) > beside_label;
    let is_bold = colour != Colour::Soft && bold.width(&value) <= first.size().x && !loses_label;
    let font = if is_bold { bold } else { plain };
    let is_claimed = is_claimed(run, node.id, row);
    if matches!(row.content, Content::Words(..))
        && !is_claimed
        && !canvas.fits(&value, font, first.size().x)
    {
        value = shortened(value, font, first.size().x);
    }
    let picture = picture_widths(run, node, row);
    let needed = picture.map_or_else(|| font.width(&value), |[least, _]| least);
    if needed > first.size().x {
        canvas.picture.left_out.push(value);
        return None;
    }
    let (mut rest, key) = (lines.take(), key(node.id, row, &label));
    canvas.piece(Piece::held_by(node.id, key));
    let taken = if has_spare_line || needed == 0.0 { 0.0 } else { needed + GAP };
    if !label.is_empty() && canvas.fits(&label, plain, first.size().x - taken) {
        if is_kept(row, node) && needed + DISK_SIGN_WIDTH <= beside_label {
            draw_disk_sign(canvas, Point::new(rest.left + 6.0, rest.top));
            rest.left += DISK_SIGN_WIDTH;
        }
        canvas.text(rest.corners()[0], Align::Left, &label, plain, Colour::Soft);
        rest.left += plain.width(&label) + GAP;
        if needed > beside_label && has_spare_line {
            rest = lines.take();
        }
    }
    let half = pitch(font.size) / 2.0 - 1.5;
    let whole = Rect { top: first.top - half, bottom: rest.top + half, ..first.grown(1.0) };
    let is_text = is_lost(row, node) || !draw_picture(drawing, row, key, [rest, whole]);
    let canvas = &mut *drawing.canvas;
    if is_text {
        let (at, align) = if label.is_empty() { (0, Align::Left) } else { (1, Align::Right) };
        canvas.text(rest.corners()[at], align, &value, font, colour);
    }
    if let Some([part, all]) = row.bar.filter(|_| !is_lost(row, node)) {
        canvas.piece(Piece::new(key.and_text("bar")));
        let track = Rect { top: whole.bottom - 1.0, bottom: whole.bottom + 1.5, ..first };
        draw_meter(canvas, track, share(part, all), None);
    }
    let has_entry = matches!(row.content, Content::Log(..))
        && run.explanation.entries.iter().any(|(owner, _)| *owner == node.id);
    if has_entry || is_claimed {
        drawing.drawn.claimed.push(whole);
    }
    drawing.drawn.rows.push(index);
    Some(whole)
}

/// A row keeps its identity when the arguments of its label change.
pub(super) fn key(node: NodeId, row: &Row, label: &str) -> Key {
    Key::at(node, "line").and_text(row.label.id.unwrap_or(label))
}

/// The sign that says why a crashed node still has a row.
fn draw_disk_sign(canvas: &mut Canvas, centre: Point) {
    canvas.sign(centre, 12.0, icondata_lu::LuHardDrive.data, Colour::Soft);
    canvas.part(CardPart::Disk, Rect::of(centre).grown(10.0));
}

/// Draws a value that is no text along a line, within the `whole` row. Returns whether it was one.
fn draw_picture(
    drawing: &mut NodeDrawing<'_>,
    row: &Row,
    key: Key,
    [line, whole]: [Rect; 2],
) -> bool {
    let canvas = &mut *drawing.canvas;
    match &row.content {
        Content::Cells(cells, more) | Content::Log(cells, more) if !cells.is_empty() => {
            let is_log = matches!(row.content, Content::Log(..));
            draw_cells(drawing, key, cells, *more, is_log, line);
        }
        Content::Slot(Some(cell)) => {
            draw_cells(drawing, key, std::slice::from_ref(cell), 0, false, line);
        }
        Content::Slot(None) if picture_widths(drawing.run, drawing.node, row).is_some() => {
            let left = (line.right - SLOT_WIDTH).max(line.left);
            let slot = Rect { left, top: line.top - 8.5, bottom: line.top + 8.5, ..line };
            canvas.piece(Piece::at(drawing.node.id, key.and_text("slot")));
            chips::draw_slot(canvas, slot);
        }
        Content::Dots(..) => tubes::draw(canvas, drawing.node, row, key, line),
        Content::Timer => {
            let circle = Rect::of(Point::new(line.right - RING_WIDTH / 2.0, line.top)).grown(6.0);
            canvas.part(CardPart::Timer, whole);
            canvas.boxed(circle, 6.0, Paint::line(Colour::Rule, 2.4));
            rings::draw(canvas, circle, drawing.node.countdowns[0].left, Colour::Soft);
        }
        Content::Meter(part, all, tint) => {
            let (left, top, bottom) = (line.left + 4.0, line.top - 3.0, line.top + 4.0);
            let track = Rect { left, top, bottom, ..line };
            draw_meter(canvas, track, share(*part, *all), colour_of(*tint));
        }
        Content::Votes(_) => {
            canvas.part(CardPart::Votes, whole);
            return false;
        }
        _ => return false,
    }
    true
}

/// A bar. Without a colour of its own, it warns when little is left.
fn draw_meter(canvas: &mut Canvas, whole: Rect, share: f32, colour: Option<Colour>) {
    let part = Rect { right: whole.left + whole.size().x * share.clamp(0.0, 1.0), ..whole };
    let colour =
        colour.unwrap_or(if share < LITTLE_LEFT { Colour::Warning } else { Colour::Quiet });
    canvas.boxed(whole, whole.size().y / 2.0, Paint::area(Colour::Rule));
    canvas.boxed(part, whole.size().y / 2.0, Paint::area(colour));
}

/// The last cells of a log or the first ones of anything else, and the number of the others.
fn draw_cells(
    drawing: &mut NodeDrawing<'_>,
    key: Key,
    cells: &[Cell],
    more: u64,
    is_log: bool,
    row: Rect,
) {
    let (run, node, canvas) = (drawing.run, drawing.node.id, &mut *drawing.canvas);
    let cells = Vec::from_iter(cells.iter().map(|cell| (SmallBox::of(run, cell), cell)));
    let shown = |count: usize| if is_log { &cells[cells.len() - count..] } else { &cells[..count] };
    let rest = |count: usize| match more + (cells.len() - count) as u64 {
        0 => String::new(),
        more => format!("+{more}"),
    };
    let width = |count: usize| {
        let boxes: f32 = shown(count).iter().map(|(cell, _)| cell.size().x + 2.0).sum();
        boxes + Font::SMALL.width(&rest(count))
    };
    let most = cells.len().min(DRAWN_CELLS_MAX);
    let Some(count) = (0..=most).rev().find(|count| width(*count) <= row.size().x) else { return };
    let (rest, mut left) = (rest(count), row.right - width(count));
    if is_log {
        canvas.text(Point::new(left, row.top), Align::Left, &rest, Font::SMALL, Colour::Soft);
        left += Font::SMALL.width(&rest) + 2.0;
    } else {
        canvas.text(Point::new(row.right, row.top), Align::Right, &rest, Font::SMALL, Colour::Soft);
        left += if rest.is_empty() { 2.0 } else { 0.0 };
    }
    let first = if is_log { more + (cells.len() - count) as u64 } else { 0 };
    for (position, (look, cell)) in (first..).zip(shown(count)) {
        let size = Point::new(look.size().x, CELL_HEIGHT - 1.0);
        let rect = Rect::at(Point::new(left, row.top - size.y / 2.0), size);
        let chip = cell.id.map(|_| Chip::of(run, cell));
        if let Some((piece, chip)) = chip.and_then(|chip| Some((chip.piece_at(node)?, chip))) {
            canvas.piece(piece);
            chip.draw(canvas, rect, Font::SMALL_BOLD);
        } else {
            canvas.piece(Piece::held_by(node, key.and(position)));
            look.draw(canvas, rect);
            if cell.is_struck {
                strike(canvas, rect);
            }
        }
        left += size.x + 2.0;
    }
}
