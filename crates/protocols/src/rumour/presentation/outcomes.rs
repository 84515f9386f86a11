//! How far the rumour came between the reader's actions: the lines of the journal.

use crate::rumour::Rumour;
use crate::rumour::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Sentence, Situation};

type Now<'a> = Situation<'a, Rumour>;

pub(crate) fn outcomes(now: &Now<'_>) -> Vec<Sentence> {
    let resizes = now.notes(&[note::RESIZES]);
    let actions_before = |noted: &Noted| {
        now.around.faults.partition_point(|(time, _)| *time < noted.time)
            + resizes.partition_point(|resize| resize.time < noted.time)
            + now.around.readers_requests.partition_point(|(time, _)| *time < noted.time)
    };
    let hearings = now.notes(&[note::LEARNS]);
    let heard = hearings.chunk_by(|one, next| actions_before(one) == actions_before(next));
    let heard = heard.filter_map(|hearings| {
        let nodes: Vec<NodeId> = hearings.iter().map(|hearing| hearing.node).collect();
        Some(Sentence::normal("heard").reporting(*hearings.last()?).with_nodes("nodes", &nodes))
    });
    let changes = resizes.iter().filter_map(|noted| resize(now, *noted));
    heard.chain(changes).chain(last_stops(now)).collect()
}

fn resize(now: &Now<'_>, noted: Noted) -> Option<Sentence> {
    let (before, after) = (noted.number("before")?, noted.number("sites")?);
    let mut joined = now.node_ids();
    joined.retain(|site| (before..after).contains(&site.0.into()));
    let sentence = if after < before {
        Sentence::normal("sites-left").with("count", before - after)
    } else {
        Sentence::normal("sites-joined").with_nodes("nodes", &joined).pointing_at(&joined)
    };
    (before != after).then(|| sentence.claim(Claim::Noted(noted)))
}

/// Each time that a site lost interest while no other was spreading the rumour.
fn last_stops(now: &Now<'_>) -> Vec<Sentence> {
    let notes = now.notes(&[
        note::BEGINS,
        note::LEARNS,
        note::RESIZES,
        note::LOSES_INTEREST,
        note::LOSES_INTEREST_BY_COIN,
        note::ROUNDS_ARE_OVER,
    ]);
    let mut crashes = now.past.crashes().into_iter().peekable();
    let (mut spreads, mut sentences) = (vec![false; now.members.len()], Vec::new());
    let mut sites = spreads.len();
    for noted in notes {
        while let Some((_, crashed)) = crashes.next_if(|(time, _)| *time < noted.time) {
            spreads[crashed.index()] = false;
        }
        if noted.kind == note::RESIZES {
            sites = noted.number("sites").and_then(|count| count.try_into().ok()).unwrap_or(sites);
            continue;
        }
        let starts = matches!(noted.kind, note::BEGINS | note::LEARNS);
        spreads[noted.node.index()] = starts;
        if !starts && !spreads.iter().take(sites).any(|spreads| *spreads) {
            sentences.push(Sentence::normal("last-stopped").reporting(noted));
        }
    }
    sentences
}
