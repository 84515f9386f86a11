//! The decisions of a run: its actions and faults, the notes that its protocol calls important, the
//! facts that no node knows, the answers to clients, and the violations. They follow from the log.

use super::actions::Action;
use super::circumstances::RunAt;
use super::journal::JournalIcon;
use faultline_kernel::illustration::Argument;
use faultline_kernel::playground::{Sentence, Tone};
use faultline_kernel::{NodeId, Span, Time};
use faultline_picture::Moment;
use faultline_scenario::catalogue::decision_notes::News;
use faultline_sim::{EventKind, Input, Record};

/// How many decisions of one kind are listed between two actions. The last one counts the rest.
const SIMILAR_MAX: usize = 3;
/// A shorter delay only puts arrivals in the order that a script wants, and makes none late.
const DELAY_MIN: Span = Span(1_000);

/// A decision before it is put into words.
#[derive(Debug)]
pub(super) struct Decision {
    pub(super) event: u32,
    pub(super) icon: JournalIcon,
    /// Decisions with the same icon and topic say much the same.
    pub(super) topic: &'static str,
    /// How many more of its kind have followed before the next action.
    pub(super) repeats: usize,
    pub(super) subject: Subject,
}

#[derive(Debug)]
pub(super) enum Subject {
    /// The last of so many actions that are told together.
    Action(Box<Action>, u32),
    /// What the protocol has a sentence for: a fact, or a decision that needs more than its note.
    Outcome(Box<Sentence>),
    Note,
    /// The note in which a node reads the state that the scenario has given it.
    Start,
    /// The arrival of a message that an action has delayed.
    LateArrival,
    /// An answer, an overflow or a violation.
    Event,
}

impl Decision {
    fn new(event: u32, icon: JournalIcon, topic: &'static str, subject: Subject) -> Self {
        Self { event, icon, topic, repeats: 0, subject }
    }

    /// What tells it from all others.
    pub(super) fn key(&self) -> (u32, &'static str) {
        (self.event, self.topic)
    }

    fn is_same_as(&self, other: &Self) -> bool {
        match (&self.subject, &other.subject) {
            (Subject::Outcome(one), Subject::Outcome(other)) if one == other => true,
            _ => self.key() == other.key(),
        }
    }

    pub(super) fn is_action(&self) -> bool {
        matches!(self.subject, Subject::Action(..))
    }
}

impl RunAt<'_> {
    /// Adds the decisions from the event `first` on to a list of the earlier ones. It only appends
    /// to that list, or counts. `outcomes` are the protocol's own.
    pub(super) fn add_decisions(
        self,
        list: &mut Vec<Decision>,
        first: u32,
        actions: &[Action],
        outcomes: Vec<Sentence>,
    ) {
        let mut new = self.notes_from(first);
        new.extend(self.answers(actions).into_iter().filter(|it| it.event >= first));
        new.extend(self.starting_states().filter(|it| it.event >= first));
        new.extend(self.late_arrivals(first, &self.delayed_sendings(actions)));
        let index = self.play.log_index();
        let overflows = index.overflows(self.moment.events);
        let overflows = overflows[overflows.partition_point(|event| *event < first)..].iter();
        new.extend(
            overflows.map(|it| Decision::new(*it, JournalIcon::Setback, "", Subject::Event)),
        );
        for (event, violation) in self.violations().into_iter().filter(|it| it.0 >= first) {
            let property = self.play.protocol.about.properties[usize::from(violation.property)].id;
            new.push(Decision::new(event, JournalIcon::Violation, property, Subject::Event));
        }
        new.extend(actions.iter().filter(|action| action.event >= first).map(|action| {
            Decision::new(action.event, action.icon, "", Subject::Action(action.clone().into(), 1))
        }));
        new.sort_by_key(|decision| decision.event);
        let facts = outcomes.into_iter().filter_map(|it| self.place_outcome(it, &mut new));
        let facts: Vec<Decision> = facts.filter(|fact| fact.event >= first).collect();
        new.extend(facts);
        new.sort_by_key(|decision| decision.event);
        // A fact that has waited for the disk may be known already.
        new.retain(|it| it.is_action() || !list.iter().any(|old| old.is_same_as(it)));
        for decision in new {
            match list.last_mut().filter(|last| self.is_repeated(last, &decision)) {
                Some(last) => last.repeats += 1,
                None => fold(list, decision),
            }
        }
    }

    /// Whether two notes or overflows are the same in all but their time.
    fn is_repeated(self, earlier: &Decision, later: &Decision) -> bool {
        let log = self.play.run.log();
        let content = |decision: &Decision| {
            let record = log.get(decision.event)?;
            let detail = match decision.subject {
                Subject::Note => Ok(log.note(record)?.args),
                Subject::Event if record.is_overflow() => Err(record.other),
                _ => return None,
            };
            Some((record.node, record.subkind(), detail))
        };
        content(earlier).is_some_and(|it| Some(it) == content(later))
    }

    fn notes_from(self, first: u32) -> Vec<Decision> {
        let (index, mut all) = (self.play.log_index(), Vec::new());
        for (kind, news) in self.play.decision_notes.kinds() {
            let icon = match news {
                News::Step => JournalIcon::Step,
                News::Setback => JournalIcon::Setback,
                News::Success => JournalIcon::Success,
                News::Leader => JournalIcon::Leader,
            };
            let id = self.play.protocol.about.notes[usize::from(kind)].id;
            let events = index.events(EventKind::Note, kind, self.moment.events);
            let new = events[events.partition_point(|event| *event < first)..].iter();
            all.extend(new.map(|event| Decision::new(*event, icon, id, Subject::Note)));
        }
        all
    }

    /// The last note of each node that starts with a disk which the scenario describes.
    fn starting_states(self) -> impl Iterator<Item = Decision> {
        let log = self.play.run.log();
        let start = (0..self.moment.events).zip(log.iter_from(0));
        let boots = start.take_while(|(_, it)| it.time == Time::ZERO).filter(move |(_, it)| {
            it.kind() == EventKind::Boot && self.play.has_given_disk(NodeId(it.node))
        });
        boots.filter_map(move |(boot, _)| {
            let is_note =
                |event: &u32| log.get(*event).is_some_and(|it| it.kind() == EventKind::Note);
            let event = (boot..log.step_end(boot)).rfind(is_note)?;
            Some(Decision::new(event, JournalIcon::Step, "start", Subject::Start))
        })
    }

    /// The events that sent the messages which these actions have delayed.
    pub(super) fn delayed_sendings(self, actions: &[Action]) -> Vec<u32> {
        let sending = |action: &Action| {
            let record = self.play.run.log().get(action.event)?;
            let input = self.play.run.inputs().get(record.other as usize);
            match input.filter(|_| record.kind() == EventKind::Input)?.input {
                Input::Delay { message, by_us } if Span(by_us) >= DELAY_MIN => {
                    self.play.sending_named(&message)
                }
                _ => None,
            }
        };
        actions.iter().filter_map(sending).collect()
    }

    fn late_arrivals(self, first: u32, delayed: &[u32]) -> Vec<Decision> {
        let first = delayed.iter().min().map_or(self.moment.events, |it| first.max(*it));
        let events = (first..self.moment.events).zip(self.play.run.log().iter_from(first));
        let late =
            events.filter(|(_, it)| it.kind() == EventKind::Deliver && delayed.contains(&it.cause));
        late.map(|(event, _)| Decision::new(event, JournalIcon::Step, "late", Subject::LateArrival))
            .collect()
    }

    /// The answers to the requests among these actions.
    fn answers(self, actions: &[Action]) -> Vec<Decision> {
        let decision = |event: u32| {
            let kind = usize::from(self.play.run.log().get(event)?.subkind());
            let answer = &self.play.protocol.about.answers[kind];
            let icon = if answer.done { JournalIcon::Success } else { JournalIcon::Setback };
            Some(Decision::new(event, icon, answer.id, Subject::Event))
        };
        let requests = actions.iter().filter(|it| it.icon == JournalIcon::Request);
        requests.flat_map(|request| self.answers_to(request.event)).filter_map(decision).collect()
    }

    /// An outcome about the node of one of these `decisions` gives that its words. Any other is a
    /// fact of its own, which counts from the moment that shows its event.
    fn place_outcome(self, outcome: Sentence, decisions: &mut [Decision]) -> Option<Decision> {
        let event = self.event_of_outcome(&outcome)?;
        let record = self.play.run.log().get(event)?;
        let subject = ("node", Argument::Value(record.node_id().into()));
        if self.is_decision(record) && outcome.phrase.args.contains(&subject) {
            let index = decisions.binary_search_by_key(&event, |decision| decision.event).ok()?;
            if !decisions[index].is_action() {
                decisions[index].subject = Subject::Outcome(outcome.into());
            }
            return None;
        }
        let icon = match outcome.tone {
            Tone::Normal => JournalIcon::Success,
            _ => JournalIcon::Setback,
        };
        Some(Decision::new(event, icon, outcome.phrase.id?, Subject::Outcome(outcome.into())))
    }

    fn is_decision(self, record: &Record) -> bool {
        record.kind() == EventKind::Answer || self.play.decision_notes.mark(record).is_some()
    }

    /// The event from which an outcome counts; `None` while it waits for a message.
    pub(super) fn event_of_outcome(self, outcome: &Sentence) -> Option<u32> {
        let event = *self.reported_events(outcome).first()?;
        let is_decision = self.is_decision(self.play.run.log().get(event)?);
        // An action may come while the disk writes, but the fact still has to wait for the disk.
        let event = if is_decision { event } else { self.event_that_shows(event, &[])? };
        outcome.awaited.iter().try_fold(event, |event, journey| Some(event.max(journey.end?.1)))
    }

    /// What a node has decided is on its disk only once it tells another node.
    fn event_that_shows(self, event: u32, actions: &[Action]) -> Option<u32> {
        let record = self.play.run.log().get(event)?;
        let sent = self.play.log_index().first_send_caused_by(record.cause);
        let next = actions.get(actions.partition_point(|action| action.event <= event));
        let end = next.map_or(self.moment.events, |action| action.event);
        Some(if record.kind() == EventKind::Note && sent < end { sent.max(event) } else { event })
    }

    /// The moment to which the line for an event leads.
    pub(super) fn moment_that_shows(self, event: u32, actions: &[Action]) -> Option<Moment> {
        let (log, shown) = (self.play.run.log(), self.event_that_shows(event, actions)?);
        Some(Moment { events: log.step_end(shown), time: log.get(shown)?.time })
    }
}

/// Appends a decision, or counts it with others of its kind.
fn fold(list: &mut Vec<Decision>, mut decision: Decision) {
    if let Subject::Action(action, count) = &mut decision.subject {
        if let Some(Decision { subject: Subject::Action(before, earlier), .. }) = list.last()
            && action.continues(before)
        {
            *count += earlier;
            list.pop();
        }
        return list.push(decision);
    }
    if matches!(decision.subject, Subject::Start) {
        return list.push(decision);
    }
    let since_action = list.iter().rposition(Decision::is_action).map_or(0, |index| index + 1);
    let kind = (decision.icon, decision.topic);
    let mut similar = list[since_action..].iter_mut().filter(|it| (it.icon, it.topic) == kind);
    match similar.nth(SIMILAR_MAX - 1) {
        Some(last) => last.repeats += 1,
        None => list.push(decision),
    }
}
