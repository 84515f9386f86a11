//! Sentences about a diagram: how a timestamp comes about, how events are ordered, and whether the
//! cut is consistent.

use super::model::{IN_TRANSIT, ORPHAN};
use super::{Ask, Clock, Diagram, Event, Message};
use crate::catalogue::words::{list, plain, say};
use faultline_picture::event_diagram::Relation;

/// A timestamp as textbooks write it.
pub(super) fn written(entries: &[u64], clock: Clock) -> String {
    let entries = entries.iter().map(u64::to_string).collect::<Vec<_>>().join(",\u{a0}");
    if clock == Clock::Vector { format!("({entries})") } else { entries }
}

impl Ask {
    /// The question as a sentence.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::Timestamp(clock, event) => say(
                "diagram-ask-timestamp",
                &[("clock", clock.id().into()), ("event", event.as_str().into())],
            ),
            Self::Order([one, other]) => say(
                "diagram-ask-order",
                &[("one", one.as_str().into()), ("other", other.as_str().into())],
            ),
            Self::Cut => plain("diagram-ask-cut"),
        }
    }
}

impl Diagram {
    /// What there is to say about the selection and the cut, unless a question is open.
    #[must_use]
    pub fn findings(&self) -> Vec<String> {
        if let Some(ask) = &self.ask {
            return vec![ask.text()];
        }
        let mut sentences = Vec::new();
        match &self.selected[..] {
            [one, other] => sentences.push(self.explain_order(self.event(one), self.event(other))),
            [name] => {
                let event = self.event(name);
                sentences.extend(self.clock.map(|clock| self.explain_timestamp(event, clock)));
                sentences.push(self.list_related(event, Relation::Before));
                sentences.push(self.list_related(event, Relation::Concurrent));
            }
            _ => {}
        }
        sentences.extend(self.about_cuts(|cut| self.explain_consistency(cut)));
        sentences
    }

    /// A text about each cut, after its number if there are several.
    pub(super) fn about_cuts(&self, text_of: impl Fn(&[String]) -> String) -> Vec<String> {
        let texts = self.cuts().map(|cut| text_of(cut));
        if self.earlier_cuts.is_empty() {
            return texts.collect();
        }
        (1_usize..).zip(texts).map(|(number, text)| format!("({number})\u{a0}{text}")).collect()
    }

    pub(super) fn stamp_text(&self, event: &Event, clock: Clock) -> String {
        written(&self.timestamp(event, clock), clock)
    }

    /// A sentence that lists the events which have this relation to `event`.
    pub fn list_related(&self, event: &Event, relation: Relation) -> String {
        let id = match relation {
            Relation::Before => "diagram-before",
            Relation::After => "diagram-after",
            Relation::Concurrent | Relation::Same => "diagram-concurrent",
        };
        let all = (0..self.processes.len()).flat_map(|process| self.events_of(process));
        let related = all.filter(|other| other.relation_to(event) == relation);
        let names: Vec<String> = related.map(|other| other.name.clone()).collect();
        let (count, events) = (names.len().into(), list(&names).into());
        say(id, &[("event", event.name.as_str().into()), ("count", count), ("events", events)])
    }

    /// Explains how a clock computes the timestamp of an event.
    pub fn explain_timestamp(&self, event: &Event, clock: Clock) -> String {
        let (senders, start) = (self.senders(event), Event::default());
        let names: Vec<String> = senders.iter().map(|sender| sender.name.clone()).collect();
        let received: Vec<String> = senders.iter().map(|it| self.stamp_text(it, clock)).collect();
        let arguments = [
            ("event", event.name.as_str().into()),
            ("process", self.processes[event.process].as_str().into()),
            ("count", senders.len().into()),
            ("senders", list(&names).into()),
            ("received", list(&received).into()),
            ("before", self.stamp_text(self.previous(event).unwrap_or(&start), clock).into()),
            ("stamp", self.stamp_text(event, clock).into()),
        ];
        say(&["diagram-why-", clock.id()].concat(), &arguments)
    }

    /// Explains why one of two events happened before the other, or why they are concurrent.
    pub fn explain_order(&self, one: &Event, other: &Event) -> String {
        let id = match one.relation_to(other) {
            Relation::After => return self.explain_order(other, one),
            Relation::Concurrent => "diagram-why-concurrent",
            Relation::Before | Relation::Same => "diagram-why-before",
        };
        let arguments = [
            ("one", one.name.as_str().into()),
            ("other", other.name.as_str().into()),
            ("one_vector", self.stamp_text(one, Clock::Vector).into()),
            ("other_vector", self.stamp_text(other, Clock::Vector).into()),
            ("one_process", self.processes[one.process].as_str().into()),
            ("other_process", self.processes[other.process].as_str().into()),
        ];
        say(id, &arguments)
    }

    /// Explains whether the diagram's cut is consistent.
    pub fn explain_cut(&self) -> String {
        self.explain_consistency(self.cut.as_deref().unwrap_or_default())
    }

    fn explain_consistency(&self, cut: &[String]) -> String {
        let crossing = |ends_inside: [bool; 2]| -> Vec<String> {
            let crosses = |message: &&Message| self.ends_inside(cut, message) == ends_inside;
            self.messages.iter().filter(crosses).map(Message::name).collect()
        };
        let (id, messages) = match crossing(ORPHAN) {
            orphans if orphans.is_empty() => ("diagram-why-consistent", crossing(IN_TRANSIT)),
            orphans => ("diagram-why-inconsistent", orphans),
        };
        say(id, &[("count", messages.len().into()), ("messages", list(&messages).into())])
    }
}

impl Message {
    /// What sentences call it: its label, or else its ends.
    #[must_use]
    pub fn name(&self) -> String {
        let Self { from, to, label } = self;
        if label.is_empty() { format!("{from}\u{a0}→\u{a0}{to}") } else { label.clone() }
    }
}
