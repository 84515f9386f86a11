//! The picture: lanes with the payments, the markers of the last count or its cut, and its sum.
//! The bars are the times in which servers wait for markers, or their balances.

mod count;
mod periods;

use super::protocol_info::{INFO, note};
use super::{Disk, GlobalSnapshot, LocalSnapshot};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::past_messages::arrived;
use alloc::vec::Vec;
use count::{Count, Counted};
use faultline_kernel::illustration::{
    Card, Cell, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent, LaneMessages,
    Lanes, PastNote, PastRequest, Phrase, Sign, Tint,
};
use faultline_kernel::{NodeId, Value};

/// The colour that markers have in flight, too.
const MARKER: Tint = Tint::Plain;
const MONEY: Tint = Tint::Hue(2);
/// How many markers at each server get their look: the latest.
const MARKERS_MAX: usize = 16;

pub(super) fn illustrate(moment: &Illustrated<'_, GlobalSnapshot>) -> Illustration {
    let disks: Vec<&Disk> = moment.nodes().map(|it| it.1.map_or(it.2, |it| &it.durable)).collect();
    let notes = notes(moment);
    let (count, has_balances) = (Count::last(&notes, &disks), has_balances(moment));
    let mut payments = latest(moment.past.requests());
    payments.retain(is_paid);
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let began = count.cut.iter().map(|it| it.time).min();
    let own = || notes.iter().filter(|told| Some(told.0) >= began);
    let is_sum = |told: &&PastNote| matches!(told.2.kind, note::ADDS_UP | note::MISCOUNTS);
    let is_over = count.cut.len() == disks.len()
        && (own().any(|it| is_sum(&it)) || count.cut.iter().all(|it| it.part.is_none()));
    // The cut runs along the markers, so it takes their place, unless their order is in doubt.
    let has_cut = has_balances && is_over && !moment.config.sabotage.ignore_order;
    let (sum, tint) = count.sum(moment, &disks);
    let shown = own().filter(|it| !has_balances || !is_sum(it));
    // A wrong sum comes from the payments that were made during the count.
    let is_party = |node: NodeId| {
        let mut during = payments.iter().filter(|it| Some(it.asked) >= began);
        during.any(|it| it.node == node || it.args.contains(&node.into()))
    };
    lanes.events.extend(shown.map(|it| event(it, tint == Tint::Warning && is_party(it.1))));
    for PastRequest { node, asked, args, .. } in &payments {
        lanes.arrows.push(LaneArrow::sent(*node, *asked, Some(dollars(args[0])), MONEY).stressed());
    }
    if has_cut {
        lanes.cut = count.cut.iter().map(|it| (it.node, it.time)).collect();
    } else {
        add_departures(&mut lanes, moment, &count);
        add_markers(&mut lanes, moment, &notes, has_balances);
        if moment.config.sabotage.ignore_order && !payments.is_empty() {
            // Only a marker that money can overtake matters.
            let receiver = |it: &LaneArrow| if it.is_sent { it.peer } else { Some(it.node) };
            lanes.arrows.retain(|it| it.tint != MARKER || receiver(it).is_some_and(is_party));
        }
    }
    if has_balances {
        lanes.messages = LaneMessages::Only(&["money"]);
        lanes.since = began.map(periods::shortly_before);
        if moment.focus != "channel" {
            periods::add_balances(&mut lanes, moment, &disks, &payments);
            periods::mark_counted(&mut lanes, &count, has_cut);
        } else if !has_cut {
            add_followers(&mut lanes, moment, &count, &payments);
        }
        if !has_cut {
            periods::add_open_channel(&mut lanes, moment, &count);
        }
    } else {
        lanes.messages = LaneMessages::Only(&["money", "question"]);
        add_repeats(&mut lanes, moment, &count, &notes);
        periods::add_recordings(&mut lanes, moment, &count);
    }
    if moment.focus == "pair" {
        keep_pair(&mut lanes);
    }
    picture.cards.extend(moment.members.iter().map(|member| card(member.id, &count)));
    picture.tally = Some((sum, tint));
    picture.stage_needed = (moment.members.len() <= 3).then_some([660, 400]);
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// The latest notes of what was counted.
fn notes(moment: &Illustrated<'_, GlobalSnapshot>) -> Vec<PastNote> {
    let kinds = [
        note::TELLS_BALANCE,
        note::RECORDS_BALANCE,
        note::RECORDS_MONEY,
        note::ADDS_UP,
        note::MISCOUNTS,
    ];
    latest(moment.past.notes(&kinds))
}

fn has_balances(moment: &Illustrated<'_, GlobalSnapshot>) -> bool {
    matches!(moment.focus, "balances" | "pair" | "channel")
}

/// Only the first two lanes. The balances that were counted are filled and wide, so that what a
/// server sends right after its record stands apart from its marker.
fn keep_pair(lanes: &mut Lanes) {
    lanes.nodes.truncate(2);
    lanes.events.retain(|it| it.node.index() < 2);
    lanes.bars.retain(|it| it.node.index() < 2);
    (lanes.sets_others_aside, lanes.filled_width) = (true, 110);
    let first = lanes.events.iter().map(|it| it.time).min().unwrap_or_default();
    for bar in &mut lanes.bars {
        bar.cell.filled = bar.cell.tint == Tint::Good;
        if bar.until.is_none_or(|until| until > first) {
            bar.from = bar.from.max(first);
        }
    }
}

fn dollars(amount: impl Into<Value>) -> Phrase {
    Phrase::new("dollars").with("amount", amount)
}

fn is_paid(request: &PastRequest) -> bool {
    request.answer.is_some_and(|(_, kind, _)| INFO.answers[usize::from(kind)].id == "paid")
}

/// The servers whose markers a part still lacks.
fn awaited(part: &LocalSnapshot) -> Vec<NodeId> {
    (0..).map(NodeId).zip(&part.channels).filter(|it| it.1.is_open).map(|it| it.0).collect()
}

fn card(node: NodeId, count: &Count<'_>) -> Card {
    let is_counted = count.cut.iter().any(|it| it.node == node);
    let mut card = Card::new(Sign::new("Landmark"), None);
    card.status = Some(Phrase::new(if is_counted { "counted" } else { "not-counted" }));
    card.tint = Some(if is_counted { Tint::Good } else { Tint::Plain });
    card
}

fn event(&(time, node, told): &PastNote, is_miscounted: bool) -> LaneEvent {
    let words = match told.kind {
        note::TELLS_BALANCE => "says",
        note::RECORDS_BALANCE => "records",
        note::RECORDS_MONEY => "in-channel",
        _ => "sum",
    };
    let is_wrong = is_miscounted || told.kind == note::MISCOUNTS;
    let right = if told.kind == note::RECORDS_MONEY { MONEY } else { Tint::Good };
    let tint = if is_wrong { Tint::Warning } else { right };
    let mut event = LaneEvent::new(node, time, None, tint);
    event.stamp.push(Cell::new(Phrase::new(words).with("amount", told.args[0]), tint, true));
    event
}

/// What begins a snapshot is drawn in every picture, and so is what another server sends when it
/// records, until its receiver has recorded too.
fn add_departures(lanes: &mut Lanes, moment: &Illustrated<'_, GlobalSnapshot>, count: &Count<'_>) {
    for from in &count.cut {
        let Some(part) = from.part else { continue };
        let is_first = part.snapshot.initiator == from.node;
        let id = if moment.config.sabotage.no_markers { "sent-question" } else { "sent-marker" };
        for to in moment.members.iter().map(|member| member.id) {
            let is_counted = count.cut.iter().any(|it| it.node == to);
            // Without markers, nothing else shows what has made a server record.
            let is_asked = is_first && moment.config.sabotage.no_markers;
            let is_news = if has_balances(moment) { !is_counted || is_asked } else { is_first };
            let arrow =
                LaneArrow::sent(from.node, from.time, Some(Phrase::new(id)), MARKER).with_peer(to);
            let is_elsewhere = !is_first && moment.config.sabotage.ignore_order;
            lanes.arrows.extend((is_news && !is_elsewhere).then(|| arrow.stressed()));
        }
    }
}

/// The markers that follow a payment on its channel.
fn add_followers(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    count: &Count<'_>,
    payments: &[PastRequest],
) {
    for from in count.cut.iter().filter(|it| it.part.is_some()) {
        let paid = payments.iter().rfind(|it| it.node == from.node && it.asked <= from.time);
        if let Some(Value::Node(to)) = paid.map(|it| it.args[1])
            && !moment.config.sabotage.no_markers
        {
            let words = Some(Phrase::new("sent-marker"));
            let arrow = LaneArrow::sent(from.node, from.time, words, MARKER);
            lanes.arrows.push(arrow.with_peer(to).stressed());
        }
    }
}

/// The markers that the first server has sent again, and the report that has completed its sum.
fn add_repeats(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    count: &Count<'_>,
    notes: &[PastNote],
) {
    let is_first =
        |it: &&Counted<'_>| it.part.is_some_and(|part| part.snapshot.initiator == it.node);
    let Some(first) = count.cut.iter().find(is_first) else { return };
    for (time, node, told) in latest(moment.past.notes(&[note::SENDS_AGAIN])) {
        let Value::Node(to) = told.args[0] else { continue };
        let is_open = count.cut.iter().all(|it| it.node != to || it.time > time);
        if node == first.node && time > first.time && is_open {
            let arrow = LaneArrow::sent(node, time, Some(Phrase::new("again")), MARKER);
            lanes.arrows.push(arrow.with_peer(to).stressed());
        }
    }
    let sum = notes.iter().rfind(|it| it.2.kind == note::ADDS_UP && it.0 > first.time);
    let reports = arrived(moment.past, &INFO, first.node, "report");
    if let Some(last) = sum.and_then(|sum| reports.iter().rfind(|it| it.time <= sum.0)) {
        let arrow = LaneArrow::received(
            first.node,
            last.time,
            Some(Phrase::new("sent-report")),
            Tint::Good,
        );
        lanes.arrows.push(arrow.with_peer(last.from).stressed());
    }
}

/// A marker that has arrived stays if it made its server record, or followed recorded money.
fn add_markers(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, GlobalSnapshot>,
    notes: &[PastNote],
    has_balances: bool,
) {
    for member in moment.members {
        let markers = arrived(moment.past, &INFO, member.id, "marker");
        for marker in markers.iter().rev().take(MARKERS_MAX) {
            let own = notes.iter().rev().filter(|it| it.1 == member.id && it.0 <= marker.time);
            let is_record = |it: &&PastNote| it.2.kind == note::RECORDS_BALANCE;
            let is_first = own.clone().find(is_record).is_some_and(|it| it.0 == marker.time);
            let mut since = own.take_while(|it| !is_record(it));
            let closes = since.any(|it| it.2.args[1] == marker.from.into());
            let arrow = |words, tint| LaneArrow::received(member.id, marker.time, words, tint);
            lanes.arrows.extend(match is_first || closes {
                true => Some(arrow(Some(Phrase::new("sent-marker")), MARKER).stressed()),
                false => (!has_balances).then(|| arrow(None, MARKER).hidden()),
            });
        }
    }
}
