//! What each replica has answered to a read. A replica may have a newer copy by now, so its card
//! cannot say why the read was stale.

use super::requests::{ClientRequest, Gap, WRITES};
use super::{Moment, history};
use crate::shared::kv::kv_picture::{field, hue_of};
use crate::shared::kv::kv_requests::name;
use crate::shared::presentation::recent_past::RecentPast;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Illustration, Phrase, Tint, Trail};
use faultline_kernel::{NodeId, ShortText, Value};

/// An arrow for each reply that has counted, and a weak line to the other replicas that were asked.
/// A reply is old if it lacks `write`, which was confirmed before the read began.
pub(super) fn add(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    gaps: &[Gap],
    read: &ClientRequest,
    write: Option<&ClientRequest>,
) {
    let replies = counted_for(moment, read);
    let confirmed = write.filter(|write| write.done.is_some_and(|done| done < read.asked));
    let newest = confirmed.and_then(|write| write.written).map(|value| label(read.key, &value));
    let trails = picture.trails.get_or_insert_default();
    for node in moment.node_ids() {
        let Some(reply) = replies.iter().find(|reply| reply.from == node) else {
            if read.answered.is_some() && node != read.node && moment.config.is_replica(node) {
                trails.push(Trail::line(read.node, node).weak());
            }
            continue;
        };
        let copy = copy_in(moment, read, reply);
        let is_old = newest.zip(copy).is_some_and(|(newest, copy)| newest != copy)
            && gaps.iter().any(|gap| gap.node == node);
        let id = if is_old { "old-reply" } else { "reply" };
        let words = copy.map(|copy| Phrase::new(id).with("copy", copy));
        if node != read.node {
            let tint = if is_old { Tint::Warning } else { copy.map_or(Tint::Plain, hue_of) };
            let mut arrow = Trail::arrow(node, read.node, tint);
            arrow.words = words;
            trails.push(arrow);
        } else {
            // The reply of the coordinator to itself has no arrow.
            let card = &mut picture.cards[node.index()];
            card.status = words.map(|words| Phrase::new("own-reply").with_phrase("reply", words));
            card.tint = if is_old { Some(Tint::Warning) } else { card.tint };
        }
    }
}

/// The replies that make the quorum of a read, as far as they have come.
pub(super) fn counted_for(moment: &Moment<'_>, read: &ClientRequest) -> Vec<Arrival> {
    let mut replies = read.copies_found(moment);
    replies.retain(|reply| reply.time <= read.answered.unwrap_or(moment.now));
    replies.truncate(read.quorum(moment.config) as usize);
    replies
}

/// A copy such as `x=2`.
pub(super) fn label(key: Value, value: &dyn core::fmt::Display) -> Value {
    let key = if let Value::Label(key) = key { key } else { ShortText::default() };
    ShortText::format(format_args!("{key}={value}")).into()
}

/// `None` if it is no longer known.
pub(super) fn copy_in(moment: &Moment<'_>, read: &ClientRequest, reply: &Arrival) -> Option<Value> {
    let fields = moment.past.carried(read.node, reply.time);
    // Of several arrivals at one time only the last is known, and none from the node itself.
    let last = moment.past.arrivals(read.node).into_iter().rfind(|it| it.time == reply.time);
    if last != Some(*reply) || fields.is_empty() {
        return copy_at(moment, read, reply.from);
    }
    let Value::Label(value) = field(&fields, "value") else { return Some(Value::Nothing) };
    Some(label(read.key, &value))
}

/// The copy that a replica had when the read reached it.
fn copy_at(moment: &Moment<'_>, read: &ClientRequest, node: NodeId) -> Option<Value> {
    let mut questions = moment.arrived(node, &["read"]).into_iter();
    let heard = questions.find(|it| it.from == read.node && it.time >= read.asked)?.time;
    let is_unchanged = moment.arrived(node, WRITES).last().is_none_or(|write| write.time < heard);
    if let Some(memory) = moment.memory(node).filter(|_| is_unchanged) {
        let copy = memory.durable.copies.iter().find(|(key, _)| name(**key) == read.key);
        return Some(copy.and_then(|(key, copy)| copy.label(*key)).into());
    }
    history::copies_of(moment, node).iter().rfind(|it| it.since <= heard).map(|it| it.copy)
}
