//! The strip under a node: the last entries of its log.

use super::{add_element, hue, set, set_number};
use crate::base::lab::{CellState, SceneNode, StripCell};
use web_sys::Element;

/// The width of a cell in pixels: with the text of the entry, with its term, and on small nodes.
const TEXT_CELL_WIDTH: f32 = 34.0;
const TERM_CELL_WIDTH: f32 = 16.0;
const SMALL_CELL_WIDTH: f32 = 12.0;
/// The same behind the first cell of a queue.
const QUEUED_CELL_WIDTH: f32 = 9.0;
/// The text of an entry without a command.
pub(crate) const EMPTY_ENTRY: &str = "–";
/// How many terms a strip has at most.
const CELLS_MAX: usize = 12;
/// The height of a cell in pixels.
pub(super) const CELL_HEIGHT: f32 = 15.0;

/// How to draw a strip.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct StripStyle {
    /// How many cells with terms there is space for.
    pub(crate) max_cells: usize,
    /// Whether the node is small. Then the cells are narrower.
    pub(crate) small: bool,
    /// Whether entries show their terms instead of their texts, as all nodes of the picture do.
    pub(crate) terms: bool,
}

/// Draws the strip into `group`, centred on its origin. Returns how far it reaches to the left and
/// to the right, in pixels.
pub(crate) fn draw(group: &Element, node: &SceneNode, strip_style: StripStyle) -> (f32, f32) {
    group.set_text_content(None);
    if node.strip_is_queue {
        return draw_queue(group, &node.strip, strip_style.max_cells as f32 * TERM_CELL_WIDTH);
    }
    let StripStyle { max_cells, small, terms } = strip_style;
    let in_full = !terms || is_single_value(node);
    let longest =
        node.strip.iter().map(|cell| cell.text.as_str().chars().count()).max().unwrap_or(0);
    let digits = node.strip.last().map_or(1, |cell| cell.hue.to_string().len());
    let width = match (in_full, small) {
        (true, _) => TEXT_CELL_WIDTH.max(longest as f32 * 7.0 + 10.0),
        (false, true) => SMALL_CELL_WIDTH.max(digits as f32 * 6.0 + 4.0),
        (false, false) => TERM_CELL_WIDTH,
    };
    let space = max_cells as f32 * TERM_CELL_WIDTH;
    let fitting =
        if in_full { ((space / width) as usize).max(1) } else { max_cells.min(CELLS_MAX) };
    let hidden = node.strip.len().saturating_sub(fitting);
    let cells = &node.strip[hidden..];
    let before = node.strip_before + hidden as u64;
    let half = width * cells.len() as f32 / 2.0;
    for (index, cell) in cells.iter().enumerate() {
        let left = index as f32 * width - half;
        let term = cell.hue.to_string();
        let text = if in_full { cell.text.as_str() } else { &term };
        draw_cell(group, cell, left, width, text);
    }
    (half + draw_count(group, before, -half - 4.0), half)
}

/// Draws a queue: its first cell with its text, a narrow cell for each of those behind it, and the
/// number of those for which there is no space. So a longer queue always looks longer.
fn draw_queue(group: &Element, queue: &[StripCell], space: f32) -> (f32, f32) {
    let Some((first, others)) = queue.split_first() else { return (0.0, 0.0) };
    let text = first.text.as_str();
    let first_width = TEXT_CELL_WIDTH.max(text.len() as f32 * 7.0 + 10.0);
    let fitting = ((space - first_width) / QUEUED_CELL_WIDTH) as usize;
    let others = &others[..others.len().min(fitting)];
    let half = (first_width + others.len() as f32 * QUEUED_CELL_WIDTH) / 2.0;
    draw_cell(group, first, -half, first_width, text);
    for (place, cell) in others.iter().enumerate() {
        let left = first_width + place as f32 * QUEUED_CELL_WIDTH - half;
        draw_cell(group, cell, left, QUEUED_CELL_WIDTH, "");
    }
    let behind = (queue.len() - 1 - others.len()) as u64;
    let right = half + 11.0 + 7.0 * behind.to_string().len() as f32;
    (half, half + draw_count(group, behind, right))
}

/// Writes how many cells are not drawn, up to this place. Returns how much space that takes.
fn draw_count(group: &Element, hidden: u64, right: f32) -> f32 {
    if hidden == 0 {
        return 0.0;
    }
    let count = add_element(group, "text", "earlier-entries");
    set_number(&count, "x", right);
    set_number(&count, "y", 12.0);
    let text = format!("+{hidden}");
    count.set_text_content(Some(&text));
    8.0 + 7.0 * text.len() as f32
}

/// Whether the log is a single value with a text, such as the chosen value in Paxos.
pub(crate) fn is_single_value(node: &SceneNode) -> bool {
    let [only] = node.strip.as_slice() else { return false };
    node.strip_before == 0 && only.text.as_str().chars().nth(1).is_some()
}

/// The class for a value that is the name of a colour, such as `red` or `a=red`.
fn named_colour(text: &str) -> Option<&'static str> {
    const NAMED: [(&str, &str); 6] = [
        ("red", "value-red"),
        ("blue", "value-blue"),
        ("green", "value-green"),
        ("amber", "value-amber"),
        ("violet", "value-violet"),
        ("teal", "hue-1"),
    ];
    let value = text.rsplit('=').next().unwrap_or(text);
    NAMED.into_iter().find(|(name, _)| *name == value).map(|(_, class)| class)
}

fn draw_cell(group: &Element, cell: &StripCell, left: f32, width: f32, content: &str) {
    let state = if cell.state == CellState::Settled { "committed" } else { "uncommitted" };
    let colour = named_colour(content).unwrap_or_else(|| hue(cell.hue));
    let queued = if content.is_empty() { "queued" } else { "" };
    let cell_group = add_element(group, "g", &["cell", state, colour, queued].join(" "));
    let block = add_element(&cell_group, "rect", "");
    set_number(&block, "x", left + 1.0);
    set_number(&block, "y", 0.5);
    set_number(&block, "width", width - 2.0);
    set_number(&block, "height", CELL_HEIGHT);
    set(&block, "rx", "3.5");
    let text = add_element(&cell_group, "text", "");
    set_number(&text, "x", left + width / 2.0);
    set_number(&text, "y", 12.0);
    text.set_text_content(Some(content));
}
