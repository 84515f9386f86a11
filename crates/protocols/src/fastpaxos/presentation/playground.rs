//! The playground: what is going on, and what the reader can set, do and try.

use crate::fastpaxos::config::Sabotage;
use crate::fastpaxos::node_state::{Phase, Role};
use crate::fastpaxos::protocol_info::{note, property, role};
use crate::fastpaxos::{FastPaxos, Request};
use crate::shared::consensus::ballot::Decree;
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::sentences::{Reach, first_violation, stopped};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{
    Button, Claim, Control, Controlled, Playground, Sentence, Situation,
};

type Now<'a> = Situation<'a, FastPaxos>;

/// What the buttons of the first proposers ask for.
const VALUES: [&str; 2] = ["blue", "green"];
const VIOLATIONS: &[(u8, &str)] = &[
    (property::PROMISE_ONLY_RISES, "forgot-promise"),
    (property::ONE_VALUE_PER_ROUND, "shared-round"),
    (property::FAST_QUORUMS_MEET, "quorums-too-small"),
    (property::LATER_ROUNDS_AGREE, "contradicts-choice"),
];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (around, roles) = (now.around, now.config.roles);
    let groups = [roles.coordinators(), roles.proposers(), roles.acceptors(), roles.learners()];
    let [coordinators, proposers, acceptors, learners]: [Vec<NodeId>; 4] =
        groups.map(|ids| nodes(ids).collect());
    let others = [&coordinators[..], &learners, &proposers].concat();
    let sizes = Sentence::normal("quorums").with("all", roles.acceptors);
    let sentences = [
        first_violation(around, &[(property::ONE_VALUE_CHOSEN, "two-values")]),
        first_violation(around, VIOLATIONS),
        stopped(around, &coordinators, "coordinator-stopped"),
        stopped(around, &proposers, "proposer-stopped"),
        stopped(around, &learners, "learner-stopped"),
        Reach::worst(around, &others, &acceptors).and_then(|worst| contact(now, &worst)),
        choice(now),
        coordinators.iter().find_map(|id| unused_round(now, *id)),
        Some(sizes.claim(Claim::Knob("acceptors", roles.acceptors.into()))),
    ];
    let (fast, classic) = (now.config.fast_quorum.enough, now.config.classic_quorum.enough);
    let sentences = sentences.into_iter().flatten();
    let sentences = sentences.map(|it| it.with("fast", fast).with("classic", classic)).collect();
    let controls = vec![
        Control::slider("acceptors", 3..=7).with("fast", fast).with("classic", classic),
        Control::of(Controlled::Loss, 0..=60),
        Control::knob("bare_fast_quorum"),
    ];
    let button = |(node, id): (&NodeId, &'static str)| {
        let propose = Decree::new(id)?;
        let label = Phrase::new(id).with("value", propose);
        Some(Button::request::<FastPaxos>(label, *node, Request { propose }))
    };
    let has = |kind| now.last_note(&[kind]).is_some();
    let goals = [
        ("fast", has(note::LEARNS_FAST)),
        ("collision", has(note::RECOVERS)),
        ("fall-back", has(note::LACKS_A_QUORUM) && has(note::LEARNS)),
    ];
    let buttons = proposers.iter().zip(VALUES).filter_map(button).collect();
    Playground::new(sentences, controls, buttons, &goals)
}

/// What it means for a node that it has lost contact with acceptors.
fn contact(now: &Now<'_>, reach: &Reach) -> Option<Sentence> {
    let sentence = if reach.has(now.config.fast_quorum.enough) {
        Sentence::normal("still-fast").pointing_at(&reach.away)
    } else if reach.has(now.config.classic_quorum.enough) {
        Sentence::trouble("only-classic")
    } else {
        Sentence::trouble(match now.memory(reach.node)?.role {
            Role::Coordinator(_) => "coordinator-cut-off",
            Role::Learner(_) => "learner-cut-off",
            Role::Proposer(_) | Role::Acceptor(_) => "too-few",
        })
    };
    (!reach.away.is_empty()).then(|| reach.tell(sentence))
}

/// That nothing is left to decide, which holds only while every later round repeats the value.
fn choice(now: &Now<'_>) -> Option<Sentence> {
    let learned = *now.notes(&[note::LEARNS_FAST, note::LEARNS]).first()?;
    let (fast, classic) = (now.config.fast_quorum, now.config.classic_quorum);
    let is_final = now.around.violations.is_empty()
        && now.around.first_loss_of_state().is_none()
        && now.config.sabotage == Sabotage::default()
        && 2 * fast.enough + classic.enough > 2 * fast.of;
    is_final.then(|| Sentence::normal("chosen").reporting(learned))
}

/// That a running coordinator has opened a fast round, and no proposer has sent a value yet.
fn unused_round(now: &Now<'_>, id: NodeId) -> Option<Sentence> {
    let node = now.memory(id).filter(|_| now.around.is_running(id))?;
    let Role::Coordinator(coordinator) = &node.role else { return None };
    let is_open = matches!(coordinator.phase, Phase::FastRoundOpen(_));
    (is_open && now.last_note(&[note::SENDS_TO_ALL]).is_none()).then(|| {
        Sentence::normal("open")
            .about(id)
            .claim(Claim::Role(id, role::FAST))
            .claim(Claim::Badge(id, coordinator.tried.0))
    })
}
