//! The clients: what each of them asked last, and what came of it.

use crate::run::event_text::EventFormatter;
use crate::session::Session;
use faultline_kernel::{NodeId, Time};
use faultline_sim::{AnswerFate, ClientId, EventKind, RequestFate};
use std::collections::BTreeMap;

/// How many events are searched for requests.
const LOOKBACK: u32 = 2_000;

/// A client that has asked something lately, or is waiting for an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SceneClient {
    /// Its name.
    pub id: ClientId,
    /// The node that it asked last.
    pub node: NodeId,
    /// When it asked.
    pub asked_at: Time,
    /// The event in which it asked.
    pub request: u32,
    /// What came of it.
    pub state: RequestState,
}

/// What came of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestState {
    /// The client is waiting for an answer.
    Waiting,
    /// It was answered in this event.
    Answered(u32),
    /// The node is down.
    Refused,
    /// The client has had no answer and has given the request up.
    GivenUp,
}

/// A request in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestRow {
    /// Who asked whom for what, as a sentence.
    pub text: String,
    /// What came of it.
    pub state: RequestState,
    /// The answer in words, if there was one.
    pub answer: String,
}

impl Session {
    /// The clients that have asked something lately, in the order of their names.
    #[must_use]
    pub fn clients(&self) -> Vec<SceneClient> {
        let log = self.branch_run().play.run.log();
        let events = self.event_count();
        let mut clients: BTreeMap<ClientId, SceneClient> = BTreeMap::new();
        let first = events.saturating_sub(LOOKBACK);
        for (event, record) in (first..events).zip(log.iter_from(first)) {
            let Some(id) = log.client(record) else { continue };
            let (node, fate) = (NodeId(record.node), record.request_fate());
            let changed = match record.kind() {
                EventKind::Request if fate != RequestFate::Late => {
                    let down = fate == RequestFate::NodeDown;
                    let state = if down { RequestState::Refused } else { RequestState::Waiting };
                    let (asked_at, request) = (record.time, event);
                    clients.insert(id, SceneClient { id, node, asked_at, request, state });
                    continue;
                }
                EventKind::Answer if record.answer_fate() == AnswerFate::Heard => {
                    RequestState::Answered(event)
                }
                EventKind::ClientTimeout => RequestState::GivenUp,
                _ => continue,
            };
            if let Some(client) = clients.get_mut(&id) {
                client.state = changed;
            }
        }
        clients.into_values().collect()
    }

    /// What the clients asked last, in words; the latest request first, and at most `most`.
    #[must_use]
    pub fn latest_requests(&self, most: usize) -> Vec<RequestRow> {
        let mut clients = self.clients();
        let mut latest = || {
            let found = (0..clients.len()).max_by_key(|place| clients[*place].request)?;
            Some(clients.swap_remove(found))
        };
        let play = &self.branch_run().play;
        let texts = EventFormatter { about: self.protocol.about, play };
        let row = |client: SceneClient| {
            let answer = match client.state {
                RequestState::Answered(event) => {
                    play.run.log().get(event).map(|record| texts.answer(event, record))
                }
                RequestState::Waiting | RequestState::Refused | RequestState::GivenUp => None,
            };
            Some(RequestRow {
                text: texts.row(client.request)?.text,
                state: client.state,
                answer: answer.unwrap_or_default(),
            })
        };
        std::iter::from_fn(&mut latest).take(most).filter_map(row).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Input, Scenario};
    use faultline_kernel::Time;

    #[test]
    fn the_scene_knows_what_each_client_asked_and_was_told() {
        let scenario = Scenario::plain("echo", 1).expect("the protocol is there");
        let mut session = Session::open(scenario).expect("it opens");
        let go_to = |session: &mut Session, time| {
            session.apply(Command::RunTo(Time(time))).expect("it is within a virtual day");
            while session.work(100_000) {}
        };
        let ask = |node| Command::Intervene(Input::request(NodeId(node), None));
        go_to(&mut session, 1_000);
        session.apply(ask(0)).expect("it can be asked");
        session.apply(ask(1)).expect("it can be asked");
        while session.work(100_000) {}
        let states = |session: &Session| {
            let clients = session.clients().into_iter();
            clients.map(|client| (client.id.to_string(), client.node, client.state)).collect()
        };
        let waiting: Vec<_> = states(&session);
        let wanted = [("c1", 0), ("c2", 1)];
        let wait = |(name, node): (&str, u32)| (name.into(), NodeId(node), RequestState::Waiting);
        assert_eq!(waiting, wanted.map(wait));
        go_to(&mut session, 100_000);
        let answered: Vec<(String, NodeId, RequestState)> = states(&session);
        let is_answered = |client: &(_, _, _)| matches!(client.2, RequestState::Answered(_));
        assert!(answered.len() == 2 && answered.iter().all(is_answered), "{answered:?}");
        let [latest] = session.latest_requests(1).try_into().expect("one was asked for");
        assert_eq!(latest.text, "c2 asks n2 to send the number 1.");
        assert_eq!(latest.answer, "the number came back");
    }
}
