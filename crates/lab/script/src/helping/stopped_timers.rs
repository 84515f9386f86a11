//! Names the timers that a failing line may be waiting for. They stand still between the lines of
//! a script, and a picture shows only some of them.

use super::trying::{self, NODE_MICROSECONDS_MAX, holds_after_any};
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{list, list_with, quoted};
use crate::reading::Script;
use crate::reading::cast::{Cast, Who};
use crate::reading::conditions::{Claim, Condition as Expectation, NodeTest};
use crate::reading::patterns::as_word;
use crate::reading::statement::Statement;
use faultline_kernel::NodeId;
use faultline_sim::{Condition, Run, World};
use std::collections::VecDeque;
use std::iter;

/// How many kinds of timer are named: those that would run out first.
const KINDS_MAX: usize = 4;
/// How many timers are tried as the next one, how many in a row, and how many rows in all.
const CHOICES_MAX: usize = 6;
const ROW_MAX: usize = 3;
const TRIES_MAX: usize = 16;
/// How many events and looks at nodes these tries may take together.
const WORK_MAX: usize = 40_000;
/// How long the wait is that shows whether any timer helps a line with an error.
const LONG_WAIT_MS: u64 = 2_000;
const OPENING: &str = "; timers run only during a “wait”, so ";

/// A timer of a running node.
#[derive(Clone, Copy)]
struct Timer {
    node: NodeId,
    id: &'static str,
    left_ms: u64,
}

impl Timer {
    /// The line that lets it run out.
    fn line(&self, cast: &Cast<'_>) -> String {
        format!("{} {} times out", as_word(cast.name(self.node)), self.id)
    }

    fn is(&self, other: &Self) -> bool {
        (self.node, self.id) == (other.node, other.id)
    }
}

/// The end of the remark about a line that fails at the end of this run. An expectation gets it
/// only if it holds after some waiting, or else after a timeout of its own node.
pub(crate) fn advice(script: &Script<'_>, remark: &Remark, run: &Run) -> Option<String> {
    run.head().has_stopped_timers().then_some(())?;
    let (cast, text, number) = (&script.cast, &script.text, remark.line);
    let timers = timers(cast, run.head());
    let first_ms = timers.first()?.left_ms;
    let line = script.lines.iter().find(|line| line.number == number)?;
    if let Ok(Statement::Expect(expectation)) = &line.statement
        && !holds_after_any(cast.lab, text, number, waits(cast, first_ms))
    {
        let timeout = own_timeout(cast, expectation)?;
        let helps = holds_after_any(cast.lab, text, number, [timeout.clone()]);
        return helps.then(|| format!("; it holds if “{timeout}” is the line before it"));
    }
    let work = run.log().len() as usize + script.lines.len() * cast.names.len();
    let tries = (WORK_MAX / work.max(1)).min(TRIES_MAX);
    if let Some(row) = helpful_row(script, number, &timers, tries) {
        let name = |Timer { node, id, left_ms }: &Timer| {
            format!("the {id} timer of {} ({left_ms} ms left)", cast.name(*node))
        };
        let names = list_with(&Vec::from_iter(row.iter().map(name)), "stands still", "stand still");
        let lines = list(&Vec::from_iter(row.iter().map(|timer| quoted(&timer.line(cast)))));
        return Some(format!("{OPENING}{names}; add {lines} before this line"));
    }
    if remark.kind == RemarkKind::Error {
        let wait = format!("wait {}ms", LONG_WAIT_MS.min(longest_wait_ms(cast)));
        (tries > 0 && trying::with_actions_before(cast.lab, text, number, &[wait])?.1)
            .then_some(())?;
    }
    Some(guess(cast, &timers))
}

/// The timers of the running nodes, in the order in which they would run out.
fn timers(cast: &Cast<'_>, world: &World) -> Vec<Timer> {
    let running = cast.nodes().filter(|node| world.condition(*node) == Condition::Up);
    let mut all = Vec::from_iter(running.flat_map(|node| {
        world.armed_timers(node).map(move |timer| (timer.deadline, node, timer.kind))
    }));
    all.sort_unstable();
    let timers = all.into_iter().map(|(deadline, node, kind)| Timer {
        node,
        id: cast.about().timers[usize::from(kind)].id,
        left_ms: deadline.since(world.now()).0.div_ceil(1_000),
    });
    timers.collect()
}

/// The fewest timeouts after which a line works. Each of them sets the timer of the next.
fn helpful_row(
    script: &Script<'_>,
    number: usize,
    timers_now: &[Timer],
    tries: usize,
) -> Option<Vec<Timer>> {
    let (cast, text) = (&script.cast, &script.text);
    let line = trying::lines_up_to(text, number).pop()?;
    let is_named = |timer: &&Timer| line.split(' ').any(|word| word == cast.name(timer.node));
    let (named, kinds) = (timers_now.iter().filter(is_named), first_of_each_kind(timers_now));
    let first = distinct(named.chain(&kinds).chain(timers_now), Timer::is, CHOICES_MAX);
    let mut rows = VecDeque::from_iter(first.into_iter().map(|timer| vec![timer]));
    for _ in 0..tries {
        let row = rows.pop_front()?;
        let lines = Vec::from_iter(row.iter().map(|timer| timer.line(cast)));
        let Some((outcome, works)) = trying::with_actions_before(cast.lab, text, number, &lines)
        else {
            continue;
        };
        if works {
            return Some(row);
        }
        if row.len() < ROW_MAX {
            let mut next = timers(cast, trying::run_up_to(cast.lab, &outcome, usize::MAX)?.head());
            next.retain(|timer| !timers_now.iter().chain(&row).any(|known| known.is(timer)));
            rows.extend(first_of_each_kind(&next).iter().map(|it| [&row[..], &[*it]].concat()));
        }
    }
    None
}

fn first_of_each_kind(timers: &[Timer]) -> Vec<Timer> {
    distinct(timers.iter(), |one, other| one.id == other.id, KINDS_MAX)
}

/// The first of these timers, without those that are like an earlier one.
fn distinct<'t>(
    timers: impl Iterator<Item = &'t Timer>,
    are_alike: fn(&Timer, &Timer) -> bool,
    count_max: usize,
) -> Vec<Timer> {
    let mut kept = Vec::new();
    for timer in timers {
        if kept.len() < count_max && !kept.iter().any(|known| are_alike(known, timer)) {
            kept.push(*timer);
        }
    }
    kept
}

/// Names the timers that would run out first, if none of them is known to help.
fn guess(cast: &Cast<'_>, timers: &[Timer]) -> String {
    let line = |timer: &Timer| format!("“{}” ({} ms left)", timer.line(cast), timer.left_ms);
    let lines = list(&Vec::from_iter(first_of_each_kind(timers).iter().map(line)));
    [OPENING, "this may be waiting for ", &lines.replace(") and “", ") or “")].concat()
}

/// The timeout of the only node that an expectation is about, if it asks for the role of that.
fn own_timeout(cast: &Cast<'_>, expectation: &Expectation) -> Option<String> {
    let Claim::Nodes(nodes, NodeTest::Role(_)) = &expectation.claim else { return None };
    let [Who::Node(node)] = nodes[..] else { return None };
    Some(format!("{} times out", as_word(cast.name(node))))
}

/// Waits that reach past the first timer, and then double for as long as a try may last.
fn waits(cast: &Cast<'_>, first_ms: u64) -> impl Iterator<Item = String> {
    let longest_ms = longest_wait_ms(cast);
    let doubled = move |ms: &u64| Some(ms * 2).filter(|ms| *ms <= longest_ms);
    iter::successors(Some(first_ms + 1), doubled).map(|ms| format!("wait {ms}ms"))
}

fn longest_wait_ms(cast: &Cast<'_>) -> u64 {
    NODE_MICROSECONDS_MAX / 1_000 / cast.names.len().max(1) as u64 / 2
}
