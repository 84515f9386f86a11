//! The second view of a run, below the graph. All of it is one chunk, behind `lower_view.rs`.
//! It never knows the stage above it or the panels beside it.

mod client_view;
mod comparison;
mod log_view;
pub(crate) mod lower_view;
mod metric_chart;
mod space_time;
mod space_time_scale;
