//! The charts: numbers over time, how long things took, and a few numbers side by side.

use super::{Phrase, Tint};
use crate::{Span, Time};
use alloc::vec::Vec;

/// Numbers over time, from the first point to the present moment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Chart {
    /// What it shows.
    pub title: Phrase,
    /// The curves.
    pub series: Vec<Series>,
    /// The highest number that is possible. Without one, the axis grows with the curves.
    pub whole: Option<u64>,
    /// A line across the chart, with its meaning.
    pub threshold: Option<(u64, Phrase)>,
    /// How many make one unit of the axis: 1, or 1000 for thousandths.
    pub per_unit: u64,
    /// With this, only so much of the latest time is shown.
    pub window: Option<Span>,
}

impl Chart {
    /// A chart of these curves.
    #[must_use]
    pub fn new(title: Phrase, series: Vec<Series>) -> Self {
        Self { title, series, whole: None, threshold: None, per_unit: 1, window: None }
    }
}

/// A curve.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Series {
    /// What it is, if the title does not say it.
    pub name: Option<Phrase>,
    /// Its colour.
    pub tint: Tint,
    /// The number at each time, the earliest first.
    pub points: Vec<(Time, u64)>,
    /// Whether straight lines join the points. Otherwise a number holds until the next one.
    pub is_joined: bool,
}

impl Series {
    /// A count that changes in steps.
    #[must_use]
    pub fn steps(name: Option<Phrase>, tint: Tint, points: Vec<(Time, u64)>) -> Self {
        Self { name, tint, points, is_joined: false }
    }
}

/// How long things took, with the median and the 99th percentile.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Histogram {
    /// What it shows.
    pub title: Phrase,
    /// The times.
    pub samples: Vec<Span>,
    /// How many have no time, and what became of them, such as "refused".
    pub others: Vec<(u64, Phrase)>,
}

impl Histogram {
    /// A histogram of these times.
    #[must_use]
    pub fn new(title: Phrase, samples: Vec<Span>) -> Self {
        Self { title, samples, others: Vec::new() }
    }
}

/// A few numbers side by side.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Bars {
    /// What they show.
    pub title: Phrase,
    /// Each number with its name and colour. Their number never changes; one with an empty name
    /// is left blank.
    pub bars: Vec<(Phrase, u64, Tint)>,
}

impl Bars {
    /// These bars.
    #[must_use]
    pub fn new(title: Phrase, bars: Vec<(Phrase, u64, Tint)>) -> Self {
        Self { title, bars }
    }
}
