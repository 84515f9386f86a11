//! Chord: the finger table of a node, and the route of a lookup (Stoica and others 2001 §4.3).

use super::chord_ring::{BITS, HOP_MS, LOOKUP_MS, Ring};
use super::writing::{arrow, node, step, with_commas};
use crate::problem::answer::Requirement;
use crate::problem::random::Random;
use crate::problem::texts::{list, text};
use crate::problem::{Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde_json::json;

pub(super) const FINGERS: Kind = Kind {
    id: "chord-fingers",
    version: 1,
    protocol: "dht",
    concepts: &["distributed-hash-table"],
    generate: fingers,
};

pub(super) const LOOKUP: Kind = Kind {
    id: "chord-lookup",
    version: 1,
    protocol: "dht",
    concepts: &["distributed-hash-table", "peer-to-peer"],
    generate: lookup,
};

fn fingers(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some((ring, mut script)) = Ring::draw(random)? else { return Ok(None) };
    let origin = ring.route[0];
    let (id, fingers) = (ring.ids[origin], ring.fingers(origin)?);
    let mut distinct = fingers.clone();
    distinct.dedup();
    // The picture shows the fingers of a node only while it asks one of them.
    if !ring.is_exact_for(origin) || distinct.len() < 3 || ring.route.len() < 3 {
        return Ok(None);
    }
    let starts = list((0..BITS).map(|bit| ring.start(origin, bit)));
    let rule =
        step!(script, 1, "problem-chord-fingers-rule", [node(origin)], id = id, starts = starts);
    for (at_ms, finger) in (2..).zip(&distinct) {
        let bits: Vec<usize> = (0..BITS).filter(|bit| fingers[*bit] == *finger).collect();
        step!(
            script,
            at_ms,
            "problem-chord-fingers-entry",
            [node(*finger)],
            count = bits.len(),
            entries = list(bits.iter().map(|bit| bit + 1)),
            starts = list(bits.iter().map(|bit| ring.start(origin, *bit))),
            finger = ring.ids[*finger],
        );
    }
    let table = ring.ids_of(&fingers);
    step!(
        script,
        LOOKUP_MS + 1,
        "problem-chord-fingers-result",
        distinct.iter().copied().map(node),
        id = id,
        table = with_commas(&table),
        key = ring.key,
        next = ring.ids[ring.route[1]],
    );
    Ok(Some(Problem {
        statement: ring.statement(),
        given: Vec::new(),
        question: text!("problem-chord-fingers-question", id = id),
        instance: json!({ "nodes": ring.sorted_ids(), "node": id }),
        parts: vec![Part::vector(&table)],
        explanation: rule,
        solution: script.scenario()?,
    }))
}

fn lookup(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some((ring, mut script)) = Ring::draw(random)? else { return Ok(None) };
    let (route, ids) = (&ring.route, ring.ids_of(&ring.route));
    let hops = route.len() - 2;
    // Textbooks differ on whether a node looks up a key that it owns itself.
    let is_own = route[0] == route[hops + 1];
    if hops < 2 || is_own || !route[..hops].iter().all(|index| ring.is_exact_for(*index)) {
        return Ok(None);
    }
    let mut sentences = Vec::new();
    for hop in 0..=hops {
        sentences.push(step!(
            script,
            LOOKUP_MS + HOP_MS * hop as u64 + 1,
            if hop < hops { "problem-chord-lookup-hop" } else { "problem-chord-lookup-owner" },
            [arrow(route[hop], route[hop + 1])],
            id = ids[hop],
            next = ids[hop + 1],
            key = ring.key,
            table = with_commas(ring.ids_of(&ring.fingers(route[hop])?)),
            route = with_commas(&ids),
        ));
    }
    let item = |id: u64| Item::new(id, text!("problem-chord-node", id = id));
    let part = Part::order(ring.sorted_ids().into_iter().map(item).collect(), &ids);
    Ok(Some(Problem {
        statement: [ring.statement(), text!("problem-chord-lookup-statement")].join("\n\n"),
        given: Vec::new(),
        question: text!("problem-chord-lookup-question", id = ids[0], key = ring.key),
        instance: json!({ "nodes": ring.sorted_ids(), "node": ids[0], "key": ring.key }),
        parts: vec![part.requiring(Requirement::StartsWith(ids[0].to_string()))],
        explanation: sentences.join(" "),
        solution: script.scenario()?,
    }))
}
