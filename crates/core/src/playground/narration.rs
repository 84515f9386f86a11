//! What is going on at a moment, in words.

use super::circumstances::RunAt;
use super::common_sentences;
use super::goals::{GoalRow, goals_of};
use super::wording::{attribute, say};
use crate::base::scene::Moment;
use crate::run::event_text::EventFormatter;
use crate::{EventRow, HeadlessRun, Input, Session};
use faultline_kernel::playground::{Action, Button, Claim, Playground, Sentence, Tone};
use faultline_kernel::{NodeId, Time};
use faultline_sim::EventKind;

/// How many sentences are shown at once.
const SENTENCES_MAX: usize = 3;
/// How many of the latest faults are shown with them.
const FAULTS_MAX: usize = 2;

/// The part of a playground that changes while its run plays.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Narration {
    /// The latest faults and repairs, the oldest first.
    pub faults: Vec<EventRow>,
    /// The latest request that is not part of a steady load, unless a fault came after it.
    pub request: Option<EventRow>,
    /// Whether the system has had no work since the last fault, so that it takes a new request to
    /// see what the fault does to the clients.
    pub needs_request: bool,
    /// One to three sentences about the situation and its reason, the most important first.
    pub sentences: Vec<SentenceRow>,
    /// What the reader can do with one click.
    pub buttons: Vec<ButtonRow>,
    /// The things to try.
    pub goals: Vec<GoalRow>,
}

/// A sentence that is true at its moment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
    /// The event that it reports, for [`Session::why`].
    pub event: Option<u32>,
    /// What it asserts.
    pub claims: Vec<Claim>,
}

/// An intervention with a name of its own.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct ButtonRow {
    /// The id of its message.
    pub id: &'static str,
    /// Its label.
    pub label: String,
    /// What it does, for [`crate::Command::Intervene`].
    pub input: Input,
}

impl Narration {
    /// The sentences as one paragraph.
    #[must_use]
    pub fn text(&self) -> String {
        self.sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(" ")
    }
}

impl Session {
    /// What is going on at this moment. It is `None` while the session is on its way to another
    /// moment, and if the protocol has no playground. In the page, [`crate::load_protocol`] must
    /// have loaded even the first protocol.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        self.branch_run().play.run.is_seek_done().then(|| self.run_at().narration())?
    }

    pub(super) fn run_at(&self) -> RunAt<'_> {
        RunAt { play: &self.branch_run().play, moment: self.moment(), selected: self.selected() }
    }
}

impl HeadlessRun {
    /// What is going on at the end of what was played; `None` if the protocol has no playground.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        self.run_at().narration()
    }

    /// The same as the protocol gives it, with all sentences and their arguments, for tests.
    #[doc(hidden)]
    #[must_use]
    pub fn playground(&self) -> Option<Playground> {
        self.run_at().with_common_sentences()
    }

    /// The simulator's own state, for tests.
    #[doc(hidden)]
    #[must_use]
    pub fn run(&self) -> &faultline_sim::Run {
        &self.play.run
    }

    fn run_at(&self) -> RunAt<'_> {
        let moment = Moment { events: self.play.head_events(), time: self.play.head_time() };
        RunAt { play: &self.play, moment, selected: None }
    }
}

impl RunAt<'_> {
    fn with_common_sentences(self) -> Option<Playground> {
        let mut playground = self.playground()?;
        // Nodes start one after the other, and one that has yet to start would count as down.
        if self.moment.time == Time::ZERO && self.started_nodes() < self.play.members() {
            playground.sentences.clear();
            playground.reached.clear();
            return Some(playground);
        }
        playground.sentences = common_sentences::around(self, playground.sentences);
        Some(playground)
    }

    fn started_nodes(self) -> usize {
        let events = self.play.run.log().iter_from(0).take(self.moment.events as usize);
        events.filter(|record| record.kind() == EventKind::Boot).count()
    }

    fn narration(self) -> Option<Narration> {
        let about = self.play.protocol.about;
        let Playground { sentences, buttons, reached, .. } = self.with_common_sentences()?;
        let mut goals = goals_of(about.id);
        goals.iter_mut().for_each(|goal| goal.is_reached = reached.contains(&goal.id));
        let (faults, formatter) = (self.faults(), EventFormatter { about, play: self.play });
        let faults = faults[faults.len().saturating_sub(FAULTS_MAX)..].iter();
        let sentences = sentences.into_iter().take(SENTENCES_MAX);
        let offers_work = buttons.iter().any(|button| button.is_work);
        Some(Narration {
            request: self.request_since_fault().and_then(|event| formatter.row(event)),
            needs_request: offers_work && self.is_idle_since_fault(),
            faults: faults.filter_map(|(event, ..)| formatter.row(*event)).collect(),
            sentences: sentences.map(|sentence| self.sentence_row(sentence)).collect(),
            buttons: buttons.into_iter().filter_map(|button| self.button_row(button)).collect(),
            goals,
        })
    }

    fn sentence_row(self, sentence: Sentence) -> SentenceRow {
        let Sentence { phrase, tone, points_at, claims, .. } = sentence;
        SentenceRow {
            id: phrase.id.unwrap_or_default(),
            text: say(self.play, "says", &phrase),
            short: attribute(self.play, &phrase, "short"),
            tone,
            nodes: points_at,
            concept: attribute(self.play, &phrase, "concept"),
            event: claims.iter().find_map(|claim| self.event_of(claim)),
            claims,
        }
    }

    fn event_of(self, claim: &Claim) -> Option<u32> {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        match claim {
            Claim::Noted(noted) => {
                let end = log.count_until(noted.time).min(self.moment.events);
                let mut notes = index.events(EventKind::Note, noted.kind, end).iter().copied();
                notes.rfind(|event| log.get(*event).is_some_and(|it| it.node == noted.node.0))
            }
            Claim::Violated(property) => {
                let mut violations = self.violations().into_iter();
                violations.find(|(_, it)| it.property == *property).map(|(event, _)| event)
            }
            _ => None,
        }
    }

    fn button_row(self, button: Button) -> Option<ButtonRow> {
        let Button { label, node, action, .. } = button;
        let input = match action {
            Action::Request(request) => {
                self.play.protocol.encode_input(&faultline_sim::Input::request(node, Some(request)))
            }
            Action::Fire(timer) => Input::Fire { node, timer: timer.to_owned(), about: None },
            Action::Crash => Input::Crash { node },
            Action::Restart => Input::Restart { node },
            _ => return None,
        };
        Some(ButtonRow { id: label.id?, label: say(self.play, "button", &label), input })
    }
}
