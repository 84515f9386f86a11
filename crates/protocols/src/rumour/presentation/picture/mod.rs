//! The views: who told whom and in which round, what that cost, and what single sites know.

mod cost;
mod graph;
mod messages;
mod past;
mod questions;
mod rounds;
mod sites;
mod spread;

use crate::rumour::Rumour;
use crate::shared::presentation::picture_parts::show;
use faultline_kernel::Choice;
use faultline_kernel::illustration::{Content, Figure, FigurePlace, Illustrated, Illustration};

type Moment<'a> = Illustrated<'a, Rumour>;

/// Up to so many sites, arrows are coloured and rounds have areas.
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
    match moment.view() {
        View::Graph => graph::picture(moment),
        View::Spread => spread::overview(moment),
        View::Rounds => without_counters(spread::by_round(moment)),
        View::Messages if moment.config.push => messages::illustrate(moment),
        View::Messages => questions::illustrate(moment),
        View::Cost => without_counters(cost::illustrate(moment)),
        View::Sites => sites::illustrate(moment),
    }
}

/// For a view that is not about how a node loses interest.
fn without_counters(mut picture: Illustration) -> Illustration {
    for card in &mut picture.cards {
        card.rows.retain(|row| !matches!(row.content, Content::Meter(..)));
    }
    picture
}

/// The graph with a figure, to which most messages are only background.
fn with_figure(moment: &Moment<'_>, figure: Figure, place: FigurePlace) -> Illustration {
    let mut picture = graph::nodes(moment);
    show(&mut picture, figure, place);
    picture.has_much_traffic = true;
    picture
}
