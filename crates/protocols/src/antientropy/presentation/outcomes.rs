//! The decisions whose notes leave out their cause: a later change loses to an earlier one, because
//! the clocks that gave them their timestamps differ.

use crate::antientropy::AntiEntropy;
use crate::antientropy::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Sentence, Situation};

/// How many notes before a site takes a version are searched for the origins of both versions.
const SEARCHED_MAX: usize = 256;
/// The notes in which a client changes a key.
const CHANGES: [u8; 3] = [note::WRITES, note::DELETES, note::DELETES_WITHOUT_CERTIFICATE];
/// The notes in which a site takes a version because of its timestamp.
const TAKINGS: [u8; 2] = [note::TAKES, note::TAKES_CERTIFICATE];
/// The other notes in which a site loses the version that it had.
const LOSSES: [u8; 3] = [note::TAKES_EARLIER, note::DISCARDS_CERTIFICATE, note::KEEPS_DORMANT];

pub(crate) fn outcomes(now: &Situation<'_, AntiEntropy>) -> Vec<Sentence> {
    let (notes, crashes) =
        (now.notes(&[&CHANGES[..], &TAKINGS, &LOSSES].concat()), now.past.crashes());
    let outcome = |(index, taken): (usize, &Noted)| {
        let earlier = &notes[index.saturating_sub(SEARCHED_MAX)..index];
        let is_about_key = |noted: &&Noted| noted.value("key") == taken.value("key");
        let held = earlier.iter().filter(is_about_key).rfind(|noted| noted.node == taken.node)?;
        // After a crash, the site may no longer have had that version.
        let has_crashed = crashes
            .iter()
            .any(|(time, site)| *site == taken.node && (held.time..=taken.time).contains(time));
        if has_crashed || LOSSES.contains(&held.kind) {
            return None;
        }
        let changes = earlier.iter().filter(is_about_key);
        later_change_loses(
            taken,
            held,
            &changes.filter(|it| CHANGES.contains(&it.kind)).collect::<Vec<_>>(),
        )
    };
    notes
        .iter()
        .enumerate()
        .filter(|(_, it)| TAKINGS.contains(&it.kind))
        .filter_map(outcome)
        .collect()
}

/// A site has `taken` a version in place of the one that it `held`. Notes name a version only by
/// its value, so all `changes` to the first value must have come before all those to the second.
fn later_change_loses(taken: &Noted, held: &Noted, changes: &[&Noted]) -> Option<Sentence> {
    let winner = **changes.iter().rfind(|change| change.value("value") == taken.value("value"))?;
    let loser = **changes.iter().find(|change| change.value("value") == held.value("value"))?;
    if loser.time <= winner.time || loser.kind == note::DELETES_WITHOUT_CERTIFICATE {
        return None;
    }
    let sentence = Sentence::trouble("later-change-loses").reporting(*taken);
    let sentence = sentence.with("winner", winner.node).with("loser", loser.node);
    Some(sentence.claim(Claim::Noted(winner)).claim(Claim::Noted(loser)))
}
