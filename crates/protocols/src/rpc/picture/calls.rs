//! The calls one by one, on lanes: how long a caller waited, and what the server did with each.

use super::{CARDS_CALLERS_MAX, Moment, key_phrase};
use crate::rpc::Key;
use crate::rpc::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, bar, next_crash};
use crate::shared::declare::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many timeouts a linear axis shows at most.
const WINDOW_TIMEOUTS: u64 = 12;
const ONLY_CALLER: NodeId = NodeId(0);

/// The notes that are dots on the lanes, each with its words and colour.
const EVENTS: [(u8, &str, Tint); 4] = [
    (note::PAYS, "pays", Tint::Good),
    (note::RECOGNISES, "recognises", Tint::Good),
    (note::GIVES_UP, "gives-up", Tint::Warning),
    (note::SKIPS, "skips", Tint::Warning),
];

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (config, past) = (moment.config, moment.past);
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let are_many = config.callers > CARDS_CALLERS_MAX;
    let notes = latest(past.notes(&EVENTS.map(|(kind, ..)| kind)));
    let event = |(place, (time, node, told)): (usize, &PastNote)| {
        let is_same = |it: &PastNote| it.2.kind == note::PAYS && it.2.args[0] == told.args[0];
        let (id, tint) = match EVENTS.iter().find(|it| it.0 == told.kind)? {
            (note::PAYS, ..) if notes[..place].iter().any(is_same) => ("pays-again", Tint::Warning),
            (_, id, tint) => (*id, *tint),
        };
        let words = (!are_many).then(|| Phrase::new(id).with("order", told.args[0]));
        Some(LaneEvent::new(*node, *time, words, tint))
    };
    lanes.events = notes.iter().enumerate().filter_map(event).collect();
    let calls = latest(past.notes(&[note::CALLS, note::CALLS_AGAIN]));
    // Only a linear axis shows the waves of many callers, growing pauses, or a wait without an end.
    if are_many || config.back_off || config.sabotage.call_once {
        let whole = calls.first().map_or(Span::ZERO, |it| moment.now.since(it.0));
        let window = whole.0.clamp(config.timeout.0 / 2, WINDOW_TIMEOUTS * config.timeout.0);
        lanes.window = Some(Span(window));
    }
    if are_many {
        lanes.bars = pauses(moment, &calls);
        let plain = |it: &PastNote| LaneArrow::sent(it.1, it.0, None, Tint::Hue(1));
        lanes.arrows = calls.iter().map(plain).collect();
        lanes.messages = LaneMessages::Only(&["call"]);
        return lanes;
    }
    lanes.arrows = calls.iter().map(|call| arrow(moment, call)).collect();
    if config.callers == 1 {
        lanes.bars = waits(moment, &calls);
    }
    let payments: Vec<_> = notes.iter().filter(|it| it.2.kind == note::PAYS).collect();
    if config.sabotage.reply_early {
        add_unsaved(&mut lanes, moment, &payments);
    } else if config.keys && !config.sabotage.change_key {
        lanes.bars.extend(known_keys(moment, &payments));
    }
    lanes
}

fn arrow(moment: &Moment<'_>, (time, node, told): &PastNote) -> LaneArrow {
    let (order, attempt, tint) = match told.args {
        [order, _, Value::Number(attempt), _] if told.kind == note::CALLS_AGAIN => {
            (order, attempt.saturating_sub(1), Tint::Warning)
        }
        [_, order, ..] => (order, 0, Tint::Hue(1)),
    };
    let mut words = Phrase::new("call").with("order", order);
    if let (true, Value::Number(order)) = (moment.config.keys, order) {
        let [order, attempt] = [order, attempt].map(|it| u32::try_from(it).unwrap_or(0));
        let key = key_phrase(moment.config, Key { order, attempt });
        words = Phrase::new("call-with-key").with_phrase("key", key);
    }
    LaneArrow::sent(*node, *time, Some(words), tint)
}

/// A bar from each call of the only caller to its reply, or to the next call.
fn waits(moment: &Moment<'_>, calls: &[PastNote]) -> Vec<Bar> {
    let waiting = || Some(Cell::new(Phrase::new("waits"), Tint::Hue(1), false));
    let replies =
        arrivals(moment.past, &INFO, ONLY_CALLER, &["reply"]).into_iter().map(|it| it.time);
    let ends =
        replies.chain(latest(moment.past.notes(&[note::GIVES_UP])).into_iter().map(|it| it.0));
    let changes = calls.iter().map(|it| (it.0, ONLY_CALLER, waiting()));
    let mut bars =
        state_bars(changes.chain(ends.map(|time| (time, ONLY_CALLER, None))), moment.past);
    let mut pauses = Vec::new();
    for bar in &mut bars {
        let is_retry = |it: &&PastNote| Some(it.0) == bar.until && it.2.kind == note::CALLS_AGAIN;
        let (retry, timeout) = (calls.iter().find(is_retry), bar.from + moment.config.timeout);
        let is_late = timeout < retry.map_or(bar.until.map_or(moment.now, |_| timeout), |it| it.0);
        if is_late && moment.config.back_off && !moment.config.sabotage.call_once {
            pauses.push(pause_bar(timeout, bar.until));
            bar.until = Some(timeout);
            bar.cell = Cell::new(Phrase::default(), Tint::Hue(1), false);
        } else if let Some((until, ..)) = retry {
            let words = Phrase::new("times-out").with("waited", until.since(bar.from));
            bar.cell = Cell::new(words, Tint::Warning, false);
        } else if let Some(until) = bar.until {
            bar.cell.text = Phrase::of(until.since(bar.from));
        } else if moment.now.since(bar.from) > moment.config.timeout {
            let words = Phrase::new("times-out").with("waited", moment.now.since(bar.from));
            bar.cell = Cell::new(words, Tint::Warning, true);
        }
    }
    bars.extend(pauses);
    bars
}

/// The back-off of the only caller, from its timeout to its next call.
fn pause_bar(from: Time, until: Option<Time>) -> Bar {
    let words = match until {
        Some(until) => Phrase::new("backed-off").with("pause", until.since(from)),
        None => Phrase::new("backs-off"),
    };
    bar(ONLY_CALLER, from, until, Cell::new(words, Tint::Warning, true))
}

/// For each of many callers a bar from a refusal to its next call, and one once it has its reply.
fn pauses(moment: &Moment<'_>, calls: &[PastNote]) -> Vec<Bar> {
    let mut changes: Vec<(Time, NodeId, Option<Cell>)> = Vec::new();
    for caller in (0..moment.config.callers).map(NodeId) {
        for (kind, id, tint) in
            [("refuse", "pauses", Tint::Warning), ("reply", "is-paid", Tint::Good)]
        {
            let cell = Cell::new(Phrase::new(id), tint, kind == "refuse");
            let all = arrivals(moment.past, &INFO, caller, &[kind]);
            changes.extend(all.iter().map(|it| (it.time, caller, Some(cell.clone()))));
        }
    }
    changes.extend(calls.iter().map(|it| (it.0, it.1, None)));
    let mut bars = state_bars(changes, moment.past);
    for bar in bars.iter_mut().filter(|bar| bar.cell.filled) {
        if let Some(until) = bar.until {
            bar.cell.text = Phrase::new("paused").with("pause", until.since(bar.from));
        }
    }
    bars
}

/// The key of the last payment, for as long as the server would recognise it.
fn known_keys(moment: &Moment<'_>, payments: &[&PastNote]) -> Vec<Bar> {
    let forgets = moment.config.sabotage.forget_keys;
    let changes = payments.iter().map(|it| {
        let words = Phrase::new(if forgets { "key-in-memory" } else { "key-on-disk" });
        (it.0, it.1, Some(Cell::new(words.with("key", it.2.args[0]), Tint::Good, !forgets)))
    });
    if forgets {
        return state_bars(changes, moment.past);
    }
    let mut bars = Vec::new();
    changes.for_each(|(time, node, cell)| switch(&mut bars, node, time, cell));
    bars
}

/// The payments that the server has confirmed and that its disk does not have.
fn add_unsaved(lanes: &mut Lanes, moment: &Moment<'_>, payments: &[&PastNote]) {
    let server = moment.config.server();
    let (saved, crashes) = (&moment.storages[server.index()].disk.payments, moment.past.crashes());
    for &&(from, _, told) in payments {
        if !saved.iter().rev().take(2 * payments.len()).any(|key| told.args[0] == key.order.into())
        {
            let until = next_crash(&crashes, server, from);
            let id = if until.is_some() { "was-unsaved" } else { "is-unsaved" };
            lanes.bars.push(bar(
                server,
                from,
                until,
                Cell::new(Phrase::new(id), Tint::Warning, true),
            ));
        }
    }
}
