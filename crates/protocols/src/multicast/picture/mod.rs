//! The pictures: a lane for each server with what it sends, holds back and delivers, or with its
//! balance; or the servers beside a table of timestamps. Each message has a colour of its own.

mod balances;
mod deliveries;
mod labels;
mod proposals;
mod sequencing;

use super::config::{Order, SEQUENCER};
use super::content::FIRST_BALANCE;
use super::{Disk, GroupMessage, Multicast};
use alloc::vec::Vec;
use deliveries::Drawing;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, LaneMessages, Phrase, Row, Sign,
    Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many messages a row of a card lists.
const CELLS_MAX: usize = 8;
/// How much of the time before an outage is shown.
const LEAD: Span = Span::millis(10);

pub(super) fn illustrate(moment: &Illustrated<'_, Multicast>) -> Illustration {
    let disks: Vec<&Disk> = moment.nodes().map(|it| it.1.map_or(it.2, |it| &it.durable)).collect();
    let mut drawing = Drawing::of(moment, &disks);
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    for (member, disk) in moment.members.iter().zip(&disks) {
        picture.cards.push(card(&drawing, moment.focus, member.id, disk, &disks));
    }
    picture.stage_needed = match moment.focus {
        "pair" => Some([640, 385]),
        "balances" | "receiver" => Some([700, 420]),
        _ => (moment.members.len() <= 3).then_some([740, 440]),
    };
    if matches!(moment.focus, "timestamps" | "queues") {
        picture.figure = Some(Figure::Grid(match moment.focus {
            "queues" => proposals::queues(moment, &drawing, &disks),
            _ => proposals::grid(moment, &drawing),
        }));
        let has_traces = moment.focus == "queues" && disks.len() <= 3;
        picture.traces = has_traces.then(|| proposals::traces(moment, &drawing));
        picture.tally = has_traces.then(|| proposals::choice(moment, &drawing));
        picture.figure_place = FigurePlace::Right(45);
        picture.has_much_traffic = true;
        picture.stage_needed = (moment.members.len() <= 3).then_some([740, 440]);
        return picture;
    }
    arrange(&mut drawing, moment, &disks);
    drawing.finish();
    picture.figure = Some(Figure::Lanes(drawing.lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// Chooses the lanes, the arrows and the bars of a focus.
fn arrange(drawing: &mut Drawing, moment: &Illustrated<'_, Multicast>, disks: &[&Disk]) {
    let is_central = moment.focus == "sequencer" && drawing.order == Order::Sequencer;
    match moment.focus {
        "balances" | "receiver" | "sequencer" => {
            balances::add_bars(drawing, disks, is_central);
            drawing.lanes.messages = match is_central {
                true => LaneMessages::Described,
                false => LaneMessages::Only(&["multicast", "number"]),
            };
        }
        "outage" => {}
        _ => balances::add_stamps(&mut drawing.lanes, disks),
    }
    proposals::add_own(drawing, moment);
    let (lanes, last) = (&mut drawing.lanes, disks.len().saturating_sub(1));
    lanes.sets_others_aside = true;
    match moment.focus {
        "balances" => lanes.nodes.truncate(2),
        "receiver" | "pair" => lanes.nodes.retain(|it| [0, last].contains(&it.index())),
        "sequencer" => lanes.nodes.swap(0, last.min(1)),
        "outage" => {
            lanes.nodes.swap(0, last.min(1));
            lanes.bands.clear();
            // Once a change waits in vain, the rounds before the crash are left out.
            let is_stuck = lanes.bars.iter().any(|it| it.cell.text.id == Some("no-number"));
            let crash = moment.past.crashes().into_iter().rfind(|it| it.1 == SEQUENCER);
            lanes.since = crash.filter(|_| is_stuck).map(|it| Time(it.0.0.saturating_sub(LEAD.0)));
        }
        _ => {}
    }
}

/// Whether a server has delivered a message twice, so that most may be wrong.
fn has_copies(all: &[&Disk]) -> bool {
    all.iter().any(|it| it.deliveries as usize > it.messages.len())
}

/// Whether most of the servers that have delivered the same messages have another balance. Without
/// a total order no balance is the right one, so any other counts.
fn differs(drawing: &Drawing, disk: &Disk, all: &[&Disk]) -> bool {
    let peers = all.iter().filter(|it| it.delivered == disk.delivered);
    let (same, count) =
        (peers.clone().filter(|it| it.balance == disk.balance).count(), peers.count());
    if drawing.is_total() { 2 * same <= count } else { same < count }
}

fn card(drawing: &Drawing, focus: &str, node: NodeId, disk: &Disk, all: &[&Disk]) -> Card {
    let mut card = match drawing.order == Order::Sequencer && node == SEQUENCER {
        true => Card::new(Sign::new("ListOrdered"), Some(Phrase::new("sequencer"))),
        false => Card::new(Sign::SERVER, None),
    };
    let cell = |it: &GroupMessage, filled| drawing.cell(it.content.label().into(), filled);
    let delivered = disk.last_deliveries(CELLS_MAX).into_iter();
    let delivered: Vec<_> = delivered.map(|it| cell(it, true)).collect();
    // In the order of their places, as far as the server knows them.
    let place = |it: &GroupMessage| disk.places.get(&it.id).map(|place| place.timestamp);
    let mut held: Vec<&GroupMessage> = Vec::new();
    for message in disk.held_back.iter().take(CELLS_MAX).filter_map(|id| disk.messages.get(id)) {
        held.insert(held.partition_point(|it| place(it) <= place(message)), message);
    }
    let held: Vec<_> = held.into_iter().map(|it| cell(it, false)).collect();
    let before = u64::from(disk.deliveries).saturating_sub(delivered.len() as u64);
    let more = (disk.held_back.len() - held.len()) as u64;
    let balance = disk.balance.or(drawing.has_account.then_some(FIRST_BALANCE));
    card.status = match (balance, delivered.last()) {
        (Some(balance), _) => Some(Phrase::new("balance").with("balance", balance)),
        (None, None) if !held.is_empty() => None,
        (None, Some(last)) => Some(Phrase::new("last").with_phrase("text", last.text.clone())),
        (None, None) => Some(Phrase::new("empty")),
    };
    let has_balances = matches!(focus, "balances" | "receiver" | "sequencer");
    card.status = balances::sum(disk).filter(|_| has_balances).or(card.status);
    card.rows.push(Row::disk("delivered", Content::Log(delivered, before)));
    if matches!(drawing.order, Order::Sequencer | Order::AgreedTimestamps) && !has_balances {
        card.rows.push(Row::disk("held-back", Content::Cells(held, more)));
    }
    if matches!(focus, "queues" | "outage") {
        card.rows.clear();
    }
    let is_wrong = disk.early > 0 || disk.deliveries as usize > disk.messages.len();
    let is_wrong =
        is_wrong || (drawing.has_account && differs(drawing, disk, all) && !has_copies(all));
    card.tint = Some(if is_wrong { Tint::Warning } else { Tint::Plain });
    card
}
