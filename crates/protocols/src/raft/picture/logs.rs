//! The logs aligned by index, as in Figures 6 to 8 of the paper, and below them how many disks have
//! each entry that may be committed next.

use super::super::protocol_info::note;
use super::super::quorum::{ServerSet, majority};
use super::super::server_set_names::server_ranges;
use super::super::{Command, Configuration, Entry, Log, Message, Node, Raft, StateMachine};
use super::{Focus, Moment, all_servers, cards, latest_notes, number, saying, voters};
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, PastNote, Phrase, Tint};
use faultline_kernel::{NodeId, NodeStorage, ShortText};

/// How many of the last indexes the grid has; no stage has space for more.
const INDEXES_MAX: u64 = 24;
/// By how many columns the space for them grows.
const SLOTS: usize = 4;
/// A log of this many empty entries is about terms alone, as in Figure 7 of the paper.
const ONLY_TERMS_MIN: u64 = 3;
/// Below more logs than these, the counts of copies have no space.
const COUNTED_LOGS_MAX: usize = 5;
/// The notes that tell what no server remembers. Each begins with an index.
const NOTES: [u8; 4] =
    [note::COMMITS, note::COMMITS_OLD_TERM, note::SKIPS_DUPLICATE, note::APPLIES_DUPLICATE];

/// The log of a server, and up to which index it knows it to be committed.
pub(super) fn log_of(storage: &NodeStorage<Raft>) -> (&Log, u64) {
    storage.node.as_ref().map_or((&storage.disk.log, 0), |node| (&node.log, node.commit_index))
}

struct Logs<'a> {
    moment: &'a Moment<'a>,
    notes: Vec<PastNote>,
    /// When servers deleted entries: the leader, how many, and from which index on.
    deletions: Vec<PastNote>,
    focus: Focus,
    only_terms: bool,
}

pub(super) fn grid(moment: &Moment<'_>, focus: Focus) -> Grid {
    let all = || moment.storages.iter().map(log_of);
    let last = all().map(|(log, _)| log.last_index()).max().unwrap_or(0);
    let first = last.saturating_sub(INDEXES_MAX) + 1;
    let is_empty = |entry: Entry| entry.command == Command::NoOp;
    let only_terms = last >= ONLY_TERMS_MIN
        && all().all(|(log, _)| log.before().index == 0 && log.iter_from(first).all(is_empty));
    let noted =
        |kinds| if focus == Focus::Usual { Vec::new() } else { latest_notes(moment, kinds) };
    let (notes, deletions) = (noted(&NOTES), noted(&[note::REPLACES_ENTRIES]));
    let logs = Logs { moment, notes, deletions, focus, only_terms };
    let servers = all_servers(moment);
    let title = Phrase::new(if only_terms { "terms" } else { "logs" });
    let mut grid = Grid::new(title, &servers).with_key("is-committed", "not-committed");
    grid.slots = if only_terms { 0 } else { SLOTS };
    let noted = logs.notes.iter().map(|it| number(it.2.args[0]));
    let committed = all().map(|(_, committed)| committed).chain(noted).max().unwrap_or(0);
    let (since, configuration) = voters::in_force(moment);
    let lists = counted_lists(moment, configuration);
    grid.rows.extend(lists.iter().map(|(name, _)| (name.clone(), None)));
    let mut begin = first;
    for index in first..=last {
        let mut cells: Vec<_> = servers.iter().map(|server| logs.cell(*server, index)).collect();
        // What was committed by earlier voters is not counted by the present ones.
        let is_counted = index > committed || (index == committed && index >= since);
        // Of a pipeline, only the next entry is counted.
        let is_counted = is_counted && (moment.config.window == 1 || index <= committed + 1);
        for (_, list) in &lists {
            cells.push((is_counted && !list.is_empty()).then(|| copies(moment, *list, index)));
        }
        let mut column = Column::new(heading(moment, index), cells);
        column.line_after = (committed == index).then(|| Phrase::new("commit-line"));
        // Indexes that are in the same snapshots, and in no log, share a column.
        let is_gone = all().all(|(log, _)| log.entry(index).is_none());
        if grid.columns.pop_if(|before| is_gone && before.cells == column.cells).is_some() {
            column.heading = Phrase::text(format!("{begin}–{index}"));
        } else {
            begin = index;
        }
        grid.columns.push(column);
    }
    let mut results: Vec<_> = moment.nodes().map(|(_, node, _)| variables(node)).collect();
    if !matches!(focus, Focus::Members | Focus::Joining)
        && results.iter().any(|variables| !variables.is_empty())
    {
        results.resize(grid.rows.len(), Vec::new());
        grid.results = Some((Phrase::new("values"), results));
    }
    grid
}

/// An index, or the round of catching up that ends there.
fn heading(moment: &Moment<'_>, index: u64) -> Phrase {
    let mut changes = moment.nodes().filter_map(|it| it.1?.leader_state()?.catching_up.as_ref());
    changes.find(|it| it.target == index).map_or(Phrase::of(index), |it| saying("round", it.round))
}

/// The rows that count copies, each with its name and its voters. Joint consensus has two.
fn counted_lists(moment: &Moment<'_>, it: Configuration) -> Vec<(Phrase, ServerSet)> {
    let mut lists = Vec::from(match it.is_joint() {
        true => [(Phrase::new("old-list"), it.old), (Phrase::new("new-list"), it.voters)],
        false => [(Phrase::new("copies"), it.voters), Default::default()],
    });
    let has_space = moment.members.len() <= COUNTED_LOGS_MAX;
    lists.truncate(if has_space { 1 + usize::from(moment.config.joint) } else { 0 });
    lists
}

impl Logs<'_> {
    fn cell(&self, server: NodeId, index: u64) -> Option<Cell> {
        let storage = &self.moment.storages[server.index()];
        let (log, committed) = log_of(storage);
        if index <= log.before().index {
            return Some(snapshot_cell(storage, index));
        }
        let was_deleted = self.was_deleted(server, index);
        let Some(entry) = log.entry(index) else {
            let gap = || Cell::new(Phrase::new("deleted"), Tint::Warning, false);
            return was_deleted.then(gap).or_else(|| self.on_its_way(server, index));
        };
        let mut notes = self.notes.iter().filter(|it| it.1 == server).map(|it| &it.2);
        // What a server had committed stays so when it crashes.
        let is_committed = index <= committed
            || (storage.node.is_none() && notes.clone().any(|it| number(it.args[0]) >= index));
        let (above, text) = words(entry);
        let mut cell = Cell::new(text, Tint::Hue(entry.term.into()), is_committed);
        let is_write = entry.command != Command::NoOp;
        cell.above = Some(if was_deleted && is_write { Phrase::new("replaced") } else { above });
        // These rows are too low for two lines.
        if self.focus == Focus::Joining && entry.command.configuration().is_some() {
            let above = cell.above.take().unwrap_or_default();
            cell.text = Phrase::new("list").with_phrase("kind", above).with_phrase("it", cell.text);
        }
        if self.only_terms {
            (cell.above, cell.text) = (None, Phrase::of(entry.term));
        }
        let repeated = notes.find(|it| NOTES[2..].contains(&it.kind) && it.args[0] == index.into());
        if let Some(repeated) = repeated {
            let is_skipped = repeated.kind == note::SKIPS_DUPLICATE;
            cell.tint = if is_skipped { Tint::Quiet } else { Tint::Warning };
            cell.above = Some(Phrase::new(if is_skipped { "skipped" } else { "applied-again" }));
        }
        if saved_term(storage, index) != Some(entry.term) {
            (cell.above, cell.tint) = (Some(Phrase::new("unsaved")), Tint::Warning);
        }
        Some(cell)
    }

    /// Whether a server had an entry at this index, and deleted it on a leader's message.
    fn was_deleted(&self, server: NodeId, index: u64) -> bool {
        let mut own = self.deletions.iter().filter(|it| it.1 == server).map(|it| &it.2.args);
        !self.only_terms
            && own.any(|it| index.checked_sub(number(it[2])).is_some_and(|at| at < number(it[1])))
    }

    /// An entry that is being sent to a server, or that waits behind those that are. It is shown
    /// where a leader may send ahead.
    fn on_its_way(&self, server: NodeId, index: u64) -> Option<Cell> {
        let is_shown = self.focus == Focus::Logs && self.moment.config.window > 1;
        let mut sender = None;
        for (from, _, message) in
            self.moment.in_flight.iter().filter(|it| is_shown && it.1 == server)
        {
            let Message::AppendEntries { prev_log_index, entries, .. } = message else { continue };
            let Some(place) = index.checked_sub(prev_log_index + 1) else { continue };
            let Some(entry) = entries.as_slice().get(usize::try_from(place).ok()?) else {
                sender = sender.or(Some(*from).filter(|_| entries.count() > 0));
                continue;
            };
            let mut cell = Cell::new(words(*entry).1, Tint::Quiet, false);
            cell.above = Some(Phrase::new("on-its-way"));
            return Some(cell);
        }
        log_of(self.moment.storages.get(sender?.index())?).0.entry(index)?;
        Some(Cell::new(Phrase::new("held-back"), Tint::Warning, false))
    }
}

/// How many of these voters have the same entry at an index on their disks, at most.
pub(super) fn copies(moment: &Moment<'_>, voters: ServerSet, index: u64) -> Cell {
    let storages = || voters.iter().filter_map(|it| moment.storages.get(it.index()));
    let terms = || storages().filter_map(|it| saved_term(it, index));
    let same = |term| terms().filter(|it| *it == term || *it == 0).count();
    let count = terms().map(same).max().unwrap_or(0) as u64;
    let is_majority = count >= majority(voters.count()).into();
    let text = saying("share", count).with("whole", voters.count());
    let mut cell = Cell::new(text, if is_majority { Tint::Good } else { Tint::Warning }, false);
    cell.above = Some(Phrase::new(if is_majority { "majority" } else { "too-few" }));
    cell
}

/// The term of the entry at an index on a server's disk; 0 if a snapshot has replaced it.
fn saved_term(storage: &NodeStorage<Raft>, index: u64) -> Option<u32> {
    let log = &storage.disk.log;
    if index <= log.before().index { Some(0) } else { log.term_at(index) }
}

/// What stands above the text of an entry, and the text.
fn words(entry: Entry) -> (Phrase, Phrase) {
    let above = match entry.command_id {
        Some(id) => saying("numbered", id.client.get()).with("number", id.sequence.get()),
        None => saying("term", entry.term),
    };
    match entry.command {
        Command::NoOp => (above, Phrase::new("no-op")),
        Command::Get { key } => (above, saying("reads", ShortText::format(format_args!("{key}")))),
        Command::Configure(packed) => {
            let list = Configuration::from(packed);
            match list.learners.is_empty() {
                true => (Phrase::new("voters"), cards::short_list(list)),
                false => (
                    Phrase::new("learner"),
                    Phrase::text(format!("{}", server_ranges(list.learners))),
                ),
            }
        }
        Command::Put { .. }
        | Command::CompareAndSet { .. }
        | Command::Append { .. }
        | Command::Register { .. } => (above, Phrase::of(entry.command.label())),
    }
}

/// A snapshot stands at its last index, with its values if they are few.
fn snapshot_cell(storage: &NodeStorage<Raft>, index: u64) -> Cell {
    if index < log_of(storage).0.before().index {
        return Cell::new(Phrase::new("deleted"), Tint::Quiet, false);
    }
    let mut cell = Cell::new(Phrase::new("in-snapshot"), Tint::Plain, true);
    let values = storage.disk.snapshot.as_ref().filter(|it| it.index == index);
    if let Some(values) = values.filter(|it| (1..=2).contains(&it.machine.variables.len())) {
        cell.above =
            Some(core::mem::replace(&mut cell.text, Phrase::list(values_of(&values.machine))));
    }
    cell
}

pub(super) fn variables(node: Option<&Node>) -> Vec<Phrase> {
    node.map(|node| values_of(&node.machine)).unwrap_or_default()
}

fn values_of(machine: &StateMachine) -> Vec<Phrase> {
    let variables = machine.variables.iter();
    variables.map(|(key, it)| Phrase::text(format!("{key}\u{a0}=\u{a0}{it}"))).collect()
}
