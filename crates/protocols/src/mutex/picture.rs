//! The picture: lanes that show who waits and who is inside. Where it matters who asks whom, they
//! stand next to the graph, which shows who waits for whom.

use super::config::{Algorithm, COORDINATOR};
use super::protocol_info::{INFO, note};
use super::{Config, Disk, Mutex, Node, OwnRequest, Timestamp};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    LaneMessages, Lanes, PastNote, Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// Among more nodes than these, the arrows of all messages could not be told apart on lanes.
const LANES_ALONE_MAX: u32 = 5;
/// Among more nodes than these, the links are left out.
const LINKED_MAX: u32 = 7;
/// How many nodes a status names.
const NAMED_MAX: usize = 2;

pub(super) fn illustrate(moment: &Illustrated<'_, Mutex>) -> Illustration {
    let config = moment.config;
    let mut picture = Illustration::default();
    picture.cards.extend(moment.nodes().map(|it| card(config, it.0.id, it.1, it.2)));
    let mut lanes = lanes(moment);
    picture.figure_place = match config.algorithm {
        Algorithm::TokenRing => FigurePlace::Below(48),
        algorithm if algorithm != Algorithm::Maekawa && config.nodes <= LANES_ALONE_MAX => {
            FigurePlace::Alone
        }
        Algorithm::Coordinator
        | Algorithm::Lamport
        | Algorithm::RicartAgrawala
        | Algorithm::Maekawa => {
            (lanes.messages, lanes.title) = (LaneMessages::None, Some(Phrase::new("turns")));
            lanes.events.clear();
            FigurePlace::Beside
        }
    };
    picture.traces = Some(traces(moment));
    picture.figure = Some(Figure::Lanes(lanes));
    picture
}

/// The colour of a node's requests.
fn tint(node: NodeId) -> Tint {
    Tint::Hue(node.0.into())
}

fn card(config: &Config, id: NodeId, node: Option<&Node>, disk: &Disk) -> Card {
    let own = node.and_then(|node| node.own.as_ref());
    let mut card = Card::new(Sign::SERVER, None);
    let queue = |label| Row::memory(label, Content::Cells(queue(config, node), 0));
    let permissions = |label| Row::memory(label, permissions(config, id, own));
    card.rows = match config.algorithm {
        Algorithm::Coordinator if id == COORDINATOR => {
            card = Card::new(Sign::new("TrafficCone"), Some(Phrase::new("coordinator")));
            [queue("queue")].into()
        }
        Algorithm::Coordinator => Vec::new(),
        Algorithm::TokenRing => {
            let tint = if disk.has_token { Tint::Good } else { Tint::Plain };
            let token = Content::Words(Phrase::new("token").with("number", disk.token), tint);
            [Row::disk(if disk.has_token { "has" } else { "last-sent" }, token)].into()
        }
        Algorithm::Lamport => [queue("queue"), permissions("heard")].into(),
        Algorithm::RicartAgrawala => [permissions("replies"), queue("delays")].into(),
        // Small cards have no space for a cell for each node of a quorum.
        Algorithm::Maekawa if config.nodes > LANES_ALONE_MAX => {
            let quorum = Phrase::list(config.permitters(id).into_iter().map(Phrase::of));
            [Row::memory("asks", Content::plain(quorum)), queue("queue")].into()
        }
        Algorithm::Maekawa => [permissions("asks"), queue("queue")].into(),
    };
    let clock = Phrase::new("clock").with("clock", disk.clock);
    let has_chip = config.has_clocks() && config.nodes <= LANES_ALONE_MAX;
    card.chip = has_chip.then_some((clock, Tint::Plain));
    card.status = own.filter(|own| !own.inside).map(|own| match own.missing(config).as_slice() {
        [] => Phrase::new("wants-token"),
        _ if config.algorithm == Algorithm::Coordinator => Phrase::new("wants-grant"),
        few if few.len() <= NAMED_MAX => {
            let names = Phrase::list(few.iter().map(|node| Phrase::of(*node)));
            Phrase::new("needs-from").with_phrase("nodes", names)
        }
        many => Phrase::new("needs-more").with("count", many.len() as u64),
    });
    if own.is_some_and(|own| own.inside) {
        card.sign = Some(Sign::new("Lock"));
    } else if own.is_none() {
        card.tint = Some(Tint::Plain);
        card.status = card.name.as_ref().map(|_| Phrase::new("decides"));
    }
    card
}

/// The nodes that must let this one in; those that have are filled.
fn permissions(config: &Config, id: NodeId, own: Option<&OwnRequest>) -> Content {
    let cell = |node: NodeId| match own.is_some_and(|own| own.permissions.contains(&node)) {
        true => Cell::new(Phrase::of(node), Tint::Good, true),
        false => Cell::new(Phrase::of(node), Tint::Plain, false),
    };
    let is_shown = own.is_some() || config.algorithm == Algorithm::Maekawa;
    Content::Cells(config.permitters(id).into_iter().filter(|_| is_shown).map(cell).collect(), 0)
}

/// The requests that a node keeps, the next one first. One that it has granted is filled.
fn queue(config: &Config, node: Option<&Node>) -> Vec<Cell> {
    let Some(node) = node else { return Vec::new() };
    let cell = |it: Timestamp, filled| Cell::new(Phrase::of(it.node), tint(it.node), filled);
    let mut waiting = node.waiting.clone();
    if config.algorithm == Algorithm::Lamport {
        waiting = node.known_requests().collect();
        waiting.sort_unstable();
    }
    let granted = node.durable.granted.map(|grant| cell(grant.request, true));
    granted.into_iter().chain(waiting.into_iter().map(|request| cell(request, false))).collect()
}

/// The node because of which a permitter does not let a request in.
fn blocker(moment: &Illustrated<'_, Mutex>, own: &OwnRequest, permitter: NodeId) -> Option<NodeId> {
    let Some(node) = &moment.storages[permitter.index()].node else { return Some(permitter) };
    let holder = node.durable.granted.map(|grant| grant.request.node);
    let is_maekawa = moment.config.algorithm == Algorithm::Maekawa;
    node.waiting.contains(&own.at).then_some(holder.filter(|_| is_maekawa).unwrap_or(permitter))
}

/// The way of the token, or who waits for whom over the links.
fn traces(moment: &Illustrated<'_, Mutex>) -> Vec<Trace> {
    let (config, mut traces) = (moment.config, Vec::<Trace>::new());
    let ids = || moment.members.iter().map(|member| member.id);
    if config.algorithm == Algorithm::TokenRing {
        return ids().map(|id| Trace::arrow(id, config.successor(id), Tint::Quiet)).collect();
    }
    let joins = |traces: &[Trace], ends| traces.iter().any(|it| (it.from, it.to) == ends);
    for own in moment.nodes().filter_map(|it| it.1?.own.as_ref()) {
        for to in own.missing(config).into_iter().filter_map(|it| blocker(moment, own, it)) {
            if !joins(&traces, (own.at.node, to)) {
                let arrow = Trace::arrow(own.at.node, to, Tint::Warning);
                traces.push(arrow.saying(Phrase::new("waits-for")));
            }
        }
    }
    for from in ids().filter(|_| config.nodes <= LINKED_MAX) {
        for to in config.links(from).into_iter().filter(|to| from < *to) {
            if !joins(&traces, (from, to)) && !joins(&traces, (to, from)) {
                traces.insert(0, Trace::line(from, to).weak());
            }
        }
    }
    traces
}

fn lanes(moment: &Illustrated<'_, Mutex>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
    for told in latest(moment.past.notes(&kinds)) {
        add_note(&mut lanes, moment.config, told);
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes.bands = overlaps(&lanes.bars, "two-inside");
    lanes
}

fn add_note(lanes: &mut Lanes, config: &Config, (time, node, told): PastNote) {
    let first = told.args[0];
    let other = if let Value::Node(other) = first { other } else { node };
    let Lanes { bars, events, arrows, .. } = lanes;
    let sent = |id, of| LaneArrow::sent(node, time, Some(Phrase::new(id)), tint(of));
    let mut event = |id, colour| {
        events.push(LaneEvent::new(node, time, Some(Phrase::new(id).with("of", first)), colour));
    };
    match told.kind {
        note::ASKS | note::WAITS_FOR_TOKEN | note::REQUESTS => {
            let cell = Cell::new(Phrase::new("waits"), tint(node), false);
            switch(bars, node, time, Some(cell));
            arrows.push(sent("sent-request", node));
            if told.kind == note::REQUESTS {
                event("timestamp", tint(node));
            }
        }
        note::ENTERS => {
            let cell = Cell::new(Phrase::new("inside"), tint(node), true);
            switch(bars, node, time, Some(cell));
        }
        note::LEAVES => {
            switch(bars, node, time, None);
            arrows.extend(match config.algorithm {
                Algorithm::TokenRing => None,
                Algorithm::RicartAgrawala => Some(sent("delayed-reply", node)),
                Algorithm::Coordinator | Algorithm::Lamport | Algorithm::Maekawa => {
                    Some(sent("sent-release", node))
                }
            });
        }
        note::ASKS_AGAIN => arrows.push(sent("asks-again", node)),
        note::GRANTS => arrows.push(sent("sent-grant", other).with_peer(other)),
        note::QUEUES => event("queues", tint(other)),
        note::DELAYS_REPLY => arrows.push(LaneArrow::received(node, time, None, tint(other))),
        note::PASSES_AGAIN => {
            arrows.push(LaneArrow::sent(node, time, Some(Phrase::new("copy")), Tint::Warning));
        }
        note::TAKES_BACK => event("takes-back", Tint::Warning),
        note::FORGETS_CLOCK => event("forgets", Tint::Warning),
        note::IGNORES_OLD_TOKEN => event("ignores", Tint::Plain),
        note::ACCEPTS_OLD_TOKEN => event("accepts", Tint::Warning),
        _ => {}
    }
}
