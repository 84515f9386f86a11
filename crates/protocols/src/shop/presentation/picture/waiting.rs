//! The customers who have no answer yet: over time, or each at its place in the gateway.

use super::{Moment, gateway, orders_at};
use crate::shared::presentation::picture_parts::{show, warn};
use crate::shared::presentation::service_cards::{counted, newest};
use crate::shared::presentation::service_lanes::next_crash;
use crate::shop::config::{CATALOGUE, DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use crate::shop::protocol_info::{INFO, note};
use crate::shop::{Request, Step};
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Chart, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Series, Structure, Tint,
    Trace,
};
use faultline_kernel::{Span, Time};

/// How many points a curve has at most.
const POINTS_MAX: usize = 400;
/// How many workers, and how many places of the queue, are shown.
const PLACES: usize = 5;
/// Payment is slow if an order has waited so long for it.
const SLOW_MIN: Span = Span::millis(100);
const LOOKS: Tint = Tint::Hue(1);
const BUYS: Tint = Tint::Hue(2);

/// Puts the services in two rows above a figure. The orders that wait for Payment are written along
/// the lower row, because they also hold the gateway's workers.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, figure: Figure) {
    show(picture, figure, FigurePlace::Below(40));
    picture.structure = Structure::Places(vec![[0, 1], [0, 0], [1, 0], [1, 1], [2, 1], [2, 0]]);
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
    for link in picture.traces.iter_mut().flatten() {
        if [ORDERS, PAYMENT].contains(&link.to) {
            let words = counted("calls-wait", charging.len());
            *link = Trace::arrow(link.from, link.to, BUYS).saying(words);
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
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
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

/// How many requests with the wanted ids were open, at the latest times at which that changed.
pub(super) fn open_requests(moment: &Moment<'_>, is_wanted: fn(&str) -> bool) -> Vec<(Time, u64)> {
    let (mut changes, crashes) = (BTreeMap::from([(Time::ZERO, 0_i64)]), moment.past.crashes());
    for request in moment.past.requests() {
        if request.node != GATEWAY || !is_wanted(INFO.requests[usize::from(request.kind)].id) {
            continue;
        }
        *changes.entry(request.asked).or_default() += 1;
        let answered = request.answer.map(|(time, ..)| time);
        if let Some(end) = answered.or_else(|| next_crash(&crashes, GATEWAY, request.asked)) {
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

/// Those who buy beside those who only look.
pub(super) fn chart(moment: &Moment<'_>) -> Chart {
    let curve = |id, tint, points| Series::steps(Some(Phrase::new(id)), tint, points);
    let buyers = curve("buyers", BUYS, open_requests(moment, |id| id != "look"));
    let lookers = curve("lookers", LOOKS, open_requests(moment, |id| id == "look"));
    Chart::new(Phrase::new("unanswered"), vec![buyers, lookers])
}
