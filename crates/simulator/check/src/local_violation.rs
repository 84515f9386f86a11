//! Violations that a few operations show, whatever came before them.
//!
//! A search explains a history from its first line on, so a stretch with many concurrent operations
//! can use up its steps before it comes to a plain violation behind them. Most violations are
//! local: a read returns an old value soon after a newer one was acknowledged. Where a search gives
//! up, short windows of the history are therefore searched alone. If a window has no order whatever
//! the value before it was, the history has none.

use crate::history::KeyHistory;
use crate::operation::{Completion, Invocation, Operation, PrefixOperation};
use crate::search::{SearchOutcome, search};
use crate::step_budget::StepBudget;
use crate::timeline::Timeline;
use crate::value_interner::{ValueId, ValueInterner};
use std::collections::BTreeSet;

/// How many operations are called in a window.
const WINDOW_OPERATIONS: usize = 32;

/// How many steps a window may take for each value that may have been there before it.
const WINDOW_STEPS: u64 = 4_096;

/// A prefix of at most `lines` lines that is wrong, by its length in lines. Texts that are appended
/// to are not looked at: too many texts may have been there before a window.
pub(crate) fn local_violation(
    part: &KeyHistory,
    lines: u32,
    steps: &mut StepBudget<'_>,
) -> Option<u32> {
    if part.has_appends {
        return None;
    }
    let count = part.operations.partition_point(|operation| operation.called <= lines);
    let operations = &part.operations[..count];
    // Operations called before the window that may take effect in it, or have done so before.
    let mut pending: Vec<Operation> = Vec::new();
    // Until this line an operation is open that takes effect; no window begins before its end.
    let mut busy_until = 0;
    for (first, operation) in operations.iter().enumerate() {
        if steps.left() == 0 {
            return None;
        }
        let completion = operation.completion.filter(|(line, _)| *line <= lines);
        if busy_until < operation.called {
            pending.retain(|earlier| {
                earlier.completion.is_none_or(|(line, _)| line > operation.called)
            });
            let after = (first + WINDOW_OPERATIONS).min(count);
            let last_line = operations.get(after).map_or(lines, |next| next.called - 1);
            let window = &operations[first..after];
            if !has_order(&pending, window, last_line, steps) {
                let mut ends: Vec<u32> =
                    window.iter().filter_map(|operation| Some(operation.completion?.0)).collect();
                ends.sort_unstable();
                let mut ends = ends.into_iter().take_while(|line| *line < last_line);
                let shorter = ends.find(|line| !has_order(&pending, window, *line, steps));
                return Some(shorter.unwrap_or(last_line));
            }
        }
        match (operation.call, completion) {
            (Invocation::Read, _) => {}
            (_, Some((line, Completion::Done))) => busy_until = busy_until.max(line),
            _ => pending.push(*operation),
        }
    }
    None
}

/// Whether the first `lines` lines have an order in a window, after some value. `true` also if that
/// is not known.
fn has_order(
    pending: &[Operation],
    window: &[Operation],
    lines: u32,
    steps: &mut StepBudget<'_>,
) -> bool {
    let known = |operation: &Operation| operation.known_after(lines);
    let pending = pending.iter().filter_map(known);
    let pending = pending.filter(|known| known.returned.is_none() && !known.action.is_read_only());
    let mut known: Vec<PrefixOperation> = pending.chain(window.iter().filter_map(known)).collect();
    let found: BTreeSet<ValueId> = known.iter().filter_map(|known| known.action.finds()).collect();
    // Values get small numbers, so that the search does not look at those of the whole history.
    let mut ids: Vec<ValueId> = known.iter().flat_map(|known| known.action.values()).collect();
    ids.sort_unstable();
    ids.dedup();
    let renumber = |value: ValueId| -> ValueId {
        ids.partition_point(|other| *other < value).try_into().expect("a window is short")
    };
    known.iter_mut().for_each(|known| known.action = known.action.map_values(renumber));
    let mut values = ValueInterner::with_opaque(ids.len() + 1);
    // All values that no operation finds are alike. This one stands for them.
    let other: ValueId = renumber(ValueId::MAX);
    let timeline = Timeline::new(&known);
    let mut before = found.into_iter().map(renumber).chain([other]);
    before.any(|value| {
        steps.charge(known.len() as u64);
        let outcome =
            steps.within(WINDOW_STEPS, |steps| search(&timeline, &mut values, value, steps));
        !matches!(outcome, SearchOutcome::NoOrder { .. } | SearchOutcome::Stuck { .. })
    })
}
