//! What a protocol declares itself with: its tables, knobs, groups of nodes and deadlines.
//! It never knows the data that nodes keep or the rules that they follow.

pub(crate) mod knob_values;
pub(crate) mod progress_deadlines;
pub(crate) mod protocol_info_rows;
pub(crate) mod role_groups;
pub(crate) mod traitors;
