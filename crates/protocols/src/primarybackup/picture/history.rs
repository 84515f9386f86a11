//! Clients and servers on lanes: what each server has, and how long there was no primary.

use super::super::protocol_info::{INFO, note};
use super::{Moment, awaited, server};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_cards::{millis, newest};
use crate::shared::declare::service_lanes::{arrivals, band, bar, next_crash};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_lanes::{self, Stored, shortly_before};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest writes may have a bar for their wait.
const WAITS_MAX: usize = 4;
/// How long before the copy for a server that is back the lanes begin.
const BEFORE_RETURN: Span = Span::millis(60);

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (group, relaxations) = (&moment.config.group, moment.config.relaxations);
    let writes = moment.notes(&[note::WRITES, note::ANSWERS_EARLY]);
    let stored = group_lanes::stored(moment, group, &writes, &moment.notes(&[note::REFUSES]));
    let messages = &["update", "confirm", "new-view", "refuse"];
    let mut lanes = kv_picture::history(group.servers().collect(), messages);
    lanes.bars = group_lanes::holdings(&stored, &moment.past.crashes());
    lanes.bands = outages(moment);
    let events = latest(moment.notes(&[note::DROPS_UPDATES, note::KNOWS_REQUEST]));
    lanes.events = events.iter().map(|note| event(note, &stored)).collect();
    let refusals = refusals(moment, &lanes.bands);
    kv_picture::add_events(&mut lanes, takeovers(moment).into_iter().chain(refusals));
    // Updates that are sent again add nothing, and nor do the confirmations of copies.
    let hidden = |node, time| LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
    let repeats = latest(moment.notes(&[note::SENDS_AGAIN]));
    lanes.arrows.extend(repeats.iter().map(|note| hidden(note.node, note.time)));
    for node in group.servers() {
        let copy = arrivals(moment.past, &INFO, node, &["copy"]).pop();
        lanes.arrows.extend(copy.map(|copy| hidden(node, copy.time)));
    }
    if relaxations.asynchronous || relaxations.local_reads {
        // Clients can see that the copies lag, whatever the view service and confirmations do.
        lanes.messages = LaneMessages::Only(&["update"]);
        lanes.sets_others_aside = true;
        lanes.since = group_lanes::after_first(&moment.past.requests());
        lanes.bands.extend(writes.last().and_then(|write| lag(moment, write, &stored)));
    } else {
        lanes.since = since_outage(moment, lanes.bands.last());
        add_waits(moment, &writes, &mut lanes);
    }
    add_copies(moment, &stored, &mut lanes);
    lanes
}

/// A time from which on a server was the primary of a view.
#[derive(Clone, Copy)]
struct Reign {
    primary: NodeId,
    since: Time,
}

/// The first server is the primary from the start.
fn reigns(moment: &Moment<'_>) -> Vec<Reign> {
    let first =
        moment.config.group.servers().next().map(|primary| Reign { primary, since: Time::ZERO });
    let later = moment.notes(&[note::BECOMES_PRIMARY]).into_iter();
    latest(
        first
            .into_iter()
            .chain(later.map(|it| Reign { primary: it.node, since: it.time }))
            .collect(),
    )
}

/// The moments at which another server became the primary.
fn takeovers(moment: &Moment<'_>) -> Vec<LaneEvent> {
    let mut reigns = reigns(moment);
    reigns.dedup_by_key(|reign| reign.primary);
    let words = || Some(Phrase::new("takes-over"));
    reigns
        .iter()
        .skip(1)
        .map(|it| LaneEvent::new(it.primary, it.since, words(), Tint::Plain))
        .collect()
}

/// The times from the crash of a primary until there was one again.
fn outages(moment: &Moment<'_>) -> Vec<Band> {
    let (reigns, crashes) = (reigns(moment), moment.past.crashes());
    let outage = |(place, reign): (usize, &Reign)| {
        let until = reigns.get(place + 1).map(|next| next.since);
        let crash = next_crash(&crashes, reign.primary, reign.since)?;
        let duration = Span::millis(millis(until.unwrap_or(moment.now).since(crash)));
        let words = Phrase::new("no-primary").with("duration", duration);
        until.is_none_or(|end| crash < end).then(|| band(crash, until, words))
    };
    reigns.iter().enumerate().filter_map(outage).collect()
}

/// The requests that a backup has turned away while there was no primary.
fn refusals(moment: &Moment<'_>, outages: &[Band]) -> Vec<LaneEvent> {
    let is_refused = |request: &&PastRequest| {
        let is_then =
            |it: &Band| (it.from..it.until.unwrap_or(moment.now)).contains(&request.asked);
        let answer = request.answer.map(|(_, kind, _)| INFO.answers[usize::from(kind)].id);
        answer == Some("elsewhere") && outages.iter().any(is_then)
    };
    let words = || Some(Phrase::new("is-no-primary"));
    let event = |it: &PastRequest| LaneEvent::new(it.node, it.asked, words(), Tint::Warning);
    let requests = moment.past.requests();
    newest(&requests, WAITS_MAX).iter().filter(is_refused).map(|it| event(it).refusal()).collect()
}

/// A request that is recognised as a repeat, or the updates that a former primary deletes.
fn event(note: &Noted, stored: &[Stored]) -> LaneEvent {
    let event = |words, tint| LaneEvent::new(note.node, note.time, Some(words), tint);
    if note.kind == note::KNOWS_REQUEST {
        return event(Phrase::new("is-repeat").with("update", note.value("update")), Tint::Good);
    }
    let last = stored.iter().rfind(|it| it.node == note.node && it.time < note.time);
    let words = match last.filter(|_| note.number("count") == Some(1)) {
        Some(last) => Phrase::new("drops-one").with("update", last.update),
        None => Phrase::new("drops").with("count", note.value("count")),
    };
    event(words, Tint::Warning).refusal()
}

/// The time in which the copies of a write differ: from an early answer until a backup has it, or
/// else from the first backup that has it to the last.
fn lag(moment: &Moment<'_>, write: &Noted, stored: &[Stored]) -> Option<Band> {
    // An outage has a band of its own, and a new primary settles which updates count.
    let is_settled = takeovers(moment).last().is_some_and(|last| last.time > write.time);
    if is_settled || !moment.past.crashes().is_empty() {
        return None;
    }
    let update = write.value("update");
    let is_copy =
        |it: &&Stored| it.node != write.node && it.time >= write.time && it.update == update;
    let copies: Vec<Time> = stored.iter().filter(is_copy).map(|copy| copy.time).collect();
    if write.kind == note::ANSWERS_EARLY {
        let words = Phrase::new("only-copy").with("server", write.node).with("update", update);
        return Some(band(write.time, copies.first().copied(), words));
    }
    let is_complete = copies.len() + 1 >= moment.config.group.servers().count();
    let until = copies.last().copied().filter(|_| is_complete);
    let from = copies.first().copied().filter(|first| Some(*first) != until)?;
    Some(band(from, until, Phrase::new("backups-differ")))
}

/// Where the lanes begin after an outage: with the request that was repeated, or else with the one
/// that the crash has hit, or else with the crash once a client has asked.
fn since_outage(moment: &Moment<'_>, outage: Option<&Band>) -> Option<Time> {
    let (crash, requests) = (outage?.from, moment.past.requests());
    let repeat = moment.notes(&[note::KNOWS_REQUEST]).pop().filter(|repeat| repeat.time > crash);
    let repeated = repeat.and_then(|repeat| requests.iter().rfind(|it| it.asked <= repeat.time));
    let open = requests.iter().find(|it| it.answer.is_none_or(|(answered, ..)| crash < answered));
    let since = repeated.map(|it| it.asked).or(open.map(|it| it.asked.min(crash)));
    since.map(shortly_before)
}

/// The silences that the view service waits out, and the writes that wait for a backup meanwhile.
fn add_waits(moment: &Moment<'_>, writes: &[Noted], lanes: &mut Lanes) {
    let silences = moment.notes(&[note::IS_SILENT]);
    let waits = newest(writes, WAITS_MAX).iter().filter_map(|write| wait(moment, write, &silences));
    for wait in waits {
        lanes.bars.retain(|bar| (bar.node, bar.from) != (wait.node, wait.from));
        lanes.times_operations |= wait.until.is_some();
        lanes.bars.push(wait);
    }
    lanes.is_to_scale = lanes.times_operations;
    // Without an outage, the news of a view is which backup it lacks.
    for silence in newest(&silences, WAITS_MAX).iter().filter(|_| lanes.bands.is_empty()) {
        let words = Phrase::new("is-dropped").with("server", silence.value("server"));
        lanes.arrows.push(LaneArrow::sent(silence.node, silence.time, Some(words), Tint::Plain));
    }
    let service = moment.config.group.view_service();
    for Band { from, until, words, tint, .. } in group_lanes::silences(&silences) {
        lanes.bars.push(bar(service, from, until, Cell::new(words, tint, false)));
    }
}

/// The time for which a write has waited for a backup that is down, or was dropped meanwhile.
fn wait(moment: &Moment<'_>, write: &Noted, silences: &[Noted]) -> Option<Bar> {
    let is_its = |it: &Noted| {
        it.time >= write.time
            && it.node == write.node
            && it.value("number") == write.value("number")
    };
    let until = moment.notes(&[note::IS_CONFIRMED]).into_iter().find(is_its).map(|it| it.time);
    let backups = match until {
        Some(end) => {
            silences.iter().find(|it| (write.time..end).contains(&it.time))?.value("server")
        }
        None => awaited(server(moment, write.node)?)?.into(),
    };
    let words = Phrase::new("waits").with("update", write.value("update")).with("backups", backups);
    Some(bar(write.node, write.time, until, Cell::new(words, Tint::Warning, true)))
}

/// The copies of all data that change what a server has. The lanes begin shortly before the copy
/// for a server that had crashed.
fn add_copies(moment: &Moment<'_>, stored: &[Stored], lanes: &mut Lanes) {
    let crashes = moment.past.crashes();
    let changes = group_lanes::changes(stored, &crashes);
    let is_copy = |it: &&Stored| it.copied_from.is_some() && it.update != Value::Nothing;
    for &Stored { node, time, .. } in changes.iter().filter(is_copy) {
        let words = Some(Phrase::new("all-data"));
        lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain).stressed());
        if next_crash(&crashes, node, Time::ZERO).is_some_and(|crash| crash < time) {
            lanes.since = lanes.since.max(Some(Time(time.0.saturating_sub(BEFORE_RETURN.0))));
        }
    }
}
