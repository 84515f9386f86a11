//! What the order is made of, in the words of the lanes: numbers, and what a message waits for.

use super::super::config::Order;
use super::deliveries::Drawing;
use faultline_kernel::illustration::{Bar, Cell, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

impl Drawing {
    /// Whether all servers should deliver in one order.
    pub(super) fn is_total(&self) -> bool {
        matches!(self.order, Order::Sequencer | Order::AgreedTimestamps)
    }

    /// A message with its number, if it has one and no other message has its text.
    pub(super) fn label(&self, text: Value) -> Phrase {
        let mut numbers = self.numbers.iter().filter(|it| it.0 == text);
        match (numbers.next(), numbers.next()) {
            (Some(&(_, number)), None) => numbered(number, text),
            _ => Phrase::of(text),
        }
    }

    /// When a server has delivered a message with this text, the first time.
    fn delivery(&self, node: NodeId, text: Value) -> Option<Time> {
        let (cell, mut events) = (self.cell(text, true), self.lanes.events.iter());
        events.find(|it| it.node == node && it.stamp.contains(&cell)).map(|it| it.time)
    }

    /// The message that must go just before this one, if the server has not delivered it so far.
    pub(super) fn missing(&self, node: NodeId, text: Value) -> Option<Value> {
        let needed = self.needs.iter().rev().find(|it| it.0 == text)?.1;
        self.delivery(node, needed).is_none().then_some(needed)
    }

    /// A bar for each time in which a server that did not wait has lacked a message.
    pub(super) fn add_gaps(&mut self) {
        for (node, time, needed) in core::mem::take(&mut self.gaps) {
            let words = Phrase::new("is-missing").with_phrase("text", self.label(needed));
            let mut bar = Bar::new(node, time, Cell::new(words, Tint::Warning, false)).timed();
            bar.until = self.delivery(node, needed);
            self.lanes.bars.push(bar);
        }
    }

    /// Gives deliveries their numbers, and leaves out words that say what a cell does.
    pub(super) fn finish(&mut self) {
        let mut events = core::mem::take(&mut self.lanes.events);
        for event in &mut events {
            let is_sent = event.words.as_ref().is_some_and(|it| it.id == Some("sends"));
            event.words.take_if(|words| matches!(words.id, Some("delivers" | "sends")));
            let mut delivered = 0;
            for cell in event.stamp.iter_mut().filter(|it| it.filled) {
                if let Some(&text) = self.texts.iter().find(|it| Phrase::of(**it) == cell.text) {
                    cell.text = self.label(text);
                    delivered += 1;
                }
            }
            if delivered > 1 && !is_sent && self.order != Order::AgreedTimestamps {
                event.words.get_or_insert(Phrase::new("in-order"));
            }
        }
        self.lanes.events = events;
    }
}

pub(super) fn numbered(number: Value, text: Value) -> Phrase {
    Phrase::new("numbered").with("number", number).with("text", text)
}
