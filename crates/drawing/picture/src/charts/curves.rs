//! The chart: numbers over time, up to the present moment.
//!
//! Without a `window`, the time since the first point fills the whole width; outside a story, a
//! chart grows into its `window`. A curve is named at its end if that takes at most a third of the
//! width. Marks are lines, or dots on the first curve if they have the same label.

use super::axes::{Labels, round_up, titled};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, crossing, float};
use crate::base::keys::{Key, Piece};
use crate::base::numbers::decimal;
use crate::base::shapes::{Colour, Paint, colour_of};
use crate::base::spread::spread;
use crate::figure::Drawn;
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::{Chart, Phrase, Series, Tint};
use faultline_kernel::{Span, Time};

/// The shortest time that the axis shows, in microseconds.
const AXIS_MIN_US: u64 = 125_000;
/// The share of the width that the names at the ends of the curves may take.
const NAMES_SHARE_MAX: f32 = 0.32;
/// The gap between the end of a curve and its name.
const NAME_GAP: f32 = 10.0;
/// The gap between two names that has space for the outline of a step.
const OUTLINE_GAP: f32 = 5.0;
/// How many marks are drawn at most: the latest.
const MARKS_MAX: usize = 16;
/// With more curves than these, the first has no area below it.
const FILLED_MAX: usize = 3;

/// The axes of a chart.
struct Plot {
    area: Rect,
    /// The time from which the numbers on the axis count.
    origin: Time,
    begin: Time,
    length: Span,
    top: u64,
}

impl Plot {
    fn at(&self, time: Time, number: u64) -> Point {
        let along = float(time.0.saturating_sub(self.begin.0)) / float(self.length.0.max(1));
        let up = float(number.min(self.top)) / float(self.top);
        let size = self.area.size();
        Point::new(self.area.left + along.min(1.0) * size.x, self.area.bottom - up * size.y)
    }

    fn across(&self, number: u64) -> [Point; 2] {
        [self.at(self.begin, number), self.at(self.begin + self.length, number)]
    }

    fn curve(&self, series: &Series, now: Time) -> Vec<Point> {
        let first = series.points.partition_point(|it| it.0 < self.begin).saturating_sub(1);
        let (mut curve, mut last) = (Vec::<Point>::new(), None);
        for &(time, number) in &series.points[first..] {
            let point = self.at(time, number);
            // A curve that began before the axis does not rise from 0 at its left end.
            if !series.is_joined && time >= self.begin {
                curve.push(self.at(time, last.unwrap_or(0)));
            }
            curve.push(point);
            last = Some(number);
        }
        curve.extend(last.map(|number| self.at(now, number)));
        curve.dedup_by(|next, kept| (*next - *kept).length() < 0.7);
        curve
    }
}

fn number(run: &ShownRun<'_>, chart: &Chart, number: u64) -> String {
    run.with_decimal_mark(&decimal(number, chart.per_unit.max(1)))
}

fn latest(run: &ShownRun<'_>, chart: &Chart, series: &Series) -> String {
    let count = number(run, chart, series.points.last().map_or(0, |it| it.1));
    match chart.whole.filter(|_| chart.series.len() == 1 && chart.threshold.is_none()) {
        Some(whole) => run.shared(
            "picture-count",
            &[("count", count.into()), ("whole", number(run, chart, whole).into())],
        ),
        None => count,
    }
}

/// The name of a curve with its latest number.
fn label(run: &ShownRun<'_>, chart: &Chart, series: &Series) -> String {
    match &series.name {
        Some(name) => run.named_value(run.say(name), latest(run, chart, series)),
        None => latest(run, chart, series),
    }
}

fn colour(tint: Tint) -> Colour {
    match colour_of(tint) {
        // Words in the quiet colour would be too faint.
        Some(Colour::Quiet) => Colour::Soft,
        colour => colour.unwrap_or(Colour::Ink),
    }
}

/// The font for names at the ends of the curves and the width that they need, if they have it.
fn margin(run: &ShownRun<'_>, chart: &Chart, top: u64, area: Rect) -> Option<(Font, f32)> {
    // It has space for the highest number of the axis, so it stays as the numbers change.
    let widest = |font: Font| {
        let width = |series: &Series| {
            let usual = Series::steps(series.name.clone(), Tint::Plain, vec![(Time::ZERO, top)]);
            let reserve = if chart.per_unit > 1 { ".0" } else { "" };
            font.width(&(label(run, chart, &usual) + reserve))
                .max(font.width(&label(run, chart, series)))
        };
        chart.series.iter().map(width).fold(0.0, f32::max) + NAME_GAP + 1.0
    };
    let fits = |(font, width): &(Font, f32)| {
        let height = float(chart.series.len()) * (font.line_height() + 1.0);
        *width <= area.size().x * NAMES_SHARE_MAX && height <= area.size().y - 24.0
    };
    [Font::TITLE, Font::HEADING].map(|font| (font, widest(font))).into_iter().find(fits)
}

/// Writes the names above the chart, in as many lines as it takes. Returns the space below.
fn draw_key(canvas: &mut Canvas, run: &ShownRun<'_>, chart: &Chart, area: Rect) -> Rect {
    let (mut next, mut top) = (Point::new(area.left, area.top + 7.0), area.top);
    for series in &chart.series {
        let text = label(run, chart, series);
        let width = Font::HEADING.width(&text);
        if next.x > area.left && next.x + width > area.right {
            next = Point::new(area.left, next.y + 16.0);
        }
        let space = if next.y < area.bottom - 70.0 { area.size().x } else { 0.0 };
        if canvas.fits(&text, Font::HEADING, space) {
            canvas.piece(Piece::new(Key::of("series")));
            canvas.text(next, Align::Left, &text, Font::HEADING, colour(series.tint));
            (next.x, top) = (next.x + width + 14.0, next.y + 10.0);
        }
    }
    Rect { top, ..area }
}

fn draw_axes(canvas: &mut Canvas, run: &ShownRun<'_>, chart: &Chart, plot: &Plot) {
    let has_half = plot.top.is_multiple_of(2) && plot.area.size().y >= 70.0;
    for value in [0, plot.top].into_iter().chain(has_half.then_some(plot.top / 2)) {
        canvas.piece(Piece::new(Key::of("value").and(value)));
        let line = plot.across(value);
        canvas
            .path(line, if value > 0 { Paint::rule(1.0) } else { Paint::line(Colour::Soft, 1.0) });
        let end = line[0] - Point::new(6.0, 0.0);
        canvas.text(end, Align::Right, &number(run, chart, value), Font::SMALL, Colour::Soft);
    }
    let parts = if plot.area.size().x >= 400.0 { 6 } else { 3 };
    let steps = (0..19).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
    let step = steps.into_iter().find(|it| *it >= plot.length.0 / parts).unwrap_or(u64::MAX);
    let start = plot.begin.since(plot.origin).0;
    let mut written_until = f32::MIN;
    for count in start / step + 1..=start.saturating_add(plot.length.0) / step {
        canvas.piece(Piece::new(Key::of("time").and(count * step)));
        let after = Span(count * step);
        let foot = plot.at(plot.begin + Span(after.0 - start), 0);
        canvas.path([foot, foot + Point::new(0.0, 4.0)], Paint::line(Colour::Soft, 1.0));
        let text = run.span(after);
        let width = Font::SMALL.width(&text);
        let left = foot.x - if foot.x + 20.0 < plot.area.right { width / 2.0 } else { width };
        // The 0 of the other axis stands before the corner.
        let left = left.max(plot.area.left - 4.0);
        if left > written_until {
            let start = Point::new(left, foot.y + 12.0);
            canvas.text(start, Align::Left, &text, Font::SMALL, Colour::Soft);
            written_until = left + width + 2.0;
        }
    }
}

/// The threshold and the other lines across the chart.
fn levels(chart: &Chart) -> impl Iterator<Item = (u64, &Phrase, Tint)> {
    let threshold = chart.threshold.iter().map(|it| (it.0, &it.1, Tint::Warning));
    threshold.chain(chart.levels.iter().map(|it| (it.0, &it.1, it.2)))
}

/// The lines across the chart, and those down it at the times of its marks.
fn draw_lines(
    canvas: &mut Canvas,
    run: &ShownRun<'_>,
    chart: &Chart,
    plot: &Plot,
    labels: &mut Labels,
) {
    let font = Font::HEADING;
    for (value, meaning, tint) in levels(chart) {
        canvas.piece(Piece::new(Key::of("level").and(value)));
        let (line, text) = (plot.across(value), run.say(meaning));
        canvas.path(line, Paint::line(colour(tint), 1.8).dashed_if(true));
        let inset = Point::new(font.width(&text) / 2.0 + 4.0, 0.0);
        let along = [line[0] + inset, line[1] - inset, line[0].towards(line[1], 0.5)];
        let centres = [-10.0, 10.0].map(|down| along.map(|it| it + Point::new(0.0, down)));
        labels.place(canvas, (text, font, colour(tint)), centres.as_flattened());
    }
    let marks = chart.marks.iter().rev().filter(|mark| mark.0 >= plot.begin);
    let texts: Vec<String> = marks.clone().take(MARKS_MAX).map(|it| run.say(&it.1)).collect();
    let curve = chart.series.first().filter(|_| chart.marks.len() > 1);
    let curve = curve.map(|it| plot.curve(it, run.scene.moment.time));
    for (place, ((time, _, tint), text)) in marks.zip(&texts).enumerate() {
        canvas.piece(Piece::new(Key::of("event").and(time.0)));
        let (line, text) = ([0, plot.top].map(|it| plot.at(*time, it)), text.clone());
        // What happens again and again is a dot on the first curve, and the latest has the words.
        let pieces = curve.iter().flat_map(|it| it.windows(2));
        let shares = pieces.filter_map(|it| crossing(line, [it[0], it[1]]));
        if texts.iter().filter(|it| **it == text).count() > 1
            && let Some(share) = shares.reduce(f32::max)
        {
            let dot = line[0].towards(line[1], share);
            canvas.path([dot, dot], Paint::line(Colour::Paper, 15.0));
            canvas.path([dot, dot], Paint::line(colour(*tint), 11.0));
            if !texts[..place].contains(&text) {
                let aside = font.width(&text) / 2.0;
                let offs =
                    [(0.0, -20.0), (-aside, -20.0), (0.0, -38.0), (aside, -20.0), (0.0, 20.0)];
                let centres = offs.map(|(x, y)| dot + Point::new(x, y));
                labels.place(canvas, (text, font, colour(*tint)), &centres);
            }
            continue;
        }
        canvas.path(line, Paint::line(colour(*tint), 1.4).dashed_if(true));
        let aside = font.width(&text) / 2.0 + 4.0;
        let row = |down| [-aside, aside].map(|across| line[1] + Point::new(across, down));
        let centres = [9.0, 26.0, 43.0].map(row);
        labels.place(canvas, (text, font, colour(*tint)), centres.as_flattened());
    }
}

/// Draws the curves, and returns their ends.
fn draw_curves(canvas: &mut Canvas, chart: &Chart, plot: &Plot, now: Time) -> Vec<Point> {
    let mut ends = Vec::new();
    for series in &chart.series {
        canvas.piece(Piece::new(Key::of("curve")));
        let (curve, colour) = (plot.curve(series, now), colour(series.tint));
        let end = curve.last().copied().unwrap_or(plot.at(now, 0));
        let has_area = chart.series.len() <= FILLED_MAX && !series.is_comparison && ends.is_empty();
        if let Some(start) = curve.first().filter(|_| has_area) {
            let feet = [end.x, start.x].map(|x| Point::new(x, plot.area.bottom));
            canvas.path([&curve[..], &feet].concat(), Paint::faint(colour));
        }
        let width = if series.is_comparison { 2.0 } else { 2.8 };
        canvas.path(curve, Paint::line(colour, width).dashed_if(series.is_comparison));
        canvas.path([end, end], Paint::line(colour, 9.0));
        ends.push(end);
    }
    ends
}

/// For the end of each curve, the height of its name. No two names touch.
fn heights_of_names(ends: &[Point], font: Font, plot: &Plot) -> Vec<(usize, f32)> {
    let mut order = Vec::from_iter(0..ends.len());
    order.sort_by_key(|index| ends[*index].y as u64);
    let most = plot.area.size().y / float(ends.len().max(1));
    let pitch = most.clamp(font.line_height() + 1.0, font.line_height() + OUTLINE_GAP);
    let wanted: Vec<_> = order.iter().map(|it| (ends[*it].y, pitch)).collect();
    let bounds = [plot.area.top - pitch, plot.area.bottom - pitch / 2.0];
    order.into_iter().zip(spread(&wanted, bounds)).collect()
}

impl Drawn for Chart {
    fn height_min(&self, _: &ShownRun<'_>) -> f32 {
        130.0
    }

    fn draw(&self, canvas: &mut Canvas, run: &ShownRun<'_>, area: Rect) {
        let area = titled(canvas, run, &self.title, area, area.size().x.max(260.0) * 1.2);
        let now = run.scene.moment.time;
        let first = self.series.iter().filter_map(|it| it.points.first()).map(|it| it.0).min();
        let begin = first.unwrap_or(now).min(now);
        let grown = Span(now.since(begin).0.max(AXIS_MIN_US));
        let begin = self.window.map_or(begin, |window| Time(now.0.saturating_sub(window.0)));
        let shown = self.series.iter().flat_map(|it| &it.points).map(|it| it.1);
        let highest = shown.chain(levels(self).map(|it| it.0 + it.0 / 5)).max();
        let top = self.whole.unwrap_or_else(|| round_up(highest.unwrap_or(0).max(2))).max(1);
        let margin = margin(run, self, top, area);
        let area = if margin.is_some() { area } else { draw_key(canvas, run, self, area) };
        let numbers = [top, top / 2].map(|it| Font::SMALL.width(&number(run, self, it)));
        let inner = Rect {
            left: area.left + numbers[0].max(numbers[1]) + 6.0,
            top: area.top + 10.0,
            right: area.right - margin.map_or(6.0, |it| it.1),
            bottom: area.bottom - 20.0,
        };
        let length = match self.window {
            // A young run would be squeezed into a corner of its window.
            Some(window) if run.direction.steps.is_empty() => {
                window.min(Span(now.0.max(AXIS_MIN_US)))
            }
            window => window.unwrap_or(grown),
        };
        // A window moves, so its axis counts from the beginning of the run.
        let origin = if self.window.is_some() { Time::ZERO } else { begin };
        let plot = Plot { area: inner, origin, begin, length, top };
        draw_axes(canvas, run, self, &plot);
        let ends = draw_curves(canvas, self, &plot, now);
        let mut labels = Labels::within(Rect { left: inner.left, bottom: inner.bottom, ..area });
        if let Some((font, _)) = margin {
            for (place, height) in heights_of_names(&ends, font, &plot) {
                canvas.piece(Piece::new(Key::of("end").and(place as u64)));
                let series = &self.series[place];
                let text = label(run, self, series);
                let centre = Point::new(ends[place].x + NAME_GAP + font.width(&text) / 2.0, height);
                labels.place(canvas, (text, font, colour(series.tint)), &[centre]);
            }
        }
        draw_lines(canvas, run, self, &plot, &mut labels);
        labels.write(canvas);
    }

    fn table(&self, run: &ShownRun<'_>) -> Vec<Vec<String>> {
        let title = run.say(&self.title);
        let row = |series: &Series| {
            let name = series.name.as_ref().map_or_else(|| title.clone(), |name| run.say(name));
            let highest = series.points.iter().map(|it| it.1).max().unwrap_or(0);
            vec![name, latest(run, self, series), number(run, self, highest)]
        };
        let mut table =
            vec![vec![title.clone(), run.plain("picture-now"), run.plain("picture-highest")]];
        table.extend(self.series.iter().map(row));
        table.extend(levels(self).map(|it| vec![run.say(it.1), number(run, self, it.0)]));
        let marks = &self.marks[self.marks.len().saturating_sub(MARKS_MAX)..];
        table.extend(marks.iter().map(|it| vec![run.say(&it.1), run.span(Span(it.0.0))]));
        table
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_curve_enters_a_later_axis_at_its_own_height() {
        let area = Rect::at(Point::default(), Point::new(100.0, 10.0));
        let plot = Plot { area, origin: Time::ZERO, begin: Time(50), length: Span(100), top: 10 };
        let series = Series::steps(None, Tint::Plain, vec![(Time(10), 7), (Time(70), 8)]);
        assert_eq!(plot.curve(&series, Time(90))[0], plot.at(plot.begin, 7));
    }
}
