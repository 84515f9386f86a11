//! Runs of up to a million nodes. They have counts, and never know a single event.
//!
//! A [`SwarmRun`] plays a scenario that has a `time` key, slice by slice, and keeps the counts of
//! each slice: that is enough for tables and metrics. A [`SwarmSession`] is what a page holds. It
//! also keeps the role of every node in every slice, as long as a memory budget allows, so that a
//! step back is immediate.
//!
//! Only the protocols that the build script names are compiled for swarms. In the page all of this
//! is in a chunk, which is loaded when a swarm is first opened.
//!
//! Positions are slices. A snapshot of the engine would be ten times as large as the roles, so a
//! slice whose roles were dropped is computed again from the start. An intervention acts one
//! microsecond after the slice that is shown, and in the past it discards the later slices: there
//! are no branches, and what was there before is one undo away.

mod seek;
mod run;
mod journal;
mod metrics;
mod past_node_roles;
mod request_button;
mod rounds;
mod session;
mod settings;
mod sides;
mod story_playback;
mod table;
mod swarm_texts;

pub use journal::SwarmJournalLine;
pub use run::{SliceProgress, SwarmRun};
pub use session::SwarmSession;
pub use sides::SwarmSide;
pub use swarm_texts::RoleCount;
pub use table::SliceRow;

pub use metrics::{measure, metrics};
pub use metrics::{played_until, values_until};

use faultline_kernel::{Protocol, SwarmMetric};
use faultline_swarms::SwarmFactory;

/// A protocol that can run as a swarm.
pub(crate) struct SwarmEntry {
    protocol: &'static str,
    factory: SwarmFactory,
    pub(crate) metrics: &'static [SwarmMetric],
}

/// Those that there are; the build script writes the list.
static SWARMS: &[SwarmEntry] = include!(concat!(env!("OUT_DIR"), "/swarms.rs"));

impl SwarmEntry {
    const fn of<P: Protocol>(factory: SwarmFactory) -> Self {
        Self { protocol: P::INFO.id, factory, metrics: P::SWARM_METRICS }
    }

    /// That of a protocol, if it can run as a swarm.
    pub(crate) fn find(protocol: &str) -> Option<&'static Self> {
        SWARMS.iter().find(|entry| entry.protocol == protocol)
    }
}

#[cfg(test)]
mod story_tests;
