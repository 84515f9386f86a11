//! A whole diagram in a given width, in as many bands as it needs.

use super::Sequence;
use super::band::{self, Band};
use super::columns::Columns;
use super::labels::{self, Bundle};
use super::positions::{INSET, Positions, Style};
use super::tags::HEIGHT;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Picture, Subject};
use crate::strip::{self, Caption, MARGIN};

/// The narrowest and the widest diagram, and the width below which it saves space.
const WIDTHS: [f32; 2] = [200.0, 4_000.0];
pub(super) const NARROW: f32 = 600.0;
/// The height that the lanes of a story share, and the least and the most space between two.
const LANES_HEIGHT: f32 = 520.0;
const PITCHES: [f32; 2] = [42.0, 64.0];
/// The space between two bands, and the least width of the captions.
pub(super) const BAND_GAP: f32 = 20.0;
const CAPTION_WIDTH_MIN: f32 = 480.0;
/// The largest share of the width that the names take, and the most in pixels.
const NAMES_SHARE: f32 = 0.28;
const NAMES_MAX: f32 = 130.0;
/// A diagram that is longer than so many bands cannot be made to fit into one.
const ONE_BAND_MAX: f32 = 1.4;
/// How often, and by how much, the arrows of crowded labels are made longer.
const WIDENINGS_MAX: usize = 3;
const WIDENING: f32 = 30.0;

/// Draws a diagram, and also returns the indexes of the bundles whose labels are crowded.
pub(super) type Draw<'a> = dyn Fn(&Positions<'_>, &[Bundle]) -> (Canvas, Vec<usize>) + 'a;

/// Lays a diagram out. Bundles whose labels are crowded get longer arrows for another try.
pub(super) fn with_space_for_labels(
    sequence: &Sequence,
    style: Style,
    band: (f32, bool),
    draw: &Draw<'_>,
) -> Canvas {
    let columns = Columns::of(sequence);
    let mut bundles = labels::bundles(sequence, &columns, style, band.0);
    let mut best: Option<(Canvas, usize)> = None;
    for _ in 0..=WIDENINGS_MAX {
        let positions = Positions::of(sequence, &columns, &bundles, style, band);
        let (canvas, crowded) = draw(&positions, &bundles);
        let flaws = crowded.len() + 2 * canvas.picture.left_out.len();
        if best.as_ref().is_none_or(|(_, fewest)| flaws < *fewest) {
            best = Some((canvas, flaws));
        }
        if crowded.is_empty() {
            break;
        }
        crowded.iter().for_each(|index| bundles[*index].extra_width += WIDENING);
    }
    best.map(|(canvas, _)| canvas).unwrap_or_default()
}

/// The names before the lanes.
pub(super) struct Names {
    pub(super) lines: Vec<Vec<String>>,
    font: Font,
    pub(super) width: f32,
}

impl Names {
    pub(super) fn of(sequence: &Sequence, style: Style, width: f32) -> Self {
        let (font, most) = (style.bold(), NAMES_MAX.min(width * NAMES_SHARE));
        let lines: Vec<_> =
            sequence.lanes.iter().map(|it| font.wrap_anywhere(&it.name, most)).collect();
        Self { width: lines.iter().map(|it| font.widest(it)).fold(0.0, f32::max), lines, font }
    }

    /// Writes that of a lane into the latest mark, from the middle of its left end.
    pub(super) fn write(&self, canvas: &mut Canvas, lane: usize, start: Point) {
        let (font, pitch) = (self.font, self.font.line_height());
        canvas.paragraph(start, Align::Left, &self.lines[lane], font, pitch, Colour::Ink);
    }

    pub(super) fn height(&self) -> f32 {
        float(self.lines.iter().map(Vec::len).max().unwrap_or(0)) * self.font.line_height()
    }
}

impl Sequence {
    /// The diagram of a story with these captions below it, no wider than `width_max`.
    #[must_use]
    pub fn with_captions(&self, captions: &[Caption], width_max: f32) -> Picture {
        let space = width_max.max(WIDTHS[0]) - 2.0 * MARGIN;
        let lay_out = |style| self.sheet(style, Point::new(space, LANES_HEIGHT), false).picture;
        let mut sheet = lay_out(if space < NARROW { Style::TIGHT } else { Style::WIDE });
        // One band is worth smaller letters.
        if (space * 0.9..space * ONE_BAND_MAX).contains(&self.length(Style::WIDE)) {
            let tight = lay_out(Style::TIGHT);
            if tight.size.y < sheet.size.y * 0.8 {
                sheet = tight;
            }
        }
        let (mut canvas, Point { x: mut width, y: height }) = (Canvas::default(), sheet.size);
        strip::paste(&mut canvas, sheet, Point::new(MARGIN, MARGIN));
        let mut bottom = MARGIN + height + BAND_GAP / 2.0;
        let footnote = |text: &String| Caption { letter: String::new(), text: text.clone() };
        let footnotes: Vec<Caption> = self.footnotes.iter().map(footnote).collect();
        for caption in captions.iter().chain(&footnotes) {
            width = width.max(CAPTION_WIDTH_MIN.min(space));
            bottom = caption.write(&mut canvas, Point::new(MARGIN, bottom), width) + 2.0;
        }
        canvas.picture.size = Point::new((width + 2.0 * MARGIN).ceil(), (bottom + MARGIN).ceil());
        canvas.picture
    }

    /// The diagram in this width. It is higher than `size` if its lanes or its length need that.
    #[must_use]
    pub fn in_panel(&self, size: Point) -> Picture {
        let size = Point::new(WIDTHS[0].max(size.x).min(WIDTHS[1]), size.y);
        let mut canvas = self.sheet(Style::WIDE, size, true);
        if canvas.picture.size.y > size.y {
            canvas = self.sheet(Style::TIGHT, size, true);
        }
        // No label is lost: one that has no space at its arrow is written below.
        let below = [std::mem::take(&mut canvas.picture.left_out), self.footnotes.clone()].concat();
        let (font, mut bottom) = (Font::SMALL, canvas.picture.size.y);
        for line in below.iter().flat_map(|text| font.wrap_anywhere(text, size.x - 2.0)) {
            bottom += font.line_height() + 2.0;
            let start = Point::new(1.0, bottom - font.line_height() / 2.0);
            canvas.begin(Subject::Legend);
            canvas.text(start, Align::Left, &line, font, Colour::Ink);
        }
        Picture { size: Point::new(size.x, bottom), ..canvas.picture }
    }

    /// Its length as one band.
    fn length(&self, style: Style) -> f32 {
        let columns = Columns::of(self);
        let bundles = labels::bundles(self, &columns, style, WIDTHS[1]);
        Positions::of(self, &columns, &bundles, style, (WIDTHS[1], false)).length
    }

    /// All bands. The lanes of each share the height of `space` if they can.
    fn sheet(&self, style: Style, space: Point, fills_width: bool) -> Canvas {
        let names = Names::of(self, style, space.x);
        let (left, nodes) = (names.width + 10.0, self.lanes.len() - self.client_lanes());
        let width = space.x - left - 1.0;
        let has_loops = self.arrows.iter().any(|it| it.from == it.to && it.from == 0);
        with_space_for_labels(self, style, (width, true), &|positions, bundles| {
            let tag = positions.tags.iter().map(|(.., tag)| tag.size.y).fold(HEIGHT, f32::max);
            let label = bundles.iter().map(|it| it.size().y).fold(0.0, f32::max);
            let pitch = (space.y / float(nodes.max(1))).floor().clamp(PITCHES[0], PITCHES[1]);
            let pitch = pitch.max(tag + label + 4.0).max(names.height() + 4.0);
            let edge = tag.max(names.height()) / 2.0 + if has_loops { 12.0 + label } else { 4.0 };
            let (heights, height) = band::heights(self, pitch, edge);
            let (mut canvas, mut crowded) = (Canvas::default(), Vec::new());
            let count = ((positions.length - 2.0 * INSET) / width).ceil().max(1.0);
            for index in 0..count as usize {
                let (top, from) = (float(index) * (height + BAND_GAP), float(index) * width);
                let length = if fills_width { width } else { width.min(positions.length - from) };
                let area = Rect::at(Point::new(left, top), Point::new(length, height));
                let heights = &heights[..];
                let band = Band { sequence: self, positions, style, area, from, pitch, heights };
                canvas.taken.clear();
                crowded.extend(band.draw(&mut canvas, bundles));
                if index > 0 {
                    band.write_continued(&mut canvas, 1.0);
                }
                for lane in 0..self.lanes.len() {
                    canvas.begin(self.subject_of_lane(lane));
                    names.write(&mut canvas, lane, Point::new(1.0, band.y(lane)));
                }
                canvas.picture.size =
                    Point::new(canvas.picture.size.x.max(area.right), area.bottom);
            }
            (canvas, crowded)
        })
    }
}
