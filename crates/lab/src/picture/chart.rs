//! The chart: numbers over time, up to the present moment.

use super::canvas::{Align, Canvas};
use super::figure::Drawn;
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint};
use super::view_of_run::{ViewOfRun, colour_of};
use crate::catalogue::words::{self, plain, say};
use faultline_kernel::illustration::{Chart, Phrase, Series};
use faultline_kernel::{Span, Time};

/// The height that a chart has at most.
const HEIGHT_MAX: f32 = 300.0;
/// The shortest time that the axis shows, in microseconds. It doubles when the run gets there.
const AXIS_MIN_US: u64 = 125_000;

/// Writes the title of a figure, and returns the space below it, of at most this height.
pub(super) fn titled(
    canvas: &mut Canvas,
    run: &ViewOfRun<'_>,
    title: &Phrase,
    area: Rect,
    height_max: f32,
) -> Rect {
    let size = Point::new(area.size().x, area.size().y.min(height_max));
    let area = Rect::around(area.centre(), size);
    canvas.title(&run.say(title), area);
    Rect { top: area.top + 22.0, ..area }
}

/// The least of 1, 2, 5, 10, 20 and so on that is not below a number.
pub(super) fn round_up(number: u64) -> u64 {
    let steps = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    steps.into_iter().find(|step| *step >= number).unwrap_or(u64::MAX)
}

/// The axes of a chart.
struct Plot {
    area: Rect,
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
            if !series.is_joined {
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

fn number(chart: &Chart, number: u64) -> String {
    words::decimal(number, chart.per_unit.max(1))
}

fn latest(chart: &Chart, series: &Series) -> String {
    let count = number(chart, series.points.last().map_or(0, |it| it.1));
    match chart.whole.filter(|_| chart.series.len() == 1 && chart.threshold.is_none()) {
        Some(whole) => {
            say("picture-count", &[("count", count.into()), ("whole", number(chart, whole).into())])
        }
        None => count,
    }
}

/// Writes the name and the latest number of each curve that has a name, in as many lines as it
/// takes. Returns the space below.
fn draw_key(canvas: &mut Canvas, run: &ViewOfRun<'_>, chart: &Chart, area: Rect) -> Rect {
    let (mut next, mut top) = (Point::new(area.left, area.top + 7.0), area.top);
    for series in &chart.series {
        let Some(name) = &series.name else { continue };
        let text = [&run.say(name), ": ", &latest(chart, series)].concat();
        let width = Font::SMALL_BOLD.width(&text);
        if next.x > area.left && next.x + width > area.right {
            next = Point::new(area.left, next.y + 15.0);
        }
        let space = if next.y < area.bottom - 70.0 { area.size().x } else { 0.0 };
        if canvas.fits(&text, Font::SMALL_BOLD, space) {
            let colour = colour_of(series.tint).unwrap_or(Colour::Ink);
            canvas.text(next, Align::Left, &text, Font::SMALL_BOLD, colour);
            (next.x, top) = (next.x + width + 14.0, next.y - 2.0);
        }
    }
    Rect { top, ..area }
}

fn draw_axes(canvas: &mut Canvas, chart: &Chart, plot: &Plot) {
    for value in [0, plot.top] {
        let line = plot.across(value);
        canvas.path(line, Paint::line(Colour::Quiet, 1.0).dashed_if(value > 0));
        let end = line[0] - Point::new(6.0, 0.0);
        canvas.text(end, Align::Right, &number(chart, value), Font::SMALL, Colour::Soft);
    }
    let half = Span(plot.length.0 / 2);
    for (after, align) in [(half, Align::Middle), (plot.length, Align::Right)] {
        let foot = plot.at(plot.begin + after, 0);
        canvas.path([foot, foot + Point::new(0.0, 4.0)], Paint::line(Colour::Quiet, 1.0));
        // A window moves, so its axis counts from the beginning of the run.
        let after = if chart.window.is_some() { Span(plot.begin.0 + after.0) } else { after };
        let below = foot + Point::new(0.0, 12.0);
        canvas.text(below, align, &words::span(after), Font::SMALL, Colour::Soft);
    }
}

impl Drawn for Chart {
    fn height_min(&self) -> f32 {
        130.0
    }

    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
        let area = titled(canvas, run, &self.title, area, HEIGHT_MAX);
        let area = draw_key(canvas, run, self, area);
        let now = run.scene.moment.time;
        let first = self.series.iter().filter_map(|it| it.points.first()).map(|it| it.0).min();
        let begin = first.unwrap_or(now).min(now);
        let grown =
            Span(now.since(begin).0.div_ceil(AXIS_MIN_US).next_power_of_two() * AXIS_MIN_US);
        let begin = self.window.map_or(begin, |window| Time(now.0.saturating_sub(window.0)));
        let shown = self.series.iter().flat_map(|it| &it.points).map(|it| it.1);
        let highest = shown.chain(self.threshold.iter().map(|it| it.0 + it.0 / 4)).max();
        let top = self.whole.unwrap_or_else(|| round_up(highest.unwrap_or(0).max(2))).max(1);
        let left = area.left + Font::SMALL.width(&number(self, top)) + 6.0;
        let inner = Rect { left, top: area.top + 22.0, right: area.right - 6.0, ..area };
        let inner = Rect { bottom: area.bottom - 20.0, ..inner };
        let plot = Plot { area: inner, begin, length: self.window.unwrap_or(grown), top };
        draw_axes(canvas, self, &plot);
        let mut taken = None;
        if let Some((value, meaning)) = &self.threshold {
            let (line, text) = (plot.across(*value), run.say(meaning));
            canvas.path(line, Paint::line(Colour::Warning, 1.6).dashed_if(true));
            if canvas.fits(&text, Font::SMALL_BOLD, inner.size().x - 4.0) {
                let start = line[0] + Point::new(4.0, -9.0);
                canvas.text(start, Align::Left, &text, Font::SMALL_BOLD, Colour::Warning);
                taken = Some(Rect::at(start - Point::new(0., 7.), Font::SMALL_BOLD.measure(&text)));
            }
        }
        for series in &self.series {
            let colour = colour_of(series.tint).unwrap_or(Colour::Ink);
            let curve = plot.curve(series, now);
            let end = curve.last().copied().unwrap_or(plot.at(now, 0));
            if let ([_], Some(start)) = (&self.series[..], curve.first()) {
                let feet = [end.x, start.x].map(|x| Point::new(x, inner.bottom));
                canvas.path([&curve[..], &feet].concat(), Paint::faint(colour));
            }
            canvas.path(curve, Paint::line(colour, 2.4));
            canvas.path([end, end], Paint::line(colour, 8.0));
            let label = latest(self, series);
            let above = Rect::around(end - Point::new(0.0, 14.0), Font::HEADING.measure(&label));
            let above = above.moved_into(Rect { left: inner.left, ..area });
            if series.name.is_none() && taken.is_none_or(|taken| taken.gap_to(above) > 1.0) {
                canvas.text(above.centre(), Align::Middle, &label, Font::HEADING, colour);
            }
        }
    }

    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>> {
        let title = run.say(&self.title);
        let row = |series: &Series| {
            let name = series.name.as_ref().map_or_else(|| title.clone(), |name| run.say(name));
            let highest = series.points.iter().map(|it| it.1).max().unwrap_or(0);
            vec![name, latest(self, series), number(self, highest)]
        };
        let mut table = vec![vec![title.clone(), plain("picture-now"), plain("picture-highest")]];
        table.extend(self.series.iter().map(row));
        table.extend(self.threshold.iter().map(|it| vec![run.say(&it.1), number(self, it.0)]));
        table
    }
}
