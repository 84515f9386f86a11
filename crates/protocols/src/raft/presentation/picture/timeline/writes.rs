//! The latest write on the lanes: who has it, and whose disk is still busy with it.

use super::elections::{add_silences, is_free, vote};
use crate::raft::note;
use crate::raft::presentation::picture::past::{self, number};
use crate::raft::presentation::picture::{Moment, servers};
use crate::shared::presentation::lane_bars::{end_at, latest};
use alloc::{vec, vec::Vec};
use faultline_kernel::Span;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};

/// Who has stored the latest write, unless a role has changed since.
pub(super) fn add_latest(moment: &Moment<'_>, lanes: &mut Lanes) {
    let Some(write) = past::notes(moment, &[note::APPENDS_ENTRY]).pop() else { return };
    if lanes.bars.iter().any(|bar| bar.from > write.time) {
        return;
    }
    let tint = Tint::Hue(number(&write, "term"));
    for copy in copies(moment, &write) {
        let words = Some(Phrase::of(write.value("command")));
        lanes.arrows.push(LaneArrow::received(copy.node, copy.time, words, tint).stressed());
        if is_free(&lanes.bars, copy.node, copy.time) {
            for mut bar in holding(moment, &write, &copy) {
                bar.cell.filled = false;
                lanes.bars.push(bar);
            }
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
}

/// The latest write, or else the latest no-op, if disks matter to it: messages may overtake them,
/// or the leader's has been busy for longer than a heartbeat interval.
pub(super) fn on_slow_disks(moment: &Moment<'_>) -> Option<Noted> {
    let last = |kind| past::notes(moment, &[kind]).pop();
    let write = last(note::APPENDS_ENTRY).or_else(|| last(note::APPENDS_NO_OP))?;
    let is_slow = is_unsaved(moment, &write, &write)
        && moment.now.since(write.time) > moment.config.heartbeat;
    let are_overtaken =
        moment.config.parallel_writes || moment.config.sabotage.answer_before_saving;
    (is_slow || are_overtaken).then_some(write)
}

/// The time since a write: a bar for each disk that got it, and what the other servers did.
pub(super) fn add_disks(moment: &Moment<'_>, lanes: &mut Lanes, write: &Noted) {
    let config = moment.config;
    let has_client = write.kind == note::APPENDS_ENTRY;
    lanes.messages = match has_client {
        true => LaneMessages::Only(&["append-entries", "heartbeat", "request-vote"]),
        false => LaneMessages::Only(&["append-entries"]),
    };
    let longest =
        if has_client { 2 * config.election_timeout.max.0 } else { config.heartbeat.0 * 4 / 5 };
    let with_lead = moment.now.since(write.time).0 * 9 / 8 + config.heartbeat.0 / 16;
    lanes.window = Some(Span(with_lead.min(longest)));

    let copies = copies(moment, write);
    for copy in &copies {
        let words = Some(Phrase::new("stored"));
        lanes.arrows.push(LaneArrow::sent(copy.node, copy.time, words, Tint::Good).stressed());
    }
    let holders: Vec<&Noted> = [write].into_iter().chain(&copies).collect();
    for server in moment.node_ids() {
        if let Some(holder) = holders.iter().find(|holder| holder.node == server) {
            lanes.bars.retain(|bar| bar.node != server);
            lanes.bars.extend(holding(moment, write, holder));
        } else {
            add_silences(moment, &mut lanes.bars, server);
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    let later = past::notes(moment, &[note::GRANTS_VOTE, note::BECOMES_LEADER, note::COMMITS]);
    for Noted { node, time, kind, .. } in later.into_iter().filter(|note| note.time > write.time) {
        match kind {
            note::GRANTS_VOTE => lanes.arrows.push(vote(node, time)),
            note::BECOMES_LEADER => {
                lanes.arrows.push(LaneArrow::sent(node, time, None, Tint::Quiet).hidden());
            }
            // The lane of a client shows the commit by its answer.
            _ if lanes.clients_above > 0 => {}
            _ => {
                let mut event = LaneEvent::new(node, time, None, Tint::Good);
                event.stamp.push(Cell::new(Phrase::new("is-committed"), Tint::Good, true));
                lanes.events.push(event);
            }
        }
    }
}

/// The first note with which each follower has stored a write.
fn copies(moment: &Moment<'_>, write: &Noted) -> Vec<Noted> {
    let mut copies: Vec<Noted> = Vec::new();
    for stored in past::notes(moment, &[note::STORES_ENTRIES]) {
        if stored.time > write.time
            && stored.node_id("leader") == Some(write.node)
            && number(&stored, "last") >= number(write, "index")
            && copies.iter().all(|copy| copy.node != stored.node)
        {
            copies.push(stored);
        }
    }
    copies
}

/// Whether the disk of the server that made the note `holder` has not got as far as a write.
fn is_unsaved(moment: &Moment<'_>, write: &Noted, holder: &Noted) -> bool {
    moment.storages[holder.node.index()].disk.log.last_index() < number(write, "index")
}

/// What a server has done with a write since the note `holder`, with which it got it.
fn holding(moment: &Moment<'_>, write: &Noted, holder: &Noted) -> Vec<Bar> {
    let (term, index) = (number(write, "term"), number(write, "index"));
    let deletion = past::notes(moment, &[note::REPLACES_ENTRIES]).into_iter().find(|deletion| {
        deletion.node == holder.node
            && deletion.time > holder.time
            && number(deletion, "first") <= index
    });
    let is_saved = servers::is_saved(moment, holder.node, index, term as u32);
    let was_saved = is_saved || deletion.is_some();
    let in_memory = moment.memory(holder.node).and_then(|node| node.log.term_at(index));
    let is_saving = in_memory.map(u64::from) == Some(term);
    let id = match (was_saved, write.kind == note::APPENDS_ENTRY) {
        (true, true) => "has-write",
        (true, false) => "has-entry",
        (false, _) if !is_saving => "never-saved",
        (false, true) => "saves-write",
        (false, false) => "saves-entry",
    };
    let words = |id| Phrase::new(id).with("write", write.value("command"));
    let tint = if was_saved { Tint::Hue(term) } else { Tint::Warning };
    let mut held = Bar::new(holder.node, holder.time, Cell::new(words(id), tint, was_saved));
    match deletion {
        Some(Noted { node, time, .. }) if !is_saved => {
            held.until = Some(time);
            vec![held, Bar::new(node, time, Cell::new(words("deleted"), Tint::Warning, false))]
        }
        Some(_) | None => vec![held],
    }
}
