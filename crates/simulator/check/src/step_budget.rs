//! The budget of a check, counted in steps: how often an operation was tried at a place in the
//! order.

/// After how many steps the caller is told how many were taken.
const PROGRESS_INTERVAL: u64 = 1 << 20;

/// How many steps were taken, and how many may be.
pub(crate) struct StepBudget<'a> {
    taken: u64,
    /// The search that is under way gives up when so many steps were taken.
    limit: u64,
    on_progress: &'a mut dyn FnMut(u64),
}

impl<'a> StepBudget<'a> {
    pub(crate) fn new(limit: u64, on_progress: &'a mut dyn FnMut(u64)) -> Self {
        Self { taken: 0, limit, on_progress }
    }

    pub(crate) fn taken(&self) -> u64 {
        self.taken
    }

    pub(crate) fn left(&self) -> u64 {
        self.limit - self.taken
    }

    pub(crate) fn spend(&mut self) {
        self.taken += 1;
        if self.taken.is_multiple_of(PROGRESS_INTERVAL) {
            (self.on_progress)(self.taken);
        }
    }

    /// Counts work that is no trying of operations as so many steps, if there are so many.
    pub(crate) fn charge(&mut self, steps: u64) {
        (0..steps.min(self.left())).for_each(|_| self.spend());
    }

    /// Leaves at most `steps` steps for all that follows.
    pub(crate) fn keep(&mut self, steps: u64) {
        self.limit = self.limit.min(self.taken.saturating_add(steps));
    }

    /// Gives a part of the check at most `steps` steps; those that it leaves stay in the budget.
    pub(crate) fn within<T>(&mut self, steps: u64, part: impl FnOnce(&mut Self) -> T) -> T {
        let limit = self.limit;
        self.keep(steps);
        let result = part(self);
        self.limit = limit;
        result
    }
}
