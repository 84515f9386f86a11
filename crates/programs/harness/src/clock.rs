//! Real time.
#![expect(clippy::disallowed_types, reason = "processes run in real time")]

use std::time::{Instant, SystemTime};

/// Microseconds since a test began.
pub(crate) struct Clock {
    started: Instant,
    last_us: u64,
}

impl Clock {
    pub(crate) fn start() -> Self {
        Self { started: Instant::now(), last_us: 0 }
    }

    /// The time, for what is not recorded.
    pub(crate) fn elapsed_us(&self) -> u64 {
        self.started.elapsed().as_micros() as u64
    }

    /// No two readings are equal, so the times of a recording also give its order.
    pub(crate) fn now_us(&mut self) -> u64 {
        self.last_us = self.elapsed_us().max(self.last_us + 1);
        self.last_us
    }
}

/// A time in a sentence.
pub(crate) fn seconds(time_us: u64) -> String {
    format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
}

/// Today's date and time, as the name of a folder.
pub(crate) fn date() -> String {
    date_of(SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64)
}

fn date_of(unix_ms: u64) -> String {
    let (mut year, mut month, mut day) = (1970_u64, 1, unix_ms / 86_400_000);
    loop {
        let is_leap = year.is_multiple_of(if year.is_multiple_of(100) { 400 } else { 4 });
        let length = match month {
            2 => 28 + u64::from(is_leap),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        };
        if day < length {
            break;
        }
        (year, month, day) = (year + month / 12, month % 12 + 1, day - length);
    }
    let (second, ms) = (unix_ms / 1_000 % 86_400, unix_ms % 1_000);
    let time = second / 3_600 * 10_000 + second / 60 % 60 * 100 + second % 60;
    format!("{year}{month:02}{:02}T{time:06}.{ms:03}Z", day + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_count_leap_days() {
        assert_eq!(date_of(0), "19700101T000000.000Z");
        assert_eq!(date_of(1_709_251_199_999), "20240229T235959.999Z");
        assert_eq!(date_of(1_735_689_600_000), "20250101T000000.000Z");
    }
}
