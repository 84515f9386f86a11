//! The views: who told whom and in which round, what that cost, and what single sites know.

mod cost;
mod graph;
mod messages;
mod past;
mod questions;
mod sites;
mod spread;

use super::spare::absent_nodes;
use crate::rumour::Rumour;
use crate::shared::presentation::picture_parts::{as_discs, with_figure};
use alloc::vec::Vec;
use faultline_kernel::Choice;
use faultline_kernel::illustration::{Card, Figure, FigurePlace, Illustrated, Illustration, Trace};

type Moment<'a> = Illustrated<'a, Rumour>;

/// No more sites than these have arrows.
const TRACED_MAX: usize = 32;

/// What the picture shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Who knows the rumour now, on each side of a partition.
    Graph,
    /// Who told whom, and the curves of the epidemic.
    Spread,
    /// The same, with an area for the sites that heard the rumour in each round.
    Rounds,
    /// A cell for each message, or what became of each question where sites only ask.
    Messages,
    /// The attempts of the latest round, and how many it takes to reach the last sites.
    Cost,
    /// What a few sites have in memory and on disk, along the time.
    Sites,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = match moment.view() {
        View::Graph => graph::picture(moment),
        View::Spread => spread::overview(moment),
        View::Rounds => spread::by_round(moment),
        View::Messages if moment.config.push => messages::illustrate(moment),
        View::Messages => questions::illustrate(moment),
        View::Cost => cost::illustrate(moment),
        View::Sites => sites::illustrate(moment),
    };
    for site in absent_nodes(moment) {
        picture.cards.resize_with(moment.members.len(), Card::default);
        picture.cards[site.index()].is_absent = true;
    }
    picture
}

/// The sites as discs with these arrows, and a figure.
fn discs(arrows: Vec<Trace>, figure: Figure, place: FigurePlace) -> Illustration {
    let mut picture = as_discs(with_figure(Vec::new(), figure, place), arrows);
    picture.has_quiet_clients = true;
    picture
}
