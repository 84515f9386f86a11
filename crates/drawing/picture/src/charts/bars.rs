//! Charts of bars: how long things took, and a few numbers side by side.

use super::axes::{Labels, round_up, titled};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Paint, Role, colour_of};
use crate::figure::Drawn;
use crate::input::shown_run::ShownRun;
use faultline_kernel::Span;
use faultline_kernel::illustration::{Bars, Histogram, Phrase};

/// Into how many parts the axis of a histogram is divided.
const BINS: usize = 20;
/// The least and the best height of a bar with its gap.
const BAR_MIN: f32 = 17.0;
const BAR_BEST: f32 = 46.0;
/// The height of a line of words above a histogram, and of that above the level of bars.
const LINE: f32 = 18.0;
const LEVEL_HEIGHT: f32 = 15.0;

/// The median and the slowest, each with its word.
fn percentiles(run: &ShownRun<'_>, histogram: &Histogram) -> Vec<(String, Span)> {
    let mut sorted = histogram.samples.clone();
    sorted.sort_unstable();
    let percentile = |(id, percent): (&str, usize)| {
        let sample = sorted.get((sorted.len() * percent).div_ceil(100).checked_sub(1)?)?;
        Some((run.plain(id), *sample))
    };
    // Of fewer than a hundred, the 99th percentile is the slowest.
    let high = if sorted.len() < 100 { "picture-slowest" } else { "picture-99-percent" };
    [("picture-median", 50), (high, 99)].into_iter().filter_map(percentile).collect()
}

/// What has no time: a word and a number each.
fn others(run: &ShownRun<'_>, histogram: &Histogram) -> Vec<[String; 2]> {
    let others = histogram.others.iter().filter(|(count, _)| *count > 0);
    others.map(|(count, what)| [run.say(what), count.to_string()]).collect()
}

/// The bars of a histogram whose axis has this length, and the times below them.
fn draw_bins(canvas: &mut Canvas, run: &ShownRun<'_>, samples: &[Span], axis: u64, plot: Rect) {
    let mut counts = [0_u64; BINS];
    for sample in samples {
        counts[((sample.0 * BINS as u64 / axis) as usize).min(BINS - 1)] += 1;
    }
    let (highest, width) = (counts.into_iter().fold(4, u64::max), plot.size().x / float(BINS));
    for (bin, count) in counts.into_iter().enumerate().filter(|(_, count)| *count > 0) {
        let height = (plot.size().y * float(count) / float(highest)).max(2.0);
        let corner = Point::new(plot.left + float(bin) * width + 1.0, plot.bottom - height);
        let bar = Rect::at(corner, Point::new(width - 2.0, height));
        canvas.piece(Piece::new(Key::of("bin").and(bin as u64)));
        canvas.boxed(bar, 2.0, Paint::area(Colour::Hue(1)));
    }
    let feet = [plot.left, plot.right].map(|x| Point::new(x, plot.bottom));
    canvas.piece(Piece::new(Key::of("axis")));
    canvas.path(feet, Paint::line(Colour::Soft, 1.0));
    for (halves, align) in [(0, Align::Left), (1, Align::Middle), (2, Align::Right)] {
        let below = feet[0].towards(feet[1], float(halves) / 2.0) + Point::new(0.0, 10.0);
        let text = if halves == 0 { "0".into() } else { run.span(Span(axis / 2 * halves)) };
        canvas.text(below, align, &text, Font::SMALL, Colour::Soft);
    }
}

impl Drawn for Histogram {
    fn height_min(&self, _: &ShownRun<'_>) -> f32 {
        116.0
    }

    fn draw(&self, canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) {
        let area = titled(canvas, run, &self.title, area, area.size().x.max(240.0) * 1.4);
        let is_high = area.size().y >= 190.0;
        let (font, lines) = if is_high { (Font::TITLE, 3.0) } else { (Font::HEADING, 2.0) };
        // Where there is space, what has no time stands below the axis.
        let below = if is_high { LINE * float(self.others.len().min(2)) } else { 0.0 };
        let (top, bottom) = (area.top + lines * LINE + 4.0, area.bottom - 17.0 - below);
        let plot = Rect { top, bottom, ..area };
        let longest = self.samples.iter().chain(self.marks.iter().map(|it| &it.0)).max();
        let axis = round_up(longest.map_or(0, |it| it.0).max(self.axis_min.0).max(1_000));
        draw_bins(canvas, run, &self.samples, axis, plot);
        let mut labels = Labels::within(area);
        let named_time = |name: String, time: Span| {
            run.shared("picture-named-time", &[("name", name.into()), ("time", time.into())])
        };
        let found = percentiles(run, self)
            .into_iter()
            .map(|(word, time)| (time, (named_time(word, time), font, Colour::Ink)));
        let given = self.marks.iter().map(|it| (it.0, (run.say(&it.1), Font::SMALL, Colour::Soft)));
        let flags: Vec<_> = found.chain(given).collect();
        for (time, label) in &flags {
            canvas.piece(Piece::new(Key::of("flag").and_text(&label.0)));
            let x = plot.left + plot.size().x * float(time.0) / float(axis);
            // Each is a flag at the right of its pole. With the earliest on top, none meets a pole.
            let rank = flags.iter().filter(|other| is_high && other.0 < *time).count();
            let centres = [rank.min(2), 0, 1, 2].map(|row| {
                let across = label.1.width(&label.0) / 2.0 - 3.0;
                Point::new(x + across, area.top + (float(row) + 0.5) * LINE)
            });
            let paint = Paint::line(label.2, 1.6).dashed_if(label.2 == Colour::Soft);
            if let Some(rect) = labels.place(canvas, label.clone(), &centres) {
                canvas.path([rect.bottom, plot.bottom].map(|y| Point::new(x, y)), paint);
            }
        }
        for [name, count] in others(run, self) {
            let centres = [0.5, 1.5, 2.5].map(|line| match line * LINE < below {
                true => Point::new(area.left, area.bottom - below + line * LINE),
                false => Point::new(area.right, area.top + (3.0 - line) * LINE),
            });
            let label = (run.named_value(name, count), Font::HEADING, Colour::Warning);
            labels.place(canvas, label, &centres);
        }
        if self.samples.is_empty() {
            let label = (run.plain("picture-none-yet"), Font::SMALL, Colour::Soft);
            labels.place(canvas, label, &[plot.centre()]);
        }
        labels.write(canvas);
    }

    fn table(&self, run: &ShownRun<'_>) -> Vec<Vec<String>> {
        let count = run.shared("picture-samples", &[("count", self.samples.len().into())]);
        let marks = self.marks.iter().map(|(time, meaning)| (run.say(meaning), *time));
        let times = percentiles(run, self).into_iter().chain(marks);
        let rows = times.map(|(word, time)| [word, run.span(time)]).chain(others(run, self));
        std::iter::once([run.say(&self.title), count]).chain(rows).map(Vec::from).collect()
    }
}

/// A number of bars, with its word if it has one.
fn value(run: &ShownRun<'_>, bars: &Bars, number: u64) -> String {
    let worded = |unit| run.say(&Phrase::new(unit).with("count", number));
    bars.unit.map_or_else(|| number.to_string(), worded)
}

fn level_height(bars: &Bars) -> f32 {
    if bars.level.is_some() { LEVEL_HEIGHT } else { 0.0 }
}

impl Drawn for Bars {
    fn height_min(&self, _: &ShownRun<'_>) -> f32 {
        22.0 + level_height(self) + BAR_MIN * float(self.bars.len())
    }

    fn draw(&self, canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) {
        let (count, above) = (float(self.bars.len()), level_height(self));
        let whole = titled(canvas, run, &self.title, area, 22.0 + above + BAR_BEST * count);
        let area = Rect { top: whole.top + above, ..whole };
        let pitch = area.size().y / count;
        let size = (pitch * 0.62).clamp(12.0, (area.size().x / 18.0).clamp(12.0, 18.0)).floor();
        let bold = Font { size, is_bold: true };
        let names: Vec<String> = self.bars.iter().map(|bar| run.say(&bar.0)).collect();
        let widest = |font: Font| names.iter().map(|name| font.width(name)).fold(0.0, f32::max);
        let font = Font { size: size.min(15.0), is_bold: false };
        let font = if widest(font) > area.size().x * 0.45 { Font::SMALL } else { font };
        let left = area.left + widest(font).min(area.size().x * 0.62) + 8.0;
        let numbers = self.bars.iter().map(|bar| bar.1).chain(self.level.iter().map(|it| it.0));
        let top = round_up(numbers.fold(self.axis_min.max(3), u64::max));
        let length = (area.right - left - bold.width(&value(run, self, top)) - 8.0).max(1.0);
        let end = |number: u64| left + length * float(number) / float(top);
        let mut labels = Labels::within(whole);
        for (place, ((_, number, tint), name)) in self.bars.iter().zip(&names).enumerate() {
            let middle = area.top + (float(place) + 0.5) * pitch;
            let track =
                Rect::at(Point::new(left, middle - pitch * 0.36), Point::new(length, pitch * 0.72));
            canvas.piece(Piece::new(Key::of("bar").and_text(name)));
            canvas.path(track.corners(), Paint::faint(Colour::Quiet).with_role(Role::Track));
            if name.is_empty() {
                continue;
            }
            if canvas.fits(name, font, left - area.left - 7.0) {
                let centre = Point::new(area.left + font.width(name) / 2.0, middle);
                labels.place(canvas, (name.clone(), font, Colour::Ink), &[centre]);
            }
            let bar = Rect { right: end(*number).max(left + 1.0), ..track };
            canvas.boxed(bar, 3.0, Paint::area(colour_of(*tint).unwrap_or(Colour::Soft)));
            let text = value(run, self, *number);
            // Where the level would strike out a number, that stands in its bar or else beyond.
            let width = bold.width(&text) + 9.0;
            let level = self.level.as_ref().map(|it| end(it.0));
            let (x, ink) = match level.filter(|x| (bar.right..bar.right + width).contains(x)) {
                Some(_) if bar.size().x > width + 6.0 && bar.size().y >= bold.line_height() => {
                    let is_pale = colour_of(*tint) == Some(Colour::Quiet);
                    (bar.right - width, if is_pale { Colour::Ink } else { Colour::Paper })
                }
                level => (level.unwrap_or(bar.right) + 6.0, Colour::Ink),
            };
            // The words for a small number may be longer than those for the end of the axis.
            let space = area.right - x;
            let font = if bold.width(&text) <= space { bold } else { Font::SMALL_BOLD };
            if canvas.fits(&text, font, space) {
                canvas.text(Point::new(x, middle), Align::Left, &text, font, ink);
            }
        }
        if let Some((number, meaning)) = &self.level {
            let line = [area.top, area.bottom].map(|y| Point::new(end(*number), y));
            canvas.piece(Piece::new(Key::of("level")));
            canvas.path(line, Paint::line(Colour::Ink, 1.6).dashed_if(true));
            let label = (run.say(meaning), Font::SMALL_BOLD, Colour::Soft);
            labels.place(canvas, label, &[line[0] - Point::new(0.0, LEVEL_HEIGHT / 2.0)]);
        }
        labels.write(canvas);
    }

    fn table(&self, run: &ShownRun<'_>) -> Vec<Vec<String>> {
        let all = self.bars.iter().map(|bar| (&bar.0, bar.1));
        let all = all.chain(self.level.iter().map(|level| (&level.1, level.0)));
        let rows = all.map(|(name, number)| vec![run.say(name), value(run, self, number)]);
        let rows = rows.filter(|row| !row[0].is_empty());
        std::iter::once(vec![run.say(&self.title), run.plain("picture-now")]).chain(rows).collect()
    }
}
