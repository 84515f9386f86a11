//! Finds what to tell a reader about a condition that does not hold.

use super::{Stage, Tense, clients, data, nodes, request_counts};
use crate::base::fact::Fact;
use crate::playing::ballots;
use crate::reading::cast::Who;
use crate::reading::conditions::{Claim, Condition, NodeTest};
use crate::reading::data_tests::{DataTest, EntryProgress, Qualifier};
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::Condition as Health;

/// What is true instead of a condition, in an attempt that `begins` at this time.
pub(crate) fn facts(
    stage: &mut Stage<'_>,
    condition: &Condition,
    begins: Time,
) -> Result<Vec<Fact>, String> {
    let is_wanted = condition.is_wanted;
    let either = |lacking, unwanted| if is_wanted { lacking } else { unwanted };
    Ok(vec![match &condition.claim {
        Claim::Nodes(who, test) => return about_each(stage, who, test, is_wanted),
        Claim::NotAll(test) => return about_each(stage, &[Who::All], test, !is_wanted),
        Claim::Count { count, test, .. } => about_count(stage, *count, test)?,
        Claim::Committed(Some(write)) => {
            Fact::with_text(either("feedback-not-committed", "feedback-committed"), write)
        }
        Claim::ChosenInSlot(Some(write)) => {
            Fact::with_text(either("feedback-not-chosen", "feedback-chosen"), write)
        }
        Claim::Chosen(_) => return Ok(chosen(stage)),
        Claim::Violation(property) => match property.or(stage.violations.first().copied()) {
            Some(index) => {
                let id = stage.cast.about().properties[usize::from(index)].id;
                Fact::with_word(either("feedback-holds", "feedback-violated"), "property", id)
            }
            None => Fact::new("feedback-no-violation"),
        },
        Claim::ClientWaits => Fact::new(either("feedback-nobody-waits", "feedback-waits")),
        Claim::RunningInRole { role, .. } => Fact {
            nodes: super::running_in_role(stage, *role),
            ..with_role(stage, either("feedback-few-in-role", "feedback-role"), *role)
        },
        Claim::Answer(_) => clients::answer_fact(stage, begins),
        Claim::Requests(count) => request_counts::fact(stage, count),
        _ => return Ok(Vec::new()),
    }])
}

fn chosen(stage: &Stage<'_>) -> Vec<Fact> {
    let (support, needed) = (stage.ballots.support(), ballots::quorum(stage.cast, stage.world()));
    let chosen = support.iter().filter(|(_, acceptors)| acceptors.len() >= needed);
    let all =
        Vec::from_iter(chosen.map(|it| Fact::with_text("feedback-chosen", &stage.written(it.0))));
    if all.is_empty() { vec![Fact::new("feedback-nothing-chosen")] } else { all }
}

/// Those of some nodes for which a test does not have the wanted result.
fn exceptions(
    stage: &mut Stage<'_>,
    who: &[Who],
    test: &NodeTest,
    is_wanted: bool,
) -> Result<Vec<NodeId>, String> {
    let mut found = Vec::new();
    for node in stage.nodes(who).unwrap_or_default() {
        let objection = nodes::each(stage, &[Who::Node(node)], test, is_wanted, Tense::SoFar)?;
        found.extend(objection.map(|_| node));
    }
    Ok(found)
}

fn about_count(stage: &mut Stage<'_>, count: u64, test: &NodeTest) -> Result<Fact, String> {
    let failing = exceptions(stage, &[Who::All], test, true)?;
    let nodes = Vec::from_iter(stage.cast.nodes().filter(|node| !failing.contains(node)));
    let are_few = (nodes.len() as u64) < count;
    let fact = match test {
        NodeTest::Role(role) if are_few => with_role(stage, "feedback-few-in-role", *role),
        NodeTest::Role(role) => with_role(stage, "feedback-role", *role),
        _ if are_few => Fact { values: vec![Value::Number(count)], ..Fact::new("feedback-few") },
        NodeTest::Health(health) => Fact::new(health_id(*health)),
        _ => Fact::new("feedback-unmet"),
    };
    Ok(Fact { nodes, ..fact })
}

fn with_role(stage: &Stage<'_>, id: &'static str, role: u8) -> Fact {
    Fact::with_word(id, "role", stage.cast.about().roles[usize::from(role)].id)
}

fn health_id(health: Health) -> &'static str {
    match health {
        Health::Up => "feedback-up",
        Health::Down => "feedback-down",
        Health::Paused => "feedback-paused",
    }
}

fn about_each(
    stage: &mut Stage<'_>,
    who: &[Who],
    test: &NodeTest,
    is_wanted: bool,
) -> Result<Vec<Fact>, String> {
    let nodes = exceptions(stage, who, test, is_wanted)?.into_iter();
    let fact = |node| Fact { nodes: vec![node], ..about_node(stage, node, test, is_wanted) };
    Ok(nodes.map(fact).collect())
}

fn about_node(stage: &Stage<'_>, node: NodeId, test: &NodeTest, is_wanted: bool) -> Fact {
    let (world, unmet) = (stage.world(), Fact::new("feedback-unmet"));
    let health = world.condition(node);
    let either = |lacking, unwanted| if is_wanted { lacking } else { unwanted };
    match test {
        NodeTest::Health(_) => Fact::new(health_id(health)),
        NodeTest::Role(_) if health == Health::Down && is_wanted => Fact::new(health_id(health)),
        NodeTest::Role(role) => {
            with_role(stage, either("feedback-not-role", "feedback-role"), *role)
        }
        NodeTest::Field(test) if test.of.is_empty() => {
            let fields = world.node_view(node).fields.into_iter();
            let values = fields.filter(|it| it.id == test.id && it.of.is_none()).map(|it| it.value);
            let fact = Fact {
                values: values.collect(),
                ..Fact::with_word("feedback-field", "field", test.id)
            };
            if fact.values.is_empty() { unmet } else { fact }
        }
        NodeTest::Data(DataTest::Variable(key, _)) => match data::newest(stage, node, *key) {
            values if values.is_empty() => Fact::with_text("feedback-lacks", &key.to_string()),
            values => Fact::with_text("feedback-stores", &format!("{key}={}", values.join("|"))),
        },
        NodeTest::Data(DataTest::Entry {
            command,
            index: None,
            progress: EntryProgress::Stored,
        }) => Fact::with_text(either("feedback-lacks", "feedback-stores"), command),
        // What a node did earlier does not show in its present state.
        NodeTest::Data(DataTest::Qualified(Qualifier::Ever, test)) if is_wanted => {
            about_node(stage, node, test, is_wanted)
        }
        _ => unmet,
    }
}
