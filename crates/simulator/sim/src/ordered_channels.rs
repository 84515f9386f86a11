//! Messages that wait on an ordered channel.
//!
//! The network keeps no order, so a protocol makes such a channel by keeping a message until the
//! earlier ones are there. The waits are noted beside the log, and are no part of its bytes.

use crate::erased_cx::Recorder;
use crate::log::Log;
use crate::protocol_instance::ProtocolInstance;
use faultline_kernel::inspection::Turn;
use faultline_kernel::{NodeId, Protocol};

/// How many different messages are known to wait at a time. Further ones count as received.
const WAITS_MAX: usize = 256;

/// Whether a node has received a message that the network has delivered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reception {
    /// It has, in this event: the delivery itself, or the one for which the message has waited.
    Received(u32),
    /// The message waits for an earlier one.
    Waiting,
    /// The message was discarded in this event, before its turn had come.
    Discarded(u32),
}

/// The delivery of a message that had to wait.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    delivery: u32,
    /// The delivery of the first copy of the message. Only that has the outcome.
    first: u32,
    outcome: Reception,
}

/// A message that waits now.
#[derive(Clone)]
pub(crate) struct EarlyMessage<M> {
    pub(crate) delivery: u32,
    pub(crate) way: [NodeId; 2],
    pub(crate) content: M,
}

impl Log {
    /// What has become of the message of a delivery within the first `events` events.
    #[must_use]
    pub fn reception(&self, delivery: u32, events: u32) -> Reception {
        let first = self.wait_index(delivery).and_then(|it| self.wait_index(self.waits[it].first));
        first.map_or(Reception::Received(delivery), |it| self.waits[it].outcome.within(events))
    }

    /// The latest deliveries within the first `events` events whose messages had to wait, the last
    /// one first.
    pub fn early_deliveries(&self, events: u32) -> impl Iterator<Item = u32> {
        let count = self.waits.partition_point(|wait| wait.delivery < events);
        self.waits[..count].iter().rev().take(WAITS_MAX).map(|wait| wait.delivery)
    }

    pub(crate) fn truncate_waits(&mut self, events: u32) {
        self.waits.retain_mut(|wait| {
            wait.outcome = wait.outcome.within(events);
            wait.delivery < events
        });
    }

    fn wait_index(&self, delivery: u32) -> Option<usize> {
        self.waits.binary_search_by_key(&delivery, |wait| wait.delivery).ok()
    }
}

impl Reception {
    fn within(self, events: u32) -> Self {
        match self {
            Self::Received(event) | Self::Discarded(event) if event < events => self,
            _ => Self::Waiting,
        }
    }
}

impl<P: Protocol> ProtocolInstance<P> {
    /// Notes a message that has just been delivered, if it has to wait.
    pub(crate) fn begin_wait(
        &mut self,
        message: EarlyMessage<P::Message>,
        recorder: &mut Recorder<'_>,
    ) {
        let EarlyMessage { delivery, way: way @ [from, to], ref content } = message;
        if P::turn(&self.config, &self.storages[to.index()], from, content) != Turn::Waiting {
            return;
        }
        let original = self.early.iter().find(|it| it.way == way && it.content == *content);
        let first = original.map_or(delivery, |original| original.delivery);
        if first == delivery {
            if self.early.len() == WAITS_MAX {
                return;
            }
            self.early.push(message);
        }
        if let Some(log) = &mut recorder.log {
            log.waits.push(Wait { delivery, first, outcome: Reception::Waiting });
        }
    }

    /// Notes the waits that an event at a node has ended.
    pub(crate) fn end_waits(&mut self, node: NodeId, event: u32, recorder: &mut Recorder<'_>) {
        if !P::HAS_ORDERED_CHANNELS {
            return;
        }
        let (config, storage) = (&*self.config, &self.storages[node.index()]);
        self.early.retain(|EarlyMessage { delivery, way: [from, to], content }| {
            let outcome = match (*to == node).then(|| P::turn(config, storage, *from, content)) {
                None | Some(Turn::Waiting) => return true,
                Some(Turn::Taken) => Reception::Received(event),
                Some(_) => Reception::Discarded(event),
            };
            if let Some(log) = &mut recorder.log
                && let Some(index) = log.wait_index(*delivery)
            {
                log.waits[index].outcome = outcome;
            }
            false
        });
    }
}
