//! The clients: what each of them asked last, and what came of it.

use faultline_kernel::{NodeId, Value};
use faultline_picture::{RequestState, SceneClient};
use faultline_sim::{AnswerFate, EventKind, Log, Record, RequestFate};

/// How many events are searched for requests.
const LOOKBACK: u32 = 2_000;

/// The clients that have asked something shortly before this event, in the order of their names.
pub(crate) fn clients_at(log: &Log, events: u32) -> Vec<SceneClient> {
    clients_in(log, &mut (events.saturating_sub(LOOKBACK)..events))
}

/// The clients that have asked something in these events, in the order of their names.
pub(crate) fn clients_in(log: &Log, events: &mut dyn Iterator<Item = u32>) -> Vec<SceneClient> {
    let mut clients: Vec<SceneClient> = Vec::new();
    for (event, record) in events.filter_map(|event| Some((event, log.get(event)?))) {
        let Some(id) = log.client(record) else { continue };
        let (node, fate) = (NodeId(record.node), record.request_fate());
        let place = clients.binary_search_by_key(&id, |client| client.id);
        let changed = match record.kind() {
            EventKind::Request if fate != RequestFate::Late => {
                let down = fate == RequestFate::NodeDown;
                let state = if down { RequestState::Refused } else { RequestState::Waiting };
                let (asked_at, request) = (record.time, event);
                let client = SceneClient { id, node, asked_at, request, state };
                match place {
                    Ok(place) => clients[place] = client,
                    Err(place) => clients.insert(place, client),
                }
                continue;
            }
            EventKind::Answer if record.answer_fate() == AnswerFate::Heard => {
                RequestState::Answered(event)
            }
            EventKind::ClientTimeout => RequestState::GivenUp,
            _ => continue,
        };
        // An earlier request of the same client may end only now, or be answered a second time.
        if let Ok(place) = place
            && let Some(request) = log.get(clients[place].request)
            && request_number(log, request) == request_number(log, record)
        {
            clients[place].state = changed;
        }
    }
    clients
}

/// The number of the request that is made, answered or given up in an event.
pub fn request_number(log: &Log, record: &Record) -> Value {
    log.note(record).map_or(record.other.into(), |note| note.args[0])
}

/// The requests of shortly before this event that wait for an answer, the oldest first. Under a
/// load, one client has several.
pub(crate) fn open_requests(log: &Log, events: u32) -> Vec<SceneClient> {
    let mut open: Vec<(Value, SceneClient)> = Vec::new();
    let first = events.saturating_sub(LOOKBACK);
    for (request, record) in (first..events).zip(log.iter_from(first)) {
        let Some(id) = log.client(record) else { continue };
        let (kind, fate) = (record.kind(), record.request_fate());
        let is_ignored = match kind {
            EventKind::Request => fate == RequestFate::Late,
            EventKind::Answer => record.answer_fate() != AnswerFate::Heard,
            _ => false,
        };
        let number = request_number(log, record);
        open.retain(|(other, _)| is_ignored || *other != number);
        if kind == EventKind::Request && !is_ignored && fate != RequestFate::NodeDown {
            let (node, asked_at, state) = (NodeId(record.node), record.time, RequestState::Waiting);
            open.push((number, SceneClient { id, node, asked_at, request, state }));
        }
    }
    open.into_iter().map(|(_, request)| request).collect()
}
