//! A sentence as the reader gets it: its words, and the events that it reports.

use super::circumstances::RunAt;
use super::common_sentences;
use super::wording::{attribute, say, split_first_sentence};
use faultline_kernel::illustration::Argument;
use faultline_kernel::playground::{Claim, Sentence, Tone};
use faultline_kernel::{NodeId, Value};
use faultline_picture::Explanation;
use faultline_scenario::EventRow;
use faultline_sim::{EventKind, Record};

/// How many of the latest milestones are searched for one that a sentence is about.
const MILESTONES_SEARCHED_MAX: usize = 64;

/// A sentence about a moment or a decision.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SentenceRow {
    /// The id of its message.
    pub id: &'static str,
    /// Its words.
    pub text: String,
    /// The same in a few words, for the picture.
    pub short: Option<String>,
    /// How good its news is.
    pub tone: Tone,
    /// The nodes that it points at.
    pub nodes: Vec<NodeId>,
    /// The id of the concept that explains it.
    pub concept: Option<String>,
    /// The event that it reports, for [`faultline_session::describe::why`].
    pub event: Option<u32>,
    /// What it asserts.
    pub claims: Vec<Claim>,
    /// Whether it is no longer true, as its text then says. It stays until it can have been read.
    pub is_outdated: bool,
    /// The events that it reports, or else the latest that has to do with it.
    pub(super) events: Vec<u32>,
    /// Whether a fault, a repair or a request came after the first of these.
    pub(super) is_old_news: bool,
    /// Its arguments that are numbers, which a remedy may use.
    pub(super) numbers: Vec<(&'static str, u64)>,
}

impl SentenceRow {
    /// What the graph, the sequence diagram and the algorithm have to show for it.
    #[must_use]
    pub fn explanation(&self) -> Explanation {
        let mut explanation = Explanation::new(self.nodes.clone(), self.events.clone());
        explanation.is_trouble = self.tone != Tone::Normal;
        explanation.is_old_news = self.is_old_news;
        explanation.with_claims(&self.claims)
    }

    /// Its text up to the first full stop, and the rest with its leading space.
    #[must_use]
    pub fn headline_and_reason(&self) -> (&str, &str) {
        split_first_sentence(&self.text)
    }

    /// A sentence that is about no node and no event.
    pub(super) fn plain(id: &'static str, text: String) -> Self {
        Self {
            id,
            text,
            short: None,
            tone: Tone::Normal,
            nodes: Vec::new(),
            concept: None,
            event: None,
            claims: Vec::new(),
            events: Vec::new(),
            numbers: Vec::new(),
            is_old_news: false,
            is_outdated: false,
        }
    }

    /// An event in the words of the event list.
    pub(super) fn of_event(row: EventRow) -> Self {
        Self {
            nodes: row.node.into_iter().collect(),
            event: Some(row.event),
            events: vec![row.event],
            ..Self::plain("event", row.text)
        }
    }
}

impl RunAt<'_> {
    pub(super) fn sentence_row(self, sentence: Sentence) -> SentenceRow {
        let mut events = self.reported_events(&sentence);
        if events.is_empty() {
            events.extend(self.related_event(&sentence));
        }
        let Sentence { phrase, tone, points_at, claims, .. } = sentence;
        let number = |(name, argument): &(&'static str, Argument)| match argument {
            Argument::Value(Value::Number(number)) => Some((*name, *number)),
            _ => None,
        };
        SentenceRow {
            numbers: phrase.args.iter().filter_map(number).collect(),
            id: phrase.id.unwrap_or_default(),
            text: say(self.play, "says", &phrase),
            short: attribute(self.play, &phrase, "short"),
            tone,
            nodes: points_at,
            concept: attribute(self.play, &phrase, "concept"),
            event: claims.iter().find_map(|claim| self.event_of(claim)),
            claims,
            events,
            is_old_news: false,
            is_outdated: false,
        }
    }

    /// The notes and violations that a sentence claims, or else its request.
    pub(super) fn reported_events(self, sentence: &Sentence) -> Vec<u32> {
        let mut claims = sentence.claims.iter();
        let mut events: Vec<u32> = claims.clone().filter_map(|it| self.event_of(it)).collect();
        if events.is_empty() {
            events.extend(claims.find_map(|claim| self.event_of_request(claim)));
        }
        events
    }

    /// The answer to a claimed request, or while it has none, the request itself.
    pub(super) fn event_of_request(self, claim: &Claim) -> Option<u32> {
        let Claim::Request(request) = claim else { return None };
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let (kind, time) = match request.answer {
            Some((time, ..)) => (EventKind::Answer, time),
            None => (EventKind::Request, request.asked),
        };
        let events = index.events(kind, 0, log.count_until(time).min(self.moment.events));
        let records = events.iter().rev().filter_map(|event| Some((*event, log.get(*event)?)));
        let mut then = records.take_while(|(_, record)| record.time == time);
        then.find(|(_, record)| record.node == request.node.0).map(|(event, _)| event)
    }

    /// The latest milestone of the nodes of a sentence, or the fault that it tells of.
    fn related_event(self, sentence: &Sentence) -> Option<u32> {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let milestones = index.milestones(self.moment.events).iter().rev().copied();
        let mut milestones = milestones.take(MILESTONES_SEARCHED_MAX);
        let latest = milestones.clone().next();
        let of_nodes = milestones.find(|event| {
            log.get(*event).is_some_and(|it| sentence.points_at.contains(&NodeId(it.node)))
        });
        let fault = common_sentences::tells_of_fault(sentence).then(|| self.faults().pop());
        of_nodes.max(fault.flatten().map(|(event, ..)| event)).or(latest)
    }

    fn event_of(self, claim: &Claim) -> Option<u32> {
        match claim {
            Claim::Noted(noted) => {
                let (log, index) = (self.play.run.log(), self.play.log_index());
                let end = log.count_until(noted.time).min(self.moment.events);
                let mut notes = index.events(EventKind::Note, noted.kind, end).iter().copied();
                // A node may add several notes of one kind at the same instant.
                let names = self.play.protocol.about.notes[usize::from(noted.kind)].args;
                let is_same = |record: &Record| {
                    let values = log.note(record).into_iter().flat_map(|note| note.args);
                    record.node == noted.node.0
                        && names.iter().zip(values).all(|(name, value)| noted.value(name) == value)
                };
                notes.rfind(|event| log.get(*event).is_some_and(is_same))
            }
            Claim::Violated(property) => {
                let mut violations = self.violations().into_iter();
                violations.find(|(_, it)| it.property == *property).map(|(event, _)| event)
            }
            _ => None,
        }
    }
}
