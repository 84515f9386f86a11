//! The figures of numbers: curves over time, histograms and bars.

mod axes;
mod bars;
mod curves;
