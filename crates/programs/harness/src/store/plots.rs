//! The plots of latency and throughput over time. Grey areas are faults.

use super::svg::{self, colour};
use faultline_foreign::{Operation, Outcome};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

const LEFT: usize = 70;
const TOP: usize = 50;
const WIDTH: usize = 720;
const HEIGHT: usize = 320;
/// Into how many intervals the time is divided for quantiles and rates.
const INTERVALS: u64 = 30;
/// The marks of the types of requests, as paths from their centre.
const SHAPES: [&str; 4] = ["m-3-3h6v6h-6z", "m0-4 4 7h-8z", "m0-4 4 4-4 4-4-4z", "m0 4 4-7h-8z"];
/// The quantiles of the latency in percent, each with its colour.
const QUANTILES: [(usize, &str); 4] =
    [(50, "#1769c2"), (95, "#1a8a4a"), (99, "#c77700"), (100, "#c4001a")];

/// What the plots show.
pub(super) struct Plots<'a> {
    /// The operations that have ended.
    operations: Vec<&'a Operation>,
    kinds: Vec<&'a str>,
    fault_periods: &'a [[u64; 2]],
    end_us: u64,
}

/// The vertical axis.
#[derive(Clone, Copy)]
enum Axis {
    /// Milliseconds on a logarithmic scale, from 0.01 to 10 to the power of this.
    Latency(i32),
    /// Operations a second, from 0 to this.
    Rate(f64),
}

/// Marks of one kind. Points on the same pixel are kept once, which bounds the file.
struct Series {
    name: String,
    colour: &'static str,
    shape: &'static str,
    points: BTreeSet<[usize; 2]>,
}

impl<'a> Plots<'a> {
    pub(super) fn new(history: &'a [Operation], fault_periods: &'a [[u64; 2]]) -> Self {
        let operations: Vec<_> = history.iter().filter(|it| it.ended_us.is_some()).collect();
        let kinds: BTreeSet<&str> = operations.iter().map(|it| it.kind()).collect();
        let end_us = operations.iter().map(|it| it.asked_us).max().unwrap_or(0) + INTERVALS;
        Self { operations, kinds: kinds.into_iter().collect(), fault_periods, end_us }
    }

    pub(super) fn write_latencies(&self, file: &mut dyn Write) -> io::Result<()> {
        let axis = self.latency_axis();
        let series = self.by_outcome(|operations| {
            operations.iter().map(|it| [self.x(it.asked_us), axis.y(latency_ms(it))]).collect()
        });
        self.write(file, "Latency of each request (ms)", axis, &series, false)
    }

    pub(super) fn write_quantiles(&self, file: &mut dyn Write) -> io::Result<()> {
        let (axis, mut series) = (self.latency_axis(), Vec::new());
        for (kind, shape) in self.kinds.iter().zip(SHAPES.iter().cycle()) {
            let mut intervals: BTreeMap<u64, Vec<f64>> = BTreeMap::new();
            for operation in self.operations.iter().filter(|it| it.kind() == *kind) {
                intervals.entry(self.interval(operation)).or_default().push(latency_ms(operation));
            }
            intervals.values_mut().for_each(|latencies| latencies.sort_by(f64::total_cmp));
            for (percent, colour) in QUANTILES {
                let point = |(interval, latencies): (&u64, &Vec<f64>)| {
                    let place = (latencies.len() * percent / 100).min(latencies.len() - 1);
                    [middle_of(*interval), axis.y(latencies[place])]
                };
                let name = format!("{kind} {}", percent as f64 / 100.0);
                series.push(Series {
                    name,
                    colour,
                    shape,
                    points: intervals.iter().map(point).collect(),
                });
            }
        }
        self.write(file, "Quantiles of the latency (ms)", axis, &series, true)
    }

    pub(super) fn write_rates(&self, file: &mut dyn Write) -> io::Result<()> {
        let interval_s = self.end_us as f64 / 1e6 / INTERVALS as f64;
        let rates = |operations: &[&Operation]| {
            let mut rates = [0.0; INTERVALS as usize];
            for operation in operations {
                rates[self.interval(operation) as usize] += 1.0 / interval_s;
            }
            rates
        };
        let highest = rates(&self.operations).into_iter().fold(1.0, f64::max);
        let step = round_step(highest);
        let axis = Axis::Rate((highest / step).ceil() * step);
        let series = self.by_outcome(|operations| {
            (0..).zip(rates(operations)).map(|(at, rate)| [middle_of(at), axis.y(rate)]).collect()
        });
        self.write(file, "Requests a second", axis, &series, true)
    }

    /// A series for each type of request and each outcome that it has had.
    fn by_outcome(&self, points: impl Fn(&[&Operation]) -> BTreeSet<[usize; 2]>) -> Vec<Series> {
        let mut series = Vec::new();
        for (kind, shape) in self.kinds.iter().zip(SHAPES.iter().cycle()) {
            for outcome in [Outcome::Ok, Outcome::Failed, Outcome::Unknown] {
                let mut operations = self.operations.clone();
                operations.retain(|it| it.kind() == *kind && it.outcome() == outcome);
                if !operations.is_empty() {
                    let name = format!("{kind} {}", super::history::outcome_name(outcome));
                    let points = points(&operations);
                    series.push(Series { name, colour: colour(outcome), shape, points });
                }
            }
        }
        series
    }

    fn write(
        &self,
        file: &mut dyn Write,
        title: &str,
        axis: Axis,
        series: &[Series],
        has_lines: bool,
    ) -> io::Result<()> {
        svg::begin(file, title, [LEFT + WIDTH + 220, TOP + HEIGHT + 50])?;
        self.draw_axes(file, axis)?;
        for (row, Series { name, colour, shape, points }) in series.iter().enumerate() {
            let key = [LEFT + WIDTH + 24, TOP + 8 + 18 * row];
            svg::text(file, [key[0] + 12, key[1] + 4], "start", name)?;
            let marks = points.iter().chain([&key]).map(|[x, y]| format!("M{x} {y}{shape}"));
            writeln!(file, r#"<path fill="{colour}" d="{}"/>"#, marks.collect::<String>())?;
            if has_lines {
                let line: String = points.iter().map(|[x, y]| format!("{x},{y} ")).collect();
                writeln!(file, r#"<polyline fill="none" stroke="{colour}" points="{line}"/>"#)?;
            }
        }
        svg::end(file)
    }

    fn draw_axes(&self, file: &mut dyn Write, axis: Axis) -> io::Result<()> {
        for [start_us, end_us] in self.fault_periods {
            let (start, end) = (self.x(*start_us), self.x(*end_us));
            writeln!(
                file,
                r##"<path d="M{start} {TOP}H{end}v{HEIGHT}H{start}z" fill="#e6e6e6"/>"##
            )?;
        }
        for value in axis.ticks() {
            let y = axis.y(value);
            writeln!(file, r##"<path d="M{LEFT} {y}h{WIDTH}" stroke="#ccc"/>"##)?;
            svg::text(file, [LEFT - 8, y + 4], "end", &rounded(value))?;
        }
        for second in ticks_up_to(self.end_us as f64 / 1e6) {
            let place = [self.x((second * 1e6) as u64), TOP + HEIGHT + 18];
            svg::text(file, place, "middle", &rounded(second))?;
        }
        let caption = "Seconds since the start of the test. Grey areas are faults.";
        svg::text(file, [LEFT + WIDTH / 2, TOP + HEIGHT + 38], "middle", caption)
    }

    fn latency_axis(&self) -> Axis {
        let highest = self.operations.iter().map(|it| latency_ms(it)).fold(1.0, f64::max);
        Axis::Latency(highest.log10().ceil() as i32)
    }

    fn x(&self, time_us: u64) -> usize {
        LEFT + (time_us.min(self.end_us) * WIDTH as u64 / self.end_us) as usize
    }

    fn interval(&self, operation: &Operation) -> u64 {
        operation.asked_us * INTERVALS / self.end_us
    }
}

impl Axis {
    fn y(self, value: f64) -> usize {
        let fraction = match self {
            Self::Latency(power) => (value.max(0.01).log10() + 2.0) / f64::from(power + 2),
            Self::Rate(highest) => value / highest,
        };
        TOP + ((1.0 - fraction) * HEIGHT as f64).round() as usize
    }

    fn ticks(self) -> Vec<f64> {
        match self {
            Self::Latency(highest) => (-2..=highest).map(|power| 10_f64.powi(power)).collect(),
            Self::Rate(highest) => ticks_up_to(highest),
        }
    }
}

fn latency_ms(operation: &Operation) -> f64 {
    (operation.last_us() - operation.asked_us) as f64 / 1e3
}

fn middle_of(interval: u64) -> usize {
    LEFT + ((2 * interval + 1) * WIDTH as u64 / (2 * INTERVALS)) as usize
}

/// A round distance between ticks that gives at most ten of them.
fn round_step(highest: f64) -> f64 {
    let power = 10_f64.powf((highest / 10.0).log10().floor());
    let mut steps = [1.0, 2.0, 5.0].into_iter().map(|factor| factor * power);
    steps.find(|step| highest / step <= 10.0).unwrap_or(10.0 * power)
}

fn ticks_up_to(highest: f64) -> Vec<f64> {
    let step = round_step(highest);
    (0..=10).map(|count| f64::from(count) * step).filter(|it| *it <= highest * 1.001).collect()
}

fn rounded(value: f64) -> String {
    ((value * 1e6).round() / 1e6).to_string()
}
