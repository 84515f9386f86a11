//! A row for each order along a true axis: what became of its calls, and the pauses between them.

use super::history::{Order, orders_of};
use super::{FIRST_ATTEMPT, Moment, callers};
use crate::shared::presentation::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Figure, Grid, Phrase, Sign, Tint};
use faultline_kernel::{Span, Time};

const ROWS: usize = 8;
/// So many slices of time are in sight, and each is this percentage of the timeout.
const SLICES: u64 = 15;
const SLICE_PERCENT: u64 = 60;

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    IsPaid,
    IsRefused,
    IsUnanswered,
    Waits,
    Pauses,
}

impl State {
    /// What matters most of an order in a slice of time.
    fn of(order: &Order, from: Time, slice: Span, now: Time) -> Option<Self> {
        let place = order.calls.iter().rposition(|call| call.sent < from + slice)?;
        let (call, is_last) = (&order.calls[place], place + 1 == order.calls.len());
        let is_over = (is_last && order.is_paid) || order.end.unwrap_or(now) < from;
        Some(match call.sent >= from {
            true if is_last && order.is_paid => Self::IsPaid,
            true if call.is_refused => Self::IsRefused,
            true => Self::IsUnanswered,
            false if is_over => return None,
            false if call.pause.is_some_and(|pause| pause < now.min(from + slice)) => Self::Pauses,
            false => Self::Waits,
        })
    }

    fn cell(self, has_words: bool) -> Cell {
        let (id, tint, sign) = match self {
            Self::IsPaid => ("call-is-paid", Tint::Good, Some(Sign::new("Check"))),
            Self::IsRefused => ("call-is-refused", Tint::Warning, Some(Sign::new("X"))),
            Self::IsUnanswered => ("no-reply", FIRST_ATTEMPT, Some(Sign::new("Phone"))),
            Self::Waits => ("waits", FIRST_ATTEMPT, None),
            Self::Pauses => ("pause", Tint::Warning, None),
        };
        let words = if has_words { Phrase::new(id) } else { Phrase::default() };
        let mut cell = Cell::new(words, tint, sign.is_some());
        cell.sign = sign;
        cell
    }
}

/// The last order of each caller, or the latest orders of the only one.
pub(super) fn grid(moment: &Moment<'_>) -> Figure {
    let shown = moment.subject.choose(&callers(moment), ROWS);
    let slice = Span((moment.config.timeout.0 * SLICE_PERCENT / 100).max(2));
    let mut grid = Grid::new(Phrase::new("slices").with("slice", slice), &shown);
    let mut orders: Vec<_> = shown.iter().map(|caller| orders_of(moment, *caller).pop()).collect();
    if let [caller] = shown[..] {
        orders = orders_of(moment, caller).into_iter().rev().take(ROWS).rev().map(Some).collect();
        orders.resize_with(ROWS, || None);
        let name = |order: &Order| Phrase::new("order").with("order", order.number);
        grid.rows =
            orders.iter().map(|it| (it.as_ref().map(name).unwrap_or_default(), None)).collect();
    }
    // The first call lies in the middle of a slice, so that a wave of calls stays together.
    let first = orders.iter().flatten().map(|order| order.calls[0].sent).min();
    let start = first.unwrap_or(moment.now) - Span(slice.0 / 2);
    let last = moment.now.since(start).0 / slice.0;
    let states = |number: u64| -> Vec<Option<State>> {
        let from = start + Span(number * slice.0);
        orders.iter().map(|order| State::of(order.as_ref()?, from, slice, moment.now)).collect()
    };
    let numbers = last.saturating_sub(SLICES - 1)..=last;
    grid.columns = numbers.map(|number| column(&states(number), &states(number + 1))).collect();
    grid.slots = SLICES as usize;
    grid.key =
        [State::IsPaid, State::IsRefused, State::IsUnanswered].map(|it| it.cell(true)).into();
    Figure::Grid(grid)
}

/// A slice of time, with a frame around its calls.
fn column(states: &[Option<State>], next: &[Option<State>]) -> Column {
    let lasts = |state: State| matches!(state, State::Waits | State::Pauses);
    let cell = |(state, next): (&Option<State>, &Option<State>)| {
        let state = (*state)?;
        let joins_next = lasts(state) && Some(state) == *next;
        let mut cell = state.cell(lasts(state) && !joins_next);
        cell.joins_next = joins_next;
        Some(cell)
    };
    let mut column = Column::new(Phrase::default(), states.iter().zip(next).map(cell).collect());
    let calls = states.iter().flatten().filter(|state| !lasts(**state)).count();
    column.quorum = (calls > 1).then(|| ((0..states.len()).collect(), counted("wave", calls)));
    column.quorum_tint = FIRST_ATTEMPT;
    column
}
