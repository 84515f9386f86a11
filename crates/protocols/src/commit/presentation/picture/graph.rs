//! The graph: the coordinator with its decision and the reason for it, and each company with what
//! it holds for the trip.

use super::{Moment, acceptors, cards};
use crate::commit::config::COORDINATOR;
use crate::commit::node_state::Waiting;
use crate::shared::consensus::quorum::majority;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Content, Graph, Illustration, Row, SideCount, Trail};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    picture.cards = cards::all(moment);
    let everyone: Vec<NodeId> = [COORDINATOR].into_iter().chain(config.participants()).collect();
    let mut quorums = vec![(everyone, config.participants as usize + 1)];
    if config.acceptors > 0 {
        acceptors::add(&mut picture, moment);
        quorums.push((config.acceptors().collect(), majority(config.acceptors) as usize));
    } else {
        picture.trails =
            Some(config.participants().map(|it| Trail::line(COORDINATOR, it)).collect());
    }
    let mut graph = Graph::of_boxes(3);
    graph.count = SideCount::Quorums(quorums);
    picture.graph = Some(graph);
    picture
}

/// Where companies may give up after a yes, each shows how long it will still wait. With acceptors,
/// their boxes have no line left for that. A story can also ask for the coordinator's wait.
pub(super) fn with_deadlines(mut picture: Illustration, moment: &Moment<'_>) -> Illustration {
    let waiting = moment.memory(COORDINATOR).map(|node| &node.waiting);
    let wait =
        if let Some(Waiting::Votes(_)) = waiting { Content::Timer } else { Content::Nothing };
    let row = Row::memory("gives-up-in", wait).showing(&["yes"]);
    picture.cards[COORDINATOR.index()].rows.push(row.detail());
    if !moment.config.give_up || moment.config.acceptors > 0 {
        return picture;
    }
    for company in moment.config.participants() {
        let card = &mut picture.cards[company.index()];
        card.box_lines = Some(3);
        if moment.memory(company).is_some_and(|node| matches!(node.waiting, Waiting::Outcome)) {
            card.rows.push(Row::memory("gives-up-in", Content::Timer));
        }
    }
    picture
}
