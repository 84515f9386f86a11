//! Finds out whether a condition holds now, and says what is true instead.

use super::ballots;
use super::stage::{Stage, field};
use crate::base::wording::{is_same_name, list, list_with, quoted};
use crate::reading::conditions::{Claim, Condition, NodeTest};
use faultline_kernel::{CellState, NodeId, StripCell, Value};
use faultline_sim::{AnswerFate, Condition as Health, EventKind, Record, RequestFate};

/// What a script calls the entry without a command, which the picture shows as a dash.
const NO_OP: &str = "no-op";

/// Whether a claim is true, and the fact that shows it.
type Finding = (bool, String);

/// What is true instead of a condition; `None` if it holds.
///
/// # Errors
/// If it cannot be decided, as for a value that nobody has requested.
pub(super) fn objection(
    stage: &mut Stage<'_>,
    condition: &Condition,
) -> Result<Option<String>, String> {
    let Condition { claim, is_wanted } = condition;
    if !matches!(claim, Claim::Nodes(..)) {
        stage.spend(stage.cast.names.len())?;
    }
    let (is_true, fact) = match claim {
        Claim::Nodes(nodes, test) => {
            let nodes = match stage.nodes(nodes) {
                Ok(nodes) => nodes,
                Err(no_leader) => return Ok(Some(no_leader)),
            };
            if !is_wanted {
                check_sense(stage, &nodes, test)?;
            }
            let findings = test_all(stage, &nodes, test)?.into_iter();
            let wrong = findings.filter(|(passes, _)| passes != is_wanted).map(|(_, fact)| fact);
            return Ok(Some(list(&Vec::from_iter(wrong))).filter(|facts| !facts.is_empty()));
        }
        Claim::Count { count, is_exact, test } => {
            let passing = passing(stage, test)?;
            let found = passing.len() as u64;
            (
                found == *count || (found > *count && !is_exact),
                describe_count(stage, &passing, test),
            )
        }
        Claim::Committed(value) => committed(stage, value)?,
        Claim::Chosen(value) => chosen(stage, value.as_deref())?,
        Claim::Violation(property) => violation(stage, *property),
        Claim::ClientWaits => client_waits(stage)?,
        Claim::Answer(wanted) => answer(stage, wanted)?,
    };
    Ok((is_true != *is_wanted).then_some(fact))
}

pub(super) fn health_word(health: Health) -> &'static str {
    match health {
        Health::Up => "running",
        Health::Down => "down",
        Health::Paused => "paused",
    }
}

/// A denial of something misspelt would always hold, so it is refused.
fn check_sense(stage: &Stage<'_>, nodes: &[NodeId], test: &NodeTest) -> Result<(), String> {
    match test {
        NodeTest::Log(entries) => {
            let is_plain = |it: &&String| it.parse::<u64>().is_ok() || is_same_name(it, NO_OP);
            let mut commands = entries.iter().filter(|entry| !is_plain(entry));
            commands.try_for_each(|command| check_requested(stage, command))
        }
        NodeTest::Field { value, .. } if is_written_as(stage, Value::Nothing, value) => Ok(()),
        NodeTest::Field { id, value, .. } => {
            if stage.cast.vocabulary.ballots.as_ref().is_some_and(|it| it.accepted_value == *id) {
                return check_requested(stage, value);
            }
            let kind_instead = |node: &NodeId| match field(&stage.world().node_view(*node), id) {
                Value::Number(_) => (!is_decimal(value)).then_some("a number"),
                Value::Node(_) => named_node(stage, value).is_none().then_some("a node"),
                Value::Nothing | Value::Span(_) | Value::Word(_) | Value::Label(_) => None,
            };
            match nodes.iter().find_map(kind_instead) {
                Some(kind) => Err(format!("{id} is {kind}, which {} is not", quoted(value))),
                None => Ok(()),
            }
        }
        NodeTest::Role(_) | NodeTest::Health(_) => Ok(()),
    }
}

fn named_node(stage: &Stage<'_>, name: &str) -> Option<NodeId> {
    stage.cast.node(name).or_else(|| is_same_name(name, "the leader").then(|| stage.leader())?)
}

fn passing(stage: &mut Stage<'_>, test: &NodeTest) -> Result<Vec<NodeId>, String> {
    let nodes = Vec::from_iter(stage.cast.nodes());
    let findings = nodes.iter().zip(test_all(stage, &nodes, test)?);
    Ok(findings.filter(|(_, (passes, _))| *passes).map(|(node, _)| *node).collect())
}

fn describe_count(stage: &Stage<'_>, passing: &[NodeId], test: &NodeTest) -> String {
    let names = stage.cast.names_of(passing);
    match (test, names.len()) {
        (NodeTest::Role(role), count) => {
            let role = stage.cast.about().roles[usize::from(*role)].id;
            let subject =
                if count == 0 { "no node is".to_owned() } else { list_with(&names, "is", "are") };
            [&subject, " ", role].concat()
        }
        (_, 0) => "this is true of no node".to_owned(),
        (_, count) => format!("this is true of {count}: {}", list(&names)),
    }
}

fn test_all(
    stage: &mut Stage<'_>,
    nodes: &[NodeId],
    test: &NodeTest,
) -> Result<Vec<Finding>, String> {
    let peers = if let NodeTest::Field { of, .. } = test { stage.nodes(of)? } else { Vec::new() };
    let mut findings = Vec::new();
    for &node in nodes {
        let (name, health) = (stage.cast.name(node), stage.world().condition(node));
        let (passes, fact) = match test {
            NodeTest::Health(wanted) => (health == *wanted, ["is ", health_word(health)].concat()),
            NodeTest::Role(_) if health == Health::Down => (false, "is down".to_owned()),
            NodeTest::Role(role) => {
                let view = stage.world().node_view(node);
                (view.role == *role, ["is ", stage.role(&view)].concat())
            }
            NodeTest::Log(wanted) => has_log(&log_of(stage, node)?, wanted),
            NodeTest::Field { id, value, .. } => has_field(stage, node, id, &peers, value),
        };
        findings.push((passes, [name, " ", stage.cast.phrase_for(&fact)].concat()));
    }
    Ok(findings)
}

/// The entries of a node's log, and how many before them a snapshot has replaced.
pub(super) fn log_of(stage: &mut Stage<'_>, node: NodeId) -> Result<(Vec<StripCell>, u64), String> {
    let (view, full) = (stage.world().node_view(node), stage.world().full_strip(node));
    let length = view.strip_before + view.strip.len() as u64;
    let cells = if full.is_empty() { view.strip } else { full };
    stage.spend(cells.len() / 4)?;
    let replaced = length.saturating_sub(cells.len() as u64);
    Ok((cells, replaced))
}

fn has_log((cells, replaced): &(Vec<StripCell>, u64), wanted: &[String]) -> Finding {
    let command = |cell: &StripCell| match cell.text.as_str() {
        "–" => NO_OP.to_owned(),
        text => text.to_owned(),
    };
    let is_meant = |(cell, word): (&StripCell, &String)| {
        *word == cell.hue.to_string() || is_same_name(word, &command(cell))
    };
    let passes = cells.len() == wanted.len() && cells.iter().zip(wanted).all(is_meant);
    let by_terms = wanted.iter().all(|word| word.parse::<u64>().is_ok());
    let entry = |cell: &StripCell| if by_terms { cell.hue.to_string() } else { command(cell) };
    let log = match Vec::from_iter(cells.iter().map(entry)) {
        entries if entries.is_empty() => "has an empty log".to_owned(),
        entries => ["has log ", &entries.join(" ")].concat(),
    };
    (passes, if *replaced > 0 { log + " after its snapshot" } else { log })
}

fn has_field(stage: &Stage<'_>, node: NodeId, id: &str, peers: &[NodeId], wanted: &str) -> Finding {
    let mut fields = stage.world().node_view(node).fields;
    fields.retain(|field| field.id == id);
    let is_about = |peer: Option<NodeId>| {
        fields
            .iter()
            .filter(move |field| peer.is_none() || field.of == peer)
            .map(|field| field.value)
    };
    let has_it = |peer| is_about(peer).any(|value| is_written_as(stage, value, wanted));
    let passes = match peers {
        [] if fields.iter().any(|field| field.of.is_some()) => {
            fields.iter().all(|field| has_it(field.of))
        }
        [] => has_it(None) || (fields.is_empty() && is_written_as(stage, Value::Nothing, wanted)),
        peers => peers.iter().all(|peer| has_it(Some(*peer))),
    };
    let described = fields.iter().map(|field| match field.of {
        Some(peer) => [&stage.written(field.value), " for ", stage.cast.name(peer)].concat(),
        None => stage.written(field.value),
    });
    let (values, id) = (list(&Vec::from_iter(described)), id.replace('-', " "));
    (passes, if values.is_empty() { format!("has no {id}") } else { format!("has {id} {values}") })
}

/// Parsing the text as a float would add 18 kB to the page's player of scripts.
fn is_decimal(text: &str) -> bool {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text).replacen('.', "", 1);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_written_as(stage: &Stage<'_>, value: Value, wanted: &str) -> bool {
    match value {
        Value::Nothing => ["none", "nothing", "nobody"].iter().any(|it| is_same_name(it, wanted)),
        Value::Node(node) => named_node(stage, wanted) == Some(node),
        Value::Span(span) => stage.cast.lab.span(wanted) == Some(span),
        Value::Word(word) => is_same_name(word, wanted),
        // The commas of the script's line are gone.
        Value::Label(label) => {
            let letters = |text: &str| text.replace([' ', ','], "");
            letters(label.as_str()) == letters(wanted)
        }
        Value::Number(number) => wanted.parse() == Ok(number),
    }
}

fn check_requested(stage: &Stage<'_>, value: &str) -> Result<(), String> {
    if stage.labels.iter().any(|label| label == value) {
        return Ok(());
    }
    let known = Vec::from_iter(stage.labels.iter().map(String::as_str));
    let known = match known.is_empty() {
        true => String::new(),
        false => ["; the script has ", &stage.cast.lab.nearest_first(value, &known)].concat(),
    };
    Err(format!("no line requests {}{known}", quoted(value)))
}

fn committed(stage: &mut Stage<'_>, value: &str) -> Result<Finding, String> {
    let (mut holders, mut knowers, mut has_snapshot) = (Vec::new(), Vec::new(), false);
    let write = value.split_once('=').and_then(|(key, it)| Some((key, it.parse::<u64>().ok()?)));
    let shown = write.map_or(value.to_owned(), |(key, number)| format!("{key}={number}"));
    for node in stage.cast.nodes() {
        let (mut cells, replaced) = log_of(stage, node)?;
        cells.retain(|cell| cell.text.as_str() == shown);
        holders.extend((!cells.is_empty()).then_some(stage.cast.name(node)));
        let knows = cells.iter().any(|cell| cell.state == CellState::Settled);
        knowers.extend(knows.then_some(stage.cast.name(node)));
        has_snapshot |= replaced > 0;
    }
    if !knowers.is_empty() {
        return Ok((
            true,
            format!("{value} is committed, as {}", list_with(&knowers, "knows", "know")),
        ));
    }
    if holders.is_empty() {
        check_requested(stage, value)?;
        if write.is_none() {
            return Err("name a whole write, as in “x=1 is committed”".to_owned());
        }
    }
    if has_snapshot {
        return Err(format!(
            "{value} may be in a snapshot, so the logs cannot tell; check a field"
        ));
    }
    let reason = match holders.len() {
        0 => ["no server has it", &refusal(stage, 0).unwrap_or_default()].concat(),
        count if 2 * count <= stage.cast.names.len() => {
            let (have, all) = (list_with(&holders, "has", "have"), stage.cast.names.len());
            format!("only {have} it, {count} of {all} servers")
        }
        _ => format!("{} it, but no commit index covers it", list_with(&holders, "has", "have")),
    };
    Ok((false, format!("{value} is not committed: {reason}")))
}

fn chosen(stage: &mut Stage<'_>, value: Option<&str>) -> Result<Finding, String> {
    stage.spend(stage.ballots.count().pow(2) / 16)?;
    let (support, needed) = (stage.ballots.support(), ballots::quorum(stage.cast, stage.world()));
    let chosen = support.iter().filter(|(_, acceptors)| acceptors.len() >= needed);
    let chosen = Vec::from_iter(chosen.map(|(value, _)| stage.written(*value)));
    let mut fact = match chosen.is_empty() {
        true => "nothing is chosen".to_owned(),
        false => list_with(&chosen, "is chosen", "are chosen"),
    };
    let Some(value) = value else { return Ok((!chosen.is_empty(), fact)) };
    let is_chosen = chosen.iter().any(|it| it == value);
    match support.iter().find(|(known, _)| stage.written(*known) == value) {
        Some(_) if is_chosen => {}
        Some((_, acceptors)) => {
            let have = list_with(&stage.cast.names_of(acceptors), "has", "have");
            fact += &format!("; only {have} accepted {value} in one ballot, and it needs {needed}");
        }
        None => {
            check_requested(stage, value)?;
            fact += &format!("; no acceptor has accepted {value}");
        }
    }
    Ok((is_chosen, fact))
}

fn violation(stage: &Stage<'_>, property: Option<u8>) -> Finding {
    let id = |property: &u8| stage.cast.about().properties[usize::from(*property)].id;
    let is_true = stage.violations.iter().any(|broken| property.is_none_or(|it| it == *broken));
    match Vec::from_iter(stage.violations.iter().map(id)) {
        ids if ids.is_empty() => (is_true, "no property is violated".to_owned()),
        ids => (is_true, list_with(&ids, "is violated", "are violated")),
    }
}

fn is_heard(record: &Record) -> bool {
    record.kind() == EventKind::Answer && record.answer_fate() == AnswerFate::Heard
}

/// Reading the whole log is quick, so it counts for little.
fn spend_on_log(stage: &mut Stage<'_>) -> Result<(), String> {
    stage.spend(stage.run.log().len() as usize / 64)
}

fn client_waits(stage: &mut Stage<'_>) -> Result<Finding, String> {
    spend_on_log(stage)?;
    let is_asked =
        |it: &&Record| it.kind() == EventKind::Request && it.request_fate() != RequestFate::Late;
    let events = || stage.run.log().iter_from(0);
    let (asked, answered) =
        (events().filter(is_asked).count(), events().filter(|it| is_heard(it)).count());
    Ok((asked > answered, format!("{answered} of {asked} requests are answered")))
}

/// The last answer that a client has heard: its event, and its record.
fn last_answer<'s>(stage: &'s Stage<'_>) -> Option<(u32, &'s Record)> {
    (0..).zip(stage.run.log().iter_from(0)).filter(|(_, record)| is_heard(record)).last()
}

/// The end of a sentence, if the last request was refused in this event or later.
pub(super) fn refusal(stage: &Stage<'_>, since: u32) -> Option<String> {
    let (node, answer) = refused(stage, since)?;
    Some(format!(", and {node} has refused a request ({answer})"))
}

/// The node that has refused the last request in this event or later, and its answer.
pub(super) fn refused<'s>(stage: &'s Stage<'_>, since: u32) -> Option<(&'s str, &'static str)> {
    let (_, record) = last_answer(stage).filter(|(event, _)| *event >= since)?;
    let kind = stage.cast.about().answers[usize::from(record.subkind())];
    let node = stage.cast.name(record.node_id()?);
    (!kind.done).then_some((node, kind.id))
}

fn answer(stage: &mut Stage<'_>, wanted: &str) -> Result<Finding, String> {
    spend_on_log(stage)?;
    let Some((event, record)) = last_answer(stage) else {
        return Ok((false, "no client has an answer".to_owned()));
    };
    let kind = stage.cast.about().answers[usize::from(record.subkind())].id;
    let value = stage.run.log().returned(event);
    let is_meant = is_same_name(kind, wanted) || is_written_as(stage, value, wanted);
    Ok(match value {
        Value::Nothing => (is_meant, format!("the last answer is {kind}")),
        value => (is_meant, format!("the last answer is {kind}, with {}", stage.written(value))),
    })
}
