//! The counts of a swarm as a table: for the terminal, for other programs, for golden files.

use super::SwarmRun;
use faultline_kernel::Time;
use faultline_scenario::words::{plain, word};
use faultline_sim::swarm::{SliceCounts, TimeModel};
use serde::Serialize;
use std::collections::BTreeMap;

/// The smallest width of a column, enough for a million.
const COLUMN_WIDTH_MIN: usize = 9;

/// The counts of a slice, for other programs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct SliceRow {
    /// The number of the slice, from 0. For cycles it is the number of the cycle.
    pub slice: u32,
    /// The time of the cycle, or of the end of the slice, in microseconds.
    pub time_us: Time,
    /// Messages that nodes sent.
    pub sends: u32,
    /// Messages that the network duplicated.
    pub copies: u32,
    /// Messages that arrived.
    pub deliveries: u32,
    /// Messages that were lost.
    pub losses: u32,
    /// Timers that fired.
    pub timers: u32,
    /// How many nodes have each role at the end of the slice.
    pub roles: BTreeMap<&'static str, u32>,
    /// How many nodes are down then.
    pub down: u32,
}

impl SwarmRun {
    /// The counts of a slice, if it is complete.
    #[must_use]
    pub fn row(&self, number: u32) -> Option<SliceRow> {
        let slice = self.slices().get(number as usize)?;
        let SliceCounts { sends, copies, deliveries, losses, timers, .. } = *slice;
        let ids = self.about().roles.iter().map(|role| role.id);
        Some(SliceRow {
            slice: number,
            time_us: self.time_of(number),
            sends,
            copies,
            deliveries,
            losses,
            timers,
            roles: ids.zip(slice.roles).collect(),
            down: self.down(slice),
        })
    }

    /// The heading of the table.
    #[must_use]
    pub fn heading(&self) -> String {
        line(self.columns().into_iter().map(|name| (name.chars().count(), name)))
    }

    /// A line of the table, if the slice is complete.
    #[must_use]
    pub fn line(&self, number: u32) -> Option<String> {
        let slice = self.slices().get(number as usize)?;
        let first = match self.time_model() {
            TimeModel::Cycles => number.to_string(),
            TimeModel::EventDriven => self.time_of(number).to_string(),
        };
        let roles = slice.roles.iter().take(self.about().roles.len());
        let counts = [slice.sends, slice.deliveries, slice.losses].into_iter();
        let counts = counts.chain(roles.copied()).chain([self.down(slice)]);
        let cells = std::iter::once(first).chain(counts.map(|count| count.to_string()));
        let widths = self.columns().into_iter().map(|name| name.chars().count());
        Some(line(widths.zip(cells)))
    }

    /// The whole table, as golden files have it.
    #[must_use]
    pub fn table(&self) -> String {
        let lines = (0..self.played()).filter_map(|number| self.line(number));
        std::iter::once(self.heading()).chain(lines).collect()
    }

    fn columns(&self) -> Vec<String> {
        let first = match self.time_model() {
            TimeModel::Cycles => "swarm-cycle",
            TimeModel::EventDriven => "swarm-until",
        };
        let ids = [first, "swarm-sent", "swarm-arrived", "swarm-lost"].map(plain);
        let about = self.about();
        let roles = about.roles.iter().map(|role| word(&[about.id, "role", role.id]));
        ids.into_iter().chain(roles).chain([plain("swarm-down")]).collect()
    }
}

/// Writes cells side by side, each aligned to the right of its column.
fn line(cells: impl Iterator<Item = (usize, String)>) -> String {
    let cells =
        cells.map(|(width, cell)| format!("{cell:>width$}", width = width.max(COLUMN_WIDTH_MIN)));
    cells.collect::<Vec<_>>().join("  ") + "\n"
}
