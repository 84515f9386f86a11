//! The verdict on a whole history, key by key, and the shortest prefix that is already wrong.
//!
//! A history is linearizable exactly if the history of each key is (Herlihy and Wing, theorem 1),
//! so one wrong key decides. The keys therefore take turns: each gets the same number of steps,
//! and those still undecided get more in the next round. A key that is hard to check cannot hide
//! that another one is wrong, and the verdict does not depend on the order of the keys.

use crate::history::{History, KeyHistory};
use crate::local_violation::local_violation;
use crate::narrowed::has_narrow_order;
use crate::operation::PrefixOperation;
use crate::search::{SearchOutcome, search};
use crate::step_budget::StepBudget;
use crate::timeline::Timeline;

/// What a check found.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// There is an order that explains every response.
    Linearizable,
    /// There is none.
    NotLinearizable {
        /// The first so many lines are already wrong.
        lines: u32,
        /// Whether no shorter prefix is wrong. `false` if the steps ran out before that was known.
        shortest: bool,
        /// The key whose history is wrong, as JSON; empty if it has none.
        key: String,
    },
    /// The steps ran out, or the memory, or more operations are open at once than can be checked.
    Unknown,
}

/// A verdict, and what it took.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CheckResult {
    /// The verdict.
    pub verdict: Verdict,
    /// How many times an operation was tried.
    pub steps: u64,
}

/// What is known of one key after some steps.
enum KeyResult {
    Linearizable,
    NotLinearizable { lines: u32, shortest: bool },
    OutOfSteps,
    TooLarge,
}

/// How many steps each key gets in the first round: enough for almost every history.
const FIRST_SHARE: u64 = 1 << 16;

/// How many times more steps each undecided key gets in the next round. A search begins anew then,
/// so the rounds before the last cost about a seventh of it.
const SHARE_GROWTH: u64 = 8;

/// Once a key is wrong, the check ends after as many steps as that took or, if that is more, after
/// these: long enough to find the shortest wrong prefix of most histories, and soon.
const SHORTEST_PREFIX_STEPS: u64 = 1 << 20;

/// Checks a history in at most `steps` steps.
#[must_use]
pub fn check(history: &History, steps: u64) -> CheckResult {
    check_with_progress(history, steps, &mut |_| {})
}

/// Like [`check`], and calls `on_progress` now and then with the number of steps taken.
pub fn check_with_progress(
    history: &History,
    steps: u64,
    on_progress: &mut dyn FnMut(u64),
) -> CheckResult {
    let mut steps = StepBudget::new(steps, on_progress);
    let mut undecided: Vec<(&String, &KeyHistory)> = history.by_key.iter().collect();
    let mut has_too_large = false;
    // Of the other keys it only matters then whether a still shorter prefix of them is wrong.
    let mut wrong: Option<(u32, &String)> = None;
    let mut share = share_of(&steps, undecided.len(), FIRST_SHARE);
    loop {
        undecided.retain(|(key, part)| {
            let lines = wrong.map_or(history.lines(), |(lines, _)| lines);
            match steps.within(share, |steps| check_key(&mut (*part).clone(), lines, steps)) {
                KeyResult::Linearizable => false,
                KeyResult::OutOfSteps => true,
                KeyResult::TooLarge => {
                    has_too_large = true;
                    false
                }
                KeyResult::NotLinearizable { lines, shortest } => {
                    if wrong.is_none() {
                        steps.keep(steps.taken().max(SHORTEST_PREFIX_STEPS));
                    }
                    wrong = Some((lines, key));
                    !shortest
                }
            }
        });
        let next_share = share_of(&steps, undecided.len(), share.saturating_mul(SHARE_GROWTH));
        // With as few steps as before, the same searches would give up at the same places.
        if undecided.is_empty() || next_share <= share {
            break;
        }
        share = next_share;
    }
    let is_settled = undecided.is_empty() && !has_too_large;
    let verdict = match wrong {
        Some((lines, key)) => {
            Verdict::NotLinearizable { lines, shortest: is_settled, key: key.clone() }
        }
        None if is_settled => Verdict::Linearizable,
        None => Verdict::Unknown,
    };
    CheckResult { verdict, steps: steps.taken() }
}

/// How many steps each of `keys` keys gets in a round: `wanted`, or an equal share of all that are
/// left if they would not suffice for another round after that.
fn share_of(steps: &StepBudget<'_>, keys: usize, wanted: u64) -> u64 {
    let equal = steps.left() / keys.max(1) as u64;
    if equal / 2 < wanted { equal } else { wanted }
}

/// Checks the first `lines` lines of one key.
///
/// A search knows in advance how all operations end. So where it fails the history need not be
/// wrong yet: an operation may still be open there that fails later, and until then it may have
/// taken effect. The shortest wrong prefix ends there or at one of the later responses.
fn check_key(part: &mut KeyHistory, lines: u32, steps: &mut StepBudget<'_>) -> KeyResult {
    let mut prefix = lines;
    // No prefix shorter than `low` lines is wrong. One of `high` lines is, once that is known.
    let (mut low, mut high) = (0, None);
    loop {
        let outcome = search_prefix(part, prefix, steps);
        let gave_up = |result| match high {
            Some(lines) => KeyResult::NotLinearizable { lines, shortest: false },
            None => result,
        };
        match outcome {
            SearchOutcome::Order => low = prefix + 1,
            SearchOutcome::NoOrder { line } => (low, high) = (low.max(line), Some(prefix)),
            SearchOutcome::Stuck { line } => high = Some(line),
            SearchOutcome::OutOfSteps => return gave_up(KeyResult::OutOfSteps),
            SearchOutcome::TooLarge => return gave_up(KeyResult::TooLarge),
        }
        let Some(lines) = high else { return KeyResult::Linearizable };
        let responses = responses_between(part, low, lines);
        let next = match outcome {
            SearchOutcome::NoOrder { .. } => responses.first(),
            SearchOutcome::Stuck { .. } => responses.last(),
            _ => responses.get(responses.len() / 2),
        };
        match next {
            Some(line) => prefix = *line,
            None => return KeyResult::NotLinearizable { lines, shortest: true },
        }
    }
}

/// The lines from `low` on and before `high` in which an operation of this key ends.
fn responses_between(part: &KeyHistory, low: u32, high: u32) -> Vec<u32> {
    let ends = part.operations.iter().filter_map(|operation| Some(operation.completion?.0));
    let mut between: Vec<u32> = ends.filter(|line| (low..high).contains(line)).collect();
    between.sort_unstable();
    between
}

/// Looks for an order of the first `lines` lines. Where the outcome is that the search is stuck at
/// a line, the prefix that ends there is wrong.
fn search_prefix(part: &mut KeyHistory, lines: u32, steps: &mut StepBudget<'_>) -> SearchOutcome {
    let mut search_first = |lines: u32, steps: &mut StepBudget<'_>| {
        search(&Timeline::new(&known_after(part, lines)), &mut part.values, part.initial, steps)
    };
    // What the search leaves is for the searches after it.
    let outcome = steps.within(steps.left() - steps.left() / 8, |steps| search_first(lines, steps));
    match outcome {
        SearchOutcome::Stuck { line } => {
            // An operation that is open at that line and fails later may have taken effect there.
            let there = steps.within(0, |steps| search_first(line, steps));
            let is_wrong =
                matches!(there, SearchOutcome::Stuck { .. } | SearchOutcome::NoOrder { .. });
            SearchOutcome::Stuck { line: if is_wrong { line } else { lines } }
        }
        SearchOutcome::OutOfSteps | SearchOutcome::TooLarge => {
            let share = steps.left() / 2;
            let found = steps.within(share, |steps| local_violation(part, lines, steps));
            if let Some(line) = found {
                return SearchOutcome::Stuck { line };
            }
            let known = known_after(part, lines);
            let has_order = has_narrow_order(&known, &mut part.values, part.initial, steps);
            if has_order { SearchOutcome::Order } else { outcome }
        }
        SearchOutcome::Order | SearchOutcome::NoOrder { .. } => outcome,
    }
}

/// The operations as the first `lines` lines tell them.
fn known_after(part: &KeyHistory, lines: u32) -> Vec<PrefixOperation> {
    part.operations.iter().filter_map(|operation| operation.known_after(lines)).collect()
}
