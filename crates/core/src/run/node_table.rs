//! The logs of all nodes, aligned by index; or their fields if the protocol has no log.

use crate::run::event_text;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{Field, NodeId, ProtocolInfo, StripCell};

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
    pub(crate) fn of(about: &ProtocolInfo, play: &ScenarioRun, columns_max: usize) -> Self {
        let nodes = || (0..play.members()).map(|node| NodeId(node as u32));
        let log = |node: NodeId| -> (usize, Vec<StripCell>) {
            let (first, cells) = play.indexed_strip(node);
            (usize::try_from(first - 1).unwrap_or(0), cells)
        };
        let logs: Vec<(usize, Vec<StripCell>)> = nodes().map(log).collect();
        let longest = logs.iter().map(|(before, cells)| before + cells.len()).max().unwrap_or(0);
        if longest == 0 {
            return Self::of_fields(about, play, columns_max);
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
