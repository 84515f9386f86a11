//! The sliders and buttons of the playground.

use crate::paxos::{Decree, Paxos, Request};
use crate::shared::declare::role_groups::nodes;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Control, Situation};

/// What the buttons of the first proposers ask for.
const VALUES: [&str; 3] = ["blue", "green", "amber"];

pub(super) fn controls(now: &Situation<'_, Paxos>) -> Vec<Control> {
    let (first, second) = (now.config.phase1_quorum, now.config.phase2_quorum);
    let acceptors = Control::slider("acceptors", 1..=7)
        .with("overlap", first.intersects(second))
        .with("may_fail", first.of - first.enough.max(second.enough));
    vec![
        acceptors,
        Control::slider("phase1_quorum", 1..=first.of.into()).showing(first.enough),
        Control::slider("phase2_quorum", 1..=first.of.into()).showing(second.enough),
        Control::knob("ignore_accepted"),
    ]
}

pub(super) fn buttons(now: &Situation<'_, Paxos>) -> Vec<Button> {
    let button = |(node, id): (NodeId, &'static str)| {
        let propose = Decree::one_of(&VALUES, node.0);
        Button::request::<Paxos>(Phrase::new(id).with("value", propose), node, Request { propose })
    };
    nodes(now.config.roles.proposers()).zip(VALUES).map(button).collect()
}
