//! The protocols outside the catalogue: a user's program, a recording and a diagram.
//! This folder has what their worlds are made from. It never knows a session.

pub mod code;
pub mod diagram;
pub mod recording;
