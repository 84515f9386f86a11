//! Positions as scenarios and links store them, so that a new note moves nothing.
//!
//! `after`, `events` and a link's `e` count events as release 0.1 did: without the kinds of notes
//! that came later. Links that are made now count steps: `after_steps`, and `steps` in a moment. A
//! scenario has one counting for all its positions and its `check`.

use crate::Error;
use serde_json::{Map, Value};

/// How many kinds of notes each protocol had in its first release. Later ones stand after them in
/// the protocol's table. In a protocol that is not named here all notes count.
const COUNTED_NOTES: &str = "\
antientropy=13 balancer=9 bittorrent=13 blockchain=14 broadcast=16 byzantine=11 cache=13 \
chain=23 clocks=5 commit=28 crdt=8 detector=6 dht=14 dns=12 echo=3 election=13 fastpaxos=24 \
generals=6 globalsnapshot=9 leaderless=14 locks=17 mail=10 mapreduce=13 multicast=14 \
multipaxos=38 mutex=17 partitioning=10 paxos=25 pbft=26 primarybackup=19 pubsub=11 queue=18 \
raft=67 rpc=11 rumour=13 shop=24 supervision=14 swim=23 video=7";

/// The key under which a [`crate::Scenario`] itself holds its counting.
const COUNTING_KEY: &str = "counting";
/// The keys of positions when they count events, and when they count steps.
const INPUT_KEYS: [&str; 2] = ["after", "after_steps"];
const MOMENT_KEYS: [&str; 2] = ["events", "steps"];

/// The first kind of note that positions do not count in this protocol.
pub(crate) fn first_late_note(protocol: &str) -> Option<u8> {
    let mut rows = COUNTED_NOTES.split(' ').filter_map(|row| row.split_once('='));
    rows.find(|(id, _)| *id == protocol)?.1.parse().ok()
}

/// Gives the positions in the JSON of a scenario that counts steps the keys of that counting.
pub fn write_step_keys(scenario: &mut Value) {
    let mut any = false;
    for_each_position(scenario, &mut |keys, [events, steps]| any |= rename(keys, events, steps));
    if let (true, Some(keys)) = (any, scenario.as_object_mut()) {
        keys.remove(COUNTING_KEY);
    }
}

/// The reverse; `None` if the scenario has none of these keys.
///
/// # Errors
/// If it has positions of both countings.
pub fn read_step_keys(scenario: &Value) -> Result<Option<Value>, Error> {
    let mut read = scenario.clone();
    let (mut has_events, mut has_steps) = (false, false);
    for_each_position(&mut read, &mut |keys, [events, steps]| {
        has_events |= keys.contains_key(events);
        has_steps |= rename(keys, steps, events);
    });
    if has_events && has_steps {
        return Err(Error::new(
            "some positions count events (after, events) and others steps (after_steps, steps); \
             a scenario has only one kind",
        ));
    }
    if let Some(keys) = read.as_object_mut() {
        keys.insert(COUNTING_KEY.to_owned(), "steps".into());
    }
    Ok(has_steps.then_some(read))
}

type Visit<'a> = dyn FnMut(&mut Map<String, Value>, [&str; 2]) + 'a;

/// Visits every input and every moment of a scenario and its branches.
fn for_each_position(scenario: &mut Value, visit: &mut Visit<'_>) {
    visit_branch(scenario, visit);
    let branches = scenario.get_mut("branches").and_then(Value::as_array_mut);
    branches.into_iter().flatten().for_each(|branch| visit_branch(branch, visit));
}

fn visit_branch(branch: &mut Value, visit: &mut Visit<'_>) {
    for key in ["at", "end", "moment"] {
        if let Some(moment) = branch.get_mut(key).and_then(Value::as_object_mut) {
            visit(moment, MOMENT_KEYS);
        }
    }
    let inputs = branch.get_mut("inputs").and_then(Value::as_array_mut).into_iter().flatten();
    inputs.filter_map(Value::as_object_mut).for_each(|input| visit(input, INPUT_KEYS));
}

/// Returns whether the key was there.
fn rename(keys: &mut Map<String, Value>, from: &str, to: &str) -> bool {
    let value = keys.remove(from);
    value.map(|value| keys.insert(to.to_owned(), value)).is_some()
}

#[cfg(test)]
mod tests;
