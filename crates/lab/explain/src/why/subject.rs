//! What *Why?* is asked about: an event, a sentence, a step of a story or a part of the picture.

use super::selection::Selection;
use super::{explanation_of, past_of};
use crate::playground::{SentenceRow, sentence_of_event, split_first_sentence};
use faultline_kernel::illustration::PastRequest;
use faultline_kernel::playground::Tone;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Explanation, Part, RequestState, SceneClient};
use faultline_session::captions::Telling;
use faultline_session::picture::sequence::past::Past;
use faultline_session::{DisplayState, Session, describe};
use faultline_sim::{ClientId, EventKind, Input, MarkLevel, Record};

/// The subject of *Why?*, in words and as the events that the answer begins with.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Subject {
    /// One sentence that says what it is. It is empty if nothing has happened.
    pub statement: String,
    /// What the reader asks about it.
    pub asks: Asks,
    /// The sentences that go on from the statement. There may be none.
    pub reason: String,
    /// What the diagram and the rule are made from.
    pub explanation: Explanation,
    /// Whether it is a violation, or a warning of one, so that a changed rule is its cause.
    pub blames_rule: bool,
}

/// The question that follows the statement of a subject.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Asks {
    /// Why it has happened.
    #[default]
    Cause,
    /// What comes of it, because an action has no cause within the run.
    Effect,
    /// Why a request has no answer.
    Wait,
}

impl Subject {
    /// What the reader is being told about. `sentence` is that of the playground, if there is one.
    #[must_use]
    pub fn current(
        session: &Session,
        display: &DisplayState,
        sentence: Option<&SentenceRow>,
    ) -> Self {
        let timeline = session.timeline();
        let now = timeline.moment().time;
        let is_at_step = timeline.opened_scenario().steps.iter().any(|step| step.at_us == now);
        if is_at_step && Telling::of(session).is_some_and(|telling| !telling.has_left()) {
            return Self::of_step(session);
        }
        let told = describe::explanation(session, display).unwrap_or_default();
        match sentence.filter(|sentence| sentence.explanation().events == told.events) {
            Some(sentence) => Self::of_sentence(session, sentence),
            None => Self::of(session, explanation_of(session, display, None)),
        }
    }

    /// An event of the log.
    #[must_use]
    pub fn of_event(session: &Session, event: u32) -> Self {
        Self::of_events(session, Some(event))
    }

    /// A sentence of the playground or its journal.
    #[must_use]
    pub fn of_sentence(session: &Session, sentence: &SentenceRow) -> Self {
        let (past, mut explanation) = (present(session), sentence.explanation());
        let is_related_only = sentence.event.is_none() && explanation.request.is_none();
        let main = explanation.events.first().and_then(|event| past.log.get(*event));
        let is_elsewhere = |record: &Record| {
            record.kind() != EventKind::Input && !is_at(record, &sentence.nodes[..1])
        };
        if is_related_only && !sentence.nodes.is_empty() && main.is_none_or(is_elsewhere) {
            explanation.events = Vec::from_iter(latest_at(&past, &sentence.nodes[..1]));
        }
        let is_warning = is_related_only && sentence.tone != Tone::Normal;
        let blames_rule = sentence.tone == Tone::Broken || is_warning && sentence.nodes.is_empty();
        Self { blames_rule, explanation, ..Self::saying(&sentence.text) }
    }

    /// The last step of the story that the run has reached.
    #[must_use]
    pub fn of_step(session: &Session) -> Self {
        match step_topic(session) {
            StepTopic::Waiting(client) => Self::of_client(session, client),
            StepTopic::News(explanation) => Self::of(session, *explanation),
            StepTopic::Earlier(event) => Self::of_events(session, event),
        }
    }

    /// The last thing that one of these nodes has decided, or that was done to it.
    #[must_use]
    pub fn of_nodes(session: &Session, nodes: &[NodeId]) -> Self {
        Self::of_events(session, latest_at(&present(session), nodes))
    }

    /// The last message between two nodes.
    #[must_use]
    pub fn of_link(session: &Session, [one, other]: [NodeId; 2]) -> Self {
        let past = present(session);
        let latest = |from, to| message_since(&past, 0, [Some(from), Some(to)]);
        match latest(one, other).max(latest(other, one)) {
            Some(event) => Self::of_event(session, event),
            None => Self::of_nodes(session, &[one, other]),
        }
    }

    /// The answer to the last request of a client, or the lack of one.
    #[must_use]
    pub fn of_client(session: &Session, id: ClientId) -> Self {
        let clients = describe::clients(session.timeline());
        let Some(client) = clients.iter().find(|it| it.id == id) else { return Self::default() };
        if let RequestState::Answered(answer) = client.state {
            return Self::of_event(session, answer);
        }
        let (past, mut subject) = (present(session), Self::of_event(session, client.request));
        let record = past.record(client.request);
        subject.explanation.request = past.log.note(record).map(|note| {
            let [_, arguments @ ..] = note.args;
            PastRequest::new(record.time, client.node, note.kind, arguments)
        });
        Self { asks: Asks::Wait, ..subject }
    }

    fn of_events(session: &Session, event: Option<u32>) -> Self {
        Self::of(session, Explanation::new(Vec::new(), Vec::from_iter(event)))
    }

    /// Puts the main event of an explanation into words.
    fn of(session: &Session, explanation: Explanation) -> Self {
        let past = past_of(session, &explanation);
        let Some(&event) = past.reported(&explanation).first() else {
            return Self { explanation, ..Self::default() };
        };
        let kind = past.record(event).kind();
        let is_action = matches!(kind, EventKind::Input | EventKind::Request);
        Self {
            asks: if is_action { Asks::Effect } else { Asks::Cause },
            blames_rule: kind == EventKind::Broken,
            explanation,
            ..Self::saying(&sentence_of_event(session, event).unwrap_or_default())
        }
    }

    fn saying(text: &str) -> Self {
        let (statement, reason) = split_first_sentence(text);
        Self { statement: statement.into(), reason: reason.trim().into(), ..Self::default() }
    }
}

/// What a step of a story is about.
enum StepTopic {
    /// A client has asked since the step before, and has no answer.
    Waiting(ClientId),
    /// Something else has happened since the step before.
    News(Box<Explanation>),
    /// Nothing has happened to what the step points at, so this is the last thing that did.
    Earlier(Option<u32>),
}

/// Whether the last step that the run has reached tells of something new that has causes to show.
/// It puts nothing into words, so that a tour can ask without the code of the panel.
#[must_use]
pub fn step_has_causes(session: &Session) -> bool {
    match step_topic(session) {
        StepTopic::Waiting(_) => true,
        StepTopic::News(explanation) => {
            let past = past_of(session, &explanation);
            explanation.events.iter().any(|event| past.is(*event, EventKind::Broken))
                || !Selection::of(&past, &explanation).messages.is_empty()
        }
        StepTopic::Earlier(_) => false,
    }
}

fn step_topic(session: &Session) -> StepTopic {
    let (timeline, mut past) = (session.timeline(), present(session));
    let scenario = timeline.opened_scenario();
    let times: Vec<Time> = scenario.steps.iter().map(|step| step.at_us).collect();
    let step = times.iter().rposition(|time| *time <= timeline.moment().time).unwrap_or(0);
    let Some(&time) = times.get(step) else { return StepTopic::Earlier(latest_at(&past, &[])) };
    past.end = past.end.min(past.log.count_until(time));
    let opening = scenario.open_us.unwrap_or_default().min(times[0]);
    let before = times.iter().copied().rfind(|earlier| *earlier < time).unwrap_or(opening);
    let [opening, start] = [opening, before].map(|time| past.log.count_until(time));
    let targets = scenario.pointer(step).into_iter().flat_map(|pointer| pointer.targets());
    let parts: Vec<Part> = targets.map(|target| target.part).collect();
    let nodes: Vec<NodeId> = parts.iter().flat_map(|part| part.nodes()).collect();

    let news = |event| StepTopic::News(Box::new(Explanation::new(Vec::new(), vec![event])));
    let latest =
        |kind| latest_since(&past, start, &|it| it.kind() == kind && !is_staging(&past, it));
    if let Some(violation) = latest(EventKind::Broken) {
        return news(violation);
    }
    let decision = decision_since(&past, start, &nodes);
    let is_pointed = |client: &SceneClient| {
        parts.contains(&Part::Clients) || parts.contains(&Part::Client(client.id))
    };
    let is_news = |client: &SceneClient| {
        (start..past.end).contains(&client.request)
            && decision.is_none_or(|note| past.handler(note) <= client.request)
    };
    if let Some(client) = describe::clients(timeline).iter().find(|client| {
        client.state == RequestState::Waiting && is_pointed(client) && is_news(client)
    }) {
        return StepTopic::Waiting(client.id);
    }
    let message = match parts.first() {
        Some(Part::Way(ends)) => message_since(&past, start, *ends),
        _ => None,
    };
    if let Some(event) = message.or(decision) {
        return news(event);
    }
    if let Some(input) = latest(EventKind::Input) {
        return StepTopic::News(Box::new(with_flights(&past, input, &nodes)));
    }
    StepTopic::Earlier(decision_since(&past, opening, &nodes).or_else(|| origin(&past, &nodes)))
}

/// Whether an event only arranges the run, as a script does to tell one thing at a time.
fn is_staging(past: &Past<'_>, record: &Record) -> bool {
    let is_input = matches!(record.kind(), EventKind::Input | EventKind::NoEffect);
    let scheduled = past.play.run.inputs().get(record.other as usize).filter(|_| is_input);
    scheduled.is_some_and(|scheduled| match scheduled.input {
        Input::Hold { .. } | Input::StepByStep => true,
        // A script holds a message back by a delay. The reader's own inputs have a position.
        Input::Delay { .. } => scheduled.after.is_none(),
        ref input => input.is_preparation(),
    })
}

fn present(session: &Session) -> Past<'_> {
    past_of(session, &Explanation::default())
}

/// Without any nodes, every event counts.
fn is_at(record: &Record, nodes: &[NodeId]) -> bool {
    nodes.is_empty() || nodes.contains(&NodeId(record.node))
}

fn latest_since(past: &Past<'_>, start: u32, is_wanted: &dyn Fn(&Record) -> bool) -> Option<u32> {
    past.latest(past.end, is_wanted).filter(|event| *event >= start)
}

/// The latest milestone among the notes of these nodes, or a later note of the first of them.
fn decision_since(past: &Past<'_>, start: u32, nodes: &[NodeId]) -> Option<u32> {
    let is_note = |record: &Record| record.kind() == EventKind::Note;
    let marked =
        latest_since(past, start, &|it| is_note(it) && it.mark().is_some() && is_at(it, nodes));
    let among = if marked.is_some() { &nodes[..nodes.len().min(1)] } else { nodes };
    let own = latest_since(past, start, &|record| {
        is_note(record)
            && (among.contains(&NodeId(record.node)) || nodes.is_empty() && marked.is_none())
            && record.caused_by().is_some_and(|handler| !past.is_routine(handler))
    });
    let note = marked.max(own)?;
    past.main_note(past.handler(note)).or(Some(note))
}

/// The latest loss or delivery of a message from one node to another, or else its sending. An end
/// that is `None` is any node.
fn message_since(past: &Past<'_>, start: u32, [from, to]: [Option<NodeId>; 2]) -> Option<u32> {
    let is_on_way = |send: &Record| {
        from.is_none_or(|it| it.0 == send.node) && to.is_none_or(|it| it.0 == send.other)
    };
    let ended = latest_since(past, start, &|record| {
        matches!(record.kind(), EventKind::Lost | EventKind::Deliver)
            && past.sending(record.cause).is_some_and(|send| is_on_way(past.record(send)))
    });
    ended.or_else(|| latest_since(past, start, &|it| it.kind() == EventKind::Send && is_on_way(it)))
}

/// The latest decision of these nodes or action on them, or else anything that happened there.
fn latest_at(past: &Past<'_>, nodes: &[NodeId]) -> Option<u32> {
    let latest = |is_wanted: &dyn Fn(&Record) -> bool| {
        latest_since(past, 0, &|it| is_at(it, nodes) && is_wanted(it) && !is_staging(past, it))
    };
    let action = latest(&|record| record.kind() == EventKind::Input);
    decision_since(past, 0, nodes).max(action).or_else(|| latest(&|_| true))
}

/// How the nodes came to be what they are when a story begins.
fn origin(past: &Past<'_>, nodes: &[NodeId]) -> Option<u32> {
    let is_election = |it: &Record| it.mark() == Some(MarkLevel::Leadership) && is_at(it, nodes);
    latest_since(past, 0, &is_election).or_else(|| latest_at(past, nodes))
}

/// An action with the messages of these nodes that are in flight, since it may decide their fate.
fn with_flights(past: &Past<'_>, input: u32, nodes: &[NodeId]) -> Explanation {
    let mut explanation = Explanation::new(Vec::new(), vec![input]);
    for flight in past.play.messages().iter().filter(|flight| flight.sent_by < past.end) {
        let (from, to) = (flight.name.from, flight.name.to);
        if let Some(send) = past.sending(flight.sent_by)
            && (nodes.contains(&from) || nodes.contains(&to))
        {
            explanation.messages.push((from, to, past.message_kind(send).id));
        }
    }
    explanation
}
