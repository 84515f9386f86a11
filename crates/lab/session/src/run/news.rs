//! What the picture and the clock need to know of single messages: whether one of a routine kind
//! matters, and which others are like it.

use crate::run::past_of_run::PastOfRun;
use crate::run::scenario_run::{ScenarioRun, mean_latency};
use faultline_kernel::illustration::ViewSubject;
use faultline_kernel::{ExchangeRole, NodeId};
use faultline_picture::{MessageState, Relatives, SceneMessage};
use faultline_sim::{EventKind, FlightView, MessageId, Record};
use std::cell::RefCell;

/// Among more messages in flight than these, no single one can be followed.
const MESSAGES_MAX: usize = 64;
/// How many events before and after a message are searched for its relatives, and for its loss.
const NEIGHBOURS_MAX: u32 = 64;
const LOOKBACK: u32 = 2_000;

/// The news that were last asked for, after so many events.
#[derive(Default)]
pub(crate) struct KnownNews(RefCell<Option<(u32, Vec<MessageId>)>>);

impl ScenarioRun {
    /// The messages in flight that matter although their kinds are routine: those that the protocol
    /// names, and replies to messages that are no routine.
    pub(crate) fn news(&self) -> Vec<MessageId> {
        let (index, events) = (self.log_index(), self.run.view().events());
        if index.news.0.borrow().as_ref().is_none_or(|(known, _)| *known != events) {
            index.news.0.replace(Some((events, self.find_news())));
        }
        index.news.0.borrow().iter().flat_map(|(_, news)| news).copied().collect()
    }

    fn find_news(&self) -> Vec<MessageId> {
        let (world, log, kinds) = (self.run.view(), self.run.log(), self.protocol.about.messages);
        let flights = Vec::from_iter(world.flights().take(MESSAGES_MAX + 1));
        let kind = |flight: &FlightView| &kinds[usize::from(flight.kind)];
        if flights.len() > MESSAGES_MAX || !flights.iter().any(|flight| kind(flight).routine) {
            return Vec::new();
        }
        let past =
            PastOfRun { play: self, events: world.events(), subject: &ViewSubject::default() };
        let named = world.illustrate(world.now(), &past, "").news;
        let answers_news = |flight: &FlightView| {
            let cause = log.get(flight.sent_by).and_then(|send| log.get(send.cause));
            let asked = cause.filter(|cause| cause.kind() == EventKind::Deliver);
            kind(flight).exchange_role != ExchangeRole::Request
                && asked.is_some_and(|asked| !kinds[usize::from(asked.subkind())].routine)
        };
        let routine = flights.iter().enumerate().filter(|(_, flight)| kind(flight).routine);
        let news = routine.filter(|(index, flight)| named.contains(index) || answers_news(flight));
        news.map(|(_, flight)| flight.name).collect()
    }

    /// The event in which a message of the scene was sent.
    pub(crate) fn sending_of(&self, message: &SceneMessage) -> Option<u32> {
        let (world, log, name) = (self.run.view(), self.run.log(), message.name);
        if !matches!(message.fate, MessageState::Lost { .. }) {
            return world.flights().find(|flight| flight.name == name).map(|flight| flight.sent_by);
        }
        let is_its_loss = |record: &&Record| {
            (record.kind(), NodeId(record.node), NodeId(record.other))
                == (EventKind::Lost, name.from, name.to)
                && self.protocol.about.messages[usize::from(record.subkind())].id == message.kind.id
                && log.get(record.cause).is_some_and(|send| send.time == name.sent_us)
        };
        let recent = (world.events().saturating_sub(LOOKBACK)..world.events()).rev();
        recent.filter_map(|event| log.get(event)).find(is_its_loss).map(|loss| loss.cause)
    }

    /// The messages that are like the one which was sent in an event.
    pub(crate) fn relatives(&self, event: u32) -> Relatives {
        let (log, mut relatives) = (self.run.log(), Relatives::default());
        let Some(own) = log.get(event) else { return relatives };
        let end = (event + NEIGHBOURS_MAX).min(self.run.view().events());
        let first = event.saturating_sub(NEIGHBOURS_MAX);
        for (number, record) in (first..end).zip(log.iter_from(first)) {
            if (record.kind(), record.subkind()) == (EventKind::Send, own.subkind()) {
                relatives.copies += usize::from(record.cause == own.cause);
                relatives.has_forerunner |= number < event
                    && record.other == own.other
                    && own.time.since(record.time) < mean_latency(self.network());
            }
        }
        relatives
    }
}
