//! The words of the steps: in the third person, and without advice to the reader.

use crate::playground::circumstances::RunAt;
use crate::playground::decisions::{Decision, Subject};
use crate::playground::wording::{append, impersonal, message, say, split_first_sentence};
use faultline_kernel::Time;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::Sentence;
use faultline_scenario::Step;
use faultline_scenario::words::in_english;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::EventKind;

/// A step whose caption is not yet put together.
#[derive(Default)]
pub(super) struct Draft {
    pub(super) time: Time,
    pub(super) sentences: Vec<Statement>,
    /// How many actions since the step before are not told.
    pub(super) left_out: u32,
    /// Whether it has an action other than a delivery.
    pub(super) has_action: bool,
    /// Whether it ends with an outcome.
    pub(super) has_outcome: bool,
    /// Whether its lines say too little without the situation: a bare answer, or a violation.
    pub(super) needs_situation: bool,
}

/// What has happened, and perhaps why.
#[derive(Default)]
pub(super) struct Statement {
    /// The headline in English, so that every language gets the same steps.
    pub(super) key: String,
    headline: String,
    reason: String,
}

impl Statement {
    fn plain(text: impl Fn() -> Option<String>) -> Option<Self> {
        Some(Self { key: in_english(&text)?, headline: text()?, ..Self::default() })
    }
}

pub(super) fn of_entry(run: RunAt<'_>, entry: &Decision, is_delivery: bool) -> Option<Statement> {
    match &entry.subject {
        Subject::Action(action, count) => {
            // The arrival names the message, and the input does not.
            let next = run.play.run.log().get(entry.event + 1);
            let arrives = is_delivery && next.is_some_and(|it| it.kind() == EventKind::Deliver);
            Statement::plain(|| action.caption(run, *count))
                .or_else(|| of_event(run, entry.event + u32::from(arrives)))
        }
        Subject::Outcome(outcome) => Some(of_sentence(run, outcome, true)),
        Subject::Note => {
            let text = || run.note_sentence(entry.event, entry.icon).map(|row| row.text);
            Some(explained(&|| text().unwrap_or_default(), true))
        }
        Subject::Event | Subject::Start => of_event(run, entry.event),
        Subject::LateArrival => Statement::plain(|| Some(run.late_arrival(entry.event)?.text)),
    }
}

pub(super) fn of_event(run: RunAt<'_>, event: u32) -> Option<Statement> {
    Statement::plain(|| run.event_text(event))
}

/// The headline of a sentence, and if wanted the first sentence of its reason, unless that speaks
/// to the reader.
pub(super) fn of_sentence(run: RunAt<'_>, sentence: &Sentence, with_reason: bool) -> Statement {
    let phrase = impersonal(&sentence.phrase);
    explained(&|| say(run.play, "says", &phrase), with_reason)
}

fn explained(text: &dyn Fn() -> String, with_reason: bool) -> Statement {
    let parts = || {
        let text = text();
        let (headline, rest) = split_first_sentence(&text);
        [headline, split_first_sentence(rest).0.trim()].map(str::to_owned)
    };
    let ([key, english_reason], [headline, mut reason]) = (in_english(parts), parts());
    if !with_reason || english_reason.contains(" you ") {
        reason.clear();
    }
    Statement { key, headline, reason }
}

/// Puts the captions together. Each has at most one reason, and none is repeated. A run in which
/// nothing has happened has one step at its `end`.
pub(super) fn steps(play: &ScenarioRun, drafts: Vec<Draft>, end: Time) -> Vec<Step> {
    let (mut steps, mut reasons) = (Vec::new(), Vec::new());
    for draft in drafts {
        let (mut text, earlier_reasons) = (String::new(), reasons.len());
        for Statement { headline, reason, .. } in draft.sentences {
            append(&mut text, &headline);
            if reasons.len() == earlier_reasons && !reason.is_empty() && !reasons.contains(&reason)
            {
                append(&mut text, &reason);
                reasons.push(reason);
            }
        }
        if draft.left_out > 0 {
            let count = Phrase::default().with("count", draft.left_out);
            append(&mut text, &message(play, "told-left-out", &count).unwrap_or_default());
        }
        steps.push(Step::new(draft.time, text));
    }
    if steps.is_empty() {
        steps.push(Step::new(end, say(play, "told", &Phrase::new("beginning"))));
    }
    steps
}
