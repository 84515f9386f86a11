//! The quorums for the highest number that a correct replica was told, as areas. Two of them may
//! share only traitors.

use super::{Moment, Numbered, below_clients, correct, graph, last_told, stories, supporters};
use alloc::vec::Vec;
use faultline_kernel::VoteCount;
use faultline_kernel::illustration::{Content, Density, Illustration, Phrase, Region, Row, Tint};

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    // The first 2f replicas are the next primaries, and stand between the others.
    let middle = u8::try_from(2 * config.f).unwrap_or(u8::MAX);
    picture.structure = below_clients(config, |rank| match rank.checked_sub(middle) {
        None => [2, 1 + rank],
        Some(beyond) => [4 * (beyond % 2), 1 + beyond / 2],
    });
    picture.trails = Some(stories(moment));
    picture.density = (config.f == 1).then_some(Density::Medium);
    let size = Phrase::new("quorum-size").with("count", config.quorum() as u64);
    picture.tally = Some((size.with("all", config.replicas()), Tint::Plain));
    picture.has_much_traffic = true;
    add_votes(moment, picture);
}

fn add_votes(moment: &Moment<'_>, picture: &mut Illustration) {
    let config = moment.config;
    let told = correct(moment).filter_map(|(_, replica)| last_told(replica));
    let number = told.map(|told| told.number).max().unwrap_or(0);
    let mut decided: Vec<Numbered> = Vec::new();
    for (me, replica) in correct(moment) {
        let Some(slot) = replica.log.get(&number) else { continue };
        let Some(command) = slot.proposal else { continue };
        let request = Numbered { number, command };
        let yes = supporters(config.primary(replica.view), slot, command);
        if yes.len() >= config.quorum() && !decided.contains(&request) {
            decided.push(request);
            let mut area = Region::new(request.words("quorum"), yes.clone(), request.tint());
            // A box would take in the first primary, which stands in the middle.
            area.is_tight = replica.view > 0 || config.f > 1;
            picture.regions.push(area);
        }
        let enough = u32::try_from(config.quorum()).unwrap_or(u32::MAX);
        let votes = VoteCount { yes, no: Vec::new(), of: config.replicas(), enough };
        let card = &mut picture.cards[me.index()];
        card.status = None;
        card.rows = [Row::memory("agree", Content::Votes(votes)), graph::log(replica)].into();
    }
}
