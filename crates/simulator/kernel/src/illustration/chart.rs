//! The charts: numbers over time, how long things took, and a few numbers side by side.

use super::{Phrase, Tint};
use crate::{Span, Time};
use alloc::vec::Vec;

/// Numbers over time, from the first point to the present moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chart {
    /// What it shows.
    pub title: Phrase,
    /// The curves.
    pub series: Vec<Series>,
    /// The highest number that is possible. Without one, the axis grows with the curves.
    pub whole: Option<u64>,
    /// A line across the chart, with its meaning.
    pub threshold: Option<(u64, Phrase)>,
    /// Further lines across the chart to compare with, such as the number of a healthy system.
    pub levels: Vec<(u64, Phrase, Tint)>,
    /// What happened when, such as a crash, the earliest first. The latest are named first.
    pub marks: Vec<(Time, Phrase, Tint)>,
    /// How many make one unit of the axis: 1, or 1000 for thousandths.
    pub per_unit: u64,
    /// With this, only so much of the latest time is shown.
    pub window: Option<Span>,
}

impl Chart {
    /// A chart of these curves.
    #[must_use]
    pub fn new(title: Phrase, series: Vec<Series>) -> Self {
        let (levels, marks) = (Vec::new(), Vec::new());
        Self {
            title,
            series,
            whole: None,
            threshold: None,
            levels,
            marks,
            per_unit: 1,
            window: None,
        }
    }
}

/// A curve.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Series {
    /// What it is, if the title does not say it.
    pub name: Option<Phrase>,
    /// Its colour.
    pub tint: Tint,
    /// The number at each time, the earliest first.
    pub points: Vec<(Time, u64)>,
    /// Whether straight lines join the points. Otherwise a number holds until the next one.
    pub is_joined: bool,
    /// Whether it is only there to compare with. It is dashed, and has no area below it.
    pub is_comparison: bool,
}

impl Series {
    /// A count that changes in steps.
    #[must_use]
    pub fn steps(name: Option<Phrase>, tint: Tint, points: Vec<(Time, u64)>) -> Self {
        Self { name, tint, points, is_joined: false, is_comparison: false }
    }
}

/// How long things took, with the median and the 99th percentile.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Histogram {
    /// What it shows.
    pub title: Phrase,
    /// The times.
    pub samples: Vec<Span>,
    /// How many have no time, and what became of them, such as "refused".
    pub others: Vec<(u64, Phrase)>,
    /// Times to compare with, such as a timeout.
    pub marks: Vec<(Span, Phrase)>,
    /// The axis shows at least this, so that two runs can be compared.
    pub axis_min: Span,
}

impl Histogram {
    /// A histogram of these times.
    #[must_use]
    pub fn new(title: Phrase, samples: Vec<Span>) -> Self {
        Self { title, samples, others: Vec::new(), marks: Vec::new(), axis_min: Span::ZERO }
    }
}

/// A few numbers side by side.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bars {
    /// What they show.
    pub title: Phrase,
    /// Each number with its name and colour. Their number never changes; one with an empty name
    /// is left blank.
    pub bars: Vec<(Phrase, u64, Tint)>,
    /// The id of the message that gives a number its word, with `$count`.
    pub unit: Option<&'static str>,
    /// A line across the bars to compare with, such as an equal share. It is there from the start.
    pub level: Option<(u64, Phrase)>,
    /// The number that the axis reaches at least, so that the scale stays while bars grow.
    pub axis_min: u64,
    /// In the columns of a graph, how many rounds lie between one bar and the next.
    pub step: u64,
}

impl Bars {
    /// These bars.
    #[must_use]
    pub fn new(title: Phrase, bars: Vec<(Phrase, u64, Tint)>) -> Self {
        Self { title, bars, unit: None, level: None, axis_min: 0, step: 1 }
    }
}
