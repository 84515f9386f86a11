//! How the rows of a sweep are written, and recognised again when a file is continued.

use faultline_scenario::export_text::csv_cell;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// The beginning of every row in JSON.
const JSON_ROW_PREFIX: &str = "{\"key\":\"";

/// The format of rows.
pub(crate) enum RowFormat {
    /// A JSON object in each line.
    Json,
    /// A table with these columns.
    Csv(Vec<Column>),
}

/// A column of a table.
pub(crate) struct Column {
    name: String,
    /// Where its value is in the JSON of a row.
    pointer: String,
}

/// The parts of a row that are read when a sweep is continued.
#[derive(Deserialize)]
pub(crate) struct ExistingRow {
    pub(crate) key: String,
    pub(crate) seed: Option<u64>,
    /// The values of its knobs.
    #[serde(default)]
    pub(crate) set: BTreeMap<String, u64>,
    pub(crate) undecided: Option<String>,
}

impl RowFormat {
    /// A table with a column for each of these knobs and metrics. Only a fault that follows the
    /// leader can be missed.
    pub(crate) fn csv(knobs: &[&str], metrics: &[String], follows_leader: bool) -> Self {
        let column = |name: &str, parent: &str| Column {
            name: name.to_owned(),
            pointer: format!("{parent}/{name}"),
        };
        let mut columns = Vec::from(["key", "protocol", "seed"].map(|name| column(name, "")));
        for knob in knobs {
            let is_taken = metrics.iter().any(|metric| metric == knob);
            let name = if is_taken { format!("set.{knob}") } else { (*knob).to_owned() };
            columns.push(Column { name, ..column(knob, "/set") });
        }
        for (place, metric) in metrics.iter().enumerate() {
            if !metrics[..place].contains(metric) {
                columns.push(column(metric, "/metrics"));
            }
        }
        columns.extend(follows_leader.then(|| column("missed_fault", "")));
        columns.push(column("undecided", ""));
        Self::Csv(columns)
    }

    /// The line before the first row.
    pub(crate) fn header(&self) -> Option<String> {
        let Self::Csv(columns) = self else { return None };
        Some(columns.iter().map(|column| &*column.name).collect::<Vec<_>>().join(","))
    }

    pub(crate) fn line(&self, row: &Value) -> String {
        let Self::Csv(columns) = self else { return row.to_string() };
        let cell = |column: &Column| match row.pointer(&column.pointer) {
            None | Some(Value::Null) => String::new(),
            Some(Value::String(text)) => csv_cell(text),
            Some(number) => number.to_string(),
        };
        columns.iter().map(cell).collect::<Vec<_>>().join(",")
    }

    /// Reads a line that [`Self::line`] wrote. The error says why it is none.
    pub(crate) fn read(&self, line: &str) -> Result<ExistingRow, String> {
        let Self::Csv(columns) = self else {
            return serde_json::from_str(line)
                .map_err(|_| "each line must be a JSON object with a “key”".to_owned());
        };
        // Only the last cell can contain a comma.
        let cells: Vec<&str> = line.splitn(columns.len(), ',').collect();
        if cells.len() < columns.len() {
            return Err(format!("it has {} of {} cells", cells.len(), columns.len()));
        }
        let [key, undecided] = [0, cells.len() - 1].map(|place| cells[place].trim_matches('"'));
        let undecided = (!undecided.is_empty()).then(|| undecided.to_owned());
        let numbers = columns.iter().zip(&cells).filter_map(|(column, cell)| {
            Some((column.pointer.as_str(), cell.trim_matches('"').parse::<u64>().ok()?))
        });
        let seed = numbers.clone().find(|(pointer, _)| *pointer == "/seed").map(|(_, seed)| seed);
        let knob =
            |(pointer, value): (&str, u64)| Some((pointer.strip_prefix("/set/")?.into(), value));
        Ok(ExistingRow {
            key: key.to_owned(),
            seed,
            set: numbers.filter_map(knob).collect(),
            undecided,
        })
    }

    /// Whether a row can begin with this text.
    pub(crate) fn is_beginning_of_row(&self, text: &str) -> bool {
        let prefix = if matches!(self, Self::Json) { JSON_ROW_PREFIX } else { "\"" };
        text.starts_with(prefix) || prefix.starts_with(text)
    }
}
