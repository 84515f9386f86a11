//! The value of a metric as a text.

use faultline_picture::decimal;

/// A number of a run as it is read: large ones without decimals.
#[must_use]
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "metrics are not negative, and far below 2^53"
)]
pub fn rounded(value: f64) -> String {
    let thousandths = (value * 1e3).round() as u64;
    match thousandths {
        100_000.. => ((thousandths + 500) / 1_000).to_string(),
        1_000.. => decimal(thousandths, 1_000),
        _ => (thousandths as f64 / 1e3).to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_numbers_keep_their_digits() {
        let texts = [0.0, 0.034, 0.5, 7.25, 99.96, 1_234.5].map(rounded);
        assert_eq!(texts, ["0", "0.034", "0.5", "7.3", "100", "1235"]);
    }
}
