//! The protocol's buttons in the menu of a node.

use crate::actions::allowed::Offer;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_explain::playground::{ButtonRow, buttons_at};
use faultline_kernel::NodeId;

/// See [`super::PlaygroundChunk::node_offers`].
pub(super) fn offers(lab: &LabHandle, node: NodeId) -> Vec<Offer> {
    let mut buttons = lab.read(|session| buttons_at(session, node));
    // A new run would leave no way back to the story.
    buttons.retain(|button| !(button.starts_afresh && lab.has_story()));
    buttons.into_iter().map(|it| offer(lab, it)).collect()
}

fn offer(lab: &LabHandle, button: ButtonRow) -> Offer {
    let actions = super::panel::actions_of(lab, &button);
    let here = match button.id {
        "write" => Some(words::plain("page-here-write")),
        "read" => Some(words::plain("page-here-read")),
        _ => None,
    };
    Offer { label: here.or(button.short).unwrap_or(button.label), input: button.input, actions }
}
