//! Shorthands for writing the scenarios and tables of problems. Nodes are counted from 0.

use crate::problem::Cell;
use crate::problem::script::Script;
use faultline_kernel::NodeId;
use serde_json::json;

/// Adds a step from a message and its attribute `.words`, and returns the text of the step.
macro_rules! step {
    ($script:expr, $at_ms:expr, $id:expr, $targets:expr $(, $name:ident = $value:expr)* $(,)?) => {{
        let arguments = [$((stringify!($name), $value.into())),*];
        let text = $crate::problem::texts::say($id, &arguments);
        let words = $crate::problem::texts::say(&[$id, "-words"].concat(), &arguments);
        $script.step($at_ms, text.clone(), $targets, words);
        text
    }};
}
pub(super) use step;

pub(super) fn node(index: usize) -> NodeId {
    NodeId(index as u32)
}

/// What textbooks call a process.
pub(super) fn process(index: usize) -> String {
    format!("P{}", index + 1)
}

/// What textbooks call a server.
pub(super) fn server(index: usize) -> String {
    format!("S{}", index + 1)
}

/// `A`, `B`, `C` and so on.
pub(super) fn letter(index: usize) -> String {
    char::from(b'A' + index as u8).to_string()
}

/// The target for a node's row or lane in the figure.
pub(super) fn row_of(index: usize) -> String {
    format!("figure.{}", node(index))
}

/// The target for the messages or the link between two nodes.
pub(super) fn arrow(from: usize, to: usize) -> String {
    format!("{}>{}", node(from), node(to))
}

pub(super) fn with_commas(items: impl IntoIterator<Item = impl ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// A row of a table with plain cells.
pub(super) fn row(
    heading: impl ToString,
    cells: impl IntoIterator<Item = impl ToString>,
) -> Vec<Cell> {
    [Cell::plain(heading)].into_iter().chain(cells.into_iter().map(Cell::plain)).collect()
}

/// The headings of a table's columns.
pub(super) fn headings(
    first: String,
    rest: impl IntoIterator<Item = impl ToString>,
) -> Vec<String> {
    [first].into_iter().chain(rest.into_iter().map(|heading| heading.to_string())).collect()
}

impl Script {
    pub(super) fn name_nodes(&mut self, count: usize, name: impl Fn(usize) -> String) {
        (0..count).for_each(|index| self.set_for("names", node(index), name(index)));
    }

    /// Sets the latency of all links that have none of their own. It is also the unit by which
    /// lanes decide how much of the past they have space for.
    pub(super) fn usual_latency(&mut self, latency_us: u64) {
        self.set("network", json!({ "latency_us": [latency_us, latency_us] }));
    }

    pub(super) fn crash(&mut self, at_ms: u64, index: usize) {
        self.input(at_ms, json!({ "do": "crash", "node": node(index) }));
    }

    pub(super) fn fire(&mut self, at_ms: u64, index: usize, timer: &str) {
        self.input(at_ms, json!({ "do": "fire", "node": node(index), "timer": timer }));
    }

    pub(super) fn cut_link(&mut self, at_ms: u64, from: usize, to: usize) {
        self.input(at_ms, json!({ "do": "cut-link", "from": node(from), "to": node(to) }));
    }

    /// Loses the message that is sent on a link at this time.
    pub(super) fn lose(&mut self, sent_ms: u64, from: usize, to: usize) {
        let message = json!({ "from": node(from), "to": node(to), "sent_us": sent_ms * 1_000 });
        self.input(sent_ms + 1, json!({ "do": "drop", "message": message }));
    }

    /// Sets how long the messages take that are sent on a link from now on.
    pub(super) fn link_latency(&mut self, at_ms: u64, from: usize, to: usize, latency_us: u64) {
        let input = json!({
            "do": "latency", "from": node(from), "to": node(to),
            "min_us": latency_us, "max_us": latency_us,
        });
        self.input(at_ms, input);
    }
}
