//! What charts, histograms and bars share: the title, the end of an axis, and labels on lines.

use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint};
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::Phrase;

/// Writes the title of a figure, and returns the space below it, of at most this height.
pub(super) fn titled(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    title: &Phrase,
    area: Rect,
    height_max: f32,
) -> Rect {
    let size = Point::new(area.size().x, area.size().y.min(height_max));
    let area = Rect::around(area.centre(), size);
    canvas.title(&run.say(title), area);
    Rect { top: area.top + 22.0, ..area }
}

/// The least of 1, 2, 3, 4, 6, 8, 10, 20 and so on that is not below a number.
pub(super) fn round_up(number: u64) -> u64 {
    let steps = (0..19).flat_map(|power| [1, 2, 3, 4, 6, 8].map(|it| it * 10_u64.pow(power)));
    steps.into_iter().find(|step| *step >= number).unwrap_or(u64::MAX)
}

/// The labels in an area. They are placed in the order of their importance, and written last, so
/// that no line leads through one.
pub(super) struct Labels {
    area: Rect,
    placed: Vec<(Rect, String, Font, Colour)>,
}

impl Labels {
    pub(super) fn within(area: Rect) -> Self {
        Self { area, placed: Vec::new() }
    }

    /// Gives a text the first of these centres that is free, and returns its place. If there is
    /// none, it counts as left out.
    pub(super) fn place(
        &mut self,
        canvas: &mut Canvas,
        (text, font, colour): (String, Font, Colour),
        centres: &[Point],
    ) -> Option<Rect> {
        let size = font.measure(&text);
        let mut rects = centres.iter().map(|it| Rect::around(*it, size).moved_into(self.area));
        let is_free = |rect: &Rect| {
            let wider = Rect { left: rect.left - 6.0, right: rect.right + 6.0, ..*rect };
            self.placed.iter().all(|other| other.0.gap_to(wider) >= 0.0)
        };
        let found = rects.find(is_free).filter(|rect| self.area.grown(0.5).encloses(*rect));
        match found {
            Some(rect) => self.placed.push((rect, text, font, colour)),
            None => canvas.picture.left_out.push(text),
        }
        found
    }

    pub(super) fn write(self, canvas: &mut Canvas) {
        for (rect, text, font, colour) in self.placed {
            canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
            canvas.text(rect.centre(), Align::Middle, &text, font, colour);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_gives_way_to_earlier_ones_and_is_left_out_if_no_place_is_free() {
        let mut canvas = Canvas::default();
        let mut labels = Labels::within(Rect::at(Point::default(), Point::new(100.0, 100.0)));
        let centres = [Point::new(50.0, 20.0), Point::new(50.0, 60.0)];
        let heights = ["one", "two", "three"].map(|text| {
            let label = (text.to_owned(), Font::SMALL, Colour::Ink);
            labels.place(&mut canvas, label, &centres).map(|rect| rect.centre().y)
        });
        assert_eq!(heights, [Some(20.0), Some(60.0), None]);
        assert_eq!(canvas.picture.left_out, ["three"]);
    }
}
