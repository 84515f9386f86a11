//! The state of a search for the best place of something.

/// The cheapest of the things that were offered so far. Of equally cheap ones, the first stays.
pub(crate) struct Cheapest<T> {
    /// Its cost, or before the first offer the limit of the search.
    pub(crate) cost: f32,
    pub(crate) found: Option<T>,
}

impl<T> Cheapest<T> {
    /// A search that accepts only what costs less than `limit`.
    pub(crate) fn below(limit: f32) -> Self {
        Self { cost: limit, found: None }
    }

    pub(crate) fn offer(&mut self, cost: f32, thing: T) {
        if cost < self.cost {
            *self = Self { cost, found: Some(thing) };
        }
    }
}
