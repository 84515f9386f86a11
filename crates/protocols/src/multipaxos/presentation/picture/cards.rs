//! Each server with the few rows that a view is about.

use super::{Moment, logs};
use crate::multipaxos::node_state::{Node, Role};
use crate::multipaxos::{Disk, lease};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeId, Span};

/// How many of the last slots a card has; none has space for more.
const SLOTS_MAX: u64 = 6;

/// The cards with these rows.
pub(super) fn with_rows(
    moment: &Moment<'_>,
    rows: impl Fn(NodeId, Option<&Node>, &Disk) -> Vec<Row>,
) -> Vec<Card> {
    let cards = moment.nodes().map(|(member, node, disk)| {
        let is_leader = node.and_then(Node::leading).is_some();
        let mut card = Card::new(if is_leader { Sign::CROWN } else { Sign::SERVER }, None);
        card.rows = rows(member.id, node, disk);
        card
    });
    cards.collect()
}

/// Gives each card the ballot that its server has promised.
pub(super) fn with_ballots(moment: &Moment<'_>, mut cards: Vec<Card>) -> Vec<Card> {
    for (card, (_, node, disk)) in cards.iter_mut().zip(moment.nodes()) {
        let promised = node.map_or(disk.promised, |node| node.promised);
        card.chip = (promised != Ballot::NONE).then(|| (ballot_phrase(promised), Tint::Plain));
    }
    cards
}

pub(super) fn with_logs(moment: &Moment<'_>) -> Vec<Card> {
    let cards = with_rows(moment, |_, node, disk| {
        let log = logs::of(node, disk);
        let hidden = log.last().saturating_sub(SLOTS_MAX).max(log.collected());
        let cells = (hidden + 1..=log.last()).filter_map(|slot| logs::cell(node, disk, slot));
        [Row::disk("log", Content::Log(cells.collect(), hidden))].into()
    });
    with_ballots(moment, cards)
}

pub(super) fn variables(node: Option<&Node>) -> Row {
    let cells = node.map(|node| kv_picture::variables(&node.store)).unwrap_or_default();
    Row::memory("values", Content::Cells(cells, 0))
}

/// How long the leader may still count on its lease, or another server is bound by the one that it
/// granted. Each goes by its own clock.
pub(super) fn lease(moment: &Moment<'_>, server: NodeId) -> Row {
    let (config, node) = (moment.config, moment.memory(server));
    let (label, until) = match node {
        Some(node) if node.leading().is_some() => ("own-lease", lease::valid_until(node, config)),
        _ => ("granted", node.and_then(|node| node.granted_lease).map(|lease| lease.until)),
    };
    let is_candidate = node.is_some_and(|node| matches!(node.role, Role::Candidate(_)));
    let content = match until.map(|until| until.since(moment.clocks[server.index()])) {
        None => Content::Nothing,
        Some(Span::ZERO) => Content::Words(Phrase::new("expired"), Tint::Warning),
        Some(_) if config.sabotage.break_lease && is_candidate => {
            Content::Words(Phrase::new("broken"), Tint::Warning)
        }
        Some(left) => Content::Words(Phrase::new("time-left").with("time", left), Tint::Good),
    };
    Row::memory(label, content)
}
