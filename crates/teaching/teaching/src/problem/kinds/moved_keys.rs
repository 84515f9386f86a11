//! Consistent hashing: which keys move when a server joins or leaves? (Karger and others 1997)

use super::run_values::{key_ring, missing, play_on, view};
use super::writing::{arrow, letter, node, row, step};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Part, Problem};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "moved-keys",
    version: 1,
    protocol: "partitioning",
    concepts: &["consistent-hashing", "sharding"],
    generate,
};

/// The protocol's hash function is fixed. So a variant asks about a sample of the keys, and turns
/// the ring, which it scales down to this many positions.
const POSITIONS: u64 = 1_000;
const KEYS: usize = 20;
const KEYS_ASKED: usize = 8;
/// When the ring is as the problem begins, when a server has joined, and when another has left.
const MOMENTS_MS: [u64; 3] = [60, 120, 180];

#[derive(Serialize)]
struct Instance {
    /// The positions of all servers, including the one that joins.
    servers: Vec<u64>,
    /// The number and the position of each key.
    keys: Vec<(usize, u64)>,
    joins: usize,
    leaves: usize,
}

/// The keys that one change moves, and between which servers.
struct Move {
    keys: Vec<usize>,
    from: usize,
    to: usize,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let count = 5 + random.index(3);
    let chosen = random.shuffled(0..count);
    let (joins, leaves) = (chosen[0], chosen[1]);
    let (keys, turn) = (random.sample(1..=KEYS, KEYS_ASKED), random.between(0, POSITIONS - 1));
    let config = json!({ "servers": count, "keys": KEYS, "rule": 1 });
    let mut script = Script::new(KIND.protocol, config)?;
    // The router is the first node. The server that will join has to leave beforehand.
    script.request(5, node(0), json!({ "remove": node(joins + 1) }));
    script.request(MOMENTS_MS[0] + 5, node(0), json!({ "add": node(joins + 1) }));
    script.request(MOMENTS_MS[1] + 5, node(0), json!({ "remove": node(leaves + 1) }));
    let mut run = script.play(0)?;
    let [first, joined, left] = MOMENTS_MS.map(|at_ms| owners(&mut run, at_ms, count));
    let (Some(join), Some(leave)) = (moved(&keys, &first, &joined), moved(&keys, &joined, &left))
    else {
        return Ok(None);
    };
    let ring = key_ring(&run)?;
    if ring.keys.len() != KEYS || ring.seats.len() != count {
        return Err(missing("the positions on the ring"));
    }
    let scaled = |position: u64| (position * POSITIONS / ring.size + turn) % POSITIONS;
    let instance = Instance {
        servers: ring.seats.iter().map(|(_, position)| scaled(*position)).collect(),
        keys: keys.iter().map(|key| (*key, scaled(ring.keys[key - 1].position))).collect(),
        joins,
        leaves,
    };
    let explanation = explain(&instance, &first, [&join, &leave], &mut script);
    let say = |id: &str| {
        text!(id, joins = name(joins), leaves = name(leaves), position = instance.servers[joins])
    };
    let item = |key: &usize| Item::new(key, key_name(*key));
    let some_keys = |right: &[usize]| Part::set(keys.iter().map(item).collect(), right);
    let staying = (0..count).filter(|it| *it != leaves).map(|it| Item::new(letter(it), name(it)));
    Ok(Some(Problem {
        statement: say("problem-moved-keys-statement"),
        given: tables(&instance),
        question: say("problem-moved-keys-question"),
        instance: json!(instance),
        parts: vec![
            some_keys(&join.keys).labelled(say("problem-moved-keys-on-join")),
            some_keys(&leave.keys).labelled(say("problem-moved-keys-on-leave")),
            Part::choice(staying.collect(), letter(leave.to))
                .labelled(say("problem-moved-keys-heir")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

/// Plays on, and returns the server of each key by the key's number, which is its hue.
fn owners(run: &mut HeadlessRun, at_ms: u64, servers: usize) -> [usize; KEYS + 1] {
    play_on(run, at_ms);
    let mut owners = [0; KEYS + 1];
    for server in 0..servers {
        view(run, server + 1).strip.iter().for_each(|key| owners[key.hue as usize] = server);
    }
    owners
}

fn moved(keys: &[usize], before: &[usize], after: &[usize]) -> Option<Move> {
    let keys: Vec<usize> = keys.iter().copied().filter(|key| before[*key] != after[*key]).collect();
    let first = *keys.first()?;
    Some(Move { keys, from: before[first], to: after[first] })
}

fn name(server: usize) -> String {
    text!("problem-moved-keys-server", letter = letter(server))
}

fn key_name(key: usize) -> String {
    text!("problem-moved-keys-key", key = key)
}

fn tables(instance: &Instance) -> Vec<Given> {
    let columns = || vec![String::new(), text!("problem-moved-keys-position")];
    let servers = instance.servers.iter().enumerate().filter(|(index, _)| *index != instance.joins);
    let servers = servers.map(|(index, position)| row(name(index), [position]));
    let keys = instance.keys.iter().map(|(key, position)| row(key_name(*key), [position]));
    vec![
        Given::table(text!("problem-moved-keys-servers"), columns(), servers.collect()),
        Given::table(text!("problem-moved-keys-keys"), columns(), keys.collect()),
    ]
}

/// Adds the steps of the worked solution, and returns the last two.
fn explain(
    instance: &Instance,
    owners: &[usize],
    moves: [&Move; 2],
    script: &mut Script,
) -> String {
    let (servers, (key, position)) = (&instance.servers, instance.keys[0]);
    step!(
        script,
        MOMENTS_MS[0],
        "problem-moved-keys-rule",
        [node(owners[key] + 1)],
        key = key,
        position = position,
        owner = name(owners[key]),
        end = servers[owners[key]],
        joins = name(instance.joins),
    );
    let changes = [
        (MOMENTS_MS[1], "problem-moved-keys-joins", instance.joins, moves[0]),
        (MOMENTS_MS[2], "problem-moved-keys-leaves", instance.leaves, moves[1]),
    ];
    let texts = changes.map(|(at_ms, id, server, Move { keys, from, to })| {
        // The servers are numbered clockwise.
        let previous = (server + servers.len() - 1) % servers.len();
        step!(
            script,
            at_ms,
            id,
            [arrow(from + 1, to + 1)],
            from = name(*from),
            to = name(*to),
            previous = name(previous),
            start = servers[previous],
            end = servers[server],
            count = keys.len(),
            keys = list(keys),
        )
    });
    texts.join(" ")
}
