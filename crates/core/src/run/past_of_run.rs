//! The past of a run as protocols see it when they illustrate a moment.

use crate::catalogue::words;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::illustration::{Arrival, Past, PastNote, PastRequest, ViewSubject};
use faultline_kernel::{MessageView, NodeId, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Input, Record, RequestFate};

/// How many notes, inputs or requests a protocol gets to see at most: the latest ones.
const LATEST_MAX: usize = 4_096;
const ARRIVALS_MAX: usize = 512;

/// The events of a run before a moment.
pub(crate) struct PastOfRun<'a> {
    pub(crate) play: &'a ScenarioRun,
    pub(crate) events: u32,
    pub(crate) subject: &'a ViewSubject,
}

impl ScenarioRun {
    /// The nodes that are not part of the system at the moment of the view, in order.
    pub(crate) fn absent_nodes(&self) -> Vec<NodeId> {
        let (world, subject) = (self.run.view(), &ViewSubject::default());
        world.absent_nodes(&PastOfRun { play: self, events: world.events(), subject })
    }

    /// The event in which a node crashed, if it has not restarted within so many events.
    pub(crate) fn crash_of(&self, node: NodeId, events: u32) -> Option<u32> {
        let mut crash = None;
        for event in self.log_index().events(EventKind::Input, 0, events).iter().rev() {
            match self.run.inputs().get(self.run.log().get(*event)?.other as usize)?.input {
                Input::Restart { node: restarted } if restarted == node => break,
                Input::Crash { node: crashed } if crashed == node => crash = Some(*event),
                _ => {}
            }
        }
        crash
    }

    /// The sentence for this event, if its property broke in an answer that was promised less.
    pub(crate) fn unpromised(&self, broken: &Record) -> Option<&'static str> {
        let sentence = words::id(&[self.protocol.about.id, "picture", "unpromised"])?;
        let subject = &ViewSubject::default();
        let past = PastOfRun { play: self, events: self.head_events(), subject };
        let answers = self.run.head().illustrate(self.head_time(), &past, "").unpromised;
        answers.contains(&(broken.time, broken.node_id()?)).then_some(sentence)
    }
}

impl PastOfRun<'_> {
    /// The latest events of a kind, with their numbers. Subkinds count only for notes.
    fn latest(&self, kind: EventKind, subkinds: &[u8]) -> Vec<(u32, &Record)> {
        let index = self.play.log_index();
        let mut all = Vec::new();
        for subkind in subkinds {
            let events = index.events(kind, *subkind, self.events);
            all.extend_from_slice(&events[events.len().saturating_sub(LATEST_MAX)..]);
        }
        if subkinds.len() > 1 {
            all.sort_unstable();
        }
        let latest = all[all.len().saturating_sub(LATEST_MAX)..].iter();
        latest.filter_map(|event| Some((*event, self.play.run.log().get(*event)?))).collect()
    }

    fn notes_if(&self, kinds: &[u8], is_wanted: &dyn Fn(&Record) -> bool) -> Vec<PastNote> {
        let log = self.play.run.log();
        let wanted = self.latest(EventKind::Note, kinds).into_iter().filter(|it| is_wanted(it.1));
        wanted.filter_map(|(_, it)| Some((it.time, it.node_id()?, *log.note(it)?))).collect()
    }
}

impl Past for PastOfRun<'_> {
    fn subject(&self) -> ViewSubject {
        self.subject.clone()
    }

    fn notes(&self, kinds: &[u8]) -> Vec<PastNote> {
        self.notes_if(kinds, &|_| true)
    }

    fn notes_made_known(&self, kinds: &[u8]) -> Vec<PastNote> {
        // A handler's notes and messages have the same cause, however long the messages wait.
        let index = self.play.log_index();
        self.notes_if(kinds, &|note| index.first_send_caused_by(note.cause) < self.events)
    }

    fn note_before_crash(
        &self,
        node: NodeId,
        kinds: &[u8],
        if_made_known: &[u8],
    ) -> Option<PastNote> {
        let crash = self.play.crash_of(node, self.events)?;
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let last = |kind: &u8| {
            let counts = |note: &Record| {
                note.node == node.0
                    && (kinds.contains(kind) || index.first_send_caused_by(note.cause) < crash)
            };
            let latest = index.events(EventKind::Note, *kind, crash).iter().rev().take(LATEST_MAX);
            latest.copied().find(|event| log.get(*event).is_some_and(counts))
        };
        let record = log.get(kinds.iter().chain(if_made_known).filter_map(last).max()?)?;
        Some((record.time, node, *log.note(record)?))
    }

    fn is_named(&self, node: NodeId) -> bool {
        self.play.names().given(node).is_some()
    }

    fn crashes(&self) -> Vec<(Time, NodeId)> {
        let crash = |(_, record): (u32, &Record)| {
            let input = &self.play.run.inputs().get(record.other as usize)?.input;
            matches!(input, Input::Crash { .. }).then_some((record.time, record.node_id()?))
        };
        self.latest(EventKind::Input, &[0]).into_iter().filter_map(crash).collect()
    }

    fn requests(&self) -> Vec<PastRequest> {
        let log = self.play.run.log();
        // The number of each request, with the event of its last try.
        let mut tries = Vec::<(u64, u32)>::new();
        let mut requests = Vec::<PastRequest>::new();
        for (event, record) in self.latest(EventKind::Request, &[0]) {
            let Some(note) = log.note(record) else { continue };
            let [Value::Number(number), args @ ..] = note.args else { continue };
            match tries.binary_search_by_key(&number, |it| it.0) {
                _ if record.request_fate() == RequestFate::Late => {}
                // The client asks again, perhaps another node.
                Ok(place) => (tries[place].1, requests[place].node) = (event, NodeId(record.node)),
                Err(place) => {
                    let request =
                        PastRequest::new(record.time, NodeId(record.node), note.kind, args);
                    tries.insert(place, (number, event));
                    requests.insert(place, request);
                }
            }
        }
        for (event, record) in self.latest(EventKind::Answer, &[0]) {
            // An answer before the last try is a redirect, and came from another node.
            if let Ok(place) = tries.binary_search_by_key(&record.other.into(), |it| it.0)
                && record.answer_fate() == AnswerFate::Heard
                && event > tries[place].1
            {
                requests[place].answer = Some((record.time, record.subkind(), log.returned(event)));
            }
        }
        requests
    }

    fn arrivals(&self, node: NodeId) -> Vec<Arrival> {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let events = index.deliveries(node, self.events);
        let arrival = |event: &u32| {
            let record = log.get(*event)?;
            let before = log.get(record.cause).and_then(|send| log.get(send.cause));
            let before = before.filter(|it| it.kind() == EventKind::Deliver);
            let asked = before.and_then(|it| log.get(it.cause)).map(|send| send.time);
            Some(Arrival::new(record.time, NodeId(record.other), record.subkind(), asked))
        };
        events[events.len().saturating_sub(ARRIVALS_MAX)..].iter().filter_map(arrival).collect()
    }

    fn carried(&self, node: NodeId, time: Time) -> MessageView {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let latest = index.deliveries(node, self.events).iter().rev().take(ARRIVALS_MAX);
        let arrival = latest.filter_map(|it| log.get(*it)).find(|record| record.time == time);
        arrival.and_then(|it| self.play.sent_message(it.cause)).unwrap_or_default()
    }
}
