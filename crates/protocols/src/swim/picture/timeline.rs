//! Along the time: who suspected whom, who told whom, and who refuted it.

use super::super::lifeguard::suspicion_time;
use super::super::protocol_info::note;
use super::super::{Swim, group_size_scaling};
use super::probes::{self, ACKS, PINGS};
use crate::shared::declare::lane_bars::{end_at, switch};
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

/// The lanes of these members, with the doubts about the second of a `pair`, or else about all.
pub(super) fn lanes(
    moment: &Illustrated<'_, Swim>,
    members: &[NodeId],
    pair: Option<[NodeId; 2]>,
) -> Lanes {
    let subject = pair.map(|it| it[1]);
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
    signs_of_life(moment, &doubts, &arrivals, pair, &mut lanes);
    let is_forged = moment.config.sabotage.others_raise;
    if !is_forged {
        probes::draw(moment, notes, &arrivals, pair, &mut lanes);
    }
    if matches!(moment.focus, "n1-n3" | "first-four") {
        // Nothing happens before the first wait for an ack.
        let first = lanes.bars.iter().map(|it| it.from).min();
        lanes.since = first.map(|it| Time(it.0.saturating_sub(moment.config.period.0 / 20)));
    }
    let about = |&(_, member, told): &PastNote| match told.kind {
        note::REFUTES | note::DOES_NOT_REFUTE | note::LEARNS_OWN_CONFIRM => member.into(),
        _ => told.args[0],
    };
    let shown = || notes.iter().filter(|it| is_shown(about(it)) && members.contains(&it.1));
    // To scale, there is space only for a suspicion, its verdict and its refutation.
    let is_to_scale = moment.focus == "n3-n4";
    let is_told = |it: &LaneArrow| {
        let clears = it.tint == Tint::Good && pair.is_some_and(|pair| pair[0] == it.node);
        !is_to_scale || Some(it.node) == subject || clears
    };
    lanes.arrows.extend(shown().filter_map(|it| news(it, &arrivals, is_forged)).filter(is_told));
    let tellers = if is_to_scale { &[] } else { members };
    let has_bar =
        |it: &&PastNote| pair.is_some() && !is_to_scale && it.2.kind == note::LEARNS_OWN_CONFIRM;
    add_events(&mut lanes, shown().filter(|it| !has_bar(it)).filter_map(|it| event(it, tellers)));
    if let Some([accuser, suspect]) = pair.filter(|_| !is_forged) {
        show_last_suspicion(moment, accuser, &mut doubts, &mut lanes);
        if !is_to_scale {
            lanes.bars.extend(incarnations(moment, notes, suspect));
        }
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
    // A verdict must not look like a pause.
    for (_, bar) in doubts.iter_mut().filter(|it| is_to_scale && it.1.cell.tint == Tint::Quiet) {
        bar.cell.tint = Tint::Hue(2);
    }
    lanes.bars.extend(doubts.into_iter().map(|it| it.1));
    lanes
}

/// How long a suspicion lasts is the subject: one that lasts says how long it may, and one that has
/// run out after how long. One focus shows the time since the probe before it, to scale.
fn show_last_suspicion(
    moment: &Illustrated<'_, Swim>,
    accuser: NodeId,
    doubts: &mut [(Value, Bar)],
    lanes: &mut Lanes,
) {
    let is_suspicion = |bar: &Bar| bar.cell.tint == Tint::Warning;
    let is_open = |bar: &Bar| is_suspicion(bar) && bar.until.is_none() && bar.node == accuser;
    for (about, bar) in doubts.iter_mut().filter(|it| is_open(&it.1)) {
        let Some(node) = &moment.storages[bar.node.index()].node else { continue };
        let Some(suspicion) = node.suspicions.iter().find(|it| *about == it.about.into()) else {
            continue;
        };
        let allowed = Span::millis(suspicion_time(suspicion, node, moment.config).0 / 1_000);
        bar.cell.text = Phrase::new("allows").with("member", *about).with("time", allowed);
        bar.is_timed = false;
        // To scale, the rest up to the deadline is drawn.
        let deadline = Some(bar.from + allowed).filter(|it| *it > moment.now);
        bar.until = deadline.filter(|_| moment.focus == "n3-n4");
    }
    let bars = || doubts.iter().map(|it| &it.1);
    let period = moment.config.period.0;
    let Some(last) = bars().rfind(|bar| is_suspicion(bar) && bar.node == accuser) else {
        return;
    };
    if moment.focus == "n3-n4" {
        lanes.is_to_scale = true;
        let before = last.from.0.saturating_sub(period * 5 / 4);
        lanes.since = Some(Time(before.max(moment.now.0.saturating_sub(PERIODS_MAX * period))));
    }
    let lasted = last.until.unwrap_or(moment.now).min(moment.now).since(last.from);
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

fn add_events(lanes: &mut Lanes, events: impl Iterator<Item = LaneEvent>) {
    for event in events {
        let place = lanes.events.partition_point(|it| it.time <= event.time);
        lanes.events.insert(place, event);
    }
}

/// The incarnation numbers that a member has given itself.
fn incarnations(moment: &Illustrated<'_, Swim>, notes: &[PastNote], member: NodeId) -> Vec<Bar> {
    let own = |number: Value| Phrase::new("own-incarnation").with("number", number);
    let mut bars = Vec::new();
    let first = (notes.len() < NOTES_MAX).then(|| Cell::new(own(0_u64.into()), Tint::Plain, false));
    switch(&mut bars, member, Time::ZERO, first);
    for &(time, _, told) in notes.iter().filter(|it| it.1 == member) {
        let (words, tint) = match told.kind {
            note::REFUTES => (own(told.args[2]), Tint::Good),
            note::LEARNS_OWN_CONFIRM => (Phrase::new("is-new-process"), Tint::Hue(2)),
            _ => continue,
        };
        switch(&mut bars, member, time, Some(Cell::new(words, tint, true)));
    }
    end_at(&mut bars, &moment.past.crashes());
    bars
}

/// A ping or an ack that a member has received from another while it doubted that one: the last, or
/// in a picture of single messages the first. Of a pair, only the accuser has it, and ignores it.
fn signs_of_life(
    moment: &Illustrated<'_, Swim>,
    doubts: &[(Value, Bar)],
    arrivals: &[Vec<Arrival>],
    pair: Option<[NodeId; 2]>,
    lanes: &mut Lanes,
) {
    let is_shown =
        |bar: &Bar| bar.cell.tint == Tint::Warning && pair.is_none_or(|it| it[0] == bar.node);
    for (about, bar) in doubts.iter().rev().filter(|it| is_shown(&it.1)).take(DOUBTS_MAX) {
        let is_within = |time| bar.from < time && bar.until.is_none_or(|until| time < until);
        let mut signs = arrivals[bar.node.index()].iter().filter(|it| {
            let is_probe = PINGS.contains(&it.kind) || ACKS.contains(&it.kind);
            is_probe && *about == it.from.into() && is_within(it.time)
        });
        let is_first = pair.is_some() && moment.focus != "n3-n4";
        let Some(sign) = (if is_first { signs.next() } else { signs.next_back() }) else {
            continue;
        };
        let words = Phrase::new(if ACKS.contains(&sign.kind) { "ack" } else { "ping" });
        let arrow = LaneArrow::received(bar.node, sign.time, Some(words), Tint::Good);
        lanes.arrows.push(arrow.with_peer(sign.from));
        let words = Some(Phrase::new("changes-nothing"));
        let event = LaneEvent::new(bar.node, sign.time, words, Tint::Warning).refusal();
        add_events(lanes, is_first.then_some(event).into_iter());
    }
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
    // Of several that have waited for a paused member, the note does not say which had the news.
    if arrivals[member.index()].iter().filter(|it| (it.time, it.from) == (time, from)).count() > 1 {
        return Some(LaneArrow::received(member, time, None, Tint::Plain).with_peer(from));
    }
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
        // It has kept silent before.
        false if told.kind == note::DOES_NOT_REFUTE => return None,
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
