//! A leader's lease, and the time for which each follower has promised to elect no other, as bars
//! in true time (diss. Figure 6.3). A lease is safe if it ends before the promises of a majority.

use super::super::protocol_info::{INFO, note};

use super::super::Node;
use super::{Moment, running};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::{Arrival, Bar, Cell, LaneArrow, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// A smaller difference from the true time is not drawn.
const TOLERANCE: Span = Span::millis(1);

/// Adds the latest lease of each leader, and the promises of each server, to the roles.
pub(super) fn add(moment: &Moment<'_>, lanes: &mut Lanes) {
    let starts: Vec<_> = lanes.bars.iter().map(|bar| (bar.from, bar.node)).collect();
    for (me, node) in running(moment) {
        // Only heartbeats that have arrived renew a promise. One has words, and one its reply.
        let heard = latest(of_leaders(moment, me));
        for (age, it) in heard.iter().rev().filter(|it| is_of(it, &["heartbeat"])).enumerate() {
            let words = (age == 0).then(|| Phrase::new("heartbeat"));
            lanes.arrows.push(LaneArrow::received(me, it.time, words, Tint::Plain).stressed());
            let reply = LaneArrow::sent(me, it.time, None, Tint::Good);
            lanes.arrows.extend((age == 1).then(|| reply.stressed()));
        }
        let mut promises = promises(moment, me, node, &heard);
        end_at(&mut promises, &starts);
        let bars = &mut lanes.bars;
        bars.splice(0..0, promises);
        let reign = bars.iter().rposition(|bar| bar.node == me && bar.cell.filled);
        let Some(reign) = reign else { continue };
        let Some([from, due, until]) = lease(moment, me, node, bars[reign].from) else { continue };
        // The lease takes the place of the leader's bar.
        bars[reign].cell.text = Phrase::default();
        let states = [
            (from, "has-lease", Tint::Good, true),
            (due, "overdue", Tint::Warning, true),
            (until, "lease-over", Tint::Warning, false),
        ];
        for (time, id, tint, filled) in states {
            if time <= moment.now && (id != "overdue" || time + TOLERANCE < until) {
                switch(bars, me, time, Some(Cell::new(Phrase::new(id), tint, filled)));
            }
        }
    }
    lanes.bars.sort_by_key(|bar| bar.from);
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
}

fn is_of(arrival: &Arrival, ids: &[&str]) -> bool {
    INFO.messages.get(usize::from(arrival.kind)).is_some_and(|kind| ids.contains(&kind.id))
}

/// How long a time by a server's clock truly is, by the clock's mean speed since it showed `shown`
/// at the true time `then`.
fn truly(moment: &Moment<'_>, me: NodeId, [then, shown]: [Time; 2], length: Span) -> Span {
    let (passed, counted) = (moment.now.since(then), moment.clocks[me.index()].since(shown));
    passed.0.saturating_mul(length.0).checked_div(counted.0).map_or(length, Span)
}

/// The arrivals from leaders, without those that the server has rejected for their old term.
pub(super) fn of_leaders(moment: &Moment<'_>, me: NodeId) -> Vec<Arrival> {
    let rejections = moment.past.notes(&[note::REJECTS_OLD_TERM]);
    let is_rejected = |arrival: &Arrival| {
        let since = &rejections[rejections.partition_point(|it| it.0 < arrival.time)..];
        let mut then = since.iter().take_while(|it| it.0 == arrival.time);
        then.any(|it| it.1 == me && it.2.args[0] == arrival.from.into())
    };
    let all = moment.past.arrivals(me).into_iter();
    all.filter(|it| is_of(it, &["heartbeat", "append-entries"]) && !is_rejected(it)).collect()
}

/// Each message of a leader renews a promise for the shortest election timeout. A fast clock ends
/// it before that.
fn promises(moment: &Moment<'_>, me: NodeId, node: &Node, heard: &[Arrival]) -> Vec<Bar> {
    let (mut bars, whole) = (Vec::<Bar>::new(), moment.config.election_timeout.min);
    let Some((last, shown)) = heard.last().zip(node.last_heard_leader) else { return bars };
    let length = truly(moment, me, [last.time, shown], whole);
    let begin = |time, id, tint| Bar::new(me, time, Cell::new(Phrase::new(id), tint, false));
    for (place, it) in heard.iter().enumerate() {
        if bars.last().is_none_or(|bar| bar.until.is_some()) {
            bars.push(begin(it.time, "promise", Tint::Good));
        }
        let (end, next) = (it.time + length, heard.get(place + 1).map_or(moment.now, |it| it.time));
        if end < next {
            switch(&mut bars, me, end, None);
            let mut rest = begin(end, "cut-short", Tint::Warning);
            rest.until = Some(next.min(it.time + whole));
            bars.extend((length.0 + TOLERANCE.0 < whole.0).then_some(rest));
        }
    }
    bars
}

/// When the lease began, with the reply that completed a majority after a time without one; when a
/// true clock would end it; and when the leader's does.
fn lease(moment: &Moment<'_>, me: NodeId, node: &Node, since: Time) -> Option<[Time; 3]> {
    let rounds = Some(&node.leader_state()?.heartbeat_rounds).filter(|it| !it.lease_void)?;
    let length = moment.config.lease();
    let mut confirmed = vec![Time::ZERO; moment.members.len()];
    let mut latest: Option<(Time, Time)> = None;
    for reply in moment.past.arrivals(me).iter().filter(|it| is_of(it, &["append-accepted"])) {
        let Some(asked) = reply.asked.filter(|it| *it >= since) else { continue };
        *confirmed.get_mut(reply.from.index())? = asked;
        let follows = |it: &NodeId| *it == me || confirmed[it.index()] >= asked;
        let list = node.configuration();
        if list.is_quorum(list.all_voters().iter().filter(follows).collect()) {
            let unbroken = latest.filter(|(_, before)| reply.time <= *before + length);
            latest = Some((unbroken.map_or(reply.time, |it| it.0), asked));
        }
    }
    let (from, asked) = latest.filter(|_| rounds.lease_until > Time::ZERO)?;
    let began = Time(rounds.lease_until.0.saturating_sub(length.0));
    Some([from, asked + length, asked + truly(moment, me, [asked, began], length)])
}
