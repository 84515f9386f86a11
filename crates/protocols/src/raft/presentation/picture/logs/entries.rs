//! What has become of the entries: which were deleted or repeated, and which differ from the
//! leader's.

use super::Topic;
use super::voters::{JOINT, NEW};
use crate::raft::presentation::picture::past::{self, number};
use crate::raft::presentation::picture::servers::{self, log_of, running};
use crate::raft::presentation::picture::{Moment, has_details, log_grid};
use crate::raft::{Command, Configuration, Message, note};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Grid, Noted, Phrase, Sign, Tint};

/// Visits the place of each server at each index.
fn for_each_cell(
    moment: &Moment<'_>,
    grid: &mut Grid,
    visit: &dyn Fn(NodeId, u64, &mut Option<Cell>),
) {
    for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
        for (member, cell) in moment.members.iter().zip(&mut column.cells) {
            visit(member.id, index, cell);
        }
    }
}

/// Adds what the logs do not say: entries within a snapshot, repeated writes and deleted entries.
pub(super) fn mark_fates(moment: &Moment<'_>, grid: &mut Grid, topic: Topic) {
    let repeats = past::notes(moment, &[note::SKIPS_DUPLICATE, note::APPLIES_DUPLICATE]);
    let deletions = past::notes(moment, &[note::REPLACES_ENTRIES]);
    let writes = past::notes(moment, &[note::APPENDS_ENTRY, note::CHANGES_CONFIGURATION]);
    let has_terms = super::terms_matter(moment);
    for_each_cell(moment, grid, &|server, index, place| {
        let log = log_of(moment, server);
        if index < log.before().index {
            place.get_or_insert(Cell::new(Phrase::default(), Tint::Good, true)).joins_next = true;
        }
        if let (Some(cell), Some(entry)) = (place.as_mut(), log.entry(index)) {
            cell.above.take_if(|above| !has_terms && above.id == Some("term"));
            // The no-op of a later leader decides elections and commits, so its term is written.
            cell.is_narrow &= !has_terms || entry.term == 1;
            if let Some(list) = entry.command.configuration() {
                mark_list(moment, cell, list, topic);
            } else if let Some(id) = entry.command_id {
                let repeat =
                    repeats.iter().find(|it| it.node == server && number(it, "index") == index);
                mark_number(cell, id.sequence.get(), repeat.map(|it| it.kind));
            }
        }
        let is_deleted = |it: &Noted| {
            let first = number(it, "first");
            it.node == server && (first..first + number(it, "count")).contains(&index)
        };
        if index > log.before().index
            && deletions.iter().any(is_deleted)
            && let Some(lost) = other_entry(moment, &writes, index, log.term_at(index))
        {
            log_grid::mark_lost(place, lost);
        }
    });
}

/// A list of voters has the colour of its area, which is that of its term unless the change is
/// joint. In a grid below the servers it has only one line.
fn mark_list(moment: &Moment<'_>, cell: &mut Cell, list: Configuration, topic: Topic) {
    if moment.config.joint && cell.tint != Tint::Warning {
        cell.tint = if list.is_joint() { JOINT } else { NEW };
    }
    if topic == Topic::Newcomers {
        let id = if list.learners.is_empty() { "voters-entry" } else { "learner-entry" };
        cell.text = Phrase::new(id).with_phrase("servers", cell.text.clone());
        cell.above = None;
    } else if moment.config.joint && !list.is_joint() && list.learners.is_empty() {
        cell.text = Phrase::new("new-list");
    }
}

/// A write with the number that its client gave it, and the kind of note if it was a repeat.
fn mark_number(cell: &mut Cell, sequence: u32, repeat: Option<u8>) {
    let (id, tint) = match repeat {
        None => ("numbered", cell.tint),
        Some(note::SKIPS_DUPLICATE) => ("skipped", Tint::Quiet),
        Some(_) => ("applied-again", Tint::Warning),
    };
    cell.above = Some(Phrase::new(id).with("number", sequence));
    cell.tint = tint;
    cell.is_struck = repeat == Some(note::SKIPS_DUPLICATE);
}

/// The entry at an index that is not of the term `own`, if only one is known and it is no no-op.
fn other_entry(
    moment: &Moment<'_>,
    writes: &[Noted],
    index: u64,
    own: Option<u32>,
) -> Option<Phrase> {
    let stored = servers::logs(moment).filter_map(|log| {
        let entry = log.entry(index)?;
        let text = (entry.command != Command::NoOp).then(|| log_grid::text(log, index, entry));
        Some((u64::from(entry.term), text))
    });
    let noted = writes.iter().filter(|write| number(write, "index") == index).map(|write| {
        let argument = if write.kind == note::APPENDS_ENTRY { "command" } else { "group" };
        (number(write, "term"), Some(Phrase::of(write.value(argument))))
    });
    let mut others = stored.chain(noted).filter(|(term, _)| Some(*term) != own.map(u64::from));
    let (first_term, text) = others.next()?;
    text.filter(|_| others.all(|(term, _)| term == first_term))
}

/// Where a heartbeat cuts the log of a follower that deletes what follows a message. Of the entries
/// after that place, only the first is shown.
pub(super) fn mark_cut(moment: &Moment<'_>, grid: &mut Grid) {
    if !moment.config.sabotage.truncate_always {
        return;
    }
    let coming = moment.in_flight.iter().find_map(|(_, to, message)| {
        let Message::AppendEntries { prev_log_index, entries, .. } = message else { return None };
        let cuts = entries.is_empty() && *prev_log_index < log_of(moment, *to).last_index();
        cuts.then_some(*prev_log_index)
    });
    let done = past::notes(moment, &[note::REPLACES_ENTRIES]).pop();
    let done = done.filter(|deletion| moment.now.since(deletion.time) < moment.config.heartbeat);
    let end = coming.or(done.map(|deletion| number(&deletion, "first").saturating_sub(1)));
    if let Some(place) = log_grid::indexes(moment).position(|index| Some(index) == end) {
        grid.columns[place].line_after = Some(Phrase::new("heartbeat-cuts"));
        grid.columns[place].quorum = None;
        grid.columns.truncate(place + 2);
    }
}

/// The terms of the entries, compared with those of a leader, a candidate or the subject. A sign
/// marks where the leader checks a log (Figure 7 of the paper). Many logs have only the numbers.
pub(super) fn compare_terms(moment: &Moment<'_>, grid: &mut Grid) {
    let leader = servers::leader(moment);
    let candidate = || running(moment).find(|server| server.is_candidate());
    let model = leader.or_else(candidate).map(|it| it.id);
    let model = model.or(moment.subject.first_of(&moment.node_ids()));
    let Some(model) = model.or(servers::foremost(moment).map(|it| it.id)) else { return };
    let model_log = log_of(moment, model);
    let refusals = past::notes(moment, &[note::LACKS_PREVIOUS_ENTRY, note::PREVIOUS_ENTRY_DIFFERS]);
    for_each_cell(moment, grid, &|server, index, place| {
        let log = log_of(moment, server);
        let is_same =
            index <= model_log.before().index || log.term_at(index) == model_log.term_at(index);
        if let Some(entry) = log.entry(index) {
            let tint = if is_same { Tint::Hue(entry.term.into()) } else { Tint::Warning };
            let cell = place.insert(Cell::new(Phrase::of(entry.term), tint, is_same));
            if has_details(moment) {
                cell.text = log_grid::term(entry.term);
                cell.above = entry.command.written_key().map(|_| log_grid::text(log, index, entry));
            }
        }
        let is_refusal = |it: &Noted| {
            it.node == server && it.node_id("leader") == Some(model) && number(it, "index") == index
        };
        let peer = leader.and_then(|it| it.node.leader_state()?.peers.get(server.index()));
        let is_probed = peer.is_some_and(|peer| peer.probing && peer.next_index == index + 1);
        if server != model && (is_probed || (!is_same && refusals.iter().any(is_refusal))) {
            let cell = place.get_or_insert(Cell::new(Phrase::default(), Tint::Warning, false));
            cell.sign = Some(if is_same { Sign::new("Check") } else { Sign::new("X") });
        }
    });
    grid.columns.iter_mut().for_each(|column| column.line_after = None);
    grid.title = Phrase::new("log-terms");
    let look = |id, tint, filled| Cell::new(Phrase::new(id).with("server", model), tint, filled);
    grid.key =
        [look("same-as", Tint::Plain, true), look("differs-from", Tint::Warning, false)].into();
}
