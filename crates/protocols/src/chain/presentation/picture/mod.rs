//! The views of chain replication. The servers stand in a row, with an arrow from each to the one
//! that it takes to be next.

mod graph;
mod history;
mod traffic;

use crate::chain::Chain;
use crate::chain::protocol_info::note;
use crate::shared::kv::kv_picture;
use crate::shared::presentation::box_lines::keep_only_status;
use crate::shared::presentation::picture_parts::show;
use crate::shared::replication::group_lanes::{LEAD, silences};
use faultline_kernel::Choice;
use faultline_kernel::illustration::{Density, Figure, FigurePlace, Illustrated, Illustration};

type Moment<'a> = Illustrated<'a, Chain>;

/// What a picture of chain replication shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Each server with its place in the chain and its data, and the view service.
    Graph,
    /// The chain and its view service, above what the clients were told.
    Overview,
    /// The same without the view service and the numbers of its views.
    Servers,
    /// Clients and servers on lanes, with the update that each server has.
    History,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::picture(moment);
    match moment.view() {
        View::Graph => return traffic::with_traffic(picture),
        View::Overview => add_answers(&mut picture, moment),
        View::Servers => {
            hide_views(&mut picture, moment);
            add_answers(&mut picture, moment);
        }
        View::History => {
            hide_views(&mut picture, moment);
            keep_only_status(&mut picture);
            show(&mut picture, Figure::Lanes(history::lanes(moment)), FigurePlace::Alone);
        }
    }
    picture.density = match moment.config.group.servers {
        ..=3 => Some(Density::Medium),
        4 => Some(Density::Dense),
        _ => None,
    };
    picture
}

/// Adds what the clients were told.
fn add_answers(picture: &mut Illustration, moment: &Moment<'_>) {
    picture.has_much_traffic = true;
    let mut lanes = kv_picture::told();
    lanes.bands = silences(&moment.notes(&[note::IS_SILENT])).collect();
    // Once a crash has been noticed, the lanes begin with that silence, unless they would be empty.
    let (requests, has_crash) = (moment.past.requests(), !moment.past.crashes().is_empty());
    let since = lanes.bands.first().filter(|_| has_crash).map(|silence| silence.from - LEAD);
    lanes.since = since.filter(|since| requests.iter().any(|request| request.asked >= *since));
    show(picture, Figure::Lanes(lanes), FigurePlace::Below(30));
}

/// Leaves only a pale name of the view service, and no numbers of views.
fn hide_views(picture: &mut Illustration, moment: &Moment<'_>) {
    picture.cards.iter_mut().for_each(|card| card.chip = None);
    picture.trails = Some(graph::links(moment));
    let service = &mut picture.cards[moment.config.group.view_service().index()];
    service.is_idle = true;
    service.rows.clear();
}
