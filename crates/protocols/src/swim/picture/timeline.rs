//! Along the time: who suspected whom, who told whom, and who refuted it.

use super::super::Swim;
use super::super::protocol_info::note;
use super::probes::{self, ACKS, PINGS};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote,
    Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest notes are read.
const NOTES_MAX: usize = 400;
/// For how many of the latest doubts a sign of life is looked for.
const DOUBTS_MAX: usize = 16;
/// How many protocol periods of a single suspicion are shown.
const PERIODS_MAX: u64 = 6;
const KINDS: [u8; 18] = [
    note::ASKS_OTHERS,
    note::REACHED_THROUGH,
    note::SUSPECTS,
    note::LEARNS_SUSPICION,
    note::REFUTES,
    note::CLEARS_SUSPICION,
    note::CONFIRMS,
    note::CONFIRMS_AT_ONCE,
    note::LEARNS_CONFIRM,
    note::LEARNS_OWN_CONFIRM,
    note::LEARNS_MEMBER,
    note::LEAVES,
    note::LEARNS_LEAVE,
    note::COUNTS_ACCUSER,
    note::HEALTH_WORSENS,
    note::HEALTH_IMPROVES,
    note::REFUTES_FOR_OTHER,
    note::DOES_NOT_REFUTE,
];

/// The lanes of these members.
pub(super) fn lanes(moment: &Illustrated<'_, Swim>, members: &[NodeId]) -> Lanes {
    let notes = moment.past.notes(&KINDS);
    let notes = &notes[notes.len().saturating_sub(NOTES_MAX)..];
    let mut lanes = Lanes::new(members.into());
    lanes.messages = LaneMessages::Described;
    lanes.sets_others_aside = members.len() < moment.members.len();
    if lanes.sets_others_aside {
        lanes.filled_width = 76;
    }
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    let mut doubts = doubts(moment, notes);
    doubts.retain(|(about, bar)| {
        let has_lanes =
            members.contains(&bar.node) && members.iter().any(|it| *about == (*it).into());
        has_lanes && bar.until != Some(bar.from)
    });
    // Where several describe a message, the last one counts.
    lanes.arrows = signs_of_life(&doubts, &arrivals);
    probes::draw(moment, notes, &arrivals, &mut lanes);
    lanes.arrows.extend(notes.iter().filter_map(news));
    let events = notes.iter().filter(|it| members.contains(&it.1)).filter_map(event);
    lanes.events = events.collect();
    if moment.focus == "n3-n4" {
        show_last_suspicion(moment, &doubts, &mut lanes);
    }
    lanes.bars.extend(doubts.into_iter().map(|it| it.1));
    lanes
}

/// Shows the time since the probe before the last suspicion. How long that lasts is the subject, so
/// equal times get equal widths, and one that has run out says after how long.
fn show_last_suspicion(moment: &Illustrated<'_, Swim>, doubts: &[(Value, Bar)], lanes: &mut Lanes) {
    let last = doubts.iter().map(|it| &it.1).rfind(|bar| bar.cell.tint == Tint::Warning);
    let (since, period) = (last.map_or(Time::ZERO, |bar| bar.from), moment.config.period.0);
    lanes.window =
        Some(Span((moment.now.since(since).0 + period * 3 / 2).min(PERIODS_MAX * period)));
    let is_verdict = |bar: &&Bar| {
        bar.cell.tint == Tint::Quiet
            && last.is_some_and(|it| (it.node, it.until) == (bar.node, Some(bar.from)))
    };
    lanes.bands.extend(doubts.iter().map(|it| &it.1).find(is_verdict).map(|verdict| {
        let waited = Span::millis(verdict.from.since(since).0 / 1_000);
        let words = Phrase::new("unrefuted").with("time", waited);
        let mut band = Band::new(since, words, Tint::Warning);
        band.until = Some(verdict.from);
        band
    }));
}

/// The last ping or ack that a member has received from another while it doubted that one.
fn signs_of_life(doubts: &[(Value, Bar)], arrivals: &[Vec<Arrival>]) -> Vec<LaneArrow> {
    let sign = |(about, bar): &(Value, Bar)| {
        let is_within = |time| bar.from < time && bar.until.is_none_or(|until| time < until);
        let is_it = |it: &&Arrival| {
            let is_probe = PINGS.contains(&it.kind) || ACKS.contains(&it.kind);
            is_probe && *about == it.from.into() && is_within(it.time)
        };
        let last = arrivals[bar.node.index()].iter().rfind(is_it)?;
        let words = Phrase::new(if ACKS.contains(&last.kind) { "ack" } else { "ping" });
        Some(LaneArrow::received(bar.node, last.time, Some(words), Tint::Good).with_peer(last.from))
    };
    doubts.iter().rev().take(DOUBTS_MAX).filter_map(sign).collect()
}

/// The message that has brought a member news.
fn news(&(time, member, told): &PastNote) -> Option<LaneArrow> {
    let [about, second, third, _] = told.args;
    let (words, about, from, tint) = match told.kind {
        note::LEARNS_SUSPICION => ("is-suspected", about, third, Tint::Warning),
        note::REFUTES | note::DOES_NOT_REFUTE => {
            ("is-suspected", member.into(), second, Tint::Warning)
        }
        note::CLEARS_SUSPICION => ("is-alive", about, second, Tint::Good),
        note::LEARNS_CONFIRM => ("is-faulty", about, third, Tint::Plain),
        note::LEARNS_OWN_CONFIRM => ("is-faulty", member.into(), second, Tint::Plain),
        _ => return None,
    };
    let Value::Node(from) = from else { return None };
    let words = Phrase::new(words).with("member", about).with("number", third);
    Some(LaneArrow::received(member, time, Some(words), tint).with_peer(from))
}

fn event(&(time, member, told): &PastNote) -> Option<LaneEvent> {
    let (words, tint) = match told.kind {
        note::REFUTES => (Phrase::new("refutes").with("number", told.args[2]), Tint::Good),
        note::DOES_NOT_REFUTE => (Phrase::new("keeps-silent"), Tint::Warning),
        note::REFUTES_FOR_OTHER => {
            (Phrase::new("invents").with("number", told.args[1]), Tint::Hue(2))
        }
        note::COUNTS_ACCUSER => (Phrase::new("agrees").with("member", told.args[1]), Tint::Plain),
        note::LEARNS_OWN_CONFIRM => (Phrase::new("starts-anew"), Tint::Hue(2)),
        _ => return None,
    };
    Some(LaneEvent::new(member, time, Some(words), tint))
}

/// A bar for each time in which a member suspects another or counts it as faulty, after that other.
fn doubts(moment: &Illustrated<'_, Swim>, notes: &[PastNote]) -> Vec<(Value, Bar)> {
    let mut bars: Vec<(Value, Bar)> = Vec::new();
    for &(time, member, told) in notes {
        let about = told.args[0];
        let look = match told.kind {
            note::SUSPECTS | note::LEARNS_SUSPICION => Some(("suspicion", Tint::Warning)),
            note::CONFIRMS | note::CONFIRMS_AT_ONCE | note::LEARNS_CONFIRM => {
                Some(("is-faulty", Tint::Quiet))
            }
            note::CLEARS_SUSPICION
            | note::REFUTES_FOR_OTHER
            | note::LEARNS_MEMBER
            | note::LEARNS_LEAVE
            | note::LEAVES => None,
            _ => continue,
        };
        let is_ended = |it: &&mut (Value, Bar)| {
            it.1.node == member && (it.0 == about || told.kind == note::LEAVES)
        };
        for (_, bar) in bars.iter_mut().filter(is_ended) {
            bar.until.get_or_insert(time);
        }
        bars.extend(look.map(|(words, tint)| {
            let cell = Cell::new(Phrase::new(words).with("member", about), tint, true);
            (about, Bar::new(member, time, cell))
        }));
    }
    let crashes = moment.past.crashes();
    bars.into_iter().map(|(about, bar)| (about, until_crash(bar, &crashes))).collect()
}

/// A member forgets its doubts when it crashes.
fn until_crash(mut bar: Bar, crashes: &[(Time, NodeId)]) -> Bar {
    let crash = crashes.iter().find(|(time, member)| *member == bar.node && *time >= bar.from);
    bar.until = bar.until.into_iter().chain(crash.map(|it| it.0)).min();
    bar
}
