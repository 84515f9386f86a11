//! The state of the nodes as a table, for a reader who cannot see the graph.

use super::placement::{MANY, partition};
use super::{rows, sides};
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::{Cell, Content, Row};

/// What the graph shows, followed by a row for each side of a partition. The first row has the
/// headings.
#[must_use]
pub fn graph_table(run: &ShownRun<'_>) -> Vec<Vec<String>> {
    let mut table = contents(run);
    for side in partition(run) {
        let Some(verdict) = sides::verdict(run, &side) else { continue };
        let mut names: Vec<String> = side.iter().take(MANY).map(|node| run.name(*node)).collect();
        if side.len() > MANY {
            names.push("…".to_owned());
        }
        table.push(vec![run.list(names), verdict.text(run)]);
    }
    table
}

/// The columns of the graph if it has some, or else what each node holds.
fn contents(run: &ShownRun<'_>) -> Vec<Vec<String>> {
    let Some(graph) = &run.illustration.graph else { return Vec::new() };
    if let Some(chart) = &graph.columns {
        let mut table = vec![vec![run.say(&chart.title), run.plain("picture-nodes")]];
        table.extend(
            chart.bars.iter().map(|(name, count, _)| vec![run.say(name), count.to_string()]),
        );
        return table;
    }
    let cell = |cell: &Cell| {
        let text = run.say(&cell.text);
        match graph.key.iter().find(|look| look.filled == cell.filled) {
            _ if cell.is_struck => run.shared("picture-struck", &[("text", text.into())]),
            Some(look) => run.named_value(text, run.say(&look.text)),
            None => text,
        }
    };
    let row = |node, row: &Row| match (&row.content, rows::value(run, node, row).0) {
        (Content::Log(cells, _), _) => cells.iter().map(cell).collect(),
        (_, value) if value.is_empty() => Vec::new(),
        (_, value) if run.say(&row.label).is_empty() => vec![value],
        (_, value) => vec![run.named_value(run.say(&row.label), value)],
    };
    let mut table = vec![vec![run.plain("picture-nodes"), run.plain("picture-holds")]];
    let cards = run.scene.nodes.iter().zip(&run.illustration.cards);
    for (node, card) in cards.filter(|(_, card)| !card.is_absent).take(2 * MANY) {
        let status = card.status.iter().filter(|_| graph.box_lines.is_some());
        let shown = card.rows.iter().filter(|it| rows::has_content(it, node));
        let held = status.map(|status| run.say(status)).chain(shown.flat_map(|it| row(node, it)));
        table.push(vec![run.name(node.id), run.list(held)]);
    }
    table
}
