//! What each replica has told a client about its last request, and which replies are the same.

use super::super::show;
use super::cards::{self, reply_tint};
use super::{Moment, clients, correct};
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Density, Illustration, Phrase, Region, Structure, Tint, Trace,
};

/// How many variables the heading of a replica lists.
const VARIABLES_MAX: usize = 2;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, cards::headings(moment));
    let (replicas, all_clients): (Vec<NodeId>, _) =
        moment.node_ids().into_iter().partition(|id| config.is_replica(*id));
    for (me, replica) in correct(moment) {
        let variables = kv_picture::variables(&replica.store).into_iter().take(VARIABLES_MAX);
        let list = Phrase::list(variables.map(|cell| cell.text));
        picture.cards[me.index()].status =
            (!list.args.is_empty()).then(|| Phrase::new("has").with_phrase("variables", list));
    }
    for me in &all_clients {
        picture.cards[me.index()].rows.push(cards::replies(moment, *me));
    }
    // The arrows to several clients would cross, so they lead to the subject or to the latest one.
    let latest = moment.past.requests().pop().map(|request| request.node);
    picture.traces = Some(Vec::new());
    if let Some(me) = moment.subject.first_of(&all_clients).or(latest) {
        add_replies(moment, me, &mut picture);
    }
    picture.structure = Structure::Tiers([replicas, all_clients].into());
    picture.density = (config.f == 1).then_some(Density::Sparse);
    picture
}

fn add_replies(moment: &Moment<'_>, me: NodeId, picture: &mut Illustration) {
    let Some((_, client)) = clients(moment).find(|(id, _)| *id == me) else { return };
    let arrows = client.replies.iter().map(|(from, (result, _))| {
        let words = Phrase::new("result").with("result", show::result(*result));
        Trace::arrow(*from, me, reply_tint(moment.config, *from)).saying(words)
    });
    picture.traces = Some(arrows.collect());
    let Some((_, believed)) = client.believed.filter(|_| client.queue.is_empty()) else { return };
    let equal = client.replies.iter().filter(|(_, (result, _))| *result == believed);
    let equal: Vec<NodeId> = equal.map(|(from, _)| *from).collect();
    let is_lie = equal.iter().all(|from| moment.config.is_traitor(*from));
    let tint = if is_lie { Tint::Warning } else { Tint::Good };
    picture.cards[me.index()].tint = Some(tint);
    picture.cards[me.index()].is_filled = true;
    let name = Phrase::new("equal-replies").with("count", equal.len() as u64);
    picture.regions.push(Region::new(name, equal, tint));
}
