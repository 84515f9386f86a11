//! A log beside its disc. Its cells keep their size, and a long log slides through a fixed window.

use super::chips::{self, Chip};
use super::node::{DiscLines, NodeDrawing};
use super::rows;
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{CardPart, Colour};
use faultline_kernel::illustration::{Cell, Content};
use std::ops::Range;

const GAP: f32 = 3.0;
/// The width of a usual cell, in sizes of its font.
const CELL_WIDTH: f32 = 2.75;
/// The share of the window that is left to an entry that is too long for it.
const SHORTENED_SHARE: f32 = 0.4;
/// The width of the sign for the entries that are out of sight.
const ELLIPSIS: f32 = 13.0;

/// The space of a log.
#[derive(Clone, Copy)]
pub(super) struct Window {
    pub(super) strip: Rect,
    /// 1 if it has a line for its indexes below it, and -1 if above.
    pub(super) indexes: Option<f32>,
}

/// A cell with its index and its width.
struct Entry {
    chip: Chip,
    index: u64,
    width: f32,
}

/// Draws the log in the row with this index.
pub(super) fn draw(drawing: &mut NodeDrawing<'_>, index: usize, window: Window) {
    let NodeDrawing { run, node, card, .. } = *drawing;
    let Content::Log(cells, before) = &card.rows[index].content else { return };
    let font = Font { size: (window.strip.size().y / 2.0 + 1.0).floor().max(12.0), is_bold: true };
    let has_slots = run.illustration.graph.as_ref().is_some_and(|graph| graph.has_indexed_logs);
    let slot = if has_slots { CELL_WIDTH * font.size } else { 0.0 };
    let mut entries = entries(drawing, cells, *before, slot, window.strip.size(), font);
    // What was deleted is pushed out to the line of the indexes, if there is one.
    let is_pushed_out = |entry: &mut Entry| entry.chip.is_struck && window.indexes.is_some();
    let deleted = Vec::from_iter(entries.extract_if(.., is_pushed_out));
    if has_slots {
        keep_one_for_each_index(&mut entries);
    }
    let has_earlier = cells.first().is_some_and(|first| !first.covers_earlier) && *before > 0;
    let Some(shown) = in_sight(drawing, &entries, has_earlier, slot, window.strip) else { return };
    let [earlier, later] = [has_earlier || shown.start > 0, shown.end < entries.len()];
    let mut whole = window.strip;
    if !has_slots {
        let width = extent(&entries, &shown, has_earlier);
        whole = Rect::around(whole.centre(), Point::new(width, whole.size().y));
    }
    let mut strip =
        Strip { drawing, whole, left: whole.left, font, indexes: window.indexes, deleted };
    strip.ellipsis(earlier, "earlier");
    entries[shown].iter().for_each(|entry| strip.entry(entry));
    strip.ellipsis(later, "later");
    let mut next = entries.iter().rfind(|it| !it.chip.is_struck).map_or(*before, |it| it.index) + 1;
    while has_slots && !later && strip.left + slot <= whole.right + 0.5 {
        strip.slot(next, slot);
        next += 1;
    }
    drawing.canvas.taken.push(whole);
    drawing.drawn.rows.push(index);
    if rows::is_claimed(run, node.id, &card.rows[index]) {
        drawing.drawn.claimed.push(whole);
    }
}

/// A deleted entry stands before the one that has replaced it, and has the same index.
fn entries(
    drawing: &NodeDrawing<'_>,
    cells: &[Cell],
    before: u64,
    least: f32,
    window: Point,
    font: Font,
) -> Vec<Entry> {
    let (mut kept, mut deleted) = (before, 0);
    let entry = |cell: &Cell| {
        let index = if cell.is_struck { kept.max(deleted) + 1 } else { kept + 1 };
        *(if cell.is_struck { &mut deleted } else { &mut kept }) = index;
        let mut chip = Chip::of(drawing.run, cell);
        chip.id.get_or_insert(index);
        // An entry that is too long for the window, such as a list of servers, loses its end.
        if chip.width(font, window.y) > window.x - 2.0 * ELLIPSIS {
            chip.text = rows::shortened(chip.text, font, window.x * SHORTENED_SHARE);
        }
        let least = if chip.text.is_empty() { 0.0 } else { least };
        Entry { width: chip.width(font, window.y).max(least), chip, index }
    };
    cells.iter().map(entry).collect()
}

/// In a row of slots, a deleted entry gives way to its successor, which would otherwise seem to
/// have the next index.
fn keep_one_for_each_index(entries: &mut Vec<Entry>) {
    let mut deleted = Vec::from_iter(entries.extract_if(.., |entry| entry.chip.is_struck));
    deleted.retain(|old| entries.last().is_none_or(|last| last.index < old.index));
    entries.append(&mut deleted);
}

fn extent(entries: &[Entry], range: &Range<usize>, has_earlier: bool) -> f32 {
    let ends = [has_earlier || range.start > 0, range.end < entries.len()];
    let ends: f32 = ends.map(|is_cut| if is_cut { ELLIPSIS } else { 0.0 }).iter().sum();
    entries[range.clone()].iter().map(|entry| entry.width + GAP).sum::<f32>() + ends - GAP
}

/// The last entries that fit, or those up to the one that is explained. A slot stays free for the
/// next entry, unless the window would then have fewer than two.
fn in_sight(
    drawing: &NodeDrawing<'_>,
    entries: &[Entry],
    has_earlier: bool,
    slot: f32,
    strip: Rect,
) -> Option<Range<usize>> {
    let (run, node) = (drawing.run, drawing.node.id);
    let Some(last) = entries.len().checked_sub(1) else { return (slot > 0.0).then_some(0..0) };
    let is_explained = |it: &Entry| is_claimed(drawing, it) || run.names_at(node, &it.chip.text);
    let needed = entries.iter().rposition(is_explained).unwrap_or(last);
    let fits = |range: Range<usize>, spare: f32| {
        extent(entries, &range, has_earlier) + spare <= strip.size().x + 0.5
    };
    let end = (needed + 1..=entries.len()).rfind(|end| fits(needed..*end, 0.0))?;
    let first = |spare: f32| (0..=needed).find(|first| fits(*first..end, spare));
    let with_slot = first(slot + GAP).filter(|first| *first == 0 || end - first > 2);
    Some(with_slot.or(first(0.0))?..end)
}

fn is_claimed(drawing: &NodeDrawing<'_>, entry: &Entry) -> bool {
    let (explanation, node) = (&drawing.run.explanation, drawing.node.id);
    if entry.chip.is_struck {
        return explanation.entries.is_empty() && explanation.nodes.first() == Some(&node);
    }
    explanation.entries.contains(&(node, entry.index))
}

/// A log that is being drawn from left to right.
struct Strip<'a, 'b> {
    drawing: &'a mut NodeDrawing<'b>,
    whole: Rect,
    left: f32,
    font: Font,
    indexes: Option<f32>,
    deleted: Vec<Entry>,
}

impl Strip<'_, '_> {
    fn key(&self, kind: &str) -> Key {
        Key::at(self.drawing.node.id, "log").and_text(kind)
    }

    fn take(&mut self, width: f32) -> Rect {
        let rect = Rect { left: self.left, right: self.left + width, ..self.whole };
        self.left = rect.right + GAP;
        rect
    }

    fn ellipsis(&mut self, is_needed: bool, kind: &str) {
        if is_needed {
            let (middle, key) = (self.take(ELLIPSIS - GAP).centre(), self.key(kind));
            self.drawing.canvas.piece(Piece::new(key));
            self.drawing.canvas.text(middle, Align::Middle, "…", Font::SMALL, Colour::Soft);
        }
    }

    fn entry(&mut self, entry: &Entry) {
        let rect = self.take(entry.width);
        self.chip(entry, rect, self.font);
        if !entry.chip.is_struck {
            self.index(entry.index, rect);
        }
    }

    fn slot(&mut self, index: u64, width: f32) {
        let (rect, key) = (self.take(width), self.key("slot").and(index));
        self.drawing.canvas.piece(Piece::at(self.drawing.node.id, key));
        chips::draw_slot(self.drawing.canvas, rect);
        self.index(index, rect);
    }

    fn chip(&mut self, entry: &Entry, rect: Rect, font: Font) {
        let canvas = &mut *self.drawing.canvas;
        entry.chip.piece_at(self.drawing.node.id).into_iter().for_each(|it| canvas.piece(it));
        entry.chip.draw(canvas, rect, font);
        if is_claimed(self.drawing, entry) {
            self.drawing.drawn.claimed.push(rect);
        }
    }

    /// Writes the index of a cell, or in its place what was deleted there.
    fn index(&mut self, index: u64, cell: Rect) {
        let Some(side) = self.indexes else { return };
        let distance = f32::midpoint(cell.size().y, DiscLines::INDEXES) + 1.5;
        let middle = cell.centre() + Point::new(0.0, side * distance);
        let (text, key) = (index.to_string(), self.key("index").and(index));
        let deleted = self.deleted.iter().position(|entry| entry.index == index);
        let deleted = deleted.map(|position| self.deleted.swap_remove(position));
        let width = deleted.as_ref().map_or(Font::SMALL.width(&text), |entry| {
            entry.chip.width(Font::SMALL_BOLD, DiscLines::INDEXES)
        });
        // A trail that is wider than its cell keeps off the index before it.
        let shift = Point::new((width - cell.size().x).max(0.0) / 2.0, 0.0);
        let middle = if deleted.is_some() { middle + shift } else { middle };
        let rect = Rect::around(middle, Point::new(width, DiscLines::INDEXES));
        // The trail of a long entry takes the space of its neighbours' indexes.
        if self.drawing.canvas.taken.iter().any(|taken| taken.gap_to(rect) < 0.0) {
            return;
        }
        self.drawing.canvas.taken.push(rect);
        match deleted {
            Some(entry) => self.chip(&entry, rect, Font::SMALL_BOLD),
            None => {
                self.drawing.canvas.part(CardPart::Index, rect);
                self.drawing.canvas.piece(Piece::new(key));
                self.drawing.canvas.text(middle, Align::Middle, &text, Font::SMALL, Colour::Soft);
            }
        }
    }
}
