//! What a client remembers between its requests. Only those of `kafka` remember anything: where
//! they stand in each log.

use super::Plan;
use crate::message::kind_of;
use crate::operation::Operation;
use crate::workload::Workload;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// How long a client waits after a final poll that has brought nothing new.
const POLL_PAUSE_US: u64 = 200_000;

/// The memory of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClientState {
    /// For each key that it is assigned: the offset from which it polls next.
    offsets: BTreeMap<String, i64>,
    /// For each key: the messages that the final polls have not returned yet, as JSON.
    awaited: BTreeMap<String, BTreeSet<String>>,
    /// When the final polls began.
    final_since_us: Option<u64>,
}

/// A request that a client makes because of the last reply, before any other. It goes to the same
/// node, and is final if the last one was.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FollowUp {
    /// How long the client waits first. Only a final request waits.
    pub delay_us: u64,
    /// Its body, without a `msg_id`.
    pub request: Value,
}

impl ClientState {
    /// A request of [`Plan::requests`] as this client makes it: a poll goes on where the last one
    /// has ended.
    #[must_use]
    pub fn prepare(&mut self, mut request: Value) -> Value {
        if kind_of(&request) == "poll" {
            if self.offsets.is_empty() {
                let suggested = request["offsets"].as_object().into_iter().flatten();
                self.offsets = suggested.map(|(key, _)| (key.clone(), 0)).collect();
            }
            request["offsets"] = json!(self.offsets);
        }
        request
    }

    /// The first request after the nodes have rested, if the workload has one. `made` are the
    /// requests of all clients that were acknowledged; the final polls wait for their messages.
    #[must_use]
    pub fn final_request<'a>(
        &mut self,
        plan: &Plan,
        made: impl IntoIterator<Item = &'a Value>,
    ) -> Option<Value> {
        if plan.workload != Workload::Kafka {
            return plan.workload.has_final_reads().then(|| json!({ "type": "read" }));
        }
        *self = Self::default();
        for send in made.into_iter().filter(|request| kind_of(request) == "send") {
            let key = send["key"].as_str().unwrap_or_default();
            self.awaited.entry(key.to_owned()).or_default().insert(send["msg"].to_string());
            self.offsets.insert(key.to_owned(), 0);
        }
        Some(self.poll())
    }

    /// Takes note of an operation of this client that has ended, with or without a reply.
    #[must_use]
    pub fn after(&mut self, plan: &Plan, operation: &Operation) -> Option<FollowUp> {
        match operation.kind() {
            "list_committed_offsets" if operation.result().is_some() => {
                self.assign(&operation.request["keys"]);
                None
            }
            "poll" if operation.is_final => self.after_final_poll(plan, operation),
            "poll" => {
                let processed = self.advance(operation);
                let request = json!({ "type": "commit_offsets", "offsets": processed });
                (!processed.is_empty()).then_some(FollowUp { delay_us: 0, request })
            }
            _ => None,
        }
    }

    /// A key that is new to the client is polled from its start, whatever was committed. That is
    /// what Maelstrom's client does, and programs that pass there rely on it.
    fn assign(&mut self, keys: &Value) {
        let keys = keys.as_array().into_iter().flatten().filter_map(Value::as_str);
        let offset = |key: &str| (key.to_owned(), self.offsets.get(key).copied().unwrap_or(0));
        self.offsets = keys.map(offset).collect();
    }

    /// Moves past what a poll has returned, and gives the highest new offset of each key.
    fn advance(&mut self, poll: &Operation) -> BTreeMap<String, i64> {
        let mut processed = BTreeMap::new();
        for (key, offset, message) in poll.polled() {
            if let Some(awaited) = self.awaited.get_mut(key) {
                awaited.remove(&message.to_string());
            }
            if let Some(next) = self.offsets.get_mut(key).filter(|next| offset >= **next) {
                *next = offset.saturating_add(1);
                processed.insert(key.to_owned(), offset);
            }
        }
        processed
    }

    fn after_final_poll(&mut self, plan: &Plan, poll: &Operation) -> Option<FollowUp> {
        let since_us = *self.final_since_us.get_or_insert(poll.asked_us);
        let delay_us = if self.advance(poll).is_empty() { POLL_PAUSE_US } else { 0 };
        self.awaited.retain(|_, messages| !messages.is_empty());
        self.offsets.retain(|key, _| self.awaited.contains_key(key));
        let has_time = poll.last_us() + delay_us < since_us + plan.final_polls_us;
        (has_time && !self.awaited.is_empty()).then(|| FollowUp { delay_us, request: self.poll() })
    }

    fn poll(&self) -> Value {
        json!({ "type": "poll", "offsets": self.offsets })
    }
}

impl Operation {
    /// What the reply to a poll has: key, offset and message, in its order. Whatever has another
    /// form is left out here, and the checker names it.
    pub(crate) fn polled(&self) -> impl Iterator<Item = (&str, i64, &Value)> {
        let logs = self.result().and_then(|reply| reply["msgs"].as_object());
        logs.into_iter().flatten().flat_map(|(key, pairs)| {
            let pairs = pairs.as_array().into_iter().flatten();
            pairs.filter_map(move |pair| Some((key.as_str(), pair.get(0)?.as_i64()?, pair.get(1)?)))
        })
    }
}
