//! From times to pixels, to scale.

use super::drawing::{Drawing, Id, Role};
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use faultline_kernel::{Span, Time};

/// The least distance between two labels.
const LABEL_PITCH_MIN: f32 = 80.0;

/// A stretch of time across an area. It may begin before the run does.
pub(super) struct TimeAxis {
    pub(super) area: Rect,
    pub(super) until: Time,
    pub(super) length: Span,
}

impl TimeAxis {
    /// A time before the stretch is to the left of the area.
    pub(super) fn x(&self, time: Time) -> f32 {
        let share = float(self.until.0.saturating_sub(time.0)) / float(self.length.0.max(1));
        self.area.right - self.area.size().x * share
    }

    /// The line down the area at a time.
    pub(super) fn line(&self, time: Time) -> [Point; 2] {
        [self.area.top, self.area.bottom].map(|y| Point::new(self.x(time), y))
    }

    /// Lines at round times, with their labels below the area. They are at least `tick_min` apart.
    pub(super) fn draw(&self, drawing: &mut Drawing, label: fn(Time) -> String, tick_min: Span) {
        let labels_max = ((self.area.size().x / LABEL_PITCH_MIN) as u64).max(1);
        let mut steps = (0..19).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
        let least = self.length.0.div_ceil(labels_max).max(tick_min.0);
        let step = steps.find(|it| *it >= least).unwrap_or(u64::MAX);
        let first = self.until.0.saturating_sub(self.length.0).div_ceil(step);
        let bounds = Rect::at(Point::default(), drawing.size());
        let canvas = drawing.begin(Role::Axis, Id::None);
        for time in (first..=self.until.0 / step).map(|count| Time(count * step)) {
            let ([head, foot], text) = (self.line(time), label(time));
            canvas.path([head, foot], Paint::line(Colour::Rule, 1.0));
            let place = Rect::around(foot + Point::new(0.0, 13.0), Font::SMALL.measure(&text));
            let centre = place.moved_into(bounds).centre();
            canvas.text(centre, Align::Middle, &text, Font::SMALL, Colour::Soft);
        }
    }
}
