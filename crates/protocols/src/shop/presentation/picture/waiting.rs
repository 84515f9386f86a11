//! The customers who have no answer yet, each at its place in the gateway.

use super::{Moment, gateway, orders_at};
use crate::shared::presentation::picture_parts::{show, warn};
use crate::shared::presentation::recent_past::end_of_wait;
use crate::shared::presentation::service_cards::{counted, newest};
use crate::shared::presentation::service_graph::keep_rows_of;
use crate::shared::presentation::service_lanes::next_crash;
use crate::shop::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use crate::shop::protocol_info::note;
use crate::shop::{Request, Step};
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Structure, Tint, Trail,
};
use faultline_kernel::{Span, Time};

/// So many of the latest changes of the open requests are looked at.
const POINTS_MAX: usize = 400;
/// How many workers, and how many places of the queue, are shown.
const PLACES: usize = 5;
/// Payment is slow if an order has waited so long for it.
const SLOW_MIN: Span = Span::millis(100);
const LOOKS: Tint = Tint::Hue(1);
const BUYS: Tint = Tint::Hue(2);

/// Puts the services in two rows above the grid. The orders that wait for Payment are written along
/// the lower row, because they also hold the gateway's workers.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    keep_rows_of(picture, &[]);
    picture.trails.iter_mut().flatten().for_each(|link| link.words = None);
    show(picture, Figure::Grid(grid(moment)), FigurePlace::Below(40));
    picture.structure = Structure::Places(vec![[0, 1], [0, 0], [1, 0], [1, 1], [2, 1], [2, 0]]);
    picture.graph.iter_mut().for_each(|graph| graph.keeps_places = true);
    picture.has_much_traffic = true;
    picture.cards[LOGIN.index()].is_idle = true;
    picture.cards[DATABASE.index()].is_idle = true;
    let charging = orders_at(moment, Step::Charge);
    let Some(&oldest) = charging.first() else { return };
    let reserved = moment.notes(&[note::RESERVES]);
    let reserved = reserved.iter().rfind(|note| note.value("number") == oldest.into());
    let is_slow = reserved.is_some_and(|note| moment.now.since(note.time) >= SLOW_MIN);
    if is_slow {
        warn(&mut picture.cards[PAYMENT.index()], Phrase::new("is-slow"));
        picture.cards[ORDERS.index()].tint = Some(Tint::Warning);
    }
    if is_slow && served(moment).all(|request| request != Request::Look) {
        picture.cards[CATALOGUE.index()].status = Some(Phrase::new("has-no-work"));
    }
    for link in picture.trails.iter_mut().flatten() {
        if [ORDERS, PAYMENT].contains(&link.to) {
            let words = counted("calls-wait", charging.len());
            *link = Trail::arrow(link.from, link.to, BUYS).saying(words);
        }
    }
}

fn served<'a>(moment: &Moment<'a>) -> impl Iterator<Item = Request> + use<'a> {
    gateway(moment).into_iter().flat_map(|it| it.visits.values()).map(|visit| visit.request)
}

/// The requests that wait for a worker, the next one first.
pub(super) fn queued(moment: &Moment<'_>) -> Vec<Cell> {
    let queue = gateway(moment).into_iter().flat_map(|gateway| &gateway.waiting);
    queue.map(|(_, request)| request_cell(*request)).collect()
}

fn request_cell(request: Request) -> Cell {
    match request {
        Request::Look => Cell::new(Phrase::new("look"), LOOKS, true),
        Request::Order | Request::OrderWithoutMoney => Cell::new(Phrase::new("buy"), BUYS, true),
    }
}

/// The first cells. If there are more, the last one counts them.
fn shortened(mut cells: Vec<Cell>) -> Vec<Cell> {
    if cells.len() > PLACES {
        let more = cells.split_off(PLACES - 1).len();
        cells.push(Cell::new(counted("more", more), Tint::Plain, false));
    }
    cells
}

/// The queue of the gateway, with its head next to the workers.
fn grid(moment: &Moment<'_>) -> Grid {
    let rows = vec![(Phrase::default(), Some(GATEWAY))];
    let mut grid = Grid::with_rows(Phrase::new("at-gateway"), rows);
    let queue = shortened(queued(moment));
    for place in (0..PLACES).rev() {
        let heading = if place == 0 { Phrase::new("next") } else { Phrase::default() };
        grid.columns.push(Column::new(heading, vec![queue.get(place).cloned()]));
    }
    let mut workers: Vec<Cell> = served(moment).map(request_cell).collect();
    workers.resize(moment.config.workers, Cell::new(Phrase::new("free"), Tint::Quiet, false));
    for cell in shortened(workers) {
        let mut column = Column::new(Phrase::default(), vec![Some(cell)]);
        column.quorum = Some((vec![0], Phrase::new("worker")));
        column.quorum_tint = Tint::Plain;
        grid.columns.push(column);
    }
    let key = |id, tint| Cell::new(Phrase::new(id), tint, true);
    grid.key = vec![key("needs-payment", BUYS), key("needs-no-payment", LOOKS)];
    grid
}

/// How many requests were open, at the latest times at which that changed.
pub(super) fn open_requests(moment: &Moment<'_>) -> Vec<(Time, u64)> {
    let (mut changes, crashes) = (BTreeMap::from([(Time::ZERO, 0_i64)]), moment.past.crashes());
    for request in moment.past.requests().iter().filter(|request| request.node == GATEWAY) {
        *changes.entry(request.asked).or_default() += 1;
        let ends = [end_of_wait(request), next_crash(&crashes, GATEWAY, request.asked)];
        if let Some(end) = ends.into_iter().flatten().min() {
            *changes.entry(end).or_default() -= 1;
        }
    }
    let (mut points, mut count) = (Vec::new(), 0_u64);
    for (time, change) in changes {
        count = count.saturating_add_signed(change);
        points.push((time, count));
    }
    newest(&points, POINTS_MAX).to_vec()
}
