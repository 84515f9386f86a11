//! What each replica has told a client about its last request, and which replies are the same.

use super::{Moment, correct, shorten_cards};
use crate::pbft::node_state::{Client, Node};
use crate::pbft::show;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Illustration, Phrase, Region, Structure, Tint, Trace};

/// How many variables the heading of a replica lists.
const VARIABLES_MAX: usize = 2;

pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let config = moment.config;
    let ids = moment.members.iter().map(|member| member.id);
    let (replicas, clients): (Vec<NodeId>, _) = ids.partition(|id| config.is_replica(*id));
    let replies = clients.iter().map(|id| picture.cards[id.index()].rows.clone());
    let replies: Vec<_> = replies.collect();
    shorten_cards(moment, picture);
    for (me, replica) in correct(moment) {
        let variables = kv_picture::variables(&replica.store).into_iter().take(VARIABLES_MAX);
        let list = Phrase::list(variables.map(|cell| cell.text));
        let status = Phrase::new("has").with_phrase("variables", list.clone());
        picture.cards[me.index()].status = (list != Phrase::default()).then_some(status);
    }
    let mut traces = Vec::new();
    for (id, rows) in clients.iter().zip(replies) {
        picture.cards[id.index()].rows = rows;
        if let Some(Node::Client(client)) = &moment.storages[id.index()].node {
            show_client(moment, (*id, client), picture, &mut traces);
        }
    }
    picture.traces = Some(traces);
    picture.structure = Structure::Tiers([replicas, clients].into());
    picture.stage_needed = (config.f == 1).then_some([660, 400]);
}

fn show_client(
    moment: &Moment<'_>,
    (me, client): (NodeId, &Client),
    picture: &mut Illustration,
    traces: &mut Vec<Trace>,
) {
    let config = moment.config;
    let tint = |replica| if config.is_traitor(replica) { Tint::Warning } else { Tint::Good };
    for (from, (outcome, _)) in &client.replies {
        let words = Phrase::new("result").with("result", show::result(*outcome));
        traces.push(Trace::arrow(*from, me, tint(*from)).saying(words));
    }
    let Some((_, believed)) = client.believed.filter(|_| client.queue.is_empty()) else { return };
    let equal = client.replies.iter().filter(|(_, (outcome, _))| *outcome == believed);
    let equal: Vec<NodeId> = equal.map(|(from, _)| *from).collect();
    let is_lie = equal.iter().all(|from| config.is_traitor(*from));
    let tint = if is_lie { Tint::Warning } else { Tint::Good };
    let card = &mut picture.cards[me.index()];
    (card.tint, card.is_filled) = (Some(tint), true);
    if config.clients == 1 {
        let name = Phrase::new("equal-replies").with("count", equal.len() as u64);
        picture.regions.push(Region::new(name, equal, tint));
    }
}
