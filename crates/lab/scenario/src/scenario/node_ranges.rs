//! Ranges such as `n1..n50000` in the partitions of a swarm. They exist only in its JSON, which
//! would otherwise be too long for a link or a file.

use crate::{Error, Input, Scenario};
use faultline_kernel::NodeId;
use faultline_sim::Party;
use serde_json::Value;

/// How many nodes all partitions of a swarm may name together.
pub const CUT_NODES_MAX: usize = 4_000_000;
/// Fewer nodes in a row than these are written one by one.
const RANGE_NODES_MIN: usize = 20;

/// How many nodes the partitions among these inputs name.
pub fn cut_nodes<'a>(inputs: impl Iterator<Item = &'a Input>) -> usize {
    let named = |input: &Input| match input {
        Input::Cut { groups } => groups.iter().map(Vec::len).sum(),
        _ => 0,
    };
    inputs.map(named).sum()
}

pub(super) fn check_count(count: usize) -> Result<(), Error> {
    if count <= CUT_NODES_MAX {
        return Ok(());
    }
    let message = format!("the partitions name more than {CUT_NODES_MAX} nodes together");
    Err(Error::new(message).within("inputs"))
}

/// The JSON of a swarm with ranges; `None` for a scenario that needs none.
pub(super) fn write(scenario: &Scenario) -> Option<String> {
    let inputs = scenario.inputs.iter().map(|scheduled| &scheduled.input);
    if !scenario.is_swarm() || cut_nodes(inputs) < RANGE_NODES_MIN {
        return None;
    }
    let mut bare = scenario.clone();
    let mut written = Vec::new();
    for (index, scheduled) in bare.inputs.iter_mut().enumerate() {
        if let Input::Cut { groups } = &mut scheduled.input {
            written.push((index, groups.drain(..).map(|group| write_group(&group)).collect()));
        }
    }
    let mut value: Value = serde_json::from_str(&bare.to_json()).expect("it was just written");
    for (index, groups) in written {
        value["inputs"][index]["groups"] = Value::Array(groups);
    }
    Some(value.to_string())
}

fn write_group(group: &[Party]) -> Value {
    let is_next = |one: &Party, next: &Party| match (one, next) {
        (Party::Node(one), Party::Node(next)) => one.0.checked_add(1) == Some(next.0),
        _ => false,
    };
    let mut names = Vec::new();
    for row in group.chunk_by(is_next) {
        match row {
            [first, .., last] if row.len() >= RANGE_NODES_MIN => {
                names.push(Value::String(format!("{first}..{last}")));
            }
            _ => names.extend(row.iter().map(|party| Value::String(party.to_string()))),
        }
    }
    Value::Array(names)
}

/// Reads a swarm, without checking it. Each range is read as its first node and then filled in, so
/// that no text is made for each of its nodes.
pub(super) fn read(written: &Value) -> Result<Scenario, Error> {
    let mut bare = written.clone();
    let cuts = items(bare.get_mut("inputs")).filter(|input| input["do"] == "cut");
    let groups = cuts.flat_map(|cut| items(cut.get_mut("groups")));
    for name in groups.flat_map(|group| items(Some(group))) {
        if let Some([first, _]) = range_of(name) {
            *name = Value::String(first.to_string());
        }
    }
    let mut scenario: Scenario = crate::base::read_json::read(&bare)?;
    let mut count = 0_usize;
    for (index, scheduled) in scenario.inputs.iter_mut().enumerate() {
        let Input::Cut { groups } = &mut scheduled.input else { continue };
        for (side, group) in groups.iter_mut().enumerate() {
            let names = &written["inputs"][index]["groups"][side];
            for (position, party) in std::mem::take(group).into_iter().enumerate() {
                group.push(party);
                if let Some([first, last]) = range_of(&names[position]) {
                    count = count.saturating_add(last.index() - first.index());
                    check_count(count)?;
                    group.extend((first.0..last.0).map(|before| Party::Node(NodeId(before + 1))));
                }
            }
        }
    }
    Ok(scenario)
}

fn items(list: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    list.and_then(Value::as_array_mut).into_iter().flatten()
}

/// The first and the last node of a range.
fn range_of(name: &Value) -> Option<[NodeId; 2]> {
    let (first, last) = name.as_str()?.split_once("..")?;
    let (first, last) = (NodeId::parse(first)?, NodeId::parse(last)?);
    (first <= last).then_some([first, last])
}
