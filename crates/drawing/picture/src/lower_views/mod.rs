//! The views of a whole run, which the page shows below the stage and the lab writes into files.
//!
//! A figure explains a few events on the stage. These views show thousands of them to scale, and
//! need no protocol.

mod chart;
mod clients;
mod drawing;
mod lane_entries;
mod message_labels;
mod row_heading;
mod space_time;
mod table;
#[cfg(test)]
mod tests;
mod time_axis;

pub use chart::{Chart, Series};
pub use clients::{Operation, lay_out_operations};
pub use drawing::{Drawing, Id, Role, ViewMark};
pub use lane_entries::LaneEntry;
pub use row_heading::RowHeading;
pub use space_time::{Annotations, SpaceTimeDiagram};
pub use table::{Table, TableCell};
