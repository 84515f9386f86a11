//! The three phases in which a request gets its number (§4.2), and its execution.
//!
//! A request is *prepared* at a replica if a quorum says that the primary has given it this number
//! in this view. Then no other request can be prepared there in the same view. It is *committed* if
//! a quorum has prepared it. Then every later view gives it the same number.

use super::message::{Assignment, Message};
use super::node_state::{Replica, Slot};
use super::protocol_info::note;
use super::traitor::note_if_correct;
use super::{Pbft, catch_up, checkpoints};
use crate::shared::kv::kv_store::{Command, Operation};
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note};

/// A request arrives, from its client or passed on by another replica.
pub(super) fn on_request(
    replica: &mut Replica,
    from: NodeId,
    command: Command,
    cx: &mut impl Cx<Pbft>,
) {
    let Some(command_id) = command.command_id else { return };
    let client = cx.config().client(command_id.client);
    if replica.store.is_duplicate(command) {
        if let Some(outcome) = replica.store.result(command_id) {
            note_if_correct(cx, || {
                Note::new(note::REPEATS_REPLY, &[command.value(), client.into()])
            });
            replica.tell(client, Message::Reply { view: replica.view, command_id, outcome });
        }
        return;
    }
    let is_news = replica.waiting.insert(command_id.client, command) != Some(command);
    let primary = cx.config().primary(replica.view);
    if primary == cx.me() {
        propose(replica, cx);
    } else if from == client && is_news && !replica.changing {
        note_if_correct(cx, || Note::new(note::PASSES_ON, &[command.value(), primary.into()]));
        replica.tell(primary, Message::Request(command));
    }
}

/// The primary gives the next numbers to the requests that have none: phase 1.
pub(super) fn propose(replica: &mut Replica, cx: &mut impl Cx<Pbft>) {
    if replica.changing || cx.config().primary(replica.view) != cx.me() {
        return;
    }
    let proposals = replica.log.iter().filter_map(|(number, slot)| Some((*number, slot.proposal?)));
    let is_new = |command: &Command| proposals.clone().all(|(_, other)| other != *command);
    let mut waiting: Vec<Command> = replica.waiting.values().copied().filter(is_new).collect();
    let last = proposals.clone().next_back();
    let taken = last.map_or(0, |it| it.0).max(replica.executed).max(replica.stable.number);
    if !replica.is_in_window(taken + waiting.len() as u64, cx.config()) {
        // There are not enough numbers for all. The clients take turns, so that none starves.
        let client = |command: &Command| command.command_id.map(|id| id.client);
        let served = last.and_then(|(_, command)| client(&command));
        let had_their_turn = waiting.partition_point(|command| client(command) <= served);
        waiting.rotate_left(had_their_turn);
    }
    for (number, command) in (taken + 1..).zip(waiting) {
        if !replica.is_in_window(number, cx.config()) {
            return;
        }
        let assignment = Assignment { view: replica.view, number, command };
        note_if_correct(cx, || Note::new(note::PROPOSES, &[command.value(), number.into()]));
        replica.log.entry(number).or_default().proposal = Some(command);
        replica.tell_others(&Message::PrePrepare(assignment), cx);
    }
}

/// The primary says which number a request has.
pub(super) fn on_pre_prepare(
    replica: &mut Replica,
    from: NodeId,
    assignment: Assignment,
    cx: &mut impl Cx<Pbft>,
) {
    let Assignment { number, command, .. } = assignment;
    if from != cx.config().primary(replica.view) || !replica.is_in_window(number, cx.config()) {
        return;
    }
    let known = replica.log.get(&number).and_then(|slot| slot.proposal);
    if let Some(known) = known {
        if known != command {
            let args = [from.into(), number.into(), command.value(), known.value()];
            note_if_correct(cx, || Note::new(note::FINDS_CONTRADICTION, &args));
        }
        return;
    }
    note_if_correct(cx, || {
        Note::new(note::ACCEPTS, &[from.into(), command.value(), number.into()])
    });
    accept(replica, assignment, cx);
}

/// A backup accepts what the primary says, and tells the others what it was told: phase 2.
pub(super) fn accept(replica: &mut Replica, assignment: Assignment, cx: &mut impl Cx<Pbft>) {
    let Assignment { number, command, .. } = assignment;
    let slot = replica.log.entry(number).or_default();
    slot.proposal = Some(command);
    if cx.config().primary(replica.view) != cx.me() {
        slot.prepares.insert(cx.me(), command);
        replica.tell_others(&Message::Prepare(assignment), cx);
    }
    if let Some(command_id) = command.command_id
        && !replica.store.is_duplicate(command)
    {
        replica.waiting.insert(command_id.client, command);
    }
    advance(replica, number, cx);
}

/// Another backup says what it was told.
pub(super) fn on_prepare(
    replica: &mut Replica,
    from: NodeId,
    assignment: Assignment,
    cx: &mut impl Cx<Pbft>,
) {
    let Assignment { number, command, .. } = assignment;
    // The primary has said it in phase 1.
    if from != cx.config().primary(replica.view) && replica.is_in_window(number, cx.config()) {
        replica.log.entry(number).or_default().prepares.insert(from, command);
        advance(replica, number, cx);
    }
}

/// Another replica has prepared a request.
pub(super) fn on_commit(
    replica: &mut Replica,
    from: NodeId,
    assignment: Assignment,
    cx: &mut impl Cx<Pbft>,
) {
    let Assignment { number, command, .. } = assignment;
    if replica.is_in_window(number, cx.config()) {
        replica.log.entry(number).or_default().commits.insert(from, command);
        advance(replica, number, cx);
    }
}

/// A replica prepares a request, and it is committed, as soon as there are enough votes: phase 3.
fn advance(replica: &mut Replica, number: u64, cx: &mut impl Cx<Pbft>) {
    let (me, view, quorum) = (cx.me(), replica.view, cx.config().quorum());
    let Some(slot) = replica.log.get_mut(&number) else { return };
    let Some(command) = slot.proposal else { return };
    let assignment = Assignment { view, number, command };
    // The primary is in the quorum, too: it has sent the first message.
    let told = Slot::count(&slot.prepares, command) + 1;
    let mut prepares = false;
    if slot.prepared != Some(assignment) && told >= quorum {
        prepares = true;
        slot.prepared = Some(assignment);
        slot.commits.insert(me, command);
        let args = [(told as u64).into(), command.value(), number.into()];
        note_if_correct(cx, || Note::new(note::PREPARES, &args));
    }
    let prepared = Slot::count(&slot.commits, command);
    if slot.prepared == Some(assignment) && slot.committed.is_none() && prepared >= quorum {
        slot.committed = Some(assignment);
        let args = [(prepared as u64).into(), command.value(), number.into()];
        note_if_correct(cx, || Note::new(note::COMMITS, &args));
    }
    if prepares {
        replica.tell_others(&Message::Commit(assignment), cx);
    }
    execute(replica, cx);
}

/// Executes what is committed, in the order of the numbers.
pub(super) fn execute(replica: &mut Replica, cx: &mut impl Cx<Pbft>) {
    let early = cx.config().sabotage.execute_early;
    loop {
        let number = replica.executed + 1;
        let Some(slot) = replica.log.get_mut(&number) else { return };
        let prepared = slot.prepared.filter(|_| early);
        let Some(Assignment { command, .. }) = slot.committed.or(prepared) else { return };
        slot.executed = Some(command);
        if slot.committed.is_none() {
            note_if_correct(cx, || {
                Note::new(note::EXECUTES_EARLY, &[command.value(), number.into()])
            });
        }
        replica.executed = number;
        let is_repeated = replica.store.is_duplicate(command).then_some(1_u32);
        let outcome = Rc::make_mut(&mut replica.store).apply(command, true);
        replica.waiting.retain(|_, waiting| !replica.store.is_duplicate(*waiting));
        if command.operation != Operation::NoOp {
            // There is progress: the primary gets as much time for the next request.
            replica.changes = 0;
            catch_up::stop_patience(replica, cx);
        }
        if let (Some(command_id), Some(outcome)) = (command.command_id, outcome) {
            let client = cx.config().client(command_id.client);
            let args = [command.value(), number.into(), client.into(), is_repeated.into()];
            note_if_correct(cx, || Note::new(note::EXECUTES, &args));
            replica.tell(client, Message::Reply { view: replica.view, command_id, outcome });
        }
        if number.is_multiple_of(cx.config().checkpoint_every) {
            checkpoints::take(replica, cx);
        }
    }
}
