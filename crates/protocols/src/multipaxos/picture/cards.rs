//! Each server with its ballot, and the few rows that the picture is about.

use super::super::node_state::{Node, Role};
use super::super::{Config, Disk, lease, show};
use super::{Focus, Moment, logs};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};
use faultline_kernel::{Span, Time};

/// How many of the last slots a card has; none has space for more.
const SLOTS_MAX: u64 = 6;

pub(super) fn all(moment: &Moment<'_>, focus: Focus) -> Vec<Card> {
    let config = moment.config;
    let card = |((_, node, disk), clock): ((_, Option<&Node>, &Disk), &Time)| {
        let is_leader = node.is_some_and(|node| node.leading().is_some());
        let mut card = Card::new(if is_leader { Sign::CROWN } else { Sign::SERVER }, None);
        let promised = node.map_or(disk.promised, |node| node.promised);
        card.chip = (promised != Ballot::NONE).then(|| (ballot_phrase(promised), Tint::Plain));
        card.rows = match focus {
            Focus::Logs | Focus::Phases => {
                [replies(config, node).unwrap_or_else(|| position(node))].into()
            }
            Focus::Requests | Focus::Clients => [variables(node)].into(),
            Focus::Quorums => {
                [log(node, disk), replies(config, node).unwrap_or_else(Row::blank)].into()
            }
            Focus::Rounds | Focus::Ballots => [log(node, disk)].into(),
            Focus::Leases => [lease_row(config, node, *clock)].into(),
        };
        card
    };
    moment.nodes().zip(moment.clocks).map(card).collect()
}

/// The replies that a server is counting.
fn replies(config: &Config, node: Option<&Node>) -> Option<Row> {
    let label = if matches!(node?.role, Role::Candidate(_)) { "promises" } else { "accepted" };
    Some(Row::memory(label, Content::Votes(show::vote_count(node?, config)?)))
}

/// The next slot of a leader, or whom another server follows.
fn position(node: Option<&Node>) -> Row {
    if let Some(leader) = node.and_then(Node::leading) {
        return Row::memory("next-slot", Content::plain(Phrase::of(leader.next_slot)));
    }
    let leader = node.and_then(|node| node.leader).map(Phrase::of).map(Content::plain);
    Row::memory("follows", leader.unwrap_or_default())
}

fn variables(node: Option<&Node>) -> Row {
    let cells = node.map(|node| kv_picture::variables(&node.store)).unwrap_or_default();
    Row::memory("values", Content::Cells(cells, 0))
}

fn log(node: Option<&Node>, disk: &Disk) -> Row {
    let log = logs::of(node, disk);
    let hidden = log.last().saturating_sub(SLOTS_MAX).max(log.collected());
    let cells = (hidden + 1..=log.last()).filter_map(|slot| logs::cell(node, disk, slot));
    Row::disk("log", Content::Log(cells.collect(), hidden))
}

/// How long the leader may still count on its lease, or another server is bound by the one that it
/// granted. Each goes by its own clock.
fn lease_row(config: &Config, node: Option<&Node>, clock: Time) -> Row {
    let (label, until) = match node {
        Some(node) if node.leading().is_some() => ("own-lease", lease::valid_until(node, config)),
        _ => ("granted", node.and_then(|node| node.granted_lease).map(|lease| lease.until)),
    };
    match until.map(|until| until.since(clock)) {
        None => Row::memory(label, Content::Nothing),
        Some(Span::ZERO) => {
            Row::memory(label, Content::Words(Phrase::new("expired"), Tint::Warning))
        }
        Some(left) => {
            Row::memory(label, Content::Words(Phrase::new("left").with("time", left), Tint::Good))
        }
    }
}
