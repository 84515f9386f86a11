//! Along the time: who suspected whom, who told whom, and who refuted it.

use super::super::lifeguard::suspicion_time;
use super::super::protocol_info::note;
use super::super::{Swim, group_size_scaling};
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
const PERIODS_MAX: u64 = 8;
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

/// The lanes of these members, with the doubts about the `subject`, or else about all of them.
pub(super) fn lanes(
    moment: &Illustrated<'_, Swim>,
    members: &[NodeId],
    subject: Option<NodeId>,
) -> Lanes {
    let notes = moment.past.notes(&KINDS);
    let notes = &notes[notes.len().saturating_sub(NOTES_MAX)..];
    let mut lanes = Lanes::new(members.into());
    lanes.messages = LaneMessages::Described;
    lanes.sets_others_aside = members.len() < moment.members.len();
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    let is_shown = |about: Value| subject.is_none_or(|it| about == it.into());
    let mut doubts = doubts(moment, notes, subject.is_some());
    doubts.retain(|(about, bar)| {
        members.contains(&bar.node) && is_shown(*about) && bar.until != Some(bar.from)
    });
    // Where several describe a message, the last one counts.
    lanes.arrows = signs_of_life(&doubts, &arrivals);
    let is_forged = moment.config.sabotage.others_raise;
    if !is_forged {
        probes::draw(moment, notes, &arrivals, subject, &mut lanes);
    }
    let about = |&(_, member, told): &PastNote| match told.kind {
        note::REFUTES | note::DOES_NOT_REFUTE | note::LEARNS_OWN_CONFIRM => member.into(),
        _ => told.args[0],
    };
    let shown = || notes.iter().filter(|it| is_shown(about(it)) && members.contains(&it.1));
    lanes.arrows.extend(shown().filter_map(|it| news(it, &arrivals, is_forged)));
    lanes.events = shown().filter_map(|it| event(it, members)).collect();
    if subject.is_some() && !is_forged {
        show_last_suspicion(moment, &mut doubts, &mut lanes);
    }
    if let Some((_, last)) = doubts.iter().rfind(|it| is_forged && it.1.cell.tint == Tint::Warning)
    {
        lanes.since = Some(Time(last.from.0.saturating_sub(moment.config.period.0 / 2)));
    }
    // A member that is believed alive makes way for the next wait for its ack.
    for (_, bar) in doubts.iter_mut().filter(|it| it.1.cell.tint == Tint::Good) {
        let waits = lanes.bars.iter().filter(|it| it.node == bar.node && it.from >= bar.from);
        bar.until = waits.map(|it| it.from).chain(bar.until).min();
    }
    lanes.bars.extend(doubts.into_iter().map(|it| it.1));
    lanes
}

/// How long a suspicion lasts is the subject: one that lasts says how long it may, and one that has
/// run out after how long. Two lanes show the time since the probe before the last one.
fn show_last_suspicion(
    moment: &Illustrated<'_, Swim>,
    doubts: &mut [(Value, Bar)],
    lanes: &mut Lanes,
) {
    let is_suspicion = |bar: &Bar| bar.cell.tint == Tint::Warning;
    for (about, bar) in doubts.iter_mut().filter(|it| is_suspicion(&it.1) && it.1.until.is_none()) {
        let Some(node) = &moment.storages[bar.node.index()].node else { continue };
        let Some(suspicion) = node.suspicions.iter().find(|it| *about == it.about.into()) else {
            continue;
        };
        let allowed = Span::millis(suspicion_time(suspicion, node, moment.config).0 / 1_000);
        bar.cell.text = Phrase::new("allows").with("member", *about).with("time", allowed);
        bar.is_timed = false;
    }
    let bars = || doubts.iter().map(|it| &it.1);
    let period = moment.config.period.0;
    let Some(last) =
        bars().rfind(|bar| is_suspicion(bar) && lanes.nodes.first() == Some(&bar.node))
    else {
        return;
    };
    if lanes.nodes.len() == 2 {
        let before = last.from.0.saturating_sub(period * 3 / 2);
        lanes.since = Some(Time(before.max(moment.now.0.saturating_sub(PERIODS_MAX * period))));
    }
    let lasted = last.until.unwrap_or(moment.now).since(last.from);
    let is_verdict = |bar: &Bar| {
        bar.cell.tint == Tint::Quiet && (last.node, last.until) == (bar.node, Some(bar.from))
    };
    let usual = group_size_scaling::suspicion_time(moment.config, moment.config.members);
    let (id, span) = match bars().any(is_verdict) {
        true => ("unrefuted", lasted),
        false if moment.config.lifeguard && lasted > usual => ("usual-limit", usual),
        false => return,
    };
    let words = Phrase::new(id).with("time", Span::millis(span.0 / 1_000));
    let mut band = Band::new(last.from, words, Tint::Warning);
    band.until = Some(last.from + span);
    lanes.bands.push(band);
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
    doubts
        .iter()
        .rev()
        .filter(|it| it.1.cell.tint == Tint::Warning)
        .take(DOUBTS_MAX)
        .filter_map(sign)
        .collect()
}

/// The ping or ack that has brought a member news.
fn news(
    &(time, member, told): &PastNote,
    arrivals: &[Vec<Arrival>],
    is_forged: bool,
) -> Option<LaneArrow> {
    let [about, second, third, fourth] = told.args;
    let alive = if is_forged { Tint::Hue(2) } else { Tint::Good };
    let (words, about, from, number, tint) = match told.kind {
        note::LEARNS_SUSPICION => ("is-suspected", about, third, fourth, Tint::Warning),
        note::REFUTES | note::DOES_NOT_REFUTE => {
            ("is-suspected", member.into(), second, Value::Nothing, Tint::Warning)
        }
        note::CLEARS_SUSPICION => ("is-alive", about, second, third, alive),
        note::LEARNS_MEMBER if has_risen(fourth) && !is_forged => {
            ("is-alive", about, second, fourth, alive)
        }
        note::LEARNS_CONFIRM => ("is-faulty", about, third, Value::Nothing, Tint::Plain),
        note::LEARNS_OWN_CONFIRM => {
            ("is-faulty", member.into(), second, Value::Nothing, Tint::Plain)
        }
        _ => return None,
    };
    let Value::Node(from) = from else { return None };
    let news = Phrase::new(words).with("member", about).with("number", number);
    let kind = arrivals[member.index()].iter().rfind(|it| (it.time, it.from) == (time, from));
    let words = match kind.map(|it| it.kind).filter(|_| !is_forged) {
        Some(kind) if PINGS.contains(&kind) => Phrase::new("ping-with").with_phrase("news", news),
        Some(kind) if ACKS.contains(&kind) => Phrase::new("ack-with").with_phrase("news", news),
        Some(_) | None => news,
    };
    Some(LaneArrow::received(member, time, Some(words), tint).with_peer(from))
}

fn has_risen(incarnation: Value) -> bool {
    matches!(incarnation, Value::Number(1..))
}

/// What a member has done. If the one that told it has no lane, the words name that one.
fn event(&(time, member, told): &PastNote, members: &[NodeId]) -> Option<LaneEvent> {
    let [_, second, third, _] = told.args;
    let (words, tint) = match told.kind {
        note::REFUTES => (Phrase::new("refutes").with("number", third), Tint::Good),
        note::DOES_NOT_REFUTE => (Phrase::new("keeps-silent"), Tint::Warning),
        note::LEARNS_OWN_CONFIRM => (Phrase::new("starts-anew"), Tint::Hue(2)),
        note::COUNTS_ACCUSER if second != member.into() => {
            let words = Phrase::new("agrees").with("member", second);
            return Some(LaneEvent::new(member, time, Some(words), Tint::Plain));
        }
        _ => return None,
    };
    let words = match members.iter().any(|it| second == (*it).into()) {
        true => words,
        false => Phrase::new("told-by").with("member", second).with_phrase("deed", words),
    };
    Some(LaneEvent::new(member, time, Some(words), tint))
}

/// A bar for each time in which a member suspects another or counts it as faulty, after that other.
/// With `has_numbers`, also for each in which it believes a refutation.
fn doubts(
    moment: &Illustrated<'_, Swim>,
    notes: &[PastNote],
    has_numbers: bool,
) -> Vec<(Value, Bar)> {
    let mut bars: Vec<(Value, Bar)> = Vec::new();
    let believed = if moment.config.sabotage.others_raise { Tint::Hue(2) } else { Tint::Good };
    for &(time, member, told) in notes {
        let [about, second, third, fourth] = told.args;
        let alive =
            |id, number| (has_numbers && has_risen(number)).then_some((id, number, believed));
        let suspicion = if has_numbers { "suspicion-of" } else { "suspicion" };
        let look = match told.kind {
            note::SUSPECTS => Some((suspicion, second, Tint::Warning)),
            note::LEARNS_SUSPICION => Some((suspicion, fourth, Tint::Warning)),
            note::CONFIRMS | note::CONFIRMS_AT_ONCE | note::LEARNS_CONFIRM => {
                Some(("is-faulty", Value::Nothing, Tint::Quiet))
            }
            note::CLEARS_SUSPICION => alive("is-alive", third),
            note::LEARNS_MEMBER => alive("is-alive", fourth),
            note::REFUTES_FOR_OTHER => Some(("invents", second, Tint::Hue(2))),
            note::LEARNS_LEAVE | note::LEAVES => None,
            _ => continue,
        };
        let is_ended = |it: &&mut (Value, Bar)| {
            it.1.node == member && (it.0 == about || told.kind == note::LEAVES)
        };
        for (_, bar) in bars.iter_mut().filter(is_ended) {
            bar.until.get_or_insert(time);
        }
        bars.extend(look.map(|(id, number, tint)| {
            let words = Phrase::new(id).with("member", about).with("number", number);
            let mut bar = Bar::new(member, time, Cell::new(words, tint, id != "is-alive"));
            let is_forged = moment.config.sabotage.others_raise;
            bar.is_timed = told.kind == note::SUSPECTS && !is_forged;
            (about, bar)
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
