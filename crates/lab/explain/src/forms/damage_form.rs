//! The parts of a node's state that a reader can damage at this moment.

use faultline_kernel::{
    Damage, DamageKind, DamageRefusal, DamageValue, Field, NodeId, StoredIn, Value,
};
use faultline_scenario::Input;
use faultline_session::Session;
use faultline_session::run::event_text::label;
use faultline_session::run::input_sentences::damage_value;
use faultline_sim::Condition;

/// A part of a node's state that can be damaged.
#[derive(Clone, PartialEq, Debug)]
pub struct DamageForm {
    /// Its name.
    pub label: String,
    /// The field with its present value.
    pub present: Damage,
    /// The type of its values.
    pub value: DamageValue,
    /// If they are nodes: each possible value with its label.
    pub choices: Vec<(String, String)>,
    /// Whether the node restarts, to read its damaged disk.
    pub restarts: bool,
}

/// Whether [`forms_at`] has any. A task of a story cannot be solved by damage.
#[must_use]
pub fn can_damage(session: &Session, node: NodeId) -> bool {
    node.index() < session.timeline().nodes()
        && session.story().task().is_none()
        && damageable(session, node).next().is_some()
}

/// What can be damaged at a node.
#[must_use]
pub fn forms_at(session: &Session, node: NodeId) -> Vec<DamageForm> {
    if !can_damage(session, node) {
        return Vec::new();
    }
    let play = &session.timeline().branch_run().play;
    let form = |(kind, present): (&DamageKind, Damage)| DamageForm {
        label: label(session.timeline().about(), play.names(), kind.field, present.about),
        value: kind.value,
        choices: match kind.value {
            DamageValue::Node | DamageValue::Source => node_choices(session, node, &present),
            _ => Vec::new(),
        },
        restarts: kind.stored_in == StoredIn::Disk
            && play.run.view().condition(node) != Condition::Down,
        present,
    };
    damageable(session, node).map(form).collect()
}

/// The input that gives the field of a form this value.
///
/// # Errors
/// Why it would have no effect.
pub fn fill_in(
    session: &Session,
    node: NodeId,
    form: &DamageForm,
    value: &str,
) -> Result<Input, DamageRefusal> {
    let damage = Damage::new(&form.present.field, form.present.about, value.trim());
    check_damage(session, node, &damage)?;
    Ok(Input::Damage { node, damage })
}

fn check_damage(session: &Session, node: NodeId, damage: &Damage) -> Result<(), DamageRefusal> {
    session.timeline().branch_run().play.run.view().check_damage(node, damage)
}

/// The fields that the node has now, with their present values.
fn damageable(
    session: &Session,
    node: NodeId,
) -> impl Iterator<Item = (&'static DamageKind, Damage)> {
    let fields = session.timeline().branch_run().play.run.view().node_view(node).fields;
    let mut found = Vec::new();
    for kind in session.timeline().protocol_entry().damages {
        if kind.value == DamageValue::Source {
            found.push((kind, Damage::new(kind.field, None, "")));
        }
        let shown = fields.iter().filter(|field| field.id == kind.field);
        found.extend(shown.map(|field| (kind, present_value(kind, field))));
    }
    found.into_iter().filter(move |(_, present)| {
        check_damage(session, node, present) != Err(DamageRefusal::NoSuchField)
    })
}

fn node_choices(session: &Session, node: NodeId, present: &Damage) -> Vec<(String, String)> {
    let timeline = session.timeline();
    let absent = timeline.absent_nodes();
    let nodes = (0..).map(NodeId).take(timeline.nodes()).filter(|other| !absent.contains(other));
    let choice = |value: String| {
        let damage = Damage::new(&present.field, present.about, &value);
        check_damage(session, node, &damage).ok()?;
        Some((value, damage_value(timeline.about(), timeline.branch_run().play.names(), &damage)))
    };
    nodes.map(|other| other.to_string()).chain([String::new()]).filter_map(choice).collect()
}

fn present_value(kind: &DamageKind, field: &Field) -> Damage {
    let value = match field.value {
        Value::Number(number) => number.to_string(),
        Value::Node(node) => node.to_string(),
        Value::Label(text) => text.to_string(),
        _ if kind.value == DamageValue::Number => "0".to_owned(),
        _ => String::new(),
    };
    Damage::new(field.id, field.of, &value)
}
