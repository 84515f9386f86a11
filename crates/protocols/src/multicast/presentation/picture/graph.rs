//! The graph: what each server has delivered and holds back, and its balance.

use super::Moment;
use super::journal::{Journal, held_back, text_of};
use crate::multicast::config::{Config, Order, SEQUENCER};
use crate::multicast::content::FIRST_BALANCE;
use crate::multicast::message::MessageId;
use crate::multicast::{Disk, GroupMessage};
use crate::shared::presentation::service_cards::cells;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, SideCount, Sign, Tint,
};

/// How many delivered messages a card lists.
const CELLS_MAX: usize = 8;

pub(super) fn picture(moment: &Moment<'_>, journal: &Journal<'_>) -> Illustration {
    let mut picture = Illustration {
        cards: moment.node_ids().into_iter().map(|server| card(journal, server)).collect(),
        ..Illustration::default()
    };
    let mut graph = Graph::of_boxes(3);
    graph.routine = Some(Phrase::new("routine"));
    picture.graph = Some(match moment.config.order {
        Order::Sequencer => graph.needing(1, vec![SEQUENCER]),
        Order::AgreedTimestamps if !moment.config.sabotage.ignore_proposals => {
            graph.needing(moment.members.len(), moment.node_ids())
        }
        Order::Arrival | Order::Fifo | Order::Causal | Order::AgreedTimestamps => {
            let has_all =
                |own: &&Disk| journal.disks.iter().all(|it| own.received.covers(&it.received));
            graph.count = SideCount::Nodes(journal.disks.iter().map(has_all).collect());
            graph
        }
    });
    picture
}

fn card(journal: &Journal<'_>, server: NodeId) -> Card {
    let disk = journal.disks[server.index()];
    let mut card = match journal.config.order == Order::Sequencer && server == SEQUENCER {
        true => Card::new(Sign::new("ListOrdered"), Some(Phrase::new("sequencer"))),
        false => Card::new(Sign::SERVER, None),
    };
    card.tint = Some(tint(journal, disk));
    let empty = || Row::disk("held-back", Content::Cells(vec![], 0));
    let queue = waiting(journal, disk).or_else(|| lacking(journal, disk)).unwrap_or_else(empty);
    card.rows = vec![delivered(journal, disk), queue];
    card.rows.extend(balance(journal, disk).or_else(|| awaited(journal, disk)));
    card
}

fn tint(journal: &Journal<'_>, disk: &Disk) -> Tint {
    if journal.is_wrong(disk) { Tint::Warning } else { Tint::Plain }
}

/// The last messages that a server has delivered.
pub(super) fn delivered(journal: &Journal<'_>, disk: &Disk) -> Row {
    let last = disk.last_deliveries(CELLS_MAX).into_iter();
    let cells: Vec<_> = last.map(|it| journal.cell(text_of(it), true)).collect();
    let earlier = u64::from(disk.deliveries).saturating_sub(cells.len() as u64);
    Row::disk("delivered", Content::Log(cells, earlier)).showing(&["last"])
}

/// The balance, if any client uses the account.
pub(super) fn balance(journal: &Journal<'_>, disk: &Disk) -> Option<Row> {
    let amount = Phrase::of(disk.balance.unwrap_or(FIRST_BALANCE));
    let row = Row::disk("own-balance", Content::Words(amount, tint(journal, disk)));
    journal.has_account.then(|| row.showing(&["balance"]))
}

/// The messages that the best informed server has, and this one has not received.
fn lacking(journal: &Journal<'_>, disk: &Disk) -> Option<Row> {
    let best = journal.disks.iter().max_by_key(|other| other.messages.len())?;
    let mut missed = best.messages_beyond(&disk.received);
    missed.retain(|message| !disk.messages.contains_key(&message.id));
    let shown = missed.iter().map(|message| journal.cell(text_of(message), false));
    (!missed.is_empty()).then(|| Row::disk("lacks", cells(shown, missed.len())))
}

/// The hold-back queue, whose label says what its messages lack if they all lack the same.
fn waiting(journal: &Journal<'_>, disk: &Disk) -> Option<Row> {
    if disk.held_back.is_empty() {
        return None;
    }
    let has_place =
        disk.held_back.iter().filter_map(|id| disk.places.get(id)).any(|place| place.is_final);
    let label = match (journal.config.order, has_place) {
        (Order::Sequencer, false) => "no-number",
        (Order::AgreedTimestamps, false) => "not-agreed",
        _ => "held-back",
    };
    let held = held_back(disk).map(|message| journal.cell(text_of(message), false));
    Some(Row::disk(label, cells(held, disk.held_back.len())))
}

/// Why a server holds messages back: the message or the number that has to come first.
fn awaited(journal: &Journal<'_>, disk: &Disk) -> Option<Row> {
    let Config { order, sabotage, .. } = journal.config;
    if *order == Order::Sequencer {
        let next = Phrase::new("next-number").with("number", disk.deliveries.saturating_add(1));
        let has_gap = held_back(disk).any(|message| disk.places.contains_key(&message.id));
        return has_gap.then(|| Row::disk("awaits", Content::plain(next)));
    }
    let missing = |message: &GroupMessage| {
        let checks_causes = *order == Order::Causal && !sabotage.ignore_causes;
        let causes = message.after.iter().filter(|_| checks_causes);
        let mut needed = causes.chain([(message.id.sender, message.id.number.saturating_sub(1))]);
        let (sender, _) = needed.find(|(sender, number)| disk.received.of(*sender) < *number)?;
        Some(MessageId { sender, number: disk.received.of(sender) + 1 })
    };
    let id = held_back(disk).find_map(missing).filter(|_| !journal.config.is_total())?;
    let message = journal.disks.iter().find_map(|other| other.messages.get(&id))?;
    Some(Row::disk("awaits", Content::Cells(vec![journal.cell(text_of(message), false)], 0)))
}
