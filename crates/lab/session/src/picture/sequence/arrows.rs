//! The words and the colours of the messages in a diagram.

use super::Reading;
use super::past::Past;
use super::texts::say;
use super::traffic::Message;
use faultline_kernel::ExchangeRole;
use faultline_picture::Colour;
use faultline_picture::sequence::{self, Arrow, End, EventKind, Sequence};
use faultline_sim::Reception;

/// The colours that tell a few senders apart, where messages have none of their own.
const SENDER_COLOURS: [Colour; 4] =
    [Colour::Named(0), Colour::Hue(2), Colour::Hue(1), Colour::Hue(3)];

impl Reading<'_> {
    /// Requests have their colours, and replies recede, unless they refuse, report a value, or are
    /// answered in turn.
    pub(super) fn add_arrows(&self, sequence: &mut Sequence) {
        let (past, messages) = (&self.past, &self.traffic.messages);
        let words = |message: &Message| {
            let words = sequence::message_words(self.run, message.send);
            self.words_on_lanes(message, words)
        };
        let words: Vec<(String, Colour)> = messages.iter().map(words).collect();
        let is_plain = |colour| matches!(colour, Colour::Ink | Colour::Soft | Colour::Warning);
        let has_colours = !words.iter().all(|(_, colour)| is_plain(*colour));
        for (message, (mut label, colour)) in messages.iter().zip(words) {
            let &Message { send, ending, way: [from, to], .. } = message;
            let kind = past.message_kind(send);
            let is_news = kind.exchange_role == ExchangeRole::Reply
                && ending.is_some_and(|event| past.is_news(event));
            let is_answered = ending.is_some_and(|it| past.sends(it).any(|it| past.is_reply(it)));
            let colour = match kind.exchange_role {
                ExchangeRole::Reply if is_news => colour,
                ExchangeRole::Reply if !is_answered => Colour::Quiet,
                _ if colour == Colour::Ink && !has_colours => {
                    SENDER_COLOURS[from.index() % SENDER_COLOURS.len()]
                }
                _ => colour,
            };
            if message.event != send {
                label = say("why-copy", &[("words", label.into())]);
            }
            let (Some(from), Some(to)) = (sequence.lane_of(from), sequence.lane_of(to)) else {
                continue;
            };
            let (start, end) = (past.at(past.handler(send)), past.end_of(ending));
            let is_reply = past.is_reply(send);
            // A heartbeat has the colour of its sender's last request, which tells leaders apart.
            let last = sequence.arrows.iter().rfind(|it| it.from == from && !it.is_reply);
            let last = last.filter(|_| colour == Colour::Soft && !is_reply && has_colours);
            let colour = last.map_or(colour, |last| last.colour);
            let (event, is_bold) = (message.event, is_news);
            let arrow = Arrow { event, from, to, start, end, label, colour, is_bold, is_reply };
            past.add_arrow(sequence, arrow, self.traffic.events.start);
        }
    }
}

impl Past<'_> {
    /// What has become of a message that has ended in this event, or not at all.
    pub fn end_of(&self, ending: Option<u32>) -> End {
        match ending {
            Some(event) if self.is(event, faultline_sim::EventKind::Lost) => {
                End::Lost(self.at(event))
            }
            Some(event) => match self.log.reception(event, self.end) {
                Reception::Received(handler) => End::Delivered(self.at(handler)),
                Reception::Waiting => End::InFlight,
                Reception::Discarded(_) => End::Lost(self.at(event)),
            },
            None => End::InFlight,
        }
    }

    /// Adds an arrow with the events at its ends. One that began before `first` enters at the edge.
    pub fn add_arrow(&self, sequence: &mut Sequence, arrow: Arrow, first: u32) {
        if arrow.start.1 >= first {
            self.add_handler(sequence, arrow.start.1);
        }
        if let End::Delivered(at) | End::Lost(at) = arrow.end {
            let lane = matches!(arrow.end, End::Delivered(_)).then_some(arrow.to);
            sequence.event(at, lane, EventKind::Start);
        }
        sequence.arrows.push(arrow);
    }

    /// The event of a diagram for a handler, unless its node has no lane.
    pub fn add_handler<'s>(
        &self,
        sequence: &'s mut Sequence,
        handler: u32,
    ) -> Option<&'s mut sequence::Event> {
        use faultline_sim::EventKind::{Boot, Deliver, Saved};
        let record = self.record(handler);
        let kind = match record.kind() {
            Deliver if record.node == record.other => EventKind::Continuation,
            Boot if self.is_first_boot(handler) => EventKind::Start,
            Boot | Saved => EventKind::Continuation,
            _ => EventKind::Start,
        };
        let lane = sequence.lane_of(record.node_id()?)?;
        Some(sequence.event(self.at(handler), Some(lane), kind))
    }

    /// Whether the reply that arrives in an event reports a value that its sender had stored.
    fn is_news(&self, arrival: u32) -> bool {
        let Some(send) = self.sending(arrival) else { return false };
        let mut kinds = self.notes(self.handler(send)).filter_map(|note| self.note_kind(note));
        let readers = || self.states().iter().flat_map(|state| &state.read_by);
        kinds.any(|kind| kind.args.contains(&"value") && readers().any(|it| it.note == kind.id))
    }
}
