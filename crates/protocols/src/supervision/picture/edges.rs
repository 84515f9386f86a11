//! The lines of the tree. They tell of the last failure: it points upwards, and what the supervisor
//! has done about it points downwards, numbered in its order.

use super::{Moment, STRATEGIES};
use crate::shared::declare::service_lanes::arrivals;
use crate::supervision::config::{TOP, supervisor_of};
use crate::supervision::node_state::LifeState;
use crate::supervision::protocol_info::{INFO, note};
use alloc::vec::Vec;
use faultline_kernel::illustration::{PastNote, Phrase, Tint, Trace};
use faultline_kernel::{NodeId, Time};

/// A start or a stop that has reached an actor.
pub(super) struct Command {
    pub(super) time: Time,
    pub(super) actor: NodeId,
    pub(super) is_start: bool,
    pub(super) words: Phrase,
}

/// What a supervisor has decided about the last failure.
pub(super) fn decision(moment: &Moment<'_>) -> Option<PastNote> {
    moment.past.notes(&[&STRATEGIES[..], &[note::GIVES_UP]].concat()).pop()
}

/// Whether an actor has failed and has not been started since. A later stop changes nothing.
pub(super) fn has_failed(moment: &Moment<'_>, actor: NodeId) -> bool {
    let Some(node) = &moment.storages[actor.index()].node else { return false };
    match node.life().state {
        LifeState::Failed => true,
        LifeState::Running => false,
        LifeState::Stopped => {
            let start = arrivals(moment.past, &INFO, actor, &["start"]).pop();
            let failures = moment.past.notes(&[note::FAILS, note::GIVES_UP]);
            let failure = failures.iter().rfind(|it| it.1 == actor);
            failure.zip(start).is_some_and(|(failure, start)| failure.0 > start.time)
        }
    }
}

/// The commands since a time, without repeats. If they are several, their words have numbers.
pub(super) fn commands(moment: &Moment<'_>, since: Time) -> Vec<Command> {
    let mut all: Vec<Command> = Vec::new();
    for actor in moment.members.iter().map(|it| it.id) {
        let own = arrivals(moment.past, &INFO, actor, &["start", "stop", "kill"]).into_iter();
        for arrival in own.filter(|it| it.time > since) {
            let is_start = INFO.messages[usize::from(arrival.kind)].id == "start";
            if all.last().is_none_or(|it| (it.actor, it.is_start) != (actor, is_start)) {
                let words = Phrase::new(if is_start { "start" } else { "stop" });
                all.push(Command { time: arrival.time, actor, is_start, words });
            }
        }
    }
    all.sort_by_key(|it| it.time);
    if all.len() > 1 {
        for (number, it) in (1_u32..).zip(&mut all) {
            let words = core::mem::take(&mut it.words);
            it.words = Phrase::new("nth").with("number", number).with_phrase("command", words);
        }
    }
    all
}

/// Once an order has been passed on again, the failure is no news any more.
pub(super) fn edges(moment: &Moment<'_>) -> Vec<Trace> {
    let passed = moment.past.notes(&[note::PASSES_ON, note::COMPLETES]).pop();
    let since = decision(moment).map(|it| it.0).filter(|it| passed.is_none_or(|(at, ..)| at < *it));
    let commands = since.map(|since| commands(moment, since)).unwrap_or_default();
    let edge = |actor: NodeId| {
        let (above, own) = (supervisor_of(actor), commands.iter().filter(|it| it.actor == actor));
        match own.clone().next_back() {
            _ if has_failed(moment, actor) => {
                let words = if above == TOP { "gives-up" } else { "fails" };
                Trace::arrow(actor, above, Tint::Warning).saying(Phrase::new(words))
            }
            Some(last) if !has_failed(moment, TOP) => {
                let tint = if last.is_start { Tint::Good } else { Tint::Plain };
                Trace::arrow(above, actor, tint)
                    .saying(Phrase::list(own.map(|it| it.words.clone())))
            }
            Some(_) | None => Trace::line(above, actor),
        }
    };
    moment.members.iter().map(|it| it.id).filter(|actor| *actor != TOP).map(edge).collect()
}
