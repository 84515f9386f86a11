//! Plays the lines in which the actor comes first, and the work that then needs no `wait`.

use super::actions::{has_timer, inputs_of};
use super::judging::{self, Tense};
use super::stage::{PAUSE, Stage};
use super::traffic::Traffic;
use crate::base::report::Remark;
use crate::base::vocabulary::look_up;
use crate::reading::conditions::Condition;
use crate::reading::statement::{Action, ActorLine};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::Input;
use serde_json::Value;

/// The timer that stands for a node's work on a request.
const WORK: &str = "work";

/// Schedules the timeouts that come before a line.
pub(super) fn prepare(
    stage: &mut Stage<'_>,
    traffic: &mut Traffic<'_>,
    line: &ActorLine,
) -> Result<(), Remark> {
    stage.does_work = true;
    if let (Some(timer), Some(Action::TimeOut { nodes, .. })) =
        (&line.earlier_timer, line.actions.first())
    {
        for node in stage.nodes(nodes).map_err(|text| traffic.error(text))? {
            if has_timer(stage, node, timer) {
                traffic.schedule(stage.now + PAUSE, stage.world().timeout_input(node, timer, None));
            }
        }
    }
    Ok(())
}

/// Checks what has to be true before a line.
pub(super) fn check_start(stage: &mut Stage<'_>, line: &ActorLine) -> Result<(), String> {
    check(stage, &line.before, "this cannot happen here")
}

/// Schedules the inputs of a line.
pub(super) fn start(
    stage: &mut Stage<'_>,
    traffic: &mut Traffic<'_>,
    line: &ActorLine,
) -> Result<(), Remark> {
    check_start(stage, line).map_err(|text| traffic.error(text))?;
    // Two timeouts at one instant would be one.
    for (order, action) in (0..).zip(&line.actions) {
        for input in inputs(stage, line, action).map_err(|text| traffic.error(text))? {
            traffic.schedule(stage.now + PAUSE + Span(order), input);
        }
    }
    Ok(())
}

pub(super) fn inputs(
    stage: &mut Stage<'_>,
    line: &ActorLine,
    action: &Action,
) -> Result<Vec<Input<Value>>, String> {
    match (action, line.asked_role, line.about) {
        (Action::Request { request, .. }, Some(role), _) => {
            let request = request.as_ref().map(|request| request.value.clone());
            Ok(vec![Input::request(node_in_role(stage, role)?, request)])
        }
        (Action::TimeOut { nodes, timer, .. }, _, Some(peer)) => {
            let (peer, nodes) = (stage.nodes(&[peer])?[0], stage.nodes(nodes)?);
            nodes.into_iter().map(|node| timeout_about(stage, node, timer, peer)).collect()
        }
        (Action::TimeOut { nodes, .. }, ..) => {
            let (partners, mut inputs) = (stage.nodes(&line.partners)?, Vec::new());
            for node in stage.nodes(nodes)? {
                let others = partners.iter().filter(|partner| **partner != node);
                inputs.extend(others.map(|&partner| Input::Partner { node, partner }));
            }
            inputs.extend(inputs_of(stage, action)?);
            Ok(inputs)
        }
        _ => inputs_of(stage, action),
    }
}

/// Checks that a line has done what it says.
pub(super) fn check_outcome(stage: &mut Stage<'_>, line: &ActorLine) -> Result<(), String> {
    if let Some(&(node, partner)) = stage.world().given_partners().first() {
        let (node, partner) = (stage.cast.name(node), stage.cast.name(partner));
        let reason = stage.cast.vocabulary.when_not_picked.map(|it| ["; ", it].concat());
        return Err(format!("{node} does not pick {partner} here{}", reason.unwrap_or_default()));
    }
    check(stage, &line.after, "this does not happen here")
}

fn check(stage: &mut Stage<'_>, conditions: &[Condition], refusal: &str) -> Result<(), String> {
    for condition in conditions {
        if let Some(truth) = judging::objection(stage, condition, Tense::SoFar)? {
            return Err(format!("{refusal}: {truth}"));
        }
    }
    Ok(())
}

/// The node in a role. Of several, it is the one with the highest term or view.
fn node_in_role(stage: &Stage<'_>, role: &str) -> Result<NodeId, String> {
    let included = look_up(stage.cast.vocabulary.role_includes, role).unwrap_or_default();
    let shows_it = |node: NodeId| {
        let shown = stage.role(&stage.world().node_view(node));
        shown == role || included.contains(&shown)
    };
    let best = stage.foremost(shows_it).or_else(|| stage.foremost(|it| stage.has_role(it, role)));
    best.ok_or_else(|| format!("no running node is {role} at this point, so none can be asked"))
}

fn timeout_about(
    stage: &Stage<'_>,
    node: NodeId,
    timer: &str,
    peer: NodeId,
) -> Result<Input<Value>, String> {
    let (kinds, mut timers) = (stage.cast.about().timers, stage.world().armed_timers(node));
    if !stage.is_up(node)
        || !timers.any(|it| kinds[usize::from(it.kind)].id == timer && it.about == Some(peer))
    {
        let (node, peer) = (stage.cast.name(node), stage.cast.name(peer));
        return Err(format!("{node} has no {timer} timer running for {peer}"));
    }
    Ok(stage.world().timeout_input(node, timer, Some(peer)))
}

/// The end of the next piece of work, at the time that it was to take.
pub(super) fn next_work(stage: &Stage<'_>) -> Option<(Time, Input<Value>)> {
    let kind = stage.cast.about().timers.iter().position(|timer| timer.id == WORK);
    let kind = kind.filter(|_| stage.does_work)?;
    let work = |node: NodeId| {
        let timer = stage.world().armed_timers(node).find(|it| usize::from(it.kind) == kind)?;
        Some((timer.deadline.max(stage.now + Span(1)), node))
    };
    let (at, node) = stage.cast.nodes().filter(|node| stage.is_up(*node)).filter_map(work).min()?;
    Some((at, stage.world().timeout_input(node, WORK, None)))
}
