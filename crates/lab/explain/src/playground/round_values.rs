//! The round values at which a long slider stops, so that a finger or an arrow key hits them.

use std::ops::RangeInclusive;

/// With more stops, they would be less than five pixels apart.
const STOPS_MAX: usize = 21;
/// The distances between evenly spaced stops, the smallest first.
const DISTANCES: [usize; 2] = [5, 10];
/// For a longer range: the stops from 10 to 99, which repeat with each power of ten.
const FINE: &[u64] = &[10, 15, 20, 25, 30, 40, 50, 60, 80];
const COARSE: &[u64] = &[10, 20, 30, 50];

/// The stops of a slider in order, with both of its ends; none if it can stop at every value.
pub(super) fn stops(range: &RangeInclusive<u64>) -> Vec<u64> {
    let (min, max) = (*range.start(), *range.end());
    if max.saturating_sub(min) < STOPS_MAX as u64 {
        return Vec::new();
    }
    let between_ends = |round: &mut dyn Iterator<Item = u64>| {
        let inner = round.skip_while(|value| *value <= min).take_while(|value| *value < max);
        [min].into_iter().chain(inner).chain([max]).take(STOPS_MAX + 1).collect::<Vec<_>>()
    };
    let even = |distance| between_ends(&mut (min - min % distance as u64..max).step_by(distance));
    let growing = |series: &[u64]| {
        let powers = (0..=max.ilog10()).map(|exponent| 10_u64.pow(exponent));
        let decade = |power: u64| series.iter().map(move |value| value.saturating_mul(power));
        between_ends(&mut powers.flat_map(decade))
    };
    let mut candidates = DISTANCES.map(even).into_iter().chain([FINE, COARSE].map(growing));
    candidates.find(|stops| stops.len() <= STOPS_MAX).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_slider_stops_at_its_ends_and_at_round_values() {
        assert_eq!(stops(&(1..=20)), [0_u64; 0]);
        assert_eq!(stops(&(8..=30)), [8, 10, 15, 20, 25, 30]);
        let heartbeat = [10, 15, 20, 25, 30, 40, 50, 60, 80, 100, 150, 200, 250, 300, 400];
        assert_eq!(stops(&(10..=400)), heartbeat);
        assert_eq!(stops(&(5..=200))[..4], [5, 10, 20, 30]);
        assert_eq!(stops(&(20..=5_000))[..6], [20, 30, 50, 100, 200, 300]);
    }
}
