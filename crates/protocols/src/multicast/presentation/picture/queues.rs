//! The servers beside their hold-back queues, and one round of the agreement on a timestamp.

use super::journal::{Journal, held_back, text_of};
use super::{MAGNIFIED_MAX, Moment, graph};
use crate::multicast::config::Order;
use crate::multicast::protocol_info::note;
use crate::multicast::{Disk, GroupMessage};
use crate::shared::presentation::box_lines::set_box_lines;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Noted, Phrase, Sign, Tint,
    Trail,
};
use faultline_kernel::{NodeId, Value};

/// How many delivered messages a row has, and how many messages in all.
const DELIVERED_MAX: usize = 3;
const PLACES_MAX: usize = 6;

pub(super) fn complete(
    mut picture: Illustration,
    moment: &Moment<'_>,
    journal: &Journal<'_>,
) -> Illustration {
    let has_timestamps = journal.config.order == Order::AgreedTimestamps;
    let title = if has_timestamps { "queues-by-timestamp" } else { "queues" };
    let mut grid = Grid::new(Phrase::new(title), &moment.node_ids());
    let rows: Vec<Vec<Cell>> = journal.disks.iter().map(|disk| row(journal, disk)).collect();
    for place in 0..rows.iter().map(Vec::len).max().unwrap_or(0) {
        let heading = Phrase::new("place").with("place", place as u64 + 1);
        let cells = rows.iter().map(|row| row.get(place).cloned());
        grid.columns.push(Column::new(heading, cells.collect()));
    }
    grid.slots = 2;
    let is_small = rows.len() <= MAGNIFIED_MAX;
    if has_timestamps && is_small {
        picture.tally = Some(last_choice(journal));
        picture.trails = Some(round(journal).unwrap_or_default());
    }
    // The table has the messages.
    for (card, disk) in picture.cards.iter_mut().zip(&journal.disks) {
        card.rows = graph::balance(journal, disk).into_iter().collect();
    }
    set_box_lines(&mut picture, 1);
    picture.has_much_traffic = true;
    picture.density = is_small.then_some(Density::Medium);
    picture.figure = Some(Figure::Grid(grid));
    picture.figure_place = FigurePlace::Right(45);
    picture
}

/// What a server has delivered last, and then what it holds back, in the order of their places.
fn row(journal: &Journal<'_>, disk: &Disk) -> Vec<Cell> {
    let mut held: Vec<&GroupMessage> = held_back(disk).collect();
    held.sort_by_key(|message| disk.places.get(&message.id).map(|place| place.timestamp));
    let cell = |message: &GroupMessage| {
        let text = text_of(message);
        let place = disk.places.get(&message.id);
        let is_delivered = !disk.held_back.contains(&message.id);
        let is_final = is_delivered || place.is_some_and(|place| place.is_final);
        let mut cell = Cell::new(journal.label(text), journal.tint(text), is_final);
        cell.sign = is_delivered.then_some(Sign::new("Check"));
        if let Some(place) = place.filter(|_| journal.config.order == Order::AgreedTimestamps) {
            let id = if is_final { "is-final" } else { "is-proposed" };
            cell.above = Some(timestamp(id, place.timestamp.clock.into(), place.timestamp.node));
        }
        cell
    };
    disk.last_deliveries(DELIVERED_MAX).into_iter().chain(held).take(PLACES_MAX).map(cell).collect()
}

/// A timestamp as a decimal: the clock, and the number of the server, which decides a tie.
fn timestamp(id: &'static str, clock: Value, server: NodeId) -> Phrase {
    Phrase::new(id).with("clock", clock).with("server", server.0 + 1)
}

/// A label with the timestamp that a note proposes or agrees on.
pub(super) fn timestamp_label(id: &'static str, note: &Noted) -> Phrase {
    timestamp(id, note.value("clock"), note.node_id("of").unwrap_or(note.node))
}

/// The latest proposal of each server for the message with this text.
fn proposals(journal: &Journal<'_>, text: Value) -> Vec<Noted> {
    let of_server = |server: NodeId| {
        let mut all = journal.notes_of(&[note::PROPOSES]);
        all.rfind(|note| note.node == server && note.value("text") == text).copied()
    };
    (0..journal.config.servers).map(NodeId).filter_map(of_server).collect()
}

/// The proposals for the last message that has a final timestamp, and the highest of them.
fn last_choice(journal: &Journal<'_>) -> (Phrase, Tint) {
    let Some(agreed) = journal.notes_of(&[note::AGREES]).next_back() else {
        return (Phrase::new("none-final"), Tint::Plain);
    };
    let text = agreed.value("text");
    let all = proposals(journal, text).into_iter().map(|note| timestamp_label("timestamp", &note));
    let words = timestamp_label("choice", agreed).with("node", agreed.node).with("text", text);
    (words.with_phrase("proposals", Phrase::list(all)), journal.tint(text))
}

/// For that message, or else for the first one: the proposal of each server, until the final
/// timestamp has reached it.
fn round(journal: &Journal<'_>) -> Option<Vec<Trail>> {
    let agreed = journal.notes_of(&[note::AGREES]).next_back();
    let about = agreed.or_else(|| journal.notes_of(&[note::PROPOSES]).next())?;
    let text = about.value("text");
    let sender = journal.sending(text, about.time)?.node;
    let trail = |proposal: &Noted| {
        let disk = journal.disks[proposal.node.index()];
        let mut places = held_back(disk).filter(|message| text_of(message) == text);
        let is_open = places.any(|it| disk.places.get(&it.id).is_none_or(|it| !it.is_final));
        let (from, to, words) = match agreed.filter(|_| !is_open) {
            Some(agreed) => (sender, proposal.node, timestamp_label("final-for", agreed)),
            None => (proposal.node, sender, timestamp_label("proposal-for", proposal)),
        };
        Trail::arrow(from, to, journal.tint(text)).saying(words.with("text", text))
    };
    Some(proposals(journal, text).iter().filter(|note| note.node != sender).map(trail).collect())
}
