//! Finds the moves of a reader that a line of a solution or a mistake stands for.

use super::selecting::{self, Sending};
use super::stage::Stage;
use super::{actions, actor_lines, reader_moves};
use crate::reading::cast::Who;
use crate::reading::direct::{Direct, MessageAction};
use crate::reading::messages::{Fate, FateKind, Selection};
use crate::reading::statement::{Action, Statement};
use faultline_kernel::NodeId;
use faultline_sim::{FlightView, Input, MessageId, Party};
use serde_json::Value;

/// The moves that a line of a solution stands for.
pub(super) fn gestures(
    stage: &mut Stage<'_>,
    statement: &Statement,
) -> Result<Vec<Input<Value>>, String> {
    let mut inputs = match statement {
        Statement::Fate(Fate { selection, kind: FateKind::Lost }) => {
            on_messages(stage, selection, |message| Input::Drop { message })?
        }
        Statement::Fate(Fate { selection, kind: FateKind::Duplicated }) => {
            on_messages(stage, selection, |message| Input::Duplicate { message })?
        }
        Statement::Action(Action::Deliver(selection)) => {
            on_messages(stage, selection, |message| Input::Deliver { message })?
        }
        Statement::Action(
            Action::Request { ballot: Some(_), .. } | Action::TimeOut { ballot: Some(_), .. },
        ) => return Err("a reader cannot choose a ballot".to_owned()),
        Statement::Action(Action::ByActor(line)) => match &line.actions[..] {
            [action] if line.partners.is_empty() && line.fates.is_empty() => {
                actor_lines::inputs(stage, line, action)?
            }
            _ => Vec::new(),
        },
        Statement::Action(action) => actions::inputs_of(stage, action)?,
        _ => Vec::new(),
    };
    inputs.retain(reader_moves::is_gesture);
    if inputs.is_empty() {
        return Err("no gesture does this; a solution has faults, requests, timeouts, “deliver”, \
                    “is lost”, “is duplicated”, “wait TIME” and “expect”"
            .to_owned());
    }
    Ok(inputs)
}

fn on_messages(
    stage: &Stage<'_>,
    selection: &Selection,
    input: fn(MessageId) -> Input<Value>,
) -> Result<Vec<Input<Value>>, String> {
    let selected = selected(stage, selection);
    let receivers = Vec::from_iter(selected.iter().map(|flight| flight.name.to));
    match selecting::missing(stage, selection, &receivers) {
        Some(missing) => Err(format!("no {missing} is on its way here")),
        None => Ok(selected.iter().map(|flight| input(flight.name)).collect()),
    }
}

fn selected(stage: &Stage<'_>, selection: &Selection) -> Vec<FlightView> {
    let (leader, mut flights) = (stage.leader(), Vec::from_iter(stage.world().flights()));
    flights.sort_unstable_by_key(|flight| flight.sent_by);
    selecting::select(selection, &flights, |it| Sending::of(stage, it, leader))
}

/// Whether a move that is about to be made is one of those that a line stands for. The others need
/// not be possible.
pub(super) fn stands_for(stage: &mut Stage<'_>, line: &Statement, input: &Input<Value>) -> bool {
    if let Some(message) = input.message() {
        return on_message(line).is_some_and(|(selection, meant)| {
            is_of_kind(input, meant)
                && selected(stage, selection).iter().any(|flight| flight.name == message)
        });
    }
    let Statement::Action(action) = line else { return false };
    let mut has = |all: &[Who], node: NodeId| stage.nodes(all).is_ok_and(|it| it.contains(&node));
    match (action, input) {
        (Action::Fault(nodes, fault), _) => {
            let Some(node) = input.node().filter(|node| has(nodes, *node)) else { return false };
            actions::fault_input(stage, node, *fault).is_ok_and(|meant| meant == *input)
        }
        (Action::TimeOut { nodes, timer, .. }, Input::Fire { node, timer: fired, .. }) => {
            timer == fired && has(nodes, *node)
        }
        (
            Action::Links { from: one, to: other, is_cut: true, .. },
            &Input::CutLink { from, to, .. },
        )
        | (
            Action::Links { from: one, to: other, is_cut: false, .. },
            &Input::HealLink { from, to, .. },
        ) => has(one, from) && has(other, to) || has(one, to) && has(other, from),
        (Action::Partition(sides), Input::Cut { groups }) => {
            sides.iter().all(|side| is_side(stage, side, groups))
        }
        _ => gestures(stage, line).is_ok_and(|all| all.contains(input)),
    }
}

/// Whether an input does this to its message. The length of a delay does not count.
fn is_of_kind(input: &Input<Value>, action: MessageAction) -> bool {
    match action {
        MessageAction::Drop => matches!(input, Input::Drop { .. }),
        MessageAction::Duplicate => matches!(input, Input::Duplicate { .. }),
        MessageAction::Deliver => matches!(input, Input::Deliver { .. }),
        MessageAction::Delay(_) => matches!(input, Input::Delay { .. }),
    }
}

fn on_message(line: &Statement) -> Option<(&Selection, MessageAction)> {
    Some(match line {
        Statement::Fate(Fate { selection, kind: FateKind::Lost }) => {
            (selection, MessageAction::Drop)
        }
        Statement::Fate(Fate { selection, kind: FateKind::Duplicated }) => {
            (selection, MessageAction::Duplicate)
        }
        Statement::Action(Action::Deliver(selection)) => (selection, MessageAction::Deliver),
        Statement::Action(Action::Direct(Direct::Messages(selection, it))) => (selection, *it),
        _ => return None,
    })
}

/// Whether exactly these nodes are one side of a partition, which need not list that side.
fn is_side(stage: &mut Stage<'_>, side: &[Who], groups: &[Vec<Party>]) -> bool {
    let group = |node: NodeId| groups.iter().position(|it| it.contains(&Party::Node(node)));
    let side = stage.nodes(side).unwrap_or_default();
    let Some(own) = side.first().copied().map(group) else { return false };
    stage.cast.nodes().all(|node| side.contains(&node) == (group(node) == own))
}
