//! The messages that a timeline draws: those that explain what the bars show, and no replies that
//! came too late to count.

use super::super::Message;
use super::Moment;
use super::timeline::Timeline;
use crate::shared::consensus::ballot_deeds::{Act, Deed, Deeds};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{LaneArrow, Phrase, Tint};

/// Of how many of the latest deeds the messages are drawn.
const DEEDS_MAX: usize = 80;

pub(super) struct Arrows<'a, 'b> {
    pub(super) moment: &'a Moment<'b>,
    pub(super) timeline: Timeline,
    pub(super) deeds: &'a Deeds,
}

impl Arrows<'_, '_> {
    /// Of these deeds.
    pub(super) fn of(&self, shown: &[Deed]) -> Vec<LaneArrow> {
        let (shown, mut arrows) = (&shown[shown.len().saturating_sub(DEEDS_MAX)..], Vec::new());
        for (place, deed) in shown.iter().enumerate() {
            if deed.act == Act::Starts {
                self.phase_1(deed, &shown[place + 1..], &mut arrows);
            } else if let Act::Proposes(value) = deed.act {
                self.phase_2(deed, value, &shown[place + 1..], &mut arrows);
            }
        }
        arrows
    }

    /// In a duel the bars have the words.
    fn words(&self, id: &'static str, deed: &Deed, value: Value) -> Option<Phrase> {
        let words = Phrase::new(id).with("ballot", deed.ballot).with("value", value);
        (self.timeline != Timeline::Duel).then_some(words)
    }

    /// A heartbeat may leave at the same time.
    fn to_acceptors(&self, arrow: LaneArrow) -> impl Iterator<Item = LaneArrow> {
        let acceptors = self.moment.config.roles.acceptors();
        let count = if self.timeline == Timeline::Duel { 1 } else { acceptors.len() };
        nodes(acceptors).take(count).map(move |it| arrow.clone().with_peer(it))
    }

    fn phase_1(&self, start: &Deed, later: &[Deed], arrows: &mut Vec<LaneArrow>) {
        let (counted, has_proposed) = self.deeds.counted(self.moment, start.ballot);
        let roles = self.moment.config.roles;
        let is_kept = roles.shared || matches!(self.timeline, Timeline::Phases | Timeline::Duel);
        let is_over = |it: &Deed| it.node == start.node && it.act != Act::Starts;
        let refuses = |it: &Deed| matches!(it.act, Act::Refuses(_)) && it.ballot < start.ballot;
        let is_decisive = self.timeline == Timeline::Numbers && later.iter().any(refuses);
        let is_current = is_kept || !later.iter().any(|it| matches!(it.act, Act::Accepts(_)));
        if is_kept || is_decisive || !later.iter().any(is_over) {
            let words = self.words("prepare", start, Value::Nothing);
            let prepare = LaneArrow::sent(start.node, start.time, words, Tint::Plain);
            arrows.extend(self.to_acceptors(prepare));
        }
        if matches!(self.timeline, Timeline::Duel | Timeline::Numbers) {
            return;
        }
        let counts = |it: &&Deed| !has_proposed || counted.contains(&it.node);
        let plain = self.words("reply-promise", start, Value::Nothing);
        for deed in later.iter().filter(|it| it.ballot == start.ballot).filter(counts) {
            let (words, tint) = if let Act::Promises(Some((_, value))) = deed.act {
                (self.words("reply-report", start, value), Tint::Of(value))
            } else if deed.act == Act::Promises(None) && is_current {
                (plain.clone(), Tint::Plain)
            } else {
                continue;
            };
            let reply = LaneArrow::sent(deed.node, deed.time, words, tint);
            arrows.push(reply.with_peer(start.node).stressed());
        }
    }

    /// Once the run has gone on, the copies that were lost are left out.
    fn phase_2(&self, proposal: &Deed, value: Value, later: &[Deed], arrows: &mut Vec<LaneArrow>) {
        let (from, tint) = (proposal.node, Tint::Of(value));
        let words = self.words("proposed", proposal, value);
        let is_answer = |it: &&Deed| {
            it.ballot == proposal.ballot
                && [Act::Accepts(value), Act::Refuses(value)].contains(&it.act)
        };
        let answers = later.iter().filter(is_answer);
        let has_gone_on = later.iter().any(|it| matches!(it.act, Act::Starts | Act::Learns(_)));
        // A server that is an acceptor too sends its vote along with its proposal.
        if has_gone_on || self.moment.config.roles.shared {
            let received = |it: &Deed| LaneArrow::received(it.node, it.time, words.clone(), tint);
            arrows.extend(answers.clone().map(|it| received(it).with_peer(from)));
            for (sender, to, message) in &self.moment.in_flight {
                if *sender == from
                    && matches!(message, Message::Accept(it) if it.ballot == proposal.ballot)
                {
                    let arrow = LaneArrow::sent(from, proposal.time, words.clone(), tint);
                    arrows.push(arrow.with_peer(*to));
                }
            }
        } else {
            arrows.extend(self.to_acceptors(LaneArrow::sent(from, proposal.time, words, tint)));
        }
        // Until the proposer has counted them, the replies would hide the moment of the choice.
        if self.timeline != Timeline::Phases {
            return;
        }
        let learned = later.iter().find(|it| it.node == from && matches!(it.act, Act::Learns(_)));
        let arrivals = self.moment.past.arrivals(from);
        let counts = |vote: &&Deed| {
            let mut replies = arrivals.iter().filter(|it| it.asked == Some(proposal.time));
            learned.is_some_and(|end| replies.any(|it| it.from == vote.node && it.time <= end.time))
        };
        let mut words = Some(Phrase::new("reply-accepted"));
        for vote in answers.filter(|it| it.act == Act::Accepts(value)).filter(counts) {
            arrows.push(LaneArrow::sent(vote.node, vote.time, words.take(), tint).with_peer(from));
        }
    }
}
