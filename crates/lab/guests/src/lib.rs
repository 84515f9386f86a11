//! What the lab does with a user's program, a recording or a diagram: verdicts, exercises,
//! summaries and questions. The protocols that play them are in `faultline-scenario`.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README of the lab.
pub mod code;
pub mod recording;
