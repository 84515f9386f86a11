//! The picture: the orders for which each caller waits, the queue and the payments of the server,
//! and the calls over time: one by one, or as a rate if the server is slow enough to be overloaded.

use super::protocol_info::note;
use super::{Caller, Config, Disk, Key, Node, RemoteCalls, Server};
use crate::shared::declare::service_cards::{cells, counted, dots, last_repeated, log};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Chart, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow,
    LaneEvent, Lanes, PastNote, Phrase, Row, Series, Sign, Tint,
};
use faultline_kernel::{Span, Time, Value};

/// With more work for a call, or more callers, the figure is the rate of calls.
const LANES_WORK_MAX: Span = Span::millis(25);
const LANES_CALLERS_MAX: u32 = 12;
/// With more callers, the lanes need the whole stage.
const CARDS_CALLERS_MAX: u32 = 2;
/// How many timeouts such lanes show.
const WINDOW_TIMEOUTS: u64 = 9;
const EVENTS_MAX: usize = 64;
/// A rate is the number of calls in the second before, in tenths, at so many moments.
const SECOND: Span = Span::seconds(1);
const TENTHS: u64 = 10;
const SAMPLE_EVERY: Span = Span::millis(100);
const SAMPLES: u64 = 40;

/// The notes that are dots on the lanes, each with its words and colour.
const EVENTS: [(u8, &str, Tint); 6] = [
    (note::PAYS, "pays", Tint::Good),
    (note::RECOGNISES, "recognises", Tint::Good),
    (note::CALLS_AGAIN, "retries", Tint::Warning),
    (note::GIVES_UP, "gives-up", Tint::Warning),
    (note::SKIPS, "skips", Tint::Warning),
    (note::FORGETS_KEYS, "forgets", Tint::Warning),
];

pub(super) fn illustrate(moment: &Illustrated<'_, RemoteCalls>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let shows_rates = config.work > LANES_WORK_MAX || config.callers > LANES_CALLERS_MAX;
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match node {
            Some(Node::Caller(caller)) => caller_card(config, member.rank, caller, shows_rates),
            Some(Node::Server(server)) => server_card(moment, server, disk, shows_rates),
            None if member.id == config.server() => {
                server_card(moment, &Server::default(), disk, shows_rates)
            }
            None => caller_card(config, member.rank, &Caller::default(), shows_rates),
        });
    }
    (picture.figure, picture.figure_place) = match config.callers {
        _ if shows_rates => (Some(Figure::Chart(rates(moment))), FigurePlace::Below(50)),
        ..=CARDS_CALLERS_MAX => (Some(Figure::Lanes(lanes(moment))), FigurePlace::Below(50)),
        _ => (Some(Figure::Lanes(lanes(moment))), FigurePlace::Alone),
    };
    picture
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
    card.status = caller.open.first_key_value().map(|(order, call)| {
        Phrase::new("attempt").with("order", *order).with("attempt", call.attempts)
    });
    let open = caller.open.iter().map(|(order, call)| (*order, call.attempts > 1));
    card.rows =
        vec![Row::memory("open", orders(open, as_dots)), Row::memory("retry", Content::Timer)];
    card
}

fn server_card(
    moment: &Illustrated<'_, RemoteCalls>,
    server: &Server,
    disk: &Disk,
    as_dots: bool,
) -> Card {
    let mut card = Card::new(Sign::new("Landmark"), Some(Phrase::new("bank")));
    let (payments, order) = (&disk.payments, |key: &Key| key.order);
    let repeated = last_repeated(payments, order);
    card.tint = repeated.map(|_| Tint::Warning);
    card.status = Some(match repeated {
        Some(key) => Phrase::new("has-repeated").with("order", key.order),
        None => counted("payments", payments.len()),
    });
    let mut seen: BTreeSet<u32> = payments.iter().rev().take(EVENTS_MAX).map(order).collect();
    let queue = server.queue.iter().map(|call| (call.key.order, !seen.insert(call.key.order)));
    let queue = Row::memory("queue", orders(queue, as_dots));
    let paid = Row::disk("paid", log(payments, order, |it| order_cell(it.order, Tint::Good, true)));
    card.rows = if as_dots { vec![queue, paid] } else { vec![paid, queue] };
    if moment.config.keys {
        let key = |key: &Key| {
            let text = Phrase::new("key").with("order", key.order).with("attempt", key.attempt);
            Cell::new(text, Tint::Hue(1), false)
        };
        let keys = match moment.config.sabotage.forget_keys {
            true => {
                Row::memory("keys", cells(server.known.iter().rev().map(key), server.known.len()))
            }
            false => Row::disk("keys", cells(payments.iter().rev().map(key), payments.len())),
        };
        card.rows.insert(1, keys);
    }
    if moment.config.deadline.is_some() {
        let skipped = moment.past.notes(&[note::SKIPS]);
        let skipped: Vec<_> = skipped.iter().map(|it| it.2.args[0]).collect();
        let cell = |order: &Value| Cell::new(Phrase::of(*order), Tint::Quiet, false);
        card.rows.push(Row::memory("skipped", log(&skipped, |it| *it, cell)));
    }
    card
}

fn lanes(moment: &Illustrated<'_, RemoteCalls>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let are_many = moment.config.callers > CARDS_CALLERS_MAX;
    let notes = moment.past.notes(&EVENTS.map(|(kind, ..)| kind));
    let notes = &notes[notes.len().saturating_sub(EVENTS_MAX)..];
    let event = |(place, (time, node, told)): (usize, &PastNote)| {
        let is_same = |it: &PastNote| it.2.kind == note::PAYS && it.2.args[0] == told.args[0];
        let (id, tint) = match EVENTS.iter().find(|it| it.0 == told.kind)? {
            (note::PAYS, ..) if notes[..place].iter().any(is_same) => ("pays-again", Tint::Warning),
            (_, id, tint) => (*id, *tint),
        };
        let has_words = !are_many || told.kind != note::CALLS_AGAIN;
        let words = has_words.then(|| Phrase::new(id).with("order", told.args[0]));
        Some(LaneEvent::new(*node, *time, words, tint))
    };
    // Many callers come in waves, which only a linear axis shows.
    lanes.window = are_many.then_some(Span(WINDOW_TIMEOUTS * moment.config.timeout.0));
    lanes.events = notes.iter().enumerate().filter_map(event).collect();
    let calls = moment.past.notes(&[note::CALLS, note::CALLS_AGAIN]);
    let arrow = |(time, node, told): &PastNote| {
        let (order, tint) = match told.kind {
            note::CALLS => (told.args[1], Tint::Hue(1)),
            _ => (told.args[0], Tint::Warning),
        };
        let words = (moment.config.callers == 1).then(|| Phrase::new("call").with("order", order));
        LaneArrow::sent(*node, *time, words, tint)
    };
    lanes.arrows = calls[calls.len().saturating_sub(EVENTS_MAX)..].iter().map(arrow).collect();
    lanes
}

/// New orders and all calls in a second, against what the server can do.
fn rates(moment: &Illustrated<'_, RemoteCalls>) -> Chart {
    let last = moment.now.0 / SAMPLE_EVERY.0;
    let curve = |id, tint, kinds: &[u8]| {
        let notes = moment.past.notes(kinds);
        let until = |time: Time| notes.partition_point(|it| it.0 <= time) as u64;
        let point = |sample: u64| {
            let time = Time(sample * SAMPLE_EVERY.0);
            let earlier = time.0.checked_sub(SECOND.0).map_or(0, |begin| until(Time(begin)));
            (time, (until(time) - earlier) * TENTHS)
        };
        let points = (last.saturating_sub(SAMPLES)..=last).map(point).collect();
        let mut series = Series::steps(Some(Phrase::new(id)), tint, points);
        series.is_joined = true;
        series
    };
    let calls = curve("all-calls", Tint::Hue(2), &[note::CALLS, note::CALLS_AGAIN]);
    let orders = curve("new-orders", Tint::Hue(1), &[note::CALLS]);
    let mut chart = Chart::new(Phrase::new("rates"), vec![calls, orders]);
    chart.threshold = Some((TENTHS * SECOND.0 / moment.config.work.0, Phrase::new("capacity")));
    (chart.per_unit, chart.window) = (TENTHS, Some(Span(SAMPLES * SAMPLE_EVERY.0)));
    chart
}
