//! What the sentences of gossip mean. A node that is down knows the rumour if its disk has it.

use super::said::Said;
use super::{Check, Subject, Verdict};
use faultline_kernel::{NodeId, Value, require};
use faultline_protocols::rumour::{Rumour, State};
use faultline_sim::{Condition, EventKind, Input};

pub(super) const SUBJECT: Subject = Subject {
    protocol: "rumour",
    checks: &[CHECKS],
    sizes: &[
        ("nodes", &[2, 3, 3, 5, 5, 8]),
        ("spares", &[0, 0, 3]),
        ("pull", &[0, 0, 1]),
        ("push", &[1, 1, 0]),
        ("k", &[1, 1, 2, 4]),
        ("fanout", &[1, 1, 2]),
        ("round_ms", &[10, 40, 100]),
        ("jitter_ms", &[0, 20]),
    ],
    rare_seeds: &[120, 803, 908],
    stories: &[],
    scripts: &[
        "gossip A B\nset k = 1\nspread a rumour at A\nA tells B\ncrash B\nrestart B\nA tells B",
        "gossip A B C\nset blind\nset k = 1\nspread a rumour at A\nA tells B\nB tells C",
    ],
};

const CHECKS: &[Check] = &[
    ("untold", |said| require(knowing(said, &sites(said)) == 0, "a node knows it")),
    ("pushes", |said| spreads(said, &["push"])),
    ("pulls", |said| spreads(said, &["pull"])),
    ("pushes-and-pulls", |said| spreads(said, &["push", "pull"])),
    ("all-know", |said| all_know(said).and(require(!spreaders(said).is_empty(), "all stopped"))),
    ("over", |said| all_know(said).and(has_stopped(said))),
    ("died-out", died_out),
    ("all-have-heard", all_have_heard),
    ("last-stopped", last_stopped),
    ("stops-by-counter", |said| stops_by(said, "loses-interest", "count")),
    ("stops-after-rounds", |said| stops_by(said, "has-spread-enough", "count")),
    ("stops-by-coin", |said| stops_by(said, "coin-says-stop", "k")),
    ("never-stops", |said| require(said.future(500).notes(STOPS).is_empty(), "a node stops")),
    ("no-harm", no_harm),
    ("down-unaware", |said| {
        are_down(said).and(require(knowing(said, &said.nodes("nodes")) == 0, "it knows"))
    }),
    ("down-replaced", |said| {
        let spreads = spreaders(said).into_iter().any(|site| said.is_up(site));
        are_down(said).and(require(spreads, "no running node spreads it"))
    }),
    ("down-in-flight", down_in_flight),
    ("down-silent", |said| are_down(said).and(has_stopped(said))),
    ("paused", paused),
    ("behind-the-cut", |said| is_partitioned(said).and(stays_behind_the_cut(said))),
    ("on-every-side", is_partitioned),
    ("no-feedback", no_feedback),
    ("link-is-cut", link_is_cut),
    ("messages-are-lost", |said| require(said.world().network().loses_messages(), "none is lost")),
    ("forgot", |said| said.reports("forgets", &[])),
    ("kept-interest", |said| said.reports("goes-on", &[])),
];

const STOPS: &[&str] = &["loses-interest", "coin-says-stop", "has-spread-enough"];

/// The nodes that take part.
fn sites(said: &Said<'_>) -> Vec<NodeId> {
    let first = said.config::<Rumour>().nodes.into();
    let count = said.notes(&["resizes"]).pop().map_or(first, |seen| seen.number("sites"));
    said.members().into_iter().filter(|site| u64::from(site.0) < count).collect()
}

fn knows(said: &Said<'_>, site: NodeId) -> bool {
    let memory = said.memory::<Rumour>(site);
    memory.map_or(said.disk::<Rumour>(site).knows, |node| node.state() != State::Susceptible)
}

fn knowing(said: &Said<'_>, sites: &[NodeId]) -> usize {
    sites.iter().filter(|site| knows(said, **site)).count()
}

fn spreaders(said: &Said<'_>) -> Vec<NodeId> {
    let spreads = |site: &NodeId| said.memory::<Rumour>(*site).is_some_and(|it| it.is_infective());
    sites(said).into_iter().filter(spreads).collect()
}

/// No node spreads the rumour, and none will hear it.
fn has_stopped(said: &Said<'_>) -> Verdict {
    require(spreaders(said).is_empty(), "a node still spreads it")?;
    require(said.future(600).notes(&["hears"]).is_empty(), "a node still hears it")
}

fn all_know(said: &Said<'_>) -> Verdict {
    let sites = sites(said);
    require([knowing(said, &sites), said.count("sites")] == [sites.len(); 2], "not all know it")
}

/// The count is right, and in each round a node contacts `$fanout` partners in one of these ways.
fn spreads(said: &Said<'_>, messages: &[&str]) -> Verdict {
    let sites = sites(said);
    let counts = [said.count("knowing"), said.count("sites")];
    require(counts == [knowing(said, &sites), sites.len()], "another number knows it")?;
    let site = spreaders(said).into_iter().find(|site| said.is_up(*site)).ok_or("none spreads")?;
    let future = said.future(600);
    let Some((round, _)) = future.events(EventKind::Timer).find(|(_, it)| it.node == site.0) else {
        return Ok(());
    };
    let sends = future.events(EventKind::Send).filter(|(_, send)| send.cause == round);
    let sent = Vec::from_iter(sends.map(|(_, send)| future.message(send)));
    let fits = sent.len() == said.count("fanout") && sent.iter().all(|it| messages.contains(it));
    require(fits || sent.is_empty(), "a round has other messages")
}

fn died_out(said: &Said<'_>) -> Verdict {
    let missed = Vec::from_iter(sites(said).into_iter().filter(|site| !knows(said, *site)));
    require(missed == said.nodes("nodes"), "it has missed other nodes").and(has_stopped(said))
}

fn all_have_heard(said: &Said<'_>) -> Verdict {
    let sites = sites(said);
    let missing = Vec::from_iter(sites.iter().filter(|site| !knows(said, **site)));
    let counts = [said.count("missing"), said.count("sites")];
    require(counts == [missing.len(), sites.len()], "another number has heard it")?;
    require(missing.iter().all(|site| !said.is_up(**site)), "a running node has not heard it")?;
    let last = said.notes(&["begins", "hears"]).pop().map(|seen| seen.node);
    require(last == Some(said.node("last")), "another node was the last")
}

fn last_stopped(said: &Said<'_>) -> Verdict {
    let sites = sites(said);
    let counts = [said.count("heard"), said.count("sites")];
    require(counts == [knowing(said, &sites), sites.len()], "it has reached another number")?;
    let last = said.notes(STOPS).pop().map(|seen| seen.node);
    require(last == Some(said.node("last")), "another node was the last").and(has_stopped(said))
}

fn stops_by(said: &Said<'_>, id: &str, argument: &str) -> Verdict {
    let stops = [said.notes(STOPS), said.future(500).notes(STOPS)].concat();
    let fits = stops.iter().all(|stop| stop.id == id && stop.value(argument) == said.value("k"));
    require(fits, "a node stops by another rule")
}

/// All know the rumour, and still do when the nodes are back.
fn no_harm(said: &Said<'_>) -> Verdict {
    let (sites, mut trial) = (sites(said), said.copy());
    require(knowing(said, &sites) == sites.len(), "not all know it")?;
    for node in said.nodes("nodes") {
        trial.act(Input::Restart { node });
        let state = trial.memory::<Rumour>(node).map(|memory| memory.state());
        require(state != Some(State::Susceptible), "it comes back without the rumour")?;
    }
    Ok(())
}

fn are_down(said: &Said<'_>) -> Verdict {
    let is_down = |site: &NodeId| said.world().condition(*site) == Condition::Down;
    require(said.nodes("nodes").iter().all(is_down), "it is not down")
}

fn down_in_flight(said: &Said<'_>) -> Verdict {
    let messages = said.world().about().messages;
    let mut kinds = said.world().flights().map(|flight| messages[usize::from(flight.kind)].id);
    require(kinds.any(|id| ["push", "tell"].contains(&id)), "no message has the rumour")?;
    require(spreaders(said).is_empty(), "a node spreads it").and(are_down(said))
}

fn paused(said: &Said<'_>) -> Verdict {
    let (nodes, future) = (said.nodes("nodes"), said.future(300));
    require(said.value("fault") == Value::Word("paused"), "it is not paused")?;
    let mut events = future.events(EventKind::Send).chain(future.events(EventKind::Deliver));
    require(events.all(|(_, record)| !nodes.contains(&NodeId(record.node))), "it takes part")
}

/// The nodes that messages can reach from one, over links for which `is_open` holds.
fn reachable(
    sites: &[NodeId],
    from: NodeId,
    is_open: impl Fn(NodeId, NodeId) -> bool,
) -> Vec<NodeId> {
    let mut found = vec![from];
    while let Some(next) =
        sites.iter().find(|to| !found.contains(to) && found.iter().any(|it| is_open(*it, **to)))
    {
        found.push(*next);
    }
    found
}

fn side_of(said: &Said<'_>, site: NodeId) -> Vec<NodeId> {
    reachable(&sites(said), site, |one, other| !said.is_cut(one, other) || !said.is_cut(other, one))
}

/// “`$here` of `$side` know on one side, and `$there` of `$rest` on the other.”
fn is_partitioned(said: &Said<'_>) -> Verdict {
    let sites = sites(said);
    let fits = |site: &NodeId| {
        let side = side_of(said, *site);
        let here = knowing(said, &side);
        [here, side.len(), knowing(said, &sites) - here, sites.len() - side.len()]
            == ["here", "side", "there", "rest"].map(|name| said.count(name))
    };
    require(said.count("rest") > 0 && sites.iter().any(fits), "no side has these numbers")
}

fn stays_behind_the_cut(said: &Said<'_>) -> Verdict {
    let side = &said.sentence.points_at;
    require(knowing(said, side) == 0, "the rumour is there")?;
    let heard = said.future(600).notes(&["hears"]);
    require(heard.iter().all(|seen| !side.contains(&seen.node)), "the rumour gets there")
}

fn no_feedback(said: &Said<'_>) -> Verdict {
    let future = said.future(1_000);
    said.nodes("nodes").into_iter().try_for_each(|site| {
        require(future.notes_of(site, STOPS).is_empty(), "it stops")?;
        require(future.events(EventKind::Send).any(|(_, it)| it.node == site.0), "it does not try")
    })
}

/// “Gossip depends on no single link.”
fn link_is_cut(said: &Said<'_>) -> Verdict {
    let (from, to) = (said.node("node"), said.node("other"));
    require(said.is_cut(from, to), "the link is open")?;
    let others =
        reachable(&sites(said), from, |one, next| said.is_up(next) && !said.is_cut(one, next));
    require(others.contains(&to), "the rumour has no other way")
}
