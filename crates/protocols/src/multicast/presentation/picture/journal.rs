//! What the servers have sent and noted lately. Notes know a message only by its text.

use super::Moment;
use crate::multicast::config::{Config, Order};
use crate::multicast::protocol_info::{INFO, note};
use crate::multicast::{Content, Disk, GroupMessage, HistoryEvent};
use crate::shared::presentation::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, PastRequest, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// How many messages of a hold-back queue are looked at, and how much of a server's history.
const HELD_MAX: usize = 32;
const HISTORY_MAX: usize = 200;

/// A message that a server has sent for a client.
pub(super) struct Sending {
    pub(super) node: NodeId,
    pub(super) time: Time,
    pub(super) text: Value,
}

pub(super) struct Journal<'a> {
    pub(super) config: &'a Config,
    /// What each server has on its disk, or on the way there.
    pub(super) disks: Vec<&'a Disk>,
    pub(super) sendings: Vec<Sending>,
    pub(super) notes: Vec<Noted>,
    /// Whether a client has changed the account.
    pub(super) has_account: bool,
}

impl<'a> Journal<'a> {
    pub(super) fn read(moment: &Moment<'a>) -> Self {
        let durable = moment.nodes().map(|(_, node, disk)| node.map_or(disk, |it| &it.durable));
        let disks: Vec<&Disk> = durable.collect();
        let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
        let all_notes = moment.notes(&kinds);
        let count = all_notes.len();
        let notes = latest(all_notes);
        // A request that is older than the notes would seem to wait for ever.
        let since = notes.first().filter(|_| notes.len() < count).map(|note| note.time);
        let mut requests = latest(moment.past.requests());
        let has_account = requests.iter().any(|request| change_of(request).is_some());
        requests.retain(|it| Some(it.asked) >= since && is_sent(it, disks[it.node.index()]));
        let sending = |request: &PastRequest| Sending {
            node: request.node,
            time: request.asked,
            text: requested_text(request),
        };
        let sendings = requests.iter().map(sending).collect();
        Self { config: moment.config, disks, sendings, notes, has_account }
    }

    pub(super) fn notes_of(&self, kinds: &[u8]) -> impl DoubleEndedIterator<Item = &Noted> {
        self.notes.iter().filter(move |note| kinds.contains(&note.kind))
    }

    /// The deliveries of a server, the earliest first.
    pub(super) fn deliveries(&self, server: NodeId) -> impl DoubleEndedIterator<Item = &Noted> {
        self.notes.iter().filter(move |note| note.node == server && is_delivery(note))
    }

    /// When a server has delivered a message with this text, the first time from `since` on.
    pub(super) fn delivery(&self, server: NodeId, text: Value, since: Time) -> Option<Time> {
        let mut later = self.deliveries(server).filter(|note| note.time >= since);
        later.find(|note| note.value("text") == text).map(|note| note.time)
    }

    /// The latest message with this text that was sent up to a time.
    pub(super) fn sending(&self, text: Value, time: Time) -> Option<&Sending> {
        self.sendings.iter().rfind(|it| it.text == text && it.time <= time)
    }

    /// The text of the message that FIFO or causal order puts just before this one.
    pub(super) fn cause(&self, sending: &Sending) -> Option<Value> {
        match self.config.order {
            Order::Fifo => {
                let mut own = self.sendings.iter().filter(|it| it.node == sending.node);
                own.rfind(|it| it.time < sending.time).map(|it| it.text)
            }
            Order::Causal => {
                let last = self.deliveries(sending.node).rfind(|note| note.time < sending.time);
                last.map(|note| note.value("text"))
            }
            Order::Arrival | Order::Sequencer | Order::AgreedTimestamps => None,
        }
    }

    /// A message with its number, if it has one and no other message has its text.
    pub(super) fn label(&self, text: Value) -> Phrase {
        let mut alike = self.sendings.iter().filter(|it| it.text == text);
        match alike.next().filter(|_| alike.next().is_none()).and_then(|it| self.number(it)) {
            Some(number) => Phrase::new("numbered").with("number", number).with("text", text),
            None => Phrase::of(text),
        }
    }

    /// The number that decides the place of a message: from its sender, or from the sequencer.
    fn number(&self, sending: &Sending) -> Option<u64> {
        if self.config.order != Order::Fifo {
            let mut later = self.notes_of(&[note::NUMBERS]).filter(|it| it.time >= sending.time);
            return later.find(|note| note.value("text") == sending.text)?.number("number");
        }
        let disk = self.disks[sending.node.index()];
        let mut sent =
            disk.history.iter().rev().take(HISTORY_MAX).filter_map(|event| match event {
                HistoryEvent::Sent(id) => disk.messages.get(id),
                HistoryEvent::Delivered(_) => None,
            });
        Some(sent.find(|message| text_of(message) == sending.text)?.id.number.into())
    }

    pub(super) fn tint(&self, text: Value) -> Tint {
        let place = self.sendings.iter().position(|it| it.text == text);
        place.map_or(Tint::Plain, |place| Tint::Hue(place as u64 + 1))
    }

    pub(super) fn cell(&self, text: Value, is_filled: bool) -> Cell {
        Cell::new(Phrase::of(text), self.tint(text), is_filled)
    }

    /// Whether a server has delivered a message too early or twice, or has another balance than
    /// most of those with the same messages. Without a total order no balance is the right one, so
    /// any difference counts.
    pub(super) fn is_wrong(&self, disk: &Disk) -> bool {
        let has_copies = |disk: &Disk| disk.deliveries as usize > disk.messages.len();
        let peers =
            self.disks.iter().filter(|it| it.delivered == disk.delivered && !has_copies(it));
        let others = peers.clone().filter(|peer| peer.balance != disk.balance).count();
        let differs = others > 0 && (!self.config.is_total() || 2 * others >= peers.count());
        disk.early > 0 || has_copies(disk) || differs
    }
}

pub(super) fn is_delivery(note: &Noted) -> bool {
    matches!(note.kind, note::DELIVERS | note::DELIVERS_OWN | note::DELIVERS_COPY)
}

pub(super) fn text_of(message: &GroupMessage) -> Value {
    message.content.label().into()
}

/// The first messages of a hold-back queue.
pub(super) fn held_back(disk: &Disk) -> impl Iterator<Item = &GroupMessage> {
    disk.held_back.iter().take(HELD_MAX).filter_map(|id| disk.messages.get(id))
}

/// Whether a server has sent what a client asked for. One that was down has not.
fn is_sent(request: &PastRequest, disk: &Disk) -> bool {
    let mut own = held_back(disk).filter(|message| message.id.server() == request.node);
    request.answer.is_some() || own.any(|message| text_of(message) == requested_text(request))
}

/// The change to the account that a client has asked for; `None` for a post.
fn change_of(request: &PastRequest) -> Option<Content> {
    let [Value::Number(amount), ..] = request.args else { return None };
    let amount = u32::try_from(amount).ok()?;
    Some(match INFO.requests[usize::from(request.kind)].id {
        "deposit" => Content::Deposit { deposit: amount },
        _ => Content::Interest { interest: amount },
    })
}

fn requested_text(request: &PastRequest) -> Value {
    let [post, ..] = request.args;
    change_of(request).map_or(post, |change| change.label().into())
}
