//! The pictures: the ring with the way of each number, or who follows whom, or who leads when. A
//! server is called by its number.

mod ring;
mod terms;

use super::config::Algorithm;
use super::protocol_info::note;
use super::{Config, Election, Node};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Figure, FigurePlace, Illustrated, Illustration, Phrase, Region, Sign, Structure, Tint,
    Trace,
};
use faultline_kernel::{NodeId, NodeSpec};

pub(super) fn illustrate(moment: &Illustrated<'_, Election>) -> Illustration {
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    picture.cards.extend(moment.nodes().map(|it| card(moment.config, it.0.id, it.1)));
    picture.structure = Structure::Ring;
    picture.stage_needed = (moment.config.servers <= 6).then_some([800, 480]);
    match (moment.focus, moment.config.algorithm) {
        ("messages" | "leaders", _) => {
            picture.figure = Some(Figure::Lanes(terms::lanes(moment)));
            picture.figure_place = FigurePlace::Alone;
        }
        ("ring", Algorithm::Ring) => {
            ring::add(&mut picture, moment);
            (picture.figure, picture.figure_place) = (None, FigurePlace::Beside);
            picture.stage_needed = (moment.config.servers <= 6).then_some([680, 410]);
        }
        ("ways", Algorithm::Ring) => {
            ring::add(&mut picture, moment);
            (picture.figure, picture.figure_place) =
                (Some(Figure::Grid(ring::visits(moment))), FigurePlace::Right(36));
        }
        (_, Algorithm::Ring) => ring::add(&mut picture, moment),
        (_, Algorithm::Bully) => {
            picture.traces = Some(followers(moment));
            mark_deposed(&mut picture, moment);
            picture.has_much_traffic = true;
            picture.regions.extend(unasked(moment));
            picture.stage_needed = (moment.config.servers <= 5).then_some([640, 390]);
        }
    }
    picture
}

/// An arrow from each server to its leader, while that is up and no message takes that way.
fn followers(moment: &Illustrated<'_, Election>) -> Vec<Trace> {
    let follows = |(member, node, _): (&NodeSpec, Option<&Node>, _)| {
        let leader = node.filter(|node| !node.takes_part)?.leader?;
        let is_between = |from, to| [(from, to), (to, from)].contains(&(member.id, leader));
        let is_free = !moment.in_flight.iter().any(|it| is_between(it.0, it.1));
        let is_higher = moment.config.number(member.id) > moment.config.number(leader);
        let colour = if is_higher { Tint::Warning } else { tint(moment.config, leader) };
        let is_up = moment.storages.get(leader.index())?.node.is_some();
        let mut arrow = Trace::arrow(member.id, leader, colour);
        arrow.words = moment.config.sabotage.skip_question.then(|| Phrase::new("follows-it"));
        (is_up && is_free).then_some(arrow)
    };
    moment.nodes().filter_map(follows).collect()
}

/// Where leaders do not ask, an area around the servers that are higher than the highest leader.
fn unasked(moment: &Illustrated<'_, Election>) -> Option<Region> {
    let config = Some(moment.config).filter(|it| it.sabotage.skip_question)?;
    let leaders = moment.nodes().filter(|it| it.1.is_some_and(|node| node.leader == Some(it.0.id)));
    let leader = leaders.map(|it| config.number(it.0.id)).max()?;
    let higher: Vec<NodeId> =
        moment.members.iter().map(|it| it.id).filter(|it| config.number(*it) > leader).collect();
    let name = Phrase::new("unasked").with("leader", leader);
    (!higher.is_empty()).then(|| Region::new(name, higher, Tint::Warning))
}

/// A server whose last news is that it has lost the lead says so.
fn mark_deposed(picture: &mut Illustration, moment: &Illustrated<'_, Election>) {
    let notes = moment.past.notes(&[note::LEADS, note::FOLLOWS]);
    for ((member, node, _), card) in moment.nodes().zip(&mut picture.cards) {
        let mut own = notes.iter().rev().filter(|it| it.1 == member.id).map(|it| it.2.kind);
        let has_given_way = (own.next(), own.next()) == (Some(note::FOLLOWS), Some(note::LEADS));
        if has_given_way && node.is_some_and(|it| !it.takes_part && it.leader.is_some()) {
            (card.status, card.tint) = (Some(Phrase::new("deposed")), Some(Tint::Warning));
        }
    }
}

/// The colour of a server's number. The highest ones have the strongest.
fn hue(config: &Config, number: u64) -> Tint {
    Tint::Hue((u64::from(config.servers) + 1).saturating_sub(number))
}

fn tint(config: &Config, server: NodeId) -> Tint {
    hue(config, config.number(server).into())
}

fn card(config: &Config, id: NodeId, node: Option<&Node>) -> Card {
    let leader = node.and_then(|node| node.leader);
    let sign = if leader == Some(id) { Sign::CROWN } else { Sign::SERVER };
    let mut card = Card::new(sign, Some(Phrase::new("server").with("number", config.number(id))));
    card.status = match leader {
        _ if node.is_none_or(|node| node.takes_part) || leader == Some(id) => None,
        Some(leader) if config.number(leader) < config.number(id) => {
            Some(Phrase::new("follows-lower").with("leader", config.number(leader)))
        }
        Some(leader) => Some(Phrase::new("follows").with("leader", config.number(leader))),
        None => Some(Phrase::new("no-leader")),
    };
    if card.status.is_some() || leader == Some(id) {
        card.tint = Some(match leader {
            Some(leader) if config.number(leader) < config.number(id) => Tint::Warning,
            Some(leader) => tint(config, leader),
            None => Tint::Plain,
        });
    }
    if node.is_some_and(|node| node.takes_part && node.higher_answered) {
        (card.status, card.tint) = (Some(Phrase::new("steps-back")), Some(Tint::Quiet));
    }
    card.is_filled = leader == Some(id);
    card
}
