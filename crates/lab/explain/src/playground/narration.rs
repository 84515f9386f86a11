//! What is going on at a moment, in words.

use super::circumstances::RunAt;
use super::common_sentences;
use super::controls::{ControlRow, control_rows};
use super::goals::{GoalRow, goals_of};
use super::journal::{Journal, JournalLine};
use super::reading;
use super::sentence_row::SentenceRow;
use super::wording::{message, say};
use faultline_kernel::illustration::{Argument, Phrase};
use faultline_kernel::playground::{Action, Button, Control, Playground, Sentence, Tone};
use faultline_kernel::{NodeId, Time};
use faultline_picture::Moment;
use faultline_scenario::{EventRow, Input};
use faultline_session::run::event_text::EventFormatter;
use faultline_session::{HeadlessRun, Session};
use faultline_sim::{Bandwidth, EventKind};
use std::sync::Arc;

/// How many sentences a narration has.
const SENTENCES_MAX: usize = 3;
/// How many of the latest faults it has.
const FAULTS_MAX: usize = 2;

/// The part of a playground that changes while its run plays.
#[derive(Clone, PartialEq, Debug)]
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
    /// The subtitle, at which the picture points. [`narration_of`] gives the first sentence.
    /// `point_at_narration` and a follower choose between that and a line of the
    /// journal.
    pub explanation: Option<SentenceRow>,
    /// The sentence that says why nothing is happening or why trouble repeats. It is filled in with
    /// the journal, and while the run plays only once it has lasted.
    pub situation: Option<SentenceRow>,
    /// The event of the line of the journal whose reason is shown.
    pub line_with_reason: Option<u32>,
    /// `journal_of`. Only `point_at_narration` and a follower fill it in.
    pub journal: Arc<[JournalLine]>,
    /// What the reader can do with one click.
    pub buttons: Vec<ButtonRow>,
    /// `controls_of`, with the values of this moment. A run without a session has none.
    pub controls: Vec<ControlRow>,
    /// The things to try.
    pub goals: Vec<GoalRow>,
    /// The ids of the goals that this very moment shows, as the receipt of a course needs.
    pub reached_now: Vec<&'static str>,
}

/// An intervention with a name of its own.
#[derive(Clone, PartialEq, Debug)]
pub struct ButtonRow {
    /// The id of its message.
    pub id: &'static str,
    /// Its label.
    pub label: String,
    /// A shorter label that stays the same while the run plays, if it has one.
    pub short: Option<String>,
    /// What it does, for [`faultline_session::Command::Intervene`].
    pub input: Input,
    /// Whether it does that in a new run, which [`super::fresh_start`] makes.
    pub starts_afresh: bool,
    /// Whether it gives the system the work that [`Narration::needs_request`] asks for.
    pub is_work: bool,
}

impl Narration {
    /// The sentences as one paragraph.
    #[must_use]
    pub fn text(&self) -> String {
        self.sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(" ")
    }
}

/// What is going on at this moment. It is `None` while the session is on its way to another
/// moment, and if the protocol has no playground. In the page,
/// [`faultline_scenario::load_protocol`] must have loaded even the first protocol. The buttons are
/// aimed at the selected node.
#[must_use]
pub fn narration_of(session: &Session, selected: Option<NodeId>) -> Option<Narration> {
    let rows = |controls: &[Control]| control_rows(session, controls);
    let selected = selected.filter(|node| node.index() < session.timeline().nodes());
    let narration =
        || RunAt { selected, ..run_at(session) }.narration(&rows, session.story().what_if_start());
    session.timeline().branch_run().play.run.is_seek_done().then(narration)?
}

pub(super) fn run_at(session: &Session) -> RunAt<'_> {
    let play = &session.timeline().branch_run().play;
    RunAt { play, world: play.run.view(), moment: session.timeline().moment(), selected: None }
}

/// An event in the words of the journal if it is a decision, and otherwise of the list of events.
pub(crate) fn sentence_of_event(session: &Session, event: u32) -> Option<String> {
    let run = run_at(session);
    match run.play.run.log().get(event)?.kind() {
        EventKind::Note => Some(run.note_sentence(event, super::JournalIcon::Step)?.text),
        // The first of its causes says which entries contradict each other.
        EventKind::Broken => {
            let rows = faultline_session::describe::why(session.timeline(), event);
            Some(rows.into_iter().next()?.text)
        }
        _ => {
            Some(EventFormatter { about: run.play.protocol.about, play: run.play }.row(event)?.text)
        }
    }
}

/// The protocol's requests and timeouts that can be aimed at this node or name it, for its menu.
#[must_use]
pub fn buttons_at(session: &Session, node: NodeId) -> Vec<ButtonRow> {
    if !session.timeline().branch_run().play.run.is_seek_done() {
        return Vec::new();
    }
    let named = Argument::Value(node.into());
    let is_aimed = |button: &Button| {
        (button.node == node || button.label.args.iter().any(|(_, it)| *it == named))
            && matches!(button.action, Action::Request(_) | Action::Fire(_))
    };
    run_at(session).buttons(Some(node), &is_aimed)
}

/// What is going on at the end of what was played; `None` if the protocol has no playground.
#[must_use]
pub fn narration_at_end(run: &HeadlessRun) -> Option<Narration> {
    headless_run_at(run).narration(&|_| Vec::new(), None)
}

/// The same with its journal, as a reader who pauses there gets it.
pub fn narration_at_rest(run: &HeadlessRun) -> Option<Narration> {
    let (mut narration, at_end) = (narration_at_end(run)?, headless_run_at(run));
    at_end.add_journal(&mut narration, Journal::default().of_run(run), false);
    Some(narration)
}

/// The same as the protocol gives it, with all sentences and their arguments, for tests.
#[must_use]
pub fn playground_at_end(run: &HeadlessRun) -> Option<Playground> {
    headless_run_at(run).with_common_sentences()
}

/// The protocol's own lines for the journal, each with the event from which it counts.
#[must_use]
pub fn outcomes_of(run: &HeadlessRun) -> Vec<(u32, Sentence)> {
    let run = headless_run_at(run);
    let placed = |outcome| Some((run.event_of_outcome(&outcome)?, outcome));
    run.outcomes().into_iter().flatten().filter_map(placed).collect()
}

pub(super) fn headless_run_at(run: &HeadlessRun) -> RunAt<'_> {
    let moment = Moment { events: run.play.head_events(), time: run.play.head_time() };
    RunAt { play: &run.play, world: run.play.run.view(), moment, selected: None }
}

impl RunAt<'_> {
    pub(super) fn with_common_sentences(self) -> Option<Playground> {
        let mut playground = self.playground()?;
        if self.is_starting() {
            playground.sentences.clear();
            playground.reached.clear();
            return Some(playground);
        }
        playground.sentences = common_sentences::around(self, playground.sentences);
        Some(playground)
    }

    /// Adds the journal, and chooses what a reader who pauses at this moment is shown.
    pub(super) fn add_journal(
        self,
        narration: &mut Narration,
        journal: Arc<[JournalLine]>,
        is_step_by_step: bool,
    ) {
        let lines = &journal[..journal.partition_point(|line| line.event < self.moment.events)];
        narration.situation = reading::situation(narration);
        narration.explanation = reading::at_rest(narration, lines, self.moment, is_step_by_step);
        narration.line_with_reason = lines.last().map(|line| line.event);
        narration.journal = journal;
    }

    /// Some of the buttons that the protocol has while this node is selected.
    pub(super) fn buttons(
        self,
        selected: Option<NodeId>,
        is_wanted: &dyn Fn(&Button) -> bool,
    ) -> Vec<ButtonRow> {
        let buttons = Self { selected, ..self }.playground().unwrap_or_default().buttons;
        buttons.into_iter().filter(is_wanted).filter_map(|button| self.button_row(button)).collect()
    }

    pub(super) fn reached_goals(self) -> Vec<&'static str> {
        if self.is_starting() { Vec::new() } else { self.playground().unwrap_or_default().reached }
    }

    /// Nodes start one after the other, and one that has yet to start would count as down.
    fn is_starting(self) -> bool {
        self.moment.time == Time::ZERO && self.started_nodes() < self.play.members()
    }

    fn started_nodes(self) -> usize {
        let events = self.play.run.log().iter_from(0).take(self.moment.events as usize);
        events.filter(|record| record.kind() == EventKind::Boot).count()
    }

    fn narration(
        self,
        rows: &dyn Fn(&[Control]) -> Vec<ControlRow>,
        what_if: Option<u32>,
    ) -> Option<Narration> {
        let about = self.play.protocol.about;
        let Playground { sentences, controls, buttons, reached, .. } =
            self.with_common_sentences()?;
        let mut goals = goals_of(about.id);
        goals.iter_mut().for_each(|goal| goal.is_reached = reached.contains(&goal.id));
        let (faults, formatter) = (self.faults(), EventFormatter { about, play: self.play });
        let faults = faults[faults.len().saturating_sub(FAULTS_MAX)..].iter();
        let sentences = sentences.into_iter().take(SENTENCES_MAX);
        let sentences: Vec<_> = sentences.map(|sentence| self.current_row(sentence)).collect();
        let offers_work = buttons.iter().any(|button| button.is_work);
        Some(Narration {
            request: self.request_since_fault().and_then(|event| formatter.row(event)),
            needs_request: offers_work && self.is_idle_since_fault(),
            faults: faults.filter_map(|(event, ..)| formatter.row(*event)).collect(),
            explanation: self.headline(&sentences, what_if),
            situation: None,
            line_with_reason: None,
            journal: Arc::default(),
            sentences,
            buttons: buttons.into_iter().filter_map(|button| self.button_row(button)).collect(),
            controls: rows(&controls),
            goals,
            reached_now: reached,
        })
    }

    /// The first sentence, unless that would pass off a violation from before a what-if, which
    /// begins at this event, as its result.
    fn headline(self, sentences: &[SentenceRow], what_if: Option<u32>) -> Option<SentenceRow> {
        let is_inherited = what_if
            .is_some_and(|start| self.violations().last().is_some_and(|(event, _)| *event < start));
        let news = sentences.iter().find(|row| !is_inherited || row.tone != Tone::Broken);
        Some(self.dated(news.or(sentences.first())?, is_inherited))
    }

    /// Keeps a violation that lay in an earlier answer from being taken for the latest one.
    fn dated(self, row: &SentenceRow, is_inherited: bool) -> SentenceRow {
        let is_earlier = |event| self.play.is_about_earlier_request(event, self.moment.events);
        let mut row = row.clone();
        if row.tone == Tone::Broken && (is_inherited || row.event.is_some_and(is_earlier)) {
            let earlier = Phrase::new("violation").with_phrase("sentence", Phrase::text(row.text));
            row.text = say(self.play, "earlier", &earlier);
            (row.short, row.is_old_news) = (None, true);
            row.nodes.clear();
        }
        row
    }

    /// A sentence about the present may rest on an event from before the last action. It is still
    /// true, but the picture must not announce that event as if it were the result of the action.
    fn current_row(self, sentence: Sentence) -> SentenceRow {
        let action = self.request_since_fault().or_else(|| Some(self.faults().pop()?.0));
        let is_old = |event: &u32| Some(*event) < action;
        let mut row = self.sentence_row(sentence);
        row.is_old_news = row.tone != Tone::Broken && row.events.first().is_some_and(is_old);
        row
    }

    fn button_row(self, button: Button) -> Option<ButtonRow> {
        let Button { label, node, action, starts_afresh, is_work, .. } = button;
        let input = match action {
            Action::Request(request) => {
                self.play.protocol.encode_input(&faultline_sim::Input::request(node, Some(request)))
            }
            Action::Fire(timer) => {
                Input::Fire { node, timer: timer.to_owned(), about: None, skips_wait: false }
            }
            Action::Bandwidth(kbps) => {
                let before = self.world.bandwidth(None);
                let queue = before.map_or(Bandwidth::DEFAULT_QUEUE, |limit| limit.queue);
                let limit = Some(Bandwidth::new(kbps, queue));
                Input::Bandwidth { scope: None, limit }
            }
            Action::Crash => Input::Crash { node },
            Action::Restart => Input::Restart { node },
        };
        let short = message(self.play, &["button", label.id?, "short"].join("-"), &label);
        let (id, label) = (label.id?, say(self.play, "button", &label));
        Some(ButtonRow { id, label, short, input, starts_afresh, is_work })
    }
}
