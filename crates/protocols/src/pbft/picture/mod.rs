//! The usual picture has a lane for each client and replica, with the messages. Each replica shows
//! the certificate that it is filling, or else what it has executed.
//!
//! | focus | shows |
//! |---|---|
//! | `phases` | Figure 1 of the paper: the last request, with a colour for each phase |
//! | `numbers` | which request has which number at each replica |
//! | `quorums` | the replicas that agree on a number, as areas |
//! | `replies` | what each replica has told a client |

mod lanes;
mod numbers;
mod quorums;
mod replies;

use super::node_state::{Client, Node, Replica};
use super::{Config, Pbft, show};
use crate::shared::consensus::ballot_picture::name;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Command;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustrated, Illustration, Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Span};

/// How many executed requests a card lists; none has space for more.
const EXECUTED_MAX: u64 = 6;

type Moment<'a> = Illustrated<'a, Pbft>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (member, node, _) in moment.nodes() {
        picture.cards.push(match (node, replica(moment, member.id)) {
            (_, Some(replica)) => replica_card(config, member.id, replica, node.is_some()),
            (Some(Node::Client(client)), _) => client_card(config, member, client),
            _ if config.is_replica(member.id) => {
                replica_card(config, member.id, &Replica::default(), false)
            }
            _ => client_card(config, member, &Client::default()),
        });
    }
    picture.has_quiet_clients = true;
    picture.hue_field = ["numbers", "quorums"].contains(&moment.focus).then_some("command");
    if ["phases", "quorums", "replies"].contains(&moment.focus) {
        // The view is worth a word only once it has changed.
        for (card, member) in picture.cards.iter_mut().zip(moment.members) {
            card.chip.take_if(|_| replica(moment, member.id).is_none_or(|it| it.view == 0));
        }
    }
    match moment.focus {
        "phases" => lanes::show_phases(moment, &mut picture),
        "quorums" if quorums::has_places(config) => quorums::show(moment, &mut picture),
        "numbers" | "quorums" => numbers::show(moment, &mut picture),
        "replies" => replies::show(moment, &mut picture),
        _ => lanes::show(moment, &mut picture),
    }
    picture
}

/// What a replica knows; while it is down, what its disk has.
fn replica<'a>(moment: &Moment<'a>, id: NodeId) -> Option<&'a Replica> {
    let storage = moment.storages.get(id.index())?;
    match &storage.node {
        Some(Node::Replica(replica)) => Some(replica),
        Some(Node::Client(_)) => None,
        None => storage.disk.replica.as_deref(),
    }
}

/// The replicas that are no traitors.
fn correct<'a>(moment: &Moment<'a>) -> Vec<(NodeId, &'a Replica)> {
    let ids = moment.members.iter().map(|it| it.id).filter(|id| !moment.config.is_traitor(*id));
    ids.filter_map(|id| Some((id, replica(moment, id)?))).collect()
}

/// An arrow that says which number a request has.
fn saying(id: &'static str, [from, to]: [NodeId; 2], number: u64, command: Command) -> Trace {
    let cell = kv_picture::command(command, false);
    let words = Phrase::new(id).with("number", number).with_phrase("command", cell.text);
    Trace::arrow(from, to, cell.tint).saying(words)
}

/// What a primary that is a traitor has last told each correct replica.
fn stories(moment: &Moment<'_>) -> Vec<Trace> {
    let arrow = |(me, replica): (NodeId, &Replica)| {
        let (number, command) = story(moment, replica)?;
        Some(saying("told", [moment.config.primary(replica.view), me], number, command))
    };
    correct(moment).into_iter().filter_map(arrow).collect()
}

/// The number and the request that a replica has last heard from its primary, if that is a traitor.
fn story(moment: &Moment<'_>, replica: &Replica) -> Option<(u64, Command)> {
    let is_lied_to = moment.config.is_traitor(moment.config.primary(replica.view));
    let told = replica.log.iter().rev().find_map(|(at, slot)| Some((*at, slot.proposal?)));
    told.filter(|_| is_lied_to && !replica.changing)
}

/// Leaves each card only its heading, with the role of a replica or the request of a client.
fn shorten_cards(moment: &Moment<'_>, picture: &mut Illustration) {
    for (card, member) in picture.cards.iter_mut().zip(moment.members) {
        card.rows.clear();
        if moment.config.is_replica(member.id) && !moment.config.is_traitor(member.id) {
            card.status = None;
        } else if let Some(Node::Client(client)) = &moment.storages[member.id.index()].node
            && let Some((_, command)) = client.queue.front().filter(|_| moment.focus != "replies")
        {
            let cell = kv_picture::command(*command, false);
            let mut requests = moment.past.requests().into_iter();
            let asked = requests.find(|it| it.node == member.id && it.answer.is_none());
            let waited = asked.map_or(0, |it| moment.now.since(it.asked).0 / 1_000);
            let status = Phrase::new("waits").with("time", Span::millis(waited));
            card.status = Some(status.with_phrase("command", cell.text));
            card.tint = Some(cell.tint);
        }
    }
}

fn replica_card(config: &Config, me: NodeId, replica: &Replica, is_up: bool) -> Card {
    let is_primary = config.primary(replica.view) == me && !replica.changing;
    let is_traitor = config.is_traitor(me);
    let sign = match (is_traitor, is_primary) {
        (true, _) => Sign::new("VenetianMask"),
        (false, true) => Sign::CROWN,
        (false, false) => Sign::SERVER,
    };
    let mut card = Card::new(sign, None);
    card.chip = Some((Phrase::new("view").with("view", replica.view), Tint::Plain));
    // Only a traitor has the colour of a warning.
    card.tint = is_traitor.then_some(Tint::Warning).or(replica.changing.then_some(Tint::Plain));
    let votes = show::vote_count(config, replica).filter(|_| is_up && !is_traitor);
    let slot = replica.log.get(&(replica.executed + 1));
    card.status = match (&votes, slot.and_then(|slot| slot.proposal)) {
        (Some(votes), Some(command)) if !replica.changing => {
            let phrase = Phrase::new(if is_primary { "needs-votes" } else { "was-told" });
            let phrase = phrase.with("count", votes.enough).with("number", replica.executed + 1);
            Some(phrase.with_phrase("command", kv_picture::command(command, false).text))
        }
        _ => (is_traitor && is_primary).then(|| Phrase::new("lying-primary")),
    };
    let prepared = slot.and_then(|slot| slot.prepared);
    let label = match prepared {
        _ if replica.changing => "view-changes",
        Some(prepared) if prepared.view == replica.view => "commits",
        _ => "prepares",
    };
    card.rows.push(match votes {
        Some(votes) => Row::memory(label, Content::Votes(votes)),
        // What a traitor believes says nothing about what it does.
        None if is_traitor => Row::memory("may-lie", Content::Blank),
        None => Row::disk("executed", executed(replica)),
    });
    card
}

fn executed(replica: &Replica) -> Content {
    let slots = replica.log.range(replica.executed.saturating_sub(EXECUTED_MAX) + 1..);
    let commands = slots.filter_map(|(_, slot)| slot.executed);
    let cells: Vec<Cell> = commands.map(|command| kv_picture::command(command, true)).collect();
    let hidden = replica.executed.saturating_sub(cells.len() as u64);
    Content::Log(cells, hidden)
}

fn client_card(config: &Config, member: &NodeSpec, client: &Client) -> Card {
    let name = name("client-node", member).with("count", config.clients);
    let mut card = Card::new(Sign::new("Laptop"), Some(name));
    card.status = Some(match (client.queue.front(), client.believed) {
        (Some(_), _) => Phrase::new("needs-replies").with("count", config.replies() as u64),
        (None, Some((_, outcome))) => Phrase::new("believes").with("result", show::result(outcome)),
        (None, None) => Phrase::new("is-idle"),
    });
    let reply = |(from, (outcome, _)): (&NodeId, &(_, u64))| {
        let text = Phrase::new("reply").with("result", show::result(*outcome));
        Cell::new(text, if config.is_traitor(*from) { Tint::Warning } else { Tint::Good }, false)
    };
    card.rows.push(Row::memory(
        "replies",
        Content::Cells(client.replies.iter().map(reply).collect(), 0),
    ));
    card
}
