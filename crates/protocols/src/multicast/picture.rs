//! The picture: a lane for each server with what it sends, holds back and delivers. Each message
//! has a colour of its own.

use super::config::{Order, SEQUENCER};
use super::protocol_info::{INFO, note};
use super::{Content as Change, Disk, GroupMessage, Multicast};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    Lanes, PastNote, PastRequest, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many messages a row of a card lists.
const CELLS_MAX: usize = 8;
/// How many messages of a hold-back queue are looked at.
const HELD_MAX: usize = 32;
/// Up to so many deliveries, the lanes show the balance after each.
const BALANCES_MAX: u32 = 32;

pub(super) fn illustrate(moment: &Illustrated<'_, Multicast>) -> Illustration {
    let disks: Vec<&Disk> = moment.nodes().map(|it| it.1.map_or(it.2, |it| &it.durable)).collect();
    let mut requests = latest(moment.past.requests());
    requests.retain(|request| is_sent(request, disks[request.node.index()]));
    let mut drawing = Drawing {
        lanes: Lanes::new(moment.members.iter().map(|member| member.id).collect()),
        order: moment.config.order,
        texts: Vec::new(),
        sent: Vec::new(),
    };
    drawing.add_past(moment, &requests);
    let mut picture = Illustration::default();
    for (member, disk) in moment.members.iter().zip(&disks) {
        picture.cards.push(drawing.card(member.id, disk, &disks));
    }
    for (member, disk) in moment.members.iter().zip(&disks) {
        drawing.add_balances(member.id, disk);
    }
    picture.figure = Some(Figure::Lanes(drawing.lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// Whether a server has sent what a client asked for. One that was down has not.
fn is_sent(request: &PastRequest, disk: &Disk) -> bool {
    let own = disk.held_back.iter().take(HELD_MAX).filter(|id| id.server() == request.node);
    let mut texts = own.filter_map(|id| disk.messages.get(id)).map(|it| it.content.label());
    request.answer.is_some() || texts.any(|text| text_of(request) == text.into())
}

/// The text of the message that a client has asked for.
fn text_of(request: &PastRequest) -> Value {
    let Value::Number(number) = request.args[0] else { return request.args[0] };
    let number = u32::try_from(number).unwrap_or(u32::MAX);
    let change = match INFO.requests[usize::from(request.kind)].id {
        "deposit" => Change::Deposit { deposit: number },
        _ => Change::Interest { interest: number },
    };
    change.label().into()
}

struct Drawing {
    lanes: Lanes,
    order: Order,
    /// The texts of messages, in the order of their colours.
    texts: Vec<Value>,
    /// Which server sent a message when.
    sent: Vec<(NodeId, Time)>,
}

impl Drawing {
    fn tint(&self, text: Value) -> Tint {
        let mut numbered = (1..).zip(&self.texts);
        numbered.find(|it| *it.1 == text).map_or(Tint::Plain, |(number, _)| Tint::Hue(number))
    }

    fn cell(&self, text: Value, is_delivered: bool) -> Cell {
        Cell::new(Phrase::of(text), self.tint(text), is_delivered)
    }

    fn card(&self, node: NodeId, disk: &Disk, all: &[&Disk]) -> Card {
        let mut card = match self.order == Order::Sequencer && node == SEQUENCER {
            true => Card::new(Sign::new("ListOrdered"), Some(Phrase::new("sequencer"))),
            false => Card::new(Sign::SERVER, None),
        };
        let cell = |it: &GroupMessage, filled| self.cell(it.content.label().into(), filled);
        let delivered = disk.last_deliveries(CELLS_MAX).into_iter();
        let delivered: Vec<Cell> = delivered.map(|it| cell(it, true)).collect();
        let held = disk.held_back.iter().take(CELLS_MAX).filter_map(|id| disk.messages.get(id));
        let held: Vec<Cell> = held.map(|it| cell(it, false)).collect();
        let before = u64::from(disk.deliveries).saturating_sub(delivered.len() as u64);
        let more = (disk.held_back.len() - held.len()) as u64;
        card.rows.push(Row::disk("delivered", Content::Log(delivered, before)));
        card.rows.push(Row::disk("held-back", Content::Cells(held, more)));
        card.status = disk.balance.map(|balance| Phrase::new("balance").with("balance", balance));
        let differs = |it: &&Disk| it.delivered == disk.delivered && it.balance != disk.balance;
        let is_wrong = disk.early > 0 || all.iter().any(differs);
        card.tint = Some(if is_wrong { Tint::Warning } else { Tint::Plain });
        card
    }

    /// Adds requests and notes in the order of their times.
    fn add_past(&mut self, moment: &Illustrated<'_, Multicast>, requests: &[PastRequest]) {
        for text in requests.iter().map(text_of) {
            if !self.texts.contains(&text) {
                self.texts.push(text);
            }
        }
        let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
        let mut notes = latest(moment.past.notes(&kinds)).into_iter().peekable();
        let first = notes.peek().map_or(Time::ZERO, |told| told.0);
        let is_recent = |it: &&PastRequest| it.asked >= first || requests.len() <= CELLS_MAX;
        for request in requests.iter().filter(is_recent) {
            while let Some(told) = notes.next_if(|told| told.0 < request.asked) {
                self.add_note(told);
            }
            self.add_request(request);
        }
        notes.for_each(|told| self.add_note(told));
    }

    fn add_request(&mut self, request: &PastRequest) {
        let (node, time, text) = (request.node, request.asked, text_of(request));
        let mut earlier = self.lanes.events.iter().rev().filter(|event| event.node == node);
        let cause = earlier.find_map(|event| event.stamp.last().filter(|cell| cell.filled));
        let words = match cause.filter(|_| self.order == Order::Causal) {
            Some(cause) => Phrase::new("sends-after").with_phrase("cause", cause.text.clone()),
            None => Phrase::new("sends"),
        };
        let mut event = LaneEvent::new(node, time, Some(words), self.tint(text));
        event.stamp.push(self.cell(text, false));
        self.lanes.arrows.push(LaneArrow::sent(node, time, None, event.tint));
        self.lanes.events.push(event);
        self.sent.push((node, time));
        if self.order == Order::Sequencer && node != SEQUENCER {
            let cell = Cell::new(Phrase::new("needs-number"), self.tint(text), false);
            self.lanes.bars.push(Bar::new(node, time, cell));
        }
    }

    /// All that one handler does is one event.
    fn add_note(&mut self, (time, node, told): PastNote) {
        let [text, second, third, _] = told.args;
        let (tint, is_sender) = (self.tint(text), self.sent.last() == Some(&(node, time)));
        let is_delivery =
            matches!(told.kind, note::DELIVERS | note::DELIVERS_OWN | note::DELIVERS_COPY);
        let cell = self.cell(text, is_delivery);
        let Lanes { events, bars, arrows, .. } = &mut self.lanes;
        if events.last().is_none_or(|event| (event.node, event.time) != (node, time)) {
            events.push(LaneEvent::new(node, time, Some(Phrase::new("delivers")), tint));
        }
        let Some(event) = events.last_mut() else { return };
        match event.stamp.iter_mut().find(|it| it.text == cell.text) {
            Some(known) => known.filled |= is_delivery,
            None => event.stamp.push(cell),
        }
        let words = match told.kind {
            note::DELIVERS | note::DELIVERS_OWN => {
                let held = bars.iter_mut().filter(|bar| bar.node == node && bar.cell.tint == tint);
                held.for_each(|bar| bar.until = bar.until.or(Some(time)));
                return;
            }
            note::WAITS_FOR_EARLIER | note::WAITS_FOR_CAUSE => {
                let of = if told.kind == note::WAITS_FOR_CAUSE { third } else { second };
                let words = Phrase::new("waits-for").with("of", of);
                bars.push(Bar::new(node, time, Cell::new(words, tint, false)));
                Phrase::new("holds-back")
            }
            note::NUMBERS => Phrase::new("numbers").with("number", third),
            note::PROPOSES => Phrase::new("proposes").with("clock", second),
            note::AGREES => Phrase::new("agrees").with("clock", second).with("of", third),
            note::IGNORES_PROPOSALS => Phrase::new("decides").with("clock", second),
            mistake => {
                event.tint = Tint::Warning;
                Phrase::new(if mistake == note::DELIVERS_COPY { "again" } else { "too-early" })
            }
        };
        event.words = Some(words);
        if !is_sender && matches!(told.kind, note::NUMBERS | note::PROPOSES | note::AGREES) {
            arrows.push(LaneArrow::sent(node, time, None, tint));
        }
    }

    /// Puts the balance behind what a server has delivered, if the lanes have all of that.
    fn add_balances(&mut self, node: NodeId, disk: &Disk) {
        let count = |event: &LaneEvent| event.stamp.iter().filter(|cell| cell.filled).count();
        let drawn: usize = self.lanes.events.iter().filter(|it| it.node == node).map(count).sum();
        if disk.deliveries > BALANCES_MAX || drawn != disk.deliveries as usize {
            return;
        }
        let (mut deliveries, mut balance) = (disk.deliveries(), None);
        for event in self.lanes.events.iter_mut().filter(|event| event.node == node) {
            let before = balance;
            for message in deliveries.by_ref().take(count(event)) {
                balance = message.content.apply(balance);
            }
            if balance != before {
                let words = Phrase::new("makes").with("balance", balance);
                event.stamp.push(Cell::new(words, Tint::Plain, false));
            }
        }
    }
}
