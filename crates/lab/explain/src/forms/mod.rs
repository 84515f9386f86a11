//! What a user fills in: the settings of a run, a request, damage, a story that is being written.
//! A form reads a session and gives a new scenario or an input; it never changes the session.

pub mod damage_form;
pub mod data_centres;
pub mod link_form;
pub mod request_form;
pub mod settings;
pub(crate) mod story;

#[cfg(test)]
mod staging_tests;
