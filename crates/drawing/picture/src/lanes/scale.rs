//! What is written on the time axis. An uneven one says so, and is a ruler: its strokes are equal
//! times apart, so they are dense where the time runs fast.

use super::widths::micros;
use super::{BAND, Diagram};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::shown_run::ShownRun;
use faultline_kernel::Time;

/// The least gap between the numbers on the axis.
const TICK_GAP: f32 = 24.0;
/// The least mean distance of the strokes of a ruler, and that of round numbers.
const STROKE_PITCH: f32 = 12.0;
const NUMBER_PITCH: f32 = 76.0;

/// A time of the run in words, to the millisecond.
pub(super) fn time_words(run: &ShownRun<'_>, time: Time) -> String {
    if time.0 < 1_000_000 {
        return run.span(time.since(Time::ZERO));
    }
    let millis = time.0 / 1_000;
    let number = format!("{}.{:03}", millis / 1_000, millis % 1_000);
    let number = number.trim_end_matches('0').trim_end_matches('.').to_owned();
    run.shared("word-seconds", &[("number", number.into())])
}

/// The round times in sight that are about so many pixels apart, or more.
fn round_times(diagram: &Diagram<'_>, pitch: f32, least: u64) -> impl Iterator<Item = Time> {
    let Diagram { axis, now, .. } = diagram;
    let first = axis.first();
    let width = (axis.x(*now) - axis.x(first)).max(1.0);
    let wanted = ((micros([first, *now]) * pitch / width) as u64).max(least);
    let power = 10_u64.pow(wanted.ilog10());
    let mut steps = [1, 2, 5, 10].into_iter().map(|it| power.saturating_mul(it));
    let step = steps.find(|it| *it >= wanted).unwrap_or(power);
    (first.0.div_ceil(step)..=now.0 / step).map(move |it| Time(it * step))
}

/// The axis, the line "now", and times where they have space: on an uneven axis those of events,
/// and on an even one round times.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let Diagram { axis, now, rows, .. } = diagram;
    let (area, foot, x) = (rows.area, rows.area.bottom - BAND, axis.x(*now));
    let mut ruler = vec![Point::new(area.left, foot)];
    if axis.is_uneven() {
        let stroke = |x: f32| [0.0, -4.0, 0.0].map(|up| Point::new(x, foot + up));
        ruler.extend(round_times(diagram, STROKE_PITCH, 1).flat_map(|it| stroke(axis.x(it))));
    }
    ruler.push(Point::new(x, foot));
    canvas.begin(Subject::Figure);
    canvas.path(ruler, Paint::line(Colour::Quiet, 1.0));
    let line = [Point::new(x, area.top + BAND), Point::new(x, foot)];
    canvas.path(line, Paint::line(Colour::Quiet, 1.0).dashed_if(true));
    let mut written: Vec<Rect> = remark(canvas, diagram).into_iter().collect();
    let mut write = |canvas: &mut Canvas, x: f32, words: &dyn Fn() -> String, font: Font| {
        let near = TICK_GAP + float(if font.is_bold { 0_u8 } else { 14 });
        if written.iter().any(|it| it.left - near < x && x < it.right + near) {
            return;
        }
        let text = &words();
        let rect = Rect::around(Point::new(x, foot + 11.0), font.measure(text));
        if rect.left >= area.left && written.iter().all(|it| it.gap_to(rect) >= TICK_GAP) {
            let tick = [Point::new(x, foot - 1.0), Point::new(x, foot + 3.0)];
            canvas.path(tick, Paint::line(Colour::Quiet, 1.0));
            canvas.text(rect.centre(), Align::Middle, text, font, Colour::Soft);
            written.push(rect);
        }
    };
    write(canvas, x, &|| diagram.run.plain("picture-now"), Font::SMALL_BOLD);
    canvas.taken.push(Rect { top: foot + 4.0, right: x + 14.0, ..area });
    let times: Vec<Time> = match axis.is_uneven() {
        true => times_of_events(diagram).collect(),
        false => round_times(diagram, NUMBER_PITCH, 1_000).filter(|it| it.0 > 0).collect(),
    };
    let mut said = Vec::new();
    for time in times {
        // Two events within a millisecond would have the same number.
        let millis = time.0.saturating_add(500) / 1_000;
        if !said.contains(&millis) {
            said.push(millis);
            write(canvas, axis.x(time), &|| time_words(diagram.run, time), Font::SMALL);
        }
    }
}

/// Says that the axis is uneven: before it, behind it, or else on its left end, which it returns.
fn remark(canvas: &mut Canvas, diagram: &Diagram<'_>) -> Option<Rect> {
    let remark = diagram.axis.is_uneven().then(|| diagram.run.plain("picture-not-to-scale"))?;
    let (area, now) = (diagram.rows.area, diagram.axis.x(diagram.now));
    let size = Font::SMALL.measure(&remark);
    let at = |left| Rect::at(Point::new(left, area.bottom - BAND + 11.0 - size.y / 2.0), size);
    let places = [at(area.left - size.x - 8.0), at(area.right - size.x), at(area.left)];
    let fitting = [
        diagram.is_alone && places[0].left >= 4.0,
        places[1].left >= now + 24.0,
        now - area.left > 3.0 * size.x,
    ];
    let (rect, _) = places.into_iter().zip(fitting).find(|it| it.1 && canvas.is_free(it.0))?;
    canvas.text(rect.centre(), Align::Middle, &remark, Font::SMALL, Colour::Soft);
    canvas.taken.push(rect);
    (rect == places[2]).then_some(rect)
}

/// The times in sight at which something happened: faults, events, calls and then all others.
fn times_of_events(diagram: &Diagram<'_>) -> impl Iterator<Item = Time> {
    let outages = diagram.outages.iter().flat_map(|it| [it.from, it.until]);
    let events = diagram.events.iter().rev().map(|it| it.time);
    let calls = diagram.operations.iter().rev().map(|it| it.called);
    let bars = diagram.bars.iter().rev().map(|it| it.from);
    let all =
        outages.chain(events).chain(calls).chain(bars).chain(diagram.axis.times().iter().copied());
    all.filter(|time| diagram.from < *time && *time < diagram.now)
        .filter(|time| diagram.axis.x(*time) >= diagram.rows.area.left)
}
