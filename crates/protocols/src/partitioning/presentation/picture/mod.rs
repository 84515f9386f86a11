//! The pictures: which server has which key, which keys the last change has moved, and how they
//! pass from one server to another.

mod graph;
mod bins;
mod cluster;
mod handover;
mod parties;
mod queues;
mod ring;
mod traffic;

use crate::partitioning::Partitioning;
use crate::partitioning::config::Rule;
use crate::shared::presentation::service_graph::keep_rows_of;
use alloc::vec::Vec;
use cluster::Cluster;
use faultline_kernel::illustration::{
    Density, Figure, FigurePlace, Illustrated, Illustration, Tint,
};
use faultline_kernel::{Choice, NodeId, ShortText, Value};
use handover::Handover;

type Moment<'a> = Illustrated<'a, Partitioning>;

/// With more keys than these, they are counted and not drawn.
const KEYS_SHOWN_MAX: u32 = 40;
/// So many servers have space side by side, and colours that are easy to tell apart.
const COLUMNS_MAX: u32 = 6;

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// The keys of each server, and whom the router waits for.
    Graph,
    /// The keys of each server, with what decides: the division, the ring or the bids.
    Keys,
    /// The servers in the order of their list, before and after the last change.
    List,
    /// Keys pass from their old owner to their new one, along the time.
    Handover,
    /// The same at one moment: where the keys are, and who waits for whom.
    Parties,
    /// The requests that wait at each server.
    Queues,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, cluster) = (moment.config, Cluster::of(moment));
    let (view, mut picture) = (moment.view(), graph::picture(&cluster));
    if let View::Graph = view {
        return traffic::with_traffic(picture);
    }
    keep_rows_of(&mut picture, &[]);
    picture.has_quiet_clients = true;
    picture.has_much_traffic = true;
    // The figures say what moves, and who waits for whom.
    picture.trails = Some(Vec::new());
    picture.tally = None;
    let has_bins = config.servers <= COLUMNS_MAX && config.keys <= KEYS_SHOWN_MAX;
    picture.figure = Some(match view {
        View::Keys if config.rule == Rule::Ring => {
            Figure::KeyRing(ring::ring(&cluster, &mut picture.cards))
        }
        View::Keys | View::List if !has_bins => {
            picture.tally = Some((cluster.summary(), Tint::Plain));
            picture.trails = Some(cluster.arrows());
            return picture;
        }
        View::Keys if config.rule == Rule::Rendezvous => Figure::Tree(bins::with_bids(&cluster)),
        View::Graph | View::Keys | View::List => Figure::Tree(bins::with_list(&cluster)),
        View::Handover => Figure::Lanes(Handover::of(&cluster).lanes(&mut picture)),
        View::Parties => Figure::Tree(parties::board(&Handover::of(&cluster))),
        View::Queues => Figure::Tree(queues::board(&cluster)),
    });
    picture.figure_place = FigurePlace::Alone;
    picture.density = Some(Density::Medium);
    picture
}

/// The colour of a server.
fn tint(server: NodeId) -> Tint {
    match server.0 % COLUMNS_MAX {
        4 => Tint::Hue(5),
        5 => Tint::Of(ShortText::format(format_args!("blue")).into()),
        number => Tint::Hue(number.into()),
    }
}

/// A, B, C and so on; after Z the number of the server. A name from the scenario replaces it.
fn letter(cluster: &Cluster<'_>, server: NodeId) -> Value {
    if cluster.moment.past.is_named(server) {
        return server.into();
    }
    match char::from_u32(u32::from('A') + server.0 - 1).filter(char::is_ascii_uppercase) {
        Some(letter) => ShortText::format(format_args!("{letter}")).into(),
        None => ShortText::format(format_args!("{}", server.0)).into(),
    }
}
