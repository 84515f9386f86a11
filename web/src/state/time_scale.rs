//! The scale of the timeline of a run without a story, which grows in steps as time passes.

use faultline_kernel::Time;

/// While no event happens, the panels follow the time in this many steps along the timeline.
const STEPS: u64 = 50;

/// The time at the right end of a timeline that shows `newest`, in microseconds. It is a little
/// later, so that the playhead is seen to move.
pub(crate) fn horizon_for(newest: Time) -> u64 {
    let wanted = newest.0 as f64 * 1.04;
    let mut horizon = 500_000.0;
    while horizon < wanted {
        horizon *= 1.4;
    }
    horizon as u64
}

/// A time, as exactly as the panels follow it. It changes whenever the scale does.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct CoarseTime {
    horizon: u64,
    step: u64,
}

impl CoarseTime {
    pub(super) fn of(time: Time) -> Self {
        let horizon = horizon_for(time);
        Self { horizon, step: time.0 / (horizon / STEPS) }
    }
}
