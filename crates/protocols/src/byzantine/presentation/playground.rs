//! The playground: what is going on, and what the reader can set, do and try.

use crate::byzantine::config::COMMANDER;
use crate::byzantine::protocol_info::INFO;
use crate::byzantine::protocol_info::{note, property, role};
use crate::byzantine::{Byzantine, Order};
use crate::shared::presentation::sentences::{
    Reach, first_violation, fresh_request, restarted, stopped,
};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Noted, Phrase};
use faultline_kernel::playground::{Button, Claim, Control, Playground, Sentence, Situation};

type Now<'a> = Situation<'a, Byzantine>;

/// The notes with which a lieutenant decides, each with its sentence.
const DECISIONS: [(u8, &str); 6] = [
    (note::ATTACKS, "majority-attacks"),
    (note::RETREATS, "no-majority"),
    (note::HAS_ONE_ORDER, "one-signed-order"),
    (note::HAS_NO_ORDER, "no-signed-order"),
    (note::HAS_TWO_ORDERS, "two-signed-orders"),
    (note::TRUSTS_COMMANDER, "trusts"),
];
const VIOLATIONS: &[(u8, &str)] =
    &[(property::LOYAL_COMMANDER, "disobeyed"), (property::SAME_ORDER, "disagreed")];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (config, around, generals) = (now.config, now.around, now.node_ids());
    let order = now.last_note(&[note::GIVES_ORDER]);
    let agreement = order.and_then(|order| agreement(now, order));
    let is_betrayed = config.is_traitor(COMMANDER);
    let goals = [
        ("traitor-commands", is_betrayed && agreement.is_some()),
        ("defeat", !around.violations.is_empty()),
        ("expose-forgery", now.last_note(&[note::FINDS_FORGERY]).is_some()),
    ];
    let mut sentences = vec![first_violation(around, VIOLATIONS), refusal(now)];
    let progress = order.and_then(|order| progress(now, order)).or(agreement);
    let faults = [
        restarted(around, &generals, "restarted"),
        stopped(around, &[COMMANDER], "commander-stopped"),
        stopped(
            around,
            &generals[1..],
            if config.signed { "signer-stopped" } else { "lieutenant-stopped" },
        ),
        cut(now, &generals),
    ];
    match fresh_request(around) {
        Some(_) => sentences.extend([progress].into_iter().chain(faults)),
        None => sentences.extend(faults.into_iter().chain([progress])),
    }
    let idle = Sentence::normal("not-begun").claim(Claim::RoleCount(&[role::UNDECIDED], 0));
    sentences.push(order.is_none().then_some(idle));
    sentences.extend([order.and_then(|order| reason(now, order)), Some(limit(now))]);
    let controls = vec![
        Control::slider("generals", 3..=7).with("copes", config.copes_with(1)),
        Control::slider("traitor", 0..=config.generals.into()),
        Control::knob("signed"),
    ];
    let button = |id, order| Button::request::<Byzantine>(Phrase::new(id), COMMANDER, order);
    let buttons = vec![button("attack", Order::Attack), button("retreat", Order::Retreat)];
    Playground::new(sentences.into_iter().flatten().collect(), controls, buttons, &goals)
}

fn refusal(now: &Now<'_>) -> Option<Sentence> {
    let request = fresh_request(now.around)?;
    let answer = &INFO.answers[usize::from(request.answer?.1)];
    let sentence = Sentence::trouble(answer.id).about(request.node);
    (!answer.done).then(|| sentence.claim(Claim::Request(request)))
}

/// That an order is being passed on, or has failed to reach a loyal lieutenant.
fn progress(now: &Now<'_>, order: Noted) -> Option<Sentence> {
    let config = now.config;
    if now.now < order.time + config.all_rounds() {
        let id = if config.is_traitor(COMMANDER) { "traitor-orders" } else { "ordered" };
        return Some(Sentence::normal(id).reporting(order).with("m", config.m));
    }
    let has_missed = |id: &NodeId| {
        let last = now.past.arrivals(*id).pop();
        !config.is_traitor(*id)
            && now.around.is_running(*id)
            && last.is_none_or(|last| last.time < order.time)
    };
    let unreached = config.not_on(&[COMMANDER]).find(has_missed)?;
    let sentence = Sentence::trouble("never-heard").about(unreached).claim(Claim::Noted(order));
    Some(sentence.claim(Claim::Running(unreached)))
}

/// That all loyal lieutenants who are not down have made the same decision since this order.
fn agreement(now: &Now<'_>, order: Noted) -> Option<Sentence> {
    let mut loyal: Vec<NodeId> = now.config.not_on(&[COMMANDER]).collect();
    loyal.retain(|id| !now.config.is_traitor(*id) && now.memory(*id).is_some());
    let decision = |id: &NodeId| {
        now.memory(*id)?.known_order.as_ref().filter(|it| it.began_at == order.time)?.decided
    };
    let common = decision(loyal.get(1)?)?;
    let role = if common == Order::Attack { role::ATTACKS } else { role::RETREATS };
    let id = if now.config.is_traitor(COMMANDER) { "agreed-despite-commander" } else { "agreed" };
    let sentence = Sentence::normal(id).with_nodes("nodes", &loyal).with("order", common.word());
    let sentence = sentence.pointing_at(&loyal).claim_each(&loyal, &|id| Claim::Role(id, role));
    loyal.iter().all(|id| decision(id) == Some(common)).then_some(sentence)
}

/// Why a lieutenant has decided as he has: one who shows a violation, if there is one.
fn reason(now: &Now<'_>, order: Noted) -> Option<Sentence> {
    if let Some(forgery) = now.last_note(&[note::FINDS_FORGERY]).filter(|it| it.time > order.time) {
        return Some(Sentence::normal("forgery").reporting(forgery));
    }
    let is_witness = |id| now.around.violations.iter().any(|it| it.witnesses.contains(&id));
    let decisions = now.notes(&DECISIONS.map(|(kind, _)| kind)).into_iter();
    let decisions = decisions.filter(|noted| noted.time > order.time);
    let noted = decisions.min_by_key(|noted| (!is_witness(noted.node), noted.number("votes")))?;
    let (_, id) = DECISIONS.iter().find(|(kind, _)| *kind == noted.kind)?;
    Some(Sentence::normal(id).reporting(noted))
}

fn cut(now: &Now<'_>, generals: &[NodeId]) -> Option<Sentence> {
    let mut running = generals.to_vec();
    running.retain(|id| now.around.is_running(*id));
    let worst = Reach::worst(now.around, &running, &running)?;
    (!worst.away.is_empty()).then(|| worst.tell(Sentence::trouble("cut-off")))
}

/// Whether the algorithm copes with the generals that are faulty now.
fn limit(now: &Now<'_>) -> Sentence {
    let config = now.config;
    let is_faulty = |id: &NodeId| config.is_traitor(*id) || !now.around.is_running(*id);
    let faulty = now.node_ids().into_iter().filter(is_faulty).count();
    let sentence = match config.copes_with(faulty) {
        _ if faulty == 0 => {
            Sentence::normal("all-loyal").claim(Claim::RoleCount(&[role::TRAITOR], 0))
        }
        _ if config.trust_commander || config.skip_signature_check => {
            Sentence::trouble("check-is-off")
        }
        true if config.signed => {
            Sentence::normal("signatures-suffice").claim(Claim::Knob("signed", 1))
        }
        true => Sentence::normal("enough-generals"),
        false if faulty > config.m as usize => Sentence::trouble("too-few-rounds"),
        false => Sentence::trouble("too-few-generals"),
    };
    let sentence = sentence.with_count("faulty", faulty).with("generals", config.generals);
    let sentence = sentence.with("m", config.m).claim(Claim::Knob("m", config.m.into()));
    sentence.claim(Claim::Knob("generals", config.generals.into()))
}
