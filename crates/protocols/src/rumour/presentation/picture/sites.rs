//! What the sites of the subject have known and done, and what each has in memory and on disk.

use super::{Moment, past};
use crate::rumour::{Disk, Node, State};
use crate::shared::presentation::picture_parts::{labelled, status_card, with_figure};
use crate::shared::presentation::service_cards::counted;
use crate::shared::presentation::service_lanes::{bar, timeline};
use faultline_kernel::Span;
use faultline_kernel::illustration::{
    Card, Content, Density, Figure, FigurePlace, Illustration, Lanes, Phrase, Row, Sign, Tint,
};

/// How many sites have a lane.
const LANES: usize = 2;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let cards = moment.nodes().map(|(_, node, disk)| card(node, disk)).collect();
    let mut picture = with_figure(cards, Figure::Lanes(lanes(moment)), FigurePlace::Alone);
    picture.groups_by_side = true;
    let all = past::sites(moment).len();
    let known = counted("known-by", all - past::unaware(moment).len());
    picture.tally = Some((known.with("all", all as u64), Tint::Plain));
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
        true => Content::Cells([labelled("rumour", Tint::Good, true)].into(), 0),
        false => Content::plain(Phrase::new("empty")),
    };
    let mut card = status_card(Sign::SERVER, Phrase::new(status), tint, false);
    card.rows.push(Row::memory("memory", content(state != State::Susceptible)));
    card.rows.push(Row::disk("disk", content(disk.knows)));
    card
}

/// The lanes begin shortly before the last of their sites first heard the rumour.
fn lanes(moment: &Moment<'_>) -> Lanes {
    let sites = moment.subject.choose(&past::sites(moment), LANES);
    let mut lanes = timeline(sites, &["push", "tell", "new", "knew"]);
    lanes.has_wide_cards = true;
    let mut changes = past::changes(moment);
    changes.retain(|change| lanes.nodes.contains(&change.site));
    let heard = |site| changes.iter().find(|it| it.site == site && it.state == State::Infective);
    let last = lanes.nodes.iter().filter_map(|site| Some(heard(*site)?.time)).max();
    lanes.since = last.map(|time| time - Span(moment.config.round.0 / 4));
    for (place, change) in changes.iter().enumerate() {
        let next = changes[place + 1..].iter().find(|later| later.site == change.site);
        let on_disk = moment.storages[change.site.index()].disk.knows;
        let reaches_disk = next.map_or(on_disk, |next| next.state != State::Susceptible);
        let cell = match change.state {
            _ if change.is_crash => continue,
            State::Infective if reaches_disk => labelled("saved-spreads", Tint::Good, true),
            State::Infective => labelled("in-memory", Tint::Good, false),
            State::Removed => labelled("saved-stopped", Tint::Quiet, true),
            State::Susceptible => labelled("has-forgotten", Tint::Warning, true),
        };
        lanes.bars.push(bar(change.site, change.time, next.map(|next| next.time), cell));
    }
    lanes
}
