//! The sentences that suit every protocol.

use super::circumstances::RunAt;
use crate::catalogue::words::word;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Claim, Sentence, Tone};
use faultline_sim::{Condition, RequestFate};

/// The sentences of a protocol together with the common ones, the most important first.
pub(super) fn around(run: RunAt<'_>, own: Vec<Sentence>) -> Vec<Sentence> {
    let (mut sentences, others): (Vec<_>, Vec<_>) =
        own.into_iter().partition(|sentence| sentence.tone == Tone::Broken);
    if sentences.is_empty() {
        sentences.extend(violation(run));
    }
    sentences.extend(request_to_crashed_node(run));
    match nothing_runs(run) {
        Some(sentence) => sentences.push(sentence),
        None => sentences.extend(others),
    }
    let network = run.play.network();
    if network.holding() {
        sentences.push(Sentence::normal("messages-are-held").claim(Claim::HoldsMessages));
    }
    sentences
}

/// The first violation, from which the later ones usually follow.
fn violation(run: RunAt<'_>) -> Option<Sentence> {
    let about = run.play.protocol.about;
    let was_promised = |event: u32| {
        run.play.run.log().get(event).is_some_and(|record| run.play.unpromised(record).is_none())
    };
    let (_, violation) = run.violations().into_iter().find(|(event, _)| was_promised(*event))?;
    let property = about.properties[usize::from(violation.property)].id;
    let sentence = Sentence::broken("property-is-violated", violation.property)
        .with_phrase("property", Phrase::text(word(&[about.id, "property", property])))
        .with_phrase("statement", Phrase::text(word(&[about.id, "property", property, "says"])));
    Some(sentence.pointing_at(&violation.witnesses))
}

fn request_to_crashed_node(run: RunAt<'_>) -> Option<Sentence> {
    let (event, request) = run.failed_request()?;
    let is_news = run.faults().last().is_none_or(|(fault, ..)| *fault < event);
    // The requests of a steady load are not marked, and come too often to be told.
    let is_of_reader = request.mark().is_some();
    let node = request.node_id()?;
    (is_news && is_of_reader && request.request_fate() == RequestFate::NodeDown)
        .then(|| Sentence::trouble("asked-node-is-down").about(node).claim(Claim::Down(node)))
}

fn nothing_runs(run: RunAt<'_>) -> Option<Sentence> {
    let world = run.play.run.view();
    let mut sentence = Sentence::trouble("no-node-runs");
    for member in world.members() {
        sentence = sentence.claim(match world.condition(member.id) {
            Condition::Up => return None,
            Condition::Paused => Claim::Paused(member.id),
            Condition::Down => Claim::Down(member.id),
        });
    }
    Some(sentence)
}
