//! The picture: the orders for which each caller waits, the queue and the payments of the server,
//! and the calls over time: one by one, or as a rate if the server is slow enough to be overloaded.
//! The focus `timeline` has only the calls, `waits` the time that each order was queued,
//! `backlog` the unpaid orders, and `orders` the calls and pauses of each.

mod calls;
mod load;
mod orders;

use super::config::Sabotage;
use super::{Caller, Config, Disk, Key, Node, RemoteCalls, Server};
use crate::shared::declare::service_cards::{cells, counted, dots, last_repeated, log};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{ShortText, Span};

/// With more work for a call, or more callers, the figure is the rate of calls.
const LANES_WORK_MAX: Span = Span::millis(25);
const LANES_CALLERS_MAX: u32 = 12;
/// With more callers, the lanes need the whole stage.
const CARDS_CALLERS_MAX: u32 = 2;
/// Among how many of the last payments a waiting call is recognised as a repeat.
const REPEATS_WITHIN: usize = 64;

type Moment<'a> = Illustrated<'a, RemoteCalls>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let is_busy = config.work > LANES_WORK_MAX || config.callers > LANES_CALLERS_MAX;
    let are_few = config.callers <= CARDS_CALLERS_MAX;
    let (figure, place) = match moment.focus {
        "waits" => (Figure::Bars(load::waits(moment)), FigurePlace::Below(66)),
        "backlog" => (Figure::Chart(load::backlog(moment)), FigurePlace::Below(64)),
        "orders" => {
            let place =
                if config.callers > 1 { FigurePlace::Alone } else { FigurePlace::Below(72) };
            (Figure::Grid(orders::grid(moment)), place)
        }
        "timeline" => {
            let mut lanes = calls::lanes(moment);
            // What the client is told matters where that may be wrong, or never come.
            let Sabotage { reply_early, call_once, .. } = config.sabotage;
            lanes.clients_above = u8::from(config.callers == 1 && (reply_early || call_once));
            (Figure::Lanes(lanes), FigurePlace::Alone)
        }
        _ if is_busy => (Figure::Chart(load::rates(moment)), FigurePlace::Below(58)),
        _ if are_few => (Figure::Lanes(calls::lanes(moment)), FigurePlace::Below(50)),
        _ => (Figure::Lanes(calls::lanes(moment)), FigurePlace::Alone),
    };
    let as_dots = !matches!(figure, Figure::Lanes(_));
    for (member, node, disk) in moment.nodes() {
        let mut card = match node {
            Some(Node::Caller(caller)) => caller_card(config, member.rank, caller, as_dots),
            Some(Node::Server(server)) => server_card(config, server, disk, as_dots),
            None if member.id == config.server() => {
                server_card(config, &Server::default(), disk, as_dots)
            }
            None => caller_card(config, member.rank, &Caller::default(), as_dots),
        };
        if place == FigurePlace::Alone {
            // The lanes show the open orders and the queue, which are the last rows.
            card.rows.pop();
        } else if moment.focus == "backlog" && member.id != config.server() {
            let saved =
                Content::Words(counted("saved", orders::saved(moment, member.id)), Tint::Good);
            let pauses = Row::memory("last-pauses", load::pauses(moment, member.id));
            card.rows = vec![pauses, Row::new(Phrase::new("they-saved"), saved)];
        }
        picture.cards.push(card);
    }
    (picture.figure, picture.figure_place) = (Some(figure), place);
    (picture.has_quiet_clients, picture.has_much_traffic) = (true, as_dots);
    picture.stage_needed =
        Some(if are_few && moment.focus != "orders" { TIMELINE_STAGE } else { [830, 500] });
    picture
}

/// Keys play no part in a reply that comes too early.
fn shows_keys(config: &Config) -> bool {
    config.keys && !config.sabotage.reply_early
}

/// A letter and the number of the order. If each attempt has a key of its own, its letter differs.
fn key_phrase(config: &Config, key: Key) -> Phrase {
    let Key { order, attempt } = key;
    match ('A'..='Z').nth(attempt as usize) {
        _ if !config.sabotage.change_key => Phrase::new("key").with("order", order),
        Some(letter) => Phrase::of(ShortText::format(format_args!("{letter}{order}"))),
        None => Phrase::of(ShortText::format(format_args!("{order}/{attempt}"))),
    }
}

fn key_tint(config: &Config, key: Key) -> Tint {
    Tint::Hue(1 + if config.sabotage.change_key { key.attempt.into() } else { 0 })
}

fn order_cell(order: u32, tint: Tint, filled: bool) -> Cell {
    Cell::new(Phrase::of(order), tint, filled)
}

/// A queue of orders. One that is repeated has the colour of a warning.
fn orders(all: impl ExactSizeIterator<Item = (u32, bool)>, as_dots: bool) -> Content {
    let len = all.len();
    let tint = |is_repeated| if is_repeated { Tint::Warning } else { Tint::Hue(1) };
    match as_dots {
        true => dots(all.map(|it| tint(it.1)), len),
        false => cells(all.map(|it| order_cell(it.0, tint(it.1), false)), len),
    }
}

fn caller_card(config: &Config, rank: u32, caller: &Caller, as_dots: bool) -> Card {
    let number = (config.callers > 1).then_some(rank + 1);
    let mut card = Card::new(Sign::new("Store"), Some(Phrase::new("shop").with("number", number)));
    card.status = match caller.open.values().next() {
        Some(call) if !as_dots => Some(Phrase::new("attempt").with("attempt", call.attempts)),
        Some(_) | None => None,
    };
    let open = caller.open.iter().map(|(order, call)| (*order, call.attempts > 1));
    card.rows = vec![Row::memory("open", orders(open, as_dots))];
    card
}

fn server_card(config: &Config, server: &Server, disk: &Disk, as_dots: bool) -> Card {
    let mut card = Card::new(Sign::new("Landmark"), Some(Phrase::new("bank")));
    let (payments, order) = (&disk.payments, |key: &Key| key.order);
    let mut seen: BTreeSet<u32> = payments.iter().rev().take(REPEATS_WITHIN).map(order).collect();
    let queue = server.queue.iter().map(|call| (call.key.order, !seen.insert(call.key.order)));
    let queue: Vec<_> = queue.collect();
    if as_dots {
        let repeats = queue.iter().filter(|it| it.1).count();
        card.status = Some(counted("queued", queue.len()).with("repeats", repeats as u64));
    } else {
        card.is_filled = last_repeated(payments, order).is_some();
        card.tint = card.is_filled.then_some(Tint::Warning);
        card.status = Some(counted("payments", payments.len()));
        let paid = log(payments, order, |it| order_cell(it.order, Tint::Good, true));
        card.rows.push(Row::disk("paid", paid));
    }
    if shows_keys(config) && !as_dots {
        let key = |key: &Key| Cell::new(key_phrase(config, *key), key_tint(config, *key), true);
        card.rows.push(match config.sabotage.forget_keys {
            true => Row::memory("keys", cells(server.known.iter().map(key), server.known.len())),
            false => Row::disk("keys", log(payments, |it| *it, key)),
        });
    }
    card.rows.push(Row::memory("queue", orders(queue.into_iter(), as_dots)));
    card
}
