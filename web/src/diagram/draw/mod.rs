//! Draws with SVG elements. Each is created once; after that only its attributes change.

pub(crate) mod svg_file;
pub(crate) mod link;
pub(crate) mod log_strip;
pub(crate) mod message;
pub(crate) mod message_dots;
pub(crate) mod node;
pub(crate) mod node_shape;
pub(crate) mod partition_line;
mod plain_colour;
mod svg_element;
pub(crate) mod votes;

pub(crate) use svg_element::{
    add_element, hue, move_html, move_to, path, set, set_ends, set_number, side_class, toggle,
    write_number,
};
