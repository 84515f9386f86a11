//! What every part of the page speaks of: the types of the lab, the texts, the view options.
//! It never calls the browser, and holds no run.

pub(crate) mod commands_at_end;
pub(crate) mod lab;
pub(crate) mod node_names;
pub(crate) mod words;
pub(crate) mod writing_direction;
