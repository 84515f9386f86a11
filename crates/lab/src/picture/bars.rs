//! Charts of bars: how long things took, and a few numbers side by side.

use super::canvas::{Align, Canvas};
use super::chart::{round_up, titled};
use super::figure::Drawn;
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::base::sort::sorted_by_key;
use crate::catalogue::words::{self, plain, say};
use faultline_kernel::Span;
use faultline_kernel::illustration::{Bars, Histogram};

/// Into how many parts the axis of a histogram is divided.
const BINS: usize = 20;
/// The least and the best height of a bar with its gap.
const BAR_MIN: f32 = 17.0;
const BAR_BEST: f32 = 30.0;

/// What there is to say about a histogram: a word and a number each.
fn summary(run: &ViewOfRun<'_>, histogram: &Histogram) -> Vec<(String, String, Colour)> {
    let sorted = sorted_by_key(&histogram.samples, |span| [span.0, 0, 0]);
    let percentile = |(id, percent): (&str, usize)| {
        let sample = sorted.get((sorted.len() * percent).div_ceil(100).checked_sub(1)?)?;
        Some((plain(id), words::span(*sample), Colour::Ink))
    };
    // Of fewer than a hundred, the 99th percentile is the slowest.
    let high = if sorted.len() < 100 { "picture-slowest" } else { "picture-99-percent" };
    let mut lines: Vec<_> =
        [("picture-median", 50), (high, 99)].into_iter().filter_map(percentile).collect();
    let others = histogram.others.iter().filter(|(count, _)| *count > 0);
    lines.extend(others.map(|(count, what)| (run.say(what), count.to_string(), Colour::Warning)));
    lines
}

impl Drawn for Histogram {
    fn height_min(&self) -> f32 {
        116.0
    }

    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
        let area = titled(canvas, run, &self.title, area, 240.0);
        let mut next = Point::new(area.left, area.top + 7.0);
        for (word, number, colour) in summary(run, self) {
            let text = [&word, " ", &number].concat();
            let width = Font::SMALL_BOLD.width(&text);
            if next.x > area.left && next.x + width > area.right {
                next = Point::new(area.left, next.y + 15.0);
            }
            let space = if next.y < area.bottom - 45.0 { area.size().x } else { 0.0 };
            if canvas.fits(&text, Font::SMALL_BOLD, space) {
                canvas.text(next, Align::Left, &text, Font::SMALL_BOLD, colour);
                next.x += width + 16.0;
            }
        }
        let plot = Rect { top: next.y + 12.0, bottom: area.bottom - 17.0, ..area };
        let feet = [plot.left, plot.right].map(|x| Point::new(x, plot.bottom));
        canvas.path(feet, Paint::line(Colour::Quiet, 1.0));
        let Some(longest) = self.samples.iter().max() else {
            let text = plain("picture-none-yet");
            return canvas.text(plot.centre(), Align::Middle, &text, Font::SMALL, Colour::Soft);
        };
        let (axis, mut counts) = (round_up(longest.0.max(1_000)), [0_u64; BINS]);
        for sample in &self.samples {
            counts[((sample.0 * BINS as u64 / axis) as usize).min(BINS - 1)] += 1;
        }
        let (highest, width) = (counts.into_iter().fold(1, u64::max), plot.size().x / float(BINS));
        for (bin, count) in counts.into_iter().enumerate().filter(|(_, count)| *count > 0) {
            let height = (plot.size().y * float(count) / float(highest)).max(2.0);
            let corner = Point::new(plot.left + float(bin) * width + 1.0, plot.bottom - height);
            let bar = Rect::at(corner, Point::new(width - 2.0, height));
            canvas.boxed(bar, 2.0, Paint::area(Colour::Hue(1)));
        }
        for (halves, align) in [(0, Align::Left), (1, Align::Middle), (2, Align::Right)] {
            let below = feet[0].towards(feet[1], float(halves) / 2.0) + Point::new(0.0, 10.0);
            let text = if halves == 0 { "0".into() } else { words::span(Span(axis / 2 * halves)) };
            canvas.text(below, align, &text, Font::SMALL, Colour::Soft);
        }
    }

    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>> {
        let count = say("picture-samples", &[("count", self.samples.len().into())]);
        let rows = summary(run, self).into_iter().map(|(word, number, _)| vec![word, number]);
        std::iter::once(vec![run.say(&self.title), count]).chain(rows).collect()
    }
}

impl Drawn for Bars {
    fn height_min(&self) -> f32 {
        22.0 + BAR_MIN * float(self.bars.len())
    }

    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
        let count = float(self.bars.len());
        let area = titled(canvas, run, &self.title, area, 22.0 + BAR_BEST * count);
        let names: Vec<String> = self.bars.iter().map(|bar| run.say(&bar.0)).collect();
        let widest = names.iter().map(|name| Font::SMALL.width(name)).fold(0.0, f32::max);
        let left = area.left + widest.min(area.size().x * 0.6) + 6.0;
        let top = round_up(self.bars.iter().map(|bar| bar.1).fold(5, u64::max));
        let length = area.right - left - Font::SMALL_BOLD.width(&top.to_string()) - 6.0;
        let pitch = area.size().y / count;
        for (place, ((_, number, tint), name)) in self.bars.iter().zip(&names).enumerate() {
            let middle = area.top + (float(place) + 0.5) * pitch;
            if name.is_empty() {
                continue;
            }
            if canvas.fits(name, Font::SMALL, left - area.left) {
                let start = Point::new(area.left, middle);
                canvas.text(start, Align::Left, name, Font::SMALL, Colour::Ink);
            }
            let size = Point::new((length * float(*number) / float(top)).max(1.0), pitch * 0.7);
            let bar = Rect::at(Point::new(left, middle - size.y / 2.0), size);
            canvas.boxed(bar, 3.0, Paint::area(colour_of(*tint).unwrap_or(Colour::Soft)));
            let start = Point::new(bar.right + 5.0, middle);
            canvas.text(start, Align::Left, &number.to_string(), Font::SMALL_BOLD, Colour::Ink);
        }
    }

    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>> {
        let rows = self.bars.iter().map(|bar| vec![run.say(&bar.0), bar.1.to_string()]);
        let rows = rows.filter(|row| !row[0].is_empty());
        std::iter::once(vec![run.say(&self.title), plain("picture-now")]).chain(rows).collect()
    }
}
