//! What can make an answer right. A fact that was already true when the question was asked cannot:
//! it would mark its answer as right whatever happens next.

use super::editor::{Fact, StoryDraft};
use crate::run::expectation_check::count_role;
use crate::run::stored_values;
use crate::scenario::expectation::{Expectation, ROLE};
use crate::session::Session;
use faultline_kernel::{NodeId, ProtocolInfo, Time, Value};
use faultline_sim::World;

/// How many of the values that other nodes have in a field are offered for a node.
const OTHER_VALUES_MAX: usize = 3;
/// For how many nodes facts are offered that have not come true.
const NODES_WITH_ALTERNATIVES_MAX: usize = 25;

/// The conditions among which the author of a question chooses.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct ConditionChoices {
    /// False at the question, and true now.
    pub became_true: Vec<Fact>,
    /// False at both moments. An answer with one of these is wrong in this run.
    pub still_false: Vec<Fact>,
    /// The facts about the whole run that were true at the question. They are refused.
    pub already_true: Vec<Fact>,
}

/// The conditions for a question that is asked at `asked`, and decided at the moment that is shown.
#[must_use]
pub fn condition_choices(session: &Session, asked: Time) -> ConditionChoices {
    let mut choices = ConditionChoices::default();
    let (now, run) = (session.moment().time, &session.branch_run().play.run);
    if now <= asked {
        return choices;
    }
    let list = |world: &World| candidates(session.about(), world);
    let all = run.with_world_at(run.log().count_until(now), u32::MAX, list).unwrap_or_default();
    // One moment after the other, so that the run is replayed only once for each.
    let [before, after] = [asked, now]
        .map(|time| all.iter().map(|it| held_at(session, it, time)).collect::<Vec<_>>());
    let at_us = time_in_story(session, now);
    for (condition, truth) in all.into_iter().zip(before.into_iter().zip(after)) {
        let list = match truth {
            (false, true) => &mut choices.became_true,
            (false, false) => &mut choices.still_false,
            (true, _) if condition.node.is_none() => &mut choices.already_true,
            (true, _) => continue,
        };
        let text = session.condition_text(&condition);
        list.push(Fact { text, condition: Expectation { at_us, ..condition } });
    }
    choices
}

/// Whether a condition was true at a time up to which the run has been played.
#[must_use]
pub fn held_at(session: &Session, condition: &Expectation, time: Time) -> bool {
    let then = Expectation { at_us: time, ..condition.clone() };
    // A draft can name a node that a setting has removed since.
    then.node.is_none_or(|node| node.index() < session.nodes())
        && time <= session.end().time.max(session.moment().time)
        && then.why_unmet(session.about(), &session.branch_run().play).is_none()
}

/// Sets what makes an answer right. Returns `false` and changes nothing if that was already true
/// at the question, or if there is no such answer.
pub fn choose_condition(
    session: &Session,
    draft: &mut StoryDraft,
    (step, answer): (usize, usize),
    condition: Option<Expectation>,
) -> bool {
    let Some(step) = draft.steps.get_mut(step) else { return false };
    if condition.as_ref().is_some_and(|it| held_at(session, it, step.at_us)) {
        return false;
    }
    let answer = step.question.as_mut().and_then(|question| question.answers.get_mut(answer));
    answer.map(|answer| answer.condition = condition).is_some()
}

/// What the author has done at this moment may happen a microsecond later in the story.
fn time_in_story(session: &Session, now: Time) -> Time {
    let later = Time(now.0 + 1);
    let is_delayed = session.branch_run().play.run.inputs().iter().any(|input| input.at == now)
        && session.branch_as_scenario().inputs.iter().any(|input| input.at == later);
    if is_delayed { later } else { now }
}

/// What is true in a world, and what a reader might have expected instead.
fn candidates(about: &ProtocolInfo, world: &World) -> Vec<Expectation> {
    let (mut all, blank) = (Vec::new(), Expectation::at(Time::ZERO));
    let members = world.members().len();
    for role in about.roles {
        let count = count_role(about, world, role.id);
        let telling = [1, 2, count, count + 1, members];
        all.extend((1..=members).filter(|nodes| telling.contains(nodes)).map(|nodes| {
            let (role, nodes) = (Some(role.id.to_owned()), u32::try_from(nodes).ok());
            Expectation { role, nodes, ..blank.clone() }
        }));
    }
    for property in about.properties {
        let property = Some(property.id.to_owned());
        all.push(Expectation { property, holds: Some(false), ..blank.clone() });
    }
    for member in world.members() {
        all.extend(values_of(about, world, member.id).into_iter().map(|(field, of, value)| {
            let (field, value) = (Some(field.to_owned()), Some(value));
            Expectation { node: Some(member.id), field, of, value, ..blank.clone() }
        }));
    }
    all
}

/// The id of a field, the other node that it is about, and a value as it is stored.
type FieldValue = (&'static str, Option<NodeId>, String);

/// The role and the fields of a node, each with its value and with some that it could have.
fn values_of(about: &ProtocolInfo, world: &World, node: NodeId) -> Vec<FieldValue> {
    let view = world.node_view(node);
    let has_alternatives = node.index() < NODES_WITH_ALTERNATIVES_MAX;
    let roles = (0..).zip(about.roles).filter(|(role, _)| has_alternatives || *role == view.role);
    let mut all: Vec<FieldValue> = roles.map(|(_, it)| (ROLE, None, it.id.to_owned())).collect();
    let peers = world.members().iter().take(NODES_WITH_ALTERNATIVES_MAX);
    let peers = peers.filter(|_| has_alternatives);
    let elsewhere: Vec<_> = peers.flat_map(|peer| world.node_view(peer.id).fields).collect();
    for field in &view.fields {
        let mut values = vec![field.value];
        for other in elsewhere.iter().filter(|it| (it.id, it.of) == (field.id, field.of)) {
            if values.len() <= OTHER_VALUES_MAX && !values.contains(&other.value) {
                values.push(other.value);
            }
        }
        if let (Value::Number(number), None, true) = (field.value, field.of, has_alternatives) {
            values.push(Value::Number(number.saturating_add(1)));
        }
        // A reader cannot guess a time.
        for value in values.into_iter().filter(|value| !matches!(value, Value::Span(_))) {
            let entry = (field.id, field.of, stored_values::store(about, value));
            if !all.contains(&entry) {
                all.push(entry);
            }
        }
    }
    all
}
