//! The chart: a count from its first change to the present moment.

use super::canvas::{Align, Canvas};
use super::font::Font;
use super::geometry::{Point, Rect, float};
use super::shapes::{Colour, Paint};
use super::view_of_run::ViewOfRun;
use crate::catalogue::words::{self, say};
use faultline_kernel::Span;
use faultline_kernel::illustration::Chart;

/// The height without which a chart is not drawn, and the one that it has at most.
pub(super) const HEIGHT_MIN: f32 = 130.0;
const HEIGHT_MAX: f32 = 300.0;
/// The shortest time that the axis shows, in microseconds. It doubles when the run gets there.
const AXIS_MIN_US: u64 = 500_000;

pub(super) fn draw(canvas: &mut Canvas, run: &ViewOfRun<'_>, chart: &Chart, area: Rect) {
    let area =
        Rect::around(area.centre(), Point::new(area.size().x, area.size().y.min(HEIGHT_MAX)));
    let now = run.scene.moment.time;
    let begin = chart.steps.first().map_or(now, |(time, _)| *time);
    let axis = Span(now.since(begin).0.div_ceil(AXIS_MIN_US).next_power_of_two() * AXIS_MIN_US);
    let (title, whole) = (run.say(&chart.title), chart.whole.to_string());
    if canvas.fits(&title, Font::HEADING, area.size().x) {
        let start = Point::new(area.left, area.top + 8.0);
        canvas.text(start, Align::Left, &title, Font::HEADING, Colour::Ink);
    }
    let left = area.left + Font::SMALL.width(&whole) + 6.0;
    let plot =
        Rect { left, top: area.top + 44.0, right: area.right - 6.0, bottom: area.bottom - 20.0 };
    let at = |after: Span, count: u64| {
        let share =
            Point::new(float(after.0) / float(axis.0), float(count) / float(chart.whole.max(1)));
        Point::new(plot.left + share.x * plot.size().x, plot.bottom - share.y * plot.size().y)
    };
    for (count, label) in [(0, "0"), (chart.whole, &whole)] {
        let line = Paint::line(Colour::Quiet, 1.0).dashed_if(count > 0);
        canvas.path([at(Span::ZERO, count), at(axis, count)], line);
        let end = at(Span::ZERO, count) - Point::new(6.0, 0.0);
        canvas.text(end, Align::Right, label, Font::SMALL, Colour::Soft);
    }
    for (after, align) in [(Span(axis.0 / 2), Align::Middle), (axis, Align::Right)] {
        canvas.path(
            [at(after, 0), at(after, 0) + Point::new(0.0, 4.0)],
            Paint::line(Colour::Quiet, 1.0),
        );
        let below = at(after, 0) + Point::new(0.0, 12.0);
        canvas.text(below, align, &words::span(after), Font::SMALL, Colour::Soft);
    }
    let (mut curve, mut count) = (Vec::new(), 0);
    for &(time, next) in &chart.steps {
        curve.extend([at(time.since(begin), count), at(time.since(begin), next)]);
        count = next;
    }
    let end = at(now.since(begin), count);
    curve.push(end);
    canvas.path([&curve[..], &[at(now.since(begin), 0)]].concat(), Paint::faint(Colour::Good));
    canvas.path(curve, Paint::line(Colour::Good, 2.4));
    canvas.disc(end, 4.0, Paint::area(Colour::Good));
    let label = say("picture-count", &[("count", count.into()), ("whole", chart.whole.into())]);
    let above = Rect::around(end - Point::new(0.0, 14.0), Font::HEADING.measure(&label));
    let above = above.moved_into(Rect { left: plot.left, ..area });
    canvas.text(above.centre(), Align::Middle, &label, Font::HEADING, Colour::Good);
}
