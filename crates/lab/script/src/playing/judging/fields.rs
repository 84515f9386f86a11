//! Checks the fields of nodes. A field that a node lacks, or has lost in a crash, has no value.

use super::{Finding, Stage, unrequested};
use crate::base::wording::{list, quoted};
use crate::reading::cast::Who;
use crate::reading::node_tests::FieldTest;
use crate::reading::values::{ListTest, Wanted, tokens};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{NodeId, Value};

const NO_LEADER: &str = "there is no leader at this point";

/// Why a test of these nodes cannot be checked now.
pub(super) fn doubt(stage: &Stage<'_>, nodes: &[Who], test: &FieldTest) -> Option<String> {
    let FieldTest { id, of, readings } = test;
    if of.contains(&Who::Leader) && stage.leader().is_none() {
        return Some(NO_LEADER.to_owned());
    }
    if let [Who::Node(node)] = nodes
        && of == nodes
        && stage.world().whole_field(*node, id).iter().all(|value| value.of != Some(*node))
    {
        return Some(format!("{} has {id} only for other nodes", stage.cast.name(*node)));
    }
    let reason = doubt_about_value(stage, readings)?;
    // A value that no request has brought can be one that a node starts with.
    let is_held = stage.cast.nodes().any(|node| has_value(stage, node, test, &[], true).0);
    (!is_held).then_some(reason)
}

/// Why none of the readings of a value makes sense in this run.
pub(super) fn doubt_about_value(stage: &Stage<'_>, readings: &[Wanted]) -> Option<String> {
    let doubt = |wanted: &Wanted| match wanted {
        Wanted::Node(Who::Leader) if stage.leader().is_none() => Some(NO_LEADER.to_owned()),
        Wanted::Text(text) => unrequested(stage, text, &stage.texts),
        Wanted::Letters(text) => {
            let is_new = |letter: &char| stage.texts.iter().all(|known| !known.contains(*letter));
            let new = letters(text).chars().find(is_new)?;
            Some(["no line requests a text with ", &quoted(&new.to_string())].concat())
        }
        Wanted::List(items, _) => {
            let is_amount = |item: &&String| {
                let number = item.strip_prefix('+').map(|rest| rest.trim_end_matches('%'));
                number.is_some_and(|number| stage.labels.iter().any(|label| label == number))
            };
            let mut texts = items.iter().filter(|item| !is_amount(item));
            texts.find_map(|text| unrequested(stage, text, &stage.texts))
        }
        _ => None,
    };
    readings.iter().map(doubt).collect::<Option<Vec<String>>>()?.pop()
}

/// Whether a node has the value for these peers, or without any for all that it has values for.
pub(super) fn has_value(
    stage: &Stage<'_>,
    node: NodeId,
    test: &FieldTest,
    peers: &[NodeId],
    is_one_enough: bool,
) -> Finding {
    let mut values = stage.world().whole_field(node, test.id);
    let mut about = Vec::from_iter(peers.iter().copied().map(Some));
    if about.is_empty() {
        about.extend(values.iter().map(|value| value.of));
        about.extend(values.is_empty().then_some(None));
        about.dedup();
    } else {
        values.retain(|value| about.contains(&value.of));
        about.retain(|peer| *peer != Some(node) || values.iter().any(|it| it.of == *peer));
    }
    let has_it = |peer: &Option<NodeId>| {
        let values = values.iter().filter(|value| value.of == *peer);
        is_among(stage, &test.readings, &Vec::from_iter(values.map(|value| &value.parts[..])))
    };
    let passes = about.iter().any(has_it) && (is_one_enough || about.iter().all(has_it));
    let describe = |value| described(stage, value);
    let (all, id) = (list(&Vec::from_iter(values.iter().map(describe))), test.id.replace('-', " "));
    (passes, if all.is_empty() { format!("has no {id}") } else { format!("has {id} {all}") })
}

/// Whether a value, in any of its readings, is among those of a field.
pub(super) fn is_among(stage: &Stage<'_>, readings: &[Wanted], values: &[&[Value]]) -> bool {
    let has = |value: Value| values.contains(&&[value][..]);
    let texts = || values.iter().filter(|it| !it.is_empty()).map(|parts| written(stage, parts));
    readings.iter().any(|wanted| match wanted {
        Wanted::Nothing => values.iter().all(|parts| parts.is_empty()),
        Wanted::Node(Who::Node(node)) => has(Value::Node(*node)),
        Wanted::Node(_) => stage.leader().is_some_and(|leader| has(Value::Node(leader))),
        Wanted::Nodes { parts, is_ordered: true } => values.contains(&&parts[..]),
        Wanted::Nodes { parts, .. } => values.iter().any(|value| has_same_groups(parts, value)),
        Wanted::Span(span) => has(Value::Span(*span)),
        // A negative number is below every upper bound.
        Wanted::Within(bounds) => texts().any(|text| match text.strip_prefix('-') {
            Some(_) => *bounds.start() == 0 && *bounds.end() < u64::MAX,
            None => text.parse::<u64>().is_ok_and(|number| bounds.contains(&number)),
        }),
        Wanted::Word(word) => texts().any(|text| text == *word),
        Wanted::Text(wanted) => texts().any(|text| text == *wanted),
        Wanted::Letters(wanted) => texts().any(|text| letters(&text) == letters(wanted)),
        Wanted::Values(all) => all.iter().all(|one| texts().any(|text| tokens(&text) == *one)),
        Wanted::List(items, ListTest::Is) => texts().eq(items.iter().cloned()),
        Wanted::List(items, ListTest::HasAny) => texts().any(|text| items.contains(&text)),
        Wanted::List(items, ListTest::Has | ListTest::HasInOrder) => {
            let mut rest = texts();
            items.iter().all(|item| rest.any(|text| text == *item))
        }
    })
}

/// The commas and the exact spaces of a script's line are gone when it is read.
fn letters(text: &str) -> String {
    text.replace([' ', ','], "")
}

/// Whether two lists differ only in the order of the nodes between their signs.
fn has_same_groups(wanted: &[Value], actual: &[Value]) -> bool {
    let is_sign = |part: &Value| matches!(part, Value::Word(_));
    let mut groups = wanted.split_inclusive(is_sign).zip(actual.split_inclusive(is_sign));
    wanted.len() == actual.len()
        && groups.all(|(wanted, actual)| actual.iter().all(|part| wanted.contains(part)))
}

pub(super) fn written(stage: &Stage<'_>, parts: &[Value]) -> String {
    let Some(first) = parts.first() else { return stage.written(Value::Nothing) };
    let separator = if matches!(first, Value::Label(_)) { "" } else { " " };
    Vec::from_iter(parts.iter().map(|part| stage.written(*part))).join(separator)
}

/// A value with the peer that it is about.
pub(super) fn described(stage: &Stage<'_>, value: &WholeValue) -> String {
    match value.of {
        Some(peer) => [&written(stage, &value.parts), " for ", stage.cast.name(peer)].concat(),
        None => written(stage, &value.parts),
    }
}

/// Whether a node is named in a field that only one node has.
pub(super) fn is_listed(stage: &Stage<'_>, node: NodeId, id: &str) -> Finding {
    let mut values = stage.cast.nodes().flat_map(|owner| stage.world().whole_field(owner, id));
    let Some(WholeValue { parts, .. }) = values.next() else {
        return (false, format!("is not among the {id}"));
    };
    let is_listed = parts.contains(&Value::Node(node));
    let verb = if is_listed { "is" } else { "is not" };
    (is_listed, format!("{verb} among the {id} {}", written(stage, &parts)))
}

/// Whether a field has the latest request so many times.
pub(super) fn has_request(stage: &Stage<'_>, node: NodeId, id: &str, wanted: u64) -> Finding {
    let (values, latest) = (stage.world().whole_field(node, id), stage.past.requests.last());
    let count = values.iter().filter(|value| Some(&value.parts) == latest).count() as u64;
    let times = if count == 1 { "once".to_owned() } else { format!("{count} times") };
    (count == wanted, format!("has the latest request {times} among its {}", id.replace('-', " ")))
}
