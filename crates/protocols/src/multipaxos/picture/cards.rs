//! Each server with its ballot, and the few rows that the picture is about.

use super::super::node_state::{Node, Role};
use super::super::protocol_info::note;
use super::super::{Config, Disk, lease, show};
use super::{Focus, Moment, logs, notes};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{self, ballot_phrase};
use crate::shared::declare::clock_picture::clock_row;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeSpec, Span, Time};

/// How many of the last slots a card has; none has space for more.
const SLOTS_MAX: u64 = 6;

pub(super) fn all(moment: &Moment<'_>, focus: Focus) -> Vec<Card> {
    let config = moment.config;
    let last = moment.nodes().map(|(_, node, disk)| logs::of(node, disk).last()).fold(1, u64::max);
    let has_camps = focus == Focus::Quorums && config.lease.is_some();
    let held_back = if has_camps { notes(moment, &[note::KEEPS_LEASE]) } else { Vec::new() };
    let card = |((member, node, disk), clock): ((&NodeSpec, Option<&Node>, &Disk), &Time)| {
        let is_leader = node.is_some_and(|node| node.leading().is_some());
        let mut card = Card::new(if is_leader { Sign::CROWN } else { Sign::SERVER }, None);
        let promised = node.map_or(disk.promised, |node| node.promised);
        let has_ballots = !matches!(focus, Focus::Requests | Focus::Leases | Focus::Clients);
        let is_shown =
            has_ballots && !has_camps && config.collect_after == 0 && promised != Ballot::NONE;
        card.chip = is_shown.then(|| (ballot_phrase(promised), Tint::Plain));
        card.rows = match focus {
            Focus::Ballots | Focus::Votes if config.sabotage.forget_promise => {
                card.chip = None;
                promise_rows(node, disk)
            }
            Focus::Logs | Focus::Phases | Focus::Votes => Vec::new(),
            Focus::Requests => {
                [variables(node), last_applied(node, 1), last_applied(node, 2)].into()
            }
            Focus::Clients => [variables(node)].into(),
            Focus::Quorums if has_camps => {
                let ignored = held_back.iter().rfind(|it| it.1 == member.id);
                let is_recent =
                    ignored.is_some_and(|it| Some(moment.now.since(it.0)) < config.lease);
                let grant = node.and_then(|it| it.granted_lease).filter(|it| it.until > *clock);
                let is_same = grant.is_some_and(|grant| {
                    ignored.is_some_and(|it| it.2.args.contains(&grant.leader.into()))
                });
                if is_recent && is_same {
                    card.status = Some(Phrase::new("ignores-prepare"));
                }
                let mut row = lease_row(config, node, *clock);
                if let Some((grant, length)) = grant.zip(config.lease).filter(|_| !is_leader) {
                    row = row.with_bar(grant.until.since(*clock).0, length.0);
                }
                [row, variables(node)].into()
            }
            Focus::Quorums if last > 1 => {
                [slot_row(node, disk, last - 1), slot_row(node, disk, last)].into()
            }
            Focus::Quorums => {
                [slot_row(node, disk, 1), replies(config, node).unwrap_or_else(Row::blank)].into()
            }
            Focus::Rounds | Focus::Ballots => [log(node, disk)].into(),
            Focus::Leases if moment.focus == "lease-clocks" => {
                [lease_row(config, node, *clock), variables(node), clock_row(*clock, moment.now)]
                    .into()
            }
            Focus::Leases => [lease_row(config, node, *clock), variables(node)].into(),
        };
        card
    };
    moment.nodes().zip(moment.clocks).map(card).collect()
}

/// The promise of a server, as it knows it and as its disk has it.
fn promise_rows(node: Option<&Node>, disk: &Disk) -> Vec<Row> {
    let of = |it| (it != Ballot::NONE).then(|| Content::plain(ballot_phrase(it)));
    let forgotten = || Content::Words(Phrase::new("forgets"), Tint::Warning);
    let known = node.map(|it| of(it.promised).unwrap_or_else(forgotten));
    let saved = Row::disk("on-disk", of(disk.promised).unwrap_or_default());
    [Row::memory("in-memory", known.unwrap_or_default()), saved].into()
}

/// The replies that a server is counting.
fn replies(config: &Config, node: Option<&Node>) -> Option<Row> {
    let label = if matches!(node?.role, Role::Candidate(_)) { "promises" } else { "accepted" };
    Some(Row::memory(label, ballot_picture::replies(&show::vote_count(node?, config)?)))
}

/// One slot of the log.
fn slot_row(node: Option<&Node>, disk: &Disk, slot: u64) -> Row {
    let content = logs::cell(node, disk, slot).map(|cell| Content::Cells([cell].into(), 0));
    Row::new(Phrase::new("slot").with("slot", slot), content.unwrap_or_default()).on_disk()
}

/// The number of the last request of a client that a server has applied.
fn last_applied(node: Option<&Node>, client: u32) -> Row {
    let mut requests = node.into_iter().flat_map(|node| node.store.last_requests());
    let last = requests.find(|it| it.client == client);
    let words = last.map(|it| Content::plain(Phrase::new("serial").with("serial", it.serial)));
    Row::new(Phrase::new("last-applied").with("client", client), words.unwrap_or_default())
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
    let is_rival = node.is_some_and(|it| matches!(it.role, Role::Candidate(_)));
    match until.map(|until| until.since(clock)) {
        None => Row::memory(label, Content::Nothing),
        Some(Span::ZERO) => {
            Row::memory(label, Content::Words(Phrase::new("expired"), Tint::Warning))
        }
        Some(_) if config.sabotage.break_lease && is_rival => {
            Row::memory(label, Content::Words(Phrase::new("broken"), Tint::Warning))
        }
        Some(left) => {
            Row::memory(label, Content::Words(Phrase::new("left").with("time", left), Tint::Good))
        }
    }
}
