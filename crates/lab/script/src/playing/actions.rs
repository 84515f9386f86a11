//! Turns an action into inputs, unless it cannot happen.

use super::stage::Stage;
use super::{direct, judging};
use crate::base::wording::{list, list_with};
use crate::reading::cast::Who;
use crate::reading::direct::MessageAction;
use crate::reading::patterns::Filled;
use crate::reading::statement::{Action, Fault};
use faultline_kernel::NodeId;
use faultline_sim::{Condition as Health, Input, Party};
use serde_json::Value;

type Inputs = Result<Vec<Input<Value>>, String>;

/// The inputs of an action that happens at one instant.
pub(super) fn inputs_of(stage: &mut Stage<'_>, action: &Action) -> Inputs {
    match action {
        Action::Request { nodes, request, ballot } => {
            let nodes = stage.nodes(nodes)?;
            let mut inputs = ballot_input(stage, &nodes, ballot.as_deref())?;
            let request =
                request.as_ref().map(|request| with_leader(stage, request)).transpose()?;
            for node in nodes {
                // At a time, it is the request of a reader, who can ask any node.
                if !stage.runs_freely {
                    check_health(stage, node, &[Health::Up, Health::Paused])?;
                    let first = ballot.is_none().then(|| stage.ballots.first_of(node)).flatten();
                    inputs.extend(first.map(|number| Input::Ballot { node, number }));
                }
                inputs.push(Input::request(node, request.clone()));
            }
            Ok(inputs)
        }
        Action::TimeOut { nodes, timer, ballot } => {
            let nodes = stage.nodes(nodes)?;
            nodes.iter().try_for_each(|node| check_timer(stage, *node, timer))?;
            let mut inputs = ballot_input(stage, &nodes, ballot.as_deref())?;
            inputs.extend(nodes.into_iter().map(|node| fire(stage, node, timer)));
            Ok(inputs)
        }
        Action::Fault(nodes, fault) => {
            stage.nodes(nodes)?.into_iter().map(|node| fault_input(stage, node, *fault)).collect()
        }
        Action::Partition(sides) => partition(stage, sides),
        Action::Heal => {
            let network = stage.world().network();
            match network.cuts().is_empty() && network.sides().is_empty() && !has_cut_clients(stage)
            {
                true => Err("there is nothing to heal: the network is whole".to_owned()),
                false => Ok(vec![Input::Heal]),
            }
        }
        Action::Links { from, to, is_both_ways, is_cut } => {
            let (from, to) = (stage.nodes(from)?, stage.nodes(to)?);
            links(stage, &from, &to, *is_both_ways, *is_cut)
        }
        Action::Direct(action) => direct::inputs(stage, action),
        Action::Deliver(selection) if stage.runs_freely => {
            direct::on_messages(stage, selection, MessageAction::Deliver)
        }
        Action::Deliver(_)
        | Action::ByActor(_)
        | Action::At(..)
        | Action::Wait(_)
        | Action::WaitUntil(_)
        | Action::Rounds(_)
        | Action::Partners { .. } => Ok(Vec::new()),
    }
}

/// Whether the partition that is in force names a client.
fn has_cut_clients(stage: &Stage<'_>) -> bool {
    let done = stage.inputs[..stage.run.inputs_done()].iter().map(|scheduled| &scheduled.input);
    match done.rev().find(|input| matches!(input, Input::Cut { .. } | Input::Heal)) {
        Some(Input::Cut { groups }) => {
            groups.iter().flatten().any(|it| matches!(it, Party::Client(_)))
        }
        _ => false,
    }
}

fn ballot_input(stage: &mut Stage<'_>, nodes: &[NodeId], ballot: Option<&str>) -> Inputs {
    let Some(number) = ballot else { return Ok(Vec::new()) };
    let &[node] = nodes else { return Err("a ballot belongs to one proposer".to_owned()) };
    stage.ballots.give(stage.cast, node, number)?;
    Ok(vec![Input::Ballot { node, number: number.to_owned() }])
}

fn with_leader(stage: &mut Stage<'_>, request: &Filled) -> Result<Value, String> {
    let mut filled = request.clone();
    for key in &request.leader_keys {
        filled.insert(key, stage.nodes(&[Who::Leader])?[0].to_string().into());
    }
    Ok(filled.value)
}

pub(super) fn fire(stage: &Stage<'_>, node: NodeId, timer: &str) -> Input<Value> {
    stage.world().timeout_input(node, timer, None)
}

/// The ids of the timers that a node has set.
fn timers_of<'s>(stage: &'s Stage<'_>, node: NodeId) -> impl Iterator<Item = &'static str> + 's {
    let kinds = stage.cast.about().timers;
    stage.world().armed_timers(node).map(move |timer| kinds[usize::from(timer.kind)].id)
}

pub(super) fn has_timer(stage: &Stage<'_>, node: NodeId, timer: &str) -> bool {
    stage.is_up(node) && timers_of(stage, node).any(|id| id == timer)
}

pub(super) fn check_timer(stage: &Stage<'_>, node: NodeId, timer: &str) -> Result<(), String> {
    check_health(stage, node, &[Health::Up])?;
    if has_timer(stage, node, timer) {
        return Ok(());
    }
    let (name, role) = (stage.cast.name(node), stage.role(&stage.world().node_view(node)));
    let advice = timers_of(stage, node).next().map(|id| format!("; try “{name} {id} times out”"));
    Err(format!("{name} is {role}, and has no {timer} timer running{}", advice.unwrap_or_default()))
}

pub(super) fn check_health(
    stage: &Stage<'_>,
    node: NodeId,
    allowed: &[Health],
) -> Result<(), String> {
    let health = stage.world().condition(node);
    match allowed.contains(&health) {
        true => Ok(()),
        false => Err(format!(
            "{} is {} at this point",
            stage.cast.name(node),
            judging::health_word(health)
        )),
    }
}

pub(super) fn fault_input(
    stage: &Stage<'_>,
    node: NodeId,
    fault: Fault,
) -> Result<Input<Value>, String> {
    let (allowed, input): (&[Health], _) = match fault {
        Fault::Crash => (&[Health::Up, Health::Paused], Input::Crash { node }),
        Fault::Restart => (&[Health::Down], Input::Restart { node }),
        Fault::Pause => (&[Health::Up], Input::Pause { node }),
        Fault::Resume => (&[Health::Paused], Input::Resume { node }),
        Fault::LoseDisk => (&[Health::Down], Input::LoseDisk { node }),
    };
    let advice = if allowed == [Health::Down] { "; crash it first" } else { "" };
    check_health(stage, node, allowed).map(|()| input).map_err(|text| text + advice)
}

fn partition(stage: &mut Stage<'_>, sides: &[Vec<Who>]) -> Inputs {
    let sides = sides.iter().map(|side| stage.nodes(side)).collect::<Result<Vec<_>, _>>()?;
    let all = sides.concat();
    let twice = (0..all.len()).filter(|index| all[..*index].contains(&all[*index]));
    let twice = Vec::from_iter(twice.map(|index| stage.cast.name(all[index])));
    if !twice.is_empty() {
        return Err(list_with(&twice, "is on two sides", "are on two sides"));
    }
    if sides.len() == 1 && all.len() == stage.cast.names.len() {
        return Err("all nodes are on one side; separate the sides with |".to_owned());
    }
    Ok(vec![Input::cut(&sides)])
}

fn links(
    stage: &mut Stage<'_>,
    from: &[NodeId],
    to: &[NodeId],
    both: bool,
    is_cut: bool,
) -> Inputs {
    stage.spend(from.len() * to.len())?;
    let cuts = stage.world().network().cuts();
    let changes = |link: (NodeId, NodeId)| cuts.binary_search(&link).is_ok() != is_cut;
    let mut inputs = Vec::new();
    for (&one, &other) in from.iter().flat_map(|one| to.iter().map(move |other| (one, other))) {
        let is_repeated = both && other < one && from.contains(&other) && to.contains(&one);
        if one == other || is_repeated || !(changes((one, other)) || both && changes((other, one)))
        {
            continue;
        }
        inputs.push(match is_cut {
            true => Input::CutLink { from: one, to: other, both },
            false => Input::HealLink { from: one, to: other, both },
        });
    }
    if inputs.is_empty() {
        let (from, to) = (list(&stage.cast.names_of(from)), list(&stage.cast.names_of(to)));
        let state =
            if is_cut { "still whole" } else { "cut; a partition ends with a plain “heal”" };
        return Err(format!("no link from {from} to {to} is {state}"));
    }
    Ok(inputs)
}
