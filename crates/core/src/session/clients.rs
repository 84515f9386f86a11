//! The clients of a session, and their requests in words.

use crate::run::event_text::EventFormatter;
use crate::run::scene_clients::{RequestState, SceneClient, clients_at};
use crate::session::Session;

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
        clients_at(self.branch_run().play.run.log(), self.event_count())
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
    use faultline_kernel::NodeId;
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
