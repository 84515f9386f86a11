//! Reads what users have stored in a form that the lab does not write or use any more.
//! It never knows a run. The README says what each file upgrades, and where the other upgrades are.

pub(crate) mod dotted_ballots;
pub(crate) mod draft_store;
pub(crate) mod former_focuses;
pub(crate) mod former_values;
pub(crate) mod former_wordings;
pub(crate) mod link_endings;
pub(crate) mod stored_positions;
pub(crate) mod story_draft;
