//! Random lengths of time from the exponential distribution, without floating-point numbers.

use crate::Span;

/// From how many equally likely values [`exponential`] is drawn.
pub const EXPONENTIAL_DRAWS: u32 = 1 << 16;

/// A length of time from the exponential distribution with this mean, by a random number below
/// [`EXPONENTIAL_DRAWS`]. So long it takes until the next of many events that do not depend on one
/// another, such as requests of many clients. It is never longer than 12 times the mean.
#[must_use]
pub fn exponential(mean: Span, draw: u32) -> Span {
    Span((mean.0.saturating_mul(negative_ln(u64::from(draw) + 1)) >> 16).max(1))
}

/// −ln(share / 2¹⁶) in units of 2⁻¹⁶, for a share from 1 to 2¹⁶.
fn negative_ln(share: u64) -> u64 {
    /// ln 2 in units of 2⁻¹⁶.
    const LN_2: u64 = 45_426;
    let whole = share.ilog2();
    // From 1 up to 2, in units of 2⁻³¹: each squaring gives one more bit of its binary logarithm.
    let mut rest = share << (31 - whole);
    let mut log = u64::from(whole) << 16;
    for bit in (0..16).rev() {
        rest = (rest * rest) >> 31;
        if rest >> 32 > 0 {
            rest >>= 1;
            log |= 1 << bit;
        }
    }
    (((16 << 16) - log) * LN_2) >> 16
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_logarithm_is_exact_to_four_digits() {
        for share in (1..=1 << 16).step_by(7) {
            let exact = -(share as f64 / 65_536.0).ln();
            assert!((negative_ln(share) as f64 / 65_536.0 - exact).abs() < 1e-4, "{share}");
        }
    }

    #[test]
    fn the_mean_is_as_asked_and_the_longest_is_bounded() {
        let mean = Span::millis(40);
        let all = || (0..EXPONENTIAL_DRAWS).map(|draw| exponential(mean, draw).0);
        let average = all().sum::<u64>() / u64::from(EXPONENTIAL_DRAWS);
        assert!((39_900..40_100).contains(&average), "{average}");
        assert!(all().max() < Some(12 * mean.0));
    }
}
