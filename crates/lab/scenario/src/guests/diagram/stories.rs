//! Turns a diagram into a story with a question, which a course can hold like any other story.

use super::explaining::written;
use super::model::STEP_US;
use super::protocol::field_value;
use super::{Ask, Clock, Diagram, Event};
use crate::catalogue::words::{plain, say};
use crate::{Error, Expectation, PossibleOutcome, Question, Scenario, Step};
use faultline_kernel::{KeyedRng, RngPurpose, Time};

/// How many timestamps a question offers.
const CHOICES: usize = 4;

impl Diagram {
    /// A moment before the first event.
    pub const START: Time = Time(STEP_US / 2);

    /// The questions that suit the selection, or else the last event, and the cut.
    #[must_use]
    pub fn possible_questions(&self) -> Vec<Ask> {
        let mut asks = Vec::new();
        if let [one, other] = &self.selected[..] {
            asks.push(Ask::Order([one.clone(), other.clone()]));
        } else if let Some(name) = self.selected.first().or(self.events.last().map(|it| &it.name)) {
            asks.push(Ask::Timestamp(self.clock.unwrap_or(Clock::Vector), name.clone()));
        }
        asks.extend(self.cut.as_ref().map(|_| Ask::Cut));
        self.ask.clone().map_or(asks, |own| vec![own])
    }

    /// The story that asks a question and then stamps the events. The run decides what is right.
    ///
    /// # Errors
    /// If the question is about something that the diagram lacks, or its answers are too long.
    pub fn question(&self, ask: &Ask) -> Result<Scenario, Error> {
        let clock = match ask {
            Ask::Timestamp(clock, _) => Some(*clock),
            Ask::Order(_) => Some(Clock::Vector),
            Ask::Cut => None,
        };
        let (selected, cut) =
            (ask.events().to_vec(), self.cut.clone().filter(|_| *ask == Ask::Cut));
        // The author's comments may give the answer away.
        let bare = Self { preamble: Vec::new(), earlier_cuts: Vec::new(), ..self.clone() };
        let asked = Self { clock, selected, cut, ask: Some(ask.clone()), ..bare };
        let mut scenario = super::scenario(&asked.text())?;
        let (topic, answers, because) = match ask {
            Ask::Timestamp(clock, name) => {
                let event = self.event(name);
                let answers = self.timestamp_answers(event, *clock)?;
                (clock.id(), answers, self.explain_timestamp(event, *clock))
            }
            Ask::Order(names) => {
                let [one, other] = names.each_ref().map(|name| self.event(name));
                ("order", self.order_answers(one, other), self.explain_order(one, other))
            }
            Ask::Cut => ("cut", self.cut_answers(), self.explain_cut()),
        };
        let step = |at_us, id: &str, question| Step {
            question,
            ..Step::new(at_us, plain(&[id, topic].concat()))
        };
        let question = Question { text: ask.text(), known_as: String::new(), answers, because };
        scenario.steps = vec![
            step(Self::START, "diagram-given-", Some(question)),
            step(self.end(), "diagram-rule-", None),
        ];
        scenario.open_us = Some(Self::START);
        if self.title.is_empty() {
            scenario.title = ask.text();
        }
        scenario.checked()
    }

    /// The condition that a field of a process has this value just after one of its events.
    fn field_at(&self, event: &Event, field: &str, value: &str) -> Option<Expectation> {
        let (node, field, value) = (Some(event.node()), Some(field.into()), Some(value.into()));
        Some(Expectation { node, field, value, ..Expectation::at(self.time_of(&event.name)) })
    }

    /// The timestamp among its neighbours. They form a range or a square in which it may have any
    /// place, so that the answers alone do not give it away.
    fn timestamp_answers(
        &self,
        event: &Event,
        clock: Clock,
    ) -> Result<Vec<PossibleOutcome>, Error> {
        let right = self.timestamp(event, clock);
        let all = self.events.iter().map(|it| it.clocks.lamport() + it.column as u64);
        let mut rng = KeyedRng::new(all.sum(), RngPurpose::Chaos, &right);
        let candidates: Vec<Vec<u64>> = if let [only] = right[..] {
            let lowest = only.saturating_sub(rng.below(CHOICES as u64));
            (lowest..).take(CHOICES).map(|entry| vec![entry]).collect()
        } else {
            let offset = 1 + rng.below(right.len() as u64 - 1) as usize;
            let varied = [event.process, (event.process + offset) % right.len()];
            let lowest = varied.map(|entry| right[entry].saturating_sub(rng.below(2)));
            let corner = |number: u64| {
                let mut vector = right.clone();
                vector[varied[0]] = lowest[0] + number / 2;
                vector[varied[1]] = lowest[1] + number % 2;
                vector
            };
            (0..).take(CHOICES).map(corner).collect()
        };
        let answer = |entries: &Vec<u64>| {
            let condition = self.field_at(event, clock.id(), field_value(entries)?.as_str());
            Some(PossibleOutcome::new(written(entries, clock), condition))
        };
        let answers: Option<Vec<_>> = candidates.iter().map(answer).collect();
        answers.ok_or_else(|| Error::new(plain("diagram-error-long-vector")))
    }

    fn order_answers(&self, one: &Event, other: &Event) -> Vec<PossibleOutcome> {
        let before = |first: &Event, second: &Event| PossibleOutcome {
            text: say(
                "diagram-option-before",
                &[("one", first.name.as_str().into()), ("other", second.name.as_str().into())],
            ),
            condition: self.field_at(second, "past", &first.name),
            ..PossibleOutcome::default()
        };
        let neither = PossibleOutcome::new(plain("diagram-option-concurrent"), None);
        vec![before(one, other), before(other, one), neither]
    }

    fn cut_answers(&self) -> Vec<PossibleOutcome> {
        let (role, nodes) = (Some("beyond-cut".to_owned()), Some(1));
        let condition = Some(Expectation { role, nodes, ..Expectation::at(self.end()) });
        vec![
            PossibleOutcome::new(plain("diagram-yes"), None),
            PossibleOutcome::new(plain("diagram-no"), condition),
        ]
    }
}
