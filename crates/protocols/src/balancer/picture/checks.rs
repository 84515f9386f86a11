//! The health checks along the time: which were answered, and when a server was out of use.

use crate::balancer::LoadBalancing;
use crate::balancer::config::BALANCER;
use crate::balancer::protocol_info::{INFO, note};
use crate::shared::declare::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// So many rounds of checks are in sight.
const ROUNDS: u64 = 14;

pub(super) fn lanes(moment: &Illustrated<'_, LoadBalancing>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|it| it.id).collect());
    lanes.messages = LaneMessages::None;
    let Some(check) = moment.config.check else {
        lanes.title = Some(Phrase::new("no-checks"));
        return lanes;
    };
    let window = Span(ROUNDS * check.0);
    (lanes.title, lanes.window) = (Some(Phrase::new("checks")), Some(window));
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
    for &server in &lanes.nodes[1..] {
        let Some(crash) = crashes.iter().find(|it| it.1 == server) else { continue };
        let is_missed = |time: &&Time| **time >= crash.0 && !answers.contains(&(**time, server));
        for time in rounds.iter().filter(is_missed) {
            let arrow = LaneArrow::sent(BALANCER, *time, Some(Phrase::new("check")), Tint::Warning);
            lanes.arrows.push(arrow.with_peer(server).stressed());
        }
    }
    for (time, _, said) in moment.past.notes(&[note::STOPS_USING, note::USES_AGAIN]) {
        let Value::Node(server) = said.args[0] else { continue };
        if let Some(bar) = lanes.bars.iter_mut().rev().find(|bar| bar.node == server) {
            bar.until.get_or_insert(time);
        }
        if said.kind == note::STOPS_USING {
            let cell = Cell::new(Phrase::new("is-unused"), Tint::Warning, false);
            lanes.bars.push(Bar::new(server, time, cell));
        }
    }
    // A balancer that has crashed uses all servers again.
    for bar in &mut lanes.bars {
        let crash = crashes.iter().find(|it| it.1 == BALANCER && it.0 >= bar.from);
        bar.until = bar.until.into_iter().chain(crash.map(|it| it.0)).min();
    }
    // A server that has restarted could be used again.
    for bar in lanes.bars.iter_mut().filter(|bar| bar.until.is_none()) {
        let has_crashed = crashes.iter().any(|it| it.1 == bar.node);
        if has_crashed && moment.storages[bar.node.index()].node.is_some() {
            bar.cell = Cell::new(Phrase::new("is-up-and-unused"), Tint::Warning, true);
        }
    }
    lanes
}
