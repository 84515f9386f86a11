//! The customers who have no answer yet: over time, or each at its place in the gateway.

use super::{Moment, request_cell, worker_cells};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::service_cards::counted;
use crate::shop::config::GATEWAY;
use crate::shop::protocol_info::INFO;
use crate::shop::{Gateway, Node};
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::{
    Bar, Cell, Chart, Column, Grid, PastRequest, Phrase, Series, Tint,
};

/// How many points a curve has at most.
const POINTS_MAX: usize = 400;
/// How many workers, and how many places of the queue, are shown.
const PLACES: usize = 5;

/// How many requests of some kinds were open, at the latest times at which that changed.
fn open(moment: &Moment<'_>, is_wanted: &dyn Fn(&PastRequest) -> bool) -> Vec<(Time, u64)> {
    let mut changes = BTreeMap::<Time, i64>::from([(Time::ZERO, 0)]);
    let (requests, crashes) = (moment.past.requests(), moment.past.crashes());
    for request in requests.iter().filter(|it| it.node == GATEWAY && is_wanted(it)) {
        let crash = || crashes.iter().find(|it| it.1 == GATEWAY && it.0 >= request.asked);
        *changes.entry(request.asked).or_default() += 1;
        if let Some(end) = request.answer.map(|it| it.0).or_else(|| crash().map(|it| it.0)) {
            *changes.entry(end).or_default() -= 1;
        }
    }
    let mut count = 0_u64;
    let point = |(time, change)| {
        count = count.saturating_add_signed(change);
        (time, count)
    };
    let mut points: Vec<_> = changes.into_iter().map(point).collect();
    points.split_off(points.len().saturating_sub(POINTS_MAX))
}

/// Those who buy beside those who only look.
pub(super) fn chart(moment: &Moment<'_>) -> Chart {
    let curve = |id, tint, looks: bool| {
        let is_wanted =
            |it: &PastRequest| (INFO.requests[usize::from(it.kind)].id == "look") == looks;
        Series::steps(Some(Phrase::new(id)), tint, open(moment, &is_wanted))
    };
    let series = vec![curve("buyers", Tint::Hue(2), false), curve("lookers", Tint::Hue(1), true)];
    Chart::new(Phrase::new("unanswered"), series)
}

/// The requests that the workers of the gateway have, and those that wait for a worker.
pub(super) fn workers(moment: &Moment<'_>) -> Grid {
    let empty = Gateway::default();
    let memory = &moment.storages[GATEWAY.index()].node;
    let gateway = if let Some(Node::Gateway(it)) = memory { it } else { &empty };
    let mut grid =
        Grid::with_rows(Phrase::new("at-gateway"), vec![(Phrase::default(), Some(GATEWAY))]);
    let served = worker_cells(moment.config, gateway);
    let waiting = gateway.waiting.iter().take(PLACES).map(|it| request_cell(it.1)).collect();
    let mut parts = [(served, moment.config.workers), (waiting, gateway.waiting.len())];
    for (cells, count) in parts.iter_mut().filter(|it| it.1 > PLACES) {
        cells.truncate(PLACES - 1);
        cells.push(Cell::new(counted("more", *count + 1 - PLACES), Tint::Plain, false));
    }
    // The queue stands before the workers, with its head next to them.
    for place in (0..PLACES).rev() {
        let heading = if place == 0 { Phrase::new("in-queue") } else { Phrase::default() };
        grid.columns.push(Column::new(heading, vec![parts[1].0.get(place).cloned()]));
    }
    for cell in &parts[0].0 {
        let mut column = Column::new(Phrase::default(), vec![Some(cell.clone())]);
        (column.quorum, column.quorum_tint) =
            (Some((vec![0], Phrase::new("in-work"))), Tint::Plain);
        grid.columns.push(column);
    }
    let look = |id, tint| Cell::new(Phrase::new(id), tint, true);
    grid.key = vec![look("needs-payment", Tint::Hue(2)), look("needs-no-payment", Tint::Hue(1))];

    grid
}

/// A bar on the lane of the gateway from when it has more requests than workers until one is free.
pub(super) fn bars(moment: &Moment<'_>) -> Vec<Bar> {
    let (mut bars, mut was_full) = (Vec::new(), false);
    for (time, count) in open(moment, &|_| true) {
        let is_full = count + u64::from(was_full) > moment.config.workers as u64;
        if is_full != core::mem::replace(&mut was_full, is_full) {
            let cell = Cell::new(Phrase::new("queues"), Tint::Warning, true);
            switch(&mut bars, GATEWAY, time, is_full.then_some(cell));
        }
    }
    bars
}
