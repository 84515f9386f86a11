//! Lanes with each lease as the lock service sees it and as its holder does.

use super::super::config::{LOCK_SERVICE, STORE, Sabotage};
use super::super::protocol_info::{INFO, note};
use super::super::{Config, Locks, Node};
use super::{View, own_tint, restarts, rulers, store_lane, task, tint};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The kinds of message that are arrows. Of a read, that is the request if its token matters, and
/// else the answer.
fn messages(config: &Config, view: View) -> &'static [&'static str] {
    let shows_tokens = !config.sabotage.ignore_tokens;
    match view {
        _ if config.compare_and_set => &["value", "write", "refused"],
        View::Requests | View::Leases => &["acquire", "taken", "grant", "release"],
        View::All | View::Writes => &["grant", "release", "value", "write", "refused"],
        View::Holders | View::Tokens if shows_tokens => &["grant", "read", "write"],
        View::Holders | View::Tokens => &["grant", "value", "write"],
        View::Clocks => &["grant", "write"],
    }
}

/// If the workers talk to only one node, that stands between two of them, so no arrows cross.
fn nodes(moment: &Illustrated<'_, Locks>, view: View) -> Vec<NodeId> {
    let mut workers = moment.members.iter().map(|member| member.id).filter(|node| *node > STORE);
    let middle = match view {
        _ if moment.config.compare_and_set => STORE,
        View::Requests | View::Leases => LOCK_SERVICE,
        View::All | View::Writes | View::Holders | View::Tokens | View::Clocks => {
            return [LOCK_SERVICE].into_iter().chain(workers).chain([STORE]).collect();
        }
    };
    workers.next().into_iter().chain([middle]).chain(workers).collect()
}

pub(super) fn lanes(moment: &Illustrated<'_, Locks>, view: View) -> Lanes {
    let config = moment.config;
    let mut lanes = Lanes::new(nodes(moment, view));
    (lanes.sets_others_aside, lanes.filled_width) = (true, 30);
    lanes.messages = LaneMessages::Only(messages(config, view));
    let kinds: Vec<u8> = (0..).take(INFO.notes.len()).collect();
    let notes = latest(moment.past.notes(&kinds));
    let has_store = lanes.nodes.contains(&STORE);
    let has_checks = has_store && !config.sabotage.read_without_token;
    // Beside reads and writes, only the requests since the last write are arrows.
    let written = notes.iter().rposition(|it| has_store && it.2.kind == note::STORES);
    for (place, told) in notes.iter().enumerate() {
        let has_asks = !view.is_of_holders() && Some(place) > written;
        match told.1 {
            LOCK_SERVICE => add_of_service(&mut lanes, view, *told, has_asks),
            STORE => {}
            _ if told.2.kind == note::FINDS_LEASE_VALID && !has_checks => {}
            _ if is_in_time(told, &notes[place..]) => {}
            _ => add_of_worker(&mut lanes, config, view, *told, has_asks),
        }
    }
    let crashes = latest(moment.past.crashes());
    let blocked = blocked(&lanes, &notes, &crashes);
    end_bars(&mut lanes, moment, &notes, crashes);
    let both = if config.compare_and_set { "both-work" } else { "two-holders" };
    lanes.bands = overlaps(&lanes.bars, both);
    lanes.bands.extend(blocked);
    if has_store {
        store_lane::add(&mut lanes, moment, view, &notes);
    }
    mark_vain_work(&mut lanes, config, &notes);
    // After an expiry, the space belongs to what follows from it.
    let has_expired = lanes.events.iter().any(|it| it.node == LOCK_SERVICE);
    if matches!(view, View::Leases | View::Holders) && !has_expired {
        plan_expiry(&mut lanes, moment);
    }
    if view == View::Requests {
        restarts::add(&mut lanes, moment, &notes);
    } else if view == View::Clocks {
        rulers::add(&mut lanes, moment, &notes);
    } else if view.is_of_holders() {
        mark_overdue(&mut lanes);
    }
    if view.is_of_holders() {
        lanes.bars.retain(|bar| bar.cell.text.id != Some("waits"));
    }
    let is_sound = config.sabotage == Sabotage::default();
    if (view == View::Leases || view.is_of_holders()) && is_sound {
        // How long leases and pauses last is the subject, so equal times get equal widths.
        let whole = notes.first().map_or(Span(0), |first| moment.now.since(first.0));
        lanes.window = Some(Span(whole.0.clamp(config.lease.0 / 4, 3 * config.lease.0)));
    }
    lanes
}

/// A worker's bar ends without a note when it answers its client, or crashes.
fn end_bars(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Locks>,
    notes: &[PastNote],
    mut ends: Vec<(Time, NodeId)>,
) {
    let requests = latest(moment.past.requests()).into_iter();
    ends.extend(requests.filter_map(|it| Some((it.answer.filter(|it| it.1 == 0)?.0, it.node))));
    if moment.config.compare_and_set {
        // Without a lock there is nothing left to hold once the store has taken the write.
        ends.extend(notes.iter().filter_map(|(time, _, told)| {
            let Value::Node(worker) = told.args[1] else { return None };
            (told.kind == note::STORES).then_some((*time, worker))
        }));
    }
    end_at(&mut lanes.bars, &ends);
    // A client that has given up hears no answer.
    for (member, ..) in moment.nodes().filter(|it| it.0.id > STORE && task(it.1).is_none()) {
        let is_stored =
            |it: &&PastNote| it.2.kind == note::STORES && it.2.args[1] == member.id.into();
        let time = notes.iter().rev().find(is_stored).map_or(moment.now, |it| it.0);
        switch(&mut lanes.bars, member.id, time, None);
    }
}

/// The running lease reaches to its end, if the clock of the lock service has kept pace so far.
fn plan_expiry(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>) {
    let Some(Node::LockService(service)) = &moment.storages[LOCK_SERVICE.index()].node else {
        return;
    };
    let end = moment.now + service.until.since(moment.clocks[LOCK_SERVICE.index()]);
    let is_it = |it: &&mut Bar| {
        (it.node, it.until) == (LOCK_SERVICE, None) && it.from + moment.config.lease == end
    };
    lanes.bars.iter_mut().filter(is_it).for_each(|it| it.until = Some(end));
}

/// From the end of its lease on, a worker only believes that it holds the lock.
fn mark_overdue(lanes: &mut Lanes) {
    let mut overdue = Vec::new();
    for end in lanes.events.iter().filter(|it| it.node == LOCK_SERVICE) {
        let is_held = |it: &&mut Bar| {
            it.cell.text.id == Some("holds")
                && it.from < end.time
                && it.until.is_none_or(|until| until > end.time)
        };
        let is_expiry = end.words.as_ref().is_some_and(|it| it.id != Some("forgets"));
        for bar in lanes.bars.iter_mut().filter(is_held).filter(|_| is_expiry) {
            let cell = Cell::new(Phrase::new("believes"), Tint::Warning, false);
            let mut rest = Bar::new(bar.node, end.time, cell);
            rest.until = bar.until.replace(end.time);
            overdue.push(rest);
        }
    }
    lanes.bars.extend(overdue);
}

/// Work whose compare-and-set has failed is hollow.
fn mark_vain_work(lanes: &mut Lanes, config: &Config, notes: &[PastNote]) {
    for &(time, node, told) in notes {
        if told.kind == note::BEGINS_AGAIN && config.compare_and_set {
            let ended =
                lanes.bars.iter_mut().filter(|it| (it.node, it.until) == (node, Some(time)));
            ended.for_each(|it| it.cell = Cell::new(Phrase::new("wasted"), Tint::Warning, false));
        }
    }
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
        let span = lease.until.map(|until| until.since(time));
        let words = Phrase::new(if span.is_some() { "blocked-for" } else { "blocked" });
        let mut band = Band::new(time, words.with("span", span), Tint::Warning);
        band.until = lease.until;
        let lasts = lease.until.is_none_or(|until| until > time);
        (lasts && grant.2.args[0] == node.into()).then_some(band)
    };
    crashes.iter().filter_map(band).collect()
}

/// With `has_asks`, the first refusal during each lease is an arrow with words.
fn add_of_service(lanes: &mut Lanes, view: View, (time, node, told): PastNote, has_asks: bool) {
    let [first, second, ..] = told.args;
    let began = lanes.bars.iter().rev().find(|bar| bar.node == node).map(|bar| bar.from);
    let warning = |words| LaneEvent::new(node, time, Some(words), Tint::Warning);
    let cell = match told.kind {
        note::GRANTS => {
            let words = Phrase::new(if view.has_tokens() { "grant" } else { "yours" });
            let words = words.with("token", second);
            lanes.arrows.push(LaneArrow::sent(node, time, Some(words), tint(second)).stressed());
            let id = if view == View::Writes { "lent-to" } else { "lease" };
            Some(Cell::new(Phrase::new(id).with("holder", first), tint(second), false))
        }
        note::WAITS_AFTER_RESTART => Some(Cell::new(Phrase::new("may-run"), Tint::Warning, false)),
        note::IS_TAKEN => {
            let is_first = |it: &LaneArrow| it.node != node || Some(it.time) <= began;
            let has_words = has_asks && lanes.arrows.iter().all(is_first);
            let words = has_words.then(|| Phrase::new("sent-taken"));
            let arrow = LaneArrow::sent(node, time, words, Tint::Quiet);
            lanes.arrows.push(if has_words { arrow.stressed() } else { arrow });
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

fn add_of_worker(
    lanes: &mut Lanes,
    config: &Config,
    view: View,
    (time, node, told): PastNote,
    asks: bool,
) {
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
                return lanes.arrows.push(LaneArrow::sent(node, time, None, own_tint(node)));
            }
            let ask =
                LaneArrow::sent(node, time, Some(Phrase::new("sent-acquire")), own_tint(node));
            lanes.arrows.extend(asks.then(|| ask.stressed()));
            Some(waits)
        }
        note::HAS_LOCK => {
            let id = if view.has_tokens() { "holds" } else { "holds-lock" };
            Some(Cell::new(Phrase::new(id).with("token", first), tint(first), true))
        }
        note::WORKS => {
            let held = lanes.bars.iter().rev().find(|it| it.node == node && it.until.is_none());
            let own = held.map_or(own_tint(node), |it| it.cell.tint);
            let words = Some(Phrase::new("has-read").with("value", first));
            lanes.arrows.push(LaneArrow::received(node, time, words, own));
            if !config.compare_and_set {
                return;
            }
            Some(Cell::new(Phrase::new("works").with("value", first), own, true))
        }
        note::FINDS_LEASE_VALID => {
            let Value::Span(left) = first else { return };
            let age = Span(config.usable_lease().0.saturating_sub(left.0));
            let id = if view == View::Clocks { "checks-age" } else { "checks" };
            let words = Some(Phrase::new(id).with("span", age));
            return lanes.events.push(LaneEvent::new(node, time, words, Tint::Plain));
        }
        note::LEASE_IS_OVER => {
            lanes.events.push(event("expires", Tint::Warning));
            None
        }
        note::BEGINS_AGAIN => None,
        _ => return,
    };
    switch(&mut lanes.bars, node, time, cell);
}
