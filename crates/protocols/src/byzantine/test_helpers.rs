//! What the unit tests share: all rounds of an order.

use super::config::COMMANDER;
use super::{Byzantine, Config, KnownOrder, Node, Order, Timer};
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{KeyedRng, NodeId, Protocol, RequestId, RngPurpose, Time};

pub(super) const ATTACK: Order = Order::Attack;

/// A configuration, also one with too many traitors.
pub(super) fn config(knobs: &[(&str, u64)]) -> Config {
    let knobs = [&[("too_many_traitors", 1)], knobs].concat();
    let Ok(config) = config_with(&knobs) else { panic!("the knobs go together") };
    config
}

/// What a general knows who has decided, and as a commander has given that order.
pub(super) fn known_order_of(began_at: Time, order: Order) -> KnownOrder {
    KnownOrder { began_at, heard: [(Vec::new(), order)].into(), decided: Some(order) }
}

/// What became of an order.
pub(super) struct Outcome {
    /// What each general does; `None` for traitors, and for those who have heard nothing.
    pub(super) decided: Vec<Option<Order>>,
    /// How many messages were sent.
    pub(super) messages: usize,
}

/// The commander orders to attack. `lie` gives the draws of the traitors.
pub(super) fn fight(config: &Config, mut lie: impl FnMut() -> u32) -> Outcome {
    let start = |me| {
        let mut cx = RecordingCx::<Byzantine>::with(me, config.clone());
        let node = super::order_rounds::boot(&mut cx);
        cx.now = Time(1_000_000);
        (node, cx)
    };
    let mut generals: Vec<(Node, RecordingCx<Byzantine>)> =
        (0..config.generals).map(start).collect();
    let mut messages = 0;
    let mut on_the_way = VecDeque::new();
    let mut acting = COMMANDER;
    let mut arriving = None;
    loop {
        let (node, cx) = &mut generals[acting.index()];
        if config.is_traitor(acting) {
            cx.choices.extend((0..config.generals).map(|_| lie()));
        }
        match arriving {
            None => Byzantine::on_request(node, RequestId(0), ATTACK, cx),
            Some((from, message)) => Byzantine::on_message(node, from, message, cx),
        }
        cx.choices.clear();
        let sent = cx.sent.drain(..).map(|(to, message)| (to, (acting, message)));
        on_the_way.extend(sent);
        let Some((to, next)) = on_the_way.pop_front() else { break };
        messages += 1;
        acting = to;
        arriving = Some(next);
    }
    let decided = generals.iter_mut().map(|(node, cx)| {
        Byzantine::on_timer(node, Timer::Decide, cx);
        node.known_order.as_ref()?.decided
    });
    Outcome { decided: decided.collect(), messages }
}

/// Whether the algorithm keeps its promise with one traitor, whatever he sends.
/// He sends at most three messages if there are at most four generals.
pub(super) fn copes_with_every_lie(knobs: &[(&str, u64)]) -> bool {
    const LIES: u32 = 3;
    (1..=3).all(|traitor| {
        let config = config(&[knobs, &[("traitor", traitor)]].concat());
        (0..LIES.pow(3)).all(|mut lies| {
            let draws = || {
                let lie = lies % LIES;
                lies /= LIES;
                lie
            };
            is_consistent(&config, &fight(&config, draws).decided)
        })
    })
}

/// Random draws for the traitors.
pub(super) fn random_lies(seed: u64) -> impl FnMut() -> u32 {
    let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
    move || rng.below_u32(3)
}

/// Whether the algorithm keeps its promise in each of many random runs with two traitors.
pub(super) fn copes_with_two_traitors(knobs: &[(&str, u64)]) -> bool {
    let keeps_promise = |traitors: (u64, u64), seed| {
        let traitors = [("traitor", traitors.0), ("second_traitor", traitors.1)];
        let config = config(&[knobs, &traitors].concat());
        is_consistent(&config, &fight(&config, random_lies(seed)).decided)
    };
    (0..100).all(|seed| keeps_promise((1, 3), seed) && keeps_promise((2, 3), seed))
}

/// Whether the loyal lieutenants do the same, and whether they do what a loyal commander says.
pub(super) fn is_consistent(config: &Config, decided: &[Option<Order>]) -> bool {
    let done = |general: NodeId| decided[general.index()].unwrap_or(Order::Retreat);
    let mut lieutenants = config.not_on(&config.traitors).filter(|general| *general != COMMANDER);
    let wanted = match config.is_traitor(COMMANDER) {
        true => lieutenants.next().map_or(ATTACK, done),
        false => ATTACK,
    };
    lieutenants.all(|general| done(general) == wanted)
}
