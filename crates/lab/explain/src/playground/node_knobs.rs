//! The knobs that single out a node, such as the traitor, as actions of that node.

use super::wording::{message, say};
use crate::forms::settings;
use crate::settings::{Setting, SettingRow};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_scenario::catalogue::node_knobs::{self, Last, NODE_KNOBS, NodeKnob};
use faultline_session::Session;

/// A change of a knob that a node offers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KnobOffer {
    /// Its label, such as "Make it lie".
    pub label: String,
    /// The knob.
    pub setting: Setting,
    /// Its new value.
    pub value: u64,
}

/// The changes of knobs that a node offers.
#[must_use]
pub fn knobs_at(session: &Session, node: NodeId) -> Vec<KnobOffer> {
    let offer = |knob: &NodeKnob| {
        let rows = settings::knob_settings(session).concat();
        match &knob.last {
            Some(last) => offer_in_group(knob, session, &rows, last, node),
            None => offer_naming(knob, session, &rows, node),
        }
    };
    NODE_KNOBS
        .iter()
        .filter(|knob| knob.protocol == session.timeline().protocol())
        .filter_map(offer)
        .collect()
}

/// The sentence for a replay with this value, if the knob holds the number of a node.
#[must_use]
pub fn replayed_at_node(session: &Session, row: &SettingRow, value: u64) -> Option<String> {
    let Setting::Knob(id) = row.setting else { return None };
    let knob = node_knobs::holding_node(session.timeline().protocol(), id)?;
    let (attribute, number) = if value > 0 { ("-with", value) } else { ("-without", row.value) };
    let node = numbered(number).filter(|node| node.index() < session.timeline().nodes())?;
    label_of(knob, session, attribute, node)
}

/// Takes the node out of its knob, or puts it into a free one, or else into the last one.
fn offer_naming(
    knob: &NodeKnob,
    session: &Session,
    rows: &[SettingRow],
    node: NodeId,
) -> Option<KnobOffer> {
    let (play, number) = (&session.timeline().branch_run().play, u64::from(node.0) + 1);
    let own = || knob.knobs.iter().filter_map(|id| row_of(rows, id));
    if let Some(row) = own().find(|row| row.value == number) {
        let label = label_of(knob, session, "-back", node)?;
        return Some(KnobOffer { label, setting: row.setting, value: 0 });
    }
    let row = own().find(|row| row.value == 0).or_else(|| own().next_back())?;
    let mut label = label_of(knob, session, "", node)?;
    if let Some(other) = numbered(row.value) {
        let phrase = Phrase::new("instead").with("node", other);
        label = say(play, "at-node", &phrase.with_phrase("action", Phrase::text(label)));
    }
    let offer = KnobOffer { label, setting: row.setting, value: number };
    is_possible(session, &offer).then_some(offer)
}

/// The other nodes of the group offer the change for the last one, if it has a label for that.
fn offer_in_group(
    knob: &NodeKnob,
    session: &Session,
    rows: &[SettingRow],
    last: &Last,
    node: NodeId,
) -> Option<KnobOffer> {
    let row = row_of(rows, knob.knobs.first()?)?;
    let group = last.after..last.after + row_of(rows, last.count)?.value;
    let target = numbered(group.end)?;
    let (attribute, value) = match (node == target, row.value > row.min) {
        (true, true) => ("-back", row.min),
        (true, false) => ("", last.value),
        (false, false) if group.contains(&node.0.into()) => ("-other", last.value),
        (false, _) => return None,
    };
    let label = label_of(knob, session, attribute, target)?;
    Some(KnobOffer { label, setting: row.setting, value })
}

fn label_of(knob: &NodeKnob, session: &Session, attribute: &str, node: NodeId) -> Option<String> {
    let id = ["at-node-", knob.id, attribute].concat();
    message(&session.timeline().branch_run().play, &id, &Phrase::default().with("node", node))
}

fn row_of<'a>(rows: &'a [SettingRow], id: &'static str) -> Option<&'a SettingRow> {
    rows.iter().find(|row| row.setting == Setting::Knob(id))
}

/// Knobs count nodes from 1.
fn numbered(number: u64) -> Option<NodeId> {
    u32::try_from(number.checked_sub(1)?).ok().map(NodeId)
}

/// Whether the other knobs allow the change, if necessary with a broken rule.
fn is_possible(session: &Session, offer: &KnobOffer) -> bool {
    let protocol = session.timeline().protocol_entry();
    let index = protocol.knobs.iter().position(|knob| Setting::Knob(knob.id) == offer.setting);
    let (Some(index), Ok(mut values)) =
        (index, protocol.values(session.timeline().opened_scenario()))
    else {
        return false;
    };
    values[index] = offer.value;
    offer.value <= protocol.knobs[index].max
        && ((protocol.members)(&values).is_ok() || protocol.switch_that_allows(&values).is_some())
}
