//! The logs of all nodes, aligned by index; or their fields if the protocol has no log.

use crate::run::event_text;
use crate::run::scenario_run::{ScenarioRun, indexed_strip};
use faultline_kernel::{Field, NodeId, ProtocolInfo, StripCell};
use faultline_scenario::words::plain;

/// How many events are replayed to see a log as it was before a crash, and among how many nodes.
const REPLAYED_MAX: u32 = 4_000;
const REPLAYED_NODES_MAX: usize = 20;
/// How many lines of each node the table of a recording has, and how many events it searches.
const LINES_MAX: usize = 4;
const SEARCHED_EVENTS_MAX: u32 = 200_000;

/// A table with a row for each node.
#[derive(Clone, PartialEq, Debug)]
pub enum NodeTable {
    /// The columns are indices of the logs.
    Logs {
        /// The index of the first column, from 1.
        first: usize,
        /// The number of columns.
        columns: usize,
        /// For each node its last entries, each with its column.
        rows: Vec<Vec<(usize, StripCell)>>,
        /// Whether the colour of an entry is its term.
        has_terms: bool,
    },
    /// The columns are fields.
    Fields {
        /// The names of the fields.
        names: Vec<String>,
        /// For each node its values; empty where it does not have the field.
        rows: Vec<Vec<String>>,
    },
}

impl NodeTable {
    /// The table at the moment of the run's view. It shows the last entries of the longest log, in
    /// at most `columns_max` columns.
    pub fn of(about: &ProtocolInfo, play: &ScenarioRun, columns_max: usize) -> Self {
        let nodes = || (0..play.members()).map(|node| NodeId(node as u32));
        let log = |node: NodeId| -> (usize, Vec<StripCell>) {
            let (first, mut cells) = play.indexed_strip(node);
            if let Some((start, known)) = log_before_crash(play, node) {
                let skipped = start.saturating_sub(first) as usize;
                let known = known.iter().skip(first.saturating_sub(start) as usize);
                for (cell, old) in cells.iter_mut().skip(skipped).zip(known) {
                    if (cell.hue, cell.text) == (old.hue, old.text) {
                        cell.state = old.state;
                    }
                }
            }
            (usize::try_from(first - 1).unwrap_or(0), cells)
        };
        let logs: Vec<(usize, Vec<StripCell>)> = nodes().map(log).collect();
        let longest = logs.iter().map(|(before, cells)| before + cells.len()).max().unwrap_or(0);
        if longest == 0 {
            let lines = Self::of_recorded_lines(play, columns_max.min(LINES_MAX));
            return lines.unwrap_or_else(|| Self::of_fields(about, play, columns_max));
        }
        let before = longest.saturating_sub(columns_max);
        let row = |(start, cells): (usize, Vec<StripCell>)| {
            let indexed = (start..).zip(cells);
            indexed.filter_map(|(index, cell)| Some((index.checked_sub(before)?, cell))).collect()
        };
        Self::Logs {
            first: before + 1,
            columns: longest - before,
            rows: logs.into_iter().map(row).collect(),
            // A protocol that exports whole logs colours their entries by term.
            has_terms: nodes().any(|node| play.has_full_strip(node)),
        }
    }

    /// The last lines of each node, if the run is a recording that has any.
    fn of_recorded_lines(play: &ScenarioRun, columns_max: usize) -> Option<Self> {
        let (end, mut rows) = (play.run.view().events(), vec![Vec::new(); play.members()]);
        for (event, record) in
            play.recorded_lines(end.saturating_sub(SEARCHED_EVENTS_MAX)..end).rev()
        {
            let row = &mut rows[record.node as usize];
            if row.len() < columns_max {
                row.extend(play.brief(event));
            }
        }
        let columns = rows.iter().map(Vec::len).max().filter(|count| *count > 0)?;
        let mut names = vec![plain("recording-earlier"); columns - 1];
        names.push(plain("recording-latest"));
        for row in &mut rows {
            row.resize(columns, String::new());
            row.reverse();
        }
        Some(Self::Fields { names, rows })
    }

    fn of_fields(about: &ProtocolInfo, play: &ScenarioRun, columns_max: usize) -> Self {
        let nodes = (0..play.members()).map(|node| NodeId(node as u32));
        let of_node = |node: NodeId| -> Vec<Field> {
            let fields = play.facts(node).node_view.fields;
            fields.into_iter().filter(|field| field.of.is_none()).collect()
        };
        let fields: Vec<Vec<Field>> = nodes.map(of_node).collect();
        let mut ids: Vec<&'static str> = Vec::new();
        for field in fields.iter().flatten() {
            if ids.len() < columns_max && !ids.contains(&field.id) {
                ids.push(field.id);
            }
        }
        let value = |fields: &[Field], id: &str| {
            let field = fields.iter().find(|field| field.id == id);
            field.map_or_else(String::new, |field| {
                event_text::named_value(about, play.names(), field.value)
            })
        };
        Self::Fields {
            names: ids.iter().map(|id| event_text::label(about, play.names(), id, None)).collect(),
            rows: fields
                .iter()
                .map(|held| ids.iter().map(|id| value(held, id)).collect())
                .collect(),
        }
    }
}

/// The log of a node that is down as it last knew it, since no disk says what is committed.
fn log_before_crash(play: &ScenarioRun, node: NodeId) -> Option<(u64, Vec<StripCell>)> {
    if play.members() > REPLAYED_NODES_MAX {
        return None;
    }
    let crash = play.crash_of(node, play.run.view().events())?;
    if !play.has_full_strip(node) || play.run.events_since_snapshot(crash) > REPLAYED_MAX {
        return None;
    }
    play.run.with_world_at(crash, REPLAYED_MAX, |world| indexed_strip(world, node))
}
