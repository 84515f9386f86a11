//! The playground: what is going on, and what the reader can set, do and try.

use super::controls::{buttons, controls};
use super::outcomes::gives_up_wish;
use super::violations::violations;
use super::votes::History;
use crate::paxos::protocol_info::{note, property};
use crate::paxos::{Paxos, Phase, Vote};
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::sentences::{Reach, calm, stopped};
use alloc::vec::Vec;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Playground, Sentence, Situation};
use faultline_kernel::{NodeId, Time, Value};

type Now<'a> = Situation<'a, Paxos>;

/// The notes with which a proposer begins phase 2.
const PROPOSALS: &[u8] = &[note::PROPOSES, note::ADOPTS, note::IGNORES];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (around, roles) = (now.around, now.config.roles);
    let [proposers, acceptors, learners]: [Vec<NodeId>; 3] =
        [roles.proposers(), roles.acceptors(), roles.learners()].map(|ids| nodes(ids).collect());
    let mut sentences = Vec::from(violations(now));
    sentences.push(livelock(now));
    sentences.extend(proposers.iter().map(|id| ballot(now, &Reach::of(around, *id, &acceptors))));
    sentences.push(Reach::worst(around, &proposers, &acceptors).and_then(|it| contact(now, &it)));
    if !roles.shared {
        let can_carry_on = can_finish_ballots(now) && acceptors_remember(now);
        sentences.push(
            stopped(around, &proposers, "proposer-stopped").map(calm).filter(|_| can_carry_on),
        );
        sentences.push(stopped(around, &learners, "learner-stopped").map(calm));
    }
    // These sentences speak of the chosen value as if there could be only one.
    if around.violation_of(property::ONE_VALUE_CHOSEN).is_none() {
        sentences.extend([choice(now, &acceptors), Some(quorums(now))]);
    }
    let sentences = sentences.into_iter().flatten().map(|it| with_present_fields(now, it));
    let goals = [
        ("adopt", now.notes(&[note::ADOPTS]).iter().any(gives_up_wish)),
        ("block", now.last_note(&[note::LACKS_PROMISES, note::LACKS_ACCEPTANCES]).is_some()),
        ("two-values", around.violation_of(property::ONE_VALUE_CHOSEN).is_some()),
    ];
    Playground::new(sentences.collect(), controls(now), buttons(now), &goals)
}

/// Removes the claims about promises and votes that a disk does not have yet, or any more.
fn with_present_fields(now: &Now<'_>, mut sentence: Sentence) -> Sentence {
    sentence.claims.retain(|claim| {
        let Claim::Field(node, id, value) = *claim else { return true };
        let disk = &now.storages[node.index()].disk;
        match id {
            "promised" => value == disk.promised.into(),
            "accepted-value" => value == disk.accepted.map(|vote| vote.value).into(),
            "accepted-ballot" => value == disk.accepted.map(|vote| vote.ballot).into(),
            _ => true,
        }
    });
    sentence
}

fn last_note_of(now: &Now<'_>, node: NodeId, kinds: &[u8]) -> Option<Noted> {
    now.notes(kinds).into_iter().rfind(|noted| noted.node == node)
}

/// How many acceptors a ballot needs for both of its phases.
fn needed(now: &Now<'_>) -> u32 {
    now.config.phase1_quorum.enough.max(now.config.phase2_quorum.enough)
}

/// Whether a proposer that reaches enough acceptors finishes a ballot that no rival interrupts.
fn can_finish_ballots(now: &Now<'_>) -> bool {
    let changes = now.config.changes;
    !(changes.accept_only_higher || changes.id_before_round || now.around.loses_messages)
}

/// Whether the acceptors have all their promises and votes.
fn acceptors_remember(now: &Now<'_>) -> bool {
    now.around.first_loss_of_state().is_none()
        && now.around.violations.is_empty()
        && !(now.config.sabotage.forget_promise || now.config.changes.restore_one_ballot)
        && !now.config.changes.accept_always
}

/// Whether every later ballot repeats a chosen value.
fn keeps_choice(now: &Now<'_>) -> bool {
    let (sabotage, changes) = (now.config.sabotage, now.config.changes);
    let misses_report = sabotage.ignore_accepted
        || changes.omit_report
        || changes.count_old_promises
        || changes.adopt_last
        || changes.adopt_any
        || !now.config.phase1_quorum.intersects(now.config.phase2_quorum);
    let confuses_ballots =
        sabotage.share_ballots || changes.restart_ballots || changes.accept_keeps_promise;
    acceptors_remember(now) && !misses_report && !confuses_ballots
}

/// While the reader goes step by step, no time passes after the last fault.
fn livelock(now: &Now<'_>) -> Option<Sentence> {
    let [first, second] = preempted_in_turn(now).or_else(|| refused_in_turn(now))?;
    let rivals = [first, second].map(|noted| noted.node_id("proposer").unwrap_or(noted.node));
    let is_trying =
        |id| now.around.is_running(id) && now.memory(id).is_some_and(|it| it.chosen.is_none());
    let is_duel = rivals[0] != rivals[1] && rivals.into_iter().all(is_trying);
    (is_duel && first.time >= now.around.last_fault_at())
        .then(|| Sentence::trouble("duel").claim(Claim::Noted(second)).claim(Claim::Noted(first)))
}

/// The notes of two proposers that have given up their ballots one after the other.
fn preempted_in_turn(now: &Now<'_>) -> Option<[Noted; 2]> {
    let [.., first, second] = now.notes(&[note::IS_PREEMPTED, note::LEARNS])[..] else {
        return None;
    };
    let are_refusals = [first.kind, second.kind] == [note::IS_PREEMPTED; 2];
    (are_refusals && first.node != second.node).then_some([first, second])
}

/// The refusal of a proposal, and then of the one whose ballot had shut it out.
fn refused_in_turn(now: &Now<'_>) -> Option<[Noted; 2]> {
    let notes = now.notes(&[note::REFUSES_ACCEPT, note::ACCEPTS, note::LEARNS]);
    let mut refusals = notes.into_iter().rev().take_while(|it| it.kind == note::REFUSES_ACCEPT);
    let second = refusals.next()?;
    Some([refusals.find(|first| first.value("promised") == second.value("ballot"))?, second])
}

/// Why the ballot of a running proposer does not go on.
fn ballot(now: &Now<'_>, reach: &Reach) -> Option<Sentence> {
    let id = reach.node;
    let proposer = now.memory(id).filter(|_| now.around.is_running(id))?.proposer.as_ref()?;
    Some(match proposer.phase {
        Phase::Deferring { to } => Sentence::normal("defers")
            .about(id)
            .with("leader", to)
            .claim(Claim::Mark(id, "defers-to", Some(to))),
        Phase::Proposing { .. } if reach.has(now.config.phase2_quorum.enough) => return None,
        Phase::Preparing { .. } | Phase::Proposing { .. } if !reach.has(needed(now)) => {
            let sentence = reach.tell(Sentence::trouble("blocked")).with("enough", needed(now));
            // An older ballot may have collected its promises before the fault.
            let is_new = last_note_of(now, id, &[note::PREPARES])?.time
                > now.around.last_fault_at()
                && !now.config.changes.count_old_promises;
            match is_new && !reach.has(now.config.phase1_quorum.enough) {
                true => sentence.claim(Claim::WillNotNote(Some(id), PROPOSALS)),
                false => sentence,
            }
        }
        Phase::Idle
        | Phase::Preempted { .. }
        | Phase::Preparing { .. }
        | Phase::Proposing { .. } => {
            return None;
        }
    })
}

/// What it means for a proposer that it has lost contact with acceptors.
fn contact(now: &Now<'_>, reach: &Reach) -> Option<Sentence> {
    let node = now.memory(reach.node)?;
    let is_idle = node.proposer.as_ref()?.phase == Phase::Idle;
    let sentence = match reach.has(needed(now)) {
        true if !reach.away.is_empty() => match node.chosen {
            Some(vote) if keeps_choice(now) => Sentence::normal("stays-chosen")
                .with("value", vote.value)
                .claim(Claim::Field(reach.node, "chosen", vote.value.into())),
            _ if can_finish_ballots(now) => Sentence::normal("enough-left"),
            _ => Sentence::normal("out-of-contact"),
        },
        false if is_idle => Sentence::trouble("too-few"),
        true | false => return None,
    };
    Some(reach.tell(sentence).with("enough", needed(now)))
}

/// Whether a value is chosen, which it may be before any node has learned so. It stays chosen when
/// its acceptors go on to later ballots or lose their disks.
fn choice(now: &Now<'_>, acceptors: &[NodeId]) -> Option<Sentence> {
    let (history, learned) = (History::until_now(now), now.notes(&[note::LEARNS]));
    let with_voters = |sentence: Sentence, vote: Vote| {
        let voters = history.voters(vote);
        sentence
            .with_count("voters", voters.len())
            .pointing_at(&voters)
            .claim_each(&voters, &|node| Claim::Field(node, "accepted-value", vote.value.into()))
            .claim_each(&voters, &|node| Claim::Field(node, "accepted-ballot", vote.ballot.into()))
    };
    if !learned.is_empty() {
        // With a broken rule, a node may learn a value that no quorum has accepted.
        let truly = |noted: Noted| Some((noted, history.chosen_as(&noted)?));
        let (learned, vote) = learned.into_iter().find_map(truly)?;
        let mut sentence = Sentence::normal("chosen").reporting(learned);
        sentence.points_at.clear();
        return Some(with_voters(sentence, vote));
    }
    let (id, vote) = match (history.last_chosen(), history.latest()) {
        (Some(vote), _) => ("chosen-unnoticed", vote),
        (None, Some(vote)) => ("partly-accepted", vote),
        (None, None) => return Some(open_choice(now, acceptors)),
    };
    let sentence = with_voters(Sentence::normal(id).with("value", vote.value), vote);
    Some(sentence.claim(Claim::NoteCount(None, &[note::LEARNS], Time::ZERO, 0)))
}

fn open_choice(now: &Now<'_>, acceptors: &[NodeId]) -> Sentence {
    if now.last_note(&[note::PREPARES]).is_none() {
        let no_ballot = Claim::NoteCount(None, &[note::PREPARES], Time::ZERO, 0);
        return Sentence::normal("nothing-proposed").claim(no_ballot);
    }
    Sentence::normal("nothing-accepted")
        .claim_each(acceptors, &|node| Claim::Field(node, "accepted-value", Value::Nothing))
}

fn quorums(now: &Now<'_>) -> Sentence {
    let (first, second) = (now.config.phase1_quorum, now.config.phase2_quorum);
    let sentence = match first.intersects(second) {
        false => Sentence::trouble("quorums-may-miss"),
        true if now.config.sabotage.ignore_accepted => {
            Sentence::trouble("reports-are-ignored").claim(Claim::Knob("ignore_accepted", 1))
        }
        true => Sentence::normal("quorums-overlap"),
    };
    let sentence = sentence.with("promises", first.enough).with("votes", second.enough);
    sentence.with("all", first.of).claim(Claim::Knob("acceptors", first.of.into()))
}
