//! The graph: each replica with its log and the votes that it collects, and each client with the
//! replies to its request.

use super::super::show;
use super::{Moment, clients, replica};
use crate::pbft::Config;
use crate::pbft::node_state::{Client, Replica, Slot};
use crate::shared::consensus::ballot_picture::name;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Outcome;
use crate::shared::presentation::picture_parts::labelled;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, NodeSpec};

/// How many executed requests a replica can show.
const EXECUTED_MAX: u64 = 4;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, unused) = (moment.config, Replica::default());
    let card = |member: &NodeSpec| match config.is_replica(member.id) {
        true => replica_card(config, member.id, replica(moment, member.id).unwrap_or(&unused)),
        false => client_card(moment, member),
    };
    let mut picture = Illustration {
        cards: moment.members.iter().map(card).collect(),
        ..Illustration::default()
    };
    let replicas = (0..config.replicas()).map(NodeId).collect();
    let mut graph = Graph::of_boxes(2).needing(config.quorum(), replicas);
    graph.key = vec![
        labelled("is-executed", Tint::Plain, true),
        labelled("not-executed", Tint::Plain, false),
    ];
    picture.graph = Some(graph);
    picture.has_quiet_clients = true;
    picture.structure = Structure::Ring;
    picture.hue_field = Some("command");
    picture
}

/// How many votes and how many replies are enough.
pub(super) fn sizes(config: &Config) -> Phrase {
    let sizes = Phrase::new("sizes").with("quorum", config.quorum() as u64);
    sizes.with("replies", config.replies() as u64)
}

/// A correct primary has a crown in the colour of its view. Votes take the place of the role.
fn replica_card(config: &Config, me: NodeId, replica: &Replica) -> Card {
    let mut card = Card::new(Sign::SERVER, None);
    // The view is worth a word only once it has changed.
    card.chip =
        (replica.view > 0).then(|| (Phrase::new("view").with("view", replica.view), Tint::Plain));
    card.status = Some(role(config, me, replica));
    card.is_filled = is_primary(config, me, replica);
    if config.is_traitor(me) {
        card.sign = Some(Sign::new("VenetianMask"));
        card.tint = Some(Tint::Warning);
        // What a traitor believes says nothing about what it does.
        card.rows.push(Row::memory("may-lie", Content::Blank));
        return card;
    }
    if card.is_filled {
        card.sign = Some(Sign::CROWN);
        card.tint = Some(Tint::Hue(replica.view));
    }
    if let Some(votes) = votes(config, replica) {
        card.status = None;
        card.rows.push(votes);
    }
    card.rows.push(log(replica));
    card
}

fn is_primary(config: &Config, me: NodeId, replica: &Replica) -> bool {
    config.primary(replica.view) == me && !replica.changing
}

pub(super) fn role(config: &Config, me: NodeId, replica: &Replica) -> Phrase {
    Phrase::new(match (config.is_traitor(me), is_primary(config, me, replica)) {
        (true, true) => "lying-primary",
        (true, false) => "is-traitor",
        (false, true) => "is-primary",
        (false, false) => "is-backup",
    })
}

/// The votes for a new view, or else for the next request.
fn votes(config: &Config, replica: &Replica) -> Option<Row> {
    let prepared = replica.log.get(&(replica.executed + 1)).and_then(|slot| slot.prepared);
    let label = match prepared {
        _ if replica.changing => "new-view",
        Some(prepared) if prepared.view == replica.view => "commits",
        Some(_) | None => "prepares",
    };
    Some(Row::memory(label, Content::Votes(show::vote_count(config, replica)?)))
}

/// The last requests that have a number. Those that are not executed yet are hollow.
pub(super) fn log(replica: &Replica) -> Row {
    let cell = |(_, slot): (&u64, &Slot)| {
        let command = slot.executed.or(slot.committed.map(|it| it.command)).or(slot.proposal)?;
        Some(kv_picture::command(command, slot.executed.is_some()))
    };
    let slots = replica.log.range(replica.executed.saturating_sub(EXECUTED_MAX) + 1..);
    let cells: Vec<Cell> = slots.filter_map(cell).collect();
    let hidden =
        replica.executed.saturating_sub(cells.iter().filter(|it| it.filled).count() as u64);
    if cells.is_empty() && hidden > 0 {
        return Row::disk("checkpoint", Content::plain(Phrase::of(hidden)));
    }
    Row::disk("log", Content::Log(cells, hidden))
}

fn client_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let name = name("client-node", member).with("count", moment.config.clients);
    let mut card = Card::new(Sign::new("Laptop"), Some(name));
    let client = clients(moment).find(|(id, _)| *id == member.id);
    match client.and_then(|(_, client)| request(client)) {
        Some(request) => card.rows = vec![request, replies(moment, member.id)],
        None => card.status = Some(Phrase::new("is-idle")),
    }
    card
}

/// The request that a client waits for, or else its last one.
fn request(client: &Client) -> Option<Row> {
    let (label, command) = match client.queue.front() {
        Some((_, command)) => ("waits-for", *command),
        None => ("answered", client.believed?.0),
    };
    let words =
        Content::Words(Phrase::of(command.value()), kv_picture::command(command, false).tint);
    Some(Row::memory(label, words).showing(&["request"]))
}

/// The replies that a client has to its last request.
fn replies(moment: &Moment<'_>, me: NodeId) -> Row {
    let own = clients(moment).filter(|(id, _)| *id == me);
    let cells = own.flat_map(|(_, Client { replies, .. })| replies).map(|(from, (result, _))| {
        let text = Phrase::new("reply").with("result", show::result(*result));
        Cell::new(text, reply_tint(moment.config, *from, *result), false)
    });
    Row::memory("replies", Content::Cells(cells.collect(), 0))
}

/// A traitor falsifies every value that is read, and no other result.
pub(super) fn is_lie(config: &Config, from: NodeId, result: Outcome) -> bool {
    config.is_traitor(from) && matches!(result, Outcome::Read(_))
}

pub(super) fn reply_tint(config: &Config, from: NodeId, result: Outcome) -> Tint {
    if is_lie(config, from, result) { Tint::Warning } else { Tint::Good }
}
