//! In which state each site was at which time.

use super::super::protocol_info::note;
use super::super::{Disk, Node, Rumour, State};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Illustrated, LaneMessages, Lanes, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Time};

/// Whether a site knows the rumour, or will find it on its disk.
pub(super) fn knows(node: Option<&Node>, disk: &Disk) -> bool {
    node.map_or(disk.knows, |node| node.state() != State::Susceptible)
}

/// What a site has in its memory and on its disk.
pub(super) fn card(node: Option<&Node>, disk: &Disk) -> Card {
    let state = node.map(|it| it.state());
    let is_in_memory = state.is_some_and(|it| it != State::Susceptible);
    let (status, tint) = match state {
        Some(State::Infective) if disk.knows => ("saved-spreads", Tint::Good),
        Some(State::Infective) => ("writes", Tint::Good),
        Some(State::Removed) => ("stopped", Tint::Plain),
        Some(State::Susceptible) if disk.knows => ("forgot", Tint::Warning),
        Some(State::Susceptible) | None => ("unaware", Tint::Plain),
    };
    let content = |has: bool| match has {
        true => Content::Cells([Cell::new(Phrase::new("rumour"), Tint::Good, true)].into(), 0),
        false => Content::plain(Phrase::new("empty")),
    };
    let mut card = Card::new(Sign::SERVER, None);
    (card.status, card.tint) = (Some(Phrase::new(status)), Some(tint));
    card.rows.push(Row::memory("memory", content(is_in_memory)));
    card.rows.push(Row::disk("disk", content(disk.knows)));
    card
}

/// When which site has entered which state, the earliest first.
pub(super) fn changes(moment: &Illustrated<'_, Rumour>) -> Vec<(Time, NodeId, State)> {
    let kinds = [
        note::BEGINS,
        note::LEARNS,
        note::LOSES_INTEREST,
        note::LOSES_INTEREST_BY_COIN,
        note::ROUNDS_ARE_OVER,
        note::FINDS_IT_ON_DISK,
        note::IGNORES_DISK,
    ];
    let notes =
        moment.past.notes(&kinds).into_iter().map(|(time, site, it)| (time, site, Some(it.kind)));
    let crashes = moment.past.crashes().into_iter().map(|(time, site)| (time, site, None));
    let mut events: Vec<_> = crashes.chain(notes).collect();
    events.sort_by_key(|(time, ..)| *time);
    // Only what comes after a crash shows whether the rumour had reached the disk.
    let mut kept: Vec<bool> = moment.nodes().map(|(_, node, disk)| knows(node, disk)).collect();
    let mut changes = Vec::new();
    for (time, site, kind) in events.into_iter().rev() {
        let (state, knew_before) = match kind {
            Some(note::BEGINS | note::LEARNS) => (State::Infective, false),
            Some(note::IGNORES_DISK) => (State::Susceptible, true),
            None if !kept[site.index()] => (State::Susceptible, false),
            _ => (State::Removed, true),
        };
        kept[site.index()] = knew_before;
        changes.push((time, site, state));
    }
    changes.reverse();
    changes
}

/// Whether the rumour that a site has heard before these changes has reached its disk.
fn reaches_disk(
    moment: &Illustrated<'_, Rumour>,
    site: NodeId,
    later: &[(Time, NodeId, State)],
) -> bool {
    let next = later.iter().find(|it| it.1 == site);
    next.map_or(moment.storages[site.index()].disk.knows, |it| it.2 != State::Susceptible)
}

/// What the first two sites that heard the rumour have known and done. Until two have, the first
/// members stand for them.
pub(super) fn of_first_two(moment: &Illustrated<'_, Rumour>) -> Lanes {
    let changes = changes(moment);
    let told = changes.iter().filter(|it| it.2 == State::Infective).map(|it| it.1);
    let mut sites = Vec::new();
    for site in told.chain([NodeId(0), NodeId(1)]) {
        if sites.len() < 2 && !sites.contains(&site) {
            sites.push(site);
        }
    }
    lanes(moment, sites)
}

/// What two sites have known and done, since shortly before the second one heard the rumour.
pub(super) fn lanes(moment: &Illustrated<'_, Rumour>, sites: Vec<NodeId>) -> Lanes {
    let (changes, crashes) = (changes(moment), moment.past.crashes());
    let mut lanes = Lanes::new(sites);
    lanes.messages = LaneMessages::Only(&["push", "tell", "new", "knew"]);
    let heard = changes.iter().find(|it| it.1 == lanes.nodes[1] && it.2 == State::Infective);
    lanes.since = heard.map(|it| Time(it.0.0.saturating_sub(moment.config.round.0 / 4)));
    for (place, &(time, site, state)) in changes.iter().enumerate() {
        if !lanes.nodes.contains(&site) {
            continue;
        }
        if let Some(last) = lanes.bars.iter_mut().rfind(|bar| bar.node == site) {
            last.until.get_or_insert(time);
        }
        let (words, tint, is_filled) = match state {
            _ if crashes.contains(&(time, site)) => continue,
            State::Infective if !reaches_disk(moment, site, &changes[place + 1..]) => {
                ("in-memory", Tint::Good, false)
            }
            State::Infective => ("saved-spreads", Tint::Good, true),
            State::Removed => ("saved-stopped", Tint::Quiet, true),
            State::Susceptible => ("has-forgotten", Tint::Warning, true),
        };
        lanes.bars.push(Bar::new(site, time, Cell::new(Phrase::new(words), tint, is_filled)));
    }
    lanes
}
