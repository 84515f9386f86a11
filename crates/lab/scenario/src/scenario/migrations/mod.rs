//! Reads what users have stored in a form that the lab does not write or use any more.
//! It never knows a run. The README says what each file upgrades, and where the other upgrades are.

pub(crate) mod dotted_ballots;
pub(crate) mod draft_store;
pub mod former_focuses;
pub mod former_values;
pub mod former_wordings;
pub(crate) mod link_endings;
pub(crate) mod stored_positions;
pub(crate) mod story_draft;
