//! The views: eager and lazy links, the way that the last broadcast took, and what it cost.

mod graph;
mod copies;
mod latest;
mod views;
mod ways;
mod traffic;

use crate::broadcast::Broadcast;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Density, Illustrated, Illustration, Trail};
use faultline_kernel::{Choice, NodeId};
use latest::Latest;

type Moment<'a> = Illustrated<'a, Broadcast>;

/// How many nodes have a row or a bar. More than these are not magnified.
const ROWS_MAX: usize = 12;

/// What the picture shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Who has the last broadcast, and the eager and lazy links.
    Graph,
    /// The links, beside the way that the last broadcast took.
    Overview,
    /// Only the eager and lazy links, and who has the last broadcast.
    Tree,
    /// How many copies the last broadcasts took.
    Copies,
    /// How often each node has delivered the last broadcast.
    Deliveries,
    /// The partial views: the neighbours of each node, and its spares.
    Views,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let latest = Latest::of(moment);
    let mut picture = match moment.view() {
        View::Graph => traffic::with_traffic(graph::picture(&latest)),
        View::Overview => ways::illustrate(&latest),
        View::Tree => latest.graph(),
        View::Copies => copies::of_broadcasts(&latest),
        View::Deliveries => copies::delivered(&latest),
        View::Views => views::illustrate(moment),
    };
    picture.has_quiet_clients = true;
    picture.density = picture.density.or(Some(Density::Medium));
    picture.density.take_if(|_| moment.members.len() > ROWS_MAX);
    picture
}

/// Every link that one of its ends knows. It is weak if one of them takes it for lazy.
fn links(moment: &Moment<'_>) -> Vec<Trail> {
    let mut links = BTreeMap::new();
    for (member, node, _) in moment.nodes() {
        for peer in node.iter().flat_map(|node| &node.active_view) {
            let (from, to) = (member.id.min(peer.id), member.id.max(peer.id));
            links.entry((from, to)).or_insert_with(|| Trail::line(from, to)).is_weak |= !peer.eager;
        }
    }
    links.into_values().collect()
}

fn joins(link: &Trail, one: NodeId, other: NodeId) -> bool {
    [(one, other), (other, one)].contains(&(link.from, link.to))
}
