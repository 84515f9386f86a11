//! The picture: each server with its term, vote and timer, and all logs aligned by index.

use super::protocol_info::role;
use super::server_set_names::server_numbers;
use super::{Command, Configuration, Disk, Entry, Log, Node, Raft, ReadMode, show};
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, Grid, Illustrated, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, NodeStorage, ShortText, Time};

/// How many of the last indexes the grid has; no stage has space for more.
const INDEXES_MAX: u64 = 24;
/// For more logs than these, no stage has space.
const LOGS_MAX: usize = 40;
/// A log of this many empty entries is about terms alone, as in Figure 7 of the paper.
const ONLY_TERMS_MIN: u64 = 3;

pub(super) fn illustrate(moment: &Illustrated<'_, Raft>) -> Illustration {
    let mut picture = Illustration::default();
    for (member, NodeStorage { node, disk }) in moment.members.iter().zip(moment.storages) {
        picture.cards.push(card(moment, member.id, node.as_ref(), disk));
    }
    picture.hue_field = Some("term");
    picture.figure = (moment.members.len() <= LOGS_MAX).then(|| Figure::Grid(logs(moment)));
    picture
}

fn card(moment: &Illustrated<'_, Raft>, me: NodeId, node: Option<&Node>, disk: &Disk) -> Card {
    let view = show::node_view(moment.config, node, disk, me);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let voted_for = disk.voted_for.filter(|_| disk.current_term == term).map(Phrase::of);
    let voters = node.and_then(|node| voters(node.configuration(), moment.members.len()));
    let vote = match (view.vote_count, voters) {
        (Some(votes), _) => Row::memory("votes", Content::Votes(votes)),
        (None, Some(voters)) => Row::memory("voters", Content::plain(voters)),
        (None, None) => Row::disk("voted-for", voted_for.map(Content::plain).unwrap_or_default()),
    };
    let leader = node.filter(|_| view.role == role::LEADER);
    let next = match leader {
        Some(node) if moment.config.read_mode == ReadMode::Lease => {
            Row::memory("lease", lease(node, moment.clocks[me.index()]))
        }
        Some(Node { commit_index: 0, .. }) => Row::memory("commit", Content::Nothing),
        Some(node) => {
            let index = Phrase::new("index").with("index", node.commit_index);
            Row::memory("commit", Content::plain(index))
        }
        None => Row::memory("timeout", Content::Timer),
    };
    let mut card = Card::new(if leader.is_some() { Sign::CROWN } else { Sign::SERVER }, None);
    let parts = node.and_then(|node| node.partial_snapshot.as_ref());
    let parts = parts.map(|it| Phrase::new("parts").with("count", it.stored()));
    let task = view.marks.iter().find_map(|it| Some(Phrase::new(it.id).with("node", it.about?)));
    card.status = parts.or(task);
    card.chip = Some((term_phrase(term), Tint::Hue(term.into())));
    card.rows = Vec::from([vote, next]);
    card
}

/// The servers that vote, unless all do.
fn voters(configuration: Configuration, members: usize) -> Option<Phrase> {
    let Configuration { voters, old, .. } = configuration;
    let [old_list, list] = [old, voters].map(server_numbers);
    match (configuration.is_joint(), voters.count() as usize) {
        (true, _) => Some(Phrase::text(format!("{old_list} & {list}"))),
        (false, count) => (1..members).contains(&count).then(|| Phrase::text(format!("{list}"))),
    }
}

/// What is left of a leader's lease by its own clock.
fn lease(node: &Node, clock: Time) -> Content {
    let rounds = node.leader_state().map(|leader| &leader.heartbeat_rounds);
    match rounds.filter(|rounds| !rounds.lease_void && clock < rounds.lease_until) {
        Some(rounds) => Content::Words(Phrase::of(rounds.lease_until.since(clock)), Tint::Good),
        None => Content::Words(Phrase::new("no-lease"), Tint::Warning),
    }
}

fn term_phrase(term: u32) -> Phrase {
    Phrase::new("term").with("term", term)
}

/// The log of a server, and up to which index it knows it to be committed.
fn log_of(storage: &NodeStorage<Raft>) -> (&Log, u64) {
    storage.node.as_ref().map_or((&storage.disk.log, 0), |node| (&node.log, node.commit_index))
}

fn logs(moment: &Illustrated<'_, Raft>) -> Grid {
    let logs = || moment.storages.iter().map(log_of);
    let last = logs().map(|(log, _)| log.last_index()).max().unwrap_or(0);
    let first = last.saturating_sub(INDEXES_MAX) + 1;
    let is_empty = |entry: Entry| entry.command == Command::NoOp;
    let only_terms = last >= ONLY_TERMS_MIN
        && logs().all(|(log, _)| log.before().index == 0 && log.iter_from(first).all(is_empty));
    let title = Phrase::new(if only_terms { "terms" } else { "logs" });
    let nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    let mut grid = Grid::new(title, &nodes).with_key("is-committed", "not-committed");
    grid.slots = 4;
    let committed = logs().map(|(_, committed)| committed).max();
    let (mut begin, snapshot) = (first, snapshot_cell());
    for index in first..=last {
        let cells = moment.storages.iter().map(|storage| cell(storage, index, only_terms));
        let mut column = Column::new(Phrase::of(index), cells.collect());
        column.line_after = (committed == Some(index)).then(|| Phrase::new("commit-line"));
        // Indexes that are in the same snapshots, and in no log, share a column.
        let is_compacted = column.cells.iter().flatten().all(|cell| *cell == snapshot);
        if grid.columns.pop_if(|before| is_compacted && before.cells == column.cells).is_some() {
            column.heading = Phrase::text(format!("{begin}–{index}"));
        } else {
            begin = index;
        }
        grid.columns.push(column);
    }
    let results: Vec<Vec<Phrase>> = moment.storages.iter().map(variables).collect();
    if results.iter().any(|variables| !variables.is_empty()) {
        grid.results = Some((Phrase::new("values"), results));
    }
    grid
}

fn snapshot_cell() -> Cell {
    Cell::new(Phrase::new("in-snapshot"), Tint::Plain, true)
}

fn cell(storage: &NodeStorage<Raft>, index: u64, only_terms: bool) -> Option<Cell> {
    let (log, committed) = log_of(storage);
    if index <= log.before().index {
        return Some(snapshot_cell());
    }
    let entry = log.iter_from(index).next()?;
    let text = match entry.command {
        _ if only_terms => Phrase::of(entry.term),
        Command::NoOp => Phrase::new("no-op"),
        Command::Get { key } => {
            Phrase::new("reads").with("key", ShortText::format(format_args!("{key}")))
        }
        Command::Put { .. }
        | Command::CompareAndSet { .. }
        | Command::Append { .. }
        | Command::Register { .. }
        | Command::Configure(_) => Phrase::of(entry.label()),
    };
    let mut cell = Cell::new(text, Tint::Hue(entry.term.into()), index <= committed);
    cell.above = (!only_terms).then(|| term_phrase(entry.term));
    if index > storage.disk.log.last_index() {
        cell.above = Some(Phrase::new("unsaved"));
    }
    Some(cell)
}

fn variables(storage: &NodeStorage<Raft>) -> Vec<Phrase> {
    let variables = storage.node.iter().flat_map(|node| &node.machine.variables);
    variables.map(|(key, it)| Phrase::text(format!("{key}\u{a0}=\u{a0}{it}"))).collect()
}
