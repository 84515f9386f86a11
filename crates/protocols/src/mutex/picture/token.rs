//! The way of the token in lanes, with its copies and the silence before them.

use super::super::Mutex;
use super::super::protocol_info::{INFO, note};
use super::{TOKEN, requests};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Content, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote,
    Phrase, Row, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many passes of the token to each node may be in sight.
const PASSES_MAX: usize = 20;
/// How many copies of the token are described: the latest.
const COPIES_MAX: usize = 8;
/// How much of the time before a long stay is shown.
const LEAD: Span = Span::millis(15);

/// A copy of the token that has arrived says its number, and is quiet if it was ignored.
pub(super) fn describe_copies(lanes: &mut Lanes, moment: &Illustrated<'_, Mutex>) {
    let copies = lanes.arrows.iter_mut().filter(|arrow| arrow.tint == Tint::Warning);
    for copy in copies.rev().take(COPIES_MAX) {
        let to = moment.config.successor(copy.node);
        let arrivals = arrived(moment.past, &INFO, to, "token");
        let in_time = copy.time..Time(copy.time.0.saturating_add(moment.config.retry.0));
        let Some(arrival) = arrivals.iter().find(|it| in_time.contains(&it.time)) else { continue };
        let is_there =
            |it: &LaneEvent| (it.node, it.time, it.is_refusal) == (to, arrival.time, true);
        let token = number(&moment.past.carried(to, arrival.time), "token");
        (copy.words, copy.tint) = match lanes.events.iter().any(is_there) {
            true => (None, Tint::Quiet),
            false => (Some(Phrase::new("token-again").with("number", token)), Tint::Warning),
        };
    }
}

/// A bar for the time that a server has waited before a copy, where its lane has no other.
pub(super) fn add_silences(lanes: &mut Lanes, moment: &Illustrated<'_, Mutex>, notes: &[PastNote]) {
    let copies = notes.iter().rev().filter(|it| it.2.kind == note::PASSES_AGAIN);
    for &(time, node, _) in copies.take(COPIES_MAX) {
        let from = Time(time.0.saturating_sub(moment.config.retry.0));
        let is_there = |it: &Bar| it.from < time && it.until.is_none_or(|until| until > from);
        if !lanes.bars.iter().any(|it| it.node == node && is_there(it)) {
            let words = Phrase::new("silence").with("span", moment.config.retry);
            let mut bar = Bar::new(node, from, Cell::new(words, Tint::Quiet, false));
            bar.until = Some(time);
            lanes.bars.insert(lanes.bars.partition_point(|it| it.from <= from), bar);
        }
    }
}

/// Leaves out what was before a stay that lasts, once copies have been sent during it.
pub(super) fn begin_at_long_stay(lanes: &mut Lanes, notes: &[PastNote]) {
    let copy = notes.iter().rev().find(|it| it.2.kind == note::PASSES_AGAIN);
    let stay = lanes.bars.iter().find(|it| it.cell.filled && it.until.is_none());
    let stay = stay.filter(|stay| copy.is_some_and(|copy| copy.0 > stay.from));
    lanes.since = stay.map(|it| Time(it.from.0.saturating_sub(LEAD.0)));
}

/// The links of the ring. With `has_copies`, each says what has become of a recent copy on it.
pub(super) fn ring(moment: &Illustrated<'_, Mutex>, has_copies: bool) -> Vec<Trace> {
    let kinds = [note::PASSES_AGAIN, note::IGNORES_OLD_TOKEN];
    let mut notes = if has_copies { latest(moment.past.notes(&kinds)) } else { Vec::new() };
    notes.retain(|it| moment.now.since(it.0).0 < moment.config.retry.0 / 2);
    notes.drain(..notes.len().saturating_sub(2 * COPIES_MAX));
    let link = |from| {
        let to = moment.config.successor(from);
        let fate = || {
            let sent = notes.iter().rfind(|it| (it.1, it.2.kind) == (from, note::PASSES_AGAIN))?;
            let came =
                arrived(moment.past, &INFO, to, "token").into_iter().find(|it| it.time > sent.0)?;
            let token = number(&moment.past.carried(to, came.time), "token")?;
            let is_old =
                notes.iter().any(|it| (it.0, it.1, it.2.kind) == (came.time, to, kinds[1]));
            let later =
                arrived(moment.past, &INFO, to, "token").pop().filter(|it| it.time > came.time);
            if let Some(later) = later.filter(|_| is_old) {
                let token = number(&moment.past.carried(to, later.time), "token")?;
                let words = Phrase::new("passed-on").with("number", token);
                return Some(Trace::arrow(from, to, Tint::Good).saying(words));
            }
            let (id, tint) =
                if is_old { ("is-ignored", Tint::Plain) } else { ("is-accepted", Tint::Good) };
            Some(Trace::arrow(from, to, tint).saying(Phrase::new(id).with("number", token)))
        };
        fate().unwrap_or_else(|| Trace::arrow(from, to, Tint::Quiet))
    };
    moment.members.iter().map(|member| link(member.id)).collect()
}

/// For how long a server has neither had the token nor sent a copy, against the time for a copy.
pub(super) fn silence(moment: &Illustrated<'_, Mutex>, node: NodeId) -> Row {
    let kinds = [note::PASSES_AGAIN, note::LEAVES, note::IGNORES_OLD_TOKEN];
    let mut notes = latest(moment.past.notes(&kinds));
    notes.retain(|it| it.1 == node);
    let is_new = |time: &Time| !notes.iter().any(|it| (it.0, it.2.kind) == (*time, kinds[2]));
    let had = arrived(moment.past, &INFO, node, "token").iter().map(|it| it.time).rfind(is_new);
    let sent = notes.iter().rfind(|it| it.2.kind != kinds[2]).map(|it| it.0);
    let (since, retry) = (moment.now.since(had.max(sent).unwrap_or_default()), moment.config.retry);
    let words =
        Phrase::new("of-retry").with("millis", since.0 / Span::millis(1).0).with("retry", retry);
    Row::memory("silent", Content::plain(words)).with_bar(since.0.min(retry.0), retry.0)
}

/// The ring has the words of the token, and so its past arrows have none unless they are copies.
pub(super) fn beside_ring(mut lanes: Lanes, moment: &Illustrated<'_, Mutex>) -> Lanes {
    let mut silent = Vec::new();
    for member in moment.members {
        let passes = latest(moment.past.arrivals(member.id)).into_iter().rev().take(PASSES_MAX);
        silent.extend(passes.map(|it| LaneArrow::received(member.id, it.time, None, TOKEN)));
    }
    silent.extend(lanes.arrows.drain(..).filter(|arrow| arrow.tint == Tint::Warning));
    if requests(moment).filter(|own| own.inside).count() > 1 {
        // Beside two tokens, a copy that is still on its way would seem to be a third.
        silent.retain(|arrow| arrow.words != Some(Phrase::new("copy")));
        lanes.messages = LaneMessages::Described;
    }
    (lanes.arrows, lanes.title) = (silent, Some(Phrase::new("way-of-token")));
    let left = lanes.bars.iter().filter(|it| it.cell.filled).filter_map(|it| it.until).max();
    let left = left.filter(|_| requests(moment).next().is_none());
    lanes.bands.extend(left.map(|time| Band::new(time, Phrase::new("no-turn"), TOKEN)));
    lanes
}
