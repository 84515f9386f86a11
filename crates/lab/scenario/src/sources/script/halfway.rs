//! Finds out whether a reader's moves are the beginning of a solution, also of one that the script
//! does not list: the rest of each listed solution is played after them.

use super::feedback::FailedAttempt;
use super::stored::verdict;
use crate::Input;
use faultline_kernel::{NodeId, Time};
use faultline_script::{GESTURE, Verdict};
use faultline_sim::ScheduledInput;

/// How many runs are played at most for one attempt.
const RUNS_MAX: usize = 32;

/// Inputs with their times.
type Moves = [(Time, Input)];

/// Whether the run goes on between two of these moves.
pub fn has_wait(moves: &Moves) -> bool {
    moves.windows(2).any(|pair| pair[1].0 > pair[0].0 + GESTURE)
}

impl FailedAttempt<'_> {
    /// What is left of each solution after as many moves as the reader has made. A solution that
    /// is only a set of faults is left out: a reader who runs a part of it takes that for enough.
    pub(super) fn remainders(&self) -> Vec<Vec<(Time, Input)>> {
        let mut remainders = Vec::new();
        for solution in self.solutions.iter().filter(|it| it.len() > self.moves.len()) {
            let mut rest = solution.clone();
            for made in self.moves.iter().filter_map(|index| self.scenario.inputs.get(*index)) {
                // A move that the solution does not have takes the place of its next one.
                rest.remove(rest.iter().position(|(_, input)| *input == made.input).unwrap_or(0));
            }
            if has_wait(solution) || count_requests(&rest) > 0 {
                remainders.push(rest);
            }
        }
        remainders
    }

    /// Whether a remainder reaches the goal, as it is or with its requests sent to other nodes.
    pub(super) fn can_be_completed(&self) -> bool {
        let (remainders, mut runs) = (self.remainders(), 0);
        for variant in 0..RUNS_MAX {
            for rest in &remainders {
                if runs < RUNS_MAX && variant < self.nodes.saturating_pow(count_requests(rest)) {
                    runs += 1;
                    if self.is_completed_by(rest, variant) {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Each digit of `variant`, in the base of the number of nodes, moves one request on.
    fn is_completed_by(&self, rest: &Moves, mut variant: usize) -> bool {
        let mut scenario = self.scenario.clone();
        let Some(mut last) = scenario.inputs.last().map(|input| input.at) else { return false };
        let first = rest[0].0;
        for (at, input) in rest {
            let mut input = input.clone();
            if let Input::Request { node, .. } = &mut input {
                *node = NodeId(((node.index() + variant) % self.nodes) as u32);
                variant /= self.nodes;
            }
            last = first.max(self.deadline) + at.since(first);
            scenario.inputs.push(ScheduledInput { at: last, after: None, input });
        }
        matches!(verdict(&scenario, scenario.steps.len() - 1, last), Some(Verdict::Reached(_)))
    }
}

fn count_requests(moves: &Moves) -> u32 {
    moves.iter().filter(|(_, input)| matches!(input, Input::Request { .. })).count() as u32
}
