//! The calls one by one, on lanes: how long a caller waited, and what the server did with each.

use super::{CARDS_CALLERS_MAX, Moment, key_phrase, key_tint};
use crate::rpc::Key;
use crate::rpc::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, band, bar, next_crash};
use crate::shared::declare::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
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
    // Only a linear axis shows the waves of many callers, or growing pauses.
    if are_many || config.back_off {
        let whole = calls.first().map_or(Span::ZERO, |it| moment.now.since(it.0));
        let window = whole.0.clamp(config.timeout.0 / 2, WINDOW_TIMEOUTS * config.timeout.0);
        lanes.window = Some(Span(window));
    }
    if are_many {
        lanes.bars = pauses(moment, &calls);
        add_waves(&mut lanes, moment);
        let plain = |it: &PastNote| LaneArrow::sent(it.1, it.0, None, Tint::Hue(1));
        lanes.arrows = calls.iter().map(plain).collect();
        lanes.messages = LaneMessages::Only(&["call"]);
        return lanes;
    }
    lanes.arrows = calls.iter().map(|call| arrow(moment, call)).collect();
    if config.callers == 1 {
        lanes.bars = waits(moment, &calls);
        add_silences(&mut lanes, moment, &calls, &notes);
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
    let (order, attempt, mut tint) = match told.args {
        [order, _, Value::Number(attempt), _] if told.kind == note::CALLS_AGAIN => {
            (order, attempt.saturating_sub(1), Tint::Warning)
        }
        [_, order, ..] => (order, 0, Tint::Hue(1)),
    };
    let mut words =
        Phrase::new(if attempt > 0 { "call-again" } else { "call" }).with("order", order);
    if let (true, Value::Number(order)) = (super::shows_keys(moment.config), order) {
        let [order, attempt] = [order, attempt].map(|it| u32::try_from(it).unwrap_or(0));
        let key = key_phrase(moment.config, Key { order, attempt });
        words = Phrase::new("call-with-key").with_phrase("key", key);
        tint = key_tint(moment.config, Key { order, attempt });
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
        } else if let Some((until, ..)) = retry {
            let words = Phrase::new("times-out").with("waited", until.since(bar.from));
            bar.cell = Cell::new(words, Tint::Warning, false);
        } else if is_late {
            bar.cell = Cell::new(Phrase::new("no-reply"), Tint::Warning, true);
            bar.is_timed = true;
        } else if calls.iter().any(|it| it.0 == bar.from && it.2.kind == note::CALLS) {
            let waited = bar.until.unwrap_or(moment.now).since(bar.from);
            let id = if bar.until.is_some() { "waited" } else { "has-waited" };
            bar.cell.text = Phrase::new(id).with("waited", waited);
        } else if bar.until.is_some() {
            bar.cell.text = Phrase::new("retry");
        }
    }
    bars.extend(pauses);
    bars
}

/// What the only caller cannot know when its timeout ends: whether the server has paid. And the
/// reply that comes before the repeated call has even arrived.
fn add_silences(lanes: &mut Lanes, moment: &Moment<'_>, calls: &[PastNote], notes: &[PastNote]) {
    let config = moment.config;
    lanes.is_to_scale = !config.sabotage.reply_early && !config.sabotage.call_once && !config.keys;
    if config.keys || config.back_off {
        return;
    }
    let replies = arrivals(moment.past, &INFO, ONLY_CALLER, &["reply"]);
    let received = arrivals(moment.past, &INFO, config.server(), &["call"]);
    let silence = |two: &[PastNote]| -> Option<Band> {
        let (first, again) = (two[0], two[1]);
        let order = again.2.args[0];
        if (first.2.kind, again.2.kind) != (note::CALLS, note::CALLS_AGAIN)
            || first.2.args[1] != order
        {
            return None;
        }
        let is_paid =
            |it: &PastNote| it.2.kind == note::PAYS && it.2.args[0] == order && it.0 < again.0;
        let id = if notes.iter().any(is_paid) { "has-paid" } else { "has-not-paid" };
        let arrival = received.iter().find(|it| it.time > again.0).map_or(moment.now, |it| it.time);
        let late = replies.iter().find(|it| (again.0..arrival).contains(&it.time));
        lanes.events.extend(late.map(|it| {
            let words = Phrase::new("late-reply").with("waited", it.time.since(first.0));
            LaneEvent::new(ONLY_CALLER, it.time, Some(words), Tint::Warning)
        }));
        let mut band = band(first.0, Some(again.0), Phrase::new(id));
        band.tint = Tint::Quiet;
        late.is_none().then_some(band)
    };
    lanes.bands = calls.windows(2).filter_map(silence).collect();
    lanes.events.sort_by_key(|event| event.time);
}

/// A dot where each of many callers has its reply, and on the server's lane the size of each wave.
fn add_waves(lanes: &mut Lanes, moment: &Moment<'_>) {
    let (server, gap) = (moment.config.server(), moment.config.timeout.0 / 2);
    lanes.events.retain(|event| event.node != server);
    for caller in (0..moment.config.callers).map(NodeId) {
        let replies = arrivals(moment.past, &INFO, caller, &["reply"]);
        let paid = |time| LaneEvent::new(caller, time, Some(Phrase::new("is-paid")), Tint::Good);
        lanes.events.extend(replies.last().map(|it| paid(it.time)));
    }
    let calls = arrivals(moment.past, &INFO, server, &["call"]);
    for wave in calls.chunk_by(|one, next| next.time.since(one.time).0 < gap) {
        let mut event = LaneEvent::new(server, wave[0].time, None, Tint::Hue(1));
        let words = Phrase::new("wave").with("count", wave.len() as u64);
        event.stamp.push(Cell::new(words, Tint::Hue(1), true));
        lanes.events.push(event);
    }
    lanes.events.sort_by_key(|event| event.time);
}

/// The back-off of the only caller, from its timeout to its next call.
fn pause_bar(from: Time, until: Option<Time>) -> Bar {
    let words = match until {
        Some(until) => Phrase::new("backed-off").with("pause", until.since(from)),
        None => Phrase::new("backs-off"),
    };
    bar(ONLY_CALLER, from, until, Cell::new(words, Tint::Warning, true))
}

/// For each of many callers a bar from a refusal to its next call.
fn pauses(moment: &Moment<'_>, calls: &[PastNote]) -> Vec<Bar> {
    let mut changes: Vec<(Time, NodeId, Option<Cell>)> = Vec::new();
    for caller in (0..moment.config.callers).map(NodeId) {
        for kind in ["refuse", "reply"] {
            let cell =
                (kind == "refuse").then(|| Cell::new(Phrase::new("pauses"), Tint::Warning, false));
            let all = arrivals(moment.past, &INFO, caller, &[kind]);
            changes.extend(all.iter().map(|it| (it.time, caller, cell.clone())));
        }
    }
    changes.extend(calls.iter().map(|it| (it.0, it.1, None)));
    let mut bars = state_bars(changes, moment.past);
    for bar in &mut bars {
        if let Some(until) = bar.until {
            bar.cell.text = Phrase::new("backed-off").with("pause", until.since(bar.from));
        }
    }
    bars
}

/// The key of the last payment, for as long as the server would recognise it.
fn known_keys(moment: &Moment<'_>, payments: &[&PastNote]) -> Vec<Bar> {
    let forgets = moment.config.sabotage.forget_keys;
    let changes = payments.iter().map(|it| {
        let words = Phrase::new(if forgets { "key-in-memory" } else { "key-on-disk" });
        let key = Phrase::new("key").with("order", it.2.args[0]);
        (it.0, it.1, Some(Cell::new(words.with_phrase("key", key), Tint::Hue(1), true)))
    });
    if forgets {
        let gone = Cell::new(Phrase::new("keys-gone"), Tint::Warning, false);
        let restarts = latest(moment.past.notes(&[note::FORGETS_KEYS]));
        let restarts = restarts.iter().map(|it| (it.0, it.1, Some(gone.clone())));
        // The key of a second payment would look as if it had been remembered.
        let is_first = |place: usize| payments[..place].iter().all(|it| it.2 != payments[place].2);
        let firsts =
            changes.enumerate().map(|(place, it)| (it.0, it.1, it.2.filter(|_| is_first(place))));
        return state_bars(firsts.chain(restarts), moment.past);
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
