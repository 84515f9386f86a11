//! Clients and servers on lanes: what each server has, and how long there was no primary.

use super::super::protocol_info::{INFO, note};
use super::{Moment, awaited, server};
use crate::shared::declare::service_lanes::{arrivals, band, bar, next_crash};
use crate::shared::kv::kv_picture;
use crate::shared::replication::group_lanes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the latest writes may have a bar for their wait, and of the repeats an event.
const WAITS_MAX: usize = 4;
/// How long before a crash, or the request that it has hit, the lanes begin.
const LEAD: Span = Span(10_000);
/// How long before the copy for a server that is back.
const BEFORE_RETURN: Span = Span(60_000);

/// What became of each update, and when another server took over.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let relaxations = moment.config.relaxations;
    // Confirmations matter only where the wait for them is the subject.
    let messages: &[&str] = match relaxations.asynchronous {
        true => &["update", "copy"],
        false if relaxations.local_reads => &["update", "copy"],
        false => &["update", "confirm", "new-view", "refuse"],
    };
    let mut lanes = kv_picture::history(moment.config.group.servers().collect(), messages);
    // With these, the view service is not what goes wrong.
    lanes.sets_others_aside = relaxations.local_reads || relaxations.asynchronous;
    // An update that is sent again adds nothing to the first attempt.
    let hidden = |node, time| LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
    let again = moment.past.notes(&[note::SENDS_AGAIN]).into_iter();
    lanes.arrows = again.map(|it| hidden(it.1, it.0)).collect();
    let silent = moment.past.notes(&[note::IS_SILENT]);
    let writes = moment.past.notes(&[note::WRITES, note::ANSWERS_EARLY]);
    let group = &moment.config.group;
    let stored = group_lanes::stored(moment, group, &writes, &moment.past.notes(&[note::REFUSES]));
    if lanes.sets_others_aside {
        lanes.bars = group_lanes::holdings(&stored, &moment.past.crashes());
        lanes.since = group_lanes::after_first(&moment.past.requests());
        lanes.bands.extend(lag(moment, &writes, &stored));
        // A copy of all data matters only where it changes what a server has.
        for node in group.servers() {
            let copies =
                arrivals(moment.past, &INFO, node, &["copy"]).into_iter().rev().take(WAITS_MAX);
            let idle = copies
                .filter(|copy| stored.iter().all(|it| (it.node, it.time) != (node, copy.time)));
            lanes.arrows.extend(
                idle.map(|it| LaneArrow::received(node, it.time, None, Tint::Quiet).hidden()),
            );
        }
    } else {
        // Copies have no arrows, so their confirmations would come unasked.
        for node in group.servers() {
            let copies = arrivals(moment.past, &INFO, node, &["copy"]).pop();
            lanes.arrows.extend(copies.map(|it| hidden(node, it.time)));
        }
        let silence = |it: Band| {
            bar(group.view_service(), it.from, it.until, Cell::new(it.words, it.tint, false))
        };
        lanes.bars.extend(group_lanes::silences(&silent).map(silence));
        let latest = &writes[writes.len().saturating_sub(WAITS_MAX)..];
        lanes.bars.extend(latest.iter().filter_map(|write| wait(moment, write, &silent)));
        lanes.times_operations = lanes.bars.iter().any(|it| it.cell.filled && it.until.is_some());
        lanes.is_to_scale = lanes.times_operations;
        // A request that is repeated has a second number, and changes nothing.
        let is_new = |(place, own): &(usize, &group_lanes::Stored)| {
            stored[..*place]
                .iter()
                .rfind(|it| it.node == own.node)
                .is_none_or(|it| it.update != own.update)
        };
        let changes: Vec<_> = stored.iter().enumerate().filter(is_new).map(|it| *it.1).collect();
        let mut held = group_lanes::holdings(&changes, &moment.past.crashes());
        held.retain(|own| lanes.bars.iter().all(|it| it.node != own.node));
        lanes.bars.extend(held);
    }
    add_outages(moment, &stored, &mut lanes);
    if !lanes.sets_others_aside {
        add_consequences(moment, &silent, &mut lanes);
        add_returns(moment, &stored, &mut lanes);
    }
    lanes
}

/// The time in which the copies of the last write differ: from an early answer until a backup has
/// it, or with local reads from the first backup that has it to the last.
fn lag(moment: &Moment<'_>, writes: &[PastNote], stored: &[group_lanes::Stored]) -> Option<Band> {
    let &(written, primary, told) = writes.last()?;
    let is_copy = |it: &&group_lanes::Stored| {
        it.node != primary && it.time >= written && it.update == told.args[0]
    };
    let copies: Vec<_> = stored.iter().filter(is_copy).collect();
    // A takeover has a band of its own, and a new primary settles which updates count.
    let takeovers = moment.past.notes(&[note::BECOMES_PRIMARY]);
    let is_over = takeovers.iter().any(|it| it.0 > written);
    if is_over || !moment.past.crashes().is_empty() {
        return None;
    }
    if moment.config.relaxations.asynchronous {
        let words = Phrase::new("only-copy").with("server", primary).with("update", told.args[0]);
        return Some(band(written, copies.first().map(|it| it.time), words));
    }
    let is_complete = copies.len() + 1 >= moment.config.group.servers().count();
    let until = copies.last().filter(|_| is_complete).map(|it| it.time);
    let from = copies.first().map(|it| it.time).filter(|it| Some(*it) != until)?;
    Some(band(from, until, Phrase::new("backups-differ")))
}

/// The times without a primary, who took over, and what a former primary has deleted.
fn add_outages(moment: &Moment<'_>, stored: &[group_lanes::Stored], lanes: &mut Lanes) {
    let (mut primary, mut since) = (NodeId(0), Time::ZERO);
    let crashes = moment.past.crashes();
    let outage = |primary, since, until: Option<Time>| {
        let crash =
            next_crash(&crashes, primary, since).filter(|it| until.is_none_or(|end| *it < end))?;
        let time = Span::millis(until.unwrap_or(moment.now).since(crash).0 / 1_000);
        Some(band(crash, until, Phrase::new("no-primary").with("time", time)))
    };
    for (time, node, note) in moment.past.notes(&[note::DROPS_UPDATES, note::BECOMES_PRIMARY]) {
        let event = |words, tint| LaneEvent::new(node, time, Some(words), tint);
        if note.kind == note::DROPS_UPDATES {
            let words = Phrase::new("drops").with("count", note.args[0]);
            let last = stored.iter().rfind(|it| it.node == node && it.time < time);
            let last = last.filter(|_| note.args[0] == 1_u64.into());
            let words = last.map_or(words, |it| Phrase::new("drops-one").with("update", it.update));
            lanes.events.push(event(words, Tint::Warning).refusal());
            continue;
        }
        lanes.bands.extend(outage(primary, since, Some(time)));
        lanes
            .events
            .extend((node != primary).then(|| event(Phrase::new("takes-over"), Tint::Plain)));
        (primary, since) = (node, time);
    }
    lanes.bands.extend(outage(primary, since, None));
}

/// What new views say, what servers make of requests after a crash, and where the lanes begin then.
fn add_consequences(moment: &Moment<'_>, silent: &[PastNote], lanes: &mut Lanes) {
    let repeats = moment.past.notes(&[note::KNOWS_REQUEST]).into_iter().rev().take(WAITS_MAX);
    let repeat = |(time, node, told): PastNote| {
        let words = Phrase::new("is-repeat").with("update", told.args[0]);
        LaneEvent::new(node, time, Some(words), Tint::Good)
    };
    kv_picture::add_events(lanes, repeats.map(repeat));
    let Some(&Band { from: crash, until, .. }) = lanes.bands.last() else {
        for (time, service, told) in silent.iter().rev().take(WAITS_MAX) {
            let is_down = moment.past.crashes().iter().any(|it| told.args[0] == it.1.into());
            let words = Phrase::new("is-dropped").with("server", told.args[0]);
            let news = LaneArrow::sent(*service, *time, Some(words), Tint::Plain);
            // Where it ends a wait, only the message to the server that waits is drawn.
            let waiting = lanes.bars.iter().rfind(|it| it.cell.filled && it.from <= *time);
            let waiting = waiting.filter(|it| it.until.is_none_or(|end| *time <= end));
            let to = |server: NodeId| match waiting {
                Some(bar) if bar.node != server => news.clone().with_peer(server).hidden(),
                Some(_) | None => news.clone().with_peer(server),
            };
            lanes.arrows.extend(moment.config.group.servers().filter(|_| is_down).map(to));
        }
        return;
    };
    // After the takeover, the confirmations that the old primary has missed are no news.
    for node in moment.config.group.servers().filter(|_| until.is_some()) {
        let updates = arrivals(moment.past, &INFO, node, &["update"]);
        let last = updates.iter().rfind(|it| until.is_some_and(|until| it.time < until));
        let last = last.filter(|it| crash.since(it.time.min(crash)) < LEAD);
        lanes
            .arrows
            .extend(last.map(|it| LaneArrow::sent(node, it.time, None, Tint::Quiet).hidden()));
    }
    let requests = moment.past.requests();
    let hit =
        requests.iter().find(|it| it.asked <= crash && it.answer.is_none_or(|it| crash < it.0));
    let begin =
        hit.map(|it| it.asked).or(requests.last().filter(|it| it.asked > crash).map(|_| crash));
    let repeated = moment.past.notes(&[note::KNOWS_REQUEST]).pop().filter(|it| it.0 > crash);
    let again = repeated.and_then(|repeat| requests.iter().rfind(|it| it.asked <= repeat.0));
    let begin = again.map(|it| it.asked).or(begin);
    lanes.since = begin.map(|it| Time(it.0.saturating_sub(LEAD.0)));
    let is_refused = |kind: u8| !INFO.answers[usize::from(kind)].done;
    let refused = requests.iter().rev().take(WAITS_MAX).filter(|it| {
        let is_then = crash < it.asked && until.is_none_or(|until| it.asked < until);
        is_then && it.answer.is_some_and(|(time, kind, _)| time == it.asked && is_refused(kind))
    });
    let words = || Some(Phrase::new("is-no-primary"));
    let refused =
        refused.filter(|it| next_crash(&moment.past.crashes(), it.node, Time::ZERO).is_none());
    let events =
        refused.map(|it| LaneEvent::new(it.node, it.asked, words(), Tint::Warning).refusal());
    kv_picture::add_events(lanes, events);
}

/// The time for which a write has waited for a backup that is down, or was dropped meanwhile.
fn wait(moment: &Moment<'_>, &(from, node, note): &PastNote, silent: &[PastNote]) -> Option<Bar> {
    let confirmed = moment.past.notes(&[note::IS_CONFIRMED]);
    let is_it = |it: &&PastNote| it.0 >= from && it.1 == node && it.2.args[1] == note.args[1];
    let until = confirmed.iter().find(is_it).map(|it| it.0);
    let backups = match until {
        Some(until) => silent.iter().find(|it| (from..until).contains(&it.0))?.2.args[0],
        None => awaited(server(moment, node)?)?.into(),
    };
    let words = Phrase::new("waits").with("update", note.args[0]).with("backups", backups);
    Some(bar(node, from, until, Cell::new(words, Tint::Warning, true)))
}

/// The copy of all data that a server has got after its last crash. The lanes begin shortly before.
fn add_returns(moment: &Moment<'_>, stored: &[group_lanes::Stored], lanes: &mut Lanes) {
    let crashes = moment.past.crashes();
    for node in moment.config.group.servers() {
        let Some(&(crash, _)) = crashes.iter().rfind(|it| it.1 == node) else { continue };
        let copy = arrivals(moment.past, &INFO, node, &["copy"]).pop();
        let Some(time) = copy.map(|it| it.time).filter(|it| *it > crash) else { continue };
        let words = Some(Phrase::new("all-data"));
        lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain).stressed());
        lanes.since = lanes.since.max(Some(Time(time.0.saturating_sub(BEFORE_RETURN.0))));
        if lanes.bars.iter().all(|it| it.node != node || it.from < time) {
            let own = stored.iter().rfind(|it| it.node == node);
            let again = own.map(|it| group_lanes::Stored { time, ..*it });
            lanes.bars.extend(group_lanes::holdings(again.as_slice(), &[]));
        }
    }
}
