//! Leaves out of a scenario whatever it does not need to show what it shows.

use faultline_scenario::Scenario;

/// A scenario that gets shorter, one attempt at a time.
///
/// Halves, quarters, … of the inputs are left out in turn, and in the end single ones, until none
/// can be left out.
#[derive(Clone, Debug)]
pub struct Shrinker {
    scenario: Scenario,
    /// How many inputs are left out at once.
    width: usize,
    /// The first of them.
    start: usize,
    /// Whether something was left out since `start` was 0.
    got_shorter: bool,
}

impl Shrinker {
    /// Begins with the whole scenario.
    #[must_use]
    pub fn new(scenario: Scenario) -> Self {
        let width = scenario.inputs.len().div_ceil(2);
        Self { scenario, width, start: 0, got_shorter: false }
    }

    /// The shortest scenario so far.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Leaves some inputs out, if `shows` still holds without them. Returns whether there is more
    /// to try.
    pub fn step(&mut self, shows: impl FnOnce(&Scenario) -> bool) -> bool {
        let count = self.scenario.inputs.len();
        if self.start >= count {
            // What is needed now may not have been needed before: single ones are tried again.
            let again = self.width == 1 && self.got_shorter;
            self.width = if again { 1 } else { self.width / 2 };
            (self.start, self.got_shorter) = (0, false);
        }
        if self.width == 0 || count == 0 {
            return false;
        }
        let mut without = self.scenario.clone();
        without.inputs.drain(self.start..(self.start + self.width).min(count));
        if shows(&without) {
            self.scenario = without;
            self.got_shorter = true;
        } else {
            self.start += self.width;
        }
        true
    }
}
