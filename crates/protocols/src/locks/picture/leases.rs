//! Lanes with each lease as the lock service sees it and as its holder does, and the store's
//! answers.

use super::super::config::{LOCK_SERVICE, STORE};
use super::super::protocol_info::{INFO, note};
use super::super::{Config, Locks, Message};
use super::{task, tint};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many reads and how many writes get their tokens as words: the latest.
const WORDED_MAX: usize = 8;

/// Which messages are arrows, beside the grants and the writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum View {
    All,
    Requests,
    Tokens,
    Writes,
    /// Not even who waits.
    Holders,
}

impl View {
    pub(super) fn of(focus: &str) -> Self {
        match focus {
            "requests" => Self::Requests,
            "tokens" => Self::Tokens,
            "writes" => Self::Writes,
            "holders" => Self::Holders,
            _ => Self::All,
        }
    }

    fn messages(self) -> &'static [&'static str] {
        match self {
            Self::All => &["grant", "release", "read", "value", "write", "refused"],
            Self::Holders => &["grant", "write"],
            Self::Tokens => &["grant", "read", "write"],
            Self::Requests | Self::Writes => &["grant", "release", "write", "refused"],
        }
    }
}

/// Without a lock service the store stands between two workers, so that their arrows do not cross.
fn nodes(moment: &Illustrated<'_, Locks>) -> Vec<NodeId> {
    let mut workers = moment.members.iter().map(|member| member.id).filter(|node| *node > STORE);
    match moment.config.compare_and_set {
        true => workers.next().into_iter().chain([STORE]).chain(workers).collect(),
        false => [LOCK_SERVICE].into_iter().chain(workers).chain([STORE]).collect(),
    }
}

pub(super) fn lanes(moment: &Illustrated<'_, Locks>, view: View) -> Lanes {
    let (config, has_asks) = (moment.config, matches!(view, View::All | View::Requests));
    let mut lanes = Lanes::new(nodes(moment));
    (lanes.sets_others_aside, lanes.filled_width) = (true, 30);
    // A worker that waits asks again and again, which would hide who holds the lock.
    lanes.messages = LaneMessages::Only(view.messages());
    let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
    let notes = latest(moment.past.notes(&kinds));
    for (place, told) in notes.iter().enumerate() {
        match told.1 {
            LOCK_SERVICE => add_of_service(&mut lanes, *told, has_asks),
            STORE => add_of_store(&mut lanes, *told, &notes[..place]),
            _ if is_in_time(told, &notes[place..]) => {}
            _ => add_of_worker(&mut lanes, config, *told, has_asks),
        }
    }
    // A worker's bar ends without a note when it answers its client, or crashes.
    let requests = latest(moment.past.requests()).into_iter();
    let added = requests.filter_map(|it| Some((it.answer.filter(|it| it.1 == 0)?.0, it.node)));
    let crashes = latest(moment.past.crashes());
    let blocked = blocked(&lanes, &notes, &crashes);
    end_at(&mut lanes.bars, &added.chain(crashes).collect::<Vec<_>>());
    if config.compare_and_set {
        // Without a lock there is nothing left to hold once the store has taken the write.
        let writer = |(time, _, told): &PastNote| {
            let Value::Node(worker) = told.args[1] else { return None };
            (told.kind == note::STORES).then_some((*time, worker))
        };
        end_at(&mut lanes.bars, &notes.iter().filter_map(writer).collect::<Vec<_>>());
    }
    // A client that has given up hears no answer.
    for (member, ..) in moment.nodes().filter(|it| it.0.id > STORE && task(it.1).is_none()) {
        let is_stored =
            |it: &&PastNote| it.2.kind == note::STORES && it.2.args[1] == member.id.into();
        let time = notes.iter().rev().find(is_stored).map_or(moment.now, |it| it.0);
        switch(&mut lanes.bars, member.id, time, None);
    }
    let both = if config.compare_and_set { "both-work" } else { "two-holders" };
    lanes.bands = overlaps(&lanes.bars, both);
    lanes.bands.extend(blocked);
    add_words(&mut lanes, moment, view);
    lanes.bars.retain(|bar| view != View::Holders || bar.cell.text.id != Some("waits"));
    if matches!(view, View::Writes | View::Holders) {
        // How long leases and pauses last is the subject, so equal times get equal widths.
        let whole = notes.first().map_or(Span(0), |first| moment.now.since(first.0));
        lanes.window = Some(Span(whole.0.clamp(config.lease.0 / 4, 3 * config.lease.0)));
    }
    lanes
}

/// Whether a worker has checked its lease, and its write is the next that the store has taken.
/// Then the check has made no difference.
fn is_in_time(told: &PastNote, later: &[PastNote]) -> bool {
    let is_next = |it: &&PastNote| it.1 == STORE || it.2.kind == note::LEASE_ENDS;
    let is_own = |it: &PastNote| it.2.kind == note::STORES && it.2.args[1] == told.1.into();
    told.2.kind == note::FINDS_LEASE_VALID && later.iter().find(is_next).is_some_and(is_own)
}

/// The times from the crash of a holder to the end of its lease.
fn blocked(lanes: &Lanes, notes: &[PastNote], crashes: &[(Time, NodeId)]) -> Vec<Band> {
    let band = |&(time, node): &(Time, NodeId)| {
        let grant = notes.iter().rev().find(|it| it.2.kind == note::GRANTS && it.0 <= time)?;
        let lease =
            lanes.bars.iter().find(|bar| (bar.node, bar.from) == (LOCK_SERVICE, grant.0))?;
        let mut band = Band::new(time, Phrase::new("blocked"), Tint::Warning);
        band.until = lease.until;
        let lasts = lease.until.is_none_or(|until| until > time);
        (lasts && grant.2.args[0] == node.into()).then_some(band)
    };
    crashes.iter().filter_map(band).collect()
}

/// With `has_asks`, the first refusal during each lease is an arrow.
fn add_of_service(lanes: &mut Lanes, (time, node, told): PastNote, has_asks: bool) {
    let [first, second, ..] = told.args;
    let began = lanes.bars.iter().rev().find(|bar| bar.node == node).map(|bar| bar.from);
    let warning = |words| LaneEvent::new(node, time, Some(words), Tint::Warning);
    let cell = match told.kind {
        note::GRANTS => {
            let words = Phrase::new("grant").with("token", second);
            lanes.arrows.push(LaneArrow::sent(node, time, Some(words), tint(second)).stressed());
            Some(Cell::new(Phrase::new("lease").with("holder", first), tint(second), false))
        }
        note::WAITS_AFTER_RESTART => Some(Cell::new(Phrase::new("may-run"), Tint::Warning, false)),
        note::IS_TAKEN => {
            let is_first = |it: &LaneArrow| it.node != node || Some(it.time) <= began;
            if has_asks && lanes.arrows.iter().all(is_first) {
                let words = Some(Phrase::new("sent-taken"));
                lanes.arrows.push(LaneArrow::sent(node, time, words, Tint::Quiet).stressed());
            }
            return;
        }
        note::LEASE_ENDS => {
            let words = began.map(|it| Phrase::new("expires-after").with("span", time.since(it)));
            lanes.events.push(warning(words.unwrap_or_else(|| Phrase::new("expires"))));
            None
        }
        note::FORGETS_LEASE => {
            lanes.events.push(warning(Phrase::new("forgets")));
            None
        }
        _ => None,
    };
    switch(&mut lanes.bars, node, time, cell);
}

fn add_of_worker(lanes: &mut Lanes, config: &Config, (time, node, told): PastNote, asks: bool) {
    let (first, waits) = (told.args[0], Cell::new(Phrase::new("waits"), Tint::Quiet, false));
    let event = |id, tint| LaneEvent::new(node, time, Some(Phrase::new(id)), tint);
    let cell = match told.kind {
        note::ASKS_FOR_LOCK => {
            if lanes
                .bars
                .iter()
                .rev()
                .find(|bar| bar.node == node)
                .is_some_and(|it| it.cell == waits)
            {
                return;
            }
            let ask = LaneArrow::sent(node, time, Some(Phrase::new("sent-acquire")), Tint::Plain);
            lanes.arrows.extend(asks.then(|| ask.stressed()));
            Some(waits)
        }
        note::HAS_LOCK => {
            Some(Cell::new(Phrase::new("holds").with("token", first), tint(first), true))
        }
        note::WORKS => {
            let own = if config.compare_and_set { own_tint(node) } else { Tint::Plain };
            lanes.arrows.push(LaneArrow::received(node, time, Some(Phrase::of(first)), own));
            if !config.compare_and_set {
                return;
            }
            Some(Cell::new(Phrase::new("works").with("value", first), own, true))
        }
        note::FINDS_LEASE_VALID => return lanes.events.push(event("checks", Tint::Plain)),
        note::LEASE_IS_OVER => {
            lanes.events.push(event("expires", Tint::Warning));
            None
        }
        note::BEGINS_AGAIN => None,
        _ => return,
    };
    switch(&mut lanes.bars, node, time, cell);
}

/// Without a lock there are no tokens to give a worker its colour.
fn own_tint(worker: NodeId) -> Tint {
    Tint::Hue(worker.0.saturating_sub(STORE.0).into())
}

fn add_of_store(lanes: &mut Lanes, (time, node, told): PastNote, earlier: &[PastNote]) {
    let [first, second, third, _] = told.args;
    let before = earlier.iter().rev().find(|it| it.2.kind == note::STORES);
    let (words, tint) = match told.kind {
        note::STORES if before.is_some_and(|it| it.2.args[0] == first) => {
            (Phrase::new("stores-again").with("value", first), Tint::Warning)
        }
        note::STORES => (Phrase::new("stores").with("value", first), Tint::Good),
        note::REFUSES_TOKEN => {
            (Phrase::new("old-token").with("token", second).with("highest", third), Tint::Warning)
        }
        note::REFUSES_VALUE => (Phrase::new("changed").with("value", third), Tint::Warning),
        _ => return,
    };
    lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
}

/// What a write says, or without a value a read, and its colour.
fn said(config: &Config, from: NodeId, value: Option<u64>, token: u64) -> (Option<Phrase>, Tint) {
    let id = match value {
        None if token == 0 => "sent-read",
        None => "read-with",
        Some(_) if token > 0 => "write-with",
        Some(_) if config.sabotage.ignore_changes => "write",
        Some(_) => "write-if",
    };
    let words = Phrase::new(id).with("token", token).with("value", value);
    let words = words.with("old", value.map(|value| value.saturating_sub(1)));
    (Some(words), if token == 0 { own_tint(from) } else { tint(Value::Number(token)) })
}

/// Reads and writes say on which condition they hold: their token, or the old number.
fn add_words(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, view: View) {
    for id in ["read", "write"] {
        let all = arrived(moment.past, &INFO, STORE, id);
        for arrival in &all[all.len().saturating_sub(WORDED_MAX)..] {
            let fields = moment.past.carried(STORE, arrival.time);
            let (value, token) = (number(&fields, "value"), number(&fields, "token"));
            if value.is_some() == (id == "write") {
                let (words, tint) = said(moment.config, arrival.from, value, token.unwrap_or(0));
                let arrow = LaneArrow::received(STORE, arrival.time, words, tint);
                lanes.arrows.push(arrow.with_peer(arrival.from));
                let is_ignored =
                    moment.config.sabotage.read_without_token && value.is_none() && token > Some(0);
                if is_ignored && view == View::Tokens {
                    let words = Some(Phrase::new("not-noted").with("token", token));
                    let place = lanes.events.partition_point(|it| it.time <= arrival.time);
                    let event = LaneEvent::new(STORE, arrival.time, words, Tint::Warning);
                    lanes.events.insert(place, event);
                }
            }
        }
    }
    let to_store = || moment.in_flight.iter().filter(|it| it.1 == STORE).take(2 * WORDED_MAX);
    for &(from, _, message) in to_store() {
        if let Message::Write { token, value, .. } = *message
            && to_store().filter(|it| it.0 == from).count() == 1
        {
            let (words, tint) = said(moment.config, from, Some(value.into()), token);
            lanes.arrows.push(LaneArrow::in_flight(from, STORE, words, tint));
        }
    }
}
