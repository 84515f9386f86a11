//! How the replicas replace a primary that does not get their requests executed (§4.4).
//!
//! Every replica tells the next primary what it has prepared, with the proofs. A committed request
//! is prepared at a quorum. The new primary hears from a quorum too, and both share a correct
//! replica. So the request keeps its number.

use super::message::{Assignment, Checkpoint, Message, ViewChange};
use super::node_state::Replica;
use super::protocol_info::note;
use super::traitor::note_if_correct;
use super::{Pbft, agreement, catch_up, checkpoints};
use crate::shared::kv::kv_store::Command;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{Cx, Note};

/// The replica has waited too long: for the execution of a request, or for the beginning of a view.
pub(super) fn on_patience_lost(replica: &mut Replica, cx: &mut impl Cx<Pbft>) {
    catch_up::stop_patience(replica, cx);
    if cx.config().sabotage.keep_primary {
        return;
    }
    let waited = cx.config().patience(replica.changes);
    let (old, view) = (cx.config().primary(replica.view), replica.view + 1);
    let kind = if replica.changing { note::WAITS_FOR_VIEW } else { note::SUSPECTS_PRIMARY };
    cx.note_timeout(Note::new(kind, &[waited.into(), old.into(), view.into()]));
    want_view(replica, view, cx);
}

/// The replica wants to enter this view, and takes no part in an earlier one any more.
fn want_view(replica: &mut Replica, view: u64, cx: &mut impl Cx<Pbft>) {
    replica.view = view;
    replica.changing = true;
    replica.changes = replica.changes.saturating_add(1);
    catch_up::stop_patience(replica, cx);
    let after = replica.stable.number + 1;
    let prepared = replica.log.range(after..).filter_map(|(_, slot)| slot.prepared).collect();
    let (from, stable) = (cx.me(), replica.stable.clone());
    let change = ViewChange { from, view, stable, prepared };
    replica.view_changes.insert(from, change.clone());
    replica.tell_others(&Message::ViewChange(change), cx);
    begin_view(replica, cx);
}

/// Another replica wants to enter a view.
pub(super) fn on_view_change(replica: &mut Replica, change: ViewChange, cx: &mut impl Cx<Pbft>) {
    let from = change.from;
    if replica.view_changes.get(&from).is_some_and(|known| known.view >= change.view) {
        // It says this again, so it may have missed something.
        let can_help = !replica.changing && change.view <= replica.view;
        if let Some(changes) = replica.new_view.clone().filter(|_| can_help) {
            replica.tell(from, Message::NewView { view: replica.view, changes });
        }
        if replica.stable.number > change.stable.number {
            replica.tell(from, Message::StableCheckpoint(replica.stable.clone()));
        }
        return;
    }
    replica.view_changes.insert(from, change);
    let later = replica.view_changes.values().map(|change| change.view);
    let later: Vec<u64> = later.filter(|view| *view > replica.view).collect();
    // At least one of f + 1 is correct, and has a reason.
    if let Some(first) = later.iter().copied().min()
        && later.len() > cx.config().f as usize
        && !cx.config().sabotage.keep_primary
    {
        let args = [(later.len() as u64).into(), first.into()];
        cx.note(|| Note::new(note::JOINS_VIEW_CHANGE, &args));
        want_view(replica, first, cx);
    } else {
        begin_view(replica, cx);
    }
}

/// The primary of a view begins it when a quorum wants to enter it.
fn begin_view(replica: &mut Replica, cx: &mut impl Cx<Pbft>) {
    let view = replica.view;
    let wanted = replica.view_changes.values().filter(|change| change.view == view);
    let changes: Rc<[ViewChange]> = wanted.take(cx.config().quorum()).cloned().collect();
    if replica.changing
        && cx.config().primary(view) == cx.me()
        && changes.len() == cx.config().quorum()
    {
        cx.note(|| Note::new(note::BEGINS_VIEW, &[(changes.len() as u64).into(), view.into()]));
        let message = Message::NewView { view, changes: Rc::clone(&changes) };
        replica.tell_others(&message, cx);
        enter(replica, view, changes, cx);
    }
}

/// The primary has begun a view.
pub(super) fn on_new_view(
    replica: &mut Replica,
    view: u64,
    changes: Rc<[ViewChange]>,
    cx: &mut impl Cx<Pbft>,
) {
    if is_ahead(replica, view) {
        let primary = cx.config().primary(view);
        cx.note(|| Note::new(note::ENTERS_VIEW, &[view.into(), primary.into()]));
        enter(replica, view, changes, cx);
    }
}

/// Enters a view with the requests that are carried over into it.
fn enter(replica: &mut Replica, view: u64, changes: Rc<[ViewChange]>, cx: &mut impl Cx<Pbft>) {
    replica.view = view;
    replica.changing = false;
    catch_up::stop_patience(replica, cx);
    let stable = changes.iter().map(|change| &change.stable).max_by_key(|stable| stable.number);
    let stable: Checkpoint = stable.cloned().unwrap_or_default();
    for slot in replica.log.values_mut() {
        slot.proposal = None;
        slot.prepares.clear();
        slot.commits.clear();
    }
    let carried_over = carried_over(&changes, stable.number);
    checkpoints::adopt(replica, stable, cx);
    replica.new_view = Some(changes);
    for (number, prepared) in carried_over {
        let command = prepared.map_or(Command::NO_OP, |prepared| prepared.command);
        if cx.config().primary(view) == cx.me() {
            note_if_correct(cx, || match prepared {
                Some(Assignment { view, .. }) => {
                    Note::new(note::CARRIES_OVER, &[number.into(), command.value(), view.into()])
                }
                None => Note::new(note::FILLS, &[number.into()]),
            });
        }
        if number > replica.stable.number {
            agreement::accept(replica, Assignment { view, number, command }, cx);
        }
    }
    for (from, message) in core::mem::take(&mut replica.early) {
        super::on_replica_message(replica, from, message, cx);
    }
    agreement::propose(replica, cx);
}

/// For each number after the stable checkpoint, up to the last one that is prepared anywhere: what
/// was prepared there in the latest view.
fn carried_over(changes: &[ViewChange], stable: u64) -> Vec<(u64, Option<Assignment>)> {
    let prepared = || changes.iter().flat_map(|change| change.prepared.iter().copied());
    let last = prepared().map(|assignment| assignment.number).max().unwrap_or(0);
    let latest = |number: u64| {
        let of_number = prepared().filter(|assignment| assignment.number == number);
        (number, of_number.max_by_key(|assignment| assignment.view))
    };
    (stable + 1..=last).map(latest).collect()
}

/// How many replicas want to enter this view or a later one.
pub(super) fn supporters(replica: &Replica, view: u64) -> usize {
    replica.view_changes.values().filter(|change| change.view >= view).count()
}

/// Whether the replica still has to enter this view.
pub(super) fn is_ahead(replica: &Replica, view: u64) -> bool {
    view > replica.view || (view == replica.view && replica.changing)
}
