//! What happens in the timeline of leases: heartbeats, reads, and ballots that a lease holds back.

use super::super::protocol_info::note;
use super::{Moment, arrivals, notes, servers, tint_of};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneEvent, Lanes, Phrase, Tint};
use faultline_kernel::{Time, Value};

/// Up to so many servers, heartbeats are drawn.
const HEARTBEATS_SERVERS_MAX: u32 = 5;
/// How many Prepares that a lease holds back are drawn.
const IGNORED_MAX: usize = 2;

pub(super) fn add(moment: &Moment<'_>, lanes: &mut Lanes, leaderships: &[Bar], since: Time) {
    // Once another server leads, the heartbeats of the first are history.
    if moment.config.servers <= HEARTBEATS_SERVERS_MAX && leaderships.len() != 2 {
        add_heartbeats(moment, lanes, leaderships, since);
    }
    add_takeover(moment, lanes, leaderships);
    add_events(moment, lanes, since);
}

/// Each renews a lease. The first in sight have their words and one reply; those of a new leader
/// have arrows only once its takeover is past.
fn add_heartbeats(moment: &Moment<'_>, lanes: &mut Lanes, leaderships: &[Bar], since: Time) {
    let length = moment.config.lease.unwrap_or(moment.config.heartbeat);
    let is_new = |from, time: Time| {
        leaderships
            .iter()
            .skip(1)
            .any(|it| it.node == from && (it.from..it.from + length).contains(&time))
    };
    let mut grant = Some(Phrase::new("grant"));
    for node in servers(moment) {
        let mut words = Some(Phrase::new("heartbeat")).filter(|_| grant.is_some());
        let heartbeats = latest(arrivals(moment, node, &["heartbeat"]));
        for (time, from, _) in
            heartbeats.into_iter().filter(|it| it.0 > since && !is_new(it.1, it.0))
        {
            let is_recent = |_: &Phrase| moment.now.since(time) < moment.config.heartbeat;
            let words = words.take().filter(is_recent);
            lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain));
            let reply = |words| LaneArrow::sent(node, time, Some(words), Tint::node(from));
            lanes.arrows.extend(grant.take().map(reply));
        }
    }
}

/// The Prepares that made the latest leader, and the promise that completed its quorum.
fn add_takeover(moment: &Moment<'_>, lanes: &mut Lanes, leaderships: &[Bar]) {
    let [_, .., leadership] = leaderships else { return };
    let (leader, tint) = (leadership.node, leadership.cell.tint);
    let starts = notes(moment, &[note::PREPARES]);
    let Some(start) = starts.iter().rfind(|it| it.1 == leader && it.0 <= leadership.from) else {
        return;
    };
    let mut promised = Vec::new();
    for (time, node, told) in notes(moment, &[note::PROMISES, note::PROMISES_AND_REPORTS]) {
        if told.args[..2] == [leader.into(), start.2.args[0]] && !promised.contains(&node) {
            promised.push(node);
            lanes.arrows.push(LaneArrow::received(
                node,
                time,
                Some(Phrase::new("any-prepare")),
                tint,
            ));
        }
    }
    lanes.arrows.push(LaneArrow::received(leader, leadership.from, None, tint));
}

/// Reads and writes, and what leases prevent. What repeats itself at a server is marked once.
fn add_events(moment: &Moment<'_>, lanes: &mut Lanes, since: Time) {
    const KINDS: &[u8] = &[
        note::READS_BY_LEASE,
        note::READS_WITHOUT_LEASE,
        note::IS_CHOSEN,
        note::PROPOSES,
        note::WAITS_FOR_LEASE,
        note::KEEPS_LEASE,
        note::LOSES_LEASE,
        note::PREPARES,
        note::LEADS,
    ];
    let (all, mut written, mut ignored) = (notes(moment, KINDS), None, 0);
    for (place, &(time, node, told)) in all.iter().enumerate() {
        let [first, second, third, _] = told.args;
        let warning = |id| (Phrase::new(id), Tint::Warning);
        let is_read = matches!(first, Value::Label(it) if it.as_str().contains("read "));
        // Once there is a new leader, its Prepare says it.
        let is_past = all[place..].iter().any(|it| it.2.kind == note::LEADS);
        let has_started = all[place..].iter().any(|it| it.1 == node && it.2.kind == note::PREPARES);
        let (words, tint) = match told.kind {
            note::IS_CHOSEN => {
                written = Some((node, third));
                (Phrase::new("has-chosen").with("command", third), tint_of(third))
            }
            note::PROPOSES if is_read => warning("cannot-read"),
            note::PREPARES if !is_past && first != Value::Number(1) => {
                (Phrase::new("starts"), Tint::Plain)
            }
            note::WAITS_FOR_LEASE
                if !is_past && !has_started && moment.config.servers < HEARTBEATS_SERVERS_MAX =>
            {
                warning("must-wait")
            }
            note::KEEPS_LEASE if ignored < IGNORED_MAX && time > since => {
                ignored += 1;
                let tint =
                    if let Value::Node(from) = first { Tint::node(from) } else { Tint::Plain };
                let words = (ignored == 1).then(|| Phrase::new("any-prepare"));
                lanes.arrows.push(LaneArrow::received(node, time, words, tint));
                warning("no-reply")
            }
            note::LOSES_LEASE => warning("steps-down"),
            note::READS_BY_LEASE | note::READS_WITHOUT_LEASE => {
                let words = |id| Phrase::new(id).with("value", second);
                match written.filter(|it| it.0 != node && is_newer(it.1, first, second)) {
                    Some((_, command)) => {
                        (words("answers-old").with("command", command), Tint::Warning)
                    }
                    None => (words("answers"), Tint::Plain),
                }
            }
            _ => continue,
        };
        let is_repeat = |it: &LaneEvent| it.node == node && it.words.as_ref() == Some(&words);
        let mut event = LaneEvent::new(node, time, None, tint);
        event.is_refusal = told.kind == note::KEEPS_LEASE;
        if told.kind == note::IS_CHOSEN {
            event.stamp.push(Cell::new(words, tint, true));
        } else if told.kind != note::KEEPS_LEASE && lanes.events.iter().any(is_repeat) {
            continue;
        } else if !lanes.events.iter().any(is_repeat) {
            event.words = Some(words);
        }
        lanes.events.extend((time > since).then_some(event));
    }
}

/// Whether a command such as `x=2` has given the variable of a read another value than it returns.
fn is_newer(command: Value, read: Value, returned: Value) -> bool {
    let (Value::Label(command), Value::Label(read)) = (command, read) else { return false };
    let Some((key, value)) = command.as_str().split_once('=') else { return false };
    let is_same_key = read.as_str().split_once("read ").is_some_and(|it| it.1.starts_with(key));
    is_same_key && value.parse().is_ok_and(|it| Value::Number(it) != returned)
}
