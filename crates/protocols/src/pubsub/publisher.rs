//! The publisher tells the broker of each event. It does not know who wants to hear of it.

use super::config::BROKER;
use super::node_state::{ClientAnswer, Request, Timer};
use super::protocol_info::note;
use super::{Event, Message, Place, PubSub, Stamp, Stamps, Topic};
use crate::shared::delivery::Unacknowledged;
use alloc::collections::{BTreeMap, BTreeSet};
use faultline_kernel::{Cx, Note, RequestId};

/// The memory of the publisher.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Publisher {
    /// The events about which it awaits a reply, by their numbers, each with its client.
    pub open: Unacknowledged<u32, (RequestId, Event)>,
    /// The last event that the broker has acknowledged.
    pub last_stored: Option<Event>,
    /// How many events the broker has acknowledged.
    pub stored: u32,
    /// The last event that it has published.
    pub last_published: Option<Event>,
    /// How it stamps its events.
    pub stamps: Stamps,
    /// The stamps of the events that the broker has not acknowledged, by their numbers. For the
    /// other open events it has sent a release.
    pub unstored: BTreeMap<u32, Stamp>,
    /// The same stamps, by topic and in their order.
    pub order: BTreeSet<(Topic, Stamp)>,
}

impl Publisher {
    /// What the broker gets about an open event, until it replies. The event has to wait for the
    /// last one before it that the broker may not have.
    fn message(&self, event: Event) -> Message {
        let Some(stamp) = self.unstored.get(&event.number).copied() else {
            return Message::Release(event);
        };
        let before = self.order.range(..(event.topic, stamp)).next_back();
        let after = before.filter(|(topic, _)| *topic == event.topic).map(|(_, stamp)| *stamp);
        Message::PublishInOrder(event, Place { stamp, after })
    }
}

/// A client does something, which is an event. With delivery at most once the publisher sends it,
/// and forgets it.
pub(super) fn on_request(
    publisher: &mut Publisher,
    client: RequestId,
    request: Request,
    cx: &mut impl Cx<PubSub>,
) {
    let event = request.event(client);
    cx.note(|| Note::new(note::PUBLISHES, &[event.number.into(), event.topic.into()]));
    publisher.last_published = Some(event);
    let place = publisher.stamps.next(BROKER, event.topic, cx);
    if cx.config().level.acknowledges() {
        publisher.unstored.insert(event.number, place.stamp);
        publisher.order.insert((event.topic, place.stamp));
        cx.send(BROKER, publisher.message(event));
        publisher.open.send(event.number, (client, event), BROKER, cx.now());
        set_timer(publisher, cx);
    } else {
        cx.send(BROKER, Message::PublishInOrder(event, place));
        cx.answer(client, ClientAnswer::Sent);
    }
}

/// The broker has stored the event.
pub(super) fn on_stored(publisher: &mut Publisher, event: Event, cx: &mut impl Cx<PubSub>) {
    let Some(stamp) = publisher.unstored.remove(&event.number) else { return };
    publisher.order.remove(&(event.topic, stamp));
    publisher.last_stored = Some(event);
    publisher.stored = publisher.stored.saturating_add(1);
    match publisher.open.get(event.number).filter(|_| cx.config().second_handshake).copied() {
        Some(sent) => {
            cx.note(|| Note::new(note::RELEASES, &[BROKER.into(), event.number.into()]));
            publisher.open.send(event.number, sent.content, BROKER, cx.now());
            cx.send(BROKER, Message::Release(event));
            set_timer(publisher, cx);
        }
        None => finish(publisher, event, cx),
    }
}

/// The last reply about an event has come, and its client gets the answer.
pub(super) fn finish(publisher: &mut Publisher, event: Event, cx: &mut impl Cx<PubSub>) {
    let Some(sent) = publisher.open.remove(event.number) else { return };
    cx.answer(sent.content.0, ClientAnswer::Accepted);
    set_timer(publisher, cx);
}

/// The publisher sends the events again for which it has waited too long.
pub(super) fn on_retry_time(publisher: &mut Publisher, cx: &mut impl Cx<PubSub>) {
    let (now, retry) = (cx.now(), cx.config().retry);
    for sent in publisher.open.send_again(now, retry) {
        let ((_, event), waited) = (sent.content, now.since(sent.at));
        let args = [BROKER.into(), event.number.into(), waited.into()];
        let is_released = !publisher.unstored.contains_key(&event.number);
        let kind = if is_released { note::RELEASES_AGAIN } else { note::SENDS_AGAIN };
        cx.note(|| Note::new(kind, &args));
        cx.send(BROKER, publisher.message(event));
    }
    set_timer(publisher, cx);
}

fn set_timer(publisher: &Publisher, cx: &mut impl Cx<PubSub>) {
    match publisher.open.until_overdue(cx.now(), cx.config().retry) {
        Some(span) => cx.set_timer(Timer::Retry, span),
        None => cx.cancel_timer(Timer::Retry),
    }
}
