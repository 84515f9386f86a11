//! The health checks along the time: which were answered, and when a server was out of use.

use crate::balancer::LoadBalancing;
use crate::balancer::config::BALANCER;
use crate::balancer::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::service_cards::counted;
use crate::shared::declare::service_lanes::to_scale;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// So many rounds of checks are in sight.
const ROUNDS: u64 = 14;
/// So many missed checks are marked.
const MISSED_MAX: usize = 3;
const CHECK: Tint = Tint::Hue(2);

/// Lanes with the balancer in the middle, so that its arrows cross few of them.
pub(super) fn around_balancer(moment: &Illustrated<'_, LoadBalancing>) -> Lanes {
    let mut nodes: Vec<NodeId> = moment.members[1..].iter().map(|it| it.id).collect();
    nodes.insert(nodes.len() / 2, BALANCER);
    Lanes::new(nodes)
}

pub(super) fn lanes(moment: &Illustrated<'_, LoadBalancing>) -> Lanes {
    let mut lanes = around_balancer(moment);
    lanes.messages = LaneMessages::None;
    let Some(check) = moment.config.check else {
        lanes.title = Some(Phrase::new("no-checks"));
        return lanes;
    };
    let window = Span(ROUNDS * check.0);
    lanes.title = Some(Phrase::new("checks"));
    let answers = arrived(moment.past, &INFO, BALANCER, "alive");
    let mut answers: Vec<(Time, NodeId)> =
        answers.iter().filter_map(|it| Some((it.asked?, it.from))).collect();
    answers.retain(|it| moment.now.since(it.0) <= window);
    answers.sort_unstable();
    let dot = |it: &(Time, NodeId)| LaneEvent::new(it.1, it.0, None, Tint::Good);
    lanes.events = answers.iter().map(dot).collect();
    let mut rounds: Vec<Time> = answers.iter().map(|it| it.0).collect();
    rounds.dedup();
    let crashes = moment.past.crashes();
    for server in moment.members[1..].iter().map(|it| it.id) {
        let Some(crash) = crashes.iter().find(|it| it.1 == server) else { continue };
        let is_missed = |time: &&Time| **time >= crash.0 && !answers.contains(&(**time, server));
        for time in rounds.iter().filter(is_missed) {
            let arrow = LaneArrow::sent(BALANCER, *time, Some(Phrase::new("check")), Tint::Warning);
            lanes.arrows.push(arrow.with_peer(server).stressed());
        }
    }
    lanes.bars = silences(moment);
    // It begins two rounds before the last crash.
    let from = crashes.last().map_or(0, |it| it.0.0.saturating_sub(2 * check.0));
    to_scale(&mut lanes, (Time(from), moment.now), [Span(window.0 / 3), window]);
    lanes
}

/// For how long the balancer has taken each server to be down.
pub(super) fn silences(moment: &Illustrated<'_, LoadBalancing>) -> Vec<Bar> {
    let mut bars = Vec::new();
    let kinds = [note::STOPS_USING, note::USES_AGAIN];
    for (time, _, said) in latest(moment.past.notes(&kinds)) {
        let Value::Node(server) = said.args[0] else { continue };
        let id = match said.kind {
            note::STOPS_USING if moment.config.sabotage.never_return => Some("is-given-up"),
            note::STOPS_USING => Some("is-out"),
            _ => None,
        };
        switch(
            &mut bars,
            server,
            time,
            id.map(|id| Cell::new(Phrase::new(id), Tint::Warning, false)),
        );
    }
    // A balancer that has crashed uses all servers again.
    let crashes = moment.past.crashes();
    for bar in &mut bars {
        let crash = crashes.iter().find(|it| it.1 == BALANCER && it.0 >= bar.from);
        bar.until = bar.until.into_iter().chain(crash.map(|it| it.0)).min();
    }
    bars
}

/// Checks as dots, so that the arrows are left to the requests: until a server crashes the last one
/// of each, and then the first that it has missed and the first that it has answered again.
pub(super) fn add_checks(lanes: &mut Lanes, moment: &Illustrated<'_, LoadBalancing>) {
    let Some(every) = moment.config.check else { return };
    let servers = || moment.members[1..].iter().map(|it| it.id);
    let checks = |server| arrived(moment.past, &INFO, server, "check");
    let crash = moment.past.crashes().into_iter().rfind(|it| it.1 != BALANCER);
    let Some((crashed, server)) = crash else {
        let last = |server| {
            let words = Some(Phrase::new("is-checked"));
            Some(LaneEvent::new(server, checks(server).last()?.time, words, CHECK))
        };
        lanes.events.extend(servers().filter_map(last));
        return;
    };
    let answers = arrived(moment.past, &INFO, BALANCER, "alive");
    let back = answers.iter().find(|it| it.from == server && it.asked >= Some(crashed));
    // A check is missed once the first answer of another server to the same round has come.
    let reached = checks(server).iter().map(|it| it.time).find(|it| *it > crashed);
    let (mut missed, mut round) = (Vec::new(), None);
    for answer in answers.iter().filter(|it| it.from != server && it.asked >= Some(crashed)) {
        let is_reached = reached.zip(answer.asked).is_some_and(|(at, sent)| at < sent + every);
        if answer.asked > round && !is_reached && missed.len() < MISSED_MAX {
            missed.push(answer.time);
            round = answer.asked;
        }
    }
    let is_recent = missed.last().is_some_and(|it| moment.now.since(*it).0 < 3 * every.0);
    for (number, time) in (1..).zip(&missed) {
        let words = match is_recent {
            true => Some(counted("nth-check", number)),
            false => (number == missed.len()).then(|| counted("were-missed", number)),
        };
        lanes.events.push(LaneEvent::new(server, *time, words, CHECK).refusal());
    }
    if let Some(back) = back.filter(|_| !missed.is_empty()) {
        let arrow = LaneArrow::received(BALANCER, back.time, Some(Phrase::new("is-alive")), CHECK);
        lanes.arrows.push(arrow.with_peer(server).stressed());
    }
}
