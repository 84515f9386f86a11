//! Short labels beside a node, for what its disc or box does not show: a count of votes, and the
//! fields that are explained or selected.

use super::placement::Form;
use super::{Drawing, boxes, labels, sides};
use crate::base::geometry::Rect;
use crate::base::shapes::{CardPart, Colour, Subject, colour_of};
use crate::input::scene::SceneNode;
use crate::input::shown_run::ShownRun;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Content, Row};

/// Whether a row shows a field of the explanation.
pub(super) fn is_explained(drawing: &Drawing<'_>, node: NodeId, row: &Row) -> bool {
    let mut fields = drawing.run.explanation.fields.iter();
    fields.any(|(owner, id, _)| *owner == node && row.fields.contains(id))
}

/// The value of a row as a text, with its colour. A log and a timer have none.
pub(super) fn value(run: &ShownRun<'_>, row: &Row) -> (String, Colour) {
    match &row.content {
        Content::Words(words, tint) => match colour_of(*tint) {
            Some(Colour::Quiet) => (run.say(words), Colour::Soft),
            colour => (run.say(words), colour.unwrap_or(Colour::Ink)),
        },
        Content::Votes(votes) => {
            let needed = u64::from(votes.enough);
            let arguments = [("count", votes.yes.len().into()), ("needed", needed.into())];
            (run.shared("picture-needs", &arguments), Colour::Ink)
        }
        Content::Meter(part, whole, _) => {
            let arguments = [("count", (*part).into()), ("whole", (*whole).into())];
            (run.shared("picture-count", &arguments), Colour::Ink)
        }
        _ => (String::new(), Colour::Soft),
    }
}

pub(super) fn draw(drawing: &mut Drawing<'_>) {
    let run = drawing.run;
    for node in &run.scene.nodes {
        if drawing.is_present(node.id) {
            draw_rows(drawing, node);
        }
    }
    // A field that no row has shown is written under its name from the node's panel.
    for &(node, id, value) in &run.explanation.fields {
        let has_row = drawing.card(node).rows.iter().any(|row| row.fields.contains(&id));
        if !(has_row && drawing.explained.iter().any(|(owner, _)| *owner == node)) {
            let text = run.named_value(run.name_of_kind("field", id), run.source.show(value));
            write(drawing, node, &text, Colour::Ink, true);
        }
    }
    if let Some((node, ref among, count)) = run.explanation.reach
        && count < among.len()
        && !sides::says(drawing, node, count, among.len())
    {
        let arguments = [("count", count.into()), ("whole", among.len().into())];
        write(drawing, node, &run.shared("picture-reaches", &arguments), Colour::Warning, false);
    }
}

fn draw_rows(drawing: &mut Drawing<'_>, node: &SceneNode) {
    let (run, form) = (drawing.run, drawing.places.form);
    let (is_box, is_dot) = (matches!(form, Form::Box(_)), matches!(form, Form::Dot(_)));
    if node.clock_ppm != 1_000_000 && !is_dot {
        let text = crate::graph::node_contents::clock_rate(run, node.clock_ppm);
        write(drawing, node.id, &text, Colour::Warning, false);
    }
    let has_callout =
        run.direction.words().is_some() && run.explanation.nodes.first() == Some(&node.id);
    let is_selected = run.explanation.selected == Some(node.id);
    for row in drawing.card(node.id).rows.iter().skip(if is_box { boxes::ROWS } else { 0 }) {
        let is_explained = is_explained(drawing, node.id, row);
        if is_explained || is_selected || !(row.is_detail || is_dot || has_callout) {
            let (value, colour) = value(run, row);
            if !value.is_empty() {
                let text = run.named_value(run.say(&row.label), value);
                let plate = write(drawing, node.id, &text, colour, is_explained);
                if let (Some(plate), Content::Votes(_)) = (plate, &row.content) {
                    drawing.canvas.part(CardPart::Votes, plate);
                }
            }
        }
    }
}

/// Returns the plate of the text, if there is space for it.
fn write(
    drawing: &mut Drawing<'_>,
    node: NodeId,
    text: &str,
    colour: Colour,
    is_explained: bool,
) -> Option<Rect> {
    if !drawing.is_present(node) {
        return None;
    }
    drawing.canvas.begin(Subject::InFigure(node));
    let plate = labels::beside_node(drawing, node, text, colour)?;
    if is_explained {
        drawing.explained.push((node, plate.grown(-2.0)));
    }
    Some(plate)
}
