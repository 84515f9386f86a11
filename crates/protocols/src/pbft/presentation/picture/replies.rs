//! What each replica has told a client about its last request, and which replies are the same.

use super::super::show;
use super::graph::{self, reply_tint};
use super::{Moment, clients, correct};
use crate::pbft::protocol_info::note;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_requests::request;
use crate::shared::presentation::box_lines::set_box_lines;
use crate::shared::presentation::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Density, Illustration, PastRequest, Phrase, Region, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, Time};

/// How many variables the status of a replica lists.
const VARIABLES_MAX: usize = 2;

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    let (replicas, all_clients): (Vec<NodeId>, _) =
        moment.node_ids().into_iter().partition(|id| config.is_replica(*id));
    for (me, replica) in correct(moment) {
        let variables = kv_picture::variables(&replica.store).into_iter().take(VARIABLES_MAX);
        let list = Phrase::list(variables.map(|cell| cell.text));
        if !list.args.is_empty() {
            let card = &mut picture.cards[me.index()];
            card.status = Some(Phrase::new("has").with_phrase("variables", list));
            card.rows = [graph::log(replica)].into();
        }
    }
    // A client has a further line, for what it believes.
    set_box_lines(picture, 3);
    replicas.iter().for_each(|me| picture.cards[me.index()].box_lines = Some(2));
    // The arrows to several clients would cross, so they lead to the subject or to the latest one.
    let latest = moment.past.requests().pop().map(|request| request.node);
    picture.trails = Some(Vec::new());
    if let Some(me) = moment.subject.first_of(&all_clients).or(latest) {
        add_replies(moment, me, picture);
    }
    picture.structure = Structure::Tiers([replicas, all_clients].into());
    picture.density = (config.f == 1).then_some(Density::Sparse);
}

fn add_replies(moment: &Moment<'_>, me: NodeId, picture: &mut Illustration) {
    let Some((_, client)) = clients(moment).find(|(id, _)| *id == me) else { return };
    let arrows = client.replies.iter().map(|(from, (result, _))| {
        let words = Phrase::new("result").with("result", show::result(*result));
        Trail::arrow(*from, me, reply_tint(moment.config, *from, *result)).saying(words)
    });
    picture.trails = Some(arrows.collect());
    let Some((_, believed)) = client.believed.filter(|_| client.queue.is_empty()) else { return };
    let equal = client.replies.iter().filter(|(_, (result, _))| *result == believed);
    let equal: Vec<NodeId> = equal.map(|(from, _)| *from).collect();
    let is_lie = equal.iter().all(|from| graph::is_lie(moment.config, *from, believed));
    let tint = if is_lie { Tint::Warning } else { Tint::Good };
    let card = &mut picture.cards[me.index()];
    card.status = Some(Phrase::new("believes").with("result", show::result(believed)));
    card.tint = Some(tint);
    card.is_filled = true;
    let name = Phrase::new("equal-replies").with("count", equal.len() as u64);
    picture.regions.push(Region::new(name, equal, tint));
}

/// The latest reads that returned what enough traitors had told their clients meanwhile.
pub(super) fn believed_lies(moment: &Moment<'_>) -> Vec<(Time, NodeId)> {
    let lies = latest(moment.notes(&[note::LIES_TO_CLIENT]));
    let fooled = |read: &PastRequest| {
        let (answered, _, value) = read.answer.filter(|_| read.kind == request::READ)?;
        let told = lies.iter().filter(|lie| {
            (read.asked..=answered).contains(&lie.time)
                && (lie.node_id("whom"), lie.value("value")) == (Some(read.node), value)
        });
        let traitors = moment.config.traitors.iter();
        let liars = traitors.filter(|traitor| told.clone().any(|lie| lie.node == **traitor));
        (liars.count() >= moment.config.replies()).then_some((answered, read.node))
    };
    latest(moment.past.requests()).iter().filter_map(fooled).collect()
}
