//! The clients of a run, and their requests in words.

use crate::run::event_text::EventFormatter;
use crate::run::scene_clients::clients_at;
use crate::session::timeline::Timeline;
use faultline_picture::{RequestState, SceneClient};
use faultline_sim::EventKind;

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

/// The clients that have asked something lately, in the order of their names.
#[must_use]
pub fn clients(timeline: &Timeline) -> Vec<SceneClient> {
    clients_at(timeline.branch_run().play.run.log(), timeline.event_count())
}

/// What the clients asked last, in words; the latest request first, and at most `most`.
#[must_use]
pub fn latest_requests(timeline: &Timeline, most: usize) -> Vec<RequestRow> {
    let mut clients = clients(timeline);
    let mut latest = || {
        let found = (0..clients.len()).max_by_key(|place| clients[*place].request)?;
        Some(clients.swap_remove(found))
    };
    let play = &timeline.branch_run().play;
    let texts = EventFormatter { about: timeline.about(), play };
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

/// Whether a node tells a client in this event that its request was not carried out.
#[must_use]
pub fn is_refusal(timeline: &Timeline, event: u32) -> bool {
    timeline.branch_run().play.run.log().get(event).is_some_and(|record| {
        record.kind() == EventKind::Answer
            && !timeline.about().answers[usize::from(record.subkind())].done
    })
}

/// The refusal, if this event is a request that is refused at once; otherwise the event itself.
pub(super) fn refusal_or(timeline: &Timeline, event: u32) -> u32 {
    let log = timeline.branch_run().play.run.log();
    let is_request = log.get(event).is_some_and(|record| record.kind() == EventKind::Request);
    (event..log.step_end(event)).find(|it| is_request && is_refusal(timeline, *it)).unwrap_or(event)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Session, describe};
    use faultline_kernel::NodeId;
    use faultline_kernel::Time;
    use faultline_scenario::{Input, Scenario};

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
            let clients = describe::clients(session.timeline()).into_iter();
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
        let [latest] =
            describe::latest_requests(session.timeline(), 1).try_into().expect("one was asked for");
        assert_eq!(latest.text, "c2 asks n2 to send the number 1.");
        assert_eq!(latest.answer, "the number came back");
    }
}
