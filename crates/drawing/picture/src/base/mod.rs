//! Points, fonts, shapes, and the canvas on which they are put. It knows nothing of a run.

pub(crate) mod canvas;
pub(crate) mod cheapest;
pub(crate) mod floor_plan;
pub(crate) mod font;
pub(crate) mod geometry;
mod glyph_widths;
pub(crate) mod keys;
pub(crate) mod leader;
pub(crate) mod magnify;
pub(crate) mod numbers;
pub(crate) mod polygon;
pub(crate) mod recent;
pub(crate) mod scripts;
pub(crate) mod shapes;
pub(crate) mod spread;
pub(crate) mod text_block;
pub(crate) mod icons;
pub(crate) mod text_line;
