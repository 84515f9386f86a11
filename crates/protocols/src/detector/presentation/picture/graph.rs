//! The graph, from which every view starts: whom each node suspects, and how near each silence is
//! to its timeout.

use super::{Moment, overview};
use crate::shared::presentation::picture_parts::{show, status_card};
use crate::shared::presentation::sentences::those;
use crate::shared::presentation::service_cards::{counted, millis};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Graph, Illustration, Phrase, Row, Sign, Structure, Tint,
};

/// How many silences a node shows.
const SILENCES_MAX: u8 = 2;

/// The nodes with their silences, beside the curves of those that one of them hears.
pub(super) fn picture(moment: &Moment<'_>, observer: NodeId) -> Illustration {
    let mut picture = nodes(moment);
    for (card, member) in picture.cards.iter_mut().zip(moment.members) {
        card.rows = silences(moment, member.id);
    }
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = Some(1 + SILENCES_MAX);
        graph.routine = Some(Phrase::new("routine"));
    }
    let rule = Phrase::new(if moment.config.accrual { "learned-rule" } else { "fixed-rule" });
    picture.tally = Some((rule.with("timeout", moment.config.timeout), Tint::Plain));
    show(&mut picture, Figure::Chart(overview::chart(moment, observer)), FigurePlace::Right(34));
    picture
}

/// Boxes that say only whom their nodes suspect.
pub(super) fn nodes(moment: &Moment<'_>) -> Illustration {
    Illustration {
        cards: moment.members.iter().map(|member| card(moment, member.id)).collect(),
        structure: Structure::Ring,
        graph: Some(Graph::of_boxes(1)),
        ..Illustration::default()
    }
}

fn card(moment: &Moment<'_>, id: NodeId) -> Card {
    let suspects = suspects(moment, id);
    let names = Phrase::list(suspects.iter().take(2).map(|other| Phrase::of(*other)));
    let status = counted("suspects", suspects.len()).with_phrase("nodes", names);
    let tint = if suspects.is_empty() { Tint::Good } else { Tint::Warning };
    status_card(Sign::new("HeartPulse"), status, tint, !suspects.is_empty())
}

/// The nodes that a node suspects.
pub(super) fn suspects(moment: &Moment<'_>, id: NodeId) -> Vec<NodeId> {
    let Some(node) = moment.memory(id) else { return Vec::new() };
    those(&moment.node_ids(), &|other| node.peers[other.index()].suspected)
}

/// Shows a node as the one that is listened to. What it thinks of others is beside the point then.
pub(super) fn show_as_watched(card: &mut Card) {
    (card.status, card.tint, card.is_filled) =
        (Some(Phrase::new("running")), Some(Tint::Plain), false);
}

/// How long a node has not heard from the nodes that matter most, or else from its suspects.
fn silences(moment: &Moment<'_>, id: NodeId) -> Vec<Row> {
    let Some(node) = moment.memory(id) else { return Vec::new() };
    let mut others = moment.node_ids();
    others.retain(|other| *other != id);
    others.sort_by_key(|it| {
        (!moment.subject.required.contains(it), !node.peers[it.index()].suspected)
    });
    let row = |other: NodeId| {
        let peer = &node.peers[other.index()];
        let (silence, timeout) =
            (moment.clocks[id.index()].since(peer.received_at), peer.suspicion_timeout);
        let tint = if peer.suspected { Tint::Warning } else { Tint::Plain };
        let length = Content::Words(Phrase::new("millis").with("count", millis(silence)), tint);
        let row = Row::new(Phrase::new("node-silent").with("node", other), length);
        row.with_bar(timeout.0.saturating_sub(silence.0), timeout.0)
    };
    others.into_iter().take(SILENCES_MAX.into()).map(row).collect()
}
