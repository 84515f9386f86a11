//! The picture of a moment, laid out as data: see [`Picture`].
//!
//! A protocol says what its nodes hold and which figure explains it
//! ([`faultline_kernel::illustration`]). This crate turns that and the scene into shapes for a
//! stage of a given size. It paints nothing, and it **never** knows a session, a scenario, a log or
//! a particular protocol.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README.
mod base;
mod input;

pub mod animation;
mod cells;
mod graph;
mod signs;
mod figure;
mod pointing;
mod premise;
mod caption;
pub mod strip;
mod top_line;
mod grid;
mod charts;
mod key_ring;
mod lanes;
mod tree;
pub mod event_diagram;
pub mod sequence;
pub mod lower_views;
mod plan;
mod stage;
pub mod partition;
pub mod internal;

pub use base::font::{FONT_FAMILY, Font};
pub use base::geometry::{Point, Rect};
pub use base::shapes::{COLOUR_NAMES, CardPart, Colour, Mark, Paint, Picture, Shape, Subject};
pub use input::explanation::Explanation;
pub use pointing::listing::PossibleTarget;
pub use stage::{SIZE_MAX, SIZE_MIN};
