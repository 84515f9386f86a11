//! The graph: the phones between the two cells, with a line for each reserved circuit.

use super::show::role_of;
use crate::shared::presentation::chips::value;
use crate::shared::presentation::service_cards::{cells, counted, lettered};
use crate::shared::presentation::travel::{carrying, travelling};
use crate::telephone::config::CELLS;
use crate::telephone::protocol_info::role;
use crate::telephone::{Node, Telephone};
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint,
    Token, Trail,
};
use faultline_kernel::{MessageView, NodeId, NodeSpec};

type Moment<'a> = Illustrated<'a, Telephone>;

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let phones = moment.config.phone_ids();
    // A cell without phones is of no use to its side of a partition.
    let is_in = |phone, cell| {
        moment.memory(phone).and_then(Node::as_phone).map_or(CELLS[0], |it| it.cell) == cell
    };
    let in_range = CELLS.into_iter().filter(|cell| phones.iter().any(|id| is_in(*id, *cell)));
    let mut graph = Graph::of_boxes(2).needing(1, in_range.collect());
    graph.routine = Some(Phrase::new("voice"));
    let links = phones.iter().flat_map(|phone| CELLS.map(|cell| link(moment, *phone, cell)));

    let picture = Illustration {
        cards: moment.nodes().map(|(member, node, ())| card(moment, member, node)).collect(),
        trails: Some(links.flatten().collect()),
        structure: Structure::Tiers(vec![vec![CELLS[0]], phones, vec![CELLS[1]]]),
        has_quiet_clients: true,
        graph: Some(graph),
        ..Illustration::default()
    };
    with_traffic(picture)
}

fn card(moment: &Moment<'_>, member: &NodeSpec, node: Option<&Node>) -> Card {
    let mut card = match member.class {
        "cell" => Card::new(Sign::new("RadioTower"), Some(lettered("cell", member.rank, 2))),
        _ => Card::new(
            Sign::new("Phone"),
            Some(Phrase::new("phone").with("number", member.rank + 1)),
        ),
    };
    match node {
        Some(Node::Cell(cell)) => {
            let free = counted("free", cell.free_circuits(moment.config).count());
            let calls =
                cell.reserved.iter().map(|it| Cell::new(Phrase::of(it.peer), Tint::Good, true));
            card.rows = vec![
                Row::memory("circuits", Content::plain(free)).showing(&["free"]),
                Row::memory("calls", cells(calls, cell.reserved.len())),
            ];
        }
        Some(Node::Phone(phone)) => {
            card.status = Some(Phrase::new(role::ROWS[usize::from(role_of(phone))].id));
            card.is_filled = phone.failure.is_some();
            card.tint = Some(match (phone.circuit, phone.failure) {
                (Some(_), _) => Tint::Good,
                (None, Some(_)) => Tint::Warning,
                (None, None) => Tint::Quiet,
            });
            let location = Content::plain(Phrase::of(phone.cell));
            card.rows = vec![Row::memory("location", location).showing(&["cell"])];
        }
        None => {}
    }
    card
}

/// The circuit that the cell has reserved for the phone, or a thin line if the phone is only there.
fn link(moment: &Moment<'_>, id: NodeId, cell: NodeId) -> Option<Trail> {
    let phone = moment.memory(id).and_then(Node::as_phone);
    let mut line = Trail::line(id, cell);
    let Some(circuit) = moment.memory(cell).and_then(|node| node.as_cell()?.circuit_of(id)) else {
        return (phone?.cell == cell).then(|| line.weak());
    };
    line.tint = Tint::Good;
    if phone.is_some_and(|phone| phone.talks_through(cell)) {
        line.words = Some(Phrase::new("circuit").with("number", circuit.number));
    }
    Some(line)
}

/// The number of a circuit travels to the phone that gets it.
fn with_traffic(picture: Illustration) -> Illustration {
    travelling(picture, token, &["calls"])
}

fn token(kind: &str, fields: &MessageView, _: &Card) -> Option<Token> {
    let text = Phrase::new("circuit").with("number", value(fields, "circuit"));
    (kind == "assign").then(|| carrying(text, Tint::Good, true))
}
