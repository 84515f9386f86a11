//! Checks what a condition says about some nodes, or about their number.

use super::earlier::Earlier;
use super::{Finding, Stage, Tense, data, fields, goal_keys, logs, messages};
use crate::base::wording::{list, list_with};
use crate::reading::cast::Who;
use crate::reading::conditions::NodeTest;
use crate::reading::data_tests::{DataTest, Qualifier};
use faultline_kernel::{NodeId, Value};
use faultline_sim::Condition as Health;

/// How a test is meant.
#[derive(Clone, Copy)]
struct Sense {
    tense: Tense,
    /// A denial about several peers is about each of them, as one about several nodes is.
    is_denied: bool,
    /// Whether the protocol's `role_field` counts. A wait reads it only for nodes that are to reach
    /// a role, because a count or a denial would stop elsewhere than in a stored script.
    reads_role_field: bool,
    /// Whether it is enough that the node has passed at some time.
    is_ever: bool,
    /// Whether only the latest request counts.
    is_latest: bool,
}

impl Sense {
    fn new(tense: Tense, is_denied: bool) -> Self {
        Self {
            tense,
            is_denied,
            reads_role_field: tense == Tense::SoFar,
            is_ever: false,
            is_latest: false,
        }
    }
}

pub(crate) fn health_word(health: Health) -> &'static str {
    match health {
        Health::Up => "running",
        Health::Down => "down",
        Health::Paused => "paused",
    }
}

/// What speaks against each of these nodes passing a test, or against each failing it.
pub(super) fn each(
    stage: &mut Stage<'_>,
    nodes: &[Who],
    test: &NodeTest,
    is_wanted: bool,
    tense: Tense,
) -> Result<Option<String>, String> {
    // After a pause, a wait for something at "the leader" is about the next one.
    if tense == Tense::Present
        && nodes.contains(&Who::Leader)
        && !matches!(test, NodeTest::Health(_))
        && stage.leader().is_some_and(|leader| !stage.is_up(leader))
    {
        return Ok(Some("the leader is paused".to_owned()));
    }
    let nodes = match stage.nodes(nodes) {
        Ok(nodes) => nodes,
        Err(no_leader) => return Ok(Some(no_leader)),
    };
    let mut sense = Sense::new(tense, !is_wanted);
    sense.reads_role_field |= is_wanted;
    let findings = test_all(stage, &nodes, test, sense)?.into_iter();
    let wrong = findings.filter(|(passes, _)| *passes != is_wanted).map(|(_, fact)| fact);
    Ok(Some(list(&Vec::from_iter(wrong))).filter(|facts| !facts.is_empty()))
}

/// What speaks against "not all pass a test", or against "not all fail it".
pub(super) fn not_all(
    stage: &mut Stage<'_>,
    test: &NodeTest,
    is_wanted: bool,
    tense: Tense,
) -> Result<Option<String>, String> {
    let nodes = Vec::from_iter(stage.cast.nodes());
    let findings = test_all(stage, &nodes, test, Sense::new(tense, !is_wanted))?;
    let is_true_of_all = findings.iter().all(|(passes, _)| *passes == is_wanted);
    Ok(is_true_of_all.then(|| list(&Vec::from_iter(findings.iter().map(|(_, fact)| fact)))))
}

/// How many nodes pass a test, as a number and in words.
pub(super) fn count(
    stage: &mut Stage<'_>,
    test: &NodeTest,
    is_denied: bool,
    tense: Tense,
) -> Result<(u64, String), String> {
    let nodes = Vec::from_iter(stage.cast.nodes());
    let findings = nodes.iter().zip(test_all(stage, &nodes, test, Sense::new(tense, is_denied))?);
    let passing = findings.filter(|(_, (passes, _))| *passes);
    let names = Vec::from_iter(passing.map(|(node, _)| stage.cast.name(*node)));
    let id = |role: &u8| stage.cast.about().roles[usize::from(*role)].id;
    let fact = match (test, names.len()) {
        (NodeTest::Role(role), 0) => ["no node is ", id(role)].concat(),
        (NodeTest::Role(role), _) => [&list_with(&names, "is", "are"), " ", id(role)].concat(),
        (_, 0) => "this is true of no node".to_owned(),
        (_, count) => format!("this is true of {count}: {}", list(&names)),
    };
    Ok((names.len() as u64, fact))
}

fn test_all(
    stage: &mut Stage<'_>,
    nodes: &[NodeId],
    test: &NodeTest,
    sense: Sense,
) -> Result<Vec<Finding>, String> {
    let peers = if let NodeTest::Field(test) = test { stage.nodes(&test.of)? } else { Vec::new() };
    let mut findings = Vec::new();
    for &node in nodes {
        let (passes, fact) = test_one(stage, node, test, &peers, sense)?;
        findings
            .push((passes, [stage.cast.name(node), " ", stage.cast.phrase_for(&fact)].concat()));
    }
    Ok(findings)
}

/// `peers` are the other nodes that a test of a field is about.
fn test_one(
    stage: &mut Stage<'_>,
    node: NodeId,
    test: &NodeTest,
    peers: &[NodeId],
    sense: Sense,
) -> Result<Finding, String> {
    let health = stage.world().condition(node);
    let is_one_enough = sense.is_denied && sense.tense == Tense::SoFar;
    let own = &stage.past.nodes[node.index()];
    let (is_behind, remembered) =
        (own.furthest_request != stage.past.latest_request(), own.held.len());
    let (passes, fact) = match test {
        NodeTest::Role(_) | NodeTest::Field(_) if sense.is_latest && is_behind => {
            (false, "knows nothing of the latest request".to_owned())
        }
        NodeTest::Health(wanted) => (health == *wanted, ["is ", health_word(health)].concat()),
        NodeTest::Role(role) => has_role(stage, node, *role, sense),
        NodeTest::Log(wanted) => logs::has_log(stage, node, wanted)?,
        NodeTest::Field(test) => fields::has_value(stage, node, test, peers, is_one_enough),
        NodeTest::Data(test) => test_data(stage, node, test, sense)?,
        NodeTest::Senseless(_) => (false, String::new()),
    };
    if passes || !sense.is_ever {
        return Ok((passes, fact));
    }
    stage.spend(remembered / 64)?;
    let earlier = Earlier { stage, node, is_latest: sense.is_latest };
    Ok(earlier.fact(test, peers, is_one_enough).map_or((false, fact), |fact| (true, fact)))
}

fn test_part(
    stage: &mut Stage<'_>,
    node: NodeId,
    part: &NodeTest,
    sense: Sense,
) -> Result<Finding, String> {
    let peers = stage.nodes(if let NodeTest::Field(field) = part { &field.of } else { &[] })?;
    test_one(stage, node, part, &peers, sense)
}

fn test_qualified(
    stage: &mut Stage<'_>,
    node: NodeId,
    qualifier: Qualifier,
    test: &NodeTest,
    mut sense: Sense,
) -> Result<Finding, String> {
    match qualifier {
        Qualifier::Ever => sense.is_ever = sense.tense == Tense::SoFar,
        Qualifier::LatestRequest => sense.is_latest = true,
        Qualifier::InWait if sense.tense == Tense::SoFar || sense.is_denied => {
            return Ok((true, String::new()));
        }
        Qualifier::InWait | Qualifier::Not => {}
    }
    let (passes, fact) = test_part(stage, node, test, sense)?;
    Ok((passes != (qualifier == Qualifier::Not), fact))
}

fn test_data(
    stage: &mut Stage<'_>,
    node: NodeId,
    test: &DataTest,
    sense: Sense,
) -> Result<Finding, String> {
    if !matches!(test, DataTest::Qualified(..)) {
        stage.spend(1 + stage.world().log_indexes(node).count() / 4)?;
    }
    Ok(match test {
        DataTest::Variable(key, value) => data::has_variable(stage, node, *key, value.as_deref()),
        DataTest::Entry { command, index, progress } => {
            logs::has_entry(stage, node, command, *index, *progress)?
        }
        DataTest::Messages(test) => {
            messages::has_messages(stage, node, test, sense.is_denied, sense.is_latest)?
        }
        DataTest::ListedIn(id) => fields::is_listed(stage, node, id),
        DataTest::Times(id, count) => fields::has_request(stage, node, id, *count),
        DataTest::Qualified(qualifier, test) => {
            test_qualified(stage, node, *qualifier, test, sense)?
        }
        DataTest::Clock(offset, other) => data::has_clock(stage, node, *offset, *other),
        DataTest::All(parts) | DataTest::Any(parts) => {
            let (mut passed, mut facts) = (0, Vec::new());
            for part in parts {
                let (passes, fact) = test_part(stage, node, part, sense)?;
                passed += usize::from(passes);
                if !fact.is_empty() && !facts.contains(&fact) {
                    facts.push(fact);
                }
            }
            let needed = if matches!(test, DataTest::All(_)) { parts.len() } else { 1 };
            (passed >= needed, list(&facts))
        }
    })
}

fn has_role(stage: &Stage<'_>, node: NodeId, role: u8, sense: Sense) -> Finding {
    let (world, vocabulary) = (stage.world(), stage.cast.vocabulary);
    let wanted = stage.cast.about().roles[usize::from(role)].id;
    let current = stage.role(&world.node_view(node));
    let is_down = world.condition(node) == Health::Down;
    let has_it = match sense.tense {
        Tense::Present => {
            !is_down && goal_keys::is_in_role(stage.cast.about(), world, node, wanted)
        }
        Tense::SoFar => stage.has_role(node, wanted),
    };
    let is_in_field =
        |id| world.whole_field(node, id).iter().any(|value| value.parts == [Value::Word(wanted)]);
    if has_it || (sense.reads_role_field && vocabulary.role_field.is_some_and(is_in_field)) {
        return (true, ["is ", wanted].concat());
    }
    (false, ["is ", if is_down { "down" } else { current }].concat())
}
