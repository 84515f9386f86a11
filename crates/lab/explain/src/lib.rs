//! What a run says and offers to its reader: the playground's sentences and controls, the causes
//! of an event, the cards of nodes and messages, and the forms of settings and requests.
//!
//! It changes a session only through commands.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README of the lab.
mod forms;
pub mod playground;
pub mod why;
pub mod cards;

pub use forms::damage_form::DamageForm;
pub use forms::request_form::{RequestField, RequestForm};
pub use forms::story::authoring;
pub use forms::{damage_form, data_centres, link_form, request_form, settings};
pub use playground::first_screen::{news as first_screen_news, scenario as first_screen_scenario};
pub use playground::retelling;
