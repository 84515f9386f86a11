//! What the sites of the subject have known and done, and what each has in memory and on disk.

use super::super::{Disk, Node, State};
use super::{Moment, past};
use crate::shared::declare::state_bars::state_bars;
use faultline_kernel::Time;
use faultline_kernel::illustration::{
    Card, Cell, Content, Density, Figure, FigurePlace, Illustration, LaneMessages, Lanes, Phrase,
    Row, Sign, Tint,
};

/// How many sites have a lane.
const LANES: usize = 2;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(_, node, disk)| card(node, disk)).collect();
    let known = (moment.members.len() - past::unaware(moment).len()) as u64;
    let words = Phrase::new("known-by").with("count", known).with("all", moment.config.nodes);
    picture.tally = Some((words, Tint::Plain));
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Alone;
    picture.density = Some(Density::Sparse);
    picture.has_quiet_clients = true;
    picture
}

fn card(node: Option<&Node>, disk: &Disk) -> Card {
    let state = node.map_or(State::Susceptible, |node| node.state());
    let (status, tint) = match state {
        State::Infective if disk.knows => ("saved-spreads", Tint::Good),
        State::Infective => ("writes", Tint::Good),
        State::Removed => ("stopped", Tint::Plain),
        State::Susceptible if disk.knows && node.is_some() => ("forgot", Tint::Warning),
        State::Susceptible => ("unaware", Tint::Plain),
    };
    let content = |has_rumour: bool| match has_rumour {
        true => Content::Cells([Cell::new(Phrase::new("rumour"), Tint::Good, true)].into(), 0),
        false => Content::plain(Phrase::new("empty")),
    };
    let mut card = Card::new(Sign::SERVER, None);
    card.status = Some(Phrase::new(status));
    card.tint = Some(tint);
    card.rows.push(Row::memory("memory", content(state != State::Susceptible)));
    card.rows.push(Row::disk("disk", content(disk.knows)));
    card
}

/// The lanes begin shortly before the last of their sites first heard the rumour.
fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(moment.subject.choose(&moment.node_ids(), LANES));
    lanes.messages = LaneMessages::Only(&["push", "tell", "new", "knew"]);
    lanes.sets_others_aside = true;
    lanes.has_wide_cards = true;
    let mut changes = past::changes(moment);
    changes.retain(|change| lanes.nodes.contains(&change.site));
    let heard = |site| changes.iter().find(|it| it.site == site && it.state == State::Infective);
    let last = lanes.nodes.iter().filter_map(|site| Some(heard(*site)?.time)).max();
    lanes.since = last.map(|time| Time(time.0.saturating_sub(moment.config.round.0 / 4)));
    let states =
        changes.iter().enumerate().filter(|(_, it)| !it.is_crash).map(|(place, change)| {
            let next = changes[place + 1..].iter().find(|later| later.site == change.site);
            let on_disk = moment.storages[change.site.index()].disk.knows;
            let reaches_disk = next.map_or(on_disk, |next| next.state != State::Susceptible);
            let (words, tint, is_filled) = match change.state {
                State::Infective if reaches_disk => ("saved-spreads", Tint::Good, true),
                State::Infective => ("in-memory", Tint::Good, false),
                State::Removed => ("saved-stopped", Tint::Quiet, true),
                State::Susceptible => ("has-forgotten", Tint::Warning, true),
            };
            (change.time, change.site, Some(Cell::new(Phrase::new(words), tint, is_filled)))
        });
    lanes.bars = state_bars(states, moment.past);
    lanes
}
