//! What tells the reader that the axis is uneven: a remark, and two strokes where a long time is
//! cut short.

use super::{BAND, Diagram};
use crate::base::sort::sorted_by_key;
use crate::catalogue::words::plain;
use crate::picture::canvas::{Align, Canvas};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::shapes::{Colour, Paint};
use crate::run::scenario_run::mean_latency;
use faultline_kernel::{Span, Time};

/// A narrower stretch has no space for strokes, and does not count.
const WIDTH_MIN: f32 = 14.0;
/// How many times as fast as usual the time runs in a break, and how much its speeds differ on an
/// axis that is called uneven.
const BREAK_FROM: f32 = 3.5;
const UNEVEN_FROM: f32 = 1.5;
/// A break is longer than so many latencies.
const LATENCIES_MIN: u64 = 3;

/// The time from one event to the next, and its left and right end.
#[derive(Clone, Copy)]
pub(super) struct Stretch {
    pub(super) times: [Time; 2],
    pub(super) ends: [f32; 2],
}

impl Stretch {
    fn width(&self) -> f32 {
        self.ends[1] - self.ends[0]
    }

    /// In microseconds for a pixel.
    fn speed(&self) -> f32 {
        float(self.times[1].since(self.times[0]).0) / self.width()
    }
}

/// The stretches in which the time runs much faster than on half of the axis.
fn breaks(stretches: &[Stretch], latency: Span) -> Vec<Stretch> {
    let by_speed = sorted_by_key(stretches, |it| [it.speed().to_bits().into(), 0, 0]);
    let mut rest = stretches.iter().map(Stretch::width).sum::<f32>() / 2.0;
    let usual = by_speed.iter().find(|it| {
        rest -= it.width();
        rest <= 0.0
    });
    let least = usual.map_or(f32::MAX, Stretch::speed) * BREAK_FROM;
    let is_long = |it: &Stretch| it.times[1].since(it.times[0]).0 > LATENCIES_MIN * latency.0;
    stretches.iter().filter(|it| it.speed() > least && is_long(it)).copied().collect()
}

/// Draws both on the axis. The remark stands before the axis, or behind it,
/// wherever it has the space.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let (area, foot) = (diagram.rows.area, diagram.rows.area.bottom - BAND);
    let mut stretches = diagram.axis.stretches();
    stretches.retain(|it| it.ends[1] > area.left + WIDTH_MIN && it.width() >= WIDTH_MIN);
    let breaks = breaks(&stretches, mean_latency(diagram.run.play.network()));
    for Stretch { ends, .. } in &breaks {
        let middle = Point::new(f32::midpoint(ends[0].max(area.left), ends[1]), foot);
        let (apart, slant) = (Point::new(2.5, 0.0), Point::new(2.5, -5.0));
        canvas.path([middle - slant, middle + slant], Paint::line(Colour::Paper, 5.0));
        for centre in [middle - apart, middle + apart] {
            canvas.path([centre - slant, centre + slant], Paint::line(Colour::Soft, 1.4));
        }
    }
    let speeds = || stretches.iter().map(Stretch::speed);
    if speeds().fold(0.0, f32::max) > speeds().fold(f32::MAX, f32::min) * UNEVEN_FROM {
        let (remark, now) = (plain("picture-not-to-scale"), diagram.axis.x(diagram.now));
        let size = Font::SMALL.measure(&remark);
        let at = |left: f32| Rect::at(Point::new(left, foot + 11.0 - size.y / 2.0), size);
        let places = [at(area.left - size.x - 8.0), at(area.right - size.x)];
        let is_outside = [diagram.is_alone && places[0].left >= 4.0, places[1].left >= now + 24.0];
        let free = places.into_iter().zip(is_outside).find(|it| it.1 && canvas.is_free(it.0));
        if let Some((rect, _)) = free {
            canvas.text(rect.centre(), Align::Middle, &remark, Font::SMALL, Colour::Soft);
            canvas.taken.push(rect);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_time_that_is_much_longer_than_the_others_is_a_break() {
        let stretch = |from, until| Stretch { times: [Time(from), Time(until)], ends: [0.0, 50.0] };
        let all = [stretch(0, 10), stretch(10, 30), stretch(30, 400), stretch(400, 412)];
        let found: Vec<_> = breaks(&all, Span(10)).iter().map(|it| it.times[0]).collect();
        assert_eq!(found, [Time(30)]);
        assert!(breaks(&all[..2], Span(1)).is_empty() && breaks(&all, Span(200)).is_empty());
    }
}
