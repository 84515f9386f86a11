//! The events of a topic keep their order (MQTT 5.0 §4.6).
//!
//! MQTT leaves that to TCP. Here messages overtake one another, so each event names the one before
//! it, and a receiver holds it back until that one is there. With delivery at most once the earlier
//! event may be lost for good, so the receiver waits only for a limited time.

use super::node_state::Timer;
use super::protocol_info::note;
use super::{Event, PubSub, Topic};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Span, Time};
use serde::{Deserialize, Serialize};

/// When a sender first sent an event, by its own clock, and how many it had sent since its start. A
/// later one is higher, also after a restart. The number of an event is not: a request that was
/// redirected comes after younger ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Stamp(pub Time, pub u32);

/// The place of an event among those of its topic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Place {
    /// Its own stamp.
    pub stamp: Stamp,
    /// That of the event before it, if that may still be on its way.
    pub after: Option<Stamp>,
}

/// How a sender stamps its events.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stamps {
    count: u32,
    last: BTreeMap<(NodeId, Topic), Stamp>,
}

/// The events that a receiver holds back, each with the time at which it came.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct HeldEvents(BTreeMap<Topic, BTreeMap<Stamp, (Event, Place, Time)>>);

/// Events whose turn has come, in their order.
pub(super) type InTurn = Vec<(Event, Stamp)>;

impl Stamps {
    /// The place of the next event for this receiver.
    pub(super) fn next(&mut self, to: NodeId, topic: Topic, cx: &impl Cx<PubSub>) -> Place {
        let stamp = Stamp(cx.now(), self.count);
        self.count = self.count.saturating_add(1);
        let before = self.last.insert((to, topic), stamp);
        Place { stamp, after: before.filter(|it| cx.now().since(it.0) < cx.config().retry) }
    }
}

impl HeldEvents {
    /// An event arrives; `latest` is the last one of its topic that the receiver has taken. `None`
    /// if the event is older than that.
    pub(super) fn arrive(
        &mut self,
        (event, place): (Event, Place),
        latest: Option<Stamp>,
        cx: &mut impl Cx<PubSub>,
    ) -> Option<InTurn> {
        if Some(place.stamp) < latest {
            return None;
        }
        let held = self.0.entry(event.topic).or_default();
        let is_new = held.insert(place.stamp, (event, place, cx.now())).is_none();
        let mut in_turn = Vec::new();
        if place.after <= latest {
            in_turn = take_up_to(held, place.stamp);
        } else if is_new {
            cx.note(|| Note::new(note::HOLDS_BACK, &[event.number.into(), event.topic.into()]));
        }
        self.set_timer(cx);
        Some(in_turn)
    }

    /// Gives up waiting for events that may be lost.
    pub(super) fn on_timeout(&mut self, cx: &mut impl Cx<PubSub>) -> InTurn {
        let (now, patience) = (cx.now(), cx.config().retry);
        let mut in_turn = Vec::new();
        for held in self.0.values_mut() {
            let overdue = held.values().rfind(|(.., since)| now.since(*since) >= patience);
            if let Some((event, place, _)) = overdue.copied() {
                cx.note(|| Note::new(note::STOPS_WAITING, &[event.number.into()]));
                in_turn.extend(take_up_to(held, place.stamp));
            }
        }
        self.set_timer(cx);
        in_turn
    }

    /// On the other levels the sender repeats the missing event, so there is no limit.
    fn set_timer(&self, cx: &mut impl Cx<PubSub>) {
        if cx.config().level.acknowledges() {
            return;
        }
        match self.0.values().flat_map(BTreeMap::values).map(|(.., since)| *since).min() {
            Some(since) => {
                let left = (since + cx.config().retry).since(cx.now());
                cx.set_timer(Timer::Retry, left.max(Span(1)));
            }
            None => cx.cancel_timer(Timer::Retry),
        }
    }
}

/// Takes out the events up to this one, and those that have only waited for them.
fn take_up_to(held: &mut BTreeMap<Stamp, (Event, Place, Time)>, mut last: Stamp) -> InTurn {
    let mut in_turn = Vec::new();
    while let Some(first) = held.first_entry().filter(|it| it.get().1.after <= Some(last)) {
        let (event, place, _) = first.remove();
        last = last.max(place.stamp);
        in_turn.push((event, place.stamp));
    }
    in_turn
}
