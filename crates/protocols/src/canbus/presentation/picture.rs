//! The graph: the units on both sides of the bus, the frame that it carries, and those that wait.

use crate::canbus::config::BUS;
use crate::canbus::{Bus, CanBus, Message, Node};
use crate::shared::presentation::chips::value;
use crate::shared::presentation::service_cards::cells;
use crate::shared::presentation::travel::{carrying, travelling};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint,
    Token, Trail,
};
use faultline_kernel::{MessageView, NodeId};

type Moment<'a> = Illustrated<'a, CanBus>;

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let empty = Bus::default();
    let bus = moment.memory(BUS).and_then(Node::as_bus).unwrap_or(&empty);
    let units = moment.config.unit_ids();
    let (urgent, others) = units.split_at(units.len() / 2);

    let mut picture = Illustration { cards: vec![bus_card(bus)], ..Illustration::default() };
    picture.cards.extend(units.iter().map(|unit| unit_card(moment, bus, *unit)));
    picture.trails = Some(units.iter().map(|unit| wire(moment, bus, *unit)).collect());
    picture.structure = Structure::Tiers(vec![urgent.into(), vec![BUS], others.into()]);
    picture.has_quiet_clients = true;
    picture.graph = Some(Graph::of_boxes(2).needing(1, vec![BUS]));
    with_traffic(picture)
}

fn bus_card(bus: &Bus) -> Card {
    let carried = match bus.sender() {
        Some(unit) => Content::Words(Phrase::new("frame").with("id", unit.0), Tint::Good),
        None => Content::Words(Phrase::new("nothing"), Tint::Quiet),
    };
    let mut ids: Vec<u32> = bus.waiting.iter().map(|frame| frame.unit.0).collect();
    ids.sort_unstable();
    let waiting = ids.iter().map(|id| Cell::new(Phrase::of(*id), Tint::Plain, false));
    let mut card = Card::new(Sign::new("Plug"), Some(Phrase::new("bus")));
    card.rows = vec![
        Row::memory("carries", carried).showing(&["sending"]),
        Row::memory("waiting", cells(waiting, ids.len())),
    ];
    card
}

fn unit_card(moment: &Moment<'_>, bus: &Bus, id: NodeId) -> Card {
    let mut card = Card::new(Sign::new("Cog"), Some(Phrase::new("unit").with("id", id.0)));
    let Some(unit) = moment.memory(id).and_then(Node::as_unit) else { return card };
    let latest = Message::Frame { id: id.0, number: unit.offered };
    let is_sent = unit.sent == unit.offered || moment.in_flight.contains(&(BUS, id, &latest));
    let (status, tint) = if unit.is_babbling {
        ("babbling", Tint::Warning)
    } else if bus.sender() == Some(id) {
        ("sending", Tint::Good)
    } else if unit.missed > 0 {
        ("late", Tint::Warning)
    } else if is_sent {
        ("listening", Tint::Quiet)
    } else {
        ("unsent", Tint::Plain)
    };
    let losses = bus.waiting_frame(id).map_or(0, |frame| frame.losses);
    (card.status, card.tint) = (Some(Phrase::new(status).with("losses", losses)), Some(tint));
    card.is_filled = bus.sender() == Some(id);
    card.rows = vec![Row::memory("id", Content::plain(Phrase::of(id.0))).showing(&["id"])];
    card
}

fn wire(moment: &Moment<'_>, bus: &Bus, id: NodeId) -> Trail {
    let line = Trail::line(id, BUS);
    let is_babbling = moment.memory(id).and_then(Node::as_unit).is_some_and(|it| it.is_babbling);
    if bus.sender() == Some(id) {
        Trail::arrow(id, BUS, Tint::Good)
    } else if is_babbling && moment.config.guardian {
        line.weak().saying(Phrase::new("guarded"))
    } else {
        line
    }
}

/// A frame travels to the bus, waits there, and goes on to all units.
fn with_traffic(picture: Illustration) -> Illustration {
    travelling(picture, token, &["waiting", "carries"])
}

fn token(kind: &str, fields: &MessageView, _: &Card) -> Option<Token> {
    Some(match kind {
        "offer" => carrying(Phrase::of(value(fields, "id")), Tint::Plain, false),
        "frame" => carrying(Phrase::new("frame").with("id", value(fields, "id")), Tint::Good, true),
        _ => return None,
    })
}
