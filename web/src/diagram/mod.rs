//! The picture of a scene: where things are, and the SVG elements that show them.
//! It is given a scene, and never knows the session or a component of Yew.

pub(crate) mod draw;
pub(crate) mod geometry;
mod group_bands;
pub(crate) mod painter;
mod partition_line_geometry;
pub(crate) mod pointer_place;
pub(crate) mod ring_layout;
pub(crate) mod stage_marks;
pub(crate) mod stroke_effect;
