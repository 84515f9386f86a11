//! The recurrences of a simple epidemic (Demers and others, 1987, §1.3), extended by fan-out and
//! loss.

use super::gossip::{Direction, GOSSIP_ROUNDS_MAX, Gossip};
use crate::texts::text;
use libm::pow;

/// The expected share of the sites that know the rumour, after each round from round 0.
pub(super) fn curve(gossip: Gossip) -> Vec<f64> {
    let (nodes, fanout) = (f64::from(gossip.nodes), f64::from(gossip.fanout));
    let arrives = 1.0 - f64::from(gossip.loss_percent) / 100.0;
    let next = |&informed: &f64| {
        let mut uninformed = 1.0 - informed;
        if gossip.pushes() {
            uninformed *= pow(1.0 - arrives / nodes, fanout * nodes * informed);
        }
        if gossip.pulls() {
            // Both the request and its reply have to arrive.
            uninformed *= pow(1.0 - arrives * arrives * informed, fanout);
        }
        Some(1.0 - uninformed)
    };
    std::iter::successors(Some(1.0 / nodes), next).take(GOSSIP_ROUNDS_MAX + 1).collect()
}

/// Whether the paper's recurrences apply as they are printed.
fn is_as_published(gossip: Gossip) -> bool {
    gossip.fanout == 1 && gossip.loss_percent == 0 && gossip.direction != Direction::Both
}

/// The recurrence, with `^` around its exponents.
pub(super) fn written(gossip: Gossip) -> &'static str {
    match gossip.direction {
        Direction::Push if is_as_published(gossip) => "p′ = p (1 − 1/n)^n (1 − p)^",
        Direction::Pull if is_as_published(gossip) => "p′ = p^2^",
        Direction::Push => "p′ = p (1 − q/n)^f n (1 − p)^",
        Direction::Pull => "p′ = p (1 − q^2^ (1 − p))^f^",
        Direction::Both => "p′ = p (1 − q/n)^f n (1 − p)^ (1 − q^2^ (1 − p))^f^",
    }
}

/// What its letters mean, and where it comes from.
pub(super) fn explanation(gossip: Gossip) -> Vec<String> {
    let source = if is_as_published(gossip) { "ask-spread-source" } else { "ask-spread-extended" };
    vec![text!("ask-spread-letters"), text!(source)]
}
