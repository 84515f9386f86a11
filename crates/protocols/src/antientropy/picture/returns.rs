//! What the lanes add when values compete, or a deleted one comes back.

use crate::antientropy::AntiEntropy;
use crate::antientropy::protocol_info::note;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{Span, Time, Value};

/// How much time is shown before a deletion without a trace, and before a value's return.
const BEFORE_DELETION: Span = Span::millis(60);
const BEFORE_RETURN: Span = Span::millis(300);
/// For so long the lanes keep to either.
const CLOSE_FOR: Span = Span::millis(2_000);
/// How many of the latest writes have their timestamps on their bars.
const STAMPED_MAX: usize = 4;

type Moment<'a> = Illustrated<'a, AntiEntropy>;

/// Leaves out the older history, and names the messages by which the value returns or is stopped.
pub(super) fn show(moment: &Moment<'_>, lanes: &mut Lanes) {
    let Some((deleted, site, told)) =
        moment.past.notes(&[note::DELETES, note::DELETES_WITHOUT_CERTIFICATE]).pop()
    else {
        return;
    };
    let (key, takes) = (told.args[0], moment.past.notes(&[note::TAKES]));
    let mut takes = takes.into_iter().filter(|it| it.0 > deleted && it.2.args[0] == key);
    let mut begin = |time: Time, before: Span| {
        if moment.now.since(time) <= CLOSE_FOR {
            (lanes.window, lanes.since) = (None, Some(Time(time.0.saturating_sub(before.0))));
        }
    };
    if told.kind == note::DELETES {
        let dormant = moment.past.notes(&[note::KEEPS_DORMANT]).pop().map(|it| it.0);
        if let Some((time, ..)) = takes.find(|it| dormant.is_some_and(|since| it.0 > since)) {
            begin(time, BEFORE_RETURN);
        }
        if let Some((time, site, _)) = moment.past.notes(&[note::AWAKENS_CERTIFICATE]).first() {
            let words = Phrase::new("offers").with("key", key);
            lanes
                .arrows
                .push(LaneArrow::received(*site, *time, Some(words), Tint::Warning).stressed());
        }
        return;
    }
    begin(deleted, BEFORE_DELETION);
    let Some((time, _, taken)) = takes.find(|it| it.1 == site) else { return };
    let Value::Node(from) = taken.args[2] else { return };
    for arrow in lanes.arrows.iter_mut().filter(|it| (it.node, it.time) == (site, time)) {
        arrow.words = Some(Phrase::new("holds").with("key", key).with("value", taken.args[1]));
    }
    let asked =
        moment.past.arrivals(from).into_iter().rfind(|it| it.from == site && it.time < time);
    lanes.arrows.extend(asked.map(|asked| {
        let words = Phrase::new("lacks").with("key", key);
        LaneArrow::received(from, asked.time, Some(words), Tint::Plain).stressed()
    }));
}

/// After a deletion without a trace, the site's empty time has a bar, and the others' are hollow.
pub(super) fn mark_gaps(moment: &Moment<'_>, lanes: &mut Lanes) {
    let Some((time, site, _)) = moment.past.notes(&[note::DELETES_WITHOUT_CERTIFICATE]).pop()
    else {
        return;
    };
    lanes.bars.iter_mut().for_each(|bar| bar.cell.filled &= bar.node == site);
    let mut gap = Bar::new(site, time, Cell::new(Phrase::new("has-nothing"), Tint::Plain, false));
    gap.until = lanes.bars.iter().find(|it| it.node == site && it.from >= time).map(|it| it.from);
    if gap.until != Some(time) {
        lanes.bars.push(gap);
    }
}

/// In two focuses only three sites have lanes, with space to say how long a certificate lived and
/// since when none is left.
pub(super) fn keep_three(moment: &Moment<'_>, lanes: &mut Lanes) {
    let count = lanes.nodes.len();
    match moment.focus {
        "first-three" => lanes.nodes.truncate(3),
        "first-and-last" => lanes.nodes.retain(|it| it.0 == 0 || it.index() + 2 >= count),
        _ => return,
    }
    lanes.sets_others_aside = true;
    lanes.bars.retain(|it| lanes.nodes.contains(&it.node));
    lanes.events.retain(|it| lanes.nodes.contains(&it.node));
    let discards = moment.past.notes(&[note::DISCARDS_CERTIFICATE]);
    // The lifetime counts from the deletion, so only the site of that has it for all of it.
    let deleter = moment.past.notes(&[note::DELETES]).pop().map(|it| it.1);
    for bar in lanes.bars.iter_mut().filter(|it| Some(it.node) == deleter) {
        bar.is_timed = discards.iter().any(|it| (Some(it.0), it.1) == (bar.until, bar.node));
    }
    let is_remembered = moment.nodes().any(|(_, node, disk)| {
        disk.items.values().any(|it| it.value.is_none())
            || node.is_some_and(|it| !it.dormant.is_empty())
    });
    let last = discards.last().filter(|_| !is_remembered);
    lanes.bands.extend(last.map(|it| Band::new(it.0, Phrase::new("forgotten"), Tint::Warning)));
}

/// Once two values meet, the messages to sites that had none only distract. The one that brought a
/// site the value that it then defends stays.
pub(super) fn keep_meetings(lanes: &mut Lanes) {
    let receiver = |it: &LaneArrow| if it.is_sent { it.peer } else { Some(it.node) };
    let bars = &lanes.bars;
    let held = |arrow: &LaneArrow| {
        let before =
            bars.iter().rfind(|it| Some(it.node) == receiver(arrow) && it.from < arrow.time);
        before.map(|it| it.cell.tint)
    };
    let meets = |it: &&LaneArrow| !it.is_hidden && held(it).is_some_and(|own| own != it.tint);
    let Some(first) = lanes.arrows.iter().filter(meets).min_by_key(|it| it.time).map(receiver)
    else {
        return;
    };
    if lanes.messages != LaneMessages::All {
        lanes.messages = LaneMessages::Described;
        lanes.arrows.retain(|it| !it.is_hidden && (held(it).is_some() || receiver(it) == first));
    }
}

/// Bars and arrows say when their value was written, if that was once and by a true clock.
pub(super) fn add_timestamps(moment: &Moment<'_>, lanes: &mut Lanes) {
    let writes = moment.past.notes(&[note::WRITES]);
    for &(time, site, told) in writes.iter().rev().take(STAMPED_MAX) {
        let [key, value, raised, _] = told.args;
        let is_true = moment.clocks[site.index()] == moment.now && raised == Value::Nothing;
        if !is_true || writes.iter().filter(|it| it.2.args[1] == value).count() > 1 {
            continue;
        }
        let plain = Phrase::new("holds").with("value", value).with("key", key);
        let stamped =
            Phrase::new("stamped").with("value", value).with("time", Span::millis(time.0 / 1_000));
        let arrows = lanes.arrows.iter_mut().filter_map(|it| it.words.as_mut());
        let bars = lanes.bars.iter_mut().map(|it| &mut it.cell.text);
        arrows.chain(bars).filter(|it| **it == plain).for_each(|it| *it = stamped.clone());
    }
}
