//! What the lanes add when a deleted value comes back.

use crate::antientropy::AntiEntropy;
use crate::antientropy::protocol_info::note;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, LaneArrow, Lanes, Phrase, Tint};
use faultline_kernel::{Span, Time, Value};

/// How much time is shown before a deletion without a trace, and before a value's return.
const BEFORE_DELETION: Span = Span::millis(60);
const BEFORE_RETURN: Span = Span::millis(300);
/// For so long the lanes keep to either.
const CLOSE_FOR: Span = Span::millis(2_000);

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
