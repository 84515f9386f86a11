//! The two entries that contradict each other where a property of a log broke.

use crate::run::scenario_run::{ScenarioRun, indexed_strip};
use faultline_kernel::{NodeId, ShortText, Value};
use faultline_scenario::words;

/// How many events are replayed to see the logs as they were.
const REPLAYED_MAX: u32 = 50_000;
/// How an entry is written that no client asked for.
const NO_OP: &str = "–";

/// Different entries of two nodes at the same index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ContradictingEntries {
    pub(crate) index: u64,
    pub(crate) nodes: [NodeId; 2],
    pub(crate) entries: [ShortText; 2],
}

impl ContradictingEntries {
    /// Those that a violation is about; `None` if it is about something else.
    pub fn at(play: &ScenarioRun, violation: u32) -> Option<Self> {
        let log = play.run.log();
        let record = log.get(violation)?;
        // Only protocols with logs say what the number of a violation means: an index.
        let about = play.protocol.about;
        let property = about.properties[usize::from(record.subkind())].id;
        words::id(&[about.id, "property", property, "event"])?;
        let args = log.note(record)?.args;
        let (Value::Number(index), Value::Node(other)) = (args[0], args[1]) else { return None };
        let nodes = [record.node_id()?, other];
        let entries = play.run.with_world_at(violation + 1, REPLAYED_MAX, |world| {
            nodes.map(|node| {
                let (first, cells) = indexed_strip(world, node);
                let place = usize::try_from(index.checked_sub(first)?).ok()?;
                cells.get(place).map(|cell| cell.text)
            })
        });
        let [one, other] = entries?;
        let entries = [one?, other?];
        (entries[0] != entries[1]).then_some(Self { index, nodes, entries })
    }

    /// Whether one of them is a no-op: then no client has lost anything.
    pub fn involve_no_op(&self) -> bool {
        self.entries.iter().any(|entry| entry.as_str() == NO_OP)
    }
}
