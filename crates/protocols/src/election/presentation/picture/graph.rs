//! The graph: each server with its part in an election, and its leader. Arrows lead to the next
//! server on the ring, or in the bully algorithm to the leader.

use super::ring::Deed;
use super::{Moment, ring, settled_leader, tint};
use crate::election::config::Algorithm;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Participation, Phrase, Row, SideCount, Sign, Structure,
    Tint, Trail,
};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, servers, deeds) = (moment.config, moment.node_ids(), ring::deeds(moment));
    let mut picture = Illustration {
        cards: servers.iter().map(|me| card(moment, *me, &deeds)).collect(),
        structure: Structure::Ring,
        has_quiet_clients: true,
        ..Illustration::default()
    };
    let arrow = |&me: &NodeId| match config.algorithm {
        Algorithm::Ring => Some(Trail::arrow(me, config.after(me, 1), Tint::Quiet)),
        Algorithm::Bully => {
            settled_leader(moment, me).map(|leader| Trail::arrow(me, leader, tint(config, leader)))
        }
    };
    picture.trails = Some(servers.iter().filter_map(arrow).filter(|it| it.from != it.to).collect());

    let leads = |&me: &NodeId| moment.memory(me).is_some_and(|node| node.leader == Some(me));
    let mut graph = Graph::of_boxes(1);
    graph.count = SideCount::Nodes(servers.iter().map(leads).collect());
    graph.keeps_places = true;
    graph.routine = Some(Phrase::new("checks"));
    picture.graph = Some(graph);
    picture
}

/// A follower needs no status, because its row names the leader.
fn card(moment: &Moment<'_>, me: NodeId, deeds: &[Deed]) -> Card {
    let config = moment.config;
    let name = Phrase::new("server").with("number", config.number(me));
    let mut card = Card::new(Sign::SERVER, Some(name));
    let Some(node) = moment.memory(me) else { return card };
    let says = |id| Some(Phrase::new(id));
    (card.status, card.tint) = match node.leader {
        Some(leader) if leader == me => (says("leads"), Some(tint(config, me))),
        _ if node.takes_part && node.higher_answered => (says("steps-back"), None),
        _ if node.takes_part => {
            card.participation = Participation::Candidate;
            (says("is-candidate"), Some(tint(config, me)))
        }
        Some(leader) if config.number(leader) < config.number(me) => {
            let status = Phrase::new("follows-lower").with("leader", config.number(leader));
            (Some(status), Some(Tint::Warning))
        }
        Some(leader) => (None, Some(tint(config, leader))),
        None => (says("no-leader"), None),
    };
    if node.leader == Some(me) {
        card.sign = Some(Sign::CROWN);
        card.is_filled = true;
    } else if node.takes_part && config.algorithm == Algorithm::Ring {
        ring::add_status(&mut card, moment, deeds, me);
    }
    if let Some(leader) = node.leader {
        let name = if leader == me { Phrase::new("itself") } else { Phrase::of(leader) };
        let row = Row::memory("follows-it", Content::Words(name, tint(config, leader)));
        let row = row.showing(&["leader"]);
        card.rows.push(if card.status.is_some() { row.detail() } else { row });
    }
    card
}
