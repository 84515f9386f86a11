//! Whether the times of a run were measured, or only put its events in order.

/// The time from one step to the next, in a recording without measured times.
pub const STEP_US: u64 = 10_000;

/// What the times of a run mean.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum TimeScale {
    /// They were measured or simulated, and are shown in seconds.
    #[default]
    Seconds,
    /// They only give an order, and are shown as the numbers of steps.
    Steps,
}

impl TimeScale {
    /// The scale of times that were measured, or were not.
    #[must_use]
    pub fn of(is_timed: bool) -> Self {
        if is_timed { Self::Seconds } else { Self::Steps }
    }

    /// The step that is nearest to a time, unless times are shown in seconds.
    #[must_use]
    pub fn step(self, time_us: u64) -> Option<u64> {
        (self == Self::Steps).then(|| time_us.saturating_add(STEP_US / 2) / STEP_US)
    }

    /// A time in a sentence of a verdict: `1.250 s` or `step 3`.
    pub(crate) fn words(self, time_us: u64) -> String {
        match self.step(time_us) {
            Some(step) => format!("step {step}"),
            None => format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000),
        }
    }
}
