//! Clients and servers on lanes: what each server has, and how long there was no primary.

use super::{Moment, awaited, server};
use crate::primarybackup::protocol_info::{INFO, note};
use crate::shared::kv::kv_picture;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{millis, newest};
use crate::shared::presentation::service_lanes::{band, bar, next_crash};
use crate::shared::presentation::state_bars::state_bars;
use crate::shared::replication::group_lanes::{self, LEAD, Stored};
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
    lanes.bars = state_bars(stored.iter().map(Stored::state), moment.past);
    add_takeovers(&mut lanes, moment);
    add_refusals(&mut lanes, moment);
    let corrections = moment.latest_notes(&[note::DROPS_UPDATES, note::KNOWS_REQUEST]);
    kv_picture::add_events(&mut lanes, corrections.iter().map(|note| correction(note, &stored)));
    if relaxations.asynchronous || relaxations.local_reads {
        // Clients can see that the copies lag, whatever the view service and confirmations do.
        lanes.messages = LaneMessages::Only(&["update"]);
        lanes.sets_others_aside = true;
        lanes.since = after_first(&moment.past.requests());
        lanes.bands.extend(writes.last().and_then(|write| lag(moment, write, &stored)));
    } else {
        lanes.since = lanes.bands.last().and_then(|outage| hit_by(moment, outage.from));
        add_waits(&mut lanes, moment, &writes);
    }
    add_copies(&mut lanes, moment, &stored);
    lanes
}

/// A band from the crash of each primary until there was one again, and a dot at its successor.
fn add_takeovers(lanes: &mut Lanes, moment: &Moment<'_>) {
    let crashes = moment.past.crashes();
    let outage = |primary, since, until: Option<Time>| {
        let crash = next_crash(&crashes, primary, since)?;
        let duration = Span::millis(millis(until.unwrap_or(moment.now).since(crash)));
        let words = Phrase::new("no-primary").with("duration", duration);
        until.is_none_or(|end| crash < end).then(|| band(crash, until, words))
    };
    // The first server is the primary from the start.
    let (mut primary, mut since) = (NodeId(0), Time::ZERO);
    for Noted { node, time, .. } in moment.latest_notes(&[note::BECOMES_PRIMARY]) {
        lanes.bands.extend(outage(primary, since, Some(time)));
        if node != primary {
            lanes.add_dot(node, time, Phrase::new("takes-over"), Tint::Plain);
        }
        (primary, since) = (node, time);
    }
    lanes.bands.extend(outage(primary, since, None));
}

/// The requests that a backup has turned away while there was no primary.
fn add_refusals(lanes: &mut Lanes, moment: &Moment<'_>) {
    for &PastRequest { node, asked, answer, .. } in newest(&moment.past.requests(), WAITS_MAX) {
        let is_then = |it: &Band| (it.from..it.until.unwrap_or(moment.now)).contains(&asked);
        let answer = answer.map(|(_, kind, _)| INFO.answers[usize::from(kind)].id);
        if answer == Some("elsewhere") && lanes.bands.iter().any(is_then) {
            lanes.add_refusal(node, asked, Phrase::new("is-no-primary"), Tint::Warning);
        }
    }
}

/// A request that is recognised as a repeat, or the updates that a former primary deletes.
fn correction(note: &Noted, stored: &[Stored]) -> LaneEvent {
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
    let primaries = moment.latest_notes(&[note::BECOMES_PRIMARY]);
    let is_settled = primaries.iter().any(|it| it.time > write.time && it.node != write.node);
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

/// Shortly before the second request: the first has only given a variable its value.
fn after_first(requests: &[PastRequest]) -> Option<Time> {
    let (answered, ..) = requests.first()?.answer?;
    Some(requests.get(1)?.asked - LEAD).filter(|time| *time > answered)
}

/// Where the lanes begin after a crash: with the request that was repeated, or else with the one
/// that the crash has hit, or else with the crash once a client has asked.
fn hit_by(moment: &Moment<'_>, crash: Time) -> Option<Time> {
    let requests = moment.past.requests();
    let repeat = moment.notes(&[note::KNOWS_REQUEST]).pop().filter(|repeat| repeat.time > crash);
    let repeated = repeat.and_then(|repeat| requests.iter().rfind(|it| it.asked <= repeat.time));
    let open = requests.iter().find(|it| it.answer.is_none_or(|(answered, ..)| crash < answered));
    Some(repeated.map(|it| it.asked).or(open.map(|it| it.asked.min(crash)))? - LEAD)
}

/// The silences that the view service waits out, and the writes that wait for a backup meanwhile.
fn add_waits(lanes: &mut Lanes, moment: &Moment<'_>, writes: &[Noted]) {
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
    let confirmations = moment.notes_of(write.node, &[note::IS_CONFIRMED]);
    let is_its = |it: &&Noted| it.time >= write.time && it.value("number") == write.value("number");
    let until = confirmations.iter().find(is_its).map(|it| it.time);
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
fn add_copies(lanes: &mut Lanes, moment: &Moment<'_>, stored: &[Stored]) {
    // Updates that are sent again add nothing, and nor do the confirmations of copies.
    let hidden = |node, time| LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
    let repeats = moment.latest_notes(&[note::SENDS_AGAIN]);
    lanes.arrows.extend(repeats.iter().map(|repeat| hidden(repeat.node, repeat.time)));
    for node in moment.config.group.servers() {
        lanes.arrows.extend(moment.arrived(node, &["copy"]).pop().map(|it| hidden(node, it.time)));
    }
    let crashes = moment.past.crashes();
    let is_copy = |it: &&Stored| it.copied_from.is_some() && it.update != Value::Nothing;
    for &Stored { node, time, .. } in stored.iter().filter(is_copy) {
        let words = Some(Phrase::new("all-data"));
        lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain).stressed());
        if next_crash(&crashes, node, Time::ZERO).is_some_and(|crash| crash < time) {
            lanes.since = lanes.since.max(Some(time - BEFORE_RETURN));
        }
    }
}
