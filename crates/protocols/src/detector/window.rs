//! The sampling window: the last intervals between the heartbeats of one node.

use super::Config;
use super::phi::{phi, silence_for_phi};
use alloc::vec::Vec;
use faultline_kernel::Span;

/// A longer interval is stored as this one: a minute, in microseconds.
const INTERVAL_MAX: u64 = 60_000_000;

/// The last intervals, with their sum and the sum of their squares.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SamplingWindow {
    /// A ring buffer of [`Config::window`] intervals, in microseconds.
    intervals: Vec<u32>,
    /// The index of the oldest interval, once the buffer is full.
    oldest: u32,
    sum: u64,
    sum_of_squares: u64,
}

impl SamplingWindow {
    /// A window that begins with two invented intervals, a quarter below and a quarter above the
    /// heartbeat interval: without any, φ could not be calculated (Akka's detector does the same).
    pub(super) fn new(config: &Config) -> Self {
        let expected = config.heartbeat_interval.0;
        let mut window = Self { intervals: Vec::new(), oldest: 0, sum: 0, sum_of_squares: 0 };
        window.push(Span(expected - expected / 4), config);
        window.push(Span(expected + expected / 4), config);
        window
    }

    /// Adds an interval, in place of the oldest one if the window is full.
    pub(super) fn push(&mut self, interval: Span, config: &Config) {
        let interval = u32::try_from(interval.0.min(INTERVAL_MAX)).unwrap_or(u32::MAX);
        let square = |interval: u32| u64::from(interval) * u64::from(interval);
        self.sum += u64::from(interval);
        self.sum_of_squares += square(interval);
        if self.intervals.len() < config.window as usize {
            return self.intervals.push(interval);
        }
        let replaced = core::mem::replace(&mut self.intervals[self.oldest as usize], interval);
        self.sum -= u64::from(replaced);
        self.sum_of_squares -= square(replaced);
        self.oldest = (self.oldest + 1) % config.window;
    }

    /// The mean of the intervals.
    pub(super) fn mean(&self) -> Span {
        Span(self.sum / self.count())
    }

    /// The standard deviation of the intervals, but at least [`Config::deviation_min`].
    pub(super) fn deviation(&self, config: &Config) -> Span {
        let count = u128::from(self.count());
        // The variance times the square of the count.
        let scaled =
            u128::from(self.sum_of_squares) * count - u128::from(self.sum) * u128::from(self.sum);
        let variance = u64::try_from(scaled / (count * count)).unwrap_or(u64::MAX);
        Span(variance.isqrt().max(config.deviation_min.0))
    }

    /// The silence after which the node is suspected.
    pub(super) fn suspicion_timeout(&self, config: &Config) -> Span {
        match config.accrual {
            true => {
                silence_for_phi(config.threshold, self.expected(config), self.deviation(config))
            }
            false => config.timeout,
        }
    }

    /// The φ of a silence, in thousandths.
    pub(super) fn phi(&self, silence: Span, config: &Config) -> u32 {
        phi(silence, self.expected(config), self.deviation(config))
    }

    /// The silence that φ is measured from: the mean, and the pause that is acceptable.
    fn expected(&self, config: &Config) -> Span {
        self.mean() + config.acceptable_pause
    }

    fn count(&self) -> u64 {
        self.intervals.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::default_config;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn mean_and_deviation_are_those_of_the_last_intervals() {
        let config = Config { window: 7, deviation_min: Span(1), ..default_config() };
        let mut window = SamplingWindow::new(&config);
        let mut all = alloc::vec![75_000.0, 125_000.0];
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        for _ in 0..100 {
            let interval = rng.below(300_000);
            window.push(Span(interval), &config);
            all.push(interval as f64);
            let last = &all[all.len().saturating_sub(7)..];
            let count = last.len() as f64;
            let mean = last.iter().sum::<f64>() / count;
            let variance = last.iter().map(|x| (x - mean) * (x - mean)).sum::<f64>() / count;
            assert!((window.mean().0 as f64 - mean).abs() <= 1.0);
            assert!((window.deviation(&config).0 as f64 - variance.sqrt()).abs() <= 1.0);
        }
    }

    #[test]
    fn the_deviation_has_a_minimum_however_regular_the_heartbeats_are() {
        let config: Config = default_config();
        let mut window = SamplingWindow::new(&config);
        (0..50).for_each(|_| window.push(Span::millis(100), &config));
        assert_eq!(window.deviation(&config), Span::millis(10));
    }

    #[test]
    fn very_long_intervals_do_not_overflow() {
        let config = Config { window: 200, ..default_config() };
        let mut window = SamplingWindow::new(&config);
        (0..500).for_each(|_| window.push(Span(u64::MAX), &config));
        assert_eq!(window.mean(), Span(INTERVAL_MAX));
    }

    #[test]
    fn the_timeout_grows_with_the_threshold_and_with_the_deviation() {
        let suspicion_timeout = |threshold, late: u64| {
            let config = Config { accrual: true, threshold, ..default_config() };
            let mut window = SamplingWindow::new(&config);
            (0..20_u64)
                .for_each(|count| window.push(Span::millis(100 + count % 2 * late), &config));
            window.suspicion_timeout(&config)
        };
        assert!(suspicion_timeout(1_000, 0) < suspicion_timeout(8_000, 0));
        assert!(suspicion_timeout(8_000, 0) < suspicion_timeout(8_000, 100));
        assert!(suspicion_timeout(8_000, 0) < Span::millis(160));
    }
}
