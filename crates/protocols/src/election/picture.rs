//! The picture: the ring with the numbers that each server has sent on, or for the bully algorithm
//! lanes with the highest server at the top. A server is called by its number.

use super::config::Algorithm;
use super::protocol_info::note;
use super::{Config, Election, Node};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow,
    LaneEvent, LaneMessages, Lanes, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

pub(super) fn illustrate(moment: &Illustrated<'_, Election>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards.extend(moment.nodes().map(|it| card(moment.config, it.0.id, it.1)));
    match moment.config.algorithm {
        Algorithm::Ring => add_ring(&mut picture, moment),
        Algorithm::Bully => {
            picture.figure = Some(Figure::Lanes(lanes(moment)));
            picture.figure_place = FigurePlace::Alone;
        }
    }
    picture
}

fn name(number: u32) -> Phrase {
    Phrase::new("server").with("number", number)
}

fn card(config: &Config, id: NodeId, node: Option<&Node>) -> Card {
    let leader = node.and_then(|node| node.leader);
    let sign = if leader == Some(id) { Sign::CROWN } else { Sign::SERVER };
    let mut card = Card::new(sign, Some(name(config.number(id))));
    card.status = match leader {
        Some(leader) if leader != id => Some(Phrase::new("follows").with("leader", leader)),
        None if node.is_some_and(|node| !node.takes_part) => Some(Phrase::new("no-leader")),
        Some(_) | None => None,
    };
    card
}

/// Which server has sent which number on, in the last election.
fn numbers_sent(moment: &Illustrated<'_, Election>) -> Vec<(NodeId, u64)> {
    let kinds = [note::STARTS, note::PASSES_ON, note::PASSES_ALL, note::LEADS];
    let notes = moment.past.notes(&kinds);
    let last_start = notes.iter().rposition(|told| told.2.kind == note::STARTS).unwrap_or(0);
    let first = notes[..last_start].iter().rposition(|told| told.2.kind == note::LEADS);
    let sent = notes[first.unwrap_or(0)..].iter().filter_map(|(_, node, told)| {
        if let Value::Number(number) = told.args[0] { Some((*node, number)) } else { None }
    });
    sent.collect()
}

fn add_ring(picture: &mut Illustration, moment: &Illustrated<'_, Election>) {
    let (config, sent) = (moment.config, numbers_sent(moment));
    let mut traces = Vec::new();
    for (member, card) in moment.members.iter().zip(&mut picture.cards) {
        let own = sent.iter().filter(|it| it.0 == member.id);
        let cells = own.map(|it| Cell::new(Phrase::of(it.1), Tint::Hue(it.1), true));
        card.rows.push(Row::memory("has-sent", Content::Log(cells.collect(), 0)));
        traces.push(Trace::arrow(member.id, config.after(member.id, 1), Tint::Quiet));
    }
    let bar = |number: u32| {
        let count = sent.iter().filter(|it| it.1 == u64::from(number)).count() as u64;
        (Phrase::new("number").with("number", number), count, Tint::Hue(number.into()))
    };
    let title = Phrase::new("hops").with("count", sent.len() as u64);
    let bars = Bars::new(title, (1..=config.servers).rev().map(bar).collect());
    (picture.structure, picture.traces) = (Structure::Ring, Some(traces));
    picture.figure = Some(Figure::Bars(bars));
}

fn lanes(moment: &Illustrated<'_, Election>) -> Lanes {
    let config = moment.config;
    let mut nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    nodes.sort_by_cached_key(|node| config.servers - config.number(*node));
    let mut lanes = Lanes::new(nodes.clone());
    lanes.messages = LaneMessages::All;
    let kinds = [
        note::STARTS,
        note::LEADS,
        note::FOLLOWS,
        note::OBJECTS,
        note::MISSES_LEADER,
        note::NONE_HIGHER,
    ];
    for (time, node, told) in latest(moment.past.notes(&kinds)) {
        let sent = |id, tint| LaneArrow::sent(node, time, Some(Phrase::new(id)), tint);
        let warning = |id| LaneEvent::new(node, time, Some(Phrase::new(id)), Tint::Warning);
        let mut bar = |id, tint, filled| {
            switch(&mut lanes.bars, node, time, Some(Cell::new(Phrase::new(id), tint, filled)));
        };
        match told.kind {
            note::STARTS => {
                bar("stands", Tint::Hue(2), false);
                let higher = nodes.iter().take_while(|other| **other != node);
                let call = |other: &NodeId| sent("sent-election", Tint::Hue(2)).with_peer(*other);
                lanes.arrows.extend(higher.map(call));
            }
            note::LEADS => {
                bar("leads", Tint::Good, true);
                lanes.arrows.push(sent("sent-leader", Tint::Good));
            }
            note::FOLLOWS => switch(&mut lanes.bars, node, time, None),
            note::OBJECTS => lanes.events.push(warning("objects")),
            _ => lanes.events.push(warning("no-answer")),
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
    lanes
}
