//! The graph: what each server has now, what it has recorded, and whom it waits for.

use super::{Count, Moment, dollars};
use crate::globalsnapshot::Content as Sent;
use crate::shared::presentation::service_cards::cells;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Tint, Trail,
};

pub(super) fn picture(moment: &Moment<'_>, count: &Count<'_>) -> Illustration {
    let (servers, mut picture) = (moment.node_ids(), Illustration::default());
    picture.cards = servers.iter().map(|server| card(moment, count, *server)).collect();
    let pairs = servers.iter().flat_map(|one| servers[..one.index()].iter().map(|it| (*it, *one)));
    let channel = |(one, other)| {
        let stuck = stuck(moment, count, one, other).or_else(|| stuck(moment, count, other, one));
        stuck.unwrap_or_else(|| Trail::line(one, other))
    };
    picture.trails = Some(pairs.map(channel).collect());
    picture.tally = Some(count.sum(moment));
    let mut graph = Graph::of_boxes(3).needing(servers.len(), servers);
    graph.routine = Some(Phrase::new("routine"));
    picture.graph = Some(graph);
    picture
}

fn card(moment: &Moment<'_>, count: &Count<'_>, server: NodeId) -> Card {
    let mut card = Card::new(Sign::new("Landmark"), None);
    card.tint = Some(if count.of(server).is_some() { Tint::Good } else { Tint::Plain });
    let balance = Content::plain(dollars(count.disks[server.index()].balance));
    card.rows = vec![Row::disk("balance", balance), recorded(count, server)];
    card.rows.extend(collected(moment, count, server).or_else(|| channels(count, server)));
    card
}

/// The balance that was counted, plus the money that was recorded as in transit.
fn recorded(count: &Count<'_>, server: NodeId) -> Row {
    let content = count.of(server).map(|counted| {
        let mut words = dollars(counted.balance);
        if let Some(part) = counted.part.filter(|part| part.part() > part.balance) {
            let caught = dollars(part.part() - part.balance);
            words = Phrase::new("plus").with_phrase("left", words).with_phrase("right", caught);
        }
        Content::Words(words, Tint::Good)
    });
    let nothing = Content::Words(Phrase::new("not-yet"), Tint::Quiet);
    Row::disk("recorded", content.unwrap_or(nothing)).showing(&["recorded"])
}

/// The reports that an initiator lacks, or its sum if that is the latest count.
fn collected(moment: &Moment<'_>, count: &Count<'_>, server: NodeId) -> Option<Row> {
    let collected = count.disks[server.index()].collected.as_ref()?;
    let Some(sum) = collected.sum(moment.config.nodes) else {
        let mut missing = moment.node_ids();
        missing.retain(|other| !collected.parts.contains_key(other));
        missing.sort_by_key(|other| *other == server);
        return Some(awaited("no-report", &missing).showing(&["sum"]));
    };
    let tint = if sum == moment.config.all_money() { Tint::Good } else { Tint::Warning };
    (count.total()?.node == server).then(|| Row::disk("total", Content::Words(dollars(sum), tint)))
}

/// The servers whose markers have not arrived.
fn channels(count: &Count<'_>, server: NodeId) -> Option<Row> {
    let channels = (0..).map(NodeId).zip(&count.of(server)?.part?.channels);
    let open: Vec<NodeId> = channels.filter(|(_, it)| it.is_open).map(|(from, _)| from).collect();
    (!open.is_empty()).then(|| awaited("no-marker", &open))
}

fn awaited(label: &'static str, servers: &[NodeId]) -> Row {
    let names = servers.iter().map(|server| Cell::new(Phrase::of(*server), Tint::Plain, false));
    Row::disk(label, cells(names, servers.len()))
}

/// An arrow for the next message on a channel, if it was lost and waits to be sent again.
fn stuck(moment: &Moment<'_>, count: &Count<'_>, from: NodeId, to: NodeId) -> Option<Trail> {
    let received = count.disks[to.index()].channels.get(from.index())?.received;
    let outgoing = count.disks[from.index()].channels.get(to.index())?;
    let words = match outgoing.unacknowledged.get(&(received + 1))? {
        Sent::Money { amount } => Phrase::new("in-transit").with("amount", *amount),
        Sent::Marker { .. } => Phrase::new("sent-marker"),
        Sent::Report { .. } => Phrase::new("sent-report"),
        Sent::Question { .. } => Phrase::new("sent-question"),
    };
    let is_moving =
        moment.in_flight.iter().any(|(sender, receiver, _)| (*sender, *receiver) == (from, to));
    (!is_moving).then(|| Trail::arrow(from, to, Tint::Warning).weak().saying(words))
}
