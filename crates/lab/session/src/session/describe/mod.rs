//! Describes a session or its timeline: as a scene, a picture, rows, panels and sentences.
//! Nothing here changes either.

pub mod clients;
pub mod events;
mod goals;
mod nodes;
mod pictures;
mod sendings;
mod sentences;
mod targets;

pub use clients::*;
pub use events::*;
pub use goals::*;
pub use nodes::*;
pub use pictures::*;
pub use sendings::*;
pub use sentences::*;
pub use targets::*;
