//! The graph: the newest circuit, and what each node knows of it.

use crate::onion::config::SENDER;
use crate::onion::{ClientAnswer, Config, Node, OnionRouting, Visit};
use crate::shared::presentation::chips::{number, value};
use crate::shared::presentation::travel::{blank, travelling};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint, Token,
    Trail,
};
use faultline_kernel::{Choice, MessageView, NodeId, NodeSpec};

/// The colour of the circuit and its two ends.
const CIRCUIT: Tint = Tint::Hue(1);

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    Graph,
}

pub(crate) fn illustrate(moment: &Illustrated<'_, OnionRouting>) -> Illustration {
    let (config, empty) = (moment.config, Node::default());
    let visit = moment.memory(SENDER).and_then(|node| Some(node.latest?.0));
    let is_shown = |circuit| visit.is_none_or(|visit| visit.circuit == circuit);
    let mut picture = Illustration::default();
    for (member, node, ()) in moment.nodes() {
        let node = node.unwrap_or(&empty);
        picture.cards.push(match member.class {
            "sender" => sender(node),
            "observer" => observer(config, node, &is_shown),
            _ => relay_or_website(config, member, node, &is_shown),
        });
    }
    let route = visit.map(|visit| route(config, visit)).unwrap_or_default();
    let arrows = route.windows(2).map(|pair| Trail::arrow(pair[0], pair[1], CIRCUIT));
    picture.trails = Some(arrows.collect());
    picture.structure = Structure::Ring;
    picture.has_quiet_clients = true;
    picture.graph = Some(Graph::of_boxes(2).needing(1, vec![SENDER]));
    with_traffic(picture)
}

/// All nodes from the sender to the website.
pub(super) fn route(config: &Config, visit: Visit) -> Vec<NodeId> {
    [&[SENDER][..], &visit.relays, &[config.website()]].concat()
}

fn sender(node: &Node) -> Card {
    let mut card = Card::new(Sign::new("Laptop"), Some(Phrase::new("sender")));
    let (status, tint) = match node.latest {
        None => (Phrase::new("idle"), Tint::Quiet),
        Some((visit, None)) => (Phrase::new("waits").with("attempt", visit.attempt), Tint::Plain),
        Some((_, Some(ClientAnswer::Loaded))) => (Phrase::new("loaded"), Tint::Good),
        Some(_) => (Phrase::new("gave-up"), Tint::Warning),
    };
    (card.status, card.tint) = (Some(status), Some(tint));
    card.rows = vec![Row::memory("timeout", Content::Timer)];
    card
}

fn relay_or_website(
    config: &Config,
    member: &NodeSpec,
    node: &Node,
    is_shown: &dyn Fn(u32) -> bool,
) -> Card {
    let (sign, name) = match member.class {
        "website" => (Sign::new("Globe"), "website"),
        _ if config.is_spy(member.id) => (Sign::new("Eye"), "spy"),
        _ => (Sign::SERVER, "relay"),
    };
    let mut card = Card::new(sign, Some(Phrase::new(name).with("number", member.rank + 1)));
    let Some(hop) = node.hops.iter().find(|hop| is_shown(hop.circuit)) else {
        (card.status, card.tint) = (Some(Phrase::new("sees-nothing")), Some(Tint::Quiet));
        return card;
    };
    card.rows.push(Row::memory("from", known(config, Some(hop.source))).showing(&["source"]));
    if hop.target != member.id {
        card.rows.push(Row::memory("to", known(config, Some(hop.target))).showing(&["target"]));
    }
    card.is_filled = hop.source == SENDER && hop.target == config.website();
    card.tint = Some(if card.is_filled { Tint::Warning } else { CIRCUIT });
    card
}

fn observer(config: &Config, node: &Node, is_shown: &dyn Fn(u32) -> bool) -> Card {
    let mut card = Card::new(Sign::new("Eye"), Some(Phrase::new("observer")));
    let sighting = node.sightings.iter().find(|sighting| is_shown(sighting.circuit));
    let source = sighting.and_then(|sighting| sighting.entry).and(Some(SENDER));
    let target = sighting.and_then(|sighting| sighting.exit).and(Some(config.website()));
    card.rows =
        vec![Row::memory("from", known(config, source)), Row::memory("to", known(config, target))];
    card.is_filled = source.is_some() && target.is_some();
    card.tint = Some(if card.is_filled { Tint::Warning } else { Tint::Quiet });
    card
}

fn known(config: &Config, node: Option<NodeId>) -> Content {
    let Some(node) = node else { return Content::Words(Phrase::new("unknown"), Tint::Quiet) };
    let is_end = node == SENDER || node == config.website();
    Content::Words(Phrase::of(node), if is_end { CIRCUIT } else { Tint::Plain })
}

/// A message has a narrow chip for each layer of encryption.
fn with_traffic(picture: Illustration) -> Illustration {
    travelling(picture, token, &[])
}

fn token(kind: &str, fields: &MessageView, _: &Card) -> Option<Token> {
    let layer = |depth| blank(Tint::Hue(depth));
    (kind != "report").then(|| Token::carrying((1..=number(value(fields, "layers"))).map(layer)))
}
