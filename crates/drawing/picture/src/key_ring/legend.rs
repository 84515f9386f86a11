//! The words about a key ring as a whole: what is going on, and what its parts mean.

use super::{Stage, arcs, chords, keys};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject, colour_of};
use crate::base::text_block::TextBlock;
use crate::cells::SmallBox;
use crate::graph::routes::Route;
use crate::signs;
use faultline_kernel::illustration::{RingPart, Trail};

/// The height of a line of the legend, and the width of its sample.
const LINE_HEIGHT: f32 = 19.0;
const SAMPLE_WIDTH: f32 = 30.0;
/// The size of the first line in the middle, the best first.
const HEADLINE_SIZES: [f32; 2] = [18.0, 14.0];
/// Where the lines in the middle may stand, in radii from the centre, the best first.
const CENTRES: [[f32; 2]; 11] = [
    [0., 0.],
    [0., -0.25],
    [0., 0.25],
    [0.4, 0.],
    [-0.4, 0.],
    [0.35, 0.35],
    [-0.35, 0.35],
    [0.3, -0.3],
    [-0.3, -0.3],
    [0., 0.5],
    [0., -0.5],
];

impl Stage<'_> {
    /// The first phrases of the middle as lines.
    fn headlines(&self, count: usize, size: f32, width: f32) -> TextBlock {
        let (mut block, mut font) = (TextBlock::default(), Font { size, is_bold: true });
        for phrase in &self.ring.centre[..count] {
            block.add(font.wrap(&self.run.say(phrase), width), font, Colour::Ink);
            font = Font { size: (size - 4.0).max(12.0), is_bold: false };
        }
        block
    }

    /// The lines stand in the column beside the ring if there is one, and else in its middle, where
    /// they hide the fewest chords. Where keys leave too little space, only the first are written.
    /// Returns where the column is still free.
    pub(super) fn draw_centre(&self, canvas: &mut Canvas, chords: &[(&Trail, Route)]) -> f32 {
        let column = self.column.filter(|_| !self.has_others || self.ring.has_nodes_within);
        let mut top = self.column.map_or(0.0, |it| it.top);
        let wrapped = |count: usize, size: f32, share: f32| {
            let width = column.map_or(share * self.circle.radius, |it| it.size().x - 6.0);
            let lines = self.headlines(count, size, width);
            let size = lines.size() + Point::new(6.0, 6.0);
            let corner = column.map(|column| Rect::at(column.corners()[0], size));
            let centres =
                CENTRES.map(|[x, y]| self.circle.centre + Point::new(x, y) * self.circle.radius);
            let rects = corner.into_iter().chain(centres.map(|centre| Rect::around(centre, size)));
            let free = rects.filter(|rect| self.has_space(canvas, *rect));
            Some((count, lines, free.min_by_key(|rect| chords::crossing(chords, *rect))?))
        };
        let [large, small] = HEADLINE_SIZES;
        // Large letters in the middle would hide the routes of a ring with successors.
        let has_large =
            column.is_some() || (self.circle.radius >= 140.0 && self.ring.rim.is_empty());
        let forms = [(large, 1.3), (small, 1.2), (small, 0.7)];
        let forms = &forms[usize::from(!has_large)..];
        let mut counts = (1..=self.ring.centre.len()).rev();
        let found = counts.find_map(|count| forms.iter().find_map(|it| wrapped(count, it.0, it.1)));
        let left_out = &self.ring.centre[found.as_ref().map_or(0, |it| it.0)..];
        canvas.picture.left_out.extend(left_out.iter().map(|phrase| self.run.say(phrase)));
        if let Some((_, lines, rect)) = found {
            canvas.begin(Subject::Figure);
            if chords::crossing(chords, rect) > 0 {
                canvas.boxed(rect, 8.0, Paint::area(Colour::Paper));
            }
            lines.write(canvas, rect.centre());
            canvas.taken.push(rect);
            if column.is_some_and(|it| it.contains(rect.centre())) {
                top = rect.bottom + 12.0;
            }
        }
        top
    }

    /// The legend is in the lower left corner. A line stays blank while the ring lacks its part.
    /// Returns its upper edge.
    pub(super) fn draw_legend(&self, canvas: &mut Canvas) -> f32 {
        let meanings: Vec<String> = self.ring.legend.iter().map(|it| self.run.say(&it.1)).collect();
        let widest = meanings.iter().map(|it| Font::SMALL.width(it)).fold(0.0, f32::max);
        let size = Point::new(SAMPLE_WIDTH + 8.0 + widest, float(meanings.len()) * LINE_HEIGHT);
        let rect = Rect::at(Point::new(self.area.left, self.area.bottom - size.y), size);
        if meanings.is_empty() || !self.has_space(canvas, rect) {
            canvas.picture.left_out.extend(meanings);
            return self.area.bottom;
        }
        canvas.begin(Subject::Legend);
        for (line, ((part, _), meaning)) in self.ring.legend.iter().zip(&meanings).enumerate() {
            let start = Point::new(rect.left, rect.top + (float(line) + 0.5) * LINE_HEIGHT);
            if self.draw_sample(canvas, *part, start).is_some() {
                let start = start + Point::new(SAMPLE_WIDTH + 8.0, 0.0);
                canvas.text(start, Align::Left, meaning, Font::SMALL, Colour::Soft);
            }
        }
        canvas.taken.push(rect);
        rect.top
    }

    /// Draws a small likeness of a part, if the ring has one.
    fn draw_sample(&self, canvas: &mut Canvas, part: RingPart, start: Point) -> Option<()> {
        let (ring, end) = (self.ring, start + Point::new(SAMPLE_WIDTH, 0.0));
        let middle = start.towards(end, 0.5);
        let arrow = match part {
            RingPart::Arc => {
                let colour = colour_of(ring.arcs.first()?.tint).unwrap_or(Colour::Soft);
                let band = Rect::around(middle, Point::new(SAMPLE_WIDTH - 2.0, 8.0));
                arcs::pale(canvas, &band.corners(), colour);
                canvas.disc(end - Point::new(7.0, 0.0), 7.0, Paint::area(colour));
                return Some(());
            }
            RingPart::Key | RingPart::HollowKey => {
                let key = ring.keys.iter().find(|it| it.cell.filled == (part == RingPart::Key))?;
                let paint = keys::paint(&SmallBox::of(self.run, &key.cell));
                canvas.boxed(Rect::around(middle, Point::new(16.0, 15.0)), 4.0, paint);
                return Some(());
            }
            RingPart::Down => {
                canvas.disc(middle, 8.0, Paint::outline(Colour::Warning, 1.5).dashed_if(true));
                return Some(());
            }
            RingPart::Rim => ring.rim.first()?,
            RingPart::Chord => ring.chords.iter().find(|it| chords::is_news(it))?,
            RingPart::WeakChord => ring.chords.iter().find(|it| it.is_weak)?,
        };
        let paint = chords::paint(arrow);
        match chords::is_in_vain(arrow) {
            true => signs::lost_message(
                canvas,
                &[start, end - Point::new(5.0, 0.0)],
                signs::LOSS_RADIUS,
                paint,
            ),
            false => canvas.arrow(&[start, end], paint),
        }
        Some(())
    }
}
