//! The time axis. It gives every event space and shortens idle times, so that bursts with long
//! pauses between them can be read.
//!
//! The width of the time behind an event depends on that event alone, and begins at zero. So a new
//! event moves nothing: positions change continuously with the present moment.

use super::scale::{self, Stretch};
use super::widths::{self, Wish};
use super::{BAND, Diagram, latest};
use crate::base::sort::sorted_by_key;
use crate::catalogue::words::{self, plain, say};
use crate::picture::canvas::{Align, Canvas};
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect, float};
use crate::picture::shapes::{Colour, Paint, Subject};
use faultline_kernel::{Span, Time};

/// The space before the first event, for the left half of its words.
const LEAD: f32 = 36.0;
/// The share of the width that a short past leaves free which lies before it.
const SPARE_BEFORE: f32 = 0.36;
/// How many times of events shape the axis: the latest.
const KNOTS_MAX: usize = 400;
/// The width behind any event, the most that a time gets, and the latencies that get half of that.
const EVENT_WIDTH: f32 = 9.0;
const TIME_WIDTH_MAX: f32 = 84.0;
const HALF_WIDE: f32 = 1.7;
/// The same for what a long time gets besides, so that it looks longer than a short one.
const LONG_WIDTH: f32 = 70.0;
const HALF_LONG: f32 = 30.0;
/// After this share of a latency, an event has half of its width.
const HALF_OPEN: f32 = 0.03;
/// How far the widths of times are stretched or squeezed, and then those of words squeezed, before
/// the earliest events leave the picture.
const TIME_SCALES: [f32; 2] = [0.36, 13.0];
const WORDS_SCALE_MIN: f32 = 0.62;
/// How far spare width goes to words first, so that those of bars can stand in them.
const WORDS_SCALE_MAX: f32 = 2.0;
/// On a shorter axis than this, times and words are squeezed further, or few events would show.
const SHORT_AXIS: f32 = 260.0;
const SCALES_MIN_SHORT: [f32; 2] = [0.22, 0.42];
/// A linear axis shows at least so many latencies.
const LINEAR_LATENCIES_MIN: u64 = 3;
/// The least gap between the numbers on the axis.
const TICK_GAP: f32 = 24.0;
/// The parts of the roundest time at which numbers stand, each while there are fewer than so many.
const TICK_PARTS: [(u64, usize); 5] = [(1, 99), (2, 4), (10, 4), (20, 2), (100, 1)];

pub(super) struct Axis {
    /// The times of events, each with the width that its words want and its position.
    knots: Vec<(Time, f32, f32)>,
    spacing: Spacing,
    left: f32,
    /// Times with the positions that the spacing gives them, and those to which wishes moved them.
    moved: Vec<(Time, f32, f32)>,
}

#[derive(Clone, Copy)]
enum Spacing {
    /// So many pixels for a microsecond.
    Linear(f32),
    /// The latency in microseconds, and the scales of words and of times.
    Elastic(f32, [f32; 2]),
}

impl Spacing {
    /// The width of a time behind an event whose words want this width.
    fn width(self, words: f32, span: Span) -> f32 {
        match self {
            Self::Linear(per_micro) => float(span.0) * per_micro,
            Self::Elastic(latency, [words_scale, time_scale]) => {
                let latencies = float(span.0) / latency;
                let open = latencies / (latencies + HALF_OPEN);
                let long = LONG_WIDTH * latencies / (latencies + HALF_LONG);
                let time = TIME_WIDTH_MAX * latencies / (latencies + HALF_WIDE) + long;
                words * open * words_scale + (EVENT_WIDTH * open + time) * time_scale
            }
        }
    }
}

impl Axis {
    /// An axis between two positions for events at these times, whose words want these widths.
    pub(super) fn elastic(
        events: &[(Time, f32)],
        now: Time,
        latency: Span,
        [left, right]: [f32; 2],
    ) -> Self {
        let sorted = sorted_by_key(events, |event| [event.0.0, 0, 0]);
        let widest = |same: &[(Time, f32)]| same.iter().map(|it| it.1).fold(0.0, f32::max);
        let knots = sorted.chunk_by(|one, next| one.0 == next.0);
        let mut knots: Vec<_> = knots.map(|same| (same[0].0, widest(same), 0.0)).collect();
        knots.push((now, 0.0, 0.0));
        let mut knots = latest(&knots, KNOTS_MAX).to_vec();
        let spacing = |scales| Spacing::Elastic(float(latency.0.max(100)), scales);
        let whole = |scales| -> f32 {
            let width = |two: &[(Time, f32, f32)]| {
                spacing(scales).width(two[0].1, two[1].0.since(two[0].0))
            };
            knots.windows(2).map(width).sum::<f32>().max(0.001)
        };
        let (words, times, space) = (whole([1.0, 0.0]), whole([0.0, 1.0]), right - left - LEAD);
        let [least_time, least] =
            if space < SHORT_AXIS { SCALES_MIN_SHORT } else { [TIME_SCALES[0], WORDS_SCALE_MIN] };
        let widest = ((space - times) / words).clamp(1.0, WORDS_SCALE_MAX);
        let time_scale = ((space - words * widest) / times).clamp(least_time, TIME_SCALES[1]);
        let words_scale = ((space - times * time_scale) / words).clamp(least, widest);
        let spacing = spacing([words_scale, time_scale]);
        let length = words * words_scale + times * time_scale;
        let mut next =
            (now, (left + LEAD + length + (space - length).max(0.0) * SPARE_BEFORE).min(right));
        for (time, words, x) in knots.iter_mut().rev() {
            *x = next.1 - spacing.width(*words, next.0.since(*time));
            next = (*time, *x);
        }
        Self { knots, spacing, left, moved: Vec::new() }
    }

    /// An axis on which equal times have equal widths: the window, or all since the first event.
    pub(super) fn linear(
        events: &[(Time, f32)],
        now: Time,
        window: Option<Span>,
        latency: Span,
        [left, right]: [f32; 2],
    ) -> Self {
        let first = events.iter().map(|event| event.0).min().unwrap_or(now);
        let whole = now.since(first).0.max(latency.0 * LINEAR_LATENCIES_MIN);
        let left = left + 8.0;
        let spacing =
            Spacing::Linear((right - left) / float(window.map_or(whole, |it| it.0).max(1)));
        let x = (left + spacing.width(0.0, now.since(first))).min(right);
        let x = x + if window.is_none() { (right - x) * SPARE_BEFORE } else { 0.0 };
        Self { knots: vec![(now, 0.0, x)], spacing, left, moved: Vec::new() }
    }

    /// Moves what is in sight so that these times have their widths, as far as `right` allows.
    pub(super) fn grant(&mut self, wishes: &[Wish], now: Time, right: f32) {
        let first = self.time_at(self.left, now);
        let wished = wishes.iter().flat_map(|it| it.times).chain([first]);
        let times: Vec<Time> = self.knots.iter().map(|it| it.0).chain(wished).collect();
        let mut times = sorted_by_key(&times, |time| [time.0, 0, 0]);
        times.retain(|time| *time >= first);
        times.dedup();
        let places: Vec<f32> = times.iter().map(|time| self.x(*time)).collect();
        let widths: Vec<f32> = places.windows(2).map(|two| two[1] - two[0]).collect();
        let least = places[0].min(self.left + LEAD);
        let shared = widths::share_out(&times, &widths, wishes, right - least);
        if shared.iter().zip(&widths).any(|(new, old)| (new - old).abs() > 0.05) {
            let mut x = places[0].min(right - shared.iter().sum::<f32>());
            for (place, time) in times.iter().enumerate() {
                self.moved.push((*time, places[place], x));
                x += shared.get(place).unwrap_or(&0.0);
            }
        }
    }

    pub(super) fn is_elastic(&self) -> bool {
        matches!(self.spacing, Spacing::Elastic(..))
    }

    /// Whether equal times have equal widths.
    pub(super) fn is_even(&self) -> bool {
        !self.is_elastic() && self.moved.is_empty()
    }

    /// The position of a time that is not later than the present.
    pub(super) fn x(&self, time: Time) -> f32 {
        let (x, place) = (self.spaced(time), self.moved.partition_point(|it| it.0 <= time));
        match (place.checked_sub(1).map(|it| self.moved[it]), self.moved.get(place)) {
            (Some(one), Some(next)) => {
                one.2 + (next.2 - one.2) * (x - one.1) / (next.1 - one.1).max(0.001)
            }
            (Some(last), None) => last.2,
            (None, _) => x,
        }
    }

    fn spaced(&self, time: Time) -> f32 {
        let place = self.knots.partition_point(|knot| knot.0 <= time);
        let (knot, words, x) = self.knots[place.saturating_sub(1)];
        match (place, self.spacing) {
            (0, Spacing::Linear(_)) => x - self.spacing.width(0.0, knot.since(time)),
            (0, Spacing::Elastic(..)) => (x - LEAD).min(self.left) - 1.0,
            _ => x + self.spacing.width(words, time.since(knot)),
        }
    }

    /// The times between its events. An even axis has none.
    pub(super) fn stretches(&self) -> Vec<Stretch> {
        let stretch = |two: &[(Time, f32, f32)]| Stretch {
            times: [two[0].0, two[1].0],
            ends: [two[0].2, two[1].2],
        };
        let knots = if self.moved.is_empty() { &self.knots } else { &self.moved };
        knots.windows(2).map(stretch).collect()
    }

    /// The earliest time that lies right of a position.
    fn time_at(&self, x: f32, now: Time) -> Time {
        let (mut early, mut late) = (0, now.0);
        while early < late {
            let middle = u64::midpoint(early, late);
            if self.x(Time(middle)) < x { early = middle + 1 } else { late = middle }
        }
        Time(late)
    }
}

/// A time of the run in words, to the millisecond.
pub(super) fn time_words(time: Time) -> String {
    if time.0 < 1_000_000 {
        return words::span(time.since(Time::ZERO));
    }
    let number = words::seconds(time);
    say("word-seconds", &[("number", number.trim_end_matches('0').trim_end_matches('.').into())])
}

/// The line "now", and times where they have space: on an uneven axis those of events, and on
/// an even one round times, the roundest first.
pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let Diagram { axis, now, rows, .. } = diagram;
    let (area, foot) = (rows.area, rows.area.bottom - BAND);
    let mut written: Vec<Rect> = Vec::new();
    let mut write = |canvas: &mut Canvas, x: f32, words: &dyn Fn() -> String, font: Font| {
        if written.iter().any(|it| it.left - TICK_GAP < x && x < it.right + TICK_GAP) {
            return written.len();
        }
        let text = &words();
        let rect = Rect::around(Point::new(x, foot + 11.0), font.measure(text));
        if rect.left >= area.left && written.iter().all(|it| it.gap_to(rect) >= TICK_GAP) {
            let tick = [Point::new(x, foot - 1.0), Point::new(x, foot + 3.0)];
            canvas.path(tick, Paint::line(Colour::Quiet, 1.0));
            canvas.text(rect.centre(), Align::Middle, text, font, Colour::Soft);
            written.push(rect);
        }
        written.len()
    };
    let x = axis.x(*now);
    canvas.begin(Subject::Figure);
    canvas
        .path([Point::new(area.left, foot), Point::new(x, foot)], Paint::line(Colour::Quiet, 1.0));
    scale::draw(canvas, diagram);
    let line = [Point::new(x, area.top + BAND), Point::new(x, foot)];
    canvas.path(line, Paint::line(Colour::Quiet, 1.0).dashed_if(true));
    write(canvas, x, &|| plain("picture-now"), Font::SMALL_BOLD);
    canvas.taken.push(Rect { top: foot + 4.0, right: x + 14.0, ..area });
    if !axis.is_even() {
        for time in times_of_events(diagram) {
            write(canvas, axis.x(time), &|| time_words(time), Font::SMALL);
        }
        return;
    }
    let first = axis.time_at(area.left, *now);
    let roundest = 10_u64.pow(now.since(first).0.max(1_000).ilog10());
    let mut ticks = 0;
    for (part, enough) in TICK_PARTS {
        let step = roundest / part;
        // The numbers stand at equal distances.
        let is_narrow = axis.spacing.width(0.0, Span(step)) < 2.5 * TICK_GAP;
        if is_narrow && ticks > 0 {
            break;
        }
        // Single milliseconds would look odd between tens.
        if step % 1_000 != 0 || ticks >= enough || (part > 1 && step == 1_000 && ticks > 0) {
            continue;
        }
        let times = (first.0.div_ceil(step).max(1)..=now.0 / step).map(|it| Time(it * step));
        for time in times {
            // The first number is the word "now".
            ticks =
                write(canvas, axis.x(time), &|| time_words(time), Font::SMALL).saturating_sub(1);
        }
    }
}

/// The times in sight at which something happened: faults, events, calls and then all others.
fn times_of_events(diagram: &Diagram<'_>) -> impl Iterator<Item = Time> {
    let outages = diagram.outages.iter().flat_map(|it| [it.from, it.until]);
    let events = diagram.events.iter().rev().map(|it| it.time);
    let calls = diagram.operations.iter().rev().map(|it| it.called);
    let bars = diagram.bars.iter().rev().map(|it| it.from);
    let others = diagram.axis.stretches().into_iter().map(|it| it.times[0]);
    let all = outages.chain(events).chain(calls).chain(bars).chain(others);
    all.filter(|time| diagram.from < *time && *time < diagram.now)
        .filter(|time| diagram.axis.x(*time) >= diagram.rows.area.left)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATENCY: Span = Span::millis(10);

    fn axis(events: &[u64], now: u64) -> Axis {
        let past = events.iter().filter(|time| **time <= now);
        let events: Vec<_> = past.map(|time| (Time(*time), 50.0)).collect();
        Axis::elastic(&events, Time(now), LATENCY, [0.0, 500.0])
    }

    #[test]
    fn bursts_have_space_however_long_the_pause_between_them() {
        let events = [0, 2_000, 4_000, 60_000_000, 60_002_000];
        let axis = axis(&events, 60_003_000);
        let places = events.map(|time| axis.x(Time(time)));
        assert!(places.windows(2).all(|two| two[1] - two[0] >= 45.0), "{places:?}");
        assert!(places[0] >= 0.0 && axis.x(Time(60_003_000)) <= 500.01, "{places:?}");
    }

    #[test]
    fn a_short_past_is_spread_around_the_middle() {
        assert!((150.0..300.0).contains(&axis(&[50_000], 50_000).x(Time(50_000))));
        let axis = axis(&[50_000], 60_000);
        assert!(axis.x(Time(60_000)) - axis.x(Time(50_000)) > 300.0);
    }

    #[test]
    fn a_new_event_moves_no_earlier_one() {
        let events: Vec<u64> = (1..40).map(|number| number * number * 700).collect();
        for pair in events.windows(2) {
            let [before, after] = [pair[1] - 1, pair[1] + 1].map(|now| axis(&events, now));
            assert!((before.x(Time(pair[0])) - after.x(Time(pair[0]))).abs() < 1.0, "{pair:?}");
        }
    }
}
