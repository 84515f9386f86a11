//! The sliders and buttons of the playground.

use crate::paxos::{Decree, Paxos, Request};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Control, Situation};

/// What the buttons of the first proposers ask for.
const VALUES: [&str; 3] = ["blue", "green", "amber"];

pub(super) fn controls(now: &Situation<'_, Paxos>) -> Vec<Control> {
    let (config, all) = (now.config, u64::from(now.config.roles.acceptors));
    let controls = [
        Control::slider("acceptors", 1..=7),
        Control::slider("phase1_quorum", 1..=all).showing(config.phase1_quorum.enough),
        Control::slider("phase2_quorum", 1..=all).showing(config.phase2_quorum.enough),
        Control::knob("ignore_accepted"),
    ];
    controls.map(Control::without_replay).into()
}

pub(super) fn buttons(now: &Situation<'_, Paxos>) -> Vec<Button> {
    let button = |(node, id): (NodeId, &'static str)| {
        let propose = Decree::one_of(&VALUES, node.0);
        Button::request::<Paxos>(Phrase::new(id).with("value", propose), node, Request { propose })
    };
    nodes(now.config.roles.proposers()).zip(VALUES).map(button).collect()
}
