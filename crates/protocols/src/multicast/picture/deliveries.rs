//! Lanes with what each server sends, holds back and delivers.

use super::super::config::{Order, SEQUENCER};
use super::super::protocol_info::{INFO, note};
use super::super::{Content as Change, Disk, HistoryEvent, Multicast};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many messages of a hold-back queue are looked at, and how much of a server's history.
const HELD_MAX: usize = 32;
const HISTORY_MAX: usize = 200;
/// Up to so many requests are drawn even if they are older than all notes.
const FEW: usize = 8;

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
    texts: Vec<Value>,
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
            drawing.add_receivers(moment);
            drawing.add_outages(&latest(moment.past.crashes()), &all);
        }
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
        let cause = earlier.find_map(|event| event.stamp.last().filter(|cell| cell.filled));
        let words = match (number, cause.filter(|_| self.order == Order::Causal)) {
            (Some(number), _) => Phrase::new("numbered").with("number", number).with("text", text),
            (_, Some(cause)) => {
                Phrase::new("after").with_phrase("cause", cause.text.clone()).with("text", text)
            }
            (None, None) => Phrase::of(text),
        };
        let is_worded = words.id.is_some();
        let mut event = LaneEvent::new(node, time, Some(Phrase::new("sends")), self.tint(text));
        event.stamp.push(self.cell(text, false));
        let arrow = LaneArrow::sent(node, time, Some(words), event.tint);
        self.lanes.arrows.push(if is_worded { arrow.stressed() } else { arrow });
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
                let words = Phrase::new("held-back");
                bars.push(Bar::new(node, time, Cell::new(words, tint, false)));
                Phrase::new("early")
            }
            note::NUMBERS => Phrase::new("numbers").with("number", third),
            note::PROPOSES => Phrase::new("proposes").with("clock", second),
            note::AGREES => Phrase::new("agrees").with("clock", second),
            note::IGNORES_PROPOSALS => Phrase::new("decides").with("clock", second),
            mistake => {
                event.tint = Tint::Warning;
                Phrase::new(if mistake == note::DELIVERS_COPY { "again" } else { "too-early" })
            }
        };
        event.words = Some(words);
        if !is_sender && matches!(told.kind, note::NUMBERS | note::PROPOSES | note::AGREES) {
            let number = Phrase::new("numbered").with("number", third).with("text", text);
            let words = (told.kind == note::NUMBERS).then_some(number);
            arrows.push(LaneArrow::sent(node, time, words, tint));
        }
    }

    /// A number that has left together with its message must not have the words of that.
    fn add_numbers(&mut self, moment: &Illustrated<'_, Multicast>, notes: &[PastNote]) {
        for node in moment.members.iter().map(|member| member.id) {
            let all = arrived(moment.past, &INFO, node, "number");
            for arrival in &all[all.len().saturating_sub(FEW)..] {
                let number = number(&moment.past.carried(node, arrival.time), "number");
                let is_it =
                    |it: &&PastNote| it.2.kind == note::NUMBERS && it.2.args[2] == number.into();
                let Some((.., told)) = notes.iter().rev().find(is_it) else { continue };
                let words = Phrase::new("numbered").with("number", number);
                let (words, tint) = (words.with("text", told.args[0]), self.tint(told.args[0]));
                self.lanes.arrows.push(LaneArrow::received(node, arrival.time, Some(words), tint));
            }
        }
    }

    /// A server that has received a message waits for its number, as its sender does.
    fn add_receivers(&mut self, moment: &Illustrated<'_, Multicast>) {
        for node in moment.members.iter().map(|member| member.id).filter(|it| *it != SEQUENCER) {
            let all = arrived(moment.past, &INFO, node, "multicast");
            for arrival in &all[all.len().saturating_sub(FEW)..] {
                let mut waiting = self.lanes.bars.iter().filter(|bar| {
                    (bar.node, bar.cell.text.id) == (arrival.from, Some("needs-number"))
                        && bar.from < arrival.time
                        && bar.until.is_none_or(|until| until > arrival.time)
                });
                // Of several messages of one sender, it could be any.
                let (Some(sent), None) = (waiting.next(), waiting.next()) else { continue };
                let mut bar = Bar::new(node, arrival.time, sent.cell.clone());
                let delivers = |it: &Cell| it.filled && it.tint == bar.cell.tint;
                let own = self.lanes.events.iter().filter(|it| it.node == node);
                let mut since = own.filter(|it| it.time >= sent.from);
                bar.until = since.find(|it| it.stamp.iter().any(delivers)).map(|it| it.time);
                let is_known =
                    |it: &Bar| (it.node, &it.cell, it.until) == (node, &bar.cell, bar.until);
                if bar.until.is_none_or(|it| it > bar.from) && !self.lanes.bars.iter().any(is_known)
                {
                    self.lanes.bars.push(bar);
                }
            }
        }
    }

    /// The times from a crash of the sequencer to its next number. Who waits then stands out.
    fn add_outages(&mut self, crashes: &[(Time, NodeId)], notes: &[PastNote]) {
        for &(time, _) in crashes.iter().filter(|crash| crash.1 == SEQUENCER) {
            let mut band = Band::new(time, Phrase::new("outage"), Tint::Warning);
            let next = notes.iter().find(|it| it.2.kind == note::NUMBERS && it.0 > time);
            band.until = next.map(|it| it.0);
            let is_stuck = |bar: &&mut Bar| {
                bar.until.is_none_or(|until| until > time)
                    && band.until.is_none_or(|until| until > bar.from)
            };
            for bar in self.lanes.bars.iter_mut().filter(is_stuck) {
                bar.cell = Cell::new(Phrase::new("no-number"), Tint::Warning, true);
            }
            self.lanes.filled_width = 70;
            if self.lanes.bands.last().is_none_or(|last| last.until != band.until) {
                self.lanes.bands.push(band);
            }
        }
    }
}
