//! The servers as a graph, with an arrow from each to those that it waits for.

use super::{FEW, Moment, SEVERAL, cards, holds_back, request_of, requests, tint};
use crate::mutex::OwnRequest;
use crate::mutex::config::{Algorithm, COORDINATOR};
use crate::mutex::protocol_info::note;
use crate::shared::presentation::box_lines::set_box_lines;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustration, Phrase, Region, Row, Structure, Tint, Trail,
};

/// How many quorums are drawn as areas.
const QUORUMS_MAX: usize = 3;
/// With so many messages at a node, the past may not have all of them.
const COUNTED_MAX: usize = 500;

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    picture.has_much_traffic = true;
    if config.algorithm == Algorithm::TokenRing {
        return;
    }
    let stuck = stuck_requests(moment);
    for (card, node) in picture.cards.iter_mut().zip(moment.node_ids()) {
        card.chip = rank(moment, node).or(card.chip.take());
        describe_blockage(card, moment, node, &stuck);
    }
    picture.tally = Some((cost(moment), Tint::Plain));
    picture.trails = Some(trails(moment));
    if config.algorithm == Algorithm::Maekawa {
        replace_quorum_rows(picture, moment);
    }
}

/// Among many servers the quorums become areas. Among few, each lists the grants that it holds.
fn replace_quorum_rows(picture: &mut Illustration, moment: &Moment<'_>) {
    let are_few = moment.config.nodes <= FEW;
    for (card, node) in picture.cards.iter_mut().zip(moment.node_ids()) {
        card.rows.retain(|row| row.label.id != Some("quorum"));
        card.rows.extend(are_few.then(|| held_grants(moment, node)));
    }
    if !are_few {
        picture.regions = quorums(moment);
        set_box_lines(picture, 2);
    }
}

/// The coordinator in the middle, with half of the other servers on each side.
pub(super) fn around_coordinator(moment: &Moment<'_>) -> Structure {
    let mut right = moment.node_ids();
    right.retain(|node| *node != COORDINATOR);
    let left = right.split_off(right.len().div_ceil(2));
    let tiers = [left, [COORDINATOR].into(), right].into_iter();
    Structure::Tiers(tiers.filter(|tier| !tier.is_empty()).collect())
}

/// The server to which a node has given its grant.
fn holder(moment: &Moment<'_>, node: NodeId) -> Option<NodeId> {
    Some(cards::durable(moment, node).granted?.request.node)
}

/// The grants that a server has for its own request.
fn held_grants(moment: &Moment<'_>, node: NodeId) -> Row {
    let given = request_of(moment, node).into_iter().flat_map(|request| &request.permissions);
    let grant =
        |from: &NodeId| Cell::new(Phrase::new("grant-of").with("node", *from), tint(*from), true);
    Row::memory("holds", Content::Cells(given.map(grant).collect(), 0))
}

/// The place of a server's request in the order of timestamps, if it has a rival.
fn rank(moment: &Moment<'_>, node: NodeId) -> Option<(Phrase, Tint)> {
    let own = request_of(moment, node)?;
    let place = requests(moment).filter(|request| request.at <= own.at).count() as u64;
    let matters = moment.config.has_clocks() && requests(moment).count() > 1;
    matters.then(|| (Phrase::new("rank").with("place", place), tint(node)))
}

/// The requests that need a node that is down, and have waited for longer than a message takes.
fn stuck_requests<'a>(moment: &Moment<'a>) -> Vec<&'a OwnRequest> {
    let is_stuck = |request: &&OwnRequest| {
        let waited = moment.clocks[request.at.node.index()].since(request.since);
        let needs_crashed =
            request.missing(moment.config).iter().any(|node| moment.memory(*node).is_none());
        needs_crashed && waited.0 >= moment.config.retry.0 / 10
    };
    requests(moment).filter(is_stuck).collect()
}

/// Marks a server that is stuck. An idle one says that it would be stuck too, or when it was
/// inside.
fn describe_blockage(card: &mut Card, moment: &Moment<'_>, node: NodeId, stuck: &[&OwnRequest]) {
    let is_stuck = |node: NodeId| stuck.iter().any(|request| request.at.node == node);
    let is_closed = |permitter: NodeId| {
        moment.memory(permitter).is_none() || holder(moment, permitter).is_some_and(is_stuck)
    };
    let is_idle = moment.memory(node).is_some_and(|memory| memory.own.is_none())
        && !cards::is_coordinator(moment.config, node);
    if is_stuck(node) {
        card.tint = Some(Tint::Warning);
        card.is_filled = true;
    } else if is_idle
        && !stuck.is_empty()
        && moment.config.permitters(node).into_iter().any(is_closed)
    {
        card.status = Some(Phrase::new("would-wait"));
        card.tint = Some(Tint::Warning);
    } else if is_idle && let Some(turn) = last_turn(moment, node) {
        card.status = Some(Phrase::new("had-turn").with("number", turn));
        card.tint = Some(tint(node));
    }
}

/// The number of a server's last turn, while the turns are few and no server is down.
fn last_turn(moment: &Moment<'_>, node: NodeId) -> Option<u64> {
    let turns = moment.notes(&[note::ENTERS]);
    let place = turns.iter().rposition(|turn| turn.node == node)?;
    let are_up = moment.nodes().all(|(_, memory, _)| memory.is_some());
    (are_up && turns.len() <= FEW as usize).then_some(place as u64 + 1)
}

/// The quorum of the server inside, or else those of the open requests, or of the latest ones.
fn quorums(moment: &Moment<'_>) -> Vec<Region> {
    let is_taken = requests(moment).any(|request| request.inside);
    let open = requests(moment).filter(|request| request.inside || !is_taken);
    let mut askers: Vec<NodeId> = open.map(|request| request.at.node).collect();
    if askers.is_empty() {
        askers.extend(moment.notes(&[note::REQUESTS]).iter().rev().map(|noted| noted.node));
    }
    askers.truncate(QUORUMS_MAX);
    // They are always in the same order, so that each area keeps its size.
    askers.sort_unstable();
    askers.dedup();
    let area = |node: NodeId| {
        let name = Phrase::new("quorum-of").with("node", node);
        Region::new(name, moment.config.permitters(node), tint(node)).tight()
    };
    askers.into_iter().map(area).collect()
}

/// Who waits for whom, and the links along which servers ask.
pub(super) fn trails(moment: &Moment<'_>) -> Vec<Trail> {
    let config = moment.config;
    let stuck = stuck_requests(moment);
    let mut trails: Vec<Trail> = Vec::new();
    let mut add = |from: NodeId, to: NodeId, id, tint| {
        if from != to && !trails.iter().any(|trail| (trail.from, trail.to) == (from, to)) {
            trails.push(Trail::arrow(from, to, tint).saying(Phrase::new(id)));
        }
    };
    for request in requests(moment) {
        for permitter in request.missing(config) {
            let is_held = holds_back(moment, permitter, request);
            if is_held || (stuck.contains(&request) && moment.memory(permitter).is_none()) {
                add(request.at.node, permitter, "waits-for", Tint::Warning);
            }
            // The way to the holder of a grant leads through the node that has given it.
            let holder = holder(moment, permitter).filter(|_| is_held);
            if let Some(holder) = holder.filter(|_| config.algorithm == Algorithm::Maekawa) {
                add(permitter, holder, "granted-to", Tint::Warning);
            }
        }
    }
    // The consents of a stuck request show how little it lacks.
    if let Some(request) = stuck.first().filter(|_| config.algorithm != Algorithm::Maekawa) {
        for permitter in &request.permissions {
            add(*permitter, request.at.node, "agrees", Tint::Good);
        }
    }
    if config.algorithm == Algorithm::Coordinator {
        let is_unlinked =
            |node: &NodeId| *node != COORDINATOR && trails.iter().all(|it| it.from != *node);
        let servers = moment.node_ids().into_iter().filter(is_unlinked);
        let spokes: Vec<Trail> = servers.map(|server| spoke(moment, server)).collect();
        return [spokes, trails].concat();
    }
    trails
}

/// The link of a server to the coordinator. While none wants to enter, it counts their messages.
fn spoke(moment: &Moment<'_>, server: NodeId) -> Trail {
    if moment.memory(COORDINATOR).is_some() && holder(moment, COORDINATOR) == Some(server) {
        return Trail::arrow(COORDINATOR, server, tint(server)).saying(Phrase::new("granted-to"));
    }
    let mut line = Trail::line(server, COORDINATOR);
    line.is_weak = moment.memory(COORDINATOR).is_none();
    if line.is_weak || requests(moment).next().is_some() || moment.config.nodes > SEVERAL {
        return line;
    }
    let received = moment.past.arrivals(COORDINATOR);
    let sent = received.iter().filter(|arrival| arrival.from == server).count();
    if sent > 0 && received.len() < COUNTED_MAX {
        let count = sent + moment.past.arrivals(server).len();
        line.tint = tint(server);
        line.words = Some(Phrase::new("messages-on-link").with("count", count as u64));
    }
    line
}

/// How many turns have begun, and how many messages have arrived from other nodes.
pub(super) fn cost(moment: &Moment<'_>) -> Phrase {
    let mut count = 0;
    let mut id = "turns-and-messages";
    for node in moment.node_ids() {
        let arrivals = moment.past.arrivals(node);
        count += arrivals.iter().filter(|arrival| arrival.from != node).count() as u64;
        if arrivals.len() >= COUNTED_MAX {
            id = "many-messages";
        }
    }
    Phrase::new(id).with("count", count).with("turns", moment.notes(&[note::ENTERS]).len() as u64)
}
