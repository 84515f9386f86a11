//! What the user can ask for, as data, and the keys that ask for it.
//! It never carries out an action: the pages do.

pub(crate) mod allowed;
pub(crate) mod concepts_page;
pub(crate) mod course_place;
pub(crate) mod early_keys;
pub(crate) mod focus_keeper;
pub(crate) mod keyboard_shortcuts;
pub(crate) mod scenario_request;
pub(crate) mod tour_place;
pub(crate) mod setting_change;
pub(crate) mod user_actions;
