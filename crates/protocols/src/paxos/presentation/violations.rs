//! The sentences about broken properties.

use crate::paxos::protocol_info::{note, property};
use crate::paxos::{Ballot, Paxos};
use crate::shared::consensus::ballot_deeds::ballot_in;
use crate::shared::presentation::sentences::first_violation;
use faultline_kernel::playground::{Sentence, Situation};

type Now<'a> = Situation<'a, Paxos>;

const BROKEN_RULES: &[(u8, &str)] = &[
    (property::PROMISE_ONLY_RISES, "forgot-promise"),
    (property::ONE_VALUE_PER_BALLOT, "shared-ballot"),
    (property::LATER_BALLOTS_AGREE, "contradicts-choice"),
];

/// That two values are chosen, and then the broken rule, unless the first sentence has the reason.
pub(super) fn violations(now: &Now<'_>) -> [Option<Sentence>; 2] {
    let rule = || ignored_promise(now).or_else(|| first_violation(now.around, BROKEN_RULES));
    let Some(second) = now.around.violation_of(property::ONE_VALUE_CHOSEN) else {
        return [None, rule()];
    };
    let broken = |id| Sentence::broken(id, second.property);
    let ignored = now.notes(&[note::IGNORES]).into_iter().find(|noted| {
        ballot_in(noted, "ballot") == Ballot(second.place)
            && noted.value("told") != noted.value("value")
    });
    if let Some(ignored) = ignored {
        [Some(broken("two-values-by-ignoring").reporting(ignored)), None]
    } else if now.config.phase1_quorum.intersects(now.config.phase2_quorum) {
        [Some(broken("two-values").pointing_at(&second.witnesses)), rule()]
    } else {
        [Some(broken("two-values-by-quorums").pointing_at(&second.witnesses)), None]
    }
}

/// An acceptor whose promise fell because it accepted a lower ballot, and not through a crash.
fn ignored_promise(now: &Now<'_>) -> Option<Sentence> {
    let fall = now.around.violation_of(property::PROMISE_ONLY_RISES)?;
    let acceptor = *fall.witnesses.first()?;
    let votes = now.notes(&[note::ACCEPTS]);
    let vote = votes.into_iter().rfind(|vote| vote.node == acceptor && vote.time <= fall.time)?;
    let mut crashes = now.past.crashes().into_iter().filter(|(_, node)| *node == acceptor);
    let has_crashed = crashes.any(|(time, _)| (vote.time..=fall.time).contains(&time));
    let sentence = Sentence::broken("ignored-promise", fall.property).reporting(vote);
    (now.config.changes.accept_always && !has_crashed).then_some(sentence)
}
