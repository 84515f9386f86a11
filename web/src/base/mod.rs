//! The texts and their direction, the names of nodes, and what happens at the end of a run.
//! It holds no run.

pub(crate) mod commands_at_end;
pub(crate) mod node_names;
pub(crate) mod words;
pub(crate) mod writing_direction;
