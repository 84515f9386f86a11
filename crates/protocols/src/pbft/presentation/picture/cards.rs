//! The cards of replicas and clients.

use super::super::show;
use super::{Moment, Numbered, clients, replica};
use crate::pbft::Config;
use crate::pbft::node_state::{Client, Replica};
use crate::shared::consensus::ballot_picture::name;
use crate::shared::kv::kv_picture;
use crate::shared::presentation::service_cards::millis;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Cell, Content, Illustration, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeId, NodeSpec, Span};

/// How many executed requests a card lists; none has space for more.
const EXECUTED_MAX: u64 = 6;

/// Cards without rows: each replica with its role, and each client with what it needs or believes.
pub(super) fn headings(moment: &Moment<'_>) -> Illustration {
    let config = moment.config;
    let card = |member: &NodeSpec| match config.is_replica(member.id) {
        true => replica_heading(config, member.id, replica(moment, member.id)),
        false => {
            let name = name("client-node", member).with("count", config.clients);
            Card::new(Sign::new("Laptop"), Some(name))
        }
    };
    let mut picture = Illustration::default();
    picture.cards = moment.members.iter().map(card).collect();
    for (me, client) in clients(moment) {
        picture.cards[me.index()].status = Some(match (client.queue.front(), client.believed) {
            (Some(_), _) => Phrase::new("needs-replies").with("count", config.replies() as u64),
            (None, Some((_, result))) => {
                Phrase::new("believes").with("result", show::result(result))
            }
            (None, None) => Phrase::new("is-idle"),
        });
    }
    picture.has_quiet_clients = true;
    picture
}

fn replica_heading(config: &Config, me: NodeId, replica: Option<&Replica>) -> Card {
    let view = replica.map_or(0, |replica| replica.view);
    let is_changing = replica.is_some_and(|replica| replica.changing);
    let is_primary = config.primary(view) == me && !is_changing;
    let mut card = Card::new(if is_primary { Sign::CROWN } else { Sign::SERVER }, None);
    // The view is worth a word only once it has changed.
    card.chip = (view > 0).then(|| (Phrase::new("view").with("view", view), Tint::Plain));
    // Only a traitor has the colour of a warning.
    card.tint = is_changing.then_some(Tint::Plain);
    if config.is_traitor(me) {
        card.sign = Some(Sign::new("VenetianMask"));
        card.tint = Some(Tint::Warning);
        card.status = is_primary.then(|| Phrase::new("lying-primary"));
    }
    card
}

/// The same headings, in which a client that waits says for what. Colours are those of requests.
pub(super) fn with_requests(moment: &Moment<'_>) -> Illustration {
    let mut picture = headings(moment);
    for (me, client) in clients(moment) {
        let Some((_, command)) = client.queue.front() else { continue };
        let Cell { text, tint, .. } = kv_picture::command(*command, false);
        let status = Phrase::new("waits").with("duration", waited(moment, me));
        picture.cards[me.index()].status = Some(status.with_phrase("command", text));
        picture.cards[me.index()].tint = Some(tint);
    }
    picture.hue_field = Some("command");
    picture.has_much_traffic = true;
    picture
}

/// For how long a client has waited for an answer.
pub(super) fn waited(moment: &Moment<'_>, client: NodeId) -> Span {
    let open =
        moment.past.requests().into_iter().find(|it| it.node == client && it.answer.is_none());
    Span::millis(open.map_or(0, |request| millis(moment.now.since(request.asked))))
}

/// Each replica with the certificate that it is filling, or else with what it has executed.
pub(super) fn with_progress(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, headings(moment));
    for (me, card) in moment.node_ids().into_iter().zip(&mut picture.cards) {
        let row = match replica(moment, me) {
            _ if !config.is_replica(me) => replies(moment, me),
            // What a traitor believes says nothing about what it does.
            _ if config.is_traitor(me) => Row::memory("may-lie", Content::Blank),
            Some(replica) => certificate(moment, me, replica, card).unwrap_or_else(|| log(replica)),
            None => log(&Replica::default()),
        };
        card.rows.push(row);
    }
    picture
}

/// The votes that a running replica is collecting. Its card's status says for what.
fn certificate(moment: &Moment<'_>, me: NodeId, replica: &Replica, card: &mut Card) -> Option<Row> {
    let votes = moment.memory(me).and(show::vote_count(moment.config, replica))?;
    if replica.changing {
        return Some(Row::memory("view-changes", Content::Votes(votes)));
    }
    let number = replica.executed + 1;
    let slot = replica.log.get(&number);
    card.status = slot.and_then(|slot| slot.proposal).map(|command| {
        match moment.config.primary(replica.view) == me {
            true => Phrase::new("needs-votes").with("count", votes.enough),
            false => Numbered { number, command }.words("was-told"),
        }
    });
    let is_prepared = slot.and_then(|slot| slot.prepared).is_some_and(|it| it.view == replica.view);
    Some(Row::memory(if is_prepared { "commits" } else { "prepares" }, Content::Votes(votes)))
}

fn log(replica: &Replica) -> Row {
    let slots = replica.log.range(replica.executed.saturating_sub(EXECUTED_MAX) + 1..);
    let commands = slots.filter_map(|(_, slot)| slot.executed);
    let cells: Vec<Cell> = commands.map(|command| kv_picture::command(command, true)).collect();
    let hidden = replica.executed.saturating_sub(cells.len() as u64);
    Row::disk("log", Content::Log(cells, hidden))
}

/// The replies that a client has to its last request.
pub(super) fn replies(moment: &Moment<'_>, me: NodeId) -> Row {
    let own = clients(moment).filter(|(id, _)| *id == me);
    let cells = own.flat_map(|(_, Client { replies, .. })| replies).map(|(from, (result, _))| {
        let text = Phrase::new("reply").with("result", show::result(*result));
        Cell::new(text, reply_tint(moment.config, *from), false)
    });
    Row::memory("replies", Content::Cells(cells.collect(), 0))
}

pub(super) fn reply_tint(config: &Config, from: NodeId) -> Tint {
    if config.is_traitor(from) { Tint::Warning } else { Tint::Good }
}
