//! The search: put operations in order, one response after the other.
//!
//! A *state* of the search says how many responses are passed, which of the open operations have
//! taken effect, and the value. To pass a response its operation must have taken effect; which
//! others must take effect before it is tried only then (Lowe's just-in-time linearization). A
//! state that led to no order is not entered again.
//!
//! Six rules keep the states few, and none loses an order:
//! - An operation that only reads takes effect as soon as it fits: it changes nothing for others.
//! - An operation without a response takes effect only if another operation then sees it.
//! - Of operations without a response that do the same, only the first is tried.
//! - A value that must still be found stays unless it can be set again (see [`Lookahead`]), and a
//!   text that is appended to stays the beginning of what is found next, and last.
//! - A piece that a read must still find is not used up for another text.
//! - A write of which nothing can be found (see `visibility.rs`) takes effect just before the next
//!   put, or at its response.

use crate::fixed_hasher::FixedSet;
use crate::lookahead::Lookahead;
use crate::operation::Transition;
use crate::slot_set::SlotSet;
use crate::step_budget::StepBudget;
use crate::timeline::{SlottedOperation, Timeline};
use crate::value_interner::{PieceId, ValueId, ValueInterner};

/// No operation is open in this slot.
const EMPTY_SLOT: u32 = u32::MAX;

/// How a search ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SearchOutcome {
    /// There is an order.
    Order,
    /// There is none: the response in this line cannot be passed, and all before it can.
    NoOrder { line: u32 },
    /// There is none, because the response in this line fits no order. The search gave up before
    /// it came there, so an earlier response may be wrong too.
    Stuck { line: u32 },
    /// The steps ran out.
    OutOfSteps,
    /// Too many operations are open at once, or the visited states take too much memory.
    TooLarge,
}

/// How many operations of one key may be open at once.
pub(crate) const OPEN_OPERATIONS_MAX: usize = 4_096;

/// How many bytes the visited states may take, roughly.
const VISITED_BYTES_MAX: usize = 512 << 20;

/// Looks for an order that explains every response, from this initial value on.
pub(crate) fn search(
    timeline: &Timeline,
    values: &mut ValueInterner,
    initial: ValueId,
    steps: &mut StepBudget<'_>,
) -> SearchOutcome {
    let lookahead = Lookahead::new(timeline, values, initial);
    let passable = lookahead.passable;
    let outcome = match (timeline.slot_count, passable) {
        (_, 0) => SearchOutcome::Order,
        (0..=64, _) => Search::<1>::new(timeline, values, lookahead).run(initial, steps),
        (65..=256, _) => Search::<4>::new(timeline, values, lookahead).run(initial, steps),
        (257..=1_024, _) => Search::<16>::new(timeline, values, lookahead).run(initial, steps),
        (1_025..=OPEN_OPERATIONS_MAX, _) => {
            Search::<64>::new(timeline, values, lookahead).run(initial, steps)
        }
        _ => SearchOutcome::TooLarge,
    };
    match (outcome, timeline.responses.get(passable)) {
        (SearchOutcome::Order, Some(stuck)) => SearchOutcome::NoOrder { line: stuck.line },
        (SearchOutcome::OutOfSteps | SearchOutcome::TooLarge, Some(stuck)) => {
            SearchOutcome::Stuck { line: stuck.line }
        }
        _ => outcome,
    }
}

/// A state of the search.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct SearchState<const WORDS: usize> {
    /// The response to be passed next, as an index in [`Timeline::responses`].
    response: u32,
    value: ValueId,
    /// The slots of the open operations that have taken effect.
    effective: SlotSet<WORDS>,
}

/// A state, and how many of the ways on from it were tried.
struct Choice<const WORDS: usize> {
    state: SearchState<WORDS>,
    tried: usize,
}

struct Search<'a, const WORDS: usize> {
    timeline: &'a Timeline,
    values: &'a mut ValueInterner,
    lookahead: Lookahead,
    /// The operation in each slot just before the response `reached`.
    open: Vec<u32>,
    reached: u32,
    /// The last response at which the search arrived.
    furthest: u32,
    visited: FixedSet<SearchState<WORDS>>,
    choices: Vec<Choice<WORDS>>,
}

impl<'a, const WORDS: usize> Search<'a, WORDS> {
    fn new(timeline: &'a Timeline, values: &'a mut ValueInterner, lookahead: Lookahead) -> Self {
        Self {
            timeline,
            values,
            lookahead,
            open: vec![EMPTY_SLOT; timeline.slot_count],
            reached: 0,
            furthest: 0,
            visited: FixedSet::default(),
            choices: Vec::new(),
        }
    }

    fn run(mut self, initial: ValueId, steps: &mut StepBudget<'_>) -> SearchOutcome {
        let mut state = SearchState { response: 0, value: initial, effective: SlotSet::EMPTY };
        self.pass_calls(0, &mut state);
        if self.pass_responses(state) {
            return SearchOutcome::Order;
        }
        while let Some(choice) = self.choices.last_mut() {
            if steps.left() == 0 {
                return SearchOutcome::OutOfSteps;
            }
            if self.visited.len() > VISITED_BYTES_MAX / size_of::<SearchState<WORDS>>() {
                return SearchOutcome::TooLarge;
            }
            steps.spend();
            choice.tried += 1;
            let (state, way) = (choice.state, choice.tried - 1);
            self.rewind_to(state.response);
            if way > 2 * self.open.len() {
                self.choices.pop();
            } else if let Some(next) = self.apply_choice(state, way)
                && self.pass_responses(next)
            {
                return SearchOutcome::Order;
            }
        }
        SearchOutcome::NoOrder { line: self.timeline.responses[self.furthest as usize].line }
    }

    /// Passes every response whose operation has taken effect; `true` at the end of the history.
    /// Otherwise there is a choice to be made, unless this state was visited before.
    fn pass_responses(&mut self, mut state: SearchState<WORDS>) -> bool {
        loop {
            let response = self.timeline.responses[state.response as usize];
            let slot = self.timeline.operations[response.operation as usize].slot as usize;
            if !state.effective.contains(slot) {
                break;
            }
            state.effective.remove(slot);
            self.open[slot] = EMPTY_SLOT;
            state.response += 1;
            self.reached = state.response;
            if state.response as usize == self.lookahead.passable {
                return true;
            }
            self.pass_calls(state.response, &mut state);
        }
        self.furthest = self.furthest.max(state.response);
        if self.visited.insert(state) {
            self.choices.push(Choice { state, tried: 0 });
        }
        false
    }

    /// The operations called between a response and the one before.
    fn calls(&self, response: u32) -> std::ops::Range<u32> {
        let called = |place: u32| self.timeline.responses[place as usize].called;
        response.checked_sub(1).map_or(0, called)..called(response)
    }

    /// Opens the operations called before a response. Those that only read take effect if they fit.
    fn pass_calls(&mut self, response: u32, state: &mut SearchState<WORDS>) {
        for number in self.calls(response) {
            let SlottedOperation { action, slot, .. } = self.timeline.operations[number as usize];
            self.open[slot as usize] = number;
            if action.is_read_only() && action.can_follow(state.value) {
                state.effective.insert(slot as usize);
            }
        }
    }

    /// Undoes calls and responses until `response` is the next one again.
    fn rewind_to(&mut self, response: u32) {
        while self.reached > response {
            for number in self.calls(self.reached) {
                let slot = self.timeline.operations[number as usize].slot;
                self.open[slot as usize] = EMPTY_SLOT;
            }
            self.reached -= 1;
            let number = self.timeline.responses[self.reached as usize].operation;
            let slot = self.timeline.operations[number as usize].slot;
            self.open[slot as usize] = number;
        }
    }

    /// The state after one more operation takes effect; `None` if it cannot, or need not be tried.
    ///
    /// The ways on from a state are numbered: first the operation whose response is next, then
    /// those that set the value it needs, then all others.
    fn apply_choice(
        &mut self,
        state: SearchState<WORDS>,
        way: usize,
    ) -> Option<SearchState<WORDS>> {
        let waiting = self.timeline.responses[state.response as usize].operation;
        let needed = self.timeline.operations[waiting as usize].action.finds();
        let slot_count = self.open.len();
        let (number, second) = match way.checked_sub(1) {
            None => (waiting, false),
            Some(slot) if slot < slot_count => (needed.and(Some(self.open[slot]))?, false),
            Some(slot) => (self.open[slot - slot_count], true),
        };
        let is_hidden = self.lookahead.visibility.is_hidden(number);
        if number == EMPTY_SLOT || (way > 0 && (number == waiting || is_hidden)) {
            return None;
        }
        let SlottedOperation { action, slot, answered } = self.timeline.operations[number as usize];
        if state.effective.contains(slot as usize) || !action.can_follow(state.value) {
            return None;
        }
        let value = match action {
            Transition::Finds(_) | Transition::FindsOther(_) => state.value,
            Transition::Sets(value) | Transition::FindsAndSets(_, value) => value,
            Transition::Appends(piece) => self.values.append(state.value, piece),
        };
        if way > 0 && needed.is_some() && second == (needed == Some(value)) {
            return None;
        }
        let mut next = SearchState { value, ..state };
        next.effective.insert(slot as usize);
        if value != state.value && self.loses_needed_value(state.value, &next) {
            return None;
        }
        let seen = self.apply_reads(&mut next);
        if !answered && (!self.is_observable(&next, seen) || self.has_equivalent(number, &state)) {
            return None;
        }
        if value != state.value && self.contradicts_later_read(state.value, &next) {
            return None;
        }
        match action {
            Transition::Appends(piece) if self.wastes_piece(piece, &next) => return None,
            Transition::Sets(_) => self.apply_hidden_writes(&mut next),
            _ => {}
        }
        Some(next)
    }

    /// The open operations that have not taken effect.
    fn waiting(&self, state: &SearchState<WORDS>) -> impl Iterator<Item = u32> + Clone {
        let effective = state.effective;
        let waits = move |(slot, number): &(usize, &u32)| {
            **number != EMPTY_SLOT && !effective.contains(*slot)
        };
        self.open.iter().enumerate().filter(waits).map(|(_, number)| *number)
    }

    /// Whether this operation has yet to take effect.
    fn is_to_come(&self, number: u32, state: &SearchState<WORDS>) -> bool {
        let slot = self.timeline.operations[number as usize].slot as usize;
        number >= self.timeline.responses[state.response as usize].called
            || (self.open[slot] == number && !state.effective.contains(slot))
    }

    /// Lets every open write of which nothing can be found take effect before the latest put.
    fn apply_hidden_writes(&self, state: &mut SearchState<WORDS>) {
        for (slot, number) in self.open.iter().enumerate() {
            if self.lookahead.visibility.is_hidden(*number) {
                state.effective.insert(slot);
            }
        }
    }

    /// Whether a piece that was just appended is missing in a text that must still be found, and no
    /// operation can append it again.
    fn wastes_piece(&self, piece: PieceId, state: &SearchState<WORDS>) -> bool {
        let called = self.timeline.responses[state.response as usize].called;
        let action = |number: u32| self.timeline.operations[number as usize].action;
        let read = self.lookahead.visibility.read_that_needs(piece, called);
        let read = read.filter(|read| self.is_to_come(*read, state));
        read.and_then(|read| action(read).finds()).is_some_and(|found| {
            !self.values.starts_with(found, state.value)
                && !self.waiting(state).any(|other| action(other) == Transition::Appends(piece))
        })
    }

    /// Lets every open operation take effect that only reads and now fits; whether there was one.
    fn apply_reads(&self, state: &mut SearchState<WORDS>) -> bool {
        let mut any = false;
        for (slot, number) in self.open.iter().enumerate() {
            if *number != EMPTY_SLOT && !state.effective.contains(slot) {
                let action = self.timeline.operations[*number as usize].action;
                if action.is_read_only() && action.can_follow(state.value) {
                    state.effective.insert(slot);
                    any = true;
                }
            }
        }
        any
    }

    /// Whether an open operation may see that one without a response just took effect. If not, that
    /// one may as well take effect later or never. Where something is appended, the value it left
    /// may also be the beginning of a text that is found.
    fn is_observable(&self, state: &SearchState<WORDS>, seen: bool) -> bool {
        let has_appends = self.lookahead.has_appends();
        let called = self.timeline.responses[state.response as usize].called;
        let begun = has_appends && self.lookahead.may_be_extended(state.value, self.values, called);
        let builds_on = |(slot, number): (usize, &u32)| {
            *number != EMPTY_SLOT && !state.effective.contains(slot) && {
                let SlottedOperation { action, answered, .. } =
                    self.timeline.operations[*number as usize];
                match action {
                    Transition::Finds(found) | Transition::FindsAndSets(found, _) => {
                        found == state.value
                            || has_appends && self.values.starts_with(found, state.value)
                    }
                    Transition::Appends(_) => answered && begun,
                    Transition::FindsOther(_) | Transition::Sets(_) => false,
                }
            }
        };
        seen || self.open.iter().enumerate().any(builds_on)
    }

    /// Whether a value that was just overwritten must be found once more, though no operation can
    /// set it again.
    fn loses_needed_value(&self, value: ValueId, state: &SearchState<WORDS>) -> bool {
        let called = self.timeline.responses[state.response as usize].called;
        let action = |number: u32| self.timeline.operations[number as usize].action;
        let needs_it = |number: u32| {
            action(number).finds() == Some(value) && self.lookahead.is_required(number)
        };
        !self.lookahead.may_be_set_later(value, called)
            && (self.lookahead.is_found_later(value, called) || self.waiting(state).any(needs_it))
            && !self.waiting(state).any(|number| action(number).sets() == Some(value))
    }

    /// Whether the text, which was `before`, has become one that a later read cannot find, however
    /// it is appended to.
    fn contradicts_later_read(&self, before: ValueId, state: &SearchState<WORDS>) -> bool {
        if !self.lookahead.knows_texts() {
            return false;
        }
        let called = self.timeline.responses[state.response as usize].called;
        let action = |number: u32| self.timeline.operations[number as usize].action;
        let waiting = self.waiting(state);
        let last = self.lookahead.last_read_of(before, self.values);
        let last = last.filter(|read| self.is_to_come(*read, state));
        let hopeless = |read: u32| {
            let Transition::Finds(found) = action(read) else {
                return false;
            };
            let begins = |put: u32| {
                action(put).sets().is_some_and(|value| self.values.starts_with(found, value))
            };
            !self.values.starts_with(found, state.value)
                && !self.lookahead.may_be_put(read, called)
                && !waiting.clone().any(begins)
        };
        waiting.clone().chain(self.lookahead.next_read(called)).chain(last).any(hopeless)
    }

    /// Whether another operation without a response, in an earlier slot, would do the same.
    fn has_equivalent(&self, number: u32, state: &SearchState<WORDS>) -> bool {
        let SlottedOperation { action, slot, .. } = self.timeline.operations[number as usize];
        self.open[..slot as usize].iter().enumerate().any(|(slot, other)| {
            *other != EMPTY_SLOT && !state.effective.contains(slot) && {
                let other = self.timeline.operations[*other as usize];
                !other.answered && other.action == action
            }
        })
    }
}
