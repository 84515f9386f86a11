//! What clients asked and were told, for the linearizability checker: beside the log, and no part
//! of its bytes.

use crate::client_state::{ClientId, Party};
use crate::log::{EventKind, Log, Record};
use faultline_kernel::{CowVec, NodeId, Operation, Outcome, RequestId, Value};

/// One half of an operation of a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientRecord {
    /// The event in which it happened.
    pub event: u32,
    /// The client; a node if clients are members of the protocol.
    pub caller: Party,
    /// Its request. A member makes none: it has one operation open at a time.
    pub request: Option<RequestId>,
    /// Which half it was.
    pub client_event: ClientEvent,
}

/// The beginning or the end of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientEvent {
    /// The client asks; again, if it was sent to another node.
    Call(Operation),
    /// It learns how that ended, or gives the request up.
    Response(Outcome),
}

/// The clients of a log.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClientHistory {
    /// The client of each request. It follows from the recipe of the run, as the log does.
    callers: CowVec<ClientId, 256>,
    /// What they asked and were told, if that is recorded.
    records: Option<Vec<ClientRecord>>,
    /// The values that answers return, each with the number of its event.
    returned: CowVec<(u32, Value)>,
}

impl ClientHistory {
    /// Forgets everything from event `length` on. Requests of those events are overwritten as new
    /// ones take their numbers.
    pub(crate) fn truncate(&mut self, length: u32) {
        if let Some(records) = &mut self.records {
            records.retain(|record| record.event < length);
        }
        while self.returned.last().is_some_and(|(event, _)| *event >= length) {
            self.returned.truncate(self.returned.len() - 1);
        }
    }
}

impl Log {
    /// From now on what clients ask and are told is kept beside the events.
    pub(crate) fn record_clients(&mut self) {
        self.client_history.records.get_or_insert_default();
    }

    /// What clients asked and were told, in order; nothing before [`crate::Run::record_clients`].
    #[must_use]
    pub fn client_history(&self) -> &[ClientRecord] {
        self.client_history.records.as_deref().unwrap_or_default()
    }

    /// The client that asks, is answered, or gives a request up in this event.
    #[must_use]
    pub fn client(&self, record: &Record) -> Option<ClientId> {
        let request = match record.kind() {
            EventKind::Answer => record.other,
            EventKind::Request | EventKind::ClientTimeout => match self.note(record)?.args[0] {
                Value::Number(request) => u32::try_from(request).ok()?,
                _ => return None,
            },
            _ => return None,
        };
        self.client_history.callers.get(request as usize).copied()
    }

    /// The value that the answer in this event returns to its client, if there is one.
    #[must_use]
    pub fn returned(&self, event: u32) -> Value {
        let returned = &self.client_history.returned;
        let (mut low, mut high) = (0, returned.len());
        while low < high {
            let middle = low + (high - low) / 2;
            match returned.get(middle) {
                Some((found, value)) if *found == event => return *value,
                Some((found, _)) if *found < event => low = middle + 1,
                _ => high = middle,
            }
        }
        Value::Nothing
    }

    /// Keeps the value that the answer in the last event returns.
    pub(crate) fn record_returned(&mut self, value: Value) {
        let event = self.len().saturating_sub(1);
        self.client_history.returned.push((event, value));
    }

    /// A client makes the request of this number.
    pub(crate) fn record_caller(&mut self, request: RequestId, client: ClientId) {
        let callers = &mut self.client_history.callers;
        callers.truncate(request.0 as usize);
        callers.push(client);
    }

    /// Keeps what the client of a request asks or learns in the last event.
    pub(crate) fn record_client_event(
        &mut self,
        request: RequestId,
        client_event: impl FnOnce() -> Option<ClientEvent>,
    ) {
        let client = self.client_history.callers.get(request.0 as usize).copied();
        if let Some(client) = client.filter(|_| self.client_history.records.is_some())
            && let Some(client_event) = client_event()
        {
            self.add_client_record(Party::Client(client), Some(request), client_event);
        }
    }

    /// The same for a node that is a client of its own protocol.
    pub(crate) fn record_member_event(&mut self, node: NodeId, client_event: ClientEvent) {
        self.add_client_record(Party::Node(node), None, client_event);
    }

    fn add_client_record(
        &mut self,
        caller: Party,
        request: Option<RequestId>,
        client_event: ClientEvent,
    ) {
        let event = self.len().saturating_sub(1);
        if let Some(records) = &mut self.client_history.records {
            records.push(ClientRecord { event, caller, request, client_event });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::Time;

    #[test]
    fn the_value_of_an_answer_is_found_by_its_event_until_the_log_is_cut_off_before_it() {
        let mut log = Log::default();
        for event in 0..9_u32 {
            log.push(Record::new(EventKind::Answer, Time(1), 0, NodeId(0), event));
            if event % 3 == 1 {
                log.record_returned(event.into());
            }
        }
        let found =
            |log: &Log| (0..9).filter(|event| log.returned(*event) == (*event).into()).count();
        assert_eq!((found(&log), log.returned(3)), (3, Value::Nothing));
        log.truncate(4);
        assert_eq!((found(&log), log.returned(4)), (1, Value::Nothing));
    }
}
