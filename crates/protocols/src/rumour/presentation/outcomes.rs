//! The facts that no node knows: that all have heard the rumour, and that it has stopped spreading.

use super::playground::knows;
use crate::rumour::protocol_info::note;
use crate::rumour::{Message, Rumour};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Journey, Noted};
use faultline_kernel::playground::{Claim, Fault, Sentence, Situation};
use faultline_kernel::{NodeId, Time};

type Now<'a> = Situation<'a, Rumour>;

/// The notes with which a site begins to spread the rumour, stops, or finds it on its disk.
const HEARS: &[u8] = &[note::BEGINS, note::LEARNS];
const STOPS: &[u8] = &[note::LOSES_INTEREST, note::LOSES_INTEREST_BY_COIN, note::ROUNDS_ARE_OVER];
const STARTS: &[u8] = &[note::FINDS_IT_ON_DISK, note::IGNORES_DISK];

/// What the notes and the faults so far say of a node.
#[derive(Clone, Copy, Default)]
struct Site {
    /// While it is down, its disk decides.
    knows: bool,
    spreads: bool,
    is_down: bool,
}

pub(crate) fn outcomes(now: &Now<'_>) -> Vec<Sentence> {
    let (notes, mut faults) = (changes(now), &now.around.faults[..]);
    let (mut sites, mut facts) = (vec![Site::default(); now.members.len()], Vec::new());
    let first_size = notes.iter().find_map(|noted| size(noted, "before"));
    let mut count = first_size.unwrap_or(sites.len() - super::spare::absent_nodes(now).len());
    for (index, &noted) in notes.iter().enumerate() {
        // A site reads its disk at the instant of its restart.
        let is_before =
            |time: Time| time < noted.time || (time == noted.time && STARTS.contains(&noted.kind));
        while let [(time, fault), later @ ..] = faults
            && is_before(*time)
        {
            if let Fault::Crash(node) = *fault {
                let knows = has_saved(now, node, &notes[index..], later).unwrap_or_else(|| {
                    sites[node.index()].knows && !now.past.crashed_while_writing(node, *time)
                });
                sites[node.index()] = Site { knows, spreads: false, is_down: true };
            } else if let Fault::LostDisk(node) = *fault {
                sites[node.index()].knows = false;
            } else if let Fault::Restart(node) = *fault {
                sites[node.index()].is_down = false;
            }
            faults = later;
        }
        if noted.kind == note::RESIZES {
            count = size(&noted, "sites").unwrap_or(count);
            continue;
        }
        let (spreads, stops) = (HEARS.contains(&noted.kind), STOPS.contains(&noted.kind));
        let knows = noted.kind != note::IGNORES_DISK;
        sites[noted.node.index()] = Site { knows, spreads, is_down: false };
        let listed = &sites[..count.min(sites.len())];
        if spreads && listed.iter().all(|site| site.knows || site.is_down) {
            facts.push(fact("all-have-heard", noted, listed));
        } else if stops && !listed.iter().any(|site| site.spreads) {
            facts.extend(end(now, noted, &notes[index + 1..], listed));
        }
    }
    facts
}

/// The notes that change the state of a site, or the list of sites.
fn changes(now: &Now<'_>) -> Vec<Noted> {
    let mut notes = now.notes(&[HEARS, STOPS, STARTS, &[note::RESIZES]].concat());
    // A useful contact at the same instant makes a site go on.
    let resets = now.notes(&[note::RESETS_COUNTER]).into_iter();
    let resets: BTreeSet<_> = resets.map(|noted| (noted.time, noted.node)).collect();
    notes.retain(|it| !(STOPS.contains(&it.kind) && resets.contains(&(it.time, it.node))));
    notes
}

fn size(noted: &Noted, name: &str) -> Option<usize> {
    noted.number(name)?.try_into().ok()
}

/// Whether a site had the rumour on its disk when it crashed. Only the notes and the faults that
/// follow show that, and a lost disk hides it.
fn has_saved(
    now: &Now<'_>,
    site: NodeId,
    notes: &[Noted],
    faults: &[(Time, Fault)],
) -> Option<bool> {
    let next = notes.iter().find(|noted| noted.node == site && noted.kind != note::RESIZES);
    let mut until_restart = faults.iter().take_while(|(_, fault)| *fault != Fault::Restart(site));
    let keeps_disk = until_restart.all(|(_, fault)| *fault != Fault::LostDisk(site));
    keeps_disk.then(|| next.map_or(knows(now, site), |noted| STARTS.contains(&noted.kind)))
}

/// The last site that was spreading the rumour has stopped. That is the end once the messages of
/// that moment have arrived or are lost, and have taken the rumour no further.
fn end(now: &Now<'_>, stop: Noted, later: &[Noted], sites: &[Site]) -> Option<Sentence> {
    let next = later.iter().find(|noted| HEARS.contains(&noted.kind));
    // Its pushes wait for its disk, also if a client has told another site in the meantime.
    let is_saving = |site: &NodeId| sites.get(site.index()).is_some_and(|site| site.knows);
    if now.around.writing.iter().any(is_saving)
        || next.is_some_and(|noted| noted.kind == note::LEARNS)
    {
        return None;
    }
    // A message may wait at a paused site for ever, so it counts only if it has news for that.
    let is_awaited = |journey: &Journey| {
        let has_rumour = [Message::Push as u8, Message::PullReply as u8].contains(&journey.kind);
        let is_news = has_rumour && sites.get(journey.to.index()).is_some_and(|site| !site.knows);
        is_news || !now.around.paused.contains(&journey.to)
    };
    let mut sentence = fact("last-stopped", stop, sites);
    sentence.awaited = now.past.journeys_at(stop.time);
    sentence.awaited.retain(is_awaited);
    // Until the last of these messages has arrived, a client may start the rumour again, and a
    // fault or a change of the list may change the count.
    let Some(last) = sentence.awaited.iter().filter_map(|journey| Some(journey.end?.0)).max()
    else {
        return (next.is_none() || sentence.awaited.is_empty()).then_some(sentence);
    };
    let is_meanwhile = |&(time, fault): &(Time, Fault)| {
        (stop.time..=last).contains(&time) && matches!(fault, Fault::Crash(_) | Fault::LostDisk(_))
    };
    let is_unchanged = later.first().is_none_or(|noted| noted.time > last)
        && !now.around.faults.iter().any(is_meanwhile);
    is_unchanged.then_some(sentence)
}

fn fact(id: &'static str, noted: Noted, sites: &[Site]) -> Sentence {
    let heard = sites.iter().filter(|site| site.knows).count();
    Sentence::normal(id)
        .pointing_at(&[noted.node])
        .with("last", noted.node)
        .with_count("heard", heard)
        .with_count("missing", sites.len() - heard)
        .with_count("sites", sites.len())
        .claim(Claim::Noted(noted))
}
