//! Writes the places of nodes into a scenario.

use faultline_kernel::NodeId;
use serde_json::{Value, json};

/// Moves one of so many nodes, as a reader does who drags it.
///
/// Once every node has a place, the picture fits them in as a pattern, unless `moved_from` tells
/// it which were moved. Without that, all others would move too.
pub(super) fn set(scenario: &mut Value, node: NodeId, place: [u16; 2], members: usize) {
    let (id, place) = (node.to_string(), json!(place));
    let before = std::mem::replace(&mut scenario["places"][&id], place.clone());
    let have_all = scenario["places"].as_object().is_some_and(|places| places.len() == members);
    if have_all && before != place && scenario["moved_from"].get(&id).is_none() {
        scenario["moved_from"][&id] = if before.is_null() { json!([]) } else { before };
    }
}
