//! The picture: lanes with the payments, the cut of the last snapshot, and the sum of what it has
//! recorded.

use super::protocol_info::{INFO, note};
use super::{Content as Payload, Disk, GlobalSnapshot, LocalSnapshot, show};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    Lanes, PastNote, PastRequest, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Value};

const MONEY: Tint = Tint::Hue(2);

pub(super) fn illustrate(moment: &Illustrated<'_, GlobalSnapshot>) -> Illustration {
    let disks: Vec<&Disk> = moment.nodes().map(|it| it.1.map_or(it.2, |it| &it.durable)).collect();
    let kinds = [
        note::TELLS_BALANCE,
        note::RECORDS_BALANCE,
        note::RECORDS_MONEY,
        note::ADDS_UP,
        note::MISCOUNTS,
    ];
    let notes = latest(moment.past.notes(&kinds));
    let records = || notes.iter().rev().filter(|told| told.2.kind == note::RECORDS_BALANCE);
    let last = records().find_map(|told| disks[told.1.index()].snapshots.last());
    let is_last = |local: &&LocalSnapshot| Some(local.snapshot) == last.map(|it| it.snapshot);
    let parts: Vec<_> = disks.iter().map(|disk| disk.snapshots.last().filter(is_last)).collect();
    let mut picture = Illustration::default();
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    for (member, part) in moment.members.iter().zip(&parts) {
        picture.cards.push(card(member.id, disks[member.id.index()], *part));
        let recorded = records().find(|told| told.1 == member.id && part.is_some());
        lanes.cut.extend(recorded.map(|told| (member.id, told.0)));
    }
    lanes.events.extend(notes.iter().map(event));
    for request in &latest(moment.past.requests()) {
        add_payment(&mut lanes, request);
    }
    lanes.events.sort_by_key(|event| event.time);
    picture.tally = Some(tally(moment, &disks, &parts));
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

fn dollars(amount: impl Into<Value>) -> Phrase {
    Phrase::new("dollars").with("amount", amount)
}

fn card(node: NodeId, disk: &Disk, part: Option<&LocalSnapshot>) -> Card {
    let recorded = |amount| Content::Words(dollars(amount), Tint::Good);
    let in_channels = part.map(|part| part.part() - part.balance).filter(|amount| *amount > 0);
    let markers = part.and_then(|part| show::markers(part, node));
    let mut card = Card::new(Sign::new("Landmark"), None);
    card.rows = Vec::from([
        Row::disk("has", Content::plain(dollars(disk.balance))),
        Row::disk("recorded", part.map_or(Content::Nothing, |part| recorded(part.balance))),
        Row::disk("in-channels", in_channels.map_or(Content::Nothing, recorded)),
        Row::disk("markers", markers.map_or(Content::Nothing, Content::Votes)),
    ]);
    if part.is_none() {
        (card.status, card.tint) = (Some(Phrase::new("not-recorded")), Some(Tint::Plain));
    }
    card
}

fn event(&(time, node, told): &PastNote) -> LaneEvent {
    let (words, tint) = match told.kind {
        note::TELLS_BALANCE => ("says", Tint::Hue(1)),
        note::RECORDS_BALANCE => ("records", Tint::Good),
        note::RECORDS_MONEY => ("in-channel", Tint::Good),
        note::ADDS_UP => ("sum", Tint::Good),
        _ => ("sum", Tint::Warning),
    };
    let mut event = LaneEvent::new(node, time, Some(Phrase::new(words)), tint);
    event.stamp.push(Cell::new(dollars(told.args[0]), tint, true));
    event
}

fn add_payment(lanes: &mut Lanes, request: &PastRequest) {
    let is_paid = |kind: u8| INFO.answers[usize::from(kind)].id == "paid";
    if request.answer.is_some_and(|(_, kind, _)| is_paid(kind)) {
        let (node, time, amount) = (request.node, request.asked, dollars(request.args[0]));
        lanes.events.push(LaneEvent::new(node, time, Some(Phrase::new("pays")), MONEY));
        lanes.arrows.push(LaneArrow::sent(node, time, Some(amount), MONEY));
    }
}

/// The money that has left one server, and that the other has not added to its balance.
fn on_its_way(moment: &Illustrated<'_, GlobalSnapshot>, disks: &[&Disk]) -> u64 {
    let mut sum = 0;
    for (from, sender) in disks.iter().enumerate() {
        for (outgoing, receiver) in sender.channels.iter().zip(disks) {
            let Some(incoming) = receiver.channels.get(from) else { continue };
            let is_read =
                |number| moment.config.sabotage.ignore_order && incoming.early.contains_key(number);
            for (number, payload) in outgoing.unacknowledged.range(incoming.received + 1..) {
                if let (Payload::Money { amount }, false) = (payload, is_read(number)) {
                    sum += u64::from(*amount);
                }
            }
        }
    }
    sum
}

/// What the last snapshot has recorded, or before the first one where the money is.
fn tally(
    moment: &Illustrated<'_, GlobalSnapshot>,
    disks: &[&Disk],
    parts: &[Option<&LocalSnapshot>],
) -> (Phrase, Tint) {
    let all = moment.config.all_money();
    let sum = |amount: fn(&LocalSnapshot) -> u32| -> u64 {
        parts.iter().flatten().map(|part| u64::from(amount(part))).sum()
    };
    if parts.iter().all(Option::is_none) {
        let held: u64 = disks.iter().map(|disk| u64::from(disk.balance)).sum();
        let words = Phrase::new("money").with("held", held).with("way", on_its_way(moment, disks));
        return (words, Tint::Plain);
    }
    let (held, whole) = (sum(|part| part.balance), sum(LocalSnapshot::part));
    let (id, tint) = match parts.iter().all(|part| part.is_some_and(LocalSnapshot::is_complete)) {
        false => ("so-far", Tint::Plain),
        true if whole == u64::from(all) => ("snapshot", Tint::Good),
        true => ("miscounted", Tint::Warning),
    };
    let words = Phrase::new(id).with("held", held).with("way", whole - held);
    (words.with("sum", whole).with("all", all), tint)
}
