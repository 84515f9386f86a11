//! A Chord ring that is small enough for pencil and paper, and a lookup in it.
//!
//! The protocol hashes nodes and keys to 16 bits. A problem turns that ring and keeps the top six
//! bits, as in the figures of the paper. It is used only if the rounding changes no comparison
//! that matters for its answer.

use super::run_values::{as_node, key_ring, missing, notes, value, values};
use super::writing::{node, with_commas};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::text;
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde_json::json;

pub(super) const BITS: usize = 6;
const IDS: u64 = 1 << BITS;
const POSITIONS: u64 = 1 << 16;
const POSITIONS_PER_ID: u64 = POSITIONS / IDS;
/// How many turns are tried with one run.
const TURNS_MAX: usize = 8;
/// When the lookup begins, and how long it takes to ask one node.
pub(super) const LOOKUP_MS: u64 = 10;
pub(super) const HOP_MS: u64 = 20;

pub(super) struct Ring {
    pub(super) key: u64,
    /// The identifier of each node.
    pub(super) ids: Vec<u64>,
    /// The node that looks up the key, the nodes that it asks, and the owner of the key.
    pub(super) route: Vec<usize>,
    positions: Vec<u64>,
    run: HeadlessRun,
}

impl Ring {
    pub(super) fn draw(random: &mut Random) -> Result<Option<(Self, Script)>, Error> {
        let count = 9 + random.index(4);
        let (origin, key) = (random.index(count), random.between(0, IDS - 1));
        // With a single successor, a lookup uses nothing but the finger tables.
        let config = json!({ "nodes": count, "successors": 1, "stabilize_ms": 60_000 });
        let mut script = Script::new("dht", config)?;
        script.request(LOOKUP_MS, node(origin), json!({ "find": format!("K{key}") }));
        let run = script.play(LOOKUP_MS + HOP_MS * BITS as u64)?;
        let figure = key_ring(&run)?;
        let hash = figure.keys.first().ok_or_else(|| missing("the key"))?.position;
        let hashes: Vec<u64> = figure.seats.iter().map(|(_, position)| *position).collect();
        let turned = (0..TURNS_MAX).find_map(|_| turn(random, &hashes, hash, key));
        let Some((positions, ids)) = turned else { return Ok(None) };
        let mut route = vec![origin];
        for note in notes(&run, "asks") {
            route.push(as_node(note.value("next"))?);
        }
        route.push(as_node(value(&run, origin, "owner"))?);
        script.name_nodes(count, |index| text!("problem-chord-node", id = ids[index]));
        Ok(Some((Self { key, ids, route, positions, run }, script)))
    }

    /// Where a finger of a node starts. The first finger has the bit 0.
    pub(super) fn start(&self, of: usize, bit: usize) -> u64 {
        (self.ids[of] + (1 << bit)) % IDS
    }

    /// Whether one node is at least as far from another as its finger starts, before rounding.
    fn reaches(&self, from: usize, to: usize, bit: usize) -> bool {
        (self.positions[to] + POSITIONS - self.positions[from]) % POSITIONS
            >= POSITIONS_PER_ID << bit
    }

    /// Whether no node is rounded up to the start of one of this node's fingers.
    pub(super) fn is_exact_for(&self, of: usize) -> bool {
        (0..BITS).all(|bit| {
            let at_start = self.ids.iter().position(|id| *id == self.start(of, bit));
            at_start.is_none_or(|other| self.reaches(of, other, bit))
        })
    }

    /// The finger table of a node in the run. The node lists each finger once, the nearest first.
    pub(super) fn fingers(&self, of: usize) -> Result<Vec<usize>, Error> {
        let listed = values(&self.run, of, "finger").into_iter().map(as_node);
        let listed = listed.collect::<Result<Vec<_>, _>>()?;
        let entry = |bit| listed.iter().copied().find(|finger| self.reaches(of, *finger, bit));
        (0..BITS).map(|bit| entry(bit).ok_or_else(|| missing("a finger"))).collect()
    }

    pub(super) fn ids_of(&self, nodes: &[usize]) -> Vec<u64> {
        nodes.iter().map(|index| self.ids[*index]).collect()
    }

    pub(super) fn sorted_ids(&self) -> Vec<u64> {
        (0..IDS).filter(|id| self.ids.contains(id)).collect()
    }

    pub(super) fn statement(&self) -> String {
        text!(
            "problem-chord-statement",
            count = self.ids.len(),
            ids = with_commas(self.sorted_ids())
        )
    }
}

/// Turns the ring so that a key such as K54 has the identifier 54. Returns the positions and the
/// identifiers of the nodes, unless an identifier is used twice.
fn turn(
    random: &mut Random,
    hashes: &[u64],
    key_hash: u64,
    key: u64,
) -> Option<(Vec<u64>, Vec<u64>)> {
    let by =
        POSITIONS - key_hash + key * POSITIONS_PER_ID + random.between(0, POSITIONS_PER_ID - 1);
    let positions: Vec<u64> = hashes.iter().map(|hash| (hash + by) % POSITIONS).collect();
    let ids: Vec<u64> = positions.iter().map(|position| position / POSITIONS_PER_ID).collect();
    let collide =
        (0..ids.len()).any(|index| ids[index] == key || ids[..index].contains(&ids[index]));
    (!collide).then_some((positions, ids))
}
