//! What a run has besides its disks: faults, changed rules and changes of membership.

use crate::state::{FAULTS_BEGIN, Presence, cut_off_smaller_sides, node_id};
use crate::texts::{list, text};
use faultline_kernel::{NodeView, StripCell, Unit, Value};
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::{Condition, World};

/// The switches under which the answers hold as they are. Any other changes a rule.
const HARMLESS_SWITCHES: [&str; 7] =
    ["pre_vote", "check_quorum", "joint", "catch_up", "parallel_writes", "skip_no_op", "shared"];

/// Which of the first nodes of a world can be reached, and notes on what that leaves out.
pub(super) fn presences(
    world: &World,
    count: usize,
    is_voter: impl Fn(usize) -> bool,
) -> (Vec<Presence>, Vec<String>) {
    // A node that has not started yet counts as down in the simulator.
    let has_started = world.events() as usize >= world.members().len();
    let presence = |node| match world.condition(node_id(node)) {
        Condition::Down | Condition::Paused if has_started => Presence::Down,
        _ => Presence::Up,
    };
    let mut presences: Vec<Presence> = (0..count).map(presence).collect();
    let running: Vec<usize> = (0..count).filter(|it| presences[*it] == Presence::Up).collect();
    let is_cut = |from: usize, to: usize| world.network().is_cut(node_id(from), node_id(to));
    let neighbours = |node: &usize| -> Vec<usize> {
        running.iter().copied().filter(|it| !is_cut(*node, *it) && !is_cut(*it, *node)).collect()
    };
    let mut sides: Vec<Vec<usize>> = running.iter().map(neighbours).collect();
    let mut notes = Vec::new();
    if sides.iter().any(|side| side.iter().any(|node| neighbours(node) != *side)) {
        let numbers =
            |side: Vec<_>| running.iter().copied().filter(move |it| side.contains(&node_id(*it)));
        sides = world.network().sides().into_iter().map(|side| numbers(side).collect()).collect();
        notes.push(text!("ask-note-cut-links"));
    }
    cut_off_smaller_sides(&mut presences, &sides, is_voter);
    if (0..count).any(|node| world.condition(node_id(node)) == Condition::Paused) {
        notes.push(text!("ask-note-paused"));
    }
    (presences, notes)
}

/// The note on the rules that a scenario changes, if it does.
pub(super) fn changed_rules(scenario: &Scenario) -> Option<String> {
    let knobs = scenario.protocol_knobs().unwrap_or_default().iter();
    let switches =
        knobs.filter(|it| it.unit == Unit::Switch && !HARMLESS_SWITCHES.contains(&it.id));
    let changed =
        switches.filter(|it| scenario.config.get(it.id).is_some_and(|on| *on != it.default));
    let ids: Vec<&str> = changed.map(|knob| knob.id).collect();
    (!ids.is_empty()).then(|| text!("ask-note-changed-rules", switches = list(ids)))
}

/// The note on the disks that a run has lost or damaged so far, if there are any.
pub(super) fn lost_disks(scenario: &Scenario, world: &World) -> Option<String> {
    let mut past = scenario.inputs.iter().filter(|scheduled| scheduled.at <= world.now());
    past.any(|scheduled| destroys_state(&scheduled.input)).then(|| text!("ask-note-lost-disk"))
}

fn destroys_state(input: &Input) -> bool {
    matches!(input, Input::LoseDisk { .. } | Input::Damage { .. })
}

/// Whether a scenario has faults as soon as it starts, and whether it has any later.
pub(super) fn has_faults(scenario: &Scenario) -> (bool, bool) {
    let is_fault = |input: &Input| match *input {
        Input::Crash { .. }
        | Input::CrashSome { .. }
        | Input::Pause { .. }
        | Input::Cut { .. }
        | Input::CutLink { .. } => true,
        _ => destroys_state(input),
    };
    let times = || scenario.inputs.iter().filter(|it| is_fault(&it.input)).map(|it| it.at);
    (times().any(|at| at <= FAULTS_BEGIN), times().any(|at| at > FAULTS_BEGIN))
}

/// How many servers Raft's cluster has, and whether it had others before. Spare ones come last.
///
/// Each server goes by the last configuration in its own log, so the membership is fixed only if
/// all members have the same one, and no other server has any entry.
pub(super) fn members(world: &World, views: &[NodeView]) -> Result<(usize, bool), Error> {
    let is_voter = |view: &&NodeView| {
        !view.marks.iter().any(|it| ["outside", "joins", "leaves", "learns"].contains(&it.id))
    };
    let count = views.iter().take_while(is_voter).count();
    let is_unused = |view: &NodeView| {
        view.fields.iter().any(|it| it.id == "log-length" && it.value == Value::Number(0))
            && view.strip.is_empty()
    };
    let last_configuration = |server| {
        let mut log = world.full_strip(node_id(server)).into_iter().enumerate();
        let (index, StripCell { hue, text, .. }) = log.rfind(|(_, cell)| is_configuration(cell))?;
        Some((index, hue, text.as_str().to_owned()))
    };
    let first = last_configuration(0);
    let all = match count {
        1 => "1".to_owned(),
        2 => "1,2".to_owned(),
        _ => format!("1–{count}"),
    };
    let is_fixed = views[count..].iter().all(is_unused)
        && (1..count).all(|server| last_configuration(server) == first)
        && first.as_ref().is_none_or(|(_, _, members)| *members == all);
    if is_fixed {
        Ok((count, first.is_some()))
    } else {
        Err(Error::new(text!("ask-read-membership")))
    }
}

/// A configuration shows the numbers of its servers, and every other command begins with a letter.
fn is_configuration(cell: &StripCell) -> bool {
    cell.text.as_str().starts_with(|it: char| it.is_ascii_digit())
}
