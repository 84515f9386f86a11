//! Orders that keep close to the order of the responses, or of the calls.
//!
//! A server that stalls leaves hundreds of operations open at once, and then carries them out more
//! or less as they came. A search among all their orders can use up its steps. Where it gives up,
//! the history is therefore searched again with shorter operations: calls moved later, or responses
//! earlier. An order of that history is also one of the real history. If there is none, nothing is
//! learned.

use crate::operation::PrefixOperation;
use crate::search::{SearchOutcome, search};
use crate::step_budget::StepBudget;
use crate::timeline::Timeline;
use crate::value_interner::{ValueId, ValueInterner};

/// How many answered operations are left open at once, in the order in which that is tried.
const WIDTHS: [usize; 4] = [4, 8, 16, 32];

/// Shortens operations so that this many of those with a response overlap at most.
type Narrowing = fn(&mut [PrefixOperation], usize);

/// Whether an order is found among those that keep close to the responses or to the calls.
pub(crate) fn has_narrow_order(
    known: &[PrefixOperation],
    values: &mut ValueInterner,
    initial: ValueId,
    steps: &mut StepBudget<'_>,
) -> bool {
    let narrowings: [Narrowing; 2] = [delay_calls, advance_responses];
    let tries = WIDTHS.into_iter().flat_map(|width| narrowings.map(|narrow| (narrow, width)));
    let mut tries_left = (WIDTHS.len() * narrowings.len()) as u64;
    for (narrow, width) in tries {
        let share = steps.left() / tries_left;
        tries_left -= 1;
        if share < known.len() as u64 {
            continue;
        }
        let mut narrowed = known.to_vec();
        narrow(&mut narrowed, width);
        let timeline = Timeline::new(&narrowed);
        let outcome = steps.within(share, |steps| search(&timeline, values, initial, steps));
        if outcome == SearchOutcome::Order {
            return true;
        }
    }
    false
}

/// No operation is called before the response that comes `width` responses before its own.
fn delay_calls(operations: &mut [PrefixOperation], width: usize) {
    let mut responses: Vec<u32> = operations.iter().filter_map(|it| it.returned).collect();
    responses.sort_unstable();
    for operation in operations.iter_mut() {
        let place = operation.returned.map(|own| responses.partition_point(|line| *line < own));
        if let Some(earlier) = place.and_then(|place| place.checked_sub(width)) {
            operation.called = operation.called.max(responses[earlier]);
        }
    }
    operations.sort_by_key(|operation| operation.called);
}

/// No operation ends after the call of the answered one that comes `width` calls after its own.
fn advance_responses(operations: &mut [PrefixOperation], width: usize) {
    let answered = operations.iter().filter(|operation| operation.returned.is_some());
    let later_calls: Vec<u32> = answered.map(|operation| operation.called).skip(width).collect();
    let responses = operations.iter_mut().filter_map(|operation| operation.returned.as_mut());
    responses.zip(later_calls).for_each(|(response, call)| *response = call.min(*response));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::operation::Transition;

    /// Each operation is told from the others by the value that it sets.
    fn overlapping() -> Vec<PrefixOperation> {
        let operation = |number: u32| PrefixOperation {
            action: Transition::Sets(number),
            called: 1 + number,
            returned: (!number.is_multiple_of(5)).then_some(100 + number * 7 % 50),
        };
        (0..50).map(operation).collect()
    }

    #[test]
    fn operations_only_become_shorter_and_few_overlap() {
        for narrow in [delay_calls, advance_responses] {
            let (real, mut narrowed) = (overlapping(), overlapping());
            narrow(&mut narrowed, 4);
            for short in &narrowed {
                let long = real.iter().find(|it| it.action == short.action).expect("it stays");
                assert!(short.called >= long.called && short.returned <= long.returned);
                assert_eq!(short.returned.is_some(), long.returned.is_some());
                assert!(short.returned.is_none_or(|response| short.called < response));
            }
            assert!(narrowed.is_sorted_by_key(|operation| operation.called));
            assert_eq!(Timeline::new(&narrowed).slot_count, 10 + 4, "ten are never answered");
        }
    }
}
