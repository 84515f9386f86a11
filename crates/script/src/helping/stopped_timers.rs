//! Names the timers that a failing line may be waiting for. They stand still between the lines of
//! a script, and a picture shows only some of them.

use crate::base::wording::list;
use crate::reading::cast::Cast;
use crate::reading::patterns::as_word;
use faultline_sim::{Condition, World};

/// How many kinds of timer are named: those that would run out first.
const KINDS_MAX: usize = 4;

/// The end of the remark about a line that fails in this world.
pub(crate) fn advice(cast: &Cast<'_>, world: &World) -> Option<String> {
    world.has_stopped_timers().then_some(())?;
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
        lines.push(format!("“{name} {id} times out” ({left_ms} ms left)"));
    }
    let lines = list(&lines).replace(") and “", ") or “");
    (!lines.is_empty())
        .then(|| format!("; timers run only during a “wait”, so this may be waiting for {lines}"))
}
