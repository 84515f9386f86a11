//! Probes without an ack on lanes, as in figure 1 of the paper. No member remembers them, so they
//! are pieced together from notes and arrivals.

use super::{Moment, about};
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::presentation::service_lanes::bar;
use crate::swim::protocol_info::{INFO, note};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Bar, LaneArrow, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

pub(super) const PINGS: [u8; 2] = [INFO.message_kind("ping"), INFO.message_kind("ping-news")];
pub(super) const ACKS: [u8; 2] = [INFO.message_kind("ack"), INFO.message_kind("ack-news")];
const PING_REQ: u8 = INFO.message_kind("ping-req");

/// A probe whose ack has not come in time.
pub(super) struct FailedProbe {
    pub(super) prober: NodeId,
    target: NodeId,
    pub(super) sent: Time,
    /// How long it may take. Lifeguard makes that longer for a member that doubts itself.
    period: Span,
    /// When others were asked for help.
    asked: Option<Time>,
}

/// The probes of a member that have failed according to these notes, or are about to.
pub(super) fn of(moment: &Moment<'_>, target: NodeId, notes: &[Noted]) -> Vec<FailedProbe> {
    let config = moment.config;
    let mut failed = Vec::new();
    let mut factors = alloc::vec![1; moment.members.len()];
    for note in notes {
        let factor = &mut factors[note.node.index()];
        *factor = note.number("times").unwrap_or(*factor);
        let asked = match note.kind {
            note::ASKS_OTHERS => Some(note.time),
            note::SUSPECTS if config.sabotage.no_indirect => None,
            _ => continue,
        };
        // Both timers are set when the ping is sent.
        let waited = moment.past.waited(note.node, &["ping", "period"], note.time);
        let Some(waited) = waited else { continue };
        let sent = note.time - waited;
        let period = Span(config.period.0 * *factor);
        failed.push(FailedProbe { prober: note.node, target: about(note), sent, period, asked });
    }
    failed.extend(moment.node_ids().into_iter().filter_map(|prober| overdue(moment, prober)));
    failed.retain(|probe| probe.target == target);
    failed
}

/// The probe of a member, if it has waited for most of its timeout and not asked for help yet.
fn overdue(moment: &Moment<'_>, prober: NodeId) -> Option<FailedProbe> {
    let node = moment.memory(prober)?;
    let target = node.probe.as_ref().filter(|probe| probe.asked.is_none())?.target;
    let factor = u64::from(node.health_multiplier + 1);
    let timeout = moment.config.ping_timeout.0 * factor;
    let waited = moment.clocks[prober.index()].since(node.period_started_at).0;
    // A paused member has not seen its timeout, nor the ack that may have come.
    let is_awake = waited <= timeout || moment.config.sabotage.no_indirect;
    let sent = moment.now - Span(waited);
    let period = Span(moment.config.period.0 * factor);
    let probe = FailedProbe { prober, target, sent, period, asked: None };
    (is_awake && waited > timeout / 4 * 3).then_some(probe)
}

/// The ping and the ack of the first probe among these members that went well.
pub(super) fn good_example(moment: &Moment<'_>, members: &[NodeId]) -> Option<[LaneArrow; 2]> {
    members.iter().find_map(|&prober| {
        let mut arrivals = moment.past.arrivals(prober).into_iter();
        let ack = arrivals.find(|it| ACKS.contains(&it.kind) && members.contains(&it.from))?;
        let answer = LaneArrow::received(prober, ack.time, Some(Phrase::new("ack")), Tint::Good);
        Some([ping(prober, ack.from, ack.asked?), answer])
    })
}

fn ping(from: NodeId, to: NodeId, time: Time) -> LaneArrow {
    LaneArrow::sent(from, time, Some(Phrase::new("ping")), Tint::Hue(1)).with_peer(to)
}

fn ack(from: NodeId, to: NodeId, time: Time) -> LaneArrow {
    LaneArrow::sent(from, time, Some(Phrase::new("ack")), Tint::Good).with_peer(to)
}

impl FailedProbe {
    /// Its ping and the ack to it, and what those of the `helpers` have done that were asked.
    pub(super) fn arrows(&self, moment: &Moment<'_>, helpers: &[NodeId]) -> Vec<LaneArrow> {
        let mut arrows = self.exchange(moment, self.prober, self.sent);
        let Some(asked) = self.asked.filter(|_| !helpers.is_empty()) else { return arrows };
        let words = Phrase::new("ping-req").with("target", self.target);
        arrows.push(LaneArrow::sent(self.prober, asked, Some(words), Tint::Hue(2)));
        for &helper in helpers {
            let arrivals = moment.past.arrivals(helper);
            let Some(pinged) = self.next(&arrivals, self.prober, &[PING_REQ], asked) else {
                continue;
            };
            arrows.extend(self.exchange(moment, helper, pinged));
            let relayed = self.next(&arrivals, self.target, &ACKS, pinged);
            arrows.extend(relayed.map(|time| ack(helper, self.prober, time)));
        }
        arrows
    }

    fn exchange(&self, moment: &Moment<'_>, sender: NodeId, sent: Time) -> Vec<LaneArrow> {
        let answered = self.next(&moment.past.arrivals(self.target), sender, &PINGS, sent);
        let answer = answered.map(|time| ack(self.target, sender, time));
        [ping(sender, self.target, sent)].into_iter().chain(answer).collect()
    }

    /// When the next message of one of these kinds came from a member, if it did within a period.
    fn next(&self, arrivals: &[Arrival], from: NodeId, kinds: &[u8], since: Time) -> Option<Time> {
        let is_it = |it: &&Arrival| it.from == from && it.time >= since && kinds.contains(&it.kind);
        let time = arrivals.iter().find(is_it)?.time;
        (time.since(since) < self.period).then_some(time)
    }

    /// The time from the ping to an ack by way of another member, or to the end of the period.
    pub(super) fn wait(&self, moment: &Moment<'_>, notes: &[Noted]) -> Bar {
        let ends = |note: &&Noted| {
            matches!(note.kind, note::REACHED_THROUGH | note::SUSPECTS | note::CONFIRMS_AT_ONCE)
                && note.node == self.prober
                && about(note) == self.target
                && note.time > self.sent
        };
        let period_end = Some(self.sent + self.period).filter(|end| *end <= moment.now);
        let until = notes.iter().find(ends).map(|end| end.time).into_iter().chain(period_end).min();
        bar(self.prober, self.sent, until, labelled("no-ack", Tint::Hue(1), false)).timed()
    }
}
