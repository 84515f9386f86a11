//! The playground: what is going on, and what the reader can set, do and try.

use crate::pbft::node_state::{Node, Replica};
use crate::pbft::protocol_info::{note, property, role};
use crate::pbft::{Pbft, Request};
use crate::shared::kv::kv_store::{Key, Operation};
use crate::shared::presentation::sentences::{
    Reach, first_violation, naming, next_number, stopped, with_knob,
};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Claim, Control, Playground, Sentence, Situation, Tone};

type Now<'a> = Situation<'a, Pbft>;

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (config, around) = (now.config, now.around);
    let (replicas, clients): (Vec<NodeId>, Vec<NodeId>) =
        now.node_ids().into_iter().partition(|id| config.is_replica(*id));
    let begun = now.notes(&[note::BEGINS_VIEW]).into_iter().max_by_key(|it| it.number("view"));
    let view = begun.and_then(|noted| noted.number("view")).unwrap_or(0);
    let primary = config.primary(view);
    let mut contact = contact(now, &replicas, view);
    let sentences = [
        violation(now),
        contact.take_if(|sentence| sentence.tone == Tone::Trouble),
        client_contact(now, &clients, &replicas),
        replicas.iter().find_map(|id| suspicion(now, *id, view)),
        stopped(around, &clients, "client-stopped"),
        too_many_traitors(now),
        contact,
        config.traitors.first().map(|id| traitor(now, *id, primary)),
        Some(Sentence::normal("sizes").claim(Claim::Knob("f", config.f.into()))),
    ];
    let with_sizes = |sentence: Sentence| {
        let sentence = sentence.with_count("quorum", config.quorum());
        sentence.with_count("replies", config.replies()).with("replicas", config.replicas())
    };
    let controls = vec![
        Control::slider("f", 1..=2)
            .with("replicas", config.replicas())
            .with("quorum", config.quorum() as u64)
            .with("replies", config.replies() as u64),
        Control::slider("traitor", 0..=config.replicas().into()),
        Control::knob("believe_first"),
    ];
    let (key, value) = (Key::sample(0), next_number(now.past));
    let button = |id, operation| {
        let label = Phrase::new(id).with("value", value);
        Button::request::<Pbft>(label, around.target_among(&clients), Request(operation))
    };
    let buttons = vec![
        button("write", Operation::Put { key, value }),
        button("read", Operation::Get { key }),
    ];
    let lied_at = now.notes(&[note::LIES_TO_CLIENT]).first().map(|noted| noted.time);
    let believed_at = now.last_note(&[note::BELIEVES]).map(|noted| noted.time);
    let is_fooled = around.violation_of(property::RIGHT_ANSWERS).is_some();
    let goals = [
        ("new-primary", begun.is_some()),
        ("outvote", lied_at.is_some() && believed_at > lied_at && !is_fooled),
        ("fool", is_fooled),
    ];
    Playground::new(
        sentences.into_iter().flatten().map(with_sizes).collect(),
        controls,
        buttons,
        &goals,
    )
}

fn correct_replica<'a>(now: &Now<'a>, id: NodeId) -> Option<&'a Replica> {
    let Node::Replica(replica) = now.memory(id)? else { return None };
    (now.around.is_running(id) && !now.config.is_traitor(id)).then_some(replica)
}

fn violation(now: &Now<'_>) -> Option<Sentence> {
    let rules = &now.config.sabotage;
    let order = if rules.execute_early { "executed-early" } else { "different-orders" };
    first_violation(
        now.around,
        &[(property::SAME_ORDER, order), (property::RIGHT_ANSWERS, "fooled")],
    )
}

fn too_many_traitors(now: &Now<'_>) -> Option<Sentence> {
    let (traitors, f) = (&now.config.traitors, now.config.f);
    let sentence = with_knob(Sentence::trouble("too-many-traitors"), "f", f);
    let sentence = sentence.with_count("needed", 3 * traitors.len() + 1);
    (traitors.len() > f as usize && now.around.faults.is_empty())
        .then(|| naming(sentence, traitors, &|id| Claim::Role(id, role::TRAITOR)))
}

/// That a replica wants a later view than the one which has begun last.
fn suspicion(now: &Now<'_>, id: NodeId, view: u64) -> Option<Sentence> {
    let replica = correct_replica(now, id).filter(|it| it.changing && it.view > view)?;
    let sentence = Sentence::trouble("suspects").with("view", replica.view);
    Some(sentence.claim(Claim::Role(id, role::CHANGING)).claim(Claim::Badge(id, replica.view)))
}

fn contact(now: &Now<'_>, replicas: &[NodeId], view: u64) -> Option<Sentence> {
    let (config, (best, _)) = (now.config, Reach::best_and_worst(now.around, replicas, replicas)?);
    if best.reached.len() < config.quorum() {
        return Some(best.tell(Sentence::trouble("no-quorum")));
    }
    let reach = Reach::of(now.around, config.primary(view), replicas);
    let correct = reach.reached.iter().filter(|id| !config.is_traitor(**id)).count();
    // A replica that wants a later view no longer votes for the requests of this primary.
    let is_in_view = |id: &&NodeId| correct_replica(now, **id).is_some_and(|it| it.view <= view);
    let sentence = match reach.reached.len() >= config.quorum() {
        _ if reach.away.is_empty() => return None,
        true if correct < config.quorum() => Sentence::trouble("needs-traitor"),
        true if reach.reached.iter().filter(is_in_view).count() < config.quorum() => return None,
        true => Sentence::normal("enough-left").pointing_at(&reach.away),
        false if config.sabotage.keep_primary => Sentence::trouble("primary-stays"),
        false => Sentence::trouble("primary-away"),
    };
    Some(reach.tell(sentence))
}

fn client_contact(now: &Now<'_>, clients: &[NodeId], replicas: &[NodeId]) -> Option<Sentence> {
    let worst = Reach::worst(now.around, clients, replicas)?;
    (worst.reached.len() < now.config.replies())
        .then(|| worst.tell(Sentence::trouble("client-cut-off")))
}

fn traitor(now: &Now<'_>, id: NodeId, primary: NodeId) -> Sentence {
    let sentence = Sentence::normal(if id == primary { "traitor-leads" } else { "traitor" });
    sentence
        .about(id)
        .claim(now.memory(id).map_or(Claim::Down(id), |_| Claim::Role(id, role::TRAITOR)))
}
