//! The time axis. It is to scale, but for the times that would be too narrow to be read: these get
//! the width that they wish for, and all others share the rest by their durations.
//!
//! Every wish begins at nothing. So a new event moves nothing: positions change continuously with
//! the present moment.

use super::latest;
use super::widths::{Need, Wish, micros};
use crate::base::geometry::float;
use faultline_kernel::{Span, Time};

/// The space before the first event, for the left half of its words.
const LEAD: f32 = 36.0;
/// The share of the width that a short past leaves free which lies before it.
const SPARE_BEFORE: f32 = 0.36;
/// How many times of events shape the axis: the latest.
const KNOTS_MAX: usize = 400;
/// An axis shows at least so many latencies.
const LATENCIES_MIN: f32 = 1.5;
/// The shares of their widths to which words and times are squeezed before the earliest events
/// leave the picture: on an axis that is shorter than `SHORT_AXIS`, and on any other.
const SQUEEZED: [[f32; 2]; 2] = [[0.42, 0.22], [0.62, 0.36]];
const SHORT_AXIS: f32 = 296.0;
/// On an uneven axis: the width of a long time, and the latencies that get half of it.
const LONG_WIDTH: f32 = 120.0;
const HALF_LONG: f32 = 6.0;
/// The share of the axis that wishes may take: if waits are timed, if not, and for their words.
const WISHED_SHARES: [f32; 3] = [0.55, 0.8, 0.95];
/// Below these degrees of generosity, the wishes of a step, of words and of balance are cut.
const CUT_BELOW: [f32; 3] = [0.14, 0.28, 0.56];
/// How many times its width a message gets at most, at the cost of idle times.
const GENEROSITY_MAX: f32 = 2.0;
/// An axis is uneven if wishes have added more pixels than these.
const UNEVEN_FROM: f32 = 28.0;
/// It stays to scale if that allows this much generosity, and gives that up over so many pixels.
const MODEST: f32 = 0.4;
const TRANSITION: f32 = 4.0;

/// How many times as much as usual an axis would have to take to show a time.
pub(super) type Needed<'a> = &'a dyn Fn(Time) -> f32;

/// A time at which something happened, with the width that its words want.
#[derive(Clone, Copy)]
pub(super) struct Knot {
    pub(super) time: Time,
    pub(super) words: f32,
}

impl Knot {
    pub(super) fn bare(time: Time) -> Self {
        Self { time, words: 0.0 }
    }
}

#[derive(Default)]
pub(super) struct Axis {
    /// The times of events, the present last, and their positions. Between them time runs evenly.
    times: Vec<Time>,
    positions: Vec<f32>,
    /// The pixels for a microsecond where nothing is wished.
    scale: f32,
    /// The microseconds that a message usually takes.
    latency: f32,
    /// The left end of the lanes, and the positions between which the times may lie.
    edge: f32,
    ends: [f32; 2],
    has_window: bool,
    is_elastic: bool,
    is_uneven: bool,
}

/// The time between two events, and the width that each need wants for it.
struct Gap {
    micros: f32,
    wished: [f32; 4],
}

impl Gap {
    fn least(&self, generosity: f32) -> f32 {
        let cut = |(width, below): (&f32, f32)| width * (generosity / below).min(1.0);
        let slope = self.wished[Need::Slope as usize] * generosity;
        self.wished.iter().zip(CUT_BELOW).map(cut).fold(slope, f32::max)
    }
}

/// The least width of a time of so many latencies behind an event whose words want this width.
fn squeezed_width(words: f32, latencies: f32, [of_words, of_time]: [f32; 2]) -> f32 {
    let part = |half: f32| latencies / (latencies + half);
    let time = 9.0 * part(0.03) + 84.0 * part(1.7) + 70.0 * part(30.0);
    words * part(0.03) * of_words + time * of_time
}

/// The greatest number up to `most` that fits.
fn greatest(most: f32, fits: &dyn Fn(f32) -> bool) -> f32 {
    if fits(most) {
        return most;
    }
    let (mut low, mut step) = (0.0, most);
    for _ in 0..16 {
        step /= 2.0;
        low += if fits(low + step) { step } else { 0.0 };
    }
    low
}

/// These knots and the present, in order. Of those at one time, the widest is kept.
fn in_order(knots: &[Knot], now: Time) -> Vec<Knot> {
    let mut knots = knots.to_vec();
    knots.sort_by_key(|knot| knot.time);
    knots.push(Knot::bare(now));
    let widest = |all: &[Knot]| all.iter().map(|it| it.words).fold(0.0, f32::max);
    let at_one_time = knots.chunk_by(|one, next| one.time == next.time);
    at_one_time.map(|all| Knot { words: widest(all), ..all[0] }).collect()
}

impl Axis {
    /// An axis between two positions for as many of these knots as have space. `latency` is in
    /// microseconds. `lengthening` may have it take more of them.
    pub(super) fn elastic(
        knots: &[Knot],
        now: Time,
        latency: f32,
        [edge, right]: [f32; 2],
        lengthening: &dyn Fn(Needed<'_>) -> f32,
    ) -> Self {
        let knots = in_order(knots, now);
        let squeezed = SQUEEZED[usize::from(right - edge >= SHORT_AXIS)];
        let gaps = latest(&knots, KNOTS_MAX).windows(2).rev().map(|two| {
            let times = [two[0].time, two[1].time];
            (times, squeezed_width(two[0].words, micros(times) / latency, squeezed))
        });
        let needed = |time: Time| {
            let later = gaps.clone().take_while(|([_, until], _)| *until > time);
            (LEAD + later.map(|(_, width)| width).sum::<f32>()) / (right - edge).max(1.0)
        };
        let (mut first, mut rest) = (now, (right - edge) * lengthening(&needed));
        for ([from, until], width) in gaps {
            let hidden = (micros([from, until]) * (1.0 - rest / width).max(0.0)) as u64;
            (first, rest) = (Time(from.0 + hidden).min(first), rest - width);
            if rest <= 0.0 {
                break;
            }
        }
        let ends = [edge + rest.clamp(0.0, LEAD), right];
        let whole = micros([first, now]).max(LATENCIES_MIN * latency);
        Self { is_elastic: true, edge, latency, ..Self::since(first, &knots, whole, ends) }
    }

    /// An axis on which equal times have equal widths: the window, or all since the first knot.
    pub(super) fn linear(
        knots: &[Knot],
        now: Time,
        latency: f32,
        [edge, right]: [f32; 2],
        window: Option<Span>,
    ) -> Self {
        let knots = in_order(knots, now);
        let first = knots[0].time.max(Time(window.map_or(0, |it| now.0.saturating_sub(it.0))));
        let all = micros([first, now]).max(LATENCIES_MIN * latency);
        let (whole, has_window) = (window.map_or(all, |it| float(it.0.max(1))), window.is_some());
        Self { has_window, edge, latency, ..Self::since(first, &knots, whole, [edge + 8.0, right]) }
    }

    /// An axis from a time on that has the width for `whole` microseconds, and no positions yet.
    fn since(first: Time, knots: &[Knot], whole: f32, ends: [f32; 2]) -> Self {
        let later = knots.iter().map(|it| it.time).filter(|time| *time > first);
        let times = std::iter::once(first).chain(later).collect();
        Self { times, scale: (ends[1] - ends[0]).max(1.0) / whole, ends, ..Self::default() }
    }

    /// The gaps between the times, with what these wishes want for each.
    fn gaps(&self, wishes: &[Wish]) -> Vec<Gap> {
        let gap = |two: &[Time]| Gap { micros: micros([two[0], two[1]]), wished: [0.0; 4] };
        let mut gaps: Vec<Gap> = self.times.windows(2).map(gap).collect();
        for wish in wishes {
            let [from, until] = wish.times;
            let first = self.times.partition_point(|time| *time <= from).saturating_sub(1);
            let within = self.times[first..].windows(2).take_while(|two| two[0] < until);
            for (gap, two) in gaps[first..].iter_mut().zip(within) {
                let wished = &mut gap.wished[wish.need as usize];
                *wished = wished.max(wish.scale * micros([two[0].max(from), two[1].min(until)]));
            }
        }
        gaps
    }

    /// The width that each gap gets at least. The more a true scale lacks, the more of the axis
    /// goes to the wishes and the less to idle times, unless the picture says how long waits took.
    fn least_widths(&self, mut gaps: Vec<Gap>, space: f32, has_waits: bool) -> Vec<f32> {
        let lack_at = |scale: f32, generosity: f32| -> f32 {
            gaps.iter().map(|it| (it.least(generosity) - scale * it.micros).max(0.0)).sum()
        };
        let (lack, mut generosity) = (lack_at(self.scale, 1.0), 1.0);
        if lack > 0.0 {
            // What wishes add to an axis that still counts as even, the other times have to give.
            let added = UNEVEN_FROM - 0.5;
            let shrunk = self.scale * (1.0 - added / space).max(0.0);
            let even = greatest(1.0, &|it| lack_at(shrunk, it) <= added).max(MODEST);
            // It grows from 0 to 1, so that nothing jumps when the true scale is given up.
            let unevenness = ((lack_at(shrunk, MODEST) - added) / TRANSITION).clamp(0.0, 1.0);
            let lack = unevenness * ((lack - UNEVEN_FROM) / space).max(0.0);
            let lack = if self.is_elastic { lack } else { 0.0 };
            for gap in &mut gaps {
                let long = LONG_WIDTH * gap.micros / (gap.micros + HALF_LONG * self.latency);
                let wished = &mut gap.wished[Need::Balance as usize];
                *wished = wished.max(long * (4.0 * lack).min(if has_waits { 0.4 } else { 1.0 }));
            }
            let most = if has_waits { 1.0 } else { (1.0 + 12.0 * lack).min(GENEROSITY_MAX) };
            generosity = greatest(even + (most - even) * unevenness, &|it| {
                let share = if it > CUT_BELOW[1] { usize::from(!has_waits) } else { 2 };
                gaps.iter().map(|gap| gap.least(it)).sum::<f32>() <= WISHED_SHARES[share] * space
            });
        }
        gaps.iter().map(|gap| gap.least(generosity)).collect()
    }

    /// Gives the events their positions.
    pub(super) fn grant(&mut self, wishes: &[Wish], has_waits: bool) {
        let (gaps, space) = (self.gaps(wishes), (self.ends[1] - self.ends[0]).max(1.0));
        let durations: Vec<f32> = gaps.iter().map(|gap| gap.micros).collect();
        let whole: f32 = durations.iter().sum();
        let least = self.least_widths(gaps, space, has_waits);
        let widths =
            |scale: f32| least.iter().zip(&durations).map(move |(it, time)| it.max(scale * time));
        self.scale = greatest(self.scale, &|scale| widths(scale).sum::<f32>() <= space + 0.01);
        let length: f32 = widths(self.scale).sum();
        self.is_uneven = length - self.scale * whole > UNEVEN_FROM;
        let mut x =
            self.ends[0] + if self.has_window { 0.0 } else { (space - length) * SPARE_BEFORE };
        self.positions.push(x);
        for width in widths(self.scale) {
            x += width;
            self.positions.push(x);
        }
    }

    /// Whether words and messages may widen their times.
    pub(super) fn is_elastic(&self) -> bool {
        self.is_elastic
    }

    /// Whether a reader would be misled by taking it to be to scale.
    pub(super) fn is_uneven(&self) -> bool {
        self.is_uneven
    }

    /// The pixels for a microsecond where nothing is wished.
    pub(super) fn scale(&self) -> f32 {
        self.scale
    }

    /// The times of the events in sight, and the present.
    pub(super) fn times(&self) -> &[Time] {
        &self.times
    }

    /// The earliest time in sight.
    pub(super) fn first(&self) -> Time {
        self.times[0]
    }

    /// The position of a time that is not later than the present.
    pub(super) fn x(&self, time: Time) -> f32 {
        let Some(last) = self.times.partition_point(|it| *it <= time).checked_sub(1) else {
            let before = self.scale * micros([time, self.first()]);
            return if self.is_elastic { self.edge - 1.0 } else { self.positions[0] - before };
        };
        match (&self.times[last..], &self.positions[last..]) {
            (&[from, until, ..], &[left, right, ..]) => {
                left + (right - left) * micros([from, time]) / micros([from, until])
            }
            _ => self.positions[last],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATENCY: f32 = 10_000.0;

    /// Each event wants 50 pixels before the next one.
    fn axis(events: &[u64], now: u64) -> Axis {
        let past = events.iter().filter(|time| **time <= now);
        let events: Vec<_> = past.map(|time| Knot { time: Time(*time), words: 50.0 }).collect();
        let wish = |two: &[Knot]| {
            let times = [two[0].time, two[1].time];
            Wish { times, scale: 50.0 / micros(times).max(600.0), need: Need::Words }
        };
        let wishes: Vec<Wish> = in_order(&events, Time(now)).windows(2).map(wish).collect();
        let mut axis = Axis::elastic(&events, Time(now), LATENCY, [0.0, 500.0], &|_| 1.0);
        axis.grant(&wishes, false);
        axis
    }

    #[test]
    fn bursts_have_space_however_long_the_pause_between_them() {
        let events = [0, 2_000, 4_000, 60_000_000, 60_002_000];
        let axis = axis(&events, 60_003_000);
        let places = events.map(|time| axis.x(Time(time)));
        assert!(places.windows(2).all(|two| two[1] - two[0] >= 45.0), "{places:?}");
        assert!(places[0] >= 0.0 && axis.x(Time(60_003_000)) <= 500.1, "{places:?}");
        assert!(axis.is_uneven() && places[3] - places[2] > 200.0, "{places:?}");
    }

    #[test]
    fn an_axis_is_to_scale_if_all_has_space() {
        let axis = axis(&[0, 50_000, 300_000], 400_000);
        let [first, second, third] = [0, 50_000, 300_000].map(|time| axis.x(Time(time)));
        assert!(!axis.is_uneven() && (third - second - 5.0 * (second - first)).abs() < 0.1);
    }

    #[test]
    fn an_axis_stays_to_scale_if_that_only_makes_an_arrow_a_little_steeper() {
        let times = [Time::ZERO, Time(10_000)];
        let is_uneven = |now: u64| {
            let knots = times.map(Knot::bare);
            let mut axis = Axis::elastic(&knots, Time(now), LATENCY, [0.0, 500.0], &|_| 1.0);
            axis.grant(&[Wish { times, scale: 120.0 / LATENCY, need: Need::Slope }], false);
            axis.is_uneven()
        };
        assert!(!is_uneven(70_000) && is_uneven(700_000));
    }

    #[test]
    fn a_short_past_is_spread_around_the_middle() {
        assert!((150.0..300.0).contains(&axis(&[50_000], 50_000).x(Time(50_000))));
        let axis = axis(&[50_000], 70_000);
        assert!(axis.x(Time(70_000)) - axis.x(Time(50_000)) > 300.0);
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
