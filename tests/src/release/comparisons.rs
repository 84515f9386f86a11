//! Links to comparisons: what they compare, and the first runs of the values that they name.
//!
//! The other values that are tried, the chart and its verdict may change.

use crate::records::{Observed, Topic, text};
use crate::sessions::opened;
use faultline_analysis::compare::{ChartRow, Choice, Comparison};
use faultline_scenario::link;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::Path;

pub(crate) const COMPARISONS: Topic = Topic { file: "comparisons", inputs, observe };

/// Under how many seeds each value is played.
const SEEDS: usize = 2;

/// The lines of `comparisons.txt`: a name and a link.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let text = fs::read_to_string(folder.join("comparisons.txt")).unwrap_or_default();
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.filter_map(|line| line.split_once(": "));
    lines.map(|(name, link)| (name.to_owned(), json!({ "link": link }))).collect()
}

fn observe(_: &Path, given: &Value) -> Observed {
    let (run, question) = text(given, "link").split_once("&ask=").ok_or("it has no question")?;
    let session = opened(link::decode(run)?)?;
    let mut comparison = Comparison::begin(&session, &Choice::parse(question)?)?;
    while comparison.rounds() < SEEDS && !comparison.is_done() {
        comparison.step();
    }
    let Choice { setting, metric, span_ms, before, is_pair, .. } = comparison.choice();
    let rows = comparison.chart().rows;
    let named = rows.iter().filter(|row| row.is_current || Some(row.value) == *before);
    Ok(json!({
        "setting": setting,
        "metric": metric,
        "span_ms": span_ms,
        "before": before,
        "is_pair": is_pair,
        "numbers": Map::from_iter(named.map(|row| (row.value.to_string(), numbers(row)))),
    }))
}

/// By seed, and as texts: the parser of JSON does not read every fraction back exactly.
fn numbers(row: &ChartRow) -> Value {
    let dots = row.dots.iter();
    dots.map(|dot| (dot.seed.to_string(), dot.number.map(|number| number.to_string()))).collect()
}
