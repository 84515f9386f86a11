//! The playground: what is going on, and what the reader can set, do and try.

use crate::fastpaxos::coordinator::is_fast;
use crate::fastpaxos::node_state::{Phase, Role};
use crate::fastpaxos::protocol_info::{note, property, role};
use crate::fastpaxos::{FastPaxos, Request};
use crate::shared::consensus::ballot::Decree;
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::sentences::{
    Reach, first_violation, fresh_request, restarted, stopped,
};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{
    Button, Claim, Control, Controlled, Playground, Sentence, Situation,
};
use faultline_kernel::{NodeId, Value};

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
    let mut faults = vec![
        restarted(around, &others, "restarted"),
        restarted(around, &acceptors, "acceptor-restarted"),
        stopped(around, &coordinators, "coordinator-stopped"),
        stopped(around, &proposers, "proposer-stopped"),
        stopped(around, &learners, "learner-stopped"),
        Reach::worst(around, &others, &acceptors).and_then(|worst| contact(now, &worst)),
    ];
    let mut progress = vec![late_answer(now), choice(now)];
    progress.extend(coordinators.iter().chain(&proposers).map(|id| activity(now, *id)));
    if fresh_request(around).is_some() {
        core::mem::swap(&mut faults, &mut progress);
    }
    let sizes = Sentence::normal("quorums").with("all", roles.acceptors);
    let sizes = sizes.claim(Claim::Knob("acceptors", roles.acceptors.into()));
    let two_values = first_violation(around, &[(property::ONE_VALUE_CHOSEN, "two-values")]);
    let sentences = [
        vec![two_values, first_violation(around, VIOLATIONS)],
        faults,
        progress,
        vec![Some(sizes)],
    ];
    let (fast, classic) = (now.config.fast_quorum.enough, now.config.classic_quorum.enough);
    let sentences = sentences.into_iter().flatten().flatten();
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

fn late_answer(now: &Now<'_>) -> Option<Sentence> {
    let request = fresh_request(now.around)?;
    let (answered, _, value) = request.answer?;
    let sentence = Sentence::normal("knows-already").about(request.node).with("value", value);
    (answered == request.asked && matches!(value, Value::Label(_)))
        .then(|| sentence.claim(Claim::Request(request)))
}

fn choice(now: &Now<'_>) -> Option<Sentence> {
    let learned = *now.notes(&[note::LEARNS_FAST, note::LEARNS]).first()?;
    let recovery = now.last_note(&[note::RECOVERS]);
    let sentence = match recovery.filter(|noted| noted.value("next") == learned.value("round")) {
        Some(noted) => Sentence::normal("chosen-after-collision").claim(Claim::Noted(noted)),
        None if learned.kind == note::LEARNS_FAST => Sentence::normal("chosen-fast"),
        None => Sentence::normal("chosen-classic"),
    };
    Some(sentence.reporting(learned))
}

/// What a running coordinator or proposer is doing while it does not know the result.
fn activity(now: &Now<'_>, id: NodeId) -> Option<Sentence> {
    let node = now.memory(id).filter(|node| node.chosen.is_none() && now.around.is_running(id))?;
    let coordinator = match &node.role {
        Role::Coordinator(coordinator) => coordinator,
        Role::Proposer(proposer) => {
            let value = proposer.client_value?;
            let sentence = Sentence::normal("sends").about(id).with("value", value);
            return Some(sentence.claim(Claim::Field(id, "wish", value.into())));
        }
        Role::Acceptor(_) | Role::Learner(_) => return None,
    };
    let round = coordinator.tried;
    let in_role = |text, role| Sentence::normal(text).claim(Claim::Role(id, role));
    let sentence = match coordinator.phase {
        Phase::Idle => return None,
        Phase::Preparing(_) if is_fast(round) => in_role("prepares-fast", role::PREPARING),
        Phase::Preparing(_) => in_role("prepares-classic", role::PREPARING),
        Phase::FastRoundOpen(_) if now.last_note(&[note::SENDS_TO_ALL]).is_some() => return None,
        Phase::FastRoundOpen(_) => in_role("open", role::FAST),
        Phase::Preempted(_) => in_role("preempted", role::PREEMPTED),
        Phase::Proposing(value, _) => {
            let recovery = now.last_note(&[note::RECOVERS]);
            let sentence =
                match recovery.filter(|it| it.node == id && it.number("next") == Some(round.0)) {
                    Some(noted) => Sentence::trouble("collision").claim(Claim::Noted(noted)),
                    None => {
                        Sentence::normal("proposes").with("enough", now.config.quorum(round).enough)
                    }
                };
            sentence.with("value", value).claim(Claim::Field(id, "proposal", value.into()))
        }
    };
    Some(sentence.about(id).with("round", round).claim(Claim::Badge(id, round.0)))
}
