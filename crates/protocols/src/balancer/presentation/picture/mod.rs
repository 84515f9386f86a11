//! The views of a load balancer, and what they all read of it.

mod graph;
mod capacity;
mod checks;
mod passes;
mod picks;
mod queues;
mod traffic;

use crate::balancer::config::BALANCER;
use crate::balancer::{Balancer, LoadBalancing, Node, Server, Worker};
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::service_cards::counted;
use crate::shared::presentation::service_graph::{fill_stage, set_rows};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Content, Density, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Tint,
};
use faultline_kernel::{Choice, NodeId};

/// So many servers have space in a magnified picture, and on lanes.
const FEW_SERVERS: usize = 4;
/// So many servers have a row or a column in a figure.
const LISTED_MAX: usize = 12;
/// A queue of this length is the first thing to see.
const OVERLOADED_MIN: usize = 8;
const REQUEST: Tint = Tint::Hue(1);

type Moment<'a> = Illustrated<'a, LoadBalancing>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub(crate) enum View {
    /// The queues, and which servers the balancer uses.
    Graph,
    /// The same beside how long clients wait.
    Overview,
    /// The queues side by side.
    Queues,
    /// What the balancer compares when it picks a server.
    Picks,
    /// The requests and health checks that went wrong, along the time.
    Passes,
    /// Whether the servers that run can do what the clients ask for.
    Capacity,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (view, mut picture) = (moment.view::<View>(), graph::picture(moment));
    let is_small = servers(moment).len() <= FEW_SERVERS && moment.config.database.is_none();
    picture.density = is_small.then_some(Density::Medium);
    picture.has_much_traffic = true;
    if !matches!(view, View::Graph | View::Overview) {
        picture.has_quiet_clients = true;
        // Beside a figure of queues or rates, the loads on the links would be taken for these.
        let links = picture.trails.iter_mut().flatten();
        links
            .filter(|link| link.is_arrow && link.tint == Tint::Quiet)
            .for_each(|link| link.words = None);
    }
    match view {
        View::Graph => picture = traffic::with_traffic(moment, picture),
        View::Overview => show(&mut picture, capacity::waits(moment), FigurePlace::Right(30)),
        View::Queues => queues::add(&mut picture, moment),
        View::Picks => picks::add(&mut picture, moment),
        View::Passes => {
            picture.density = Some(Density::Medium);
            fill_stage(&mut picture, Figure::Lanes(passes::lanes(moment)));
        }
        View::Capacity => capacity::add(&mut picture, moment),
    }
    picture
}

fn servers(moment: &Moment<'_>) -> Vec<NodeId> {
    nodes(moment.config.server_numbers()).collect()
}

fn balancer<'a>(moment: &Moment<'a>) -> Option<&'a Balancer> {
    if let Node::Balancer(balancer) = moment.memory(BALANCER)? { Some(balancer) } else { None }
}

/// What the balancer knows of a server.
fn known<'a>(moment: &Moment<'a>, server: NodeId) -> Option<&'a Server> {
    balancer(moment)?.servers.get(server.index() - 1)
}

fn worker<'a>(moment: &Moment<'a>, node: NodeId) -> Option<&'a Worker> {
    if let Node::Worker(worker) = moment.memory(node)? { Some(worker) } else { None }
}

fn queue_len(moment: &Moment<'_>, node: NodeId) -> usize {
    worker(moment, node).map_or(0, |worker| worker.queue.len())
}

/// What the balancer believes of the servers, as rows of its card.
fn add_beliefs(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    let warning = |id| Content::Words(Phrase::new(id), Tint::Warning);
    let belief = |server: &Server| match server.load(config) as usize {
        // If all servers are silent, requests go to them all the same.
        _ if !server.is_used(config) && server.passed == 0 => warning("is-unused"),
        _ if server.silent => warning("is-silent"),
        load if config.reported_loads => Content::plain(counted("reported", load)),
        load => Content::plain(counted("open", load)),
    };
    let row = |server| {
        Row::new(Phrase::of(server), known(moment, server).map(belief).unwrap_or_default())
    };
    let shown = moment.subject.choose(&servers(moment), FEW_SERVERS);
    set_rows(picture, BALANCER, shown.into_iter().map(row).collect());
}
