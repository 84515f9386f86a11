//! What a protocol declares itself with: its groups of nodes, traitors and deadlines.
//! It never knows the data that nodes keep or the rules that they follow.

pub(crate) mod progress_deadlines;
pub(crate) mod board;
pub(crate) mod fault_sentences;
pub(crate) mod lane_bars;
pub(crate) mod clock_picture;
pub(crate) mod lane_marks;
pub(crate) mod lane_order;
pub(crate) mod outages;
pub(crate) mod past_messages;
pub(crate) mod periods;
pub(crate) mod picture_parts;
pub(crate) mod recent_past;
pub(crate) mod role_groups;
pub(crate) mod service_cards;
pub(crate) mod service_lanes;
pub(crate) mod service_sentences;
pub(crate) mod state_bars;
pub(crate) mod traitors;
