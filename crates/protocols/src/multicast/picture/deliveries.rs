//! Lanes with what each server sends, holds back and delivers.

use super::super::config::{Order, SEQUENCER};
use super::super::protocol_info::{INFO, note};
use super::super::{Content as Change, Disk, HistoryEvent, Multicast};
use super::labels::numbered;
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many messages of a hold-back queue are looked at, and how much of a server's history.
const HELD_MAX: usize = 32;
const HISTORY_MAX: usize = 200;
/// Up to so many requests are drawn even if they are older than all notes.
pub(super) const FEW: usize = 8;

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

/// The number that its sender has given the message of the first of these requests.
fn number_of(requests: &[PastRequest], disk: &Disk) -> Option<u32> {
    let (request, later) = requests.split_first()?;
    let mut sent = disk.history.iter().rev().take(HISTORY_MAX).filter_map(|event| match event {
        HistoryEvent::Sent(id) => disk.messages.get(id),
        HistoryEvent::Delivered(_) => None,
    });
    let message = sent.nth(later.iter().filter(|it| it.node == request.node).count())?;
    (text_of(request) == message.content.label().into()).then_some(message.id.number)
}

pub(super) struct Drawing {
    pub(super) lanes: Lanes,
    pub(super) order: Order,
    /// Whether a client has changed the account.
    pub(super) has_account: bool,
    /// The texts of messages, in the order of their colours.
    pub(super) texts: Vec<Value>,
    /// Texts with their numbers, from their sender or from the sequencer.
    pub(super) numbers: Vec<(Value, Value)>,
    /// Texts, each with the one that must be delivered just before it.
    pub(super) needs: Vec<(Value, Value)>,
    /// Which server has gone on when without which message.
    pub(super) gaps: Vec<(NodeId, Time, Value)>,
    /// The server whose copy of a message matters most, so that only its arrow has words.
    aim: NodeId,
    /// Which server has sent a message when, the last time.
    sent: Option<(NodeId, Time)>,
}

impl Drawing {
    /// Adds requests and notes in the order of their times.
    pub(super) fn of(moment: &Illustrated<'_, Multicast>, disks: &[&Disk]) -> Self {
        let mut requests = latest(moment.past.requests());
        requests.retain(|request| is_sent(request, disks[request.node.index()]));
        let mut drawing = Self {
            lanes: Lanes::new(moment.members.iter().map(|member| member.id).collect()),
            order: moment.config.order,
            has_account: requests.iter().any(|it| matches!(it.args[0], Value::Number(_))),
            texts: Vec::new(),
            numbers: Vec::new(),
            needs: Vec::new(),
            gaps: Vec::new(),
            aim: match moment.focus {
                "sequencer" => SEQUENCER,
                "balances" => NodeId(1),
                _ => moment.members.last().map_or(SEQUENCER, |member| member.id),
            },
            sent: None,
        };
        drawing.lanes.has_wide_cards = true;
        for text in requests.iter().map(text_of) {
            if !drawing.texts.contains(&text) {
                drawing.texts.push(text);
            }
        }
        let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
        let all = latest(moment.past.notes(&kinds));
        let first = all.first().filter(|_| requests.len() > FEW).map_or(Time::ZERO, |told| told.0);
        let mut notes = all.iter().peekable();
        for (place, request) in requests.iter().enumerate().filter(|it| it.1.asked >= first) {
            while let Some(told) = notes.next_if(|told| told.0 < request.asked) {
                drawing.add_note(*told);
            }
            let disk = disks[request.node.index()];
            let number =
                (drawing.order == Order::Fifo).then(|| number_of(&requests[place..], disk));
            drawing.add_request(request, number.flatten());
        }
        notes.for_each(|told| drawing.add_note(*told));
        if drawing.order == Order::Sequencer {
            drawing.add_numbers(moment, &all);
            if moment.focus != "sequencer" {
                drawing.add_receivers(moment);
            }
            drawing.add_outages(moment.now, &latest(moment.past.crashes()), &all);
        }
        drawing.add_gaps();
        drawing
    }

    pub(super) fn tint(&self, text: Value) -> Tint {
        let mut numbered = (1..).zip(&self.texts);
        numbered.find(|it| *it.1 == text).map_or(Tint::Plain, |(number, _)| Tint::Hue(number))
    }

    pub(super) fn cell(&self, text: Value, is_delivered: bool) -> Cell {
        Cell::new(Phrase::of(text), self.tint(text), is_delivered)
    }

    /// Its arrows say what the order is made of: the number of the message, or its cause.
    fn add_request(&mut self, request: &PastRequest, number: Option<u32>) {
        let (node, time, text) = (request.node, request.asked, text_of(request));
        let mut earlier = self.lanes.events.iter().rev().filter(|event| event.node == node);
        let cause = match matches!(self.order, Order::Fifo) {
            true => earlier.find(|it| it.words == Some(Phrase::new("sends"))),
            false => earlier.find(|it| it.stamp.last().is_some_and(|cell| cell.filled)),
        };
        let cause = cause.and_then(|it| it.stamp.last()).map(|it| &it.text);
        let cause = self.texts.iter().copied().find(|it| Some(&Phrase::of(*it)) == cause);
        let cause = cause.filter(|_| matches!(self.order, Order::Fifo | Order::Causal));
        self.needs.extend(cause.map(|cause| (text, cause)));
        self.numbers.extend(number.map(|number| (text, number.into())));
        let words = match (number, cause.filter(|_| self.order == Order::Causal)) {
            (Some(number), _) => numbered(number.into(), text),
            (_, Some(cause)) => Phrase::new("after").with("cause", cause).with("text", text),
            (None, None) => Phrase::of(text),
        };
        let mut event = LaneEvent::new(node, time, Some(Phrase::new("sends")), self.tint(text));
        event.stamp.push(self.cell(text, false));
        let mut arrow = LaneArrow::sent(node, time, Some(words), event.tint);
        // A timestamp may leave together with its message.
        arrow.is_stressed = self.order != Order::AgreedTimestamps;
        if node == self.aim {
            self.lanes.arrows.push(arrow);
        } else {
            if self.aim != SEQUENCER || self.order != Order::Sequencer {
                self.lanes.arrows.push(LaneArrow::sent(node, time, None, event.tint));
            }
            self.lanes.arrows.push(arrow.with_peer(self.aim));
        }
        self.lanes.events.push(event);
        self.sent = Some((node, time));
        if self.order == Order::Sequencer && node != SEQUENCER {
            let words = Phrase::new("needs-number");
            self.lanes.bars.push(Bar::new(node, time, Cell::new(words, self.tint(text), false)));
        }
    }

    /// All that one handler does is one event.
    fn add_note(&mut self, (time, node, told): PastNote) {
        let [text, second, third, _] = told.args;
        let (tint, is_sender) = (self.tint(text), self.sent == Some((node, time)));
        let is_delivery =
            matches!(told.kind, note::DELIVERS | note::DELIVERS_OWN | note::DELIVERS_COPY);
        let cell = self.cell(text, is_delivery);
        if told.kind == note::NUMBERS {
            self.needs.extend(self.numbers.last().map(|before| (text, before.0)));
            self.numbers.push((text, third));
        }
        let missing = self.missing(node, text);
        let awaited =
            missing.map(|it| Phrase::new("waits-for").with_phrase("text", self.label(it)));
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
                let words = awaited.unwrap_or_else(|| Phrase::new("held-back"));
                bars.push(Bar::new(node, time, Cell::new(words, tint, false)));
                Phrase::new("early")
            }
            note::NUMBERS => Phrase::new("numbers").with("number", third),
            note::PROPOSES => Phrase::new("proposes").with("clock", second),
            note::AGREES => Phrase::new("agrees").with("clock", second),
            // Its words come with the whole timestamp.
            note::IGNORES_PROPOSALS => return,
            mistake => {
                event.tint = Tint::Warning;
                let missing = missing.filter(|_| mistake != note::DELIVERS_COPY);
                self.gaps.extend(missing.map(|it| (node, time, it)));
                if let (note::DELIVERS_COPY, Some(copy)) = (mistake, event.stamp.last_mut()) {
                    copy.tint = Tint::Warning;
                    let words = Some(Phrase::new("copy").with("text", text));
                    arrows.push(LaneArrow::received(node, time, words, Tint::Warning));
                }
                Phrase::new(if mistake == note::DELIVERS_COPY { "again" } else { "too-early" })
            }
        };
        event.words = Some(words);
        if !is_sender && matches!(told.kind, note::NUMBERS | note::PROPOSES | note::AGREES) {
            let words = (told.kind == note::NUMBERS).then(|| numbered(third, text));
            let arrow = LaneArrow::sent(node, time, words, tint);
            arrows.push(if told.kind == note::NUMBERS { arrow.stressed() } else { arrow });
        } else if told.kind == note::NUMBERS {
            let own = arrows.iter_mut().filter(|it| (it.node, it.time) == (node, time));
            own.filter_map(|it| it.words.as_mut()).for_each(|it| *it = numbered(third, text));
        }
    }
}
