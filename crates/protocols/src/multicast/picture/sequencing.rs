//! What lanes show only with a sequencer: numbers on arrows, who waits for one, and outages.

use super::super::Multicast;
use super::super::config::SEQUENCER;
use super::super::protocol_info::{INFO, note};
use super::deliveries::{Drawing, FEW};
use crate::shared::declare::past_messages::{arrived, number};
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// A shorter wait does not say how long it is.
const TIMED_MIN: Span = Span::millis(50);

impl Drawing {
    /// A number that has left together with its message must not have the words of that.
    pub(super) fn add_numbers(&mut self, moment: &Illustrated<'_, Multicast>, notes: &[PastNote]) {
        for node in moment.members.iter().map(|member| member.id) {
            let all = arrived(moment.past, &INFO, node, "number");
            for arrival in &all[all.len().saturating_sub(FEW)..] {
                let number = number(&moment.past.carried(node, arrival.time), "number");
                let is_it =
                    |it: &&PastNote| it.2.kind == note::NUMBERS && it.2.args[2] == number.into();
                let Some((.., told)) = notes.iter().rev().find(is_it) else { continue };
                let words = Phrase::new("numbered").with("number", number);
                let (words, tint) = (words.with("text", told.args[0]), self.tint(told.args[0]));
                let words = Some(words).filter(|_| !matches!(moment.focus, "sequencer" | "outage"));
                let arrow = LaneArrow::received(node, arrival.time, words, tint);
                // Ahead of its message, a number would seem to be that message.
                let is_used = notes.iter().any(|it| (it.0, it.1) == (arrival.time, node));
                let is_hidden = moment.focus == "receiver" && !is_used;
                self.lanes.arrows.push(if is_hidden { arrow.hidden() } else { arrow });
            }
        }
        let all = arrived(moment.past, &INFO, SEQUENCER, "multicast");
        for arrival in &all[all.len().saturating_sub(FEW)..] {
            let is_it = |it: &&PastNote| it.2.kind == note::NUMBERS && it.0 == arrival.time;
            let told = notes.iter().find(is_it).map(|it| it.2.args);
            if let Some([text, ..]) = told.filter(|it| it[1] != arrival.from.into()) {
                let words = Some(Phrase::new("passed-on").with("text", text));
                let arrow = LaneArrow::received(SEQUENCER, arrival.time, words, self.tint(text));
                self.lanes.arrows.push(arrow);
            }
        }
    }

    /// A server that has received a message waits for its number, as its sender does.
    pub(super) fn add_receivers(&mut self, moment: &Illustrated<'_, Multicast>) {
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
    pub(super) fn add_outages(
        &mut self,
        now: Time,
        crashes: &[(Time, NodeId)],
        notes: &[PastNote],
    ) {
        for &(time, _) in crashes.iter().filter(|crash| crash.1 == SEQUENCER) {
            let mut band = Band::new(time, Phrase::new("outage"), Tint::Warning);
            let next = notes.iter().find(|it| it.2.kind == note::NUMBERS && it.0 > time);
            band.until = next.map(|it| it.0);
            let is_stuck = |bar: &&mut Bar| {
                bar.until.is_none_or(|until| until > time)
                    && band.until.is_none_or(|until| until > bar.from)
            };
            for bar in self.lanes.bars.iter_mut().filter(is_stuck) {
                bar.cell = Cell::new(Phrase::new("no-number"), bar.cell.tint, false);
                bar.is_timed = now.since(bar.from) >= TIMED_MIN;
            }
            self.lanes.filled_width = 70;
            if self.lanes.bands.last().is_none_or(|last| last.until != band.until) {
                self.lanes.bands.push(band);
            }
        }
    }
}
