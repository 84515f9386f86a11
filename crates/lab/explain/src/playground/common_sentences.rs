//! The sentences that suit every protocol.

use super::circumstances::RunAt;
use super::wording::split_first_sentence;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Claim, Fault, Sentence, Tone};
use faultline_scenario::words::word;
use faultline_sim::Condition;

/// Only so many nodes are searched for one that is cut off.
const SEARCHED_MAX: usize = 32;
/// The message for a violation that followed damage.
const AFTER_DAMAGE: &str = "violated-after-damage";

/// The sentences of a protocol together with the common ones, the most important first.
pub(super) fn around(run: RunAt<'_>, own: Vec<Sentence>) -> Vec<Sentence> {
    let (mut sentences, mut others): (Vec<_>, Vec<_>) =
        own.into_iter().partition(|sentence| sentence.tone == Tone::Broken);
    match violation(run) {
        // The protocol's own sentence would blame one of its rules.
        Some(sentence) if sentence.phrase.id == Some(AFTER_DAMAGE) => sentences = vec![sentence],
        sentence if sentences.is_empty() => sentences.extend(sentence),
        _ => {}
    }
    sentences.extend(overflowing_link(run));
    let forgotten = request_lost_in_crash(run, &others);
    if let Some(sentence) = nothing_runs(run) {
        others = vec![sentence];
    }
    let is_cut = run.faults().pop().is_some_and(|(.., fault)| fault == Fault::Cut);
    if is_cut && !others.iter().any(tells_of_fault) {
        sentences.extend(unexplained_cut(run));
    }
    let place = others.iter().take_while(|sentence| sentence.tone == Tone::Trouble).count().min(1);
    others.splice(place..place, forgotten);
    sentences.extend(others);
    let network = run.play.network();
    if network.holding() {
        sentences.push(Sentence::normal("messages-are-held").claim(Claim::HoldsMessages));
    }
    sentences
}

/// That the node which has the last request has crashed since it was asked, unless the protocol
/// tells of that request's trouble itself.
fn request_lost_in_crash(run: RunAt<'_>, own: &[Sentence]) -> Option<Sentence> {
    let (tried, request) = run.waiting_requests().pop()?;
    let crash = Fault::Crash(request.node);
    let has_crashed = run.faults().iter().any(|it| it.0 > tried && it.2 == crash);
    let mut troubles = own.iter().filter(|sentence| sentence.tone == Tone::Trouble);
    let is_told = troubles.any(|sentence| sentence.claims.contains(&Claim::Request(request)));
    (has_crashed && !is_told && Some(request) == run.last_request()).then(|| {
        Sentence::trouble("request-was-forgotten")
            .about(request.node)
            .claim(Claim::HasCrashed(request.node))
            .claim(Claim::Request(request))
            .claim(Claim::WillNotAnswer(request))
    })
}

pub(super) fn tells_of_fault(sentence: &Sentence) -> bool {
    sentence.tone == Tone::Trouble
        || sentence.claims.iter().any(|claim| match claim {
            Claim::Down(_) | Claim::Paused(_) | Claim::HasCrashed(_) => true,
            Claim::Cut(..) | Claim::Disconnected(..) => true,
            Claim::Reaches(_, nodes, count) => *count < nodes.len(),
            _ => false,
        })
}

/// A link that has dropped messages since the last fault, and has been busy ever since. No protocol
/// knows of queues, so this comes before their sentences.
fn overflowing_link(run: RunAt<'_>) -> Option<Sentence> {
    let event = *run.play.log_index().overflows(run.moment.events).last()?;
    let record = run.play.run.log().get(event)?;
    let link @ (from, to) = (NodeId(record.node), NodeId(record.other));
    let loads = run.world.link_loads(run.moment.time);
    let load = loads.iter().find(|load| (load.from, load.to) == link && load.dropped > 0)?;
    let flight = run.world.flights().find(|flight| (flight.name.from, flight.name.to) == link)?;
    let kind = run.play.protocol.about.messages[usize::from(flight.kind)].id;
    let sentence = Sentence::trouble("link-overflows").about(from).with("to", to);
    let sentence = sentence.with("kbps", load.limit.kbps).claim(Claim::InFlight(from, to, kind));
    run.faults().last().is_none_or(|(fault, ..)| *fault < event).then_some(sentence)
}

/// Names the node that is cut off from most others.
fn unexplained_cut(run: RunAt<'_>) -> Option<Sentence> {
    let (world, absent) = (run.world, run.play.absent_nodes());
    let nodes = || world.members().iter().map(|it| it.id).filter(|node| !absent.contains(node));
    let beyond = |from| nodes().filter(move |to| world.network().is_cut(from, *to));
    let node = nodes().take(SEARCHED_MAX).max_by_key(|node| beyond(*node).count())?;
    let others: Vec<_> = beyond(node).collect();
    let sentence = Sentence::trouble("cut-loses-messages").about(node);
    let is_both_ways = others.iter().all(|other| world.network().is_cut(*other, node));
    let sentence = sentence.with_nodes("others", &others).with("ways", 1 + u64::from(is_both_ways));
    (!others.is_empty()).then(|| sentence.claim_each(&others, &|other| Claim::Cut(node, other)))
}

/// The first violation, from which the later ones usually follow.
fn violation(run: RunAt<'_>) -> Option<Sentence> {
    let about = run.play.protocol.about;
    let was_promised = |event: u32| {
        run.play.run.log().get(event).is_some_and(|record| run.play.unpromised(record).is_none())
    };
    let (event, violation) =
        run.violations().into_iter().find(|(event, _)| was_promised(*event))?;
    let property = about.properties[usize::from(violation.property)].id;
    let sentence = match run.play.damaged_before(event) {
        Some(node) => Sentence::broken(AFTER_DAMAGE, violation.property).with("damaged", node),
        None => Sentence::broken("property-is-violated", violation.property),
    };
    // Some protocols leave out what they say about lost disks, unless one was lost.
    let statement = word(&[about.id, "property", property, "says"]);
    let lost =
        run.faults().iter().filter(|(.., fault)| matches!(fault, Fault::LostDisk(_))).count();
    let sentence = sentence
        .with_count("lost", lost)
        .with_phrase("rule", Phrase::text(split_first_sentence(&statement).0.to_owned()))
        .with_phrase("property", Phrase::text(word(&[about.id, "property", property])))
        .with_phrase("statement", Phrase::text(statement));
    Some(sentence.pointing_at(&violation.witnesses))
}

fn nothing_runs(run: RunAt<'_>) -> Option<Sentence> {
    let world = run.world;
    if world.members().iter().all(|member| world.condition(member.id) == Condition::Up) {
        return None;
    }
    let absent = run.play.absent_nodes();
    let mut sentence = Sentence::trouble("no-node-runs");
    for member in world.members().iter().filter(|member| !absent.contains(&member.id)) {
        sentence = sentence.claim(match world.condition(member.id) {
            Condition::Up => return None,
            Condition::Paused => Claim::Paused(member.id),
            Condition::Down => Claim::Down(member.id),
        });
    }
    Some(sentence)
}
