//! Runs as files: JSON, tables, pictures, films, handouts, scripts and the single HTML file.
//!
//! The package is called `faultline-lab`, because the manual names [`single_file::fill`].

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README of the lab.
pub mod lower_views;
mod export;
pub mod writing;

pub use export::catalogue_listing::{
    KnobListing, PropertyListing, ProtocolListing, ScenarioListing, SwarmSupport, listing,
};
pub use export::json_export::{ExportedEvent, Exporter, NodeState};
pub use export::log_export::{ARROWS_MAX, EXPORTED_EVENTS_MAX};
pub use export::{drawing, film, handout, log_export, single_file};
