//! A leader's lease, and the time for which each follower has promised to elect no other, as bars
//! in true time (diss. Figure 6.3). A lease is safe if it ends before the promises of a majority.

use super::super::protocol_info::{INFO, note};
use super::super::quorum::ServerSet;
use super::super::{Leader, Node};
use super::Moment;
use crate::shared::declare::lane_bars::latest;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Bar, Cell, LaneArrow, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// The kinds of message by which a leader is heard.
const OF_LEADERS: [&str; 2] = ["heartbeat", "append-entries"];

/// Adds the latest lease of each leader, and the promises of each server, to the roles.
pub(super) fn add(moment: &Moment<'_>, bars: &mut Vec<Bar>) {
    for (member, node, _) in moment.nodes() {
        let Some(node) = node else { continue };
        let (me, arrivals) = (member.id, moment.past.arrivals(member.id));
        bars.splice(0..0, promises(moment, me, node, &arrivals));
        let reign = bars.iter().rposition(|bar| bar.node == me && bar.cell.filled);
        let Some((leader, reign)) = node.leader_state().zip(reign) else { continue };
        let since = arrivals.partition_point(|it| it.time < bars[reign].from);
        let Some(lease) = lease(moment, me, (node, leader), &arrivals[since..]) else { continue };
        // The lease takes the place of the leader's bar.
        let (from, until) = (lease.from, lease.until);
        bars[reign].until = Some(from);
        bars[reign].cell.text = Phrase::default();
        bars.push(lease);
        let over = Cell::new(Phrase::new("lease-over"), Tint::Warning, false);
        bars.extend(until.map(|until| Bar::new(me, until, over)));
    }
}

/// The heartbeats that have arrived, since only those renew a promise.
pub(super) fn heartbeats(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let mut arrows = Vec::new();
    for me in moment.members.iter().map(|member| member.id) {
        let heard = latest(of_leaders(moment, me, &moment.past.arrivals(me)));
        for arrival in heard.iter().filter(|it| is_of(it, &["heartbeat"])) {
            let words = Some(Phrase::new("heartbeat"));
            arrows.push(LaneArrow::received(me, arrival.time, words, Tint::Plain).stressed());
        }
    }
    arrows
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
pub(super) fn of_leaders(moment: &Moment<'_>, me: NodeId, arrivals: &[Arrival]) -> Vec<Arrival> {
    let rejections = moment.past.notes(&[note::REJECTS_OLD_TERM]);
    let is_rejected = |arrival: &Arrival| {
        let since = &rejections[rejections.partition_point(|it| it.0 < arrival.time)..];
        let mut then = since.iter().take_while(|it| it.0 == arrival.time);
        then.any(|it| it.1 == me && it.2.args[0] == arrival.from.into())
    };
    arrivals.iter().filter(|it| is_of(it, &OF_LEADERS) && !is_rejected(it)).copied().collect()
}

/// Each message of a leader renews a promise for the shortest election timeout.
fn promises(moment: &Moment<'_>, me: NodeId, node: &Node, arrivals: &[Arrival]) -> Vec<Bar> {
    let last = of_leaders(moment, me, arrivals).pop();
    let Some((last, heard)) = last.zip(node.last_heard_leader) else { return Vec::new() };
    let length = truly(moment, me, [last.time, heard], moment.config.election_timeout.min);
    renewed(moment, me, length, &|_| Cell::new(Phrase::new("promise"), Tint::Good, false))
}

/// The times in which a leader's last message to a server was at most `length` ago.
pub(super) fn renewed(
    moment: &Moment<'_>,
    me: NodeId,
    length: Span,
    look: &dyn Fn(NodeId) -> Cell,
) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    for arrival in of_leaders(moment, me, &moment.past.arrivals(me)) {
        let cell = look(arrival.from);
        let lasts = |bar: &Bar| bar.until.is_none_or(|until| arrival.time <= until);
        let kept = bars.pop_if(|bar| lasts(bar) && bar.cell == cell);
        if let Some(other) = bars.last_mut().filter(|bar| kept.is_none() && lasts(bar)) {
            other.until = Some(arrival.time);
        }
        let mut bar = kept.unwrap_or_else(|| Bar::new(me, arrival.time, cell));
        bar.until = Some(arrival.time + length).filter(|until| *until <= moment.now);
        bars.push(bar);
    }
    bars
}

/// From the reply that completed a majority after a time without a lease.
fn lease(
    moment: &Moment<'_>,
    me: NodeId,
    (node, leader): (&Node, &Leader),
    arrivals: &[Arrival],
) -> Option<Bar> {
    let rounds = Some(&leader.heartbeat_rounds).filter(|it| !it.lease_void)?;
    let length = moment.config.lease();
    let mut confirmed = vec![Time::ZERO; moment.members.len()];
    let mut latest: Option<(Time, Time)> = None;
    for reply in arrivals.iter().filter(|it| is_of(it, &["append-accepted"])) {
        let Some(asked) = reply.asked else { continue };
        *confirmed.get_mut(reply.from.index())? = asked;
        let follows = |it: &NodeId| *it == me || confirmed[it.index()] >= asked;
        let following: ServerSet = moment.members.iter().map(|it| it.id).filter(follows).collect();
        if node.configuration().is_quorum(following) {
            let unbroken = latest.filter(|(_, before)| reply.time <= *before + length);
            latest = Some((unbroken.map_or(reply.time, |it| it.0), asked));
        }
    }
    let (from, asked) = latest.filter(|_| rounds.lease_until > Time::ZERO)?;
    let began = Time(rounds.lease_until.0.saturating_sub(length.0));
    let mut bar = Bar::new(me, from, Cell::new(Phrase::new("has-lease"), Tint::Good, true));
    let until = (asked + truly(moment, me, [asked, began], length)).min(moment.now).max(from);
    bar.until = (moment.clocks[me.index()] >= rounds.lease_until).then_some(until);
    Some(bar)
}
