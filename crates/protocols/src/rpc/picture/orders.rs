//! A row for each order along a true axis: its calls, the pauses between them, and its end.

use super::Moment;
use crate::rpc::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_cards::counted;
use crate::shared::declare::service_lanes::arrivals;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, PastNote, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many orders of a single caller have a row, and how many callers.
const ORDERS: usize = 6;
const CALLERS_MAX: u32 = 10;
/// So many slices of time are in sight.
const SLICES: u64 = 15;
const MICROS_PER_MILLI: u64 = 1_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Calls,
    CallsAgain,
    IsRefused,
    Waits,
    Pauses,
    IsPaid,
}

struct Order {
    caller: NodeId,
    number: Value,
    /// When each call was sent, and when its refusal came.
    calls: Vec<(Time, Option<Time>)>,
    /// When its client had the answer, and whether that was “paid”.
    end: Option<(Time, bool)>,
}

fn orders(moment: &Moment<'_>) -> Vec<Order> {
    let (past, mut orders) = (moment.past, Vec::<Order>::new());
    let (mut requests, crashes) = (latest(past.requests()), past.crashes());
    let callers = (0..moment.config.callers.min(CALLERS_MAX)).map(NodeId);
    let refusals: Vec<_> = callers.map(|it| arrivals(past, &INFO, it, &["refuse"])).collect();
    let calls: Vec<PastNote> = latest(past.notes(&[note::CALLS, note::CALLS_AGAIN]));
    for (time, caller, told) in calls {
        let Some(refusals) = refusals.get(caller.index()) else { continue };
        let call = (time, refusals.iter().find(|it| it.asked == Some(time)).map(|it| it.time));
        if told.kind == note::CALLS {
            let request = requests.iter().position(|it| (it.asked, it.node) == (time, caller));
            let answer = request.and_then(|place| requests.remove(place).answer);
            let end = answer.map(|it| (it.0, INFO.answers[usize::from(it.1)].id == "paid"));
            let crash = crashes.iter().find(|it| it.1 == caller && it.0 >= time);
            let end = end.or(crash.map(|it| (it.0, false)));
            orders.push(Order { caller, number: told.args[1], calls: Vec::from([call]), end });
        } else if let Some(it) =
            orders.iter_mut().rfind(|it| (it.caller, it.number) == (caller, told.args[0]))
        {
            it.calls.push(call);
        }
    }
    orders
}

impl Order {
    /// When the pause after a call begins.
    fn pause(moment: &Moment<'_>, (sent, refused): (Time, Option<Time>)) -> Option<Time> {
        let pauses = moment.config.back_off && !moment.config.sabotage.call_once;
        pauses.then(|| refused.unwrap_or(sent + moment.config.timeout))
    }

    /// What matters most of a slice of time. Among many callers that is the fate of a call.
    fn state(&self, moment: &Moment<'_>, from: Time, until: Time) -> Option<State> {
        let (are_many, slice) = (moment.config.callers > 1, from..until);
        let place = self.calls.iter().rposition(|it| it.0 < until)?;
        let call = self.calls[place];
        // A pause that is shorter than a slice still gets one: that before its call.
        let next = self.calls.get(place + 1).map(|it| it.0);
        let is_last = next.is_some_and(|it| it < until + until.since(from));
        let has_begun = |pause: Time| is_last || pause < until.min(moment.now);
        let end = match self.end {
            Some((_, true)) if are_many => self.calls.last().map(|it| (it.0, true)),
            end => end,
        };
        match end {
            Some((end, true)) if slice.contains(&end) => Some(State::IsPaid),
            Some((end, _)) if end < from => None,
            _ if slice.contains(&call.0) && call.1.is_some() => Some(State::IsRefused),
            _ if slice.contains(&call.0) => {
                Some(if place == 0 { State::Calls } else { State::CallsAgain })
            }
            _ if Self::pause(moment, call).is_some_and(has_begun) => Some(State::Pauses),
            _ => Some(State::Waits),
        }
    }

    fn is_paid_in_pause(&self, moment: &Moment<'_>) -> bool {
        let pause = self.calls.last().and_then(|it| Self::pause(moment, *it));
        self.end.zip(pause).is_some_and(|((end, is_paid), pause)| is_paid && end > pause)
    }

    /// Its last pause: how long it was until the next call, or that the reply has ended it.
    fn result(&self, moment: &Moment<'_>) -> Option<Phrase> {
        match self.calls.as_slice() {
            _ if self.is_paid_in_pause(moment) => Some(Phrase::new("paid-in-pause")),
            [.., before, last] => {
                let millis = last.0.since(Self::pause(moment, *before)?).0 / MICROS_PER_MILLI;
                Some(Phrase::new("paused-for").with("millis", millis))
            }
            _ => None,
        }
    }
}

/// How many of the latest orders of a caller were paid in a pause, which saved a retry.
pub(super) fn saved(moment: &Moment<'_>, caller: NodeId) -> usize {
    orders(moment).iter().filter(|it| it.caller == caller && it.is_paid_in_pause(moment)).count()
}

fn look(state: State, are_many: bool) -> (&'static str, Cell) {
    let (id, tint, filled, sign) = match state {
        State::Calls => ("key-calls", Tint::Hue(1), true, Some(Sign::new("Phone"))),
        State::CallsAgain => ("key-again", Tint::Hue(2), true, Some(Sign::new("Repeat"))),
        State::IsRefused => ("key-refused", Tint::Warning, true, Some(Sign::new("X"))),
        State::Waits => ("waits", Tint::Hue(1), false, None),
        State::Pauses => ("key-pause", Tint::Warning, !are_many, None),
        State::IsPaid => ("is-paid", Tint::Good, true, Some(Sign::new("Check"))),
    };
    let mut cell = Cell::new(Phrase::default(), tint, filled);
    cell.sign = sign;
    (id, cell)
}

/// The last order of each of many callers, or the latest orders of one that have timed out.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let (config, all) = (moment.config, orders(moment));
    let are_many = config.callers > 1;
    let callers = || (0..config.callers.min(CALLERS_MAX)).map(NodeId);
    let is_late =
        |it: &&Order| it.calls[0].0 + config.timeout < it.end.map_or(moment.now, |it| it.0);
    let mut shown: Vec<Option<&Order>> =
        all.iter().rev().filter(is_late).take(ORDERS).map(Some).collect();
    shown.reverse();
    shown.resize(ORDERS, None);
    let name = |it: &Option<&Order>| it.map(|it| Phrase::new("order").with("order", it.number));
    let mut rows: Vec<_> = shown.iter().map(|it| (name(it).unwrap_or_default(), None)).collect();
    rows.push((Phrase::new("all-unpaid"), None));
    if are_many {
        shown = callers().map(|caller| all.iter().rfind(|it| it.caller == caller)).collect();
        rows = callers().map(|it| (Phrase::of(it), Some(it))).collect();
    }
    let slice = Span((config.timeout.0 * if are_many { 12 } else { 5 } / 20).max(2));
    let mut grid = Grid::with_rows(Phrase::new("slices").with("slice", slice), rows);
    // The first calls of many lie in the middle of a slice, so that a wave stays together.
    let first = all
        .first()
        .filter(|_| are_many)
        .map_or(0, |it| it.calls[0].0.0.saturating_sub(slice.0 / 2));
    let last = moment.now.0.saturating_sub(first) / slice.0;
    let states = |number: u64| -> Vec<Option<State>> {
        let from = Time(first + number * slice.0);
        let state = |it: &Option<&Order>| (*it)?.state(moment, from, from + slice);
        shown.iter().map(|it| state(it).filter(|_| number <= last)).collect()
    };
    for number in last.saturating_sub(SLICES - 1)..=last {
        let mut column = column(&states(number), &states(number + 1), are_many);
        if !are_many {
            let time = Time(first + (number + 1) * slice.0).min(moment.now);
            let is_open =
                |it: &&Order| it.calls[0].0 <= time && it.end.is_none_or(|it| it.0 > time);
            let count = Phrase::of(all.iter().filter(is_open).count() as u64);
            column.cells.push(Some(Cell::new(count, Tint::Plain, false)));
        }
        grid.columns.push(column);
    }
    let key: &[State] = match are_many {
        true => &[State::IsPaid, State::IsRefused, State::Pauses],
        false => &[State::Calls, State::Waits, State::Pauses, State::CallsAgain, State::IsPaid],
    };
    let explained = |(id, mut cell): (_, Cell)| {
        cell.text = Phrase::new(id);
        cell
    };
    grid.key = key.iter().map(|it| explained(look(*it, are_many))).collect();
    grid.slots = SLICES as usize;
    let results = shown.iter().map(|it| Vec::from_iter(it.and_then(|it| it.result(moment))));
    grid.results = (!are_many).then(|| (Phrase::default(), results.chain([Vec::new()]).collect()));
    grid
}

/// A slice of time. Among many callers, their calls in it are outlined and counted.
fn column(states: &[Option<State>], next: &[Option<State>], are_many: bool) -> Column {
    let lasts = |it: State| matches!(it, State::Waits | State::Pauses);
    let cell = |(state, next): (&Option<State>, &Option<State>)| {
        let mut cell = look((*state)?, are_many).1;
        cell.joins_next = state == next && state.is_some_and(lasts);
        if *state == Some(State::Pauses) && !cell.joins_next {
            cell.text = Phrase::new("key-pause");
        }
        Some(cell)
    };
    let mut column = Column::new(Phrase::default(), states.iter().zip(next).map(cell).collect());
    let calls = states.iter().flatten().filter(|it| !lasts(**it)).count();
    if are_many && calls > 0 {
        column.quorum = Some(((0..states.len()).collect(), counted("wave", calls)));
        column.quorum_tint = Tint::Hue(1);
    }
    column
}
