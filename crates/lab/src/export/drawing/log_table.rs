//! Draws the logs of all nodes, one below the other, or their fields if the protocol has no log.

use super::small_marks::{badge, cell, row_heading};
use super::svg::{INK, LINE, Paint, SOFT, Svg, TextStyle};
use super::{DrawingInput, MARGIN, TOP, WIDTH};
use crate::base::scene::SceneNode;
use crate::run::node_table::NodeTable;

/// How many columns are drawn of logs, and of fields.
const COLUMNS: usize = 20;
const FIELDS: usize = 6;
const ROW: f32 = 40.0;
/// The space on the left for the name, the role and the number of a node.
const LEFT: f32 = 190.0;

pub(super) fn draw(subject: &DrawingInput<'_>) -> Svg {
    let nodes = &subject.scene.nodes;
    let mut svg = Svg::new(WIDTH, row_y(nodes.len()) + MARGIN);
    for (place, node) in nodes.iter().enumerate() {
        head(&mut svg, subject, node, row_y(place));
    }
    let (about, play) = (subject.recording.about, &subject.recording.play);
    match NodeTable::of(about, play, COLUMNS) {
        NodeTable::Logs { first, columns, rows, has_terms } => {
            let wide = ((WIDTH - LEFT - MARGIN) / number(columns.max(1))).min(56.0);
            for column in 0..columns {
                let x = LEFT + wide * (number(column) + 0.5) - 1.0;
                let index = (first + column).to_string();
                svg.text((x, TOP + 12.0), &index, TextStyle::new(11.5, SOFT));
            }
            for (place, row) in rows.iter().enumerate() {
                for (column, one) in row {
                    let text = match has_terms {
                        true => format!("{}: {}", one.hue, one.text),
                        false => one.text.to_string(),
                    };
                    let corner = (LEFT + wide * number(*column), row_y(place) - 8.0);
                    cell(&mut svg, one, corner, wide, &text);
                }
            }
        }
        NodeTable::Fields { names, rows } => {
            let shown = names.len().min(FIELDS);
            let wide = (WIDTH - LEFT - MARGIN) / number(shown.max(1));
            let x = |column: usize| LEFT + wide * number(column);
            for (column, name) in names.iter().enumerate().take(shown) {
                svg.text((x(column), TOP + 12.0), name, TextStyle::new(11.5, SOFT).start());
            }
            for (place, row) in rows.iter().enumerate() {
                for (column, value) in row.iter().enumerate().take(shown) {
                    let corner = (x(column), row_y(place) + 5.0);
                    svg.text(corner, value, TextStyle::new(13.0, INK).start());
                }
            }
        }
    }
    svg
}

fn row_y(place: usize) -> f32 {
    TOP + 34.0 + ROW * number(place)
}

fn number(count: usize) -> f32 {
    f32::from(u16::try_from(count).unwrap_or(u16::MAX))
}
fn head(svg: &mut Svg, subject: &DrawingInput<'_>, node: &SceneNode, y: f32) {
    svg.line((MARGIN, y + 20.0), (WIDTH - MARGIN, y + 20.0), Paint::line(LINE, 1.0));
    row_heading(svg, subject, node, y);
    if let Some(number) = node.badge {
        badge(svg, (LEFT - 26.0, y), number, true);
    }
}
