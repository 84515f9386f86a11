//! Names the timers that a failing line may be waiting for. They stand still between the lines of
//! a script, and a picture shows only some of them.

use super::trying::{NODE_MICROSECONDS_MAX, holds_after_any};
use crate::base::wording::list;
use crate::reading::Script;
use crate::reading::cast::{Cast, Who};
use crate::reading::conditions::{Claim, Condition as Expectation, NodeTest};
use crate::reading::patterns::as_word;
use crate::reading::statement::Statement;
use faultline_sim::{Condition, World};
use std::iter;

/// How many kinds of timer are named: those that would run out first.
const KINDS_MAX: usize = 4;
const OPENING: &str = "; timers run only during a “wait”, so this may be waiting for ";

/// The end of the remark about a line that fails in this world. An expectation gets it only if it
/// holds after some waiting, or else after a timeout of its own node.
pub(crate) fn advice(
    script: &Script<'_>,
    text: &str,
    number: usize,
    world: &World,
) -> Option<String> {
    world.has_stopped_timers().then_some(())?;
    let (cast, timers) = (&script.cast, first_timers(&script.cast, world));
    let (_, first_ms) = timers.first()?;
    let line = script.lines.iter().find(|line| line.number == number)?;
    if let Ok(Statement::Expect(expectation)) = &line.statement
        && !holds_after_any(cast.lab, text, number, waits(cast, *first_ms))
    {
        let timeout = own_timeout(cast, expectation)?;
        let helps = holds_after_any(cast.lab, text, number, [timeout.clone()]);
        return helps.then(|| format!("; it holds if “{timeout}” is the line before it"));
    }
    let lines = Vec::from_iter(timers.iter().map(|(line, ms)| format!("“{line}” ({ms} ms left)")));
    Some([OPENING, &list(&lines).replace(") and “", ") or “")].concat())
}

/// For each kind of timer, the line that lets the first one run out, and its milliseconds left.
fn first_timers(cast: &Cast<'_>, world: &World) -> Vec<(String, u64)> {
    let running = cast.nodes().filter(|node| world.condition(*node) == Condition::Up);
    let mut timers = Vec::from_iter(running.flat_map(|node| {
        world.armed_timers(node).map(move |timer| (timer.deadline, node, timer.kind))
    }));
    let mut lines = Vec::new();
    while lines.len() < KINDS_MAX
        && let Some((deadline, node, kind)) = timers.iter().copied().min()
    {
        timers.retain(|(.., other)| *other != kind);
        let (name, id) = (as_word(cast.name(node)), cast.about().timers[usize::from(kind)].id);
        let left_ms = deadline.since(world.now()).0.div_ceil(1_000);
        lines.push((format!("{name} {id} times out"), left_ms));
    }
    lines
}

/// The timeout of the only node that an expectation is about, if it asks for the role of that.
fn own_timeout(cast: &Cast<'_>, expectation: &Expectation) -> Option<String> {
    let Claim::Nodes(nodes, NodeTest::Role(_)) = &expectation.claim else { return None };
    let [Who::Node(node)] = nodes[..] else { return None };
    Some(format!("{} times out", as_word(cast.name(node))))
}

/// Waits that reach past the first timer, and then double for as long as a try may last.
fn waits(cast: &Cast<'_>, first_ms: u64) -> impl Iterator<Item = String> {
    let longest_ms = NODE_MICROSECONDS_MAX / 1_000 / cast.names.len().max(1) as u64 / 2;
    let doubled = move |ms: &u64| Some(ms * 2).filter(|ms| *ms <= longest_ms);
    iter::successors(Some(first_ms + 1), doubled).map(|ms| format!("wait {ms}ms"))
}
