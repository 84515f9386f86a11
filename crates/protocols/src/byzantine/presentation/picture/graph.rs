//! The graph: each lieutenant with his decision, and from whom he has which order. The commander
//! and the traitors show whom they have told what.

use super::super::show;
use super::overview::{ORDERS, forgeries};
use super::{Moment, heard, known, share, short_name, sign, tint};
use crate::byzantine::Order;
use crate::byzantine::config::COMMANDER;
use crate::shared::presentation::picture_parts::labelled;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint,
};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut graph = Graph::of_boxes(3).needing(1, vec![COMMANDER]);
    graph.has_wide_boxes = true;
    if !moment.config.signed {
        graph.key.push(labelled("counts-as-retreat", tint(Order::Retreat), false));
    }
    Illustration {
        cards: moment.node_ids().into_iter().map(|me| card(moment, me)).collect(),
        structure: Structure::Ring,
        has_quiet_clients: true,
        graph: Some(graph),
        ..Illustration::default()
    }
}

fn card(moment: &Moment<'_>, me: NodeId) -> Card {
    let name = Phrase::new("name").with("number", me.0 + 1);
    let mut card = Card::new(Sign::new("Tent"), Some(name));
    card.rows = ORDERS.into_iter().filter_map(|order| row(moment, me, order)).collect();
    let has_earlier_order = moment.memory(me).is_some_and(|node| node.known_order.is_some());
    card.status = Some(match known(moment, me).map(|known| known.decided) {
        _ if moment.config.is_traitor(me) => {
            card.sign = Some(Sign::new("VenetianMask"));
            card.tint = Some(Tint::Warning);
            Phrase::new("is-traitor")
        }
        None if has_earlier_order => Phrase::new("no-new-order"),
        None => Phrase::new("no-order"),
        Some(None) => Phrase::new("compares"),
        Some(Some(order)) => {
            card.sign = Some(sign(order));
            card.tint = Some(tint(order));
            card.is_filled = true;
            reason(moment, me, order)
                .unwrap_or_else(|| Phrase::new("obeys").with("order", order.word()))
        }
    });
    card
}

/// Why a lieutenant has decided as he has, if he had to weigh several reports.
fn reason(moment: &Moment<'_>, me: NodeId, order: Order) -> Option<Phrase> {
    let (config, known) = (moment.config, known(moment, me)?);
    if config.signed {
        return (known.heard.len() > 1).then(|| Phrase::new("two-orders"));
    }
    let votes = show::votes(config, known, me);
    let count = votes.iter().filter(|(_, vote)| *vote == order).count();
    let id = if 2 * count == votes.len() { "tie" } else { "majority" };
    let words = share(id, count, votes.len()).with("order", order.word());
    (me != COMMANDER && !config.trust_commander).then_some(words)
}

/// Whom a general has told an order, or from whom a loyal lieutenant has it.
fn row(moment: &Moment<'_>, me: NodeId, order: Order) -> Option<Row> {
    let (label, cells) = if moment.config.is_traitor(me) || me == COMMANDER {
        ("told", told(moment, me, order))
    } else if moment.config.signed {
        return signed_order(moment, me, order);
    } else {
        ("heard", reports(moment, me, order))
    };
    let label = Phrase::new(label).with("order", order.word());
    (!cells.is_empty()).then(|| Row::new(label, Content::Cells(cells, 0)))
}

/// A forgery that a lieutenant believes looks to him like any other order.
fn signed_order(moment: &Moment<'_>, me: NodeId, order: Order) -> Option<Row> {
    if let Some((path, _)) = known(moment, me)?.heard.iter().find(|(_, heard)| **heard == order) {
        let signers = Phrase::list(path.iter().map(|signer| short_name(moment, *signer)));
        let id = if moment.config.skip_signature_check { "unchecked" } else { "signed-by" };
        let said = Content::Words(Phrase::of(order.word()), tint(order));
        return Some(Row::new(Phrase::new(id).with_phrase("generals", signers), said));
    }
    let forgery = forgeries(moment, me).into_iter().find(|it| it.value("order") == order.word())?;
    let label = Phrase::new("forged-by").with("general", forgery.value("from"));
    Some(Row::new(label, Content::Words(Phrase::new("ignored"), Tint::Warning)))
}

/// The lieutenants who have an order from this general.
fn told(moment: &Moment<'_>, me: NodeId, order: Order) -> Vec<Cell> {
    let path = path_from(me);
    let hearers = moment.config.not_on(&path).filter(|to| heard(moment, *to, &path) == Some(order));
    hearers.map(|to| Cell::new(short_name(moment, to), tint(order), true)).collect()
}

/// The generals whom a lieutenant counts for an order.
fn reports(moment: &Moment<'_>, me: NodeId, order: Order) -> Vec<Cell> {
    let config = moment.config;
    let votes = known(moment, me).map(|known| show::votes(config, known, me)).unwrap_or_default();
    let counts_silence = order == Order::Retreat;
    let cell = |(from, _)| {
        let is_silent = counts_silence && heard(moment, me, &path_from(from)).is_none();
        Cell::new(short_name(moment, from), tint(order), !is_silent)
    };
    votes.into_iter().filter(|(_, vote)| *vote == order).map(cell).collect()
}

/// The shortest path on which an order comes from a general.
fn path_from(general: NodeId) -> Vec<NodeId> {
    if general == COMMANDER { vec![COMMANDER] } else { vec![COMMANDER, general] }
}
