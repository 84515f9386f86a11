//! What happens in the timeline of leases: heartbeats, reads, and ballots that a lease holds back.

use super::{Moment, arrivals, notes};
use crate::multipaxos::protocol_info::note;
use crate::shared::kv::kv_picture::hue_of;
use faultline_kernel::illustration::{Bar, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{Time, Value};

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, leaderships: &[Bar], since: Time) {
    // Once another server leads, the heartbeats of the first are history.
    match leaderships {
        [_, .., latest] => add_takeover(lanes, moment, latest),
        _ => add_heartbeats(lanes, moment, since),
    }
    add_events(lanes, moment, since);
}

/// Each renews a lease. The first in sight has its words and its reply.
fn add_heartbeats(lanes: &mut Lanes, moment: &Moment<'_>, since: Time) {
    let mut is_first = true;
    for server in moment.node_ids() {
        for heartbeat in arrivals(moment, server, "heartbeat").iter().filter(|it| it.time > since) {
            let is_recent = moment.now.since(heartbeat.time) < moment.config.heartbeat;
            let words = (is_first && is_recent).then(|| Phrase::new("heartbeat"));
            lanes.arrows.push(LaneArrow::received(server, heartbeat.time, words, Tint::Plain));
            if is_first {
                let (words, tint) = (Some(Phrase::new("grant")), Tint::node(heartbeat.from));
                lanes.arrows.push(LaneArrow::sent(server, heartbeat.time, words, tint));
            }
            is_first = false;
        }
    }
}

/// The Prepares that made a leader, and the promise that completed its quorum.
fn add_takeover(lanes: &mut Lanes, moment: &Moment<'_>, leadership: &Bar) {
    let (leader, tint) = (leadership.node, leadership.cell.tint);
    let ballot = notes(moment, &[note::LEADS]).last().map(|leads| leads.value("ballot"));
    let mut promises = notes(moment, &[note::PROMISES, note::PROMISES_AND_REPORTS]);
    promises.retain(|promise| Some(promise.value("ballot")) == ballot);
    for server in moment.node_ids() {
        if let Some(promise) = promises.iter().find(|promise| promise.node == server) {
            let words = Some(Phrase::new("any-prepare"));
            lanes.arrows.push(LaneArrow::received(server, promise.time, words, tint));
        }
    }
    lanes.arrows.push(LaneArrow::received(leader, leadership.from, None, tint));
}

/// Reads and writes, and what leases prevent. What repeats itself at a server is marked once.
fn add_events(lanes: &mut Lanes, moment: &Moment<'_>, since: Time) {
    const KINDS: &[u8] = &[
        note::READS_BY_LEASE,
        note::READS_WITHOUT_LEASE,
        note::IS_CHOSEN,
        note::PROPOSES,
        note::PREPARES,
        note::WAITS_FOR_LEASE,
        note::KEEPS_LEASE,
        note::LOSES_LEASE,
    ];
    let last_start = notes(moment, &[note::PREPARES]).last().map(|start| start.time);
    let last_election = notes(moment, &[note::LEADS]).last().map(|leads| leads.time);
    let may_break = moment.config.sabotage.break_lease;
    let mut last_choice: Option<Noted> = None;
    for noted in notes(moment, KINDS) {
        let command = noted.value("command");
        let warning = |id| (Phrase::new(id), Tint::Warning);
        let (words, tint) = match noted.kind {
            note::IS_CHOSEN => {
                last_choice = Some(noted);
                (Phrase::new("value-chosen").with("value", command), hue_of(command))
            }
            note::PROPOSES if read_key(&command).is_some() => warning("cannot-read"),
            note::WAITS_FOR_LEASE if Some(noted.time) > last_start => warning("must-wait"),
            // A ballot that has succeeded has arrows, and a broken lease has a mark of its own.
            note::PREPARES if Some(noted.time) > last_election && !may_break => {
                (Phrase::new("starts-ballot"), Tint::Plain)
            }
            note::KEEPS_LEASE => warning("gives-no-promise"),
            note::LOSES_LEASE => warning("steps-down"),
            note::READS_BY_LEASE | note::READS_WITHOUT_LEASE => {
                let words = |id| Phrase::new(id).with("value", noted.value("value"));
                match last_choice.filter(|choice| is_missed(choice, &noted)) {
                    Some(choice) => (
                        words("stale-read").with("command", choice.value("command")),
                        Tint::Warning,
                    ),
                    None => (words("read"), Tint::Plain),
                }
            }
            _ => continue,
        };
        let mut event = LaneEvent::new(noted.node, noted.time, Some(words), tint);
        let is_repeat =
            lanes.events.iter().any(|it| it.node == event.node && it.words == event.words);
        if noted.time > since && !is_repeat {
            if noted.kind == note::KEEPS_LEASE {
                event.is_refusal = true;
                let words = Some(Phrase::new("any-prepare"));
                lanes.arrows.push(LaneArrow::received(noted.node, noted.time, words, Tint::Plain));
            }
            lanes.events.push(event);
        }
    }
}

/// The variable of a command that reads, with whatever follows it.
fn read_key(command: &Value) -> Option<&str> {
    let Value::Label(text) = command else { return None };
    text.as_str().split_once("read ").map(|(_, key)| key)
}

/// Whether a command such as `x=2` of another leader has given the variable of a read another value
/// than it returns.
fn is_missed(choice: &Noted, read: &Noted) -> bool {
    let Value::Label(written) = choice.value("command") else { return false };
    let Some((key, value)) = written.as_str().split_once('=') else { return false };
    choice.node != read.node
        && read_key(&read.value("command")).is_some_and(|read| read.starts_with(key))
        && value.parse().is_ok_and(|value| Some(value) != read.number("value"))
}
