//! The picture of a moment in the page: it paints what the lab has laid out, and finds what is at a
//! point. It is given a picture, and never knows the session or a component of Yew.

pub(crate) mod geometry;

pub(crate) mod highlights;
pub(crate) mod hit_test;
pub(crate) mod link_state;
pub(crate) mod painter;
pub(crate) mod pointer_place;
pub(crate) mod stroke_effect;
pub(crate) mod svg_element;
pub(crate) mod viewport;
