//! The graph: who is in the critical section, and who waits for whom.

use super::{FEW, Moment, cards, names, request_of, requests, tint, waiting};
use crate::mutex::config::{Algorithm, COORDINATOR};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Graph, Illustration, Phrase, Tint, Trail};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, servers) = (moment.config, moment.node_ids());
    let mut picture = Illustration {
        cards: servers.iter().map(|server| cards::card(moment, *server)).collect(),
        has_quiet_clients: true,
        trails: Some(trails(moment)),
        ..Illustration::default()
    };

    let mut graph = Graph::of_boxes(2);
    picture.graph = Some(match config.algorithm {
        Algorithm::Coordinator => {
            picture.structure = waiting::around_coordinator(moment);
            Graph::of_boxes(3).needing(1, vec![COORDINATOR])
        }
        Algorithm::TokenRing => {
            graph.keeps_places = true;
            graph.needing(servers.len(), servers)
        }
        Algorithm::Lamport if config.sabotage.skip_acknowledgements => graph,
        Algorithm::Lamport | Algorithm::RicartAgrawala => graph.needing(servers.len(), servers),
        Algorithm::Maekawa => Graph::of_boxes(3),
    });
    picture
}

pub(super) fn who_is_inside(moment: &Moment<'_>) -> (Phrase, Tint) {
    let inside: Vec<NodeId> =
        requests(moment).filter(|it| it.inside).map(|it| it.at.node).collect();
    let words = Phrase::new("critical-section").with("count", inside.len() as u64);
    let colour = if inside.len() > 1 { Tint::Warning } else { Tint::Plain };
    (words.with_phrase("nodes", names(&inside)), colour)
}

/// The ring of the token, or else who waits for whom and the links to a coordinator.
fn trails(moment: &Moment<'_>) -> Vec<Trail> {
    let (config, servers) = (moment.config, moment.node_ids().into_iter());
    if config.algorithm == Algorithm::TokenRing {
        return servers.map(|it| Trail::arrow(it, config.successor(it), Tint::Quiet)).collect();
    }
    let mut trails = Vec::new();
    let holder = cards::durable(moment, COORDINATOR).granted.map(|grant| grant.request.node);
    for server in servers {
        let request = request_of(moment, server).filter(|request| !request.inside);
        let mut awaited = request.map(|request| request.missing(config)).unwrap_or_default();
        awaited.retain(|other| *other != server);
        if config.algorithm == Algorithm::Coordinator && server != COORDINATOR && awaited.is_empty()
        {
            let grant =
                Trail::arrow(COORDINATOR, server, tint(server)).saying(Phrase::new("granted-to"));
            trails.push(if holder == Some(server) {
                grant
            } else {
                Trail::line(server, COORDINATOR)
            });
        } else if awaited.len() < FEW as usize {
            let arrows = awaited.into_iter().map(|other| Trail::arrow(server, other, tint(server)));
            trails.extend(arrows.map(|arrow| arrow.weak().saying(Phrase::new("waits-for"))));
        }
    }
    trails
}
