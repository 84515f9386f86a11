//! The graph, from which every view starts: the successor of each node, and who owns the key of the
//! last lookup.

use super::{MEMBER, Moment, OWNER, Rings, Search, arc_start, is_down, is_member, newcomer};
use crate::dht::node_state::{Stage, key_of};
use crate::shared::presentation::picture_parts::key_of_discs;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Structure, Tint, Trail,
};

/// The nodes as discs.
pub(super) fn nodes(moment: &Moment<'_>, search: Option<&Search>) -> Illustration {
    Illustration {
        cards: moment.members.iter().map(|member| card(moment, member.id, search)).collect(),
        graph: Some(Graph { keeps_places: true, ..Graph::default() }),
        has_much_traffic: true,
        ..Illustration::default()
    }
}

fn card(moment: &Moment<'_>, id: NodeId, search: Option<&Search>) -> Card {
    let (config, mut card) = (moment.config, Card::default());
    card.tint = Some(Tint::Quiet);
    let Some(node) = moment.memory(id) else { return card };
    let is_owner = arc_start(moment, id).zip(search).is_some_and(|(start, search)| {
        key_of(search.text).is_in(config.position(start), config.position(id))
    });
    let is_found = is_owner && search.is_some_and(|search| search.found == Some(id));
    if node.is_member() {
        card.tint = Some(if is_owner { OWNER } else { MEMBER });
        card.is_filled = true;
    }
    card.status = match node.stage {
        Stage::Outside => Some(Phrase::new("outside")),
        Stage::Joining(_) => Some(Phrase::new("joins")),
        Stage::Member if newcomer(moment) == Some(id) && !is_found => Some(Phrase::new("newcomer")),
        Stage::Member => is_owner.then(|| Phrase::new("owner")),
    };
    let successor = node.successors.first().copied();
    card.rows = vec![
        pointer(moment, "successor", successor).showing(&["successor"]).detail(),
        pointer(moment, "predecessor", node.predecessor).showing(&["predecessor"]).detail(),
    ];
    card
}

/// Adds the successors to the nodes. Without a key ring, the discs have to say what it would: which
/// item is owned, and who was asked.
pub(super) fn picture(
    moment: &Moment<'_>,
    search: Option<&Search>,
    mut picture: Illustration,
) -> Illustration {
    let recent = search.filter(|search| search.is_recent(moment));
    let route = recent.map(|search| search.route(moment)).unwrap_or_default();
    let mut trails = Vec::new();
    for (card, (member, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
        let Some(node) = node else { continue };
        if card.tint == Some(OWNER) {
            card.status = Some(Phrase::new("owns").with("text", search.map(|search| search.text)));
        } else if node.is_member() && route.iter().any(|hop| hop.node == member.id) {
            card.status = Some(Phrase::new("was-asked"));
            (card.tint, card.is_filled) = (Some(OWNER), false);
        }
        card.is_filled |= matches!(node.stage, Stage::Joining(_));
        trails.extend(node.successors.first().map(|to| arrow(moment, member.id, *to, search)));
    }
    if let Some(graph) = &mut picture.graph {
        graph.key = key_of_discs(&picture.cards);
        graph.key.retain(|look| look.tint != MEMBER);
    }
    let tally = recent.map_or_else(
        || Rings::of(moment).headline(moment),
        |search| {
            let words = Phrase::new(if search.found.is_some() { "has-found" } else { "seeks" });
            words
                .with("origin", search.origin)
                .with("text", search.text)
                .with("owner", search.found)
        },
    );
    picture.structure = Structure::Ring;
    picture.trails = Some(trails);
    picture.tally = Some((tally, Tint::Plain));
    picture
}

/// The arrow to a successor. It names the first node that it skips, or the key that it passes.
fn arrow(moment: &Moment<'_>, from: NodeId, to: NodeId, search: Option<&Search>) -> Trail {
    let config = moment.config;
    let mut arrow =
        Trail::arrow(from, to, if is_down(moment, to) { Tint::Warning } else { MEMBER });
    let mut passed = config.others(from).take_while(|other| *other != to);
    if let Some(node) = passed.find(|other| is_down(moment, *other) || is_member(moment, *other)) {
        arrow.words = Some(Phrase::new("skips-node").with("node", node));
    } else if let Some(search) = search
        && key_of(search.text).is_in(config.position(from), config.position(to))
    {
        arrow.words = Some(Phrase::new("item").with("text", search.text));
    }
    arrow
}

fn pointer(moment: &Moment<'_>, label: &'static str, to: Option<NodeId>) -> Row {
    let content = match to {
        Some(to) if is_down(moment, to) => Content::Words(Phrase::of(to), Tint::Warning),
        Some(to) => Content::plain(Phrase::of(to)),
        None => Content::Words(Phrase::new("none"), Tint::Quiet),
    };
    Row::memory(label, content)
}
